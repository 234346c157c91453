// The claims of the phrases that name the field or the rule that decided a step. The rest of such a sentence has its own claim.

import { stores } from '../facts.js'

/** @import { Facts } from '../facts.js' */
/** @import { Claims } from './reader.js' */

/** @param {Facts} f  A follower installs a snapshot. */
const hadLastIncluded = ({ before, after: { log } }) => stores(before, log.snapshotIndex, log.snapshotTerm)

/** @type {Claims} */
export const DECIDING_CLAIMS = {
  ' in the pre-vote': ({ f }) => f.handles('pv'),
  ' \\(the request’s lastLogIndex is {n}\\)': ({ f: { m, before } }, index) =>
    m.li === index && m.lt === before.log.lastTerm && index !== before.log.lastIndex,
  ' \\(the request’s lastLogTerm is {n}\\)': ({ f: { m, before } }, term) =>
    m.lt === term && term !== before.log.lastTerm,
  ' under leader stickiness': ({ f }) => f.handles('rv') && f.rule('leaderStickiness'),
  ' under check quorum': ({ f }) => f.e.k === 'timeout' && f.rule('checkQuorum'),
  ', including its vote for {node}': ({ f }, id) => f.e.k === 'crash' && f.before.vote === id && f.after.vote !== id,
  ', including its vote for itself': ({ f }) => f.e.k === 'crash' && f.before.vote === f.id && f.after.vote !== f.id,
  ' \\(the lease ended at {ms}\\)': ({ f }, ms) => f.rule('leaseReads') && f.before.lease === ms && ms < f.now,
  ' \\(TimeoutNow\\)': ({ f }) => f.sends(m => m.y === 'tn'),
  '(?<=entry, {n}) \\(prevLogIndex\\)': ({ f }, index) => f.m.pi === index && f.before.log.lastIndex < index,
  '(?<=not term {n}) \\(prevLogTerm\\)': ({ f }, term) => f.m.pt === term && f.before.log.term(f.m.pi) !== term,
  ' (?:from|according to) the (request|heartbeat)’s leaderCommit': ({ f }, noun) =>
    f.handles('ae') && f.m.e.length > 0 === (noun === 'request') && f.m.lc >= f.after.commit,
  ', because its log matches lastIncludedIndex and lastIncludedTerm': ({ f }) => hadLastIncluded(f),
  ', because no entry matches lastIncludedIndex and lastIncludedTerm': ({ f }) => !hadLastIncluded(f),
  ' takes its commitIndex, {n}, as the read index, and': ({ f, run }, index) => {
    const [, servedAt = index] =
      run.all
        .find(g => g.origin.e.n >= f.e.n && g.id === f.id && g.note('read-confirmed')?.[0] === f.m.s)
        ?.note('read-confirmed') ?? []
    return f.handles('cq') && f.after.commit === index && servedAt === index
  },
  ' \\(a rejection in its term also counts\\)': ({ f }) => f.handles('aer') && !f.m.ok && f.m.t === f.before.term,
  ' at read index {n}': ({ f }, index) => f.note('read-confirmed')?.[1] === index && f.after.applied >= index,
  ' by its serial number': ({ f }) => f.has('duplicate-request'),
}
