// Renders the course as a list of units that expand to show their cards.

import { icon } from '../components/icons.js'
import { h } from '../components/vdom.js'
import { pluralize } from '../model/text/names.js'

/** @import { Progress } from '../app/teaching/progress.js' */
/** @import { IconName } from '../components/icons.js' */
/** @import { Child } from '../components/vdom.js' */
/** @import { Card, Unit } from './path.js' */

/**
 * How to show a unit.
 * @typedef {object} UnitView
 * @property {Progress} progress
 * @property {boolean} isCurrent  Whether the unit has the card that the student should open next.
 * @property {boolean} isExpanded
 * @property {() => void} toggle  Expands or collapses the unit.
 * @property {(card: Card) => Child} renderCard
 */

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
 * Renders a unit of the path, with its cards if it is expanded.
 * @param {Unit} unit
 * @param {number} number  The unit's position, starting at 1.
 * @param {UnitView} view
 */
export function renderUnit(unit, number, view) {
  const { progress, isCurrent, isExpanded, renderCard } = view
  const isComplete = unit.cards.every(card => progress[card.name]?.done)
  let statusClass = ''
  if (isComplete) statusClass = 'done'
  else if (isCurrent) statusClass = 'current'

  return h(
    'li',
    { class: `unit ${statusClass}`, key: unit.title },
    h('span', { class: 'unit-number', 'aria-hidden': 'true' }, isComplete ? icon('check') : number),
    renderUnitHeading(unit, view),
    isExpanded && h('ol', { class: 'cards' }, unit.cards.map(renderCard)),
    isExpanded && renderPractice(unit, view),
  )
}

/**
 * Renders the heading that toggles a unit. A collapsed unit shows an icon in place of each card.
 * @param {Unit} unit
 * @param {UnitView} view
 */
function renderUnitHeading({ title, summary, cards }, { progress, isExpanded, toggle }) {
  /** @param {Card} card */
  const isDone = card => progress[card.name]?.done
  /** @param {Card} card */
  const renderIcon = card =>
    card.kind && h('span', { class: isDone(card) ? 'done' : '' }, icon(KINDS[card.kind].symbol))

  return h(
    'div',
    { class: 'unit-heading' },
    h('h2', null, h('button', { 'aria-expanded': String(isExpanded), onclick: toggle }, title)),
    h('p', { class: 'unit-summary muted' }, summary),
    h('div', { class: 'unit-items' }, !isExpanded && cards.map(renderIcon)),
    h('p', { class: 'unit-count muted' }, describeUnit(cards, cards.filter(isDone).length)),
    icon('down'),
  )
}

/**
 * Renders a unit's optional cards, or returns null if it has none.
 * @param {Unit} unit
 * @param {UnitView} view
 */
function renderPractice({ practice }, { renderCard }) {
  if (practice.length === 0) return null
  return h(
    'details',
    { class: 'more-practice' },
    h('summary', null, `More practice (${practice.length})`),
    h('ul', { class: 'cards' }, practice.map(renderCard)),
  )
}
