/**
 * Checks the present tense in "Why?" summaries. The other claims look at the event that a summary explains, but the user
 * reads the summary later, beside the cluster as it is then.
 */
import { CANDIDATE } from '../../static/js/model/journal/types.js'
import { members, parseNodes } from './facts.js'

/** @import { Facts } from './facts.js' */

const SUBJECT = 'N-\\d+(?:’s [a-z ]+?|, [^,]+,| \\([^)]+\\))?|\\bits? (?:own (?:log|vote) )?|\\bthe client'
const VERB = 'is|are|has|have|does|ends|holds|believes|counts|stays|needs|knows|lacks'

/** Matches a statement in the present tense about a particular node, link, log or entry, as opposed to a rule of Raft. */
const PRESENT_TENSE = new RegExp(`(?:${SUBJECT}) ?(?:already |still )?(?:${VERB})\\b|in its current state`, 'i')

/** Matches the present tense of a rule, and of something that stays true once it has happened. */
const TIMELESS = /^(?:an?|only|followers|the (?:leader|raftengine|log|target)) |has replied/i

/**
 * Reports whether a sentence is still true when it is read. Unless it has a claim of its own, a sentence in the present
 * tense requires that nothing has happened to the nodes that it concerns.
 * @param {string} sentence
 * @param {Facts} f  the event that the sentence explains
 * @param {Facts} reading  the event after which the user reads the sentence
 */
export function holdsWhenRead(sentence, f, reading) {
  if (!PRESENT_TENSE.test(sentence) || TIMELESS.test(sentence)) return true
  if (sentence.endsWith('that it has not yet won')) return reading.nodes[f.id].role === CANDIDATE

  const concerned = [f.id, ...members(parseNodes(sentence))]
  return reading.links === f.links && concerned.every(id => reading.nodes[id] === f.nodes[id])
}
