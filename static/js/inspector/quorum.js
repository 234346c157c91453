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

/**
 * @param {App} app
 * @param {NodeState} node
 */
export function renderQuorum(app, node) {
  const { branch, view } = app.store
  if (!branch || !node.up || node.role === FOLLOWER) return []
  const { lastIndex } = node.log
  if (node.role !== LEADER) {
    if (node.foreign) return [] // Another implementation does not report which votes it has counted.
    const title = node.role === PRE_CANDIDATE ? `Pre-votes for term ${node.term + 1}` : `Votes in term ${node.term}`
    return renderTally(title, tallyQuorums(node, node.granted, node.rejected), {
      yes: 'yes',
      pending: 'no reply yet',
      no: 'no',
    })
  }
  const isCommitted = branch.journal.commitsAt(view.cursor)(node.log, lastIndex)
  const elected = findWin(branch.journal, view.cursor, node)
  return [
    lastIndex > node.commitIndex &&
      knowsReplication(node) &&
      renderTally(
        `Entry ${lastIndex}, ${isCommitted ? 'committed, node unaware' : 'not committed yet'}`,
        replicationTallies(node, lastIndex),
        {
          yes: 'stored',
          pending: 'not stored yet',
          no: '',
        },
      ),
    elected > 0 &&
      !node.foreign &&
      renderTally(`Elected in term ${node.term}`, electionTallies(branch.journal, elected), {
        yes: 'yes',
        pending: 'no reply',
        no: 'no',
      }),
  ]
}

/**
 * @param {string} title
 * @param {QuorumTally[]} tallies
 * @param {Record<VoterStatus, string>} labels
 */
function renderTally(title, tallies, labels) {
  return [
    h('h3', null, title),
    tallies.map(({ group, needed, count: count, voters }) => {
      const groups = Object.entries(labels).map(([status, label]) => {
        const names = voters.filter(voter => voter.status === status).map(voter => nodeName(voter.id))
        return names.length > 0 && `${label}: ${names.join(', ')}`
      })
      const missing = needed - count
      return h(
        'div',
        { class: 'quorum' },
        group && h('span', { class: 'small muted' }, group),
        h(
          'span',
          { class: 'quorum-voters', 'aria-hidden': 'true', title: groups.filter(Boolean).join('\n') },
          voters.map(({ id, status }, i) => [
            h('span', { class: `voter ${status}` }, nodeName(id)),
            i + 1 === needed && h('span', { class: 'quorum-line' }),
          ]),
        ),
        h(
          'span',
          { class: `small ${missing > 0 ? 'muted' : 'success'}` },
          `${count} of ${voters.length}, `,
          missing > 0 ? `needs ${missing} more` : linkGlossaryTerms('a majority'),
        ),
        h('span', { class: 'visually-hidden' }, `. A majority is ${needed}. ${groups.filter(Boolean).join('; ')}`),
      )
    }),
  ]
}
