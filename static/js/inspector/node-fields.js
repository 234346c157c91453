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
  const previous = before.role === LEADER ? before : leader
  const acknowledgment = leader.inbox.findLast(({ message }) => {
    const isSuccessInTerm = message.type === 'AppendEntriesReply' && message.ok && message.term === leader.term
    return isSuccessInTerm && (message.matchIndex ?? 0) > leader.matchIndex[message.from]
  })?.message
  return [
    h(
      'table',
      { class: 'followers' },
      h(
        'thead',
        null,
        h(
          'tr',
          null,
          ['Followers', 'nextIndex', 'matchIndex'].map(name => h('th', { scope: 'col' }, name)),
        ),
      ),
      h(
        'tbody',
        null,
        followers.map(id =>
          h(
            'tr',
            null,
            h('th', { scope: 'row' }, nodeName(id)),
            h(
              'td',
              null,
              renderValue(
                qualifyValue(leader, 'progress', leader.nextIndex[id]),
                qualifyValue(previous, 'progress', previous.nextIndex[id]),
              ),
            ),
            h(
              'td',
              null,
              renderValue(
                qualifyValue(leader, 'progress', leader.matchIndex[id]),
                qualifyValue(previous, 'progress', previous.matchIndex[id]),
              ),
            ),
          ),
        ),
      ),
    ),
    acknowledgment &&
      !isInferred(leader, 'progress') &&
      h(
        'p',
        { class: 'small muted' },
        noWrapNames(
          `${nodeName(acknowledgment.from)} has acknowledged entry ${acknowledgment.matchIndex}, but ${nodeName(leader.id)} won’t know that until the reply arrives.`,
        ),
      ),
  ]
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
   * @param {number} due
   */
  const timer = (label, due) => {
    const left = `in ${Math.max(0, Math.round(due - now))} ms`
    return due > 0 && renderField(label, left, left)
  }
  /**
   * @param {string} label
   * @param {(node: NodeState) => string|number} getValue  Returns the field's value. The row is omitted if the value is
   *   '' or 0 both before and after the step.
   */
  const optionalField = (label, getValue) =>
    Boolean(getValue(node) || getValue(before)) &&
    renderField(label, getValue(node) || 'none', getValue(before) || 'none')
  return [
    renderRoleField(node, before),
    renderField(
      'currentTerm',
      STATE_VARIABLES.currentTerm(node),
      STATE_VARIABLES.currentTerm(before),
      undefined,
      node.term > 0 && whyButton(app, { term: node.id }),
    ),
    renderField(
      'votedFor',
      STATE_VARIABLES.votedFor(node),
      STATE_VARIABLES.votedFor(before),
      undefined,
      node.votedFor > 0 && whyButton(app, { vote: node.id }),
    ),
    renderField(
      'commitIndex',
      STATE_VARIABLES.commitIndex(node),
      STATE_VARIABLES.commitIndex(before),
      undefined,
      node.commitIndex > 0 && whyButton(app, { commit: node.id, index: node.commitIndex }),
    ),
    renderField('lastApplied', node.lastApplied, before.lastApplied),
    optionalField('behind snapshot', describeRetained),
    renderField('leader', describeLeader(node), describeLeader(before)),
    renderField('membership', describeMembership(node), describeMembership(before)),
    optionalField('learners', ({ learners }) => formatNodeSet(learners)),
    optionalField('catching up', ({ joining }) => formatNodeSet(joining)),
    optionalField('transferring to', ({ transferTarget }) => transferTarget && nodeName(transferTarget)),
    node.leaseUntil > now && renderField('lease', `expires in ${node.leaseUntil - now} ms`, '', ''),
    optionalField('unflushed', ({ unflushedWrites }) => unflushedWrites && pluralize(unflushedWrites, 'write')),
    node.unflushedWrites > 0 && renderField('on disk', describeDisk(node), describeDisk(node)),
    timer('next flush', state.running ? node.diskDue : 0),
    usesLeaderContact &&
      node.contactUntil > now &&
      renderField(
        'leader contact',
        `${node.leader ? `${nodeName(node.leader)}, ` : ''}expires in ${Math.ceil(node.contactUntil - now)} ms`,
        '',
        '',
      ),
    timer('election timer', node.electionDue),
    timer('heartbeat timer', node.heartbeatDue),
  ]
}

/**
 * @param {NodeState} node
 * @param {NodeState} before  The node's state before the current step.
 */
function renderRoleField(node, before) {
  const isLeader = node.role === LEADER
  const role = node.up ? `${nodeRoleName(node)}${isLeader ? ` of term ${formatTerm(node)}` : ''}` : 'down'
  return renderField('role', role, before.up ? nodeRoleName(before) : 'down', node.up ? nodeRoleName(node) : 'down')
}

/**
 * @param {string} name
 * @param {string|number} now
 * @param {string|number} before
 * @param {string|number} [compare]  The value to compare with `before` to detect a change. It defaults to the
 *   displayed value.
 * @param {Child} [extra]
 */
function renderField(name, now, before, compare = now, extra = null) {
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
