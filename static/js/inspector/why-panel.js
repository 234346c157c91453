// The "Why?" panel, which answers every question. An answer has up to four parts: a checklist for something that has
// not happened, the reason for something that has, the chain of causes, and related questions.

import { icon } from '../components/icons.js'
import { noWrapNames } from '../components/nowrap.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { renderEditWarning } from '../components/edit-warning.js'
import { h } from '../components/vdom.js'
import { findPseudocode, renderPseudocode } from './event-reasons.js'
import { renderNodeQuestions } from './node-questions.js'
import { whyNotButton } from './why.js'
import { planAnswer } from '../app/diagnosis/answer-moment.js'
import { captionSentence } from '../model/captions/captions.js'
import { findNoteArgs } from '../model/journal/notes.js'
import { deviationTexts, formatEventTime } from '../model/text/format.js'
import { pluralize } from '../model/text/names.js'

/** @import { Explanation } from '../app/store.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Event } from '../model/journal/types.js' */

class WhyPanel extends Component {
  static watchedKeys = stateKeys('explanation', 'cursor')

  render() {
    const { explanation } = this.state
    const journal = this.app.store.branch?.journal
    if (!explanation || !journal) return []

    const { title, question, target } = explanation
    const close = () => this.app.showPanel('cluster')
    const closeButton = h(
      'button',
      { class: 'btn ghost icon finding-close', 'aria-label': 'Close the explanation', onclick: close },
      icon('close'),
    )
    const answer = this.#renderAnswer(explanation, journal)
    const body = h('div', { class: 'finding-body why-answer', tabindex: '0' }, closeButton, answer)

    // A new answer starts at the top, with its chain of causes in the default state.
    const key = JSON.stringify([target, question])
    return [h('article', { class: 'finding', key, 'aria-label': title }, body)]
  }

  /**
   * Renders the checklist, the reason and the related questions, as far as the explanation has them.
   * @param {Explanation} explanation
   * @param {Journal} journal
   */
  #renderAnswer(explanation, journal) {
    const { target, askedAt } = explanation
    const { cursor } = this.state
    const event = target && 'event' in target ? journal.event(target.event) : undefined
    const isAboutRole = target && 'role' in target
    const { showsChecklist, showsReason, notice } = planAnswer(journal, explanation, cursor, this.app.isVisitingCause)

    const checklistSeq = showsChecklist ? cursor : 0
    const reasonSeq = showsReason ? (event?.seq ?? askedAt) : 0
    return [
      renderEditWarning(journal, Math.max(reasonSeq, checklistSeq)),
      notice !== '' && h('p', { class: 'why-notice', key: 'notice' }, noWrapNames(notice)),
      showsChecklist && h('rp-why-not', { key: 'checklist' }),
      showsReason && (event ? this.#renderEvent(explanation, event, journal) : this.#renderFact(explanation, journal)),
      isAboutRole && renderNodeQuestions(this.app, target.role, 'Related questions', false),
    ]
  }

  /**
   * Renders the pseudocode of an event. An event without pseudocode gets the summary of its cause instead, and
   * questions about the node that it affects.
   * @param {Explanation} explanation
   * @param {Event} event
   * @param {Journal} journal
   */
  #renderEvent(explanation, event, journal) {
    const traced = findPseudocode(this.app.store, event)
    const code = traced?.matchesReason ? traced : null
    if (explanation.question && !code) return null // The checklist says more than the summary would.

    // A leader cannot commit an entry from an earlier term by counting its replicas (§5.4.2).
    const [blockedIndex = 0] = findNoteArgs(event, 'commit-old-term') ?? []
    const question = /** @type {const} */ ({ topic: 'commit', node: event.node, index: blockedIndex })

    const sentence = captionSentence(event, journal)
    const reason = h(
      'div',
      { class: 'why-reason' },
      h('h2', null, noWrapNames(code?.question || explanation.title)),
      h('p', { class: 'event-subtitle' }, noWrapNames(code?.subtitle ?? sentence)),
      code && renderPseudocode(code, event),
      explanation.reason !== sentence && h('p', { role: 'status' }, noWrapNames(explanation.reason)),
      blockedIndex > 0 && h('p', null, whyNotButton(this.app, question, `Why isn’t entry ${blockedIndex} committed?`)),
    )

    const affected = event.messageId ? journal.message(event.messageId).message.to : (event.node ?? 0)
    return [
      reason,
      explanation.steps.length > 1 && this.#renderCauses(explanation, journal, !code),
      !code && affected > 0 && renderNodeQuestions(this.app, affected, 'Related questions'),
    ]
  }

  /**
   * Renders the reason for a node's role, term, vote, commit index or log entry.
   * @param {Explanation} explanation
   * @param {Journal} journal
   */
  #renderFact(explanation, journal) {
    const { title, reason, question, steps } = explanation
    // The checklist of a missing entry already has the same question as its heading.
    const heading = question?.topic === 'entry' ? 'Why was the earlier entry at this index removed?' : title
    return [
      h(
        'div',
        { class: 'why-reason' },
        h('h2', null, noWrapNames(heading)),
        h('p', { role: 'status' }, noWrapNames(reason)),
      ),
      steps.length > 0 && this.#renderCauses(explanation, journal, true),
    ]
  }

  /**
   * Renders the chain of causes behind a disclosure.
   * @param {Explanation} explanation
   * @param {Journal} journal
   * @param {boolean} isOpen  Whether the chain starts unfolded. It never does below the checklist for a missing leader.
   */
  #renderCauses({ steps, question }, journal, isOpen) {
    return h(
      'details',
      { key: 'causes', open: isOpen && question?.topic !== 'leader' },
      h('summary', null, `Chain of causes: ${pluralize(steps.length, 'event')}`),
      h(
        'ol',
        { class: 'explanation-steps' },
        steps.map(({ seq, text }) => this.#renderStep(journal.event(seq), text)),
      ),
    )
  }

  /**
   * Renders one event in the chain of causes, as a button that goes to that event.
   * @param {Event} event
   * @param {string} text
   */
  #renderStep(event, text) {
    const deviates = deviationTexts(event).length > 0
    const description = h('span', null, deviates && icon('deviation'), noWrapNames(text))
    const time = h('span', { class: 'tabular-nums muted small' }, formatEventTime(event))

    const props = {
      class: 'explanation-step',
      'aria-current': event.seq === this.state.cursor ? 'true' : null,
      onclick: () => this.app.visitCause(event.seq),
    }
    return h('li', null, h('button', props, description, time))
  }
}
defineComponent('rp-explanation', WhyPanel)
