// Combines the course with the catalog's cards, and finds the student's place on the path.

import { SUMMARY } from '../model/teaching/course.js'
import { COURSE } from '../model/schema/schema-course.js'

/** @import { Progress } from '../app/teaching/progress.js' */
/** @import { CourseItem } from '../model/schema/schema-course.js' */
/** @import { ScenarioCard } from '../net/wire.js' */

/**
 * The card of a scenario or of the summary. Only the cards in the course have a `kind`.
 * @typedef {Pick<ScenarioCard, 'name'|'title'> & Partial<ScenarioCard & CourseItem>} Card
 */
/**
 * @typedef {{title: string, summary: string, cards: Card[], practice: Card[]}} Unit  Only `cards`
 *   count toward progress.
 */

/** @type {Card} */
const SUMMARY_CARD = { name: SUMMARY, title: 'Raft on one page', summary: 'Six rules, and what each protects.' }

/**
 * Returns the units of the course, or none if the site has no built-in scenarios.
 * @param {ScenarioCard[]} catalog
 * @returns {Unit[]}
 */
export function buildPath(catalog) {
  if (catalog.every(card => card.local)) return []
  const cards = new Map([...catalog, SUMMARY_CARD].map(card => [card.name, card]))
  /** @param {CourseItem[]} items */
  const findCards = items =>
    items.flatMap(({ kind, name }) => {
      const card = cards.get(name)
      return card ? { ...card, kind } : []
    })
  return COURSE.map(({ title, summary, items, practice = [] }) => ({
    title,
    summary,
    cards: findCards(items),
    practice: findCards(practice),
  }))
}

/**
 * Reports whether the student is partway through a card's questions. Scenarios without questions
 * always open at their start.
 * @param {Card} card
 * @param {Progress} progress
 */
export function isStarted({ name, questions }, progress) {
  const { done, position, answers = {} } = progress[name] ?? {}
  if (!questions || done) return false
  return (position?.step ?? 0) > 1 || Object.keys(answers).length > 0
}

/**
 * Returns the card to continue with. It prefers the most recently viewed of the started cards, and otherwise returns
 * the first incomplete card. If the student skipped an incident and completed the next lesson, that incident is
 * suggested last.
 * @param {Card[]} cards  in the order of the path
 * @param {Progress} progress
 * @returns {Card|undefined}
 */
export function findNextCard(cards, progress) {
  const visitTime = (/** @type {Card} */ card) => progress[card.name].position?.time ?? 0
  const started = cards.filter(card => isStarted(card, progress))
  const [latest] = started.sort((a, b) => visitTime(b) - visitTime(a))
  if (latest) return latest

  const isIncomplete = (/** @type {Card} */ card) => !progress[card.name]?.done
  const isSkipped = (/** @type {number} */ i) => {
    const nextLesson = cards.slice(i).find(card => card.kind === 'lesson')
    return nextLesson && !isIncomplete(nextLesson)
  }
  return cards.find((card, i) => isIncomplete(card) && !isSkipped(i)) ?? cards.find(isIncomplete)
}
