/**
 * Stores a run's events in order, together with periodic state snapshots that make seeking to any event fast.
 *
 * @typedef {object} MessageLifecycle  The sequence numbers of the events that created, sent and ended a message. A
 *   field is 0 if its event has not happened.
 * @property {Message} message
 * @property {number} createdSeq  the event that created the message
 * @property {number} sentSeq  the event in which the message was sent; for a client request, this equals `createdSeq`
 * @property {number} heldSeq  the last event in which the message was held back because its link was cut
 * @property {number} releasedSeq  the last event that released the message after it was delayed or held
 * @property {number} delayedSeq  the last event in which the user delayed the message
 * @property {number} endedSeq  the event in which the message was handled, lost or dropped
 * @property {'handle'|'lose'|'drop'|''} outcome
 *
 * @typedef {{
 *   seq: number,
 *   term: number,
 *   allVoters: number,
 *   learners: number,
 *   forced: boolean,
 *   index?: number,
 * }} Membership `index` is the index of the leader's uncommitted configuration entry, if it had one. During joint
 *   consensus, `allVoters` holds both the old and the new voters.
 */
import { CommitHistory } from './commit-history.js'
import { isForcedConfiguration } from './notes.js'
import { applyEvent, cloneState, newState } from './state.js'
import { LEADER } from './types.js'

/** @import { Message } from '../schema/schema.js' */
/** @import { Event, State } from './types.js' */

const SNAPSHOT_INTERVAL = 256
const STATE_CACHE_SIZE = 4

export class Journal {
  #initialNodeCount
  /** @type {Event[]} */
  #events = []
  /** @type {MessageLifecycle[]} */
  #lifecycles = []
  /** @type {State[]} snapshots[k] is the state after event (k+1) * SNAPSHOT_INTERVAL */
  #snapshots = []
  /** @type {State} */
  #latestState
  /**
   * The history of the cluster's membership, according to the leader with the highest term. Each element takes
   * effect at event `seq`.
   * @type {Membership[]}
   */
  #membershipHistory
  #commits = new CommitHistory()
  /** @type {Event[]} */
  #settingChanges = []

  /** @type {State[]} the states most recently returned by at(), newest first */
  #stateCache = []

  /** @param {number} nodes the initial number of nodes */
  constructor(nodes) {
    this.#initialNodeCount = nodes
    this.#latestState = newState(nodes)
    this.#membershipHistory = [{ seq: 0, term: 0, allVoters: 2 ** (nodes + 1) - 2, learners: 0, forced: false }]
  }

  /** The number of nodes at the start of the run. */
  get initialNodeCount() {
    return this.#initialNodeCount
  }

  /** The total number of nodes, including nodes that joined later. */
  get nodes() {
    return this.#latestState.nodes.length - 1
  }

  get length() {
    return this.#events.length
  }

  /**
   * @param {number} seq a sequence number from 1 to the journal's length
   * @returns {Event}
   */
  event(seq) {
    return this.#events[seq - 1]
  }

  /**
   * @param {number} [after]
   * @param {number} [upTo]
   * @returns {Event[]} the events from `after` + 1 through `upTo`
   */
  events(after = 0, upTo = this.length) {
    return this.#events.slice(after, upTo)
  }

  /**
   * @param {number} id
   * @returns {MessageLifecycle}
   */
  message(id) {
    return this.#lifecycles[id - 1]
  }

  /**
   * Appends events to the journal. It throws if they do not continue the sequence.
   * @param {Event[]} events
   */
  append(events) {
    for (const event of events) {
      applyEvent(this.#latestState, event)
      this.#events.push(event)
      this.#trackMessages(event)
      this.#trackMembership(event)
      if (event.kind === 'configure-network') this.#settingChanges.push(event)
      this.#commits.track(event, this.#latestState)
      if (event.seq % SNAPSHOT_INTERVAL === 0) this.#snapshots.push(cloneState(this.#latestState))
    }
  }

  /**
   * Starts the lifecycle of each message that an event creates, and updates that of the message that it concerns.
   * @param {Event} event
   */
  #trackMessages(event) {
    for (const message of event.newMessages ?? []) {
      // A client's request, and the duplicate of a message that is already sent, never wait in an outbox.
      const original = message.duplicateOf ? this.message(message.duplicateOf) : undefined
      const isSent = event.kind === 'client-request' || original?.sentSeq
      this.#lifecycles[message.id - 1] = {
        message,
        createdSeq: event.seq,
        sentSeq: isSent ? event.seq : 0,
        heldSeq: 0,
        releasedSeq: 0,
        delayedSeq: 0,
        endedSeq: 0,
        outcome: '',
      }
    }

    if (event.kind === 'send') this.message(event.messageId ?? 0).sentSeq = event.seq
    if (event.kind === 'hold-at-link') this.message(event.messageId ?? 0).heldSeq = event.seq
    if (event.kind === 'delay') this.message(event.messageId ?? 0).delayedSeq = event.seq
    if (event.kind === 'release') this.message(event.messageId ?? 0).releasedSeq = event.seq
    if (event.kind === 'handle' || event.kind === 'lose' || event.kind === 'drop') {
      const lifecycle = this.message(event.messageId ?? 0)
      lifecycle.endedSeq = event.seq
      lifecycle.outcome = event.kind
    }
  }

  /**
   * Adds to the membership history if the event forced a configuration, or changed the configuration or the term of the
   * leader with the highest term.
   * @param {Event} event  the event that was just appended
   */
  #trackMembership(event) {
    const node = this.#latestState.nodes[event.node ?? 0]
    const { term, allVoters, learners } = this.#membershipHistory[this.#membershipHistory.length - 1]
    const forced = isForcedConfiguration(event)
    const isLatestLeader = node?.role === LEADER && node.term >= term
    if (!forced && !isLatestLeader) return

    const members = node.voters | node.oldVoters
    const isUnchanged = members === allVoters && node.learners === learners && node.term <= term
    if (isUnchanged) return

    // Find the index of the latest uncommitted configuration entry. A forced configuration gets no index.
    const uncommitted = forced ? [] : node.log.slice(node.commitIndex + 1)
    const distanceFromEnd = uncommitted.reverse().findIndex(entry => entry.kind === 'members')
    const index = distanceFromEnd < 0 ? undefined : node.log.lastIndex - distanceFromEnd
    this.#membershipHistory.push({
      seq: event.seq,
      term: node.term,
      allVoters: members,
      learners: node.learners,
      forced,
      index,
    })
  }

  /**
   * Returns the cluster's membership over a range of events. `allVoters` and `learners` are bitsets in
   * which bit i represents node i. `forced` marks a configuration that was imposed outside the protocol.
   * @param {number} from  the first event of the range
   * @param {number} [to]  the last event of the range
   * @returns {Membership[]} the membership at `from`, followed by every change
   *   through `to`
   */
  membershipHistory(from, to = from) {
    const first = this.#membershipHistory.findLastIndex(membership => membership.seq <= from)
    return this.#membershipHistory.slice(first).filter(membership => membership.seq <= to)
  }

  /**
   * Returns the events through `seq` that changed the cluster-wide network or timer settings.
   * @param {number} seq
   */
  settingChanges(seq) {
    return this.#settingChanges.filter(event => event.seq <= seq)
  }

  /**
   * Returns a test for the entries that were committed by event `seq`.
   * @param {number} seq
   */
  commitsAt(seq) {
    return this.#commits.at(seq)
  }

  /**
   * @param {number} seq a sequence number from 0 to the journal's length
   * @returns {State} the state after event `seq`, which is cached and must not be modified
   */
  at(seq) {
    const cached = this.#stateCache.find(state => state.seq === seq)
    if (cached) return cached

    const state = seq === this.length ? cloneState(this.#latestState) : this.#replayTo(seq)
    this.#stateCache = [state, ...this.#stateCache.slice(0, STATE_CACHE_SIZE - 1)]
    return state
  }

  /**
   * Builds the state after event `seq` from the closest snapshot or cached state that is not later.
   * @param {number} seq
   */
  #replayTo(seq) {
    // There is no snapshot until the first interval has passed.
    let closest = this.#snapshots[Math.floor(seq / SNAPSHOT_INTERVAL) - 1]
    for (const cached of this.#stateCache) {
      const isCloser = !closest || cached.seq > closest.seq
      if (cached.seq <= seq && isCloser) closest = cached
    }

    const state = closest ? cloneState(closest) : newState(this.#initialNodeCount)
    while (state.seq < seq) applyEvent(state, this.event(state.seq + 1))
    return state
  }

  /**
   * @param {number} length
   * @returns {Journal} a new journal with the first `length` events, for a branch that forks there
   */
  prefix(length) {
    const branch = new Journal(this.#initialNodeCount)
    branch.#latestState = cloneState(this.at(length))
    branch.#events = this.#events.slice(0, length)
    branch.#snapshots = this.#snapshots.slice(0, Math.floor(length / SNAPSHOT_INTERVAL))
    branch.#membershipHistory = this.#membershipHistory.filter(membership => membership.seq <= length)
    branch.#settingChanges = this.settingChanges(length)
    branch.#commits = this.#commits.prefix(branch.#latestState)
    for (const event of branch.#events) branch.#trackMessages(event)
    return branch
  }
}
