// Presentation mode, which shows only the run and its caption, in large type.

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
    const { cursor, playing, scenario, pickedAnswer } = this.state
    const open = playing ? null : findQuestionAtCursor(store)
    const showsQuestion = !playing && Boolean(open ?? getTaskStatus(store))
    const model = {
      ...buildViewModel(this.app, branch, cursor, true),
      isSilent: true,
      conceals: this.#precedesQuestion(branch),
    }
    if (showsQuestion || isAtQuestion(store)) {
      model.hasCaption = false
      model.selection = selectionFromAnswer(pickedAnswer) ?? model.selection
    }
    const prose = showsQuestion && currentSection(getSectionStatuses(store), cursor)?.section.text
    const header = [
      h(
        'header',
        null,
        h('rp-presentation-bar', { class: 'presentation-bar' }),
        !showsQuestion && renderStorySoFar(this.app, branch),
        renderSpokenCaption(),
      ),
      renderAuthorNotice(store),
      renderInferredNotice(branch.journal),
    ]
    const context =
      prose && h('div', { class: 'presentation-context', key: 'context' }, renderMarkdown(prose, scenario))
    if (open?.question.puzzle) {
      return [header, h('main', { class: 'puzzle-stage', key: 'puzzle', tabindex: 0 }, context, h('rp-question'))]
    }
    return [
      header,
      this.#renderViews(model),
      h(
        'footer',
        {
          class: 'presentation-footer',
          key: 'footer',
          'aria-live': playing ? 'off' : 'polite',
          'aria-busy': String(playing),
        },
        context,
        scenario && h('rp-question', { key: 'question' }),
        !showsQuestion && this.#renderNarration(branch, model),
      ),
    ]
  }

  /** @param {Model} model */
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
    const goal = getGoalAtCursor(store)
    const takeaway = isScenarioFinished(store) && scenario?.takeaway
    const showsTally = getPresentedView(store) === 'diagram' && !model.conceals && !takeaway
    return h(
      'div',
      { class: 'presentation-caption', key: 'caption' },
      h(
        'div',
        { class: 'grow', 'aria-atomic': 'true' },
        takeaway
          ? [h('h2', null, 'The takeaway'), h('p', null, renderInline(takeaway, scenario))]
          : this.#renderCaption(branch),
        goal && h('p', null, h('strong', null, 'Challenge: '), renderInline(goal, scenario)),
      ),
      showsTally && h('rp-tally', { 'aria-live': 'off', '.model': model }),
    )
  }

  /**
   * Reports whether an unanswered question is at or after the cursor in the current section.
   * @param {Branch} branch
   */
  #precedesQuestion({ info }) {
    const { cursor, answers } = this.state
    const current = currentSection(getSectionStatuses(this.app.store), cursor)
    return (info.script?.questions ?? []).some(
      ({ section, step, event: seq }) =>
        section === current?.number && seq >= cursor && !answers.has(`${section}.${step}`),
    )
  }

  /**
   * Renders the caption's first sentence as a headline, and the rest below it.
   * @param {Branch} branch
   */
  #renderCaption({ journal, landmarks }) {
    const { cursor, playing, scenario } = this.state
    const caption = this.#captions.captionToShow(journal, cursor, playing)
    const event = caption && journal.event(caption.seq)
    const isAtStart = cursor <= (landmarks.sections[0]?.seq ?? landmarks.start)
    const help =
      isAtStart && h('p', { class: 'presentation-prose' }, 'Press → to advance, ← to go back, and V to switch views.')
    if (event?.kind === 'section') {
      const { text, steps = [] } = currentSection(getSectionStatuses(this.app.store), event.seq)?.section ?? {}
      // The text of a section with a question or a task describes that later moment.
      const prose = !steps.some(({ question, task }) => question || task) && text
      return [
        h('h2', null, event.text),
        prose && h('div', { class: 'presentation-prose' }, renderMarkdown(prose, scenario)),
        help,
      ]
    }
    const [headline, ...rest] = (caption?.text ?? 'Nothing has happened yet.').split(/(?<=\.) (?=[A-Z])/)
    return [h('h2', null, noWrapNames(headline)), rest.length > 0 && h('p', null, noWrapNames(rest.join(' '))), help]
  }
}
defineComponent('rp-presentation', Presentation)
