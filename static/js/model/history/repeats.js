/**
 * Finds the events that merely repeat a pattern, such as heartbeat rounds, retries to a node that is down, and
 * elections that fail again and again.
 *
 * A pattern is driven by a timer. An event is a *repeat* if it changes nothing and either is the expiry of a timer or
 * concerns a message that a repeat created. The only changes that a repeat may make are those of a failed election.
 * A *round* is a repeated expiry and the events that it causes. It is identified by the expiry's sequence number.
 *
 * @typedef {'heartbeats'|'elections'|'preVotes'|'retries'|'arrivals'|'lost'|'held'|'changes'} Tally  A kind
 *   of repeat. `arrivals` are the events that handle, lose or hold a message, and `changes` those that
 *   change a term, vote or role.
 */
import { upperBound } from '../binary-search.js'
import { changesState } from './changes.js'
import { deviationTexts, isReply, messageFamily } from '../text/format.js'
import { nodeIdsInSet } from '../text/names.js'
import { listResponders } from '../quorum/reachability.js'
import { changedValue } from '../journal/state.js'
import { LEADER, isClient } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Field, Kind, Message } from '../schema/schema.js' */
/** @import { Event } from '../journal/types.js' */

/**
 * The kinds of event that continue the pattern of their message.
 * @type {Set<Kind>}
 */
const MESSAGE_KINDS = new Set(['send', 'handle', 'lose', 'hold-at-link', 'loss-report'])

/**
 * The kinds of event after which a message is no longer in flight.
 * @type {Set<Kind>}
 */
const ARRIVAL_KINDS = new Set(['handle', 'lose', 'hold-at-link'])

/**
 * The fields that a failed election changes.
 * @type {Set<Field>}
 */
const ELECTION_FIELDS = new Set(['role', 'term', 'votedFor'])

/**
 * The fields that `changesState` ignores but that show progress, so that a repeat must not change them.
 * @type {Set<Field>}
 */
const ADVANCING_FIELDS = new Set(['leader', 'nextIndex', 'matchIndex', 'timers'])

/** The number of consecutive terms whose elections are not repeats if the candidate can reach a majority. */
const CONTESTED_TERMS = 3

/** The history of one node. The arrays hold the sequence numbers of repeats, in ascending order. */
class NodeHistory {
  term = 0
  role = 0
  /** The node's term at the latest fault or successful election. */
  baseTerm = 0
  /** Whether the node's election timer has expired since the latest fault or successful election. */
  hasTimedOut = false
  /** The latest event that changed the node's state. */
  lastChange = 0
  /** @type {number[]} The heartbeat rounds that the node started. */
  heartbeats = []
  /** @type {number[][]} The heartbeat rounds that created a request for the node, indexed by the leader's ID. */
  requests = []
  /** @type {number[]} The events in which the node created a reply. */
  replies = []
  /** @type {number[]} The timeouts in which the node started an election. */
  elections = []
  /** @type {number[]} The events that changed the node's role or term. */
  changes = []
}

export class RepeatIndex {
  #journal
  /** @type {boolean[]} Whether each event is a repeat, indexed by sequence number. */
  #isRepeat = [false]
  /** @type {number[]} The round of each event, or 0 if it belongs to none. */
  #rounds = [0]
  /** @type {Map<number, number[]>} The results of `listRevealedRounds`, by event. */
  #revealedRounds = new Map()
  /**
   * @type {{round: number, inFlight: number}[]} Each node's latest round of votes or pre-votes, and the number of
   *   its messages in flight.
   */
  #openRounds = []
  /** @type {Record<Tally, number[]>} The sequence numbers of the repeats of each kind. */
  #tallies = { heartbeats: [], elections: [], preVotes: [], retries: [], arrivals: [], lost: [], held: [], changes: [] }
  /** @type {Set<string>} The links and message types whose latest reply was a rejection. */
  #rejecting = new Set()
  #timersRun = false
  #leaderTerm = 0
  /** @type {NodeHistory[]} The history of each node, indexed by ID. */
  nodes = []

  /** @param {Journal} journal */
  constructor(journal) {
    this.#journal = journal
  }

  /** Indexes the events that were appended to the journal since the last call. */
  extend() {
    for (let seq = this.#isRepeat.length; seq <= this.#journal.length; seq++) this.#add(this.#journal.event(seq))
  }

  /**
   * @param {number} seq
   * @returns {boolean} whether the event is a repeat
   */
  has(seq) {
    return this.#isRepeat[seq]
  }

  /**
   * @param {number} seq
   * @returns {number} the round to which the event belongs, or 0
   */
  roundOf(seq) {
    return this.#rounds[seq]
  }

  /**
   * Returns the rounds that a summary of the repeats before an event must leave out. They are the round that succeeds
   * in the event, and the elections that the event interrupts, because those may still be won.
   * @param {number} seq
   * @returns {number[]}
   */
  listRevealedRounds(seq) {
    return this.#revealedRounds.get(seq) ?? []
  }

  /**
   * @param {Tally} tally
   * @param {number} first
   * @param {number} last
   * @returns {number} the number of such repeats in the inclusive range
   */
  count(tally, first, last) {
    return countInRange(this.#tallies[tally], first, last)
  }

  /** @param {number} id */
  #node(id) {
    while (this.nodes.length <= id) this.nodes.push(new NodeHistory())
    return this.nodes[id]
  }

  /**
   * Decides whether the next event is a repeat, and adds it to the index.
   * @param {Event} event
   */
  #add(event) {
    const node = this.#node(isClient(event.node ?? 0) ? 0 : (event.node ?? 0))
    const startsRejecting = this.#trackRejections(event)
    // It is no surprise that a request is rejected after a partition has held it.
    const isSurprise = startsRejecting && !(event.messageId && this.#journal.message(event.messageId).heldSeq)
    const hasEffect = isSurprise || !this.#changesNothing(event, node)
    const deviates = event.notes !== undefined && deviationTexts(event).length > 0
    const isRepeat = !hasEffect && !deviates && this.#continuesPattern(event, node)

    this.#isRepeat.push(isRepeat)
    this.#rounds.push(this.#findRound(event, node))
    this.#trackOpenRound(event)
    if (isRepeat) this.#tally(event, node)
    else this.#revealRounds(event, hasEffect)

    // This comes last, because the steps above need the node's history before the event.
    this.#trackState(event, node)
  }

  /**
   * Updates the history of the event's node, and what the index knows about the whole cluster.
   * @param {Event} event
   * @param {NodeHistory} node
   */
  #trackState(event, node) {
    node.term = changedValue(event, 'term') ?? node.term
    node.role = changedValue(event, 'role') ?? node.role
    node.hasTimedOut ||= event.kind === 'timeout'
    if (changesState(event)) node.lastChange = event.seq

    if (event.kind === 'start' || event.kind === 'clock') {
      this.#timersRun = Boolean(changedValue(event, 'timers') ?? this.#timersRun)
    }

    const isElected = changedValue(event, 'role') === LEADER
    if (isElected) this.#leaderTerm = node.term
    // After a win or a change in connectivity, every node's failed elections are counted from the start again.
    if (isElected || changesConnectivity(event)) {
      for (const other of this.nodes) Object.assign(other, { baseTerm: other.term, hasTimedOut: false })
    }
  }

  /**
   * Returns the round that an event starts or continues, or 0.
   * @param {Event} event
   * @param {NodeHistory} node  The history of the event's node before the event.
   */
  #findRound(event, node) {
    if (startsRound(event)) return this.has(event.seq) ? event.seq : 0
    const cause =
      event.kind === 'flush' ? node.lastChange : event.messageId && this.#journal.message(event.messageId).createdSeq
    return cause && this.has(cause) ? this.#rounds[cause] : 0
  }

  /**
   * Counts the messages in flight of the round of votes or pre-votes that an event belongs to.
   * @param {Event} event
   */
  #trackOpenRound(event) {
    const round = this.#rounds[event.seq]
    if (!round) return
    if (event.kind === 'timeout') this.#openRounds[event.node ?? 0] = { round, inFlight: 0 }
    const open = this.#openRounds[this.#journal.event(round).node ?? 0]
    if (open?.round !== round) return
    open.inFlight += event.newMessages?.length ?? 0
    if (ARRIVAL_KINDS.has(event.kind)) open.inFlight--
  }

  /**
   * Records the rounds that an event interrupts or makes succeed (see `listRevealedRounds`).
   * @param {Event} event  An event that is not a repeat.
   * @param {boolean} hasEffect  Whether the event changes the state or is a new rejection.
   */
  #revealRounds(event, hasEffect) {
    // A node with a changed rule can reject a candidate forever, and each of those elections still fails.
    const rejectsAgain =
      this.#rounds[event.seq] && !hasEffect && event.newMessages?.some(message => isReply(message) && !message.ok)
    if (rejectsAgain) return

    const rounds = this.#openRounds.filter(({ inFlight }) => inFlight > 0).map(({ round }) => round)
    if (hasEffect && this.#rounds[event.seq]) rounds.push(this.#rounds[event.seq])
    if (rounds.length) this.#revealedRounds.set(event.seq, rounds)
    this.#openRounds = []
  }

  /**
   * Records for each of an event's replies whether it is a rejection.
   * @param {Event} event
   * @returns {boolean} whether the event rejects a request, although the node's previous reply to that sender did not
   */
  #trackRejections(event) {
    if (event.kind === 'duplicate') return false

    let isNew = false
    for (const message of event.newMessages ?? []) {
      // Votes go one way or the other in every failed election.
      if (!isReply(message) || messageFamily(message) === 'vote') continue
      const key = `${message.from} ${message.to} ${message.type}`
      if (message.ok || isResult(message)) {
        this.#rejecting.delete(key)
      } else if (!this.#rejecting.has(key)) {
        this.#rejecting.add(key)
        isNew = true
      }
    }
    return isNew
  }

  /**
   * Reports whether an event only lets time pass, is the routine expiry of a timer, or follows from an earlier repeat.
   * @param {Event} event
   * @param {NodeHistory} node  The history of the event's node before the event.
   */
  #continuesPattern(event, node) {
    const journal = this.#journal
    if (event.kind === 'clock') {
      const advancesTime = (event.time ?? 0) > (journal.event(event.seq - 1)?.time ?? 0)
      return advancesTime && !event.node && !event.text
    }

    const isAutomatic = event.move !== undefined
    // While the timers run, a manual action is the user's intervention. Otherwise, it is how a scenario fires a timer.
    if (this.#timersRun && !isAutomatic) return false
    if (event.kind === 'heartbeat') return true
    if (event.kind === 'timeout') return isAutomatic && this.#isRepeatedTimeout(event, node)
    // The text of a request gives the client's reason for sending it, such as a retry.
    if (event.kind === 'client-request') return isAutomatic && Boolean(event.text)
    if (event.kind === 'flush') return this.has(node.lastChange)

    const isMessageEvent = MESSAGE_KINDS.has(event.kind) || (event.kind === 'duplicate' && isAutomatic)
    return isMessageEvent && event.messageId !== undefined && this.has(journal.message(event.messageId).createdSeq)
  }

  /**
   * Reports whether an election timeout only repeats an earlier failure. The first attempt never does.
   * @param {Event} event
   * @param {NodeHistory} node
   */
  #isRepeatedTimeout(event, node) {
    const term = changedValue(event, 'term')
    // A timeout that keeps the term, as a pre-vote does, is new only if it is the node's first and sends requests.
    if (term === undefined) return node.hasTimedOut || !event.newMessages

    const attempt = term - Math.max(node.baseTerm, this.#leaderTerm)
    if (attempt === 1) return false
    if (attempt > CONTESTED_TERMS) return true

    // The attempts in between are repeats only if the candidate cannot reach a majority.
    const state = this.#journal.at(event.seq)
    const { id, voters } = state.nodes[event.node ?? 0]
    const reachable = [id, ...listResponders(state, id)].filter(peer => voters & (1 << peer))
    return 2 * reachable.length <= nodeIdsInSet(voters).length
  }

  /**
   * Reports whether the event changes nothing, apart from the terms, votes and roles in a failed election.
   * @param {Event} event
   * @param {NodeHistory} node
   */
  #changesNothing(event, node) {
    const advances = event.changes?.some(([field]) => ADVANCING_FIELDS.has(field))
    if (advances || event.newMessages?.some(isResult)) return false
    if (!changesState(event)) return true
    if (node.role === LEADER || changedValue(event, 'role') === LEADER) return false
    // A pre-candidate that starts an election has made progress.
    const winsPreVote = event.kind !== 'timeout' && event.newMessages?.some(message => message.type === 'RequestVote')
    if (winsPreVote) return false

    const otherChanges = event.changes?.filter(([field]) => !ELECTION_FIELDS.has(field))
    return !changesState({ ...event, changes: otherChanges })
  }

  /**
   * Adds a repeat to each tally that it counts toward, in the whole run and in its node's history.
   * @param {Event} event  A repeat.
   * @param {NodeHistory} node
   */
  #tally(event, node) {
    const tallies = this.#tallies
    const changesTerm = changedValue(event, 'term') !== undefined
    if (event.kind === 'client-request') tallies.retries.push(event.seq)
    if (event.kind === 'lose') tallies.lost.push(event.seq)
    if (event.kind === 'hold-at-link') tallies.held.push(event.seq)
    if (ARRIVAL_KINDS.has(event.kind)) tallies.arrivals.push(event.seq)

    if (event.kind === 'timeout' && changesTerm) {
      tallies.elections.push(event.seq)
      node.elections.push(event.seq)
    } else if (event.kind === 'timeout') {
      const startsPreVote = event.newMessages?.some(message => message.type === 'PreVote')
      if (startsPreVote) tallies.preVotes.push(event.seq)
    }

    if (changesState(event)) tallies.changes.push(event.seq)
    if (changesTerm || changedValue(event, 'role') !== undefined) node.changes.push(event.seq)
    if (event.kind !== 'duplicate' && event.newMessages?.some(isReply)) node.replies.push(event.seq)
    if (event.kind === 'heartbeat') this.#tallyHeartbeat(event, node)
  }

  /**
   * Records a repeated heartbeat round for the run, for its leader and for each receiver.
   * @param {Event} event
   * @param {NodeHistory} node
   */
  #tallyHeartbeat(event, node) {
    this.#tallies.heartbeats.push(event.seq)
    node.heartbeats.push(event.seq)

    const leader = event.node ?? 0
    const receivers = new Set(event.newMessages?.map(message => message.to))
    for (const id of receivers) {
      const { requests } = this.#node(id)
      requests[leader] ??= []
      requests[leader].push(event.seq)
    }
  }
}

/**
 * Reports whether a timer starts the event, so that it can begin a round of repeats.
 * @param {Event} event
 */
export const startsRound = event =>
  event.kind === 'heartbeat' || event.kind === 'timeout' || event.kind === 'client-request'

/**
 * Reports whether a message gives a client the result of its command.
 * @param {Message} message
 */
const isResult = message => message.status === 'result'

/**
 * @param {number[]} events  Ascending sequence numbers.
 * @param {number} first
 * @param {number} last
 */
export const countInRange = (events, first, last) => upperBound(events, last) - upperBound(events, first - 1)

/**
 * @param {number[]} events  Ascending sequence numbers.
 * @param {number} first
 * @param {number} last
 * @returns {number} the last of the events in the inclusive range, or 0 if there is none
 */
export function findLastInRange(events, first, last) {
  const seq = events[upperBound(events, last) - 1]
  return seq >= first ? seq : 0
}

/** @type {WeakMap<Journal, RepeatIndex>} */
const indexCache = new WeakMap()

/**
 * @param {Journal} journal
 * @returns {RepeatIndex} the journal's cached index of repeats, brought up to date
 */
export function getRepeatIndex(journal) {
  const index = indexCache.get(journal) ?? new RepeatIndex(journal)
  indexCache.set(journal, index)
  index.extend()
  return index
}

/**
 * Reports whether an event changes a link, or starts, stops, pauses or resumes a node.
 * @param {Event} event
 */
function changesConnectivity(event) {
  return Boolean(event.links) || changedValue(event, 'up') !== undefined || changedValue(event, 'paused') !== undefined
}
