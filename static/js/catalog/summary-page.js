// "Raft on one page", the printable summary that ends the course.

import { icon } from '../components/icons.js'
import { h } from '../components/vdom.js'
import { SUMMARY } from '../model/teaching/course.js'
import { formatItemUrl, getNextAction } from './next-action.js'
import { SUMMARY_RULES } from './summary-rules.js'

/** @import { ScenarioCard } from '../net/wire.js' */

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

/** @param {ScenarioCard[]} cards  the catalog, which has the titles of the linked scenarios */
export function renderSummaryPage(cards) {
  const next = getNextAction(SUMMARY)
  /**
   * @param {string} name
   * @param {(card: ScenarioCard) => string} formatLabel
   */
  const renderLink = (name, formatLabel) => {
    const card = cards.find(card => card.name === name)
    return card && h('a', { href: formatItemUrl(card) }, formatLabel(card))
  }
  /** @param {string} name */
  const renderLessonLink = name => renderLink(name, card => `Lesson ${card.lessonNumber}`)
  return h(
    'article',
    { class: 'summary-page' },
    h(
      'header',
      null,
      h('h1', null, 'Raft on one page'),
      h('button', { class: 'btn', onclick: () => print() }, icon('print'), 'Print…'),
      h('button', { class: 'btn primary', onclick: next.run }, next.label, icon('arrowRight')),
    ),
    h(
      'div',
      { class: 'summary-columns' },
      h('p', null, h('strong', null, 'Consensus'), CONSENSUS),
      h('p', null, MECHANISM),
      h(
        'p',
        null,
        'Diego Ongaro and John Ousterhout published Raft in 2014, in ',
        h(
          'a',
          { href: 'https://raft.github.io/raft.pdf', target: '_blank', rel: 'noopener noreferrer' },
          'In Search of an Understandable Consensus Algorithm',
        ),
        '. Its Figure 2 states the core protocol on one page, and its Figure 3 lists the five properties below.',
      ),
      h('p', null, h('strong', null, 'State. '), STATE),
      h('p', null, h('strong', null, 'Safety'), SAFETY),
      h(
        'p',
        null,
        h('strong', null, 'Liveness'),
        LIVENESS,
        h('a', { href: '#/experiment/availability' }, 'what a one-way link does'),
        ' and ',
        h('a', { href: '#/experiment/failover' }, 'how to choose timeouts'),
        '.',
      ),
    ),
    h('h2', null, 'Six rules, and what each protects'),
    h(
      'ol',
      { class: 'summary-rules' },
      SUMMARY_RULES.map(({ rule, section, property, meaning, lessons, bug }, i) =>
        h(
          'li',
          null,
          h(
            'p',
            null,
            h('span', { class: 'summary-rule' }, `${i + 1}. ${rule} `),
            h('span', { class: 'muted' }, section),
          ),
          h('p', null, h('strong', null, `${property || 'All of these'}. `), meaning),
          h(
            'div',
            { class: 'summary-links' },
            h(
              'p',
              null,
              lessons.map((name, at) => [at > 0 && ', ', renderLessonLink(name)]),
            ),
            h(
              'p',
              null,
              renderLink(bug, card => `Break it: ${card.title}`),
            ),
          ),
        ),
      ),
    ),
    h('h2', null, 'Running a service'),
    h(
      'div',
      { class: 'summary-columns' },
      BEYOND.map(([topic, text, lesson]) =>
        h('p', null, h('strong', null, `${topic}. `), `${text} `, renderLessonLink(lesson)),
      ),
    ),
  )
}
