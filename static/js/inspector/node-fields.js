// Renders a node's state in the inspector: the fields from Figure 2 of the paper, plus its membership, lease, disk
// and timers.

import { linkGlossaryTerms } from '../help/glossary-links.js'
import { noWrapNames } from '../components/nowrap.js'
import { h } from '../components/vdom.js'
import { whyButton } from './why.js'
import { getVoterSets } from '../model/quorum/membership.js'
import { nodeName, nodeIdsInSet, pluralize } from '../model/text/names.js'
import { LEADER } from '../model/journal/types.js'
import { nodeRoleName } from '../model/text/format.js'
import { formatTerm, isInferred, qualifyValue } from '../model/journal/reported-state.js'

/** @import { App } from '../app/app.js' */
/** @import { NodeState, State } from '../model/journal/types.js' */
/** @import { Child } from '../components/vdom.js' */

/** @param {number} set */
const formatNodeSet = set => nodeIdsInSet(set).map(nodeName).join(', ')

/**
 * Lists the voters in a node's latest configuration.
 * @param {NodeState} node
 * @returns {string}
 */
const describeMembership = node =>
  String(
    qualifyValue(node, 'configuration', getVoterSets(node).map(formatNodeSet).join(', joint with ') || 'not known yet'),
  )

/**
 * Names the leader that a node recognizes.
 * @param {NodeState} node
 */
const describeLeader = node => (node.leader ? qualifyValue(node, 'leader', nodeName(node.leader)) : 'unknown')

/**
 * Describes the entries that a node retains behind its snapshot, or returns '' if none.
 * @param {NodeState} node
 */
function describeRetained({ retained, log: { snapshotIndex: last } }) {
  if (retained === 0) return ''
  return retained === 1 ? `entry ${last} retained` : `entries ${last - retained + 1} to ${last} retained`
}

/**
 * Describes the term, vote and log that a node has flushed to disk.
 * @param {NodeState} node
 */
const describeDisk = ({ diskTerm, diskVotedFor, diskLastIndex }) =>
  `term ${diskTerm}, voted for ${nodeName(diskVotedFor)}, log through index ${diskLastIndex}`

/**
 * Formats the four state variables that every node has (Figure 2).
 * @type {Record<string, (node: NodeState) => string|number>}
 */
const STATE_VARIABLES = {
  currentTerm: node => qualifyValue(node, 'term', node.term),
  votedFor: node => qualifyValue(node, 'vote', nodeName(node.votedFor)),
  commitIndex: node => qualifyValue(node, 'commit', node.commitIndex),
  lastApplied: node => node.lastApplied,
}

/**
 * Renders the four state variables that every node has (Figure 2).
 * @param {NodeState} node
 * @param {NodeState} before  The node's state before the current step, used to highlight changes.
 */
export function renderStateFields(node, before) {
  return h(
    'dl',
    { class: 'fields variables' },
    Object.entries(STATE_VARIABLES).map(([name, get]) => [
      h('dt', null, name),
      h('dd', null, renderValue(get(node), get(before))),
    ]),
  )
}

/**
 * Renders a leader's nextIndex and matchIndex for each follower, or returns null if it has no followers.
 * @param {State} state
 * @param {NodeState} leader
 * @param {NodeState} before  The leader's state before the current step.
 */
export function renderFollowers(state, leader, before) {
  const followers = state.nodes.map(({ id }) => id).filter(id => id > 0 && id !== leader.id && leader.nextIndex[id])
  if (followers.length === 0) return null

  // A new leader has no earlier values, so nothing is highlighted.
  const previous = before.role === LEADER ? before : leader
  const variables = /** @type {const} */ (['nextIndex', 'matchIndex'])
  const rows = followers.map(id => {
    const cells = variables.map(name => {
      const value = qualifyValue(leader, 'progress', leader[name][id])
      const oldValue = qualifyValue(previous, 'progress', previous[name][id])
      return h('td', null, renderValue(value, oldValue))
    })
    return h('tr', null, h('th', { scope: 'row' }, nodeName(id)), cells)
  })

  const headings = ['Followers', ...variables].map(name => h('th', { scope: 'col' }, name))
  const head = h('thead', null, h('tr', null, headings))
  return [h('table', { class: 'followers' }, head, h('tbody', null, rows)), renderPendingAcknowledgment(leader)]
}

/**
 * Points out an acknowledgment in the leader's inbox that is ahead of its matchIndex, if there is one.
 * @param {NodeState} leader
 */
function renderPendingAcknowledgment(leader) {
  const packet = leader.inbox.findLast(({ message }) => {
    const isSuccessInTerm = message.type === 'AppendEntriesReply' && message.ok && message.term === leader.term
    return isSuccessInTerm && (message.matchIndex ?? 0) > leader.matchIndex[message.from]
  })
  if (!packet || isInferred(leader, 'progress')) return null

  const { from, matchIndex } = packet.message
  const text = `${nodeName(from)} has acknowledged entry ${matchIndex}, but ${nodeName(leader.id)} won’t know that until the reply arrives.`
  return h('p', { class: 'small muted' }, noWrapNames(text))
}

/**
 * Renders a value, and highlights it if the last step changed it.
 * @param {string|number} now
 * @param {string|number} before
 */
const renderValue = (now, before) =>
  now === before
    ? now
    : [
        h('span', { class: 'previous-value' }, `was ${before} `),
        h('span', { class: 'changed' }, h('span', { class: 'visually-hidden' }, ', now '), now),
      ]

/**
 * Renders every field of a node's state, with links to definitions and explanations.
 * @param {App} app
 * @param {NodeState} node
 * @param {NodeState} before  The node's state before the current step, used to highlight changes.
 * @returns {Child[]}
 */
export function renderNodeFields(app, node, before) {
  const { branch, state, view } = app.store
  if (!branch || !state) return []
  const now = view.clock ?? state.time
  const { rules } = view.branches?.info(view.branch)?.config ?? view.config
  const usesLeaderContact = node.role !== LEADER && (rules?.preVote || rules?.leaderStickiness)

  /**
   * @param {string} label
   * @param {(node: NodeState) => string|number} getValue  Returns the field's value. The row is omitted if the value is
   *   '' or 0 both before and after the step.
   */
  const optionalField = (label, getValue) => {
    if (!getValue(node) && !getValue(before)) return null
    return renderField(label, getValue(node) || 'none', getValue(before) || 'none')
  }

  return [
    renderRoleField(node, before),
    renderExplainedVariables(app, node, before),
    optionalField('behind snapshot', describeRetained),
    renderField('leader', describeLeader(node), describeLeader(before)),
    renderField('membership', describeMembership(node), describeMembership(before)),
    optionalField('learners', ({ learners }) => formatNodeSet(learners)),
    optionalField('catching up', ({ joining }) => formatNodeSet(joining)),
    optionalField('transferring to', ({ transferTarget }) => transferTarget && nodeName(transferTarget)),
    node.leaseUntil > now && renderPlainField('lease', `expires in ${node.leaseUntil - now} ms`),
    optionalField('unflushed', ({ unflushedWrites }) => unflushedWrites && pluralize(unflushedWrites, 'write')),
    node.unflushedWrites > 0 && renderPlainField('on disk', describeDisk(node)),
    renderTimer('next flush', state.running ? node.diskDue : 0, now),
    usesLeaderContact && renderLeaderContact(node, now),
    renderTimer('election timer', node.electionDue, now),
    renderTimer('heartbeat timer', node.heartbeatDue, now),
  ]
}

/**
 * Renders the state variables of Figure 2, with a "Why?" button for a term, vote or commit index that is set.
 * @param {App} app
 * @param {NodeState} node
 * @param {NodeState} before  The node's state before the current step.
 */
function renderExplainedVariables(app, node, before) {
  /** @type {Record<string, Child>} */
  const buttons = {
    currentTerm: node.term > 0 && whyButton(app, { term: node.id }),
    votedFor: node.votedFor > 0 && whyButton(app, { vote: node.id }),
    commitIndex: node.commitIndex > 0 && whyButton(app, { commit: node.id, index: node.commitIndex }),
  }
  return Object.entries(STATE_VARIABLES).map(([name, getValue]) =>
    renderField(name, getValue(node), getValue(before), { extra: buttons[name] }),
  )
}

/**
 * @param {string} label
 * @param {number} due  The virtual time at which the timer fires, or 0 if it is stopped.
 * @param {number} now
 */
const renderTimer = (label, due, now) =>
  due > 0 && renderPlainField(label, `in ${Math.max(0, Math.round(due - now))} ms`)

/**
 * Renders for how much longer a node regards its leader as active, if it does.
 * @param {NodeState} node
 * @param {number} now  The virtual time, in milliseconds.
 */
function renderLeaderContact({ leader, contactUntil }, now) {
  if (contactUntil <= now) return null
  const prefix = leader ? `${nodeName(leader)}, ` : ''
  return renderPlainField('leader contact', `${prefix}expires in ${Math.ceil(contactUntil - now)} ms`)
}

/**
 * Renders a field whose changes are not highlighted.
 * @param {string} name
 * @param {string} value
 */
const renderPlainField = (name, value) => renderField(name, value, value)

/**
 * @param {NodeState} node
 * @param {NodeState} before  The node's state before the current step.
 */
function renderRoleField(node, before) {
  const role = node.up ? nodeRoleName(node) : 'down'
  const oldRole = before.up ? nodeRoleName(before) : 'down'
  const ofTerm = node.up && node.role === LEADER ? ` of term ${formatTerm(node)}` : ''
  return renderField('role', role + ofTerm, oldRole, { compare: role })
}

/**
 * Renders a field's name and value, and also its earlier value if the current step changed it.
 * @param {string} name
 * @param {string|number} now
 * @param {string|number} before
 * @param {object} [options]
 * @param {string|number} [options.compare]  The value to compare with `before` to detect a change. It defaults to the
 *   displayed value.
 * @param {Child} [options.extra]  Content that follows the value.
 */
function renderField(name, now, before, { compare = now, extra } = {}) {
  const changed = compare !== before
  return [
    h('dt', null, linkGlossaryTerms(name)),
    h(
      'dd',
      { class: changed ? 'changed' : '' },
      typeof now === 'string' ? noWrapNames(now) : now,
      changed && h('span', { class: 'previous-value' }, noWrapNames(` was ${before}`)),
      ' ',
      extra,
    ),
  ]
}
