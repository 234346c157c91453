/**
 * The claim of every note in raft/note.go, as a predicate over the facts of the event that recorded it. A claim also
 * covers the note's caption if that is a fixed string in CAPTION_TEMPLATES.
 *
 * A note states what the node knows. Its claim may therefore rely on the contents of a message, but a note that
 * asserts something about another node must be true of that node.
 *
 * @typedef {(f: Facts, args: number[]) => unknown} Claim  It returns a truthy value if the statement is true.
 */
import { RULES } from '../../static/js/model/schema/schema-rules.js'
import { selectWording } from '../../static/js/model/teaching/hidden.js'
import { NOTES } from '../../static/js/model/schema/schema.js'
import { CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE } from '../../static/js/model/journal/types.js'
import {
  allVoters,
  configurationsIn,
  includes,
  isMajority,
  isQuorum,
  isTally,
  members,
  parseNodes,
  size,
  stores,
} from './facts.js'

/** @import { Facts } from './facts.js' */

/** @type {Claim} */
const startsElection = (f, [term]) =>
  f.after.term === term &&
  term > f.before.term &&
  (f.wins || (f.after.role === CANDIDATE && f.after.granted === 1 << f.id)) &&
  (f.after.vote === f.id || f.rule('keepsOldVote'))

/** @type {Claim} */
const startsPreVote = (f, [term]) =>
  f.has('pre-vote-won') ? f.after.term === term : f.after.role === PRE_CANDIDATE && f.after.term === term - 1

/** @param {Facts} f */
const isToldToCampaign = f => f.e.k === 'timeout' || f.handles('tn')

/** @param {Facts} f @param {string} type @param {boolean} ok @returns {boolean} whether the node sent such a reply */
const replies = (f, type, ok) => f.sends(m => m.y === type && m.o === f.m.f && Boolean(m.ok) === ok)

/** @type {Claim} */
const comparesLogs = (f, args) =>
  String(args) === String([f.m.li, f.m.lt, f.before.log.lastIndex, f.before.log.lastTerm])

/** @param {Facts} f @param {string} type @returns {boolean} whether the node ignored a message of that type */
const ignores = (f, type) => f.handles(type) && f.unchanged && !f.e.new

/** @type {Claim} */
const hasActiveLeader = (f, [leader, until]) =>
  f.before.leader === leader &&
  f.before.contact === until &&
  f.now < until &&
  f.findLastHere(g => g.handles('ae', 'is') && g.m.f === leader)

/** A lease that the node has acknowledged remains valid after the node's rules change. @type {Claim} */
const guardsLease = (f, [until]) =>
  f.before.contact === until &&
  f.now < until &&
  (f.rule('leaseReads') || f.findLastHere(g => g.after.contact === until && g.rule('leaseReads')))

/**
 * Returns the number of the earliest event that can have created the message that `sender` sent. A flush releases
 * messages that were created while the node's disk was busy.
 * @param {Facts} sender @returns {number}
 */
const earliestCreation = sender =>
  sender.e.k === 'flush' ? (sender.findLastHere(g => g !== sender && !g.after.writes)?.e.n ?? 0) : sender.e.n

/**
 * Returns the event in which a peer handled the request that the reply in `f` answers. The peer's disk can delay the
 * reply, so that need not be the event that sent it.
 * @param {Facts} f @param {(request: Facts['m']) => boolean} isEchoed  whether the reply echoes the request's fields
 */
const findRequest = (f, isEchoed) =>
  f.origin.findLastHere(g => g.handles(f.m.y.slice(0, -1)) && g.m.f === f.id && isEchoed(g.m))

/** @type {Claim} */
const countsVotes = (f, counts) => f.handles('rvr', 'pvr') && isTally(f.before, f.votes, counts)

/** @type {Claim} */
const losesQuorum = (f, counts) =>
  f.before.role === LEADER &&
  f.after.role === FOLLOWER &&
  f.configurations.some(c => isTally(c, f.before.active, counts) && !isQuorum(c, f.before.active))

/** @type {Claim} */
const holdsQuorum = (f, counts) =>
  f.after.role === LEADER && isTally(f.after, f.before.active, counts) && isMajority(f.before.active, f.after.voters)

/** @param {Facts} f @param {number} index @param {boolean} [expected] */
const isReplicated = (f, index, expected = true) =>
  f.configurations.some(c => isQuorum(c, f.replicas(index)) === expected)

/** @type {Claim} */
const conflicts = (f, [index, own, leaders]) =>
  f.handles('ae') && own !== leaders && f.before.log.term(index) === own && f.m.e[index - f.m.pi - 1]?.[0] === leaders

/** @param {Facts} f @param {number} peer */
const isRejectedBy = (f, peer) => f.handles('aer', 'isr') && f.m.f === peer && !f.m.ok

/** @type {Claim} */
const resetsMatchIndex = (f, [peer, match]) =>
  isRejectedBy(f, peer) && f.before.match[peer] === match && f.after.match[peer] === 0 && f.m.pi <= match

/** @param {Facts} f @param {number} peer @param {number} next */
const retriesAt = (f, peer, next) => isRejectedBy(f, peer) && f.after.next[peer] === next && f.replicatesTo(peer)

/** @type {Claim} */
const installsSnapshot = (f, [index, term, beyond]) =>
  f.handles('is') &&
  f.m.li === index &&
  f.m.lt === term &&
  f.after.log.snapshotIndex >= index &&
  beyond === Math.max(0, f.before.log.lastIndex - index)

/**
 * Reports whether `peer` has `keys` keys of a snapshot, and is sent the chunk at `offset` of the snapshot through `last`.
 * @param {Facts} f @param {number} peer @param {number} keys @param {number} last @param {number} offset
 */
const answersChunkReply = (f, peer, keys, last, offset) =>
  f.m.f === peer &&
  f.m.os === keys &&
  f.e.new?.some(m => m.y === 'is' && m.o === peer && m.li === last && (m.os ?? 0) === offset)

/** @param {Facts} f @param {number} voters @param {number} oldVoters @param {number} [learners] */
function switchesTo(f, voters, oldVoters, learners) {
  /** @param {import('./facts.js').Configuration} c */
  const matches = c => c.voters === voters && c.oldVoters === oldVoters && (learners ?? c.learners) === c.learners
  if (f.e.why?.filter(([name]) => /^(joint|learners|membership-changed)$/.test(name)).length === 1)
    return matches(f.after)
  // The node passes through several configurations. After a truncation, one of them can be the initial configuration.
  const logged = [...f.before.log.slice(), ...f.m.e].flatMap(configurationsIn)
  return [...f.configurations, ...logged].some(matches) || f.has('log-truncated') || f.handles('is')
}

/** @param {Facts} f */
const rejectsChange = f => f.before.role === LEADER && f.unchanged && f.responds('rejected', f.m.s)

/** @param {Facts} f @param {number} node @param {string} verb */
const rejectsUnknown = (f, node, verb) =>
  rejectsChange(f) && f.m.x === `${verb} N-${node}` && !includes(allVoters(f.before) | f.before.learners, node)

/** @param {Facts} f */
const isChanging = f => f.before.joining || f.before.oldVoters || f.configurationIndex > f.before.commit

/** @type {Claim} */
const stepsDownAsNonvoter = (f, [term]) =>
  f.after.role === FOLLOWER && f.after.term === term && !includes(allVoters(f.after), f.id)

/** @type {Claim} */
const leavesOffice = (f, args) => {
  // Without leaderAppendOnly, a new leader can first delete its latest configuration.
  const index = f.findConfigurationIndex(f.note('log-truncated')?.[0] ?? Infinity)
  return stepsDownAsNonvoter(f, args) && (index || f.before.log.snapshotIndex) <= f.after.commit
}

/** @param {Facts} f @param {number} term */
const hasNoCommitIn = (f, term) => f.before.term === term && f.before.log.term(f.before.commit) !== term

/** @type {Claim} */
const requestsReadIndex = (f, [leader]) => f.after.leader === leader && f.sends(m => m.y === 'ri' && m.o === leader)

/** @param {string} name  the name of a deviation note @returns {Claim} a claim that the rule has the stated setting */
function claimDeviation(name) {
  const rule = RULES.find(candidate => `deviation-${candidate.name}` === name)?.name ?? ''
  return f => selectWording(NOTES[name].text).startsWith(`${rule} is ${f.rule(rule) ? 'on' : 'off'}:`)
}

/**
 * The notes that no run of Raftplay's own implementation can record. The first belongs to other implementations. The
 * others answer inputs that the simulator rejects before they reach a node.
 */
export const UNREACHABLE_NOTES = [
  'free-text',
  'already-follower',
  'heartbeat-not-leader',
  'transfer-not-leader',
  'nothing-to-compact',
  'nothing-to-flush',
]

/** @type {Record<string, Claim>} */
export const NOTE_CLAIMS = {
  // Faults and interventions.
  crashed: f => f.e.k === 'crash' && !f.after.up && f.after.role === FOLLOWER && !f.after.leader,
  restarted: (f, [term, last]) =>
    f.after.up && f.after.role === FOLLOWER && f.after.term === term && f.after.log.lastIndex === last,
  wiped: f => f.e.k === 'wipe' && !f.after.term && !f.after.vote && !f.after.log.lastIndex,
  edited: f => f.e.k === 'edit',
  'configuration-forced': (f, [voters]) => f.e.k === 'edit' && f.configurations.some(c => c.voters === voters),
  'already-follower': f => f.before.role === FOLLOWER && f.unchanged,
  'forced-step-down': (f, [term]) =>
    f.e.k === 'stepdown' && f.before.role !== FOLLOWER && f.after.role === FOLLOWER && f.after.term === term,
  configured: f => f.e.k === 'configure',
  resumed: f => f.before.paused && !f.after.paused,
  // The only free text that Raftplay can vouch for is the one that it records on behalf of another implementation.
  'free-text': f =>
    f.after.foreign &&
    f.responds('retry') &&
    f.e.why?.every(([, text]) => /^cannot complete request \S+ and tells the client to retry$/.test(String(text))),

  // Terms and elections.
  'higher-term': (f, [term, own]) =>
    f.m.t === term &&
    f.before.term === own &&
    own < term &&
    (f.handles('tn') ? f.after.term >= term : f.after.term === term && f.after.role === FOLLOWER),
  'stays-leader': (f, [term, own]) =>
    f.before.term === own && own < term && f.after.term === term && f.before.role === LEADER,
  'not-a-voter': f => !includes(allVoters(f.after), f.id) && !f.e.new?.some(m => m.y === 'rv'),
  'learner-does-not-campaign': f =>
    includes(f.after.learners & ~f.after.oldVoters, f.id) && !f.sends(m => m.y === 'rv'),
  'configuration-outdated': (f, [index]) =>
    f.configurationIndex < index &&
    f.after.log.snapshotIndex < index &&
    !f.e.new?.some(m => m.y === 'rv') &&
    f.findLast(g => g.after.commit >= index),
  'configuration-unknown': f =>
    f.findLastHere(g => g.e.k === 'wipe' || g.has('stored', 'heartbeat-received'))?.e.k === 'wipe',
  'reply-before-wipe': (f, [peer]) => {
    const request = findRequest(f, m => m.in === f.m.in)
    const wipe = f.findLastHere(g => g.e.k === 'wipe')
    const isIgnored = f.m.f === peer && f.after.granted === f.before.granted
    return isIgnored && request && wipe && wipe.e.n > request.origin.e.n
  },
  'pre-vote-old-configuration': (f, [voter]) =>
    f.m.f === voter &&
    f.findLast(g => g.has('membership-changed', 'learners', 'joint', 'membership-unchanged')) &&
    ignores(f, 'pvr') &&
    f.after.granted === f.before.granted,
  'already-leader': f => f.before.role === LEADER && f.after.role === LEADER,
  'pre-vote-started': (f, args) => f.e.k === 'timeout' && startsPreVote(f, args) && !f.e.new?.some(m => m.fd),
  'forced-pre-vote': (f, args) => isToldToCampaign(f) && startsPreVote(f, args),
  'election-started': (f, args) => f.e.k === 'timeout' && startsElection(f, args) && !f.e.new?.some(m => m.fd),
  'forced-election': (f, args) => isToldToCampaign(f) && startsElection(f, args),
  'pre-vote-won': (f, args) =>
    startsElection(f, args) &&
    (isQuorum(f.before, f.handles('pvr') ? f.votes : 1 << f.id) ||
      f.has('deviation-countsVotersOnce', 'deviation-needsBothMajorities')),
  'own-vote-not-counted': f => !includes(allVoters(f.before), f.id) && !f.has('elected'),
  'pre-vote-stale-term': (f, [term, own]) =>
    f.m.t === term && f.before.term === own && term <= own && replies(f, 'pvr', false),
  'pre-vote-leader-active': (f, args) => hasActiveLeader(f, args) && replies(f, 'pvr', false),
  'pre-vote-leader-known': (f, [leader]) => f.before.leader === leader && replies(f, 'pvr', false),
  'pre-vote-to-leader': (f, [term]) => f.after.role === LEADER && f.after.term === term && replies(f, 'pvr', false),
  'pre-vote-lease-guard': (f, args) => guardsLease(f, args) && replies(f, 'pvr', false),
  'pre-vote-log-behind': (f, args) => comparesLogs(f, args) && replies(f, 'pvr', false),
  'pre-vote-granted': (f, args) => comparesLogs(f, args) && replies(f, 'pvr', true),
  'pre-vote-late': (f, [term]) => f.handles('pvr') && f.after.role !== PRE_CANDIDATE && f.after.term === term,
  'pre-vote-old-term': (f, [term, next]) =>
    ignores(f, 'pvr') && f.m.t === term && term !== next && f.after.role === PRE_CANDIDATE && f.after.term + 1 === next,
  'vote-leader-active': (f, args) => hasActiveLeader(f, args) && ignores(f, 'rv'),
  'vote-request-to-leader': (f, [term]) => f.after.role === LEADER && f.after.term === term && ignores(f, 'rv'),
  'vote-lease-guard': (f, args) => guardsLease(f, args) && ignores(f, 'rv'),
  'vote-stale-term': (f, [term, own]) =>
    f.m.t === term && f.after.term === own && term < own && replies(f, 'rvr', false),
  'already-voted': (f, [voted, term]) => f.before.vote === voted && f.after.term === term && replies(f, 'rvr', false),
  'vote-log-behind': (f, args) => comparesLogs(f, args) && replies(f, 'rvr', false),
  'vote-granted': (f, args) => comparesLogs(f, args) && f.after.vote === f.m.f && replies(f, 'rvr', true),
  'vote-late': (f, [term]) => f.handles('rvr') && f.m.t === term && f.after.role !== CANDIDATE && !f.wins,
  'vote-old-term': (f, [term, own]) => ignores(f, 'rvr') && f.m.t === term && f.after.term === own && term < own,
  'vote-counted': countsVotes,
  'joint-votes': countsVotes,
  'votes-miscounted': (f, [counted, ...counts]) => counted > counts[0] && countsVotes(f, counts),
  elected: (f, [term]) => f.wins && f.after.term === term && isQuorum(f.before, f.winningVotes),
  'elected-without-quorum': (f, [term]) => f.wins && f.after.term === term && !isQuorum(f.before, f.winningVotes),
  'quorum-lost': losesQuorum,
  'joint-quorum-lost': losesQuorum,
  'quorum-held': holdsQuorum,
  'joint-quorum-held': holdsQuorum,

  // Replication, at the leader.
  'heartbeat-not-leader': f => !f.leads && !f.e.new,
  heartbeat: (f, [term]) =>
    f.leads && f.after.term === term && members(allVoters(f.after)).every(id => id === f.id || f.replicatesTo(id)),
  'heartbeat-to': (f, [peer, term]) => f.leads && f.after.term === term && f.replicatesTo(peer),
  appended: (f, [index, term]) =>
    f.leads &&
    f.after.term === term &&
    stores(f.after, index, term) &&
    (index > f.before.log.lastIndex || f.has('log-truncated')),
  'entry-queued': (f, [index, peer]) => f.leads && f.after.match[peer] < index - 1,
  'reply-late': (f, [term]) => f.handles('aer', 'isr') && f.m.t === term && f.after.role !== LEADER,
  'reply-old-term': (f, [term, own]) => ignores(f, f.m.y) && f.m.t === term && f.after.term === own && term < own,
  matched: (f, [peer, index]) =>
    f.m.f === peer && f.m.ok && f.matchIndex(peer) === index && f.before.match[peer] < index,
  'match-assumed': (f, [peer, last, acknowledged]) =>
    f.m.f === peer && f.m.mi === acknowledged && f.before.log.lastIndex === last && acknowledged < last,
  'reply-from-earlier-incarnation': (f, [peer]) =>
    f.m.f === peer && f.unchanged && f.after.match[peer] === f.before.match[peer],
  'accepted-before-wipe': (f, [peer]) =>
    f.m.f === peer &&
    f.m.ok &&
    f.unchanged &&
    f.findLast(g => g.e.k === 'wipe' && g.id === peer && g.e.n > f.origin.e.n),
  'request-to-earlier-incarnation': (f, [leader]) => f.m.f === leader && !f.e.log && f.after.commit === f.before.commit,
  'already-matched': (f, [peer, index]) => f.m.f === peer && f.before.match[peer] === index && f.m.mi <= index,
  'next-index-lowered': (f, [peer, next]) => retriesAt(f, peer, next) && next < f.before.next[peer],
  'append-retried': (f, [peer, next]) => retriesAt(f, peer, next),
  'rejection-stale': (f, [peer, next]) =>
    isRejectedBy(f, peer) && f.before.next[peer] === next && f.after.next[peer] === next,
  'rejection-from-removed': (f, [peer]) =>
    isRejectedBy(f, peer) && !((f.before.voters | f.before.oldVoters | f.before.learners) & (1 << peer)),
  'rejected-for-term': (f, [peer, next]) => isRejectedBy(f, peer) && f.m.sl && f.after.next[peer] === next,
  'lost-entries': (f, args) => resetsMatchIndex(f, args) && f.m.li === args[2] && args[2] < args[1],
  'log-diverged': resetsMatchIndex,
  'accepted-before-loss': (f, [peer]) => {
    const request = findRequest(f, m => m.rd === f.m.rd)
    const reset = f.findLastHere(g => (g.note('lost-entries') ?? g.note('log-diverged'))?.[0] === peer)
    const isIgnored = f.m.f === peer && f.after.match[peer] === f.before.match[peer]
    return isIgnored && request && reset && reset.e.n > earliestCreation(request.origin)
  },
  committed: (f, [index]) =>
    f.leads && f.commits(index) && stores(f.after, index, f.after.term) && isReplicated(f, index),
  'commit-old-term': (f, [index, term, own]) =>
    f.before.log.snapshotIndex <= index &&
    stores(f.after, index, term) &&
    f.after.term === own &&
    term !== own &&
    f.before.commit < index &&
    isReplicated(f, index),
  'committed-old-term': (f, [index, term]) =>
    f.commits(index) && stores(f.after, index, term) && term !== f.after.term && isReplicated(f, index),
  'committed-without-quorum': (f, [index]) => f.commits(index) && isReplicated(f, index, false),

  // Replication, at a follower.
  'append-stale-term': (f, [term, own]) => f.m.t === term && f.after.term === own && term < own && f.sends(m => m.sl),
  'append-to-leader': (f, [leader, term]) => f.m.f === leader && f.m.t === term && f.after.role === LEADER && !f.e.new,
  'leader-recognized': (f, [leader, term]) =>
    f.m.f === leader && f.m.t === term && f.after.leader === leader && f.after.role === FOLLOWER,
  'prev-missing': (f, [index, last]) =>
    f.m.pi === index && f.before.log.lastIndex === last && last < index && replies(f, 'aer', false),
  'prev-conflict': (f, [index, own, expected]) =>
    f.m.pi === index &&
    f.m.pt === expected &&
    f.before.log.term(index) === own &&
    own !== expected &&
    replies(f, 'aer', false),
  conflict: (f, args) =>
    conflicts(f, args) && stores(f.after, args[0], args[2]) && f.after.log.lastIndex === f.m.pi + f.m.e.length,
  'conflict-ignored': (f, args) => conflicts(f, args) && stores(f.after, args[0], args[1]),
  'conflict-replaced': (f, args) =>
    conflicts(f, args) && stores(f.after, args[0], args[2]) && f.after.log.lastIndex >= f.before.log.lastIndex,
  'log-truncated': (f, [first, last]) =>
    first <= last && f.before.log.lastIndex === last && first > f.before.log.snapshotIndex && !f.unchanged,
  stored: (f, [count, last]) =>
    f.after.log.lastIndex === last &&
    count <= f.m.e.length &&
    count <= (f.e.log?.length ?? 0) + (f.after.log.snapshotIndex > f.before.log.snapshotIndex ? last : 0),
  'already-stored': (f, [count, last]) =>
    count === f.m.e.length &&
    last === f.m.pi + count &&
    f.m.e.every(([term], k) => f.m.pi + k < f.after.log.snapshotIndex || stores(f.before, f.m.pi + k + 1, term)),
  'heartbeat-received': (f, [leader, index]) =>
    f.m.f === leader &&
    !f.m.e.length &&
    f.m.pi === index &&
    (stores(f.before, index, f.m.pt) || stores(f.after, index, f.m.pt)),
  'heartbeat-unchecked': (f, [leader, index]) =>
    f.m.f === leader && !f.m.e.length && !stores(f.before, index, f.m.pt) && replies(f, 'aer', true),
  'commit-learned': (f, [index, leaders]) =>
    f.commits(index) && f.after.commit === index && f.m.lc === leaders && index <= leaders,

  // Clients and sessions.
  redirected: (f, [leader]) =>
    f.after.role !== LEADER && f.e.new?.some(m => m.st === 'redirect' && m.ld === leader && leader !== f.id),
  'no-leader': f =>
    f.responds('retry') && (!f.after.leader || f.after.leader === f.id || f.handles('is') || f.handles('ae')),
  responded: (f, [request, index]) => f.applies(index) && f.e.new?.some(m => m.y === 'ca' && m.s === request),
  deposed: (f, [request]) =>
    f.leads && f.after.role !== LEADER && (f.responds('retry', request) || f.responds('redirect', request)),
  'duplicate-request': (f, [request]) =>
    f.concerns(request) && (f.after.applied - f.before.applied > 1 || f.before.done.some(([id]) => id === request)),
  registered: (f, [client]) => client >= 16 && f.after.applied > f.before.applied && f.rule('sessions'),
  'session-expired': (f, [client]) => client >= 16 && f.has('registered'),
  'no-session': (f, [request]) =>
    f.concerns(request) &&
    f.rule('sessions') &&
    !f.before.done.some(([id]) => id === request && f.after.applied - f.before.applied === 1),
  'already-acknowledged': (f, [request]) => f.concerns(request) && !f.after.done.some(([id]) => id === request),

  // Snapshots.
  'nothing-to-compact': (f, [applied]) =>
    f.after.applied === applied && f.unchanged && Math.min(applied, f.after.log.lastIndex) <= f.after.log.snapshotIndex,
  compacted: (f, [index, remaining]) =>
    f.before.log.snapshotIndex < index &&
    index <= f.after.log.snapshotIndex &&
    index <= f.after.applied &&
    (index + remaining === f.after.log.lastIndex || index + remaining === f.before.log.lastIndex),
  'compacted-retaining': (f, [index, first]) =>
    f.before.log.snapshotIndex < index &&
    index <= f.after.log.snapshotIndex &&
    index <= f.after.applied &&
    first <= index,
  'retained-entries-sent': (f, [peer, next]) =>
    next <= f.after.log.snapshotIndex && f.sends(m => m.y === 'ae' && m.o === peer && (m.pi ?? 0) === next - 1),
  'snapshot-no-longer-needed': (f, [peer, last]) => f.m.f === peer && f.m.li === last && ignores(f, 'isr'),
  'snapshot-needed': (f, [peer, next, last]) =>
    next <= last &&
    (f.after.match[peer] < next || f.rule('retriesFromLastLog')) &&
    f.e.new?.some(m => m.y === 'is' && m.o === peer && m.li === last),
  'snapshot-old': (f, [last, commit]) => f.m.li === last && f.before.commit === commit && last <= commit,
  'chunk-out-of-order': (f, [offset, wanted]) =>
    f.m.os === offset && offset !== wanted && f.sends(m => m.y === 'isr' && (m.os ?? 0) === wanted),
  'chunk-stored': (f, [keys]) =>
    f.handles('is') && !f.m.dn && keys > f.m.os && f.sends(m => m.y === 'isr' && m.os === keys),
  'snapshot-skipped': (f, [index, own, term]) =>
    f.m.li === index && f.m.lt === term && f.before.log.term(index) === own && own !== term,
  'snapshot-log-kept': (f, args) => installsSnapshot(f, args) && f.after.log.lastIndex === f.before.log.lastIndex,
  'snapshot-log-discarded': (f, args) => installsSnapshot(f, args) && f.after.log.lastIndex === args[0],
  'chunk-old': (f, [peer]) => f.m.f === peer && !f.m.ok && ignores(f, 'isr'),
  'chunk-received': (f, [peer, keys]) => answersChunkReply(f, peer, keys, f.m.li, keys),
  'snapshot-restarted': (f, [peer, keys, last]) => last !== f.m.li && answersChunkReply(f, peer, keys, last, 0),

  // Membership changes.
  'membership-changed': (f, [voters]) => switchesTo(f, voters, 0, 0),
  learners: (f, [voters, learners]) => switchesTo(f, voters, 0, learners),
  joint: (f, [oldVoters, voters]) => switchesTo(f, voters, oldVoters),
  'last-voter': f => f.unchanged && size(f.before.voters) <= 1,
  'membership-unchanged': (f, [voters]) => f.before.voters === voters && f.has('appended'),
  'duplicate-change': (f, [request]) => f.m.s === request && isChanging(f) && ignores(f, 'cq'),
  'change-in-progress': f => rejectsChange(f) && isChanging(f),
  'nothing-committed-yet': (f, [term]) => hasNoCommitIn(f, term) && f.responds('retry', f.m.s),
  'one-node-at-a-time': f =>
    rejectsChange(f) && size(parseNodes(f.m.x?.split(' learners ')[0] ?? '') ^ f.before.voters) > 1,
  'not-a-learner': (f, [node]) => rejectsUnknown(f, node, 'promote'),
  'not-demotable': (f, [node]) => rejectsUnknown(f, node, 'demote'),
  'already-voter': (f, [node]) => rejectsChange(f) && includes(allVoters(f.before), node),
  'catch-up-started': (f, [nodes, index]) =>
    f.after.joining === nodes &&
    !(nodes & f.after.voters) &&
    f.after.log.lastIndex === index &&
    members(nodes).every(id => f.replicatesTo(id)),
  'caught-up': (f, [nodes]) =>
    f.before.joining === nodes &&
    f.has('appended') &&
    members(nodes).every(id => f.matchIndex(id) > 0 || !f.before.log.lastIndex),
  'catch-up-round': (f, [round, index]) => round > 1 && f.after.joining && f.before.log.lastIndex === index,
  'catch-up-failed': (f, [nodes]) => f.before.joining === nodes && !f.after.joining && !(nodes & f.after.voters),
  removed: f => [f.after, ...f.origin.configurations].some(c => !includes(allVoters(c) | c.learners, f.id)),
  'joint-committed': (f, [voters]) =>
    f.leads &&
    f.has('appended') &&
    (f.has('log-truncated') ||
      (f.configurations.some(c => c.oldVoters && c.voters === voters) && f.configurationIndex <= f.after.commit)),
  'removal-sent': (f, [peer]) => !includes(allVoters(f.after) | f.after.learners, peer) && f.replicatesTo(peer),
  'demotion-sent': (f, [peer]) => f.configurations.some(c => includes(c.learners, peer)) && f.replicatesTo(peer),
  'leader-removed': (f, args) => leavesOffice(f, args) && !includes(f.after.learners, f.id),
  'removed-by-snapshot': (f, args) =>
    stepsDownAsNonvoter(f, args) &&
    f.configurationIndex <= f.after.log.snapshotIndex &&
    f.after.log.snapshotIndex > f.after.commit,
  'leader-demoted': (f, args) => leavesOffice(f, args) && includes(f.after.learners, f.id),

  // Leadership transfer.
  'transfer-not-leader': f => !f.leads && f.unchanged,
  'transfer-started': (f, [target]) => f.leads && f.after.target === target,
  'target-behind': (f, [target, match, last]) =>
    f.after.match[target] === match && f.after.log.lastIndex === last && match < last && f.replicatesTo(target),
  'timeout-now': (f, [target]) => f.leads && f.sends(m => m.y === 'tn' && m.o === target),
  'transfer-superseded': (f, [target]) => f.before.target === target && f.after.target !== target,
  'transfer-target-removed': (f, [target]) =>
    f.before.target === target && !f.after.target && !includes(f.after.voters, target),
  'transfer-aborted': (f, [target]) =>
    f.e.k === 'timeout' && f.before.role === LEADER && f.before.target === target && !f.after.target,
  'timeout-now-old': (f, [term, own]) => ignores(f, 'tn') && f.m.t === term && f.after.term === own && term < own,
  transferring: (f, [target]) => f.after.target === target && f.responds('retry', f.m.s),

  // Reads.
  'read-index-requested': requestsReadIndex,
  'read-index-resent': (f, args) =>
    requestsReadIndex(f, args) && f.findLastHere(g => g !== f && g.has('read-index-requested')),
  'read-index-duplicate': (f, [request, peer]) =>
    ignores(f, 'ri') && f.findLastHere(g => g !== f && g.handles('ri') && g.m.s === request && g.m.f === peer),
  'read-expired': (f, [request]) => f.e.k === 'timeout' && f.responds('retry', request),
  'read-deferred': (f, [request, term]) =>
    f.m.s === request && f.leads && (hasNoCommitIn(f, term) || f.has('stays-leader')) && !f.responds('result', request),
  'read-index-not-leader': f => f.after.role !== LEADER && replies(f, 'rir', false),
  'read-not-pending': (f, [request]) => f.handles('rir') && f.m.s === request && !f.responds('result', request),
  'read-index': (f, [request, index, applied]) =>
    f.m.s === request && f.m.ok && f.m.li === index && f.after.applied === applied,
  'read-index-sent': (f, [peer, index]) =>
    f.leads && index <= f.after.commit && f.sends(m => m.y === 'rir' && m.o === peer && (m.li ?? 0) === index),
  'read-round': (f, [round]) =>
    f.leads &&
    members(allVoters(f.after)).every(
      id => id === f.id || f.sends(m => m.o === id && (m.cf === round || m.y === 'is')),
    ),
  'read-next-round': (f, [request]) => f.leads && f.m.s === request && !f.responds('result', request),
  'read-follower': (f, [request, index]) =>
    f.serves(request, index) && f.findLastHere(g => g.handles('rir') && g.m.s === request && g.m.li === index),
  'read-confirmed': (f, [request, index]) => f.serves(request, index) && f.isConfirmed(request),
  'read-lease': (f, [request, index, until]) =>
    f.serves(request, index) && f.now < until && (f.before.lease === until || f.after.lease === until),
  'read-unconfirmed': (f, [request, index]) => f.serves(request, index) && !f.rule('confirmsReads'),
  'lease-bound': (f, [ms]) => f.e.k === 'configure' && f.rule('leaseReads') && f.after.lease <= f.now + ms,

  // Disks.
  'awaiting-flush': (f, [held]) => held > 0 && f.after.writes > 0,
  'nothing-to-flush': f => !f.before.writes,
  flushed: (f, [pending]) =>
    f.e.k === 'flush' && pending <= f.before.writes && pending <= f.after.writes && f.after.writes <= pending + 1,
  'flushed-out-of-order': (f, [earlier]) => earlier > 0 && f.after.writes > earlier,
  'writes-lost': (f, [lost]) => f.e.k === 'crash' && lost > 0 && lost <= f.before.writes && !f.after.writes,

  // The raftengine library.
  'join-requested': (f, [leader]) => f.sends(m => m.y === 'cs' && m.o === leader && !m.dn),
  'leave-requested': (f, [leader]) => f.sends(m => m.y === 'cs' && m.o === leader && m.dn),
  'membership-not-leader': f => !f.leads && replies(f, 'csr', false),
  'membership-ignored': (f, [peer]) => f.m.f === peer && ignores(f, 'cs'),
  'membership-granted': (f, [leader]) => f.handles('csr') && f.m.f === leader && f.m.ok,
  'membership-rejected': (f, [leader]) => f.handles('csr') && f.m.f === leader && !f.m.ok,
  'vote-not-follower': (f, [term]) => f.after.role !== FOLLOWER && f.after.term === term && replies(f, 'rvr', false),
  'duplicate-append': (f, [index]) =>
    index === f.m.pi + 1 && stores(f.before, index, f.m.e[0][0]) && !f.e.log && f.after.commit === f.before.commit,
  'progress-kept': f => f.wins && f.findLastHere(g => g !== f && g.wins),
  'entry-retried': (f, [peer, first, next]) => next === first + 1 && retriesAt(f, peer, next),
  'match-index-lowered': (f, [peer, index]) => f.m.f === peer && f.m.mi === index && index < f.before.match[peer],
  'loading-timed-out': (f, [peer]) => f.e.k === 'timeout' && includes(f.before.joining, peer) && !f.after.joining,
  'ignored-after-shutdown': f => ignores(f, f.m.y) && f.findLastHere(g => g.has('stops')),
  stops: f => !f.after.electionDue && !f.after.heartbeatDue,
  'timeout-now-mismatch': (f, args) =>
    comparesLogs(f, args) && (args[0] !== args[2] || args[1] !== args[3]) && !f.e.new?.some(m => m.y === 'tnr'),
  'target-replied': (f, [target]) => f.handles('tnr') && f.m.f === target,
  'snapshot-rejected': (f, [term, own]) =>
    f.m.t === term && f.after.term === own && (term !== own || f.after.role !== FOLLOWER),

  ...Object.fromEntries(
    Object.keys(NOTES)
      .filter(name => NOTES[name].deviates)
      .map(name => [name, claimDeviation(name)]),
  ),
}
