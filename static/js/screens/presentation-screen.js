// Presentation mode, which shows only the run and its caption, in large type.

import { announceChanges } from '../components/announcements.js'
import { h } from '../components/vdom.js'
import { renderAuthorNotice } from '../components/author-notice.js'
import { renderInferredNotice } from '../components/inferred-notice.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { CaptionThrottle } from '../playground/caption-throttle.js'
import { renderSpokenCaption } from '../playground/spoken-caption.js'
import { renderInline, renderMarkdown } from '../components/markdown.js'
import { noWrapNames } from '../components/nowrap.js'
import { handleStageEvents } from '../playground/stage-events.js'
import { VIEW_MODEL_KEYS, buildViewModel, passTimeToViews } from '../playground/view-model.js'
import { getTaskStatus } from '../app/teaching/goal-status.js'
import { getPresentedView, isScenarioFinished } from '../app/playback/presentation.js'
import { findQuestionAtCursor, isAtQuestion, selectionFromAnswer } from '../app/teaching/questions.js'
import { currentSection, getGoalAtCursor, getSectionStatuses } from '../app/teaching/scenario-progress.js'
import { renderStorySoFar } from '../story/story-strip.js'
import '../cluster/stage.js'
import '../lesson/question-card.js'
import '../playground/presentation-bar.js'

/** @import { Branch } from '../app/session/branches.js' */
/** @import { View } from '../app/store.js' */
/** @import { DiagramModel as Model } from '../diagram/diagram.js' */

/** Matches the space between a period and the capital letter that starts the next sentence. */
const SENTENCE_BREAK = /(?<=\.) (?=[A-Z])/

const KEYBOARD_HELP = 'Press → to advance, ← to go back, and V to switch views.'

class Presentation extends Component {
  static watchedKeys = stateKeys(
    ...VIEW_MODEL_KEYS,
    'answers',
    'askedInClass',
    'dismissedNotices',
    'localScenarios',
    'pickedAnswer',
    'presentedView',
    'scenario',
    'viewMode',
  )

  #captions = new CaptionThrottle(() => this.refresh())

  constructor() {
    super()
    handleStageEvents(this, this.app)
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#captions.stop()
  }

  /** @param {Set<keyof View>} changed */
  updateInPlace(changed) {
    return passTimeToViews(this, changed)
  }

  render() {
    const { store } = this.app
    const { branch } = store
    if (!branch) return []

    // A question or a task appears only while the run is paused, and then it replaces the narration.
    const { playing, scenario } = this.state
    const openQuestion = playing ? null : findQuestionAtCursor(store)
    const showsExercise = !playing && Boolean(openQuestion ?? getTaskStatus(store))
    const model = this.#buildModel(branch, showsExercise)
    const header = this.#renderHeader(branch, showsExercise)
    const context = showsExercise && this.#renderSectionText()

    if (openQuestion?.question.puzzle) {
      return [header, h('main', { class: 'puzzle-stage', key: 'puzzle', tabindex: 0 }, context, h('rp-question'))]
    }

    const views = this.#renderViews(model)
    const footer = h(
      'footer',
      { class: 'presentation-footer', key: 'footer', 'aria-busy': String(playing) },
      context,
      scenario && h('rp-question', { key: 'question' }),
      !showsExercise && this.#renderNarration(branch, model),
    )
    return [header, views, announceChanges(footer, !playing && footer.children)]
  }

  /**
   * Builds the model of the views. At a question, they highlight the picked answer instead of the caption's node.
   * @param {Branch} branch
   * @param {boolean} showsExercise  Whether a question or a task is on the screen.
   */
  #buildModel(branch, showsExercise) {
    const { cursor, pickedAnswer } = this.state
    const model = {
      ...buildViewModel(this.app, branch, cursor, true),
      isSilent: true,
      conceals: this.#precedesQuestion(branch),
    }

    if (showsExercise || isAtQuestion(this.app.store)) {
      model.hasCaption = false
      model.selection = selectionFromAnswer(pickedAnswer) ?? model.selection
    }
    return model
  }

  /**
   * Renders the top bar and the notices below it.
   * @param {Branch} branch
   * @param {boolean} showsExercise  Whether a question or a task is on the screen.
   */
  #renderHeader(branch, showsExercise) {
    const header = h(
      'header',
      null,
      h('rp-presentation-bar', { class: 'presentation-bar' }),
      !showsExercise && renderStorySoFar(this.app, branch),
      renderSpokenCaption(),
    )
    return [header, renderAuthorNotice(this.app.store), renderInferredNotice(branch.journal)]
  }

  /** Renders the text of the section at the cursor, if it has any. */
  #renderSectionText() {
    const { cursor, scenario } = this.state
    const text = currentSection(getSectionStatuses(this.app.store), cursor)?.section.text
    return text && h('div', { class: 'presentation-context', key: 'context' }, renderMarkdown(text, scenario))
  }

  /**
   * Renders the stage, the diagram, or the ring beside the diagram.
   * @param {Model} model
   */
  #renderViews(model) {
    const view = getPresentedView(this.app.store)
    return h(
      'main',
      { class: 'presentation-views', key: 'main' },
      view === 'cluster' && h('rp-stage', { key: 'stage', id: 'stage', '.model': model }),
      view === 'both' && h('rp-cluster', { key: 'ring', id: 'cluster', '.model': model }),
      view !== 'cluster' &&
        h('rp-diagram', {
          key: 'diagram',
          id: 'diagram',
          '.model': { ...model, isAlone: view === 'diagram' },
        }),
    )
  }

  /**
   * Renders the caption or the scenario's takeaway, with the challenge's goal. The majority counter stands in for
   * the quorum outlines when there is no ring.
   * @param {Branch} branch
   * @param {Model} model
   */
  #renderNarration(branch, model) {
    const { store } = this.app
    const { scenario } = this.state

    const takeaway = isScenarioFinished(store) && scenario?.takeaway
    const narration = takeaway
      ? [h('h2', null, 'The takeaway'), h('p', null, renderInline(takeaway, scenario))]
      : this.#renderCaption(branch)

    const goal = getGoalAtCursor(store)
    const goalLine = goal && h('p', null, h('strong', null, 'Challenge: '), renderInline(goal, scenario))

    const showsTally = getPresentedView(store) === 'diagram' && !model.conceals && !takeaway
    return h(
      'div',
      { class: 'presentation-caption', key: 'caption' },
      h('div', { class: 'grow', 'aria-atomic': 'true' }, narration, goalLine),
      showsTally && h('rp-tally', { '.model': model }),
    )
  }

  /**
   * Reports whether an unanswered question is at or after the cursor in the current section.
   * @param {Branch} branch
   */
  #precedesQuestion({ info }) {
    const { cursor, answers } = this.state
    const current = currentSection(getSectionStatuses(this.app.store), cursor)
    const questions = info.script?.questions ?? []
    return questions.some(({ section, step, event }) => {
      const isAhead = section === current?.number && event >= cursor
      return isAhead && !answers.has(`${section}.${step}`)
    })
  }

  /**
   * Renders the caption's first sentence as a headline, and the rest below it.
   * @param {Branch} branch
   */
  #renderCaption({ journal, landmarks }) {
    const { cursor, playing } = this.state
    const start = landmarks.sections[0]?.seq ?? landmarks.start
    const help = cursor <= start && h('p', { class: 'presentation-prose' }, KEYBOARD_HELP)

    const caption = this.#captions.captionToShow(journal, cursor, playing)
    const event = caption && journal.event(caption.seq)
    if (event?.kind === 'section') return [h('h2', null, event.text), this.#renderIntroduction(event.seq), help]

    const text = caption?.text ?? 'Nothing has happened yet.'
    const [headline, ...otherSentences] = text.split(SENTENCE_BREAK)
    const detail = otherSentences.length > 0 && h('p', null, noWrapNames(otherSentences.join(' ')))
    return [h('h2', null, noWrapNames(headline)), detail, help]
  }

  /**
   * Renders the text that introduces the section that begins at event `seq`, if there is any.
   * @param {number} seq
   */
  #renderIntroduction(seq) {
    const status = currentSection(getSectionStatuses(this.app.store), seq)
    const { text, steps = [] } = status?.section ?? {}

    // The text of a section with a question or a task describes that later moment.
    const hasExercise = steps.some(({ question, task }) => question || task)
    if (hasExercise || !text) return null
    return h('div', { class: 'presentation-prose' }, renderMarkdown(text, this.state.scenario))
  }
}
defineComponent('rp-presentation', Presentation)
