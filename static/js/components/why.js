// The "Why?" button and the explanation that it opens below the side panel. An explanation is a one-sentence reason
// and a list of links to the events that led to it.

import { icon } from './icons.js'
import { noWrapNames } from './nowrap.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { replayButton } from './replay-button.js'
import { h } from './vdom.js'
import { deviationTexts } from '../model/format.js'

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('../model/causes.js').WhyTarget} WhyTarget */

/**
 * Renders a "why?" button that explains `target`.
 * @param {App} app
 * @param {WhyTarget} target
 * @param {string} question The full question, such as "Why did N-2 commit entry 3?". It labels both the button and the explanation.
 */
export function whyButton(app, target, question) {
  return h(
    'button',
    { class: 'link small', 'aria-label': question, onclick: () => app.explain(target, question) },
    'why?',
  )
}

/**
 * Renders a "why?" button that explains the current branch's violation of `invariant`.
 * @param {App} app
 * @param {string} invariant
 */
export function whyViolatedButton(app, invariant) {
  return h(
    'button',
    {
      class: 'link small',
      'aria-label': `Why is ${invariant} violated?`,
      onclick: () => app.explainViolation(invariant),
    },
    'why?',
  )
}

/** Displays the store's current explanation, if there is one. */
class ExplanationCard extends Component {
  static watchedKeys = stateKeys('explanation', 'cursor', 'breakpoint', 'access', 'connection')

  render() {
    const { explanation, breakpoint } = this.state
    if (!explanation) return []
    const { title, violation } = explanation
    const count = explanation.steps.length
    return [
      h(
        'section',
        { 'aria-label': title, class: violation ? 'explains-violation' : null },
        h(
          'div',
          { class: 'row' },
          h('h3', { class: 'grow' }, title),
          h(
            'button',
            {
              class: 'btn ghost icon',
              'aria-label': 'Close the explanation',
              onclick: () => this.app.store.set({ explanation: null }),
            },
            '✕',
          ),
        ),
        violation
          ? renderViolation(this.app, violation)
          : h('p', { class: 'explanation-summary', role: 'status' }, noWrapNames(explanation.because)),
        h(
          'details',
          { open: breakpoint !== 'phone' },
          h('summary', null, violation ? 'Key events' : count === 1 ? 'Cause' : `Chain of causes: ${count} events`),
          h(
            'ol',
            { class: 'explanation-steps' },
            explanation.steps.map(step => this.#renderStep(step)),
          ),
        ),
      ),
    ]
  }

  /** @param {{seq: number, text: string}} step */
  #renderStep({ seq, text }) {
    const event = this.app.store.branch?.journal.event(seq)
    return h(
      'li',
      null,
      h(
        'button',
        {
          class: 'explanation-step',
          'aria-current': seq === this.state.cursor ? 'true' : null,
          onclick: () => this.app.seek(seq),
        },
        h('span', { class: 'tabular-nums muted' }, seq),
        h('span', null, event && deviationTexts(event).length > 0 && icon('deviation'), noWrapNames(text)),
      ),
    )
  }
}
defineComponent('rp-explanation', ExplanationCard)

/**
 * Renders the explanation of a violation, except for its key events. The root cause comes first, because a small
 * screen shows only the top of the card.
 * @param {App} app
 * @param {import('../net/wire.js').ViolationExplanation} violation
 */
function renderViolation(app, { cause, definition, evidence }) {
  const { rule } = cause
  return [
    h(
      'div',
      { role: 'status' },
      renderLabeled(cause.kind === 'unknown' ? 'Root cause unknown' : 'Root cause', cause.text),
    ),
    rule && !rule.overridden && replayButton(app, rule.name, rule.enable),
    renderLabeled('Invariant', definition),
    renderLabeled('Evidence', evidence.map(statement => statement.text).join(' ')),
  ]
}

/** Renders a paragraph that starts with a bold label. @param {string} label @param {string} text */
function renderLabeled(label, text) {
  return h('p', { class: 'explanation-summary small' }, h('strong', null, `${label}: `), noWrapNames(text))
}
