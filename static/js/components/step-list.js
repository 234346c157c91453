// The numbered list of the steps or key events that lead to a violation.

import { h } from './vdom.js'
import { noWrapNames } from './nowrap.js'

/**
 * Renders a numbered button for each step.
 * @param {{text: string, isViolation: boolean, isCurrent: boolean, select: () => void}[]} steps
 */
export function renderStepList(steps) {
  const items = steps.map(({ text, isViolation, isCurrent, select }, i) => {
    const number = h('span', { class: isViolation ? 'event-number violation' : 'event-number' }, i + 1)
    const label = h('span', null, noWrapNames(text))
    const button = h('button', { 'aria-current': isCurrent ? 'true' : null, onclick: select }, number, ' ', label)
    return h('li', null, button)
  })
  return h('ol', { class: 'violation-steps' }, items)
}
