/**
 * The claims of the sentences that predict what delivering a message would do. Each sentence is computed from the state
 * before a delivery, and its claim is evaluated against the event that the delivery caused.
 */
import { isFaithful } from './sentences.js'

/** @import { Facts } from './facts.js' */

/** @param {Facts} f @param {string} note  the note that gives the reason */
const rejects = (f, note) =>
  f.event.kind === 'handle' && f.has(note) && f.sends(message => message.to === f.message.from && !message.ok)

/** @param {Facts} f */
const accepts = f => f.event.kind === 'handle' && f.sends(message => message.to === f.message.from && message.ok)

/** @param {Facts} f @param {number} first @param {number} [last] */
const carries = (f, first, last = first) =>
  f.message.prevLogIndex + 1 === first && f.message.prevLogIndex + f.message.entries.length === last

/** Reports whether the event wrote exactly these entries. @param {Facts} f @param {number} first @param {number} [last] */
const writes = (f, first, last = first) =>
  accepts(f) && f.after.log.lastIndex === last && f.note('stored')?.[0] === last - first + 1

const ENTRIES = 'entr(?:y|ies) {n}(?:–{n})?'

/** @type {Record<string, import('./sentences.js').Claim>} */
export const PREVIEW_CLAIMS = {
  'It would be lost, because {at} is down': f => f.event.kind === 'lose' && !f.before.up,
  '{at} would reject it, because {at} is already in term {n}': (f, [term]) =>
    rejects(f, f.message.type === 'RequestVote' ? 'vote-stale-term' : 'append-stale-term') && f.before.term === term,
  '{at} would reject it, because it has voted for (?:itself|{node}) in term {n}': (f, [node = f.id, term]) =>
    rejects(f, 'already-voted') && f.before.votedFor === node && f.before.term === term,
  '{at} would reject it, because(, according to the request,)? its log is more up to date than {from}’s': (
    f,
    [quoted],
  ) => rejects(f, 'vote-log-behind') && isFaithful(f, quoted),
  'It asks for a vote in term {n}, which {at} would grant': (f, [term]) =>
    accepts(f) && f.after.votedFor === f.message.from && f.after.term === term,
  '{at} would reject it, because it does not have entry {n}': (f, [index]) =>
    rejects(f, 'prev-missing') && f.before.log.lastIndex < index && f.message.prevLogIndex === index,
  '{at} would reject it, because its entry {n} is from term {n}, not term {n}': (f, [index, own, other]) =>
    rejects(f, 'prev-conflict') &&
    f.message.prevLogIndex === index &&
    f.before.log.term(index) === own &&
    f.message.prevLogTerm === other,
  [`It carries ${ENTRIES}, which {at} already has`]: (f, [first, last]) =>
    carries(f, first, last) && accepts(f) && f.has('already-stored'),
  [`It carries ${ENTRIES}, which {at} would append`]: (f, [first, last]) =>
    carries(f, first, last) && writes(f, first, last) && f.before.log.lastIndex === first - 1,
  [`It carries entries {n}–{n}, of which {at} would append ${ENTRIES}`]: (f, [first, last, from, to]) =>
    carries(f, first, last) && writes(f, from, to) && f.before.log.lastIndex === from - 1,
  [`It carries ${ENTRIES}, which would replace {at}’s ${ENTRIES}`]: (f, [first, last = first, from, to = from]) =>
    carries(f, first, last) &&
    writes(f, from, last) &&
    f.note('conflict')?.[0] === from &&
    f.before.log.lastIndex === to,
}
