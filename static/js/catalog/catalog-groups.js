// Groups, sorts and searches the scenarios in the catalog.

import { selectWording } from '../model/teaching/hidden.js'
import { NOTES } from '../model/schema/schema.js'
import { FINAL_TEST, INCIDENTS } from '../model/teaching/course.js'
import { site } from '../net/site.js'

/** @import { ScenarioCard } from '../net/wire.js' */

const DIFFICULTIES = ['Easy', 'Medium', 'Hard', 'Expert']

/**
 * Returns the label of a challenge's difficulty level, which starts at 1.
 * @param {number} level
 */
export const difficultyLabel = level => DIFFICULTIES[level - 1] ?? `Difficulty ${level}`

/**
 * The catalog order of scenarios that are neither numbered lessons nor challenges. Scenarios missing from this list
 * come last.
 */
const PREFERRED_ORDER = [
  'votesOncePerTerm',
  'voteComparesLogs',
  'voteComparesTerms',
  'stepsDown',
  'commitNeedsMajority',
  'checksPrevLog',
  'keepsMatchingEntries',
  'persistsVote',
  'opening',
  'failover',
  'pre-vote',
  'retained-entries',
  'exactly-once',
  'removed-node',
  'learners',
  'force-new-cluster',
  'handing-over',
  'follower-reads',
  'leases',
  'parallel-writes',
  'slow-minority',
]

/**
 * Returns the sort key of a card within its group.
 * @param {ScenarioCard} card
 */
function cardSortKey({ name, lessonNumber, challengeNumber, local }) {
  if (local) return 0
  const at = PREFERRED_ORDER.indexOf(name)
  return lessonNumber ?? challengeNumber ?? (at < 0 ? PREFERRED_ORDER.length : at)
}

/**
 * @typedef {object} CatalogTab
 * @property {string} id  the tab's name in URLs
 * @property {string} title
 * @property {string} about
 * @property {boolean} [isOnPath]  whether the path shows the tab's scenarios, so that the Library omits it
 * @property {string} doneLabel  describes a finished scenario, as in "2 of 20 solved"
 * @property {{title: string, about: string, has?: (card: ScenarioCard) => boolean}[]} [groups]  A card belongs to the
 *   first group that has it, or else to the group without a `has` function.
 */
/** @typedef {{tab: CatalogTab, title: string, about: string, cards: ScenarioCard[]}} CardGroup */

/**
 * Returns a function that reports whether a card has any of the tags.
 * @param {...string} tags
 */
const tagged =
  (...tags) =>
  (/** @type {ScenarioCard} */ card) =>
    tags.some(tag => card.tags?.includes(tag))

/**
 * Returns a function that reports whether a bug's first topic tag is one of `topics`.
 * @param {...string} topics
 */
const bugAbout =
  (...topics) =>
  (/** @type {ScenarioCard} */ card) =>
    topics.includes(card.tags?.find(tag => tag !== 'bug') ?? '')

/**
 * The catalog's tabs, in display order.
 * @type {CatalogTab[]}
 */
export const CATALOG_TABS = [
  {
    id: 'local',
    title: site.static ? 'Course' : 'Local',
    about: site.static ? 'Added by the author of this site.' : 'Your own files, reloaded whenever you save them.',
    doneLabel: 'completed',
    isOnPath: true,
  },
  {
    id: 'lessons',
    title: 'Lessons',
    about: 'Discover each rule by reaching a goal.',
    doneLabel: 'completed',
    isOnPath: true,
  },
  {
    id: 'examples',
    title: 'Examples',
    about: 'Watch the features that production clusters need.',
    doneLabel: 'viewed',
    groups: [
      { title: 'Core protocol', about: 'Timers, clients and log repair in more detail.' },
      { title: 'Snapshots', about: 'Keep the log from growing forever.', has: tagged('snapshots') },
      { title: 'Membership', about: 'Add and remove nodes safely.', has: tagged('membership') },
      {
        title: 'Leadership',
        about: 'Avoid needless elections, and hand over on purpose.',
        has: tagged('partition', 'transfer'),
      },
      {
        title: 'Reads and disks',
        about: 'Make a cluster fast without making it wrong.',
        has: tagged('reads', 'durability'),
      },
    ],
  },
  {
    id: 'bugs',
    title: 'Bugs',
    about: 'See what goes wrong when a rule is missing.',
    doneLabel: 'viewed',
    groups: [
      {
        title: 'Elections',
        about: 'Mistakes with votes and terms.',
        has: bugAbout('election', 'terms'),
      },
      { title: 'Replication', about: 'Mistakes with logs and the commit index.' },
      { title: 'Persistence', about: 'State that does not survive a crash.', has: bugAbout('crash', 'durability') },
      { title: 'Membership', about: 'Unsafe configuration changes.', has: bugAbout('membership') },
      {
        title: 'Extensions',
        about: 'Mistakes with snapshots, reads and leadership transfer.',
        has: bugAbout('snapshots', 'reads', 'transfer'),
      },
    ],
  },
  {
    id: 'challenges',
    title: 'Challenges',
    about: 'Reach a goal in as few moves as you can.',
    doneLabel: 'solved',
    groups: [
      'Learn to steer a cluster, one message at a time.',
      'Combine timeouts, crashes and lost messages.',
      'Plan several terms ahead.',
      'Reproduce the subtlest failures.',
    ].map((about, i) => ({ title: DIFFICULTIES[i], about, has: ({ difficulty }) => difficulty === i + 1 })),
  },
  {
    id: 'incidents',
    title: 'Real incidents',
    about: 'Trigger a real failure, and replay it with the fix.',
    doneLabel: 'completed',
  },
  { id: 'reference', title: 'Reference', about: 'Runs that reproduce published trace tables.', doneLabel: 'viewed' },
]

/**
 * Returns the ID of the tab that lists a card.
 * @param {ScenarioCard} card
 */
function tabOf({ name, tags = [], lessonNumber, difficulty, local }) {
  if (local) return 'local'
  if (lessonNumber || name === FINAL_TEST) return 'lessons'
  if (INCIDENTS.includes(name)) return 'incidents'
  if (difficulty) return 'challenges'
  if (tags.includes('bug')) return 'bugs'
  return tags.includes('reference') ? 'reference' : 'examples'
}

/**
 * Sorts cards into the groups of all tabs, and omits empty groups.
 * @param {ScenarioCard[]} cards
 * @returns {CardGroup[]}
 */
export function groupCatalog(cards) {
  const sorted = cards.toSorted((a, b) => cardSortKey(a) - cardSortKey(b))
  const allGroups = CATALOG_TABS.flatMap(tab => {
    // A tab without groups is a single group. A group without `has` gets the cards that no other group has.
    /** @type {NonNullable<CatalogTab['groups']>} */
    const groups = tab.groups ?? [tab]
    const defaultGroup = groups.find(({ has }) => !has)
    /** @param {ScenarioCard} card */
    const groupOf = card => groups.find(({ has }) => has?.(card)) ?? defaultGroup

    const tabCards = sorted.filter(card => tabOf(card) === tab.id)
    return groups.map(group => ({
      tab,
      title: group.title,
      about: group.about,
      cards: tabCards.filter(card => groupOf(card) === group),
    }))
  })
  return allGroups.filter(group => group.cards.length > 0)
}

/**
 * Returns the text that a catalog search matches for an event kind or a note (a node's recorded reason for a
 * decision).
 * @param {string} name  The name of the note or event kind.
 */
const searchableEventText = name => `${name.replaceAll('-', ' ')} ${selectWording(NOTES[name]?.text ?? '')}`

/** Matches query words that are too common to be useful, so that "a node crashes" searches only for "crashes". */
const STOP_WORDS = /^(an?|the|is|are|was|were|nodes?|servers?|messages?)$/

/**
 * Strips common suffixes from query words, so that "crashes" also matches "crashed".
 * @param {string[]} queryWords
 */
const stemWords = queryWords => queryWords.map(word => word.replace(/(?<=.{4})(es|ed|ing|s)$/, ''))

/**
 * Returns the stems of a query's significant words, in lowercase.
 * @param {string} query
 */
export function parseQuery(query) {
  const queryWords = query.trim().toLowerCase().split(/\s+/)
  const significant = queryWords.filter(word => !STOP_WORDS.test(word))
  return stemWords(significant.length > 0 ? significant : queryWords)
}

/**
 * Returns the text that a catalog search matches for a scenario, apart from its events.
 * @param {ScenarioCard} card
 */
const searchableCardText = ({ name, title, summary, description, profile, tags = [], sections }) =>
  [name, title, summary, description, profile, ...tags, ...sections].join(' ')

/**
 * Returns the scenarios that match a search query. All query words must occur in the scenario's description or in a
 * single one of its events, so that "vote rejected" does not match a granted vote plus a rejected entry. An event that
 * most runs have does not count, because it would bury the scenarios that are about it. If no scenario matches that
 * way, the words may occur anywhere in a scenario.
 * @param {ScenarioCard[]} cards
 * @param {string} query
 * @returns {ScenarioCard[]}
 */
export function searchCatalog(cards, query) {
  const stemmed = parseQuery(query)
  /** @param {string} text */
  const matches = text => stemmed.every(word => text.toLowerCase().includes(word))
  /** @param {string} name */
  const isRoutine = name => cards.filter(card => card.eventNames.includes(name)).length > cards.length / 2

  const allEvents = [...new Set(cards.flatMap(card => card.eventNames))]
  const events = new Set(allEvents.filter(name => matches(searchableEventText(name)) && !isRoutine(name)))
  const found = cards.filter(
    card => matches(searchableCardText(card)) || card.eventNames.some(name => events.has(name)),
  )
  if (found.length > 0) return found

  return cards.filter(card =>
    matches([searchableCardText(card), ...card.eventNames.map(searchableEventText)].join(' ')),
  )
}
