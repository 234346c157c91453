// Groups, sorts and searches the scenarios in the catalog.

import { NOTES } from '../model/schema.js'

/** @typedef {import('../net/wire.js').ScenarioCard} ScenarioCard */

const DIFFICULTIES = ['Easy', 'Medium', 'Hard', 'Expert']

/** Returns the label of a challenge's difficulty level, which starts at 1. @param {number} level */
export const difficultyLabel = level => DIFFICULTIES[level - 1] ?? `Difficulty ${level}`

/**
 * The catalog order of scenarios that are neither numbered lessons nor challenges. Scenarios missing from this list
 * come last.
 */
const PREFERRED_ORDER = [
  'compaction',
  'snapshot-for-a-follower',
  'retained-entries',
  'exactly-once',
  'new-server',
  'early-change',
  'joint-consensus',
  'removed-server',
  'learners',
  'force-new-cluster',
  'handing-over',
  'reads',
  'follower-reads',
  'leases',
  'slow-disk',
  'parallel-writes',
  'slow-minority',
]

/** Returns the sort key of a card within its group. @param {ScenarioCard} card */
export function cardSortKey({ name, path, grade, own }) {
  if (own) return 0
  const at = PREFERRED_ORDER.indexOf(name)
  return path ?? grade ?? (at < 0 ? PREFERRED_ORDER.length : at)
}

/** The catalog's groups, in display order. */
export const CATALOG_GROUPS = [
  {
    title: 'Local scenarios',
    about: 'Loaded from the files that this server was started with, and reloaded whenever you save them.',
  },
  {
    title: 'Learn Raft',
    about: 'Short lessons, from the first election to the hardest edge cases. Predict what happens, then watch.',
  },
  { title: 'Challenges', about: 'Reach a goal in as few actions as possible.' },
  {
    title: 'Beyond the basics',
    about:
      'Features of production clusters: snapshots, membership changes, leadership transfer, fast reads and disk latency.',
  },
  {
    title: 'Reference runs',
    about: 'Runs that reproduce published trace tables, which you can follow in the Table panel.',
  },
  { title: 'Advanced topics', about: 'Edge cases, and extensions from the Raft dissertation.' },
  {
    title: 'Deliberate bugs',
    about: 'Each scenario disables one rule of Raft and shows the shortest run that violates an invariant.',
  },
]

/** @param {ScenarioCard} card @returns {number} The index of the card's group in CATALOG_GROUPS. */
export function groupIndexOf({ tags = [], path, grade, own }) {
  if (own) return 0
  if (path) return 1
  if (grade) return 2
  if (tags.includes('bug')) return 6
  if (tags.includes('reference')) return 4
  return tags.includes('beyond') ? 3 : 5
}

/**
 * Returns the text that a catalog search matches for an event kind or a note (a node's recorded reason for a
 * decision).
 * @param {string} name  The name of the note or event kind.
 */
const searchableEventText = name => `${name.replaceAll('-', ' ')} ${NOTES[name]?.text ?? ''}`

/** Matches query words that are too common to be useful, so that "a node crashes" searches only for "crashes". */
const STOP_WORDS = /^(an?|the|is|are|was|were|nodes?|servers?|messages?)$/

/** Strips common suffixes from query words, so that "crashes" also matches "crashed". @param {string[]} queryWords */
const stemWords = queryWords => queryWords.map(word => word.replace(/(?<=.{4})(es|ed|ing|s)$/, ''))

/**
 * Returns the scenarios that match a search query. All query words must occur in the scenario's description or in a
 * single one of its events, so that "vote rejected" does not match a granted vote plus a rejected entry. If no
 * scenario matches that way, the words may occur anywhere in a scenario.
 * @param {ScenarioCard[]} cards @param {string} query @returns {ScenarioCard[]}
 */
export function searchCatalog(cards, query) {
  const queryWords = query.toLowerCase().split(/\s+/)
  const significant = queryWords.filter(word => !STOP_WORDS.test(word))
  const stemmed = stemWords(significant.length > 0 ? significant : queryWords)
  /** @param {string} text */
  const matches = text => stemmed.every(word => text.toLowerCase().includes(word))
  const texts = cards.map(({ name, title, about, profile, tags = [], sections, happens }) => [
    [name, title, about, profile, ...tags, ...sections].join(' '),
    ...happens.map(searchableEventText),
  ])
  const found = cards.filter((_, i) => texts[i].some(matches))
  return found.length > 0 ? found : cards.filter((_, i) => matches(texts[i].join(' ')))
}
