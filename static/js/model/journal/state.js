/**
 * Reconstructs the cluster's visible state by applying journal events in order. It mirrors raft/trace/state.go, and
 * a parity test compares the two implementations after every event.
 */
import { throwUnknownKind } from './event-kinds.js'
import { Log } from './log.js'
import { FIELDS } from '../schema/schema.js'
import { FREE, HELD, HELD_AT_LINK, isClient } from './types.js'

/** @import { Field } from '../schema/schema.js' */
/** @import { Event, NodeState, Packet, State } from './types.js' */

/**
 * @param {number} nodes
 * @returns {State} the state of a cluster with nodes 1 to `nodes` before its first event
 */
export function newState(nodes) {
  const voters = 2 ** (nodes + 1) - 2 // Bits 1 through `nodes` are set.
  // Element 0 is a placeholder, so that the array is indexed by node ID.
  const nodeStates = Array.from({ length: nodes + 1 }, (_, id) => newNode(id, id === 0 ? 0 : voters))
  return {
    seq: 0,
    time: 0,
    running: 0,
    nodes: nodeStates,
    clientInbox: [],
    links: new Uint8Array(NODE_SLOTS * NODE_SLOTS),
  }
}

/**
 * Copies share their packets, which are never modified, because a paused node or a partition can hold up thousands.
 * @param {State} state
 * @returns {State} a copy to which events can be applied without affecting `state`
 */
export function cloneState(state) {
  const nodes = state.nodes.map(node => ({
    ...node,
    nextIndex: node.nextIndex.slice(),
    matchIndex: node.matchIndex.slice(),
    log: node.log.clone(),
    outbox: node.outbox.slice(),
    inbox: node.inbox.slice(),
  }))
  return { ...state, nodes, clientInbox: state.clientInbox.slice(), links: state.links.slice() }
}

/**
 * Returns the state of a directed link: 0 (open), CUT or HOLDING.
 * @param {State} state
 * @param {number} from
 * @param {number} to
 */
export const linkStatus = (state, from, to) => state.links[from * NODE_SLOTS + to]

/**
 * @param {Event} event
 * @param {Field} field
 * @returns {number | undefined} the field's new value, or undefined if the event did not change it
 */
export function changedValue(event, field) {
  const [, value] = event.changes?.find(([changed]) => changed === field) ?? []
  return value
}

/**
 * @param {Event} event
 * @param {Field} field  a field that has a value for each peer, such as matchIndex
 * @param {number} peer
 * @returns {number | undefined} the new value for that peer, or undefined if the event did not change it
 */
export function changedPeerValue(event, field, peer) {
  const [, value] = event.changes?.find(([changed, , id]) => changed === field && id === peer) ?? []
  return value
}

/**
 * Searches every node's queues and the clients' inbox for a pending message.
 * @param {State} state
 * @param {number} id
 * @param {number} [firstNode]  the ID of the node whose inbox and outbox are searched first
 * @returns {{queue: Packet[], position: number, outbox: boolean} | null} the queue and position of pending message
 *   `id`, or null if it is not pending
 */
function findPacket(state, id, firstNode = 0) {
  /**
   * @param {Packet[]} queue
   * @param {boolean} outbox
   */
  const searchQueue = (queue, outbox) => {
    // Most events concern a recent message.
    for (let i = queue.length - 1; i >= 0; i--) {
      if (queue[i].message.id === id) return { queue, position: i, outbox }
    }
    return null
  }
  /** @param {NodeState | undefined} node */
  const searchNode = node => node && (searchQueue(node.outbox, true) ?? searchQueue(node.inbox, false))

  let found = searchNode(state.nodes[firstNode])
  for (let nodeId = 1; !found && nodeId < state.nodes.length; nodeId++) {
    found = searchNode(state.nodes[nodeId])
  }
  return found ?? searchQueue(state.clientInbox, false)
}

/**
 * @param {State} state
 * @param {number} to
 */
const getInbox = (state, to) => (isClient(to) ? state.clientInbox : state.nodes[to].inbox)

/**
 * @param {State} state
 * @param {Event} event
 */
function requirePacket(state, event) {
  const found = findPacket(state, event.messageId ?? 0, event.node)
  if (!found) throw new Error(`event ${event.seq} moves message m${event.messageId}, which is not pending`)
  return found
}

/**
 * @param {State} state
 * @param {Event} event
 * @returns {Packet} the event's message, after removing it from its queue
 */
function removePacket(state, event) {
  const { queue, position } = requirePacket(state, event)
  return queue.splice(position, 1)[0]
}

/**
 * Applies an event to the queues of pending messages. A changed packet is replaced, because copies of the state
 * share their packets. Every kind of event is listed, so that a new kind is a type error.
 * @param {State} state
 * @param {Event} event
 */
function moveMessage(state, event) {
  switch (event.kind) {
    case 'send': {
      const packet = removePacket(state, event)
      getInbox(state, packet.message.to).push({ ...packet, due: changedValue(event, 'due') ?? 0 })
      break
    }

    case 'handle':
    case 'lose':
    case 'drop':
      removePacket(state, event)
      break

    case 'delay':
    case 'release':
    case 'hold-at-link': {
      const { queue, position } = requirePacket(state, event)
      queue[position] = withHoldStatus(queue[position], event)
      break
    }

    case 'reorder': {
      const packet = removePacket(state, event)
      const behind = findPacket(state, changedValue(event, 'after') ?? 0)
      if (!behind) throw new Error(`event ${event.seq} moves m${event.messageId} behind a message that is not pending`)
      behind.queue.splice(behind.position + 1, 0, packet)
      break
    }

    case 'client-request':
      for (const message of event.newMessages ?? []) {
        getInbox(state, message.to).push({ message, due: changedValue(event, 'due') ?? 0, hold: FREE })
      }
      break

    case 'duplicate': {
      const { queue, position } = requirePacket(state, event)
      for (const message of event.newMessages ?? []) {
        queue.push({ message, due: changedValue(event, 'due') ?? 0, hold: queue[position].hold })
      }
      break
    }

    case 'start':
    case 'section':
    case 'timeout':
    case 'heartbeat':
    case 'crash':
    case 'restart':
    case 'wipe':
    case 'network':
    case 'edit':
    case 'clock':
    case 'stepdown':
    case 'abandon':
    case 'pause':
    case 'resume':
    case 'configure':
    case 'configure-link':
    case 'configure-network':
    case 'add-node':
    case 'compact':
    case 'transfer':
    case 'flush':
    case 'membership-request':
    case 'tick':
    case 'loss-report':
    case 'fault':
      break // these events do not move any pending message

    default:
      throwUnknownKind(event.kind)
  }
}

/**
 * @param {Packet} packet
 * @param {Event} event
 * @returns {Packet} the packet after the event has held, delayed or released it
 */
function withHoldStatus(packet, event) {
  const due = changedValue(event, 'due')
  if (event.kind === 'hold-at-link') return { ...packet, hold: HELD_AT_LINK }
  return event.kind === 'delay' && due === undefined
    ? { ...packet, hold: HELD }
    : { ...packet, hold: FREE, due: due ?? 0 }
}

/**
 * Applies an event to the node at which it happened.
 * @param {NodeState} node
 * @param {Event} event
 */
function applyNodeChanges(node, event) {
  if (event.kind === 'start' || event.kind === 'add-node' || event.kind === 'configure') {
    node.overrides = event.text ?? ''
  }

  // The fields come first, because they can truncate the log or empty the state machine before it is written to.
  applyFieldChanges(node, event)
  if (event.entries) node.log.append(event.entries)
  if (event.stateMachineWrites) node.stateMachine = applyKeyValueWrites(node.stateMachine, event.stateMachineWrites)
  if (event.responseWrites) node.responses = applyResponseWrites(node.responses, event.responseWrites)

  // moveMessage has already queued a client's request or a duplicate.
  if (event.newMessages && event.kind !== 'client-request' && event.kind !== 'duplicate') {
    for (const message of event.newMessages) node.outbox.push({ message, due: 0, hold: FREE })
  }
}

/**
 * Applies an event's `changes` to its node, in order. It throws if a field is unknown.
 * @param {NodeState} node
 * @param {Event} event
 */
function applyFieldChanges(node, event) {
  for (const [field, value, peer] of event.changes ?? []) {
    switch (field) {
      case 'nextIndex':
        node.nextIndex[peer ?? 0] = value
        break
      case 'matchIndex':
        node.matchIndex[peer ?? 0] = value
        break

      case 'snapshotIndex':
        node.log.compact(value)
        break
      case 'snapshotTerm':
        node.log.snapshotTerm = value
        break
      case 'snapshotDigest':
        node.log.snapshotDigest = value
        break
      case 'logTruncatedTo':
        node.log.truncate(value)
        break

      case 'stateMachineEmptied':
        node.stateMachine = []
        break
      case 'responsesEmptied':
        node.responses = []
        break

      case 'linkTo':
        // The value is the link's receiver. The event's text has the link's own settings, if any remain.
        node.linkOverrides = node.linkOverrides.filter(([to]) => to !== value)
        if (event.text) node.linkOverrides.push([value, event.text])
        node.linkOverrides.sort(([a], [b]) => a - b)
        break

      case 'due':
      case 'after':
      case 'timers':
      case 'latencyMin':
      case 'latencyMax':
      case 'lossRate':
      case 'duplicationRate':
      case 'reordering':
      case 'electionTimeoutMin':
      case 'electionTimeoutMax':
      case 'heartbeatInterval':
        break // these fields belong to a message or to the cluster, not to the node

      default:
        if (FIELDS[field] !== 'node') throw new Error(`event ${event.seq} changes unknown field ${field}`)
        node[field] = value
    }
  }
}

/**
 * Applies the next event to the state in place. It throws if the event is out of order or malformed.
 * @param {State} state
 * @param {Event} event
 */
export function applyEvent(state, event) {
  if (event.seq !== state.seq + 1) throw new Error(`event ${event.seq} does not follow event ${state.seq}`)
  state.seq = event.seq
  state.time = event.time ?? 0

  for (const [from, to, status] of event.links ?? []) state.links[from * NODE_SLOTS + to] = status
  if (event.kind === 'clock' || event.kind === 'start') state.running = changedValue(event, 'timers') ?? state.running
  if (event.kind === 'add-node') state.nodes.push(newNode(event.node ?? 0, 0))

  moveMessage(state, event)
  const node = state.nodes[event.node ?? 0]
  if (node) applyNodeChanges(node, event)
}

/** The length of arrays indexed by node ID: one slot for each of up to 15 nodes, plus the unused slot 0. */
export const NODE_SLOTS = 16

/**
 * Returns the state of a node that has not started yet.
 * @param {number} id
 * @param {number} voters  the node's initial configuration, as a bitset
 * @returns {NodeState}
 */
export function newNode(id, voters) {
  return {
    id,
    role: 0,
    term: 0,
    votedFor: 0,
    leader: 0,
    commitIndex: 0,
    lastApplied: 0,
    contactUntil: 0,
    granted: 0,
    rejected: 0,
    active: 0,
    up: 0,
    electionDue: 0,
    heartbeatDue: 0,
    paused: 0,
    voters,
    oldVoters: 0,
    learners: 0,
    joining: 0,
    transferTarget: 0,
    leaseUntil: 0,
    unflushedWrites: 0,
    diskTerm: 0,
    diskVotedFor: 0,
    diskLastIndex: 0,
    diskDue: 0,
    retained: 0,
    snapshotVoters: 0,
    snapshotOldVoters: 0,
    snapshotLearners: 0,
    unknown: 0,
    inferred: 0,
    foreign: 0,
    nextIndex: new Array(NODE_SLOTS).fill(0),
    matchIndex: new Array(NODE_SLOTS).fill(0),
    log: new Log(),
    stateMachine: [],
    responses: [],
    overrides: '',
    linkOverrides: [],
    outbox: [],
    inbox: [],
  }
}

/**
 * @param {[string, string][]} pairs  the state machine's key-value pairs
 * @param {([string, string] | [string])[]} writes
 * @returns {[string, string][]} the pairs after the writes, sorted by key; a write without a value deletes its key
 */
function applyKeyValueWrites(pairs, writes) {
  const all = new Map(pairs)
  for (const [key, value] of writes) {
    if (value === undefined) all.delete(key)
    else all.set(key, value)
  }
  return [...all].sort(([a], [b]) => compareCodePoints(a, b))
}

/**
 * @param {[number, string][]} responses  the saved client responses, keyed by request ID (§8)
 * @param {([number, string] | [number])[]} writes
 * @returns {[number, string][]} the saved responses after the writes, sorted by request ID; a write without a
 *   result deletes its entry
 */
function applyResponseWrites(responses, writes) {
  const all = new Map(responses)
  for (const [request, result] of writes) {
    if (result === undefined) all.delete(request)
    else all.set(request, result)
  }
  return [...all].sort(([a], [b]) => a - b)
}

/**
 * Compares strings by code point, which matches Go's ordering by UTF-8 bytes.
 * @param {string} a
 * @param {string} b
 */
function compareCodePoints(a, b) {
  const x = Array.from(a, char => char.codePointAt(0) ?? 0)
  const y = Array.from(b, char => char.codePointAt(0) ?? 0)
  for (let i = 0; i < Math.min(x.length, y.length); i++) if (x[i] !== y[i]) return x[i] - y[i]
  return x.length - y.length
}

/**
 * Reports whether a new partition drops the messages that it blocks, unless the user chooses to hold them. While timers
 * run, held heartbeats would pile up without limit and flood the cluster when the network heals.
 * @param {State} [state]
 */
export const dropsByDefault = state => Boolean(state?.running)
