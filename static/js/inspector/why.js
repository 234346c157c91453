// The buttons that ask a question. The answer opens in the "Why?" panel (see why-panel.js).

import { h } from '../components/vdom.js'
import { isStalled } from '../app/diagnosis/hints.js'
import { captionAt } from '../model/captions/captions.js'
import { VIOLATION_QUESTIONS } from '../model/schema/schema.js'
import { phraseWhyQuestion } from '../model/why/why-question.js'

/** @import { App } from '../app/app.js' */
/** @import { Store } from '../app/store.js' */
/** @import { WhyTarget } from '../model/why/causes.js' */
/** @import { WhyNotQuestion } from '../net/wire.js' */

/**
 * Renders a "Why?" button that explains `target`.
 * @param {App} app
 * @param {WhyTarget} target
 * @param {string} [question] The full question, such as "Why did N-2 commit entry 3?". It labels both the
 *   button and the explanation.
 */
export function whyButton(app, target, question) {
  const label = question ?? phraseWhyQuestion(app.store.state, target)
  return h('button', { class: 'link small', 'aria-label': label, onclick: () => app.explain(target, question) }, 'Why?')
}

/**
 * Renders the "Why?" button of the caption of event `seq`. If the cluster is stuck, it asks about that instead.
 * @param {App} app
 * @param {number} seq
 */
export function whyCaptionButton(app, seq) {
  const asksAboutStall = () => app.answersWhyNot && isStalled(app.store)
  const onclick = async () => {
    const isCaptionOutdated = app.store.view.waitingInputs.length > 0

    // The server reports a stall only for the part of the run that has been saved. The pause starts that save, and the
    // input waits for it.
    app.playback.pause()
    await app.enqueue('why', () => {
      const event = isCaptionOutdated ? findCaptionedEvent(app.store) : seq
      app.explain({ event }, undefined, asksAboutStall() ? { topic: 'leader' } : undefined)
    })
  }
  const label = asksAboutStall() ? 'Why is there no progress?' : 'Why did this happen?'
  return h('button', { class: 'link small', 'aria-label': label, onclick }, 'Why?')
}

/**
 * Returns the number of the event that the caption of a paused run offers to explain, or 0 if there is none.
 * @param {Store} store
 */
function findCaptionedEvent(store) {
  const { branch, view, describesRoutine } = store
  const caption = branch && captionAt(branch.journal, view.cursor, describesRoutine)
  if (!caption) return 0

  const isSectionTitle = branch.journal.event(caption.seq).kind === 'section'
  return isSectionTitle && !isStalled(store) ? 0 : caption.seq
}

/**
 * Renders a button that opens the checklist for `question`, or nothing if the run cannot answer it.
 * @param {App} app
 * @param {WhyNotQuestion} question
 * @param {string} label  The question in words.
 * @param {string} [text]  The visible text, if it is shorter.
 */
export const whyNotButton = (app, question, label, text = label) =>
  app.answersWhyNot &&
  h(
    'button',
    {
      class: 'link small',
      'aria-label': text === label ? null : `${text} ${label}`,
      onclick: () => app.askWhyNot(question),
    },
    text,
  )

/**
 * Renders a "Why?" button that explains the current branch's violation of `invariant`.
 * @param {App} app
 * @param {string} invariant
 */
export function whyViolatedButton(app, invariant) {
  return h(
    'button',
    {
      class: 'link small',
      'aria-label': VIOLATION_QUESTIONS[invariant],
      onclick: () => app.explainViolation(invariant),
    },
    'Why?',
  )
}
