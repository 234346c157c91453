/**
 * Writes the summary that answers a "Why?" question. The summary names the Raft rule behind a decision and the facts
 * that triggered it.
 *
 * @typedef {import('./types.js').Event} Event
 * @typedef {import('./journal.js').Journal} Journal
 * @typedef {import('./causes.js').WhyTarget} WhyTarget
 * @typedef {import('./majorities.js').QuorumTally} QuorumTally
 */
import { findCommitEvent } from './backtrack.js'
import { buildCaption, captionSentence } from './captions.js'
import { commandOf } from './entries.js'
import { eventSentence } from './event-text.js'
import { capitalize, deviationTexts } from './format.js'
import { electionTallies, replicationTallies } from './majorities.js'
import { isForcedConfiguration } from './membership.js'
import { formatList, nodeName, nodeNames } from './names.js'
import { NOTES } from './schema.js'
import { changedValue, linkStatus } from './state.js'
import { FOLLOWER, LEADER } from './types.js'

/**
 * @param {Journal} journal
 * @param {WhyTarget} target
 * @param {number} seq  the sequence number of the event that made `target` true
 * @returns {string} a summary such as "Because N-1 and N-3 (2 of 3) voted for it in term 1 (§5.2)."
 */
export function summarizeCause(journal, target, seq) {
  const e = journal.event(seq)
  const reason =
    explainTarget(journal, target, seq) || ('event' in target || 'role' in target ? findEventRationale(e, journal) : '')
  const [deviation] =
    'term' in target || ('role' in target && changedValue(e, 'role') === FOLLOWER) ? [] : deviationTexts(e)
  if (reason) return `Because ${reason}.${deviation ? ` However, ${deviation}.` : ''}`
  return deviation ? `Because ${deviation}.` : (buildCaption(e, journal)?.text ?? `${eventSentence(e, journal)}.`)
}

/**
 * @param {Journal} journal
 * @param {WhyTarget} target
 * @param {number} seq
 * @returns {string} the reason for `target` as a clause that follows "Because", or '' if no specific reason is
 *   known
 */
function explainTarget(journal, target, seq) {
  if ('commit' in target) return explainCommit(journal, target.index, seq)
  if ('entry' in target) return explainEntry(journal, target.entry, target.index, seq)
  if ('vote' in target) return explainVote(journal, seq)
  if ('role' in target) return explainRole(journal, seq)
  if ('term' in target) return explainTerm(journal, seq)
  return journal.event(seq).why?.some(([name]) => name === 'vote-granted')
    ? explainVote(journal, seq)
    : explainVoteRejection(journal, seq)
}

/**
 * Returns the details needed to explain event `seq`: the event, its message, the names of its node and the sender,
 * and a function that looks up its notes.
 * @param {Journal} journal
 * @param {number} seq
 */
function getEventContext(journal, seq) {
  const e = journal.event(seq)
  const m = e.m ? journal.message(e.m).message : undefined
  /** @param {string} name @returns {any[]|undefined} */
  const note = name => e.why?.find(candidate => candidate[0] === name)?.slice(1)
  return { e, m, note, at: nodeName(e.at ?? 0), from: nodeName(m?.f ?? 0) }
}

/** @param {QuorumTally[]} tallies @returns {string} the nodes that agreed, such as "N-1 and N-3 (2 of 3)" */
const formatSupporters = tallies =>
  formatList(
    tallies.map(({ voters, count, group }) => {
      const yes = voters.filter(voter => voter.status === 'yes').map(voter => voter.id)
      return `${nodeNames(yes.sort((a, b) => a - b))} (${count} of ${voters.length}${group && ` ${group}`})`
    }),
  )

/** @param {Journal} journal @param {number} index @param {number} seq @returns {string} */
function explainCommit(journal, index, seq) {
  const { e, m, at, from } = getEventContext(journal, seq)
  if (m?.y === 'ae' || m?.y === 'is') {
    const source =
      m.y === 'is'
        ? `the snapshot from ${from} covers the entry`
        : `${from}, the leader of term ${m.t}, reported the entry as committed`
    const counted = findLeaderCommit(journal, index, seq)
    const reason = counted && explainLeaderCommit(journal, index, counted)
    return reason ? `${source}. ${capitalize(reason)}` : source
  }
  if (e.k === 'restart')
    return `${at} restarted from a snapshot that covers the entry, and snapshots contain only committed entries (§7)`
  return e.k === 'edit' ? `${at} was edited manually` : explainLeaderCommit(journal, index, seq)
}

/**
 * Follows a commit index back through the messages that carried it.
 * @param {Journal} journal
 * @param {number} index
 * @param {number} seq
 * @returns {number} the event in which a leader committed the entry by counting acknowledgments, or 0 if it is unknown
 */
function findLeaderCommit(journal, index, seq) {
  const { m = 0 } = journal.event(seq)
  const { message, created } = journal.message(m) ?? {}
  if (message?.y !== 'ae' && message?.y !== 'is') return seq
  const before = findCommitEvent(journal, message.f, index, created)
  return before && findLeaderCommit(journal, index, before)
}

/**
 * @param {Journal} journal
 * @param {number} index
 * @param {number} seq
 * @returns {string} a clause that names the majority that stored the entry, or '' if event `seq` is not a leader's
 *   commit
 */
function explainLeaderCommit(journal, index, seq) {
  const { e, note, at } = getEventContext(journal, seq)
  const [commitIndex] = note('committed') ?? []
  if (!commitIndex) return ''
  const tallies = replicationTallies(journal.at(seq).nodes[e.at ?? 0], commitIndex)
  // A leader that is leaving the cluster has already cleared its matchIndex values, so the nodes cannot be named.
  const supporters = tallies.some(({ count, needed }) => count < needed) ? 'a majority' : formatSupporters(tallies)
  const stores = tallies.some(({ needed }) => needed > 1)
    ? `${supporters} ${supporters === 'a majority' ? 'has' : 'have'} stored`
    : `${at}, which is a majority on its own, has stored`
  return commitIndex > index
    ? `${stores} entry ${commitIndex} from the leader’s current term, and committing it also commits all earlier entries (§5.4.2)`
    : `${stores} the entry, and it is from the leader’s current term (§5.4.2)`
}

/**
 * @param {Journal} journal
 * @param {number} node
 * @param {number} index
 * @param {number} seq  the event that added the entry to the node's log or removed it
 * @returns {string}
 */
function explainEntry(journal, node, index, seq) {
  const { e, m, at, from } = getEventContext(journal, seq)
  const leader = `${from}, the leader of term ${m?.t},`
  const log = journal.at(seq).nodes[node].log
  if (m?.y === 'ae' && changedValue(e, 'last') !== undefined)
    return `${leader} has a different entry at that index, and a follower deletes entries that conflict with the leader’s log (§5.3)`
  if (log.lastIndex < index) return ''
  if (log.snapshotIndex >= index)
    return m?.y === 'is'
      ? `the snapshot sent by ${leader} covers the entry (§7)`
      : `${at} applied the entry and then compacted it into a snapshot (§7)`
  if (m?.y === 'ae') return `${leader} replicated the entry to ${at} (§5.3)`
  const entry = log.at(index)
  if (isForcedConfiguration(e)) return `a new configuration was forced on ${at}, outside the protocol`
  if (e.k === 'edit' || !entry) return `${at} was edited manually`
  if (entry.length === 1) return `${at} was elected, and a new leader begins its term by appending a no-op entry (§8)`
  if (!commandOf(entry))
    return `${at} is leading a membership change, and configurations are stored as log entries (§6)`
  return `a client sent the command to ${at}, the leader of term ${entry[0]} (§5.3)`
}

/** @param {Journal} journal @param {number} seq @returns {string} */
function explainVote(journal, seq) {
  const { e, m, at, from, note } = getEventContext(journal, seq)
  if (m?.y !== 'rv') return `${at} started an election, and a candidate always votes for itself (§5.2)`
  const [index, term, ownIndex, ownTerm] = note('vote-granted') ?? []
  const behind = term === ownTerm ? index < ownIndex : term < ownTerm
  const ends =
    index === ownIndex && term === ownTerm
      ? index > 0
        ? `both end at index ${index}, term ${term}`
        : 'both are empty'
      : `${from}’s log ends at index ${index}, term ${term}, and ${at}’s log ends at index ${ownIndex}, term ${ownTerm}`
  return term === undefined || behind || deviationTexts(e).length
    ? `${from} requested its vote in term ${m.t}`
    : `${from} asked first in term ${m.t}, and its log is at least as up to date as ${at}’s: ${ends} (§5.4.1)`
}

/** @param {Journal} journal @param {number} seq @returns {string} */
function explainVoteRejection(journal, seq) {
  const e = journal.event(seq)
  const [name] = e.why?.find(([noteName]) =>
    /^(already-voted|(pre-)?vote-(?!granted|counted|late|old|started|won))/.test(noteName),
  ) ?? ['']
  const [, reason] =
    (name && captionSentence(e, journal).match(/(?:not vote for|vote request from) \S+ because (.*)\.$/)) || []
  if (!reason) return ''
  return NOTES[name].section ? `${reason} (${NOTES[name].section})` : reason
}

/** @param {Journal} journal @param {number} seq @returns {string} */
function explainRole(journal, seq) {
  const { e, m, at, from, note } = getEventContext(journal, seq)
  const newRole = changedValue(e, 'role')
  if (newRole === LEADER) {
    const tallies = electionTallies(journal, seq)
    if (tallies.every(({ needed }) => needed === 1)) return `${at}’s own vote is a majority (§5.2)`
    return `${formatSupporters(tallies)} voted for it in term ${journal.at(seq).nodes[e.at ?? 0].term} (§5.2)`
  }
  if (e.k === 'crash') return 'it crashed'
  if (e.k === 'restart') return 'every node starts as a follower, even after a crash (§5.2)'
  const [higher] = note('higher-term') ?? []
  if (higher)
    return `${from} is in term ${higher}, and any node that sees a higher term than its own becomes a follower (§5.1)`
  if (m?.y === 'ae') return `${from} has already won this term, and a term has at most one leader (§5.2)`
  if (note('election-started')) return 'it started an election and has not yet received votes from a majority (§5.2)'
  return ''
}

/** @param {Journal} journal @param {number} seq @returns {string} */
function explainTerm(journal, seq) {
  const { from, note } = getEventContext(journal, seq)
  const [higher] = note('higher-term') ?? []
  return higher
    ? `${from} is in term ${higher}, and a node adopts any higher term that it sees (§5.1)`
    : 'it started an election, and every election begins a new term (§5.2)'
}

/**
 * Maps each note name to the reason why Raft behaves that way, as a clause that follows "Because". If an event has
 * several notes, the first one listed here is used. {at} is the node's name and {from} is the sender's name.
 * @type {Record<string, string>}
 */
const NOTE_RATIONALES = {
  'transfer-aborted':
    'a leader accepts no commands during a transfer, so the transfer must not last indefinitely (diss. §3.10)',
  'timeout-now': '{at} is transferring leadership, and the target’s log is now up to date (diss. §3.10)',
  'target-behind': 'the target of a leadership transfer needs an up-to-date log to win the election (diss. §3.10)',
  transferring: 'the log must stop growing so that the target of the transfer can catch up (diss. §3.10)',
  'forced-election': 'it was told to start an election without waiting for its election timeout',
  'forced-pre-vote': 'it was told to start an election without waiting for its election timeout',
  'election-started':
    'its election timeout elapsed without a message from a leader, so it assumes that there is none (§5.2)',
  'pre-vote-started':
    'it has not heard from a leader, and a pre-vote avoids disrupting the cluster with an election that it cannot win (diss. §9.6)',
  'already-leader': 'only a node that has lost contact with the leader needs to start an election (§5.2)',
  'quorum-lost': 'a leader that cannot reach a majority cannot commit any entries (diss. §6.2)',
  'quorum-held': 'a leader that can reach a majority can still commit entries (diss. §6.2)',
  'pre-vote-granted': '{from}’s log is at least as up to date as {at}’s (diss. §9.6)',
  'pre-vote-late': 'that pre-vote is already over',
  'vote-late': 'the election that the reply belongs to is already over',
  'vote-counted': '{from} has replied, and a candidate counts replies until it has votes from a majority (§5.2)',
  'joint-votes': 'during joint consensus a candidate needs a majority of both the old and the new voters (§6)',
  'commit-old-term':
    'an entry from an earlier term can still be overwritten, even if a majority has stored it (§5.4.2)',
  'lost-entries': 'an acknowledgment counts only if the follower keeps the entries in stable storage (Figure 2)',
  'log-diverged': 'an acknowledgment counts only if the follower keeps the entries in stable storage (Figure 2)',
  'snapshot-needed':
    'the leader has discarded the entries that the follower needs, and only its snapshot covers them (§7)',
  'chunk-received': 'a snapshot can be too large for one message, so it is sent in chunks (§7)',
  'chunk-out-of-order': 'snapshot chunks must be assembled in order (§7)',
  'chunk-stored': 'a snapshot can be too large for one message, so it is sent in chunks (§7)',
  'catch-up-started': 'a new node could stall commits if it became a voter before catching up (diss. §4.2.1)',
  'catch-up-round': 'a new node could stall commits if it became a voter before catching up (diss. §4.2.1)',
  'catch-up-failed': 'a new node could stall commits if it became a voter before catching up (diss. §4.2.1)',
  'read-lease':
    'a majority has recently acknowledged {at} and will not elect another leader until the lease expires (diss. §6.4.1)',
  'read-confirmed':
    'a majority still acknowledges {at}, so no newer leader had been elected when the read arrived (§8)',
  'read-index-sent':
    'a majority still acknowledges {at}, so no newer leader had been elected when the read arrived (§8)',
  'read-index': 'a read must reflect every entry that was committed before the read arrived (diss. §6.4)',
  'read-follower': '{at} has applied every entry that was committed before the read arrived (diss. §6.4)',
  'read-round': 'a newer leader may have been elected, in which case {at}’s data could be stale (§8)',
  'read-next-round':
    'only heartbeats sent after the read arrived can prove that {at} was still the leader at that time (§8)',
  'read-deferred': 'a new leader does not know which entries are committed until it commits one from its own term (§8)',
  'read-index-requested': 'only the leader knows the latest commit index (diss. §6.4)',
  'duplicate-request': 'a client retries when it gets no response, but its command must take effect only once (§8)',
  'no-leader': 'only the leader accepts commands, and {at} does not know which node that is (§8)',
  redirected: 'only the leader accepts commands (§8)',
  'prev-missing': 'accepting the entries would leave a gap in the log (§5.3)',
  'prev-conflict': 'a follower accepts entries only if its log matches the leader’s at the preceding entry (§5.3)',
  'append-stale-term': 'a node rejects any request from an earlier term than its own (§5.1)',
  'next-index-lowered': 'the leader must find the last entry on which the two logs agree (§5.3)',
  'nothing-committed-yet':
    'uncommitted membership changes from different leaders could create two disjoint majorities (diss. §4.1)',
  'learner-does-not-campaign':
    'a learner only receives the log, and must be promoted before it can lead (diss. §4.2.1)',
  'leader-demoted': 'a leader that is no longer a voter leads only until that change is committed (diss. §4.2.2)',
  'last-voter': 'a cluster needs at least one voter to make decisions (§6)',
  matched: '{from} has replied, and the leader tracks acknowledgments to decide when an entry is committed (§5.3)',
  'already-matched': 'the reply only confirms entries that {from} has acknowledged before',
  'reply-late': 'only a leader processes acknowledgments',
  'already-stored': '{at} already has all the entries in the message',
  'heartbeat-received': 'a heartbeat carries no entries and only shows that the leader is alive (§5.2)',
  heartbeat: 'followers start an election if they do not hear from the leader in time (§5.2)',
  'heartbeat-to': 'followers start an election if they do not hear from the leader in time (§5.2)',
  compacted: 'the log would otherwise grow without bound (§7)',
}

/**
 * Matches the event kinds that come from outside the protocol: from the user, a client, the network or the hardware.
 */
const EXTERNAL_EVENT_KINDS =
  /^(forget|drop|duplicate|delay|release|reorder|crash|restart|wipe|network|clock|pause|resume|edit|configure|arrive|flush|stepdown|transfer|petition)$/

/**
 * @param {Event} e
 * @param {Journal} journal
 * @returns {string} the general Raft rationale for the event, as a clause that follows "Because", or '' if there is none
 */
function findEventRationale(e, journal) {
  const name = Object.keys(NOTE_RATIONALES).find(candidate => e.why?.some(([note]) => note === candidate))
  const { f = 0, o = 0 } = (e.m && journal.message(e.m).message) || {}
  if (name) return NOTE_RATIONALES[name].replaceAll('{at}', nodeName(e.at ?? 0)).replaceAll('{from}', nodeName(f))
  if (e.k === 'start') return 'every node starts as a follower (§5.2)'
  if (e.k === 'lose' || e.k === 'park')
    return linkStatus(journal.at(e.n), f, o)
      ? `the link from ${nodeName(f)} to ${nodeName(o)} is cut`
      : 'the network can lose messages, and Raft is designed to tolerate that'
  if (e.k === 'handle' && !e.why) return `${nodeName(f)} has replied`
  if (e.k === 'ask') return 'clients can send requests at any time'
  return EXTERNAL_EVENT_KINDS.test(e.k) ? 'it was an external event, which Raft does not control but must tolerate' : ''
}
