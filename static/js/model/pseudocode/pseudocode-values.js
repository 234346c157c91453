// The variables of the pseudocode in pseudocode-handlers.js. A condition and the values shown beside it read the same
// properties, so they cannot contradict each other.

import { countNodes, majoritySize } from '../quorum/membership.js'
import { nodeIdsInSet } from '../text/names.js'
import { parseNodeOverrides } from '../rules/node-config.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Entry, Event } from '../journal/types.js' */
/** @import { Message } from '../schema/schema.js' */

/** @typedef {{node: number, index: number}} LogPosition */

/** The journal omits the fields of a message that are zero. */
const EMPTY_MESSAGE = {
  from: 0,
  term: 0,
  lastLogIndex: 0,
  lastLogTerm: 0,
  prevLogIndex: 0,
  prevLogTerm: 0,
  leaderCommit: 0,
  matchIndex: 0,
  conflictIndex: 0,
  conflictTerm: 0,
  serial: 0,
  text: '',
}

/**
 * The variables of one node while it handles one event. They start as the state before the event, and a line of
 * pseudocode updates those that later lines read. Sets of nodes are bitsets.
 */
export class Variables {
  /**
   * Sets the variables to the values that the event's node had just before the event.
   * @param {Journal} journal
   * @param {Event} event
   * @param {Record<string, boolean>} rules  the cluster-wide rules
   */
  constructor(journal, event, rules) {
    this.event = event
    this.id = event.node ?? 0
    this.nodes = journal.at(event.seq - 1).nodes
    this.before = this.nodes[this.id]
    /** The node's state after the event. */
    this.after = journal.at(event.seq).nodes[this.id]

    this.rules = { ...rules, ...parseNodeOverrides(this.before.overrides).rules }
    this.rules.nodesRequestMembership = rules.nodesRequestMembership // An override of this rule has no effect.

    const message = event.messageId ? journal.message(event.messageId).message : undefined
    this.message = { ...EMPTY_MESSAGE, ...message }
    /** @type {Entry[]} */
    this.entries = this.message.entries ?? []

    // The pseudocode works on these copies, because the journal's states must not be modified.
    this.role = this.before.role
    this.currentTerm = this.before.term
    this.votedFor = this.before.votedFor
    this.votes = this.before.granted
    this.commitIndex = this.before.commitIndex
    this.match = this.before.matchIndex.slice()
    this.nextIndex = this.before.nextIndex[this.message.from] ?? 0
    this.log = this.before.log.clone()
  }

  /**
   * @param {...string} names
   * @returns {number[]|undefined} the arguments of the first note with one of the names
   */
  note(...names) {
    return this.event.notes
      ?.find(([name]) => names.includes(name))
      ?.slice(1)
      .map(Number)
  }

  get nextTerm() {
    return this.currentTerm + 1
  }

  get hasActiveLeader() {
    return (this.event.time ?? 0) < this.before.contactUntil
  }

  /** The groups of voters that must each provide a majority. */
  get voterSets() {
    const { oldVoters, voters } = this.before
    return oldVoters && this.rules.needsBothMajorities ? [oldVoters, voters] : [voters]
  }

  /**
   * @param {number} set
   * @returns {[count: number, of: number][]} how many voters of each group are in `set`
   */
  tally(set) {
    return this.voterSets.map(voters => [countNodes(set & voters), countNodes(voters)])
  }

  /**
   * The tally of votes. A count that includes duplicates is not part of the journal's state, so it comes from a note.
   */
  get voteTally() {
    const [counted, , of] = this.note('votes-miscounted') ?? []
    return counted ? [[counted, of]] : this.tally(this.votes)
  }

  /** The tally of the voters that a leader has heard from since its last quorum check. */
  get activeTally() {
    return this.tally(this.before.active)
  }

  get committedTerm() {
    return this.log.term(this.commitIndex)
  }

  /** The term of this node's entry at prevLogIndex. */
  get ownPrevTerm() {
    return this.log.term(this.message.prevLogIndex)
  }

  /** The index of the last entry in an AppendEntries, or its prevLogIndex if it has none. */
  get lastSent() {
    return this.message.prevLogIndex + this.entries.length
  }

  /** The first entry of this node's log whose term differs from the one in an AppendEntries. */
  get conflict() {
    const all = this.entries.map(({ term: newTerm }, i) => ({ index: this.message.prevLogIndex + 1 + i, newTerm }))
    const found = all.find(({ index, newTerm }) => this.log.at(index) && this.log.term(index) !== newTerm)
    return found && { ...found, term: this.log.term(found.index) }
  }

  /** The number of entries in an AppendEntries that extend this node's log. */
  get newCount() {
    return Math.max(0, Math.min(this.entries.length, this.lastSent - this.log.lastIndex))
  }

  /** The first and last index at which this node stores those entries. */
  get newRange() {
    return [this.log.lastIndex + 1, this.log.lastIndex + this.newCount]
  }

  /** The highest index that an AppendEntries lets a follower treat as committed. */
  get learnedIndex() {
    return Math.min(this.message.leaderCommit, this.log.lastIndex, this.rules.clampsCommit ? this.lastSent : Infinity)
  }

  /** The leader's matchIndex for the sender of a reply. */
  get matchIndex() {
    return this.match[this.message.from]
  }

  /** The last entry of the leader's log that the sender of a reply has acknowledged. */
  get acknowledgedIndex() {
    return Math.min(this.matchIndex, this.log.lastIndex)
  }

  /** The prevLogIndex of a request that starts at nextIndex. */
  get latestPrevIndex() {
    return this.nextIndex - 1
  }

  /** The nextIndex with which a leader retries after a rejection. */
  get retryIndex() {
    const { prevLogIndex, lastLogIndex, conflictTerm, conflictIndex } = this.message
    if (this.rules.retriesFromLastLog) return Math.max(1, Math.min(lastLogIndex + 1, prevLogIndex))

    // With fastBackup, the leader skips to just after its own entries of the conflicting term, if it has any.
    const lastOfTerm = this.log.firstIndex + this.log.slice().findLastIndex(({ term }) => term <= conflictTerm)
    const hasConflictTerm = conflictTerm && this.log.at(lastOfTerm)?.term === conflictTerm
    const hinted = hasConflictTerm ? lastOfTerm + 1 : conflictIndex
    const wanted = this.rules.fastBackup ? hinted : this.nextIndex - 1
    return Math.max(this.matchIndex + 1, Math.min(wanted, prevLogIndex))
  }

  /**
   * The index that each voter has reached, in descending order for each group. The leader counts
   * only what is on its disk.
   */
  get reached() {
    const own = Math.min(this.log.lastIndex, this.after.unflushedWrites ? this.after.diskLastIndex : Infinity)
    return this.voterSets.map(voters =>
      nodeIdsInSet(voters)
        .map(id => (id === this.id ? own : this.match[id]))
        .sort((a, b) => b - a),
    )
  }

  /** The index that a leader tries to commit. */
  get majorityIndex() {
    if (!this.rules.commitNeedsMajority) return this.log.lastIndex
    const indexes = this.reached.map((reached, i) => reached[majoritySize(this.voterSets[i]) - 1] ?? 0)
    return indexes.length ? Math.min(this.log.lastIndex, ...indexes) : 0
  }

  get majorityTerm() {
    return this.log.term(this.majorityIndex)
  }

  /** The followers to which a leader sends heartbeats in this event, as a bitset. */
  get followers() {
    const [only] = this.note('heartbeat-to') ?? []
    if (only) return 1 << only

    const { voters, oldVoters, learners, joining } = this.before
    // The state does not list the removed nodes that the leader still has to notify.
    const receivers = this.receiversOf(({ type }) => type === 'AppendEntries' || type === 'InstallSnapshot')
    const everyone = voters | oldVoters | learners | joining | receivers
    return everyone & ~(1 << this.id)
  }

  /** The nextIndex of each of those followers, as a single group. */
  get nextIndexes() {
    return [nodeIdsInSet(this.followers).map(id => this.before.nextIndex[id])]
  }

  /** The same for the followers that need no snapshot. */
  get storedNextIndexes() {
    return [nodeIdsInSet(this.followers & ~this.needSnapshot).map(id => this.before.nextIndex[id])]
  }

  /** The followers whose next entry the leader has discarded. */
  get needSnapshot() {
    return this.#followersWithNextIndex(1, this.log.snapshotIndex - this.before.retained)
  }

  /** The followers whose next entry is in the leader's log. */
  get needEntries() {
    return this.#followersWithNextIndex(this.log.firstIndex - this.before.retained, this.log.lastIndex)
  }

  get needNothing() {
    return this.followers & ~this.needSnapshot & ~this.needEntries
  }

  /**
   * @param {number} from
   * @param {number} to  the bounds of nextIndex, inclusive
   */
  #followersWithNextIndex(from, to) {
    if (this.rules.emptyHeartbeats) return 0
    const isInRange = (/** @type {number} */ id) => from <= this.before.nextIndex[id] && this.before.nextIndex[id] <= to
    return nodeIdsInSet(this.followers).reduce((set, id) => (isInRange(id) ? set | (1 << id) : set), 0)
  }

  /**
   * @param {(message: Message) => unknown} matches
   * @returns {number} the receivers of the event's matching messages
   */
  receiversOf(matches) {
    return (this.event.newMessages ?? []).reduce(
      (set, message) => (matches(message) ? set | (1 << message.to) : set),
      0,
    )
  }

  /**
   * Returns this node's entry at `index`, and the sender's entry that the message describes, unless the sender has
   * replaced it since.
   * @param {number} index
   * @param {number} senderIndex
   * @param {number} senderTerm
   * @returns {LogPosition[]}
   */
  compareWithSender(index, senderIndex, senderTerm) {
    const isUnchanged = this.nodes[this.message.from].log.term(senderIndex) === senderTerm
    return [{ node: this.id, index }, ...(isUnchanged ? [{ node: this.message.from, index: senderIndex }] : [])]
  }

  /**
   * @param {number} index
   * @returns {LogPosition[]} the copies of an entry that the leader knows of
   */
  replicasOf(index) {
    return nodeIdsInSet(this.before.voters | this.before.oldVoters)
      .filter(node => node === this.id || this.match[node] >= index)
      .map(node => ({ node, index }))
  }
}
