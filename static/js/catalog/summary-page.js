// "Raft on one page", the printable summary that ends the course.

import { icon } from '../components/icons.js'
import { h } from '../components/vdom.js'
import { SUMMARY } from '../model/teaching/course.js'
import { formatItemUrl, getNextAction } from './next-action.js'
import { SUMMARY_RULES } from './summary-rules.js'

/** @import { ScenarioCard } from '../net/wire.js' */
/** @import { SummaryRule } from './summary-rules.js' */

const CONSENSUS = ` is the problem of getting several nodes to agree, even though some crash and messages are lost, delayed or reordered. Raft’s
  nodes agree on a log of commands. Each applies the same commands in the same order, so together they act like one reliable machine.`

const MECHANISM = `In each term, a majority elects at most one leader, which copies its log to the others. Any two majorities of the same voters
  share a node, and that node carries what one majority decided to the next.`

const STATE = `Each node saves currentTerm, votedFor and its log on disk. In memory, commitIndex is the last entry that it knows to be committed, and
  lastApplied is the last one that it has applied. A leader also keeps nextIndex and matchIndex for each follower.`

const SAFETY =
  ' means that nothing bad ever happens. The rules below provide it whatever the timing, as long as disks keep what was saved.'

const LIVENESS =
  ' means that commands eventually commit. It needs a majority whose messages arrive in time, in both directions. See '

const BEYOND = [
  [
    'Clients',
    'A retry carries the same request ID. The state machine remembers each ID with its result, and applies the command once.',
    'client-asks-again',
  ],
  [
    'Reads',
    'A leader first commits an entry of its own term. For each read, it notes commitIndex, then confirms with a majority that it still leads, and answers once it has applied that index.',
    'reads',
  ],
  [
    'Snapshots',
    'A snapshot replaces only applied entries. It keeps their last index and term, the configuration and the clients’ results.',
    'compaction',
  ],
  [
    'Membership',
    'A leader first commits an entry of its own term, and any earlier change. It then adds or removes one voter, or uses joint consensus, which needs majorities of both the old and the new voters. A node uses the latest configuration in its log.',
    'new-node',
  ],
]

/**
 * Renders "Raft on one page".
 * @param {ScenarioCard[]} cards  The catalog, which has the titles of the linked scenarios.
 */
export function renderSummaryPage(cards) {
  const next = getNextAction(SUMMARY)
  const header = h(
    'header',
    null,
    h('h1', null, 'Raft on one page'),
    h('button', { class: 'btn', onclick: () => print() }, icon('print'), 'Print…'),
    h('button', { class: 'btn primary', onclick: next.run }, next.label, icon('arrowRight')),
  )

  const rules = SUMMARY_RULES.map((rule, i) => renderRule(cards, rule, i + 1))
  const serviceTopics = BEYOND.map(([topic, text, lesson]) =>
    h('p', null, h('strong', null, `${topic}. `), `${text} `, renderLessonLink(cards, lesson)),
  )

  return h(
    'article',
    { class: 'summary-page' },
    header,
    renderIntroduction(),
    h('h2', null, 'Six rules, and what each protects'),
    h('ol', { class: 'summary-rules' }, rules),
    h('h2', null, 'Running a service'),
    h('div', { class: 'summary-columns' }, serviceTopics),
  )
}

/** Renders the paragraphs that precede the rules. */
function renderIntroduction() {
  const paperLink = h(
    'a',
    { href: 'https://raft.github.io/raft.pdf', target: '_blank', rel: 'noopener noreferrer' },
    'In Search of an Understandable Consensus Algorithm',
  )
  const aboutPaper = h(
    'p',
    null,
    'Diego Ongaro and John Ousterhout published Raft in 2014, in ',
    paperLink,
    '. Its Figure 2 states the core protocol on one page, and its Figure 3 lists the five properties below.',
  )
  const availabilityLink = h('a', { href: '#/experiment/availability' }, 'what a one-way link does')
  const failoverLink = h('a', { href: '#/experiment/failover' }, 'how to choose timeouts')

  return h(
    'div',
    { class: 'summary-columns' },
    h('p', null, h('strong', null, 'Consensus'), CONSENSUS),
    h('p', null, MECHANISM),
    aboutPaper,
    h('p', null, h('strong', null, 'State. '), STATE),
    h('p', null, h('strong', null, 'Safety'), SAFETY),
    h('p', null, h('strong', null, 'Liveness'), LIVENESS, availabilityLink, ' and ', failoverLink, '.'),
  )
}

/**
 * Renders a rule, the property that it protects, and links to the scenarios that teach it and break it.
 * @param {ScenarioCard[]} cards  The catalog.
 * @param {SummaryRule} summaryRule
 * @param {number} number  The rule's position, starting at 1.
 */
function renderRule(cards, { rule, section, property, meaning, lessons, bug }, number) {
  const statement = h('span', { class: 'summary-rule' }, `${number}. ${rule} `)
  const citation = h('span', { class: 'muted' }, section)
  const propertyName = h('strong', null, `${property || 'All of these'}. `)

  const lessonLinks = lessons.map((name, i) => [i > 0 && ', ', renderLessonLink(cards, name)])
  const bugLink = renderScenarioLink(cards, bug, card => `Break it: ${card.title}`)

  return h(
    'li',
    null,
    h('p', null, statement, citation),
    h('p', null, propertyName, meaning),
    h('div', { class: 'summary-links' }, h('p', null, lessonLinks), h('p', null, bugLink)),
  )
}

/**
 * Renders a link to the named scenario, if the catalog has it.
 * @param {ScenarioCard[]} cards
 * @param {string} name
 * @param {(card: ScenarioCard) => string} formatLabel
 */
function renderScenarioLink(cards, name, formatLabel) {
  const card = cards.find(card => card.name === name)
  return card && h('a', { href: formatItemUrl(card) }, formatLabel(card))
}

/**
 * @param {ScenarioCard[]} cards
 * @param {string} name
 */
const renderLessonLink = (cards, name) => renderScenarioLink(cards, name, card => `Lesson ${card.lessonNumber}`)
