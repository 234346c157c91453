// Searches the text of the lessons' parts and the glossary, and renders the results.

import { formatPartUrl } from '../app/navigation/route.js'
import { h } from '../components/vdom.js'
import { GLOSSARY } from '../model/text/glossary.js'
import { parseQuery } from './catalog-groups.js'

/** @import { PartText, ScenarioCard } from '../net/wire.js' */

const MAX_RESULTS = 8

/** The rating for containing the exact phrase. It outweighs the share of matching words, which is at most 1. */
const PHRASE_BONUS = 2

/**
 * @param {string} text
 * @param {string[]} words
 */
const hasAllWords = (text, words) => words.every(word => text.toLowerCase().includes(word))

/**
 * Returns the parts that contain all words of a query, each with its best sentence. The exact phrase ranks first, and
 * then a title or sentence with all of the words.
 * @internal
 * @param {PartText[]} parts
 * @param {string} query
 */
export function searchParts(parts, query) {
  const words = parseQuery(query)
  const phrase = query.trim().toLowerCase().replace(/\s+/g, ' ')
  /** @param {string} text */
  const rate = text => {
    const wordShare = words.filter(word => hasAllWords(text, [word])).length / words.length
    return hasAllWords(text, [phrase]) ? PHRASE_BONUS + wordShare : wordShare
  }

  return parts
    .filter(({ title, text }) => hasAllWords(`${title} ${text}`, words))
    .map(part => {
      const sentences = part.text.split(/(?<=[.?!])\s+/)
      const [excerpt] = sentences.sort((a, b) => rate(b) - rate(a))
      return { ...part, excerpt, rating: Math.max(rate(part.title), rate(excerpt)) }
    })
    .sort((a, b) => b.rating - a.rating)
}

/**
 * Returns the glossary's entry whose name or alias is the whole query, if there is one.
 * @param {string} query
 */
function findGlossaryTerm(query) {
  const phrase = query.trim().toLowerCase()
  return GLOSSARY.find(({ name, aliases = [] }) => [name, ...aliases].some(form => form.toLowerCase() === phrase))
}

/**
 * Renders a search result as a link to its part, followed by its excerpt.
 * @param {PartText & {excerpt: string}} result
 * @param {ScenarioCard[]} cards
 */
function renderPartResult({ scenario, part, title, excerpt }, cards) {
  const card = cards.find(({ name }) => name === scenario)
  const source = card?.lessonNumber ? `Lesson ${card.lessonNumber}` : (card?.title ?? scenario)
  const isNumbered = Boolean(Number(part))
  const place = isNumbered ? `${source}, part ${part}` : source

  const link = h('a', { href: formatPartUrl(scenario, part) }, `${place}: ${title}`)
  return h('li', null, link, h('p', { class: 'muted' }, excerpt))
}

/**
 * Returns the number of results for a query, and a section that shows the best of them.
 * @param {PartText[]} parts
 * @param {ScenarioCard[]} cards
 * @param {string} query
 */
export function renderTextResults(parts, cards, query) {
  const found = searchParts(parts, query)
  const items = found.slice(0, MAX_RESULTS).map(result => renderPartResult(result, cards))
  let count = found.length

  const term = findGlossaryTerm(query)
  if (term) {
    items.unshift(h('li', null, h('strong', null, `Glossary: ${term.name}`), h('p', null, term.definition)))
    count++
  }

  const about = count > items.length ? `The best ${items.length} of ${count} matches.` : 'Each link opens one part.'
  const heading = h(
    'div',
    { class: 'catalog-heading' },
    h('h2', null, 'In the text'),
    h('p', { class: 'muted' }, about),
  )
  const list = h('ul', { class: 'text-results' }, items)
  return { count, section: count > 0 && h('section', { class: 'catalog-group', key: 'text' }, heading, list) }
}
