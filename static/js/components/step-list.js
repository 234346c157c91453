// The numbered list of the steps or key events that lead to a violation.

import { h } from './vdom.js'
import { noWrapNames } from './nowrap.js'

/** @param {{text: string, isViolation: boolean, isCurrent: boolean, select: () => void}[]} steps */
export const renderStepList = steps =>
  h(
    'ol',
    { class: 'violation-steps' },
    steps.map(({ text, isViolation, isCurrent, select }, i) =>
      h(
        'li',
        null,
        h(
          'button',
          { 'aria-current': isCurrent ? 'true' : null, onclick: select },
          h('span', { class: isViolation ? 'event-number violation' : 'event-number' }, i + 1),
          ' ',
          h('span', null, noWrapNames(text)),
        ),
      ),
    ),
  )
