// Renders the course as a list of units that expand to show their cards.

import { icon } from '../components/icons.js'
import { h } from '../components/vdom.js'
import { pluralize } from '../model/text/names.js'

/** @import { Progress } from '../app/teaching/progress.js' */
/** @import { IconName } from '../components/icons.js' */
/** @import { Child } from '../components/vdom.js' */
/** @import { Card, Unit } from './path.js' */

/** @type {Record<NonNullable<Card['kind']>, {label: string, symbol: IconName}>} */
const KINDS = {
  lesson: { label: 'Lesson', symbol: 'book' },
  challenge: { label: 'Challenge', symbol: 'flag' },
  example: { label: 'Example', symbol: 'diagram' },
  incident: { label: 'Incident', symbol: 'bolt' },
  summary: { label: 'Summary', symbol: 'shield' },
  test: { label: 'Test', symbol: 'grid' },
}

/**
 * Returns the icon and the name of a card's kind, if the card is in the course.
 * @param {Card} card
 */
export const renderKind = ({ kind }) => kind && [icon(KINDS[kind].symbol), KINDS[kind].label]

/**
 * Describes a unit's progress, or its contents if the student has completed none.
 * @param {Card[]} cards
 * @param {number} done
 */
function describeUnit(cards, done) {
  if (done > 0) return done === cards.length ? 'Completed' : `${done} of ${cards.length} completed`
  const kinds = cards.flatMap(card => card.kind ?? [])
  return [...new Set(kinds)].map(kind => pluralize(kinds.filter(other => other === kind).length, kind)).join(', ')
}

/**
 * @param {Unit} unit
 * @param {number} number  the unit's position, starting at 1
 * @param {{
 *   progress: Progress,
 *   isCurrent: boolean,
 *   isExpanded: boolean,
 *   toggle: () => void,
 *   renderCard: (card: Card) => Child,
 * }} view
 */
export function renderUnit(
  { title, summary, cards, practice },
  number,
  { progress, isCurrent, isExpanded, toggle, renderCard },
) {
  const isDone = (/** @type {Card} */ card) => progress[card.name]?.done
  const isComplete = cards.every(isDone)
  return h(
    'li',
    { class: `unit ${isComplete ? 'done' : isCurrent ? 'current' : ''}`, key: title },
    h('span', { class: 'unit-number', 'aria-hidden': 'true' }, isComplete ? icon('check') : number),
    h(
      'div',
      { class: 'unit-heading' },
      h('h2', null, h('button', { 'aria-expanded': String(isExpanded), onclick: toggle }, title)),
      h('p', { class: 'unit-summary muted' }, summary),
      h(
        'div',
        { class: 'unit-items' },
        !isExpanded &&
          cards.map(
            card => card.kind && h('span', { class: isDone(card) ? 'done' : '' }, icon(KINDS[card.kind].symbol)),
          ),
      ),
      h('p', { class: 'unit-count muted' }, describeUnit(cards, cards.filter(isDone).length)),
      icon('down'),
    ),
    isExpanded && h('ol', { class: 'cards' }, cards.map(renderCard)),
    isExpanded &&
      practice.length > 0 &&
      h(
        'details',
        { class: 'more-practice' },
        h('summary', null, `More practice (${practice.length})`),
        h('ul', { class: 'cards' }, practice.map(renderCard)),
      ),
  )
}
