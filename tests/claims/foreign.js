/**
 * The claims of the sentences in runs of other Raft implementations. The patterns have the same form as those in
 * sentences.js, and take precedence over them in such a run.
 */
import { MESSAGES, ROLES } from '../../static/js/model/schema/schema.js'
import { LEADER, isClient } from '../../static/js/model/journal/types.js'
import { parseNodes } from './facts.js'

/** @import { Message } from '../../static/js/model/schema/schema.js' */
/** @import { Facts } from './facts.js' */
/** @import { Claim } from './sentences.js' */

/** The bits of raft.StateParts. */
const [ROLE, TERM, VOTE, COMMIT, LOG] = [1, 2, 4, 16, 32]

/**
 * The pattern, the part of the state and the claim of each change that a node can be said to make. A pattern starts
 * with its verb, which the caption conjugates.
 * @type {[pattern: string, part: number, claim: (f: Facts, values: string[]) => unknown][]}
 */
const CHANGES = [
  ['move to term (\\d+)', TERM, (f, [term]) => f.after.term === Number(term) && f.before.term !== f.after.term],
  ['become the leader', ROLE, f => f.after.role === LEADER && f.before.role !== LEADER],
  ['become a (\\S+)', ROLE, (f, [role]) => ROLES[f.after.role].name === role && f.before.role !== f.after.role],
  [
    'vote for (?:itself|N-(\\d+))',
    VOTE,
    (f, [id]) => f.after.votedFor === Number(id ?? f.id) && f.before.votedFor !== f.after.votedFor,
  ],
  [
    'store a snapshot through entry (\\d+)',
    LOG,
    ({ before, after }, [index]) =>
      after.log.snapshotIndex === Number(index) && before.log.snapshotIndex !== Number(index),
  ],
  ['delete its entries after index (\\d+)', LOG, (f, [index]) => f.before.log.lastIndex > Number(index)],
  [
    'append entr(?:y|ies) (\\d+)(?: to (\\d+))?',
    LOG,
    (f, [first, last = first]) =>
      f.after.log.lastIndex === Number(last) && f.event.entries?.length === Number(last) - Number(first) + 1,
  ],
  [
    'commit through entry (\\d+)',
    COMMIT,
    (f, [index]) =>
      f.after.commitIndex === Number(index) &&
      f.commits(f.after.commitIndex) &&
      [f.before.role, f.after.role].includes(LEADER),
  ],
  [
    'learn that its log is committed through entry (\\d+)',
    COMMIT,
    (f, [index]) => f.after.commitIndex === Number(index) && f.commits(f.after.commitIndex) && f.after.role !== LEADER,
  ],
]

/** @param {Message} message @param {string} name */
const hasName = (message, name) => name === (message.foreignName ?? MESSAGES[message.type].name)

/** @param {Facts} f @param {string} phrase  one item of the list of effects, such as "votes for itself" */
function isEffect(f, phrase) {
  const created = f.event.newMessages ?? []
  if (phrase === 'responds to a client') return created.some(message => isClient(message.to))
  const [, applied] = /^applies its log through entry (\d+)$/.exec(phrase) ?? []
  if (applied) return f.after.lastApplied === Number(applied) && f.before.lastApplied !== f.after.lastApplied
  const [, name, receivers] = /^sends (.+) to (N-.+)$/.exec(phrase) ?? []
  if (name)
    return (
      created.reduce((set, message) => (hasName(message, name) ? set | (1 << message.to) : set), 0) ===
      parseNodes(receivers)
    )
  const infinitive = phrase.replace(/s /, ' ')
  return CHANGES.some(([pattern, part, claim]) => {
    const match = new RegExp(`^${pattern}$`).exec(infinitive)
    // A node whose role is unknown has reported that it is not the leader.
    const unknown = f.after.unknown | (f.before.unknown & ~ROLE)
    return match && !(unknown & part) && claim(f, match.slice(1))
  })
}

/** @type {Record<string, Claim>} */
export const FOREIGN_CLAIMS = {
  '(?:the node starts|all \\d+ nodes start)': f => f.event.kind === 'start',
  '{at} handles {any} from {from}': f => f.event.kind === 'handle',
  '{at} handles the {any} from the client \\({any}\\)': f => f.event.kind === 'handle' && isClient(f.message.from),
  '{at}’s heartbeat timer fires': f => f.event.kind === 'heartbeat',
  '{at}’s own clock advances by {text}': (f, [time]) => f.event.kind === 'tick' && f.event.text === time,
  '{at} learns that the {any} to {node} was lost': (f, [to]) => f.event.kind === 'loss-report' && f.message.to === to,
  '{at} restarts': f => !f.before.up && f.after.up,
  '{at} crashes': f => f.event.kind === 'crash',
  '{at} stops because its code panics with “{text}”': (f, [message]) =>
    f.event.kind === 'fault' && f.event.text === `panic: ${message}`,
  '{at} stops because its code {any}': f => f.event.kind === 'fault' && !f.after.up,
  'its disk was wiped earlier': f => Boolean(f.findLastHere(g => g.event.kind === 'wipe')),
  '{at} is told to take a snapshot': f => f.event.kind === 'compact',
  '{at} is told to transfer leadership': f => f.event.kind === 'transfer',
  'it ((?:moves|becomes|votes|stores|deletes|appends|commits|learns|applies|sends|responds) .+)': (f, [list]) =>
    list.split(/(?:,| and) (?!N-)/).every((/** @type {string} */ phrase) => isEffect(f, phrase)),
  'this implementation does not report its reasons, but the inspector shows any debug output of {at}': f =>
    f.after.foreign,
}
