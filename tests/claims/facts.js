/**
 * The facts against which claims are evaluated. They come only from the journal's events and states. This module must
 * not use the code that builds explanations, such as majorities.js, because a mistake there would confirm itself.
 *
 * @typedef {{voters: number, oldVoters: number, learners: number}} Configuration  Sets of nodes are bitsets.
 */
import { applyEvent, newState } from '../../static/js/model/journal/state.js'
import { CANDIDATE, LEADER } from '../../static/js/model/journal/types.js'

/** @import { Message } from '../../static/js/model/schema/schema.js' */
/** @import { Event, NodeState } from '../../static/js/model/journal/types.js' */

/** @param {number} set @param {number} id */
export const includes = (set, id) => id < 16 && (set & (1 << id)) !== 0

/** @param {number} set @returns {number[]} */
export function members(set) {
  const ids = []
  for (let id = 1; 1 << id <= set; id++) if (includes(set, id)) ids.push(id)
  return ids
}

/** @param {number} set */
export const size = set => members(set).length

/** @param {string} text  text that names nodes, such as "N-1 and N-3" */
export const parseNodes = text => [...text.matchAll(/N-(\d+)/g)].reduce((set, [, id]) => set | (1 << Number(id)), 0)

/** @param {Configuration} c */
export const allVoters = c => c.voters | c.oldVoters

/** @param {number} set @param {number} of */
export const isMajority = (set, of) => 2 * size(set & of) > size(of)

/** @param {Configuration} c @param {number} set */
export const isQuorum = (c, set) => isMajority(set, c.voters) && (!c.oldVoters || isMajority(set, c.oldVoters))

/**
 * @param {Configuration} c
 * @param {number} set
 * @param {number[]} counts  [k, n] for "k of n voters", preceded by the same pair for the old voters if `c` is joint
 */
export const isTally = (c, set, counts) =>
  String((c.oldVoters ? [c.oldVoters, c.voters] : [c.voters]).flatMap(of => [size(set & of), size(of)])) ===
  String(counts)

/** Reports whether the node has the entry, or a snapshot beyond it. @param {NodeState} node @param {number} index @param {number} term */
export const stores = ({ log }, index, term) =>
  index < log.snapshotIndex || (index <= log.lastIndex && log.term(index) === term)

/** @param {import('../../static/js/model/journal/types.js').Entry|undefined} entry @returns {Configuration[]} zero or one */
export function configurationsIn(entry) {
  if (entry?.kind !== 'members') return []
  const [all, learners = ''] = String(entry.command).split(' learners ')
  const [voters, old = ''] = all.split(' + ').reverse()
  return [{ voters: parseNodes(voters), oldVoters: parseNodes(old), learners: parseNodes(learners) }]
}

/** The facts about one event. */
export class Facts {
  /**
   * @param {Event} event
   * @param {Facts[]} run  the facts about all events of the run, indexed by sequence number minus 1
   * @param {NodeState[]} previous  the nodes before the event
   * @param {NodeState[]} nodes  the nodes after the event
   * @param {Uint8Array} links  the links after the event
   * @param {Record<string, boolean>} rules  the cluster-wide rules
   * @param {{message: Message, origin: Facts}} [subject]  the event's message and the event that created it
   */
  constructor(event, run, previous, nodes, links, rules, subject) {
    this.event = event
    this.run = run
    this.nodes = nodes
    this.links = links
    this.rules = rules
    this.id = event.node ?? 0
    this.now = event.time ?? 0
    /** The event's node. For an event at a client or for the whole cluster, it is an empty placeholder. */
    this.before = previous[this.id] ?? nodes[0]
    this.after = nodes[this.id] ?? nodes[0]
    /** The event's message with its omitted numbers filled in, or an empty message if there is none. */
    this.message = {
      type: '',
      from: 0,
      to: 0,
      term: 0,
      lastLogIndex: 0,
      lastLogTerm: 0,
      prevLogIndex: 0,
      prevLogTerm: 0,
      leaderCommit: 0,
      matchIndex: 0,
      offset: 0,
      entries: [],
      ...subject?.message,
    }
    /** The event that created the message, or this event if there is no message. @type {Facts} */
    this.origin = subject?.origin ?? this
  }

  /** @param {string} name @returns {number[]|undefined} the arguments of the event's first note with that name */
  note(name) {
    const note = this.event.notes?.find(candidate => candidate[0] === name)
    return note?.slice(1).map(Number)
  }

  /** @param {...string} names @returns {boolean} whether the event has one of the notes */
  has(...names) {
    return this.event.notes?.some(([name]) => names.includes(name)) ?? false
  }

  /** @param {string} name @returns {boolean} whether the rule is on at the event's node */
  rule(name) {
    const override = this.after.overrides.split(', ').find(part => part.startsWith(`${name} `))
    return override ? override.endsWith(' on') : this.rules[name]
  }

  /** @param {...string} types @returns {boolean} whether the node handled a message of one of the types */
  handles(...types) {
    return this.event.kind === 'handle' && types.includes(this.message.type)
  }

  /** Reports whether the node sent a matching message, or may be holding one for its disk. @param {(message: Message) => unknown} matches */
  sends(matches) {
    return (this.event.newMessages ?? []).some(matches) || this.has('awaiting-flush')
  }

  /** @param {string} status @param {number} [request] @returns {boolean} whether the node sent such a response */
  responds(status, request) {
    return (
      this.event.newMessages?.some(
        message =>
          message.type === 'ClientReply' && message.status === status && (!request || message.serial === request),
      ) ?? false
    )
  }

  /** @param {number} to @returns {boolean} whether the node sent entries, a heartbeat or a snapshot to node `to` */
  replicatesTo(to) {
    return this.sends(
      message => message.to === to && (message.type === 'AppendEntries' || message.type === 'InstallSnapshot'),
    )
  }

  /** @param {(f: Facts) => unknown} matches @returns {Facts|undefined} the latest matching event up to this one */
  findLast(matches) {
    for (let i = this.event.seq - 1; i >= 0; i--) if (matches(this.run[i])) return this.run[i]
    return undefined
  }

  /** @param {(f: Facts) => unknown} matches @returns {Facts|undefined} like findLast, but only at this event's node */
  findLastHere(matches) {
    return this.findLast(f => f.id === this.id && matches(f))
  }

  /** Whether the node was the leader at some point in the event. It can win and step down in the same event. */
  get leads() {
    return this.before.role === LEADER || this.wins
  }

  /** Whether the node won an election in the event. */
  get wins() {
    const namesItself = this.after.leader === this.id && this.before.leader !== this.id
    // A flush can release the requests of an earlier term.
    const isNew = (/** @type {Message} */ message) =>
      this.event.kind !== 'flush' || (this.before.role === CANDIDATE && message.term === this.before.term)
    // The network creates a duplicate, although the event is recorded at a node.
    const replicates =
      this.event.kind !== 'duplicate' &&
      this.event.newMessages?.some(message => message.type === 'AppendEntries' && isNew(message))
    // TimeoutNow can make a stale leader step down and campaign in the same event.
    const hasCampaigned = this.handles('TimeoutNow') && this.after.term > Math.max(this.before.term, this.message.term)
    const wasChallenger = this.before.role !== LEADER || hasCampaigned
    // The winner can step down again before it has sent a request. In these events, only a winner appends an entry.
    const isElectionEvent =
      this.handles('RequestVoteReply', 'PreVoteReply', 'TimeoutNow') ||
      this.event.kind === 'timeout' ||
      this.event.kind === 'flush'
    const appends = isElectionEvent && Boolean(this.event.entries)
    return wasChallenger && Boolean(this.after.role === LEADER || namesItself || replicates || appends)
  }

  /** The latest event in which the node cast or cleared its vote, or fell back on the vote on its disk. */
  get lastVote() {
    return this.findLastHere(g => {
      const { before, after, event } = g
      const campaigns = after.votedFor === g.id && g.has('election-started', 'forced-election', 'pre-vote-won')
      const renews = before.term !== after.term && (campaigns || g.has('vote-granted') || event.kind === 'crash')
      return renews || before.votedFor !== after.votedFor
    })
  }

  /** Whether the node's vote is from an earlier term than its current one. */
  get hasOldVote() {
    return (this.lastVote?.after.term ?? this.after.term) !== this.after.term
  }

  /** Whether the event lost its message as it was sent, or because the links changed. */
  get isLostByNetwork() {
    const { kind, seq, messageId, causeSeq = seq } = this.event
    const previous = this.run[seq - 2].event
    return (
      kind === 'lose' &&
      Boolean((previous.kind === 'send' && previous.messageId === messageId) || this.run[causeSeq - 1].event.links)
    )
  }

  /** Whether the event left the node's term, vote, role, log and commit index unchanged. */
  get unchanged() {
    return (
      !this.event.entries &&
      !this.event.changes?.some(([field]) =>
        /^(term|votedFor|role|logTruncatedTo|snapshotIndex|commitIndex)$/.test(field),
      )
    )
  }

  /** The configurations that the node may have used during the event. @returns {Configuration[]} */
  get configurations() {
    const { log, snapshotVoters: voters, snapshotOldVoters: oldVoters, snapshotLearners: learners } = this.before
    // An override of this rule takes effect in the node's next event that considers its configuration.
    const override = this.findLastHere(
      g => g.event.kind === 'configure' && (g.before.overrides + g.after.overrides).includes('appliesConfigOnAppend'),
    )
    const mayGoBack = this.has('log-truncated') || override
    const first = log.snapshotIndex > 0 ? { voters, oldVoters, learners } : this.run[0].after
    const earlier = mayGoBack ? [first, ...log.slice().flatMap(configurationsIn)] : []
    const applied = this.rule('appliesConfigOnAppend')
      ? []
      : log.slice(this.before.lastApplied + 1, this.after.lastApplied).flatMap(configurationsIn)
    return [this.before, ...earlier, ...applied, ...(this.event.entries ?? []).flatMap(configurationsIn), this.after]
  }

  /** The index of the latest configuration entry in the node's log before the event, or 0 if there is none. */
  get configurationIndex() {
    return this.findConfigurationIndex(Infinity)
  }

  /** @param {number} end @returns {number} like configurationIndex, but only among the entries before index `end` */
  findConfigurationIndex(end) {
    const { log } = this.before
    for (let i = Math.min(log.lastIndex, end - 1); i > log.snapshotIndex; i--)
      if (log.at(i)?.kind === 'members') return i
    return 0
  }

  /** The votes or pre-votes that a candidate has after handling this event's message, including its own. */
  get votes() {
    return this.before.granted | (this.message.ok ? 1 << this.message.from : 0)
  }

  /** The votes with which the node won its election in this event. */
  get winningVotes() {
    return this.after.term > this.before.term ? 1 << this.id : this.votes
  }

  /** @param {number} peer @returns {number} the leader's matchIndex, even if the event went on to reset it */
  matchIndex(peer) {
    if (this.message.from === peer && this.has('match-assumed')) return this.before.log.lastIndex
    if (this.message.from === peer && this.has('matched', 'match-index-lowered')) return this.message.matchIndex
    return Math.max(this.before.matchIndex[peer], this.after.matchIndex[peer])
  }

  /** @param {number} index @returns {number} the nodes that the leader has recorded as having the entry on disk */
  replicas(index) {
    const own = this.after.unflushedWrites ? this.after.diskLastIndex : this.after.log.lastIndex
    return this.nodes.reduce(
      (set, { id }) => (id && (id === this.id ? own : this.matchIndex(id)) >= index ? set | (1 << id) : set),
      0,
    )
  }

  /** @param {number} index @returns {boolean} whether the node's commit index reached `index` in the event */
  commits(index) {
    return this.before.commitIndex < index && index <= this.after.commitIndex
  }

  /** @param {number} index @returns {boolean} whether the node applied the entry in the event */
  applies(index) {
    return this.before.lastApplied < index && index <= this.after.lastApplied
  }

  /** @param {number} request @returns {boolean} whether the event handled or may have applied the client request */
  concerns(request) {
    if (this.message.serial === request) return true
    for (let i = this.before.lastApplied + 1; i <= this.after.lastApplied; i++) {
      const entry = this.after.log.at(i) ?? this.before.log.at(i)
      if (!entry || entry.serial === request) return true
    }
    return false
  }

  /** @param {number} request @returns {boolean} whether the node served the read, having applied `index` @param {number} index */
  serves(request, index) {
    return this.responds('result', request) && this.after.lastApplied >= index
  }

  /** @param {number} request @returns {boolean} whether a quorum has replied to this leader since the read arrived */
  isConfirmed(request) {
    let heard = 1 << this.id
    for (let i = this.event.seq - 1; i >= 0; i--) {
      const f = this.run[i]
      if (f.id !== this.id) continue
      if (f.handles('AppendEntriesReply')) heard |= 1 << f.message.from
      const enough = (/** @type {Configuration} */ c) =>
        isQuorum(this.rule('needsBothMajorities') ? c : { ...c, oldVoters: 0 }, heard)
      if (f.handles('ClientRequest') && f.message.serial === request && this.configurations.some(enough)) return true
    }
    return false
  }

  /**
   * Reports whether all running voters have voted in a term, for different candidates, and nobody has a majority of all the
   * votes that were ever cast in it. Some candidate must be electable without rivals, both after the last vote and now.
   * @param {number} term
   */
  isSplitVote(term) {
    const steps = this.run.slice(0, this.event.seq).filter(({ after }) => after.id && after.term === term)
    if (steps.some(({ after }) => after.role === LEADER)) return false
    const candidates = [...new Set(steps.map(({ after }) => after.votedFor))].filter(Boolean).map(id => {
      const ballots = steps.filter(({ after }) => after.votedFor === id)
      return { configuration: ballots[0].nodes[id], votes: ballots.reduce((set, f) => set | (1 << f.id), 0) }
    })
    if (candidates.some(({ configuration, votes }) => isQuorum(configuration, votes))) return false
    const running = this.nodes.filter(
      ({ id, up }) => up && candidates.some(c => includes(allVoters(c.configuration), id)),
    )
    const mayShowOldVote = running.some(({ id, role, votedFor }) => role === CANDIDATE && votedFor !== id)
    if (mayShowOldVote) return false
    const hasCampaigned = (/** @type {number} */ id) => steps.some(f => f.id === id && f.after.role === CANDIDATE)
    if (!running.every(({ votedFor }) => hasCampaigned(votedFor))) return false
    if (!running.every(node => node.term === term && node.votedFor)) return false
    if (running.every(({ votedFor }) => votedFor === running[0].votedFor)) return false

    const votes = steps.filter(
      f => f.after.votedFor && f === steps.find(g => g.id === f.id && g.after.votedFor === f.after.votedFor),
    )
    const lastVote = votes[votes.length - 1]
    const lost = this.run
      .slice(0, lastVote.event.seq)
      .filter(f => f.event.kind === 'lose' && f.message.type === 'RequestVote' && f.message.term === term)
      .map(f => f.message)
    return votes.some(({ after }) => [lastVote, this].every(f => f.isElectable(after.votedFor, lost)))
  }

  /**
   * Reports whether a node is connected to a quorum of running nodes whose logs are not ahead of its own.
   * @param {number} id
   * @param {{from: number, to: number}[]} lost  messages whose sender and receiver do not count as connected
   */
  isElectable(id, lost) {
    const own = this.nodes[id].log
    const voters = this.nodes
      .filter(({ up, paused }) => up && !paused)
      .filter(peer => !this.links[16 * id + peer.id] && !this.links[16 * peer.id + id])
      .filter(peer => lost.every(({ from, to }) => ((1 << from) | (1 << to)) !== ((1 << id) | (1 << peer.id))))
      .filter(({ log }) => (log.lastTerm - own.lastTerm || log.lastIndex - own.lastIndex) <= 0)
      .reduce((set, peer) => set | (1 << peer.id), 0)
    return includes(voters, id) && isQuorum(this.nodes[id], voters)
  }

  /** Whether the user fired the election timer although its timeout had demonstrably not elapsed. */
  get firedEarly() {
    const { electionDue, contactUntil } = this.before
    return this.event.kind === 'timeout' && (electionDue ? this.now < electionDue : this.now < contactUntil)
  }
}

/**
 * @param {number} nodeCount  the initial number of nodes
 * @param {Record<string, boolean>} rules
 * @param {Event[]} events
 * @returns {Facts[]} the facts about each event
 */
export function collectFacts(nodeCount, rules, events) {
  /** @param {NodeState} node */
  const copy = node => ({
    ...node,
    nextIndex: node.nextIndex.slice(),
    matchIndex: node.matchIndex.slice(),
    log: node.log.clone(),
  })
  const state = newState(nodeCount)
  /** @type {Facts[]} */
  const run = []
  /** @type {{message: Message, origin: Facts}[]} */
  const messages = []
  let nodes = state.nodes.map(copy)
  let links = state.links.slice()
  for (const event of events) {
    applyEvent(state, event)
    const previous = nodes
    const { node = 0, messageId = 0 } = event
    if (
      state.nodes[node] &&
      event.kind !== 'send' &&
      (event.changes || event.entries || event.responseWrites || event.kind === 'configure')
    ) {
      nodes = nodes.slice()
      nodes[node] = copy(state.nodes[node])
    }
    if (event.links) links = state.links.slice()
    const facts = new Facts(event, run, previous, nodes, links, rules, messages[messageId])
    run.push(facts)
    for (const message of event.newMessages ?? [])
      messages[message.id] = { message, origin: messages[message.duplicateOf ?? 0]?.origin ?? facts }
  }
  return run
}
