// Lists the context menu commands for nodes, clients and pending messages, in menu order.

import { formatOverrides } from '../model/format.js'
import { FOLLOWER, HELD, LEADER, CLIENT } from '../model/types.js'
import { linkStatus } from '../model/state.js'
import { nodeName, nodeIdsInSet, requestName } from '../model/names.js'
import { getVoterSets, newestLeader } from '../model/membership.js'

/** @typedef {import('../model/types.js').State} State */
/** @typedef {import('../model/types.js').NodeState} NodeState */
/** @typedef {import('../model/types.js').Action} Action */
/** @typedef {import('../model/pending.js').PendingMessage} PendingMessage */
/** @typedef {import('../model/requests.js').ClientRequest} ClientRequest */
/**
 * @typedef {'command'|'compact'|'delay'|'edit-state'|'force-configuration'|'isolate'|'members'|'node-config'|'rejoin'} DialogName A dialog that collects more input before performing an action.
 */
/**
 * @typedef {object} MenuCommand
 * @property {string} label
 * @property {string} key  The keyboard shortcut while the node or message has focus, or '' if there is none.
 * @property {string} disabledReason  The reason why the command is unavailable, or '' if it is available.
 * @property {Action} [action]
 * @property {DialogName} [dialog]  The dialog to open instead of performing an action.
 * @property {'inspect'} [opens]  The panel to open instead of performing an action.
 * @property {MenuCommand[]} [submenu]  The commands of a submenu to open instead of performing an action.
 * @property {string} [note]  Secondary text shown below the label.
 * @property {boolean} [separatorBefore]  Whether to draw a separator above the command.
 */

/**
 * @param {State} state
 * @param {number} id
 * @param {boolean} [hasDiskLatency]  Whether disk latency is simulated.
 * @returns {MenuCommand[]}
 */
export function nodeCommands(state, id, hasDiskLatency = false) {
  const node = state.nodes[id]
  const name = nodeName(id)
  const downReason = !node.up
    ? `${name} is down; restart it first`
    : node.paused
      ? `${name} is paused; resume it first`
      : ''
  const isLeader = node.role === LEADER
  const isolated = isIsolated(state, id)
  const singleNodeReason = state.nodes.length <= 2 ? 'this is the only node' : ''
  return [
    {
      label: 'Time out',
      key: 't',
      disabledReason: downReason || (isLeader && !node.target ? 'a leader does not start elections' : ''),
      note: isLeader && node.target ? `aborts the leadership transfer to ${nodeName(node.target)}` : '',
      action: { do: 'timeout', node: id },
    },
    {
      label: 'Start election now',
      key: 'n',
      action: { do: 'campaign', node: id },
      disabledReason: downReason || (isLeader ? 'a leader does not start elections' : ''),
    },
    {
      label: 'Send heartbeat',
      key: 'h',
      disabledReason: downReason || (isLeader ? '' : 'only a leader sends heartbeats'),
      action: { do: 'heartbeat', node: id },
    },
    { label: 'Client command…', key: 'c', disabledReason: '', dialog: 'command' },
    ...(hasDiskLatency ? [flushCommand(node, downReason)] : []),
    node.up
      ? {
          label: node.writes ? 'Crash and lose unflushed writes' : 'Crash',
          key: 'x',
          disabledReason: '',
          action: { do: 'crash', node: id },
          separatorBefore: true,
        }
      : { label: 'Restart', key: 'x', disabledReason: '', action: { do: 'restart', node: id }, separatorBefore: true },
    node.paused
      ? { label: 'Resume', key: 'p', disabledReason: '', action: { do: 'resume', node: id } }
      : { label: 'Pause', key: 'p', disabledReason: downReason, action: { do: 'pause', node: id } },
    isolated
      ? { label: 'Reconnect…', key: 'i', disabledReason: singleNodeReason, dialog: 'rejoin' }
      : { label: 'Isolate…', key: 'i', disabledReason: singleNodeReason, dialog: 'isolate' },
    {
      label: 'More',
      key: 'm',
      disabledReason: '',
      submenu: advancedCommands(state, id, downReason),
      separatorBefore: true,
    },
    { label: 'Inspect', key: '', disabledReason: '', opens: 'inspect' },
  ]
}

/** @param {NodeState} node @param {string} downReason @returns {MenuCommand} */
const flushCommand = ({ id, writes }, downReason) => ({
  label: 'Flush to disk',
  key: 'f',
  disabledReason: downReason || (writes ? '' : 'all writes are already on disk'),
  note: writes > 1 ? `the first of ${writes} pending writes` : '',
  action: { do: 'flush', node: id },
})

/**
 * Returns the commands that flush a node's pending writes out of order, or crash it with only some of them on disk.
 * @param {NodeState} node
 * @returns {MenuCommand[]}
 */
function diskCommands({ id, writes }) {
  const numbers = Array.from({ length: Math.min(writes, 9) }, (_, i) => i + 1)
  /** @param {string} label @param {Action} action @returns {MenuCommand} */
  const leaf = (label, action) => ({ label, key: '', disabledReason: '', action })
  /** @type {MenuCommand[]} */
  const commands = []
  if (writes > 1)
    commands.push({
      label: 'Flush a later write first',
      key: '',
      disabledReason: '',
      submenu: numbers.slice(1).map(count => leaf(`write ${count} of ${writes}`, { do: 'flush', node: id, count })),
    })
  if (writes > 0)
    commands.push({
      label: 'Crash and keep some writes',
      key: '',
      disabledReason: '',
      submenu: [
        ...numbers.map(count =>
          leaf(
            count === writes ? 'all pending writes' : count === 1 ? 'the first write' : `the first ${count} writes`,
            {
              do: 'crash',
              node: id,
              count,
            },
          ),
        ),
        leaf('a random number of writes', { do: 'crash', node: id, count: -1 }),
      ],
    })
  return commands
}

/**
 * @param {State} state
 * @param {number} id
 * @param {string} downReason  The reason why the node cannot act, or '' if it is running.
 * @returns {MenuCommand[]}
 */
function advancedCommands(state, id, downReason) {
  const node = state.nodes[id]
  const targets = nodeIdsInSet(node.voters & ~(1 << id))
  const { snapshotIndex, lastIndex } = node.log
  const canSnapshot = Math.min(node.applied, lastIndex) > snapshotIndex
  const snapshotReason =
    downReason ||
    (canSnapshot
      ? ''
      : snapshotIndex
        ? 'the snapshot already covers all applied entries'
        : 'no entries have been applied yet')
  const others = state.nodes.filter(other => other.id > 0 && other.id !== id)
  return [
    {
      label: 'Send heartbeat to',
      key: '',
      disabledReason:
        downReason ||
        (node.role !== LEADER ? 'only a leader sends heartbeats' : others.length ? '' : 'this is the only node'),
      submenu: others.map(other => ({
        label: nodeName(other.id),
        key: '',
        disabledReason: '',
        action: { do: 'heartbeat', node: id, to: other.id },
      })),
    },
    {
      label: 'Transfer leadership to',
      key: 'o',
      disabledReason:
        downReason ||
        (node.role !== LEADER
          ? 'only a leader can transfer leadership'
          : targets.length
            ? ''
            : 'there are no other voters'),
      submenu: targets.map(to => ({
        label: nodeName(to),
        key: '',
        disabledReason: '',
        note: state.nodes[to].up ? '' : 'this node is down',
        action: { do: 'transfer', node: id, to },
      })),
    },
    {
      label: 'Step down',
      key: 'd',
      disabledReason: downReason || (node.role === FOLLOWER ? 'this node is already a follower' : ''),
      action: { do: 'stepdown', node: id },
    },
    {
      label: 'Take a snapshot',
      key: 'k',
      disabledReason: snapshotReason,
      action: { do: 'compact', node: id },
    },
    { label: 'Snapshot up to an index…', key: '', disabledReason: snapshotReason, dialog: 'compact' },
    ...diskCommands(node),
    {
      label: 'Freeze (clock included)',
      key: '',
      disabledReason: downReason,
      action: { do: 'pause', node: id, clockStands: true },
    },
    {
      label: 'Wipe disk',
      key: '',
      disabledReason: node.up ? 'crash the node first' : '',
      action: { do: 'wipe', node: id },
    },
    promoteOrDemoteCommand(state, id),
    removeNodeCommand(state, id),
    {
      label: 'Override settings…',
      key: 's',
      disabledReason: '',
      note: formatOverrides(node.own),
      dialog: 'node-config',
      separatorBefore: true,
    },
    { label: 'Edit state…', key: 'e', disabledReason: '', dialog: 'edit-state' },
    { label: 'Force a new configuration…', key: '', disabledReason: '', dialog: 'force-configuration' },
  ]
}

/**
 * Finds the command with the given keyboard shortcut, searching the first level of submenus too.
 * @param {MenuCommand[]} commands
 * @param {string} key
 * @returns {MenuCommand|undefined}
 */
export function findCommandByKey(commands, key) {
  return commands
    .flatMap(command => [command, ...(command.submenu ?? [])])
    .find(command => command.key === key.toLowerCase())
}

/**
 * Reports whether every link to and from a node is cut or holding messages.
 * @param {State} state
 * @param {number} id
 * @returns {boolean}
 * @internal
 */
export function isIsolated(state, id) {
  const others = state.nodes.filter(node => node.id > 0 && node.id !== id)
  return others.length > 0 && others.every(other => linkStatus(state, id, other.id) && linkStatus(state, other.id, id))
}

/**
 * @param {PendingMessage} waiting
 * @param {PendingMessage[]} all  All pending messages, used to find the next message in the same queue.
 * @returns {MenuCommand[]}
 */
export function messageCommands(waiting, all) {
  const message = waiting.m.id
  const { whyNot } = waiting
  /** @type {MenuCommand[]} */
  const commands = [
    { label: 'Deliver', key: 'd', disabledReason: whyNot.deliver, action: { do: 'deliver', message } },
    { label: 'Delay…', key: 'l', disabledReason: whyNot.delay, dialog: 'delay' },
  ]
  if (waiting.hold === HELD)
    commands.push({ label: 'Release', key: 'r', disabledReason: '', action: { do: 'release', message } })
  const next = all.find(
    other => other.at === waiting.at && other.outbox === waiting.outbox && other.position === waiting.position + 1,
  )
  if (next)
    commands.push({
      label: 'Move behind next message',
      key: 'Alt ↓',
      disabledReason: whyNot.reorder,
      action: { do: 'reorder', message, after: next.m.id },
    })
  commands.push(
    { label: 'Drop', key: 'x', disabledReason: whyNot.drop, action: { do: 'drop', message } },
    { label: 'Duplicate', key: 'u', disabledReason: whyNot.duplicate, action: { do: 'duplicate', message } },
    { label: 'Inspect', key: 'i', disabledReason: '', opens: 'inspect', separatorBefore: true },
  )
  return commands
}

/**
 * @param {State} state @param {ClientRequest[]} requests  The requests that this client has sent. @param {number} [client] @param {number} [maxNodes]  The
 *   maximum number of nodes in a cluster.
 * @returns {MenuCommand[]}
 */
export function clientCommands(state, requests, client = CLIENT, maxNodes = 15) {
  const last = requests[requests.length - 1]
  /** @type {MenuCommand[]} */
  const lastRequestCommands = last
    ? requestCommands(state, last).map(command => ({
        ...command,
        note: `${requestName(last.serial)}: ${last.command}`,
      }))
    : ['Retry', 'Abandon'].map(label => ({ label, key: '', disabledReason: 'no request sent yet' }))
  return [
    { label: 'Send command…', key: 'c', disabledReason: '', dialog: 'command' },
    ...lastRequestCommands,
    { ...membershipCommand(state, client, maxNodes), separatorBefore: true },
    { label: 'Inspect', key: '', disabledReason: '', opens: 'inspect', separatorBefore: true },
  ]
}

/**
 * Returns the commands that retry or abandon a client request.
 * @param {State} state
 * @param {ClientRequest} request
 * @returns {MenuCommand[]}
 */
export function requestCommands(state, { serial, node: lastTarget, ended }) {
  const requestId = { client: CLIENT + (serial >>> 24), request: serial & 0xffffff }
  const retries = state.nodes.slice(1).map(({ id }) => ({
    label: `to ${nodeName(id)}`,
    key: '',
    disabledReason: '',
    note: id === lastTarget ? 'target of the last attempt' : '',
    action: { do: 'retry', node: id, ...requestId },
  }))
  return [
    { label: 'Retry', key: 'r', disabledReason: '', submenu: retries },
    {
      label: 'Abandon',
      key: 'x',
      disabledReason: ended ? 'this request is not awaiting a response' : '',
      action: { do: 'forget', ...requestId },
    },
  ]
}

const NO_LEADER_REASON = 'a membership change needs a leader'

/** @param {State} state @param {number} [client] @returns {(command: string) => MenuCommand['action']} */
const createLeaderRequester = (state, client) => command => ({
  do: 'ask',
  node: newestLeader(state)?.id,
  command,
  ...(client && client !== CLIENT ? { client } : {}),
})

/**
 * Returns the IDs of the voters according to the leader with the highest term. During joint consensus, it includes
 * both the old and the new voters.
 * @param {State} state
 * @returns {number[]}
 */
function currentVoters(state) {
  const leader = newestLeader(state)
  return leader ? nodeIdsInSet(getVoterSets(leader).reduce((all, voters) => all | voters, 0)) : []
}

/** @param {State} state @returns {number[]} the IDs of the learners according to the leader with the highest term */
function currentLearners(state) {
  const leader = newestLeader(state)
  return leader ? nodeIdsInSet(leader.learners & ~leader.oldVoters) : []
}

/**
 * Returns the command that asks the leader to promote a learner or to demote any other node (diss. §4.2.1).
 * @param {State} state
 * @param {number} id
 * @returns {MenuCommand}
 */
function promoteOrDemoteCommand(state, id) {
  const isLearner = currentLearners(state).includes(id)
  return {
    label: isLearner ? 'Promote to voter' : 'Demote to learner',
    key: '',
    disabledReason: explainFixedMembership(state, id, 'the last voter cannot be demoted'),
    action: createLeaderRequester(state)(`${isLearner ? 'promote' : 'demote'} ${nodeName(id)}`),
  }
}

/**
 * Returns the reason why the leader cannot change a node's membership, or '' if it can.
 * @param {State} state
 * @param {number} id
 * @param {string} lastVoterReason  The reason to return if the node is the only voter.
 * @returns {string}
 */
function explainFixedMembership(state, id, lastVoterReason) {
  if (!newestLeader(state)) return NO_LEADER_REASON
  if (currentLearners(state).includes(id)) return ''
  const voters = currentVoters(state)
  if (!voters.includes(id)) return 'this node is not a member'
  return voters.length === 1 ? lastVoterReason : ''
}

/**
 * Returns the command that asks the leader to remove a node from the cluster (§6).
 * @param {State} state
 * @param {number} id
 * @returns {MenuCommand}
 */
function removeNodeCommand(state, id) {
  return {
    label: 'Remove from the cluster',
    key: 'r',
    disabledReason: explainFixedMembership(state, id, 'the last node cannot be removed'),
    action: createLeaderRequester(state)(`leave ${nodeName(id)}`),
  }
}

/**
 * @param {State} state
 * @param {number} client
 * @param {number} maxNodes  The maximum number of nodes in a cluster.
 * @returns {MenuCommand}
 */
function membershipCommand(state, client, maxNodes) {
  const members = currentVoters(state)
  const request = createLeaderRequester(state, client)
  const next = state.nodes.length
  const learners = currentLearners(state)
  const outsiders = state.nodes
    .slice(1)
    .map(({ id }) => id)
    .filter(id => !members.includes(id) && !learners.includes(id))
  const dispensableVoters = members.length > 1 ? members : []
  /**
   * Returns a submenu that sends the command `verb` for one of the nodes `ids`.
   * @param {string} label @param {string} verb @param {number[]} ids @param {string} emptyReason
   * @returns {MenuCommand}
   */
  const chooseNode = (label, verb, ids, emptyReason) => ({
    label,
    key: '',
    disabledReason: ids.length ? '' : emptyReason,
    submenu: ids.map(id => ({
      label: nodeName(id),
      key: '',
      disabledReason: '',
      note: id === next ? 'a new node' : '',
      action: request(`${verb} ${nodeName(id)}`),
    })),
  })
  const fullReason = `a cluster can have at most ${maxNodes} nodes`
  /** @type {MenuCommand[]} */
  const submenu = [
    {
      label: `Add ${nodeName(next)}`,
      key: '',
      disabledReason: next > maxNodes ? fullReason : '',
      note: 'a new node',
      action: request(`join ${nodeName(next)}`),
    },
    ...outsiders.map(id => ({
      label: `Add ${nodeName(id)}`,
      key: '',
      disabledReason: '',
      note: 'an existing non-voting node',
      action: request(`join ${nodeName(id)}`),
    })),
    chooseNode('Remove', 'leave', [...dispensableVoters, ...learners], 'the last node cannot be removed'),
    chooseNode('Add a learner', 'learner', next > maxNodes ? outsiders : [next, ...outsiders], fullReason),
    chooseNode('Promote to voter', 'promote', learners, 'there are no learners'),
    chooseNode('Demote to learner', 'demote', dispensableVoters, 'the last voter cannot be demoted'),
    { label: 'Choose members…', key: '', disabledReason: '', dialog: 'members' },
  ]
  return {
    label: 'Change membership',
    key: 's',
    disabledReason: newestLeader(state) ? '' : NO_LEADER_REASON,
    submenu: submenu,
  }
}
