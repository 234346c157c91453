// The claims of the phrases that name the field or the rule that decided a step. The rest of such a sentence has its own claim.

import { stores } from '../facts.js'
import { leads } from '../observed-run.js'

/** @import { Facts } from '../facts.js' */
/** @import { Claims } from './reader.js' */

/** @param {Facts} f  A follower installs a snapshot. */
const hadLastIncluded = ({ before, after: { log } }) => stores(before, log.snapshotIndex, log.snapshotTerm)

/** @type {Claims} */
export const DECIDING_CLAIMS = {
  ' in the pre-vote': ({ f }) => f.handles('PreVote'),
  ' \\(the request’s lastLogIndex is {n}\\)': ({ f: { message, before } }, index) =>
    message.lastLogIndex === index && message.lastLogTerm === before.log.lastTerm && index !== before.log.lastIndex,
  ' \\(the request’s lastLogTerm is {n}\\)': ({ f: { message, before } }, term) =>
    message.lastLogTerm === term && term !== before.log.lastTerm,
  ' under leader stickiness': ({ f }) => f.handles('RequestVote') && f.rule('leaderStickiness'),
  ' \\(the request belongs to a (leadership transfer|forced election), so leader stickiness does not apply\\)': (
    { f, run },
    origin,
  ) => {
    const wouldIgnore = f.rule('leaderStickiness') && (leads(f.before) || f.now < f.before.contactUntil)
    if (!wouldIgnore || !f.handles('RequestVote') || !f.message.forced) return false
    const election = run.elections.findLast(
      ({ id, start }) => id === f.message.from && start.event.seq < f.event.seq && start.before.term < f.message.term,
    )
    return election?.start.handles('TimeoutNow') === (origin === 'leadership transfer')
  },
  ' under check quorum': ({ f }) => f.event.kind === 'timeout' && f.rule('checkQuorum'),
  ', including its vote for {node}': ({ f }, id) =>
    f.event.kind === 'crash' && f.before.votedFor === id && f.after.votedFor !== id,
  ', including its vote for itself': ({ f }) =>
    f.event.kind === 'crash' && f.before.votedFor === f.id && f.after.votedFor !== f.id,
  ' \\(the lease ended at {ms}\\)': ({ f }, ms) => f.rule('leaseReads') && f.before.leaseUntil === ms && ms < f.now,
  ' \\(TimeoutNow\\)': ({ f }) => f.sends(message => message.type === 'TimeoutNow'),
  '(?<=entry, {n}) \\(prevLogIndex\\)': ({ f }, index) =>
    f.message.prevLogIndex === index && f.before.log.lastIndex < index,
  '(?<=not term {n}) \\(prevLogTerm\\)': ({ f }, term) =>
    f.message.prevLogTerm === term && f.before.log.term(f.message.prevLogIndex) !== term,
  ' (?:from|according to) the (request|heartbeat)’s leaderCommit': ({ f }, noun) =>
    f.handles('AppendEntries') &&
    f.message.entries.length > 0 === (noun === 'request') &&
    f.message.leaderCommit >= f.after.commitIndex,
  ', because its log matches lastIncludedIndex and lastIncludedTerm': ({ f }) => hadLastIncluded(f),
  ', because no entry matches lastIncludedIndex and lastIncludedTerm': ({ f }) => !hadLastIncluded(f),
  ' takes its commitIndex, {n}, as the read index, and': ({ f, run }, index) => {
    const [, servedAt = index] =
      run.all
        .find(
          g => g.origin.event.seq >= f.event.seq && g.id === f.id && g.note('read-confirmed')?.[0] === f.message.serial,
        )
        ?.note('read-confirmed') ?? []
    return f.handles('ClientRequest') && f.after.commitIndex === index && servedAt === index
  },
  ' \\(a rejection in its term also counts\\)': ({ f }) =>
    f.handles('AppendEntriesReply') && !f.message.ok && f.message.term === f.before.term,
  ' at read index {n}': ({ f }, index) => f.note('read-confirmed')?.[1] === index && f.after.lastApplied >= index,
  ' by its serial number': ({ f }) => f.has('duplicate-request'),
}
