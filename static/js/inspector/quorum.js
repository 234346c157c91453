// Shows how close a candidate is to a majority of votes, or how close a leader's last entry is to being stored on a
// majority of nodes.

import { h } from '../components/vdom.js'
import { linkGlossaryTerms } from '../help/glossary-links.js'
import { findWin } from '../model/history/election-history.js'
import { electionTallies, tallyQuorums, replicationTallies } from '../model/quorum/majorities.js'
import { nodeName } from '../model/text/names.js'
import { knowsReplication } from '../model/journal/reported-state.js'
import { FOLLOWER, LEADER, PRE_CANDIDATE } from '../model/journal/types.js'

/** @import { App } from '../app/app.js' */
/** @import { NodeState } from '../model/journal/types.js' */
/** @import { QuorumTally, VoterStatus } from '../model/quorum/majorities.js' */

// The words for a voter's status in each kind of tally.
const CAMPAIGN_LABELS = { yes: 'yes', pending: 'no reply yet', no: 'no' }
const ELECTED_LABELS = { yes: 'yes', pending: 'no reply before the win', no: 'no' }
const REPLICA_LABELS = { yes: 'stored', pending: 'not acknowledged yet', no: '' }

/**
 * Renders a candidate's votes. For a leader, it renders the replicas of the last entry until the leader has committed
 * that entry, and the votes that elected the leader.
 * @param {App} app
 * @param {NodeState} node
 */
export function renderQuorum(app, node) {
  const { branch, view } = app.store
  if (!branch || !node.up || node.role === FOLLOWER) return []

  if (node.role !== LEADER) {
    if (node.foreign) return [] // Another implementation does not report which votes it has counted.
    const title = node.role === PRE_CANDIDATE ? `Pre-votes for term ${node.term + 1}` : `Votes in term ${node.term}`
    return renderTallies(title, tallyQuorums(node, node.granted, node.rejected), CAMPAIGN_LABELS)
  }

  const sections = []
  const { lastIndex } = node.log
  if (lastIndex > node.commitIndex && knowsReplication(node)) {
    const isCommitted = branch.journal.commitsAt(view.cursor)
    const status = isCommitted(node.log, lastIndex) ? 'committed, node unaware' : 'not committed yet'
    sections.push(renderTallies(`Entry ${lastIndex}, ${status}`, replicationTallies(node, lastIndex), REPLICA_LABELS))
  }

  const wonSeq = findWin(branch.journal, view.cursor, node)
  if (wonSeq > 0 && !node.foreign) {
    const tallies = electionTallies(branch.journal, wonSeq)
    sections.push(renderTallies(`Elected in term ${node.term}`, tallies, ELECTED_LABELS))
  }
  return sections
}

/**
 * @param {string} title
 * @param {QuorumTally[]} tallies
 * @param {Record<VoterStatus, string>} labels
 */
const renderTallies = (title, tallies, labels) => [
  h('h3', null, title),
  tallies.map(tally => renderTally(tally, labels)),
]

/**
 * Renders one group of voters as a row, with a line after as many voters as a majority needs.
 * @param {QuorumTally} tally
 * @param {Record<VoterStatus, string>} labels  The word for each status, for the tooltip and for screen readers.
 */
function renderTally({ group, needed, count, voters }, labels) {
  const namesByStatus = Object.entries(labels).flatMap(([status, label]) => {
    const names = voters.filter(voter => voter.status === status).map(voter => nodeName(voter.id))
    return names.length > 0 ? [`${label}: ${names.join(', ')}`] : []
  })
  const marks = voters.map(({ id, status }, i) => [
    h('span', { class: `voter ${status}` }, nodeName(id)),
    i + 1 === needed && h('span', { class: 'quorum-line' }),
  ])

  const isShort = count < needed
  const verdict = isShort ? `needs ${needed - count} more` : linkGlossaryTerms('a majority')
  return h(
    'div',
    { class: 'quorum' },
    group && h('span', { class: 'small muted' }, group),
    h('span', { class: 'quorum-voters', 'aria-hidden': 'true', title: namesByStatus.join('\n') }, marks),
    h('span', { class: isShort ? 'small muted' : 'small success' }, `${count} of ${voters.length}, `, verdict),
    h('span', { class: 'visually-hidden' }, `. A majority is ${needed}. ${namesByStatus.join('; ')}`),
  )
}
