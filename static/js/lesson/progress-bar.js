// The player's progress bar, which also moves between parts. A mouse clicks its segments. They are too narrow for a
// finger, so a transparent list covers the bar on a touch screen. Keyboards and screen readers use the same list.

import { h } from '../components/vdom.js'
import { findPartOfStep } from './parts.js'

/** @import { LessonPlan } from './lesson-steps.js' */
/** @import { Part } from './parts.js' */
/** @import { PlayerController } from './player-controller.js' */

/**
 * Renders a segment for each section, which a mouse can click, and a list of all parts for other input devices.
 * @param {PlayerController} controller
 * @param {LessonPlan} plan
 * @param {(index: number) => void} goTo  Moves to a step.
 */
export function renderProgressBar(controller, plan, goTo) {
  const { parts, index, missingParts } = controller
  const current = findPartOfStep(parts, index)
  const fractions = plan.sectionProgress(index)

  /** @param {Part} part */
  const isSkipped = part => part.index < (current?.index ?? 0) && missingParts.some(({ id }) => id === part.id)
  /** @param {Part} part */
  const describe = part => (isSkipped(part) ? `${part.label} (skipped)` : part.label)

  const segments = parts
    .filter(part => plan.steps[part.index].kind === 'section')
    .map((part, i) =>
      h('span', {
        'aria-hidden': 'true',
        title: describe(part),
        style: { '--done': `${isSkipped(part) ? 0 : fractions[i] * 100}%` },
        onclick: () => goTo(part.index),
      }),
    )

  const options = parts.map(part =>
    h('option', { value: part.index, label: describe(part), '.selected': part === current }),
  )
  const onchange = (/** @type {any} */ event) => goTo(Number(event.currentTarget.value))
  const partSelect = h('select', { 'aria-label': 'Go to part', onchange }, options)
  return h('div', { class: 'player-progress' }, segments, partSelect)
}
