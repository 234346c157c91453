/**
 * Finds the events that merely repeat a pattern, such as heartbeat rounds, retries to a node that is down, and
 * elections that fail again and again.
 *
 * A pattern is driven by a timer. An event is a *repeat* if it changes nothing and either is the expiry of a timer or
 * concerns a message that a repeat created. The only changes that a repeat may make are those of a failed election.
 * A *round* is a repeated expiry and the events that it causes. It is identified by the expiry's sequence number.
 *
 * @typedef {'heartbeats'|'elections'|'preVotes'|'retries'|'arrivals'|'lost'|'held'|'changes'} Tally  A kind of repeat.
 *   `arrivals` are the events that handle, lose or hold a message, and `changes` those that change a term, vote or role.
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
const MESSAGE_KINDS = new Set(['send', 'handle', 'lose', 'park', 'loss-report'])

/**
 * The kinds of event after which a message is no longer in flight.
 * @type {Set<Kind>}
 */
const ARRIVAL_KINDS = new Set(['handle', 'lose', 'park'])

/**
 * The fields that a failed election changes.
 * @type {Set<Field>}
 */
const ELECTION_FIELDS = new Set(['role', 'term', 'vote'])

/**
 * The fields that `changesState` ignores but that show progress, so that a repeat must not change them.
 * @type {Set<Field>}
 */
const ADVANCING_FIELDS = new Set(['leader', 'next', 'match', 'timers'])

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
  /** @type {{round: number, inFlight: number}[]} Each node's latest round of votes or pre-votes, and the number of its messages in flight. */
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

  /** @param {number} seq @returns {boolean} whether the event is a repeat */
  has(seq) {
    return this.#isRepeat[seq]
  }

  /** @param {number} seq @returns {number} the round to which the event belongs, or 0 */
  roundOf(seq) {
    return this.#rounds[seq]
  }

  /**
   * Returns the rounds that a summary of the repeats before an event must leave out. They are the round that succeeds
   * in the event, and the elections that the event interrupts, because those may still be won.
   * @param {number} seq @returns {number[]}
   */
  listRevealedRounds(seq) {
    return this.#revealedRounds.get(seq) ?? []
  }

  /** @param {Tally} tally @param {number} first @param {number} last @returns {number} the number of such repeats in the inclusive range */
  count(tally, first, last) {
    return countInRange(this.#tallies[tally], first, last)
  }

  /** @param {number} id */
  #node(id) {
    while (this.nodes.length <= id) this.nodes.push(new NodeHistory())
    return this.nodes[id]
  }

  /** @param {Event} e */
  #add(e) {
    const node = this.#node(isClient(e.at ?? 0) ? 0 : (e.at ?? 0))
    // It is no surprise that a request is rejected after a partition has held it.
    const hasNewRejection = this.#trackRejections(e) && !(e.m && this.#journal.message(e.m).heldAt)
    const hasEffect = hasNewRejection || !this.#changesNothing(e, node)
    const deviates = e.why !== undefined && deviationTexts(e).length > 0
    const isRepeat = !hasEffect && !deviates && this.#continuesPattern(e, node)
    this.#isRepeat.push(isRepeat)
    this.#rounds.push(this.#findRound(e, node))
    this.#trackOpenRound(e)
    if (isRepeat) this.#tally(e, node)
    else this.#revealRounds(e, hasEffect)
    this.#trackState(e, node)
  }

  /** @param {Event} e @param {NodeHistory} node */
  #trackState(e, node) {
    node.term = changedValue(e, 'term') ?? node.term
    node.role = changedValue(e, 'role') ?? node.role
    node.hasTimedOut ||= e.k === 'timeout'
    if (changesState(e)) node.lastChange = e.n
    if (e.k === 'start' || e.k === 'clock') this.#timersRun = Boolean(changedValue(e, 'timers') ?? this.#timersRun)
    const isElected = changedValue(e, 'role') === LEADER
    if (isElected) this.#leaderTerm = node.term
    if (isElected || changesConnectivity(e))
      for (const other of this.nodes) Object.assign(other, { baseTerm: other.term, hasTimedOut: false })
  }

  /** @param {Event} e @param {NodeHistory} node  The history of the event's node before the event. */
  #findRound(e, node) {
    if (startsRound(e)) return this.has(e.n) ? e.n : 0
    const cause = e.k === 'flush' ? node.lastChange : e.m && this.#journal.message(e.m).created
    return cause && this.has(cause) ? this.#rounds[cause] : 0
  }

  /** @param {Event} e */
  #trackOpenRound(e) {
    const round = this.#rounds[e.n]
    if (!round) return
    if (e.k === 'timeout') this.#openRounds[e.at ?? 0] = { round, inFlight: 0 }
    const open = this.#openRounds[this.#journal.event(round).at ?? 0]
    if (open?.round === round) open.inFlight += (e.new?.length ?? 0) - Number(ARRIVAL_KINDS.has(e.k))
  }

  /** @param {Event} e  An event that is not a repeat. @param {boolean} hasEffect */
  #revealRounds(e, hasEffect) {
    // A node with a changed rule can reject a candidate forever, and each of those elections still fails.
    const rejectsAgain = this.#rounds[e.n] && !hasEffect && e.new?.some(m => isReply(m) && !m.ok)
    if (rejectsAgain) return
    const rounds = this.#openRounds.filter(({ inFlight }) => inFlight > 0).map(({ round }) => round)
    if (hasEffect && this.#rounds[e.n]) rounds.push(this.#rounds[e.n])
    if (rounds.length) this.#revealedRounds.set(e.n, rounds)
    this.#openRounds = []
  }

  /**
   * @param {Event} e
   * @returns {boolean} whether the event rejects a request, although the node's previous reply to that sender did not
   */
  #trackRejections(e) {
    let isNew = false
    for (const m of e.k === 'duplicate' ? [] : (e.new ?? [])) {
      // Votes go one way or the other in every failed election.
      if (!isReply(m) || messageFamily(m) === 'vote') continue
      const key = `${m.f} ${m.o} ${m.y}`
      if (m.ok || isResult(m)) this.#rejecting.delete(key)
      else if (!this.#rejecting.has(key)) {
        this.#rejecting.add(key)
        isNew = true
      }
    }
    return isNew
  }

  /** @param {Event} e @param {NodeHistory} node  The history of the event's node before the event. */
  #continuesPattern(e, node) {
    const journal = this.#journal
    if (e.k === 'clock') return !e.at && !e.text && (e.t ?? 0) > (journal.event(e.n - 1)?.t ?? 0)
    const isAutomatic = e.v !== undefined
    // While the timers run, a manual action is the user's intervention. Otherwise, it is how a scenario fires a timer.
    if (this.#timersRun && !isAutomatic) return false
    if (e.k === 'heartbeat') return true
    if (e.k === 'timeout') return isAutomatic && this.#isRepeatedTimeout(e, node)
    if (e.k === 'ask') return isAutomatic && Boolean(e.text)
    if (e.k === 'flush') return this.has(node.lastChange)
    const isMessageEvent = MESSAGE_KINDS.has(e.k) || (e.k === 'duplicate' && isAutomatic)
    return isMessageEvent && e.m !== undefined && this.has(journal.message(e.m).created)
  }

  /** @param {Event} e @param {NodeHistory} node */
  #isRepeatedTimeout(e, node) {
    const term = changedValue(e, 'term')
    if (term === undefined) return node.hasTimedOut || !e.new
    const attempt = term - Math.max(node.baseTerm, this.#leaderTerm)
    if (attempt === 1 || attempt > CONTESTED_TERMS) return attempt > 1
    const state = this.#journal.at(e.n)
    const { id, voters } = state.nodes[e.at ?? 0]
    const reachable = [id, ...listResponders(state, id)].filter(peer => voters & (1 << peer))
    return 2 * reachable.length <= nodeIdsInSet(voters).length
  }

  /**
   * Reports whether the event changes nothing, apart from the terms, votes and roles in a failed election.
   * @param {Event} e @param {NodeHistory} node
   */
  #changesNothing(e, node) {
    if (e.c?.some(([field]) => ADVANCING_FIELDS.has(field)) || e.new?.some(isResult)) return false
    if (!changesState(e)) return true
    if (node.role === LEADER || changedValue(e, 'role') === LEADER) return false
    // A pre-candidate that starts an election has made progress.
    if (e.k !== 'timeout' && e.new?.some(m => m.y === 'rv')) return false
    return !changesState({ ...e, c: e.c?.filter(([field]) => !ELECTION_FIELDS.has(field)) })
  }

  /** @param {Event} e  A repeat. @param {NodeHistory} node */
  #tally(e, node) {
    const tallies = this.#tallies
    const changesTerm = changedValue(e, 'term') !== undefined
    if (e.k === 'ask') tallies.retries.push(e.n)
    if (e.k === 'lose') tallies.lost.push(e.n)
    if (e.k === 'park') tallies.held.push(e.n)
    if (ARRIVAL_KINDS.has(e.k)) tallies.arrivals.push(e.n)
    if (e.k === 'timeout' && changesTerm) {
      tallies.elections.push(e.n)
      node.elections.push(e.n)
    } else if (e.k === 'timeout' && e.new?.some(m => m.y === 'pv')) tallies.preVotes.push(e.n)
    if (changesState(e)) tallies.changes.push(e.n)
    if (changesTerm || changedValue(e, 'role') !== undefined) node.changes.push(e.n)
    if (e.k !== 'duplicate' && e.new?.some(isReply)) node.replies.push(e.n)
    if (e.k === 'heartbeat') this.#tallyHeartbeat(e, node)
  }

  /** @param {Event} e @param {NodeHistory} node */
  #tallyHeartbeat(e, node) {
    this.#tallies.heartbeats.push(e.n)
    node.heartbeats.push(e.n)
    for (const id of new Set(e.new?.map(m => m.o))) (this.#node(id).requests[e.at ?? 0] ??= []).push(e.n)
  }
}

/** Reports whether a timer starts the event, so that it can begin a round of repeats. @param {Event} e */
export const startsRound = e => e.k === 'heartbeat' || e.k === 'timeout' || e.k === 'ask'

/** Reports whether a message gives a client the result of its command. @param {Message} m */
const isResult = m => m.st === 'result'

/** @param {number[]} events  Ascending sequence numbers. @param {number} first @param {number} last */
export const countInRange = (events, first, last) => upperBound(events, last) - upperBound(events, first - 1)

/**
 * @param {number[]} events  Ascending sequence numbers. @param {number} first @param {number} last
 * @returns {number} the last of the events in the inclusive range, or 0 if there is none
 */
export function findLastInRange(events, first, last) {
  const seq = events[upperBound(events, last) - 1]
  return seq >= first ? seq : 0
}

/** @type {WeakMap<Journal, RepeatIndex>} */
const indexCache = new WeakMap()

/** @param {Journal} journal @returns {RepeatIndex} the journal's cached index of repeats, brought up to date */
export function getRepeatIndex(journal) {
  const index = indexCache.get(journal) ?? new RepeatIndex(journal)
  indexCache.set(journal, index)
  index.extend()
  return index
}

/** Reports whether an event changes a link, or starts, stops, pauses or resumes a node. @param {Event} e */
function changesConnectivity(e) {
  return Boolean(e.net) || changedValue(e, 'up') !== undefined || changedValue(e, 'paused') !== undefined
}
