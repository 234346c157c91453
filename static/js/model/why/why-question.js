// Puts a "Why?" question into words.

import { nodeRoleName } from '../text/format.js'
import { nodeName } from '../text/names.js'
import { formatTerm, isUnknown } from '../journal/reported-state.js'
import { LEADER } from '../journal/types.js'

/** @import { NodeState, State } from '../journal/types.js' */
/** @import { WhyTarget } from './causes.js' */

/**
 * Returns a question such as "Why is N-2 in term 3?".
 * @param {State|undefined} state  The state in which the question is asked. It must have the target's node.
 * @param {WhyTarget} target
 */
export function phraseWhyQuestion(state, target) {
  const nodes = state?.nodes ?? []

  // The target's key names the kind of question. Except for 'event', its value is the node's ID.
  if ('event' in target) return 'Why did this happen?'
  if ('commit' in target) return `Why is entry ${target.index} committed on ${nodeName(target.commit)}?`
  if ('vote' in target) return `Why did ${nodeName(target.vote)} vote for ${nodeName(nodes[target.vote].votedFor)}?`
  if ('term' in target) return `Why is ${nodeName(target.term)} in term ${nodes[target.term].term}?`
  if ('role' in target) return `Why is ${nodeName(target.role)} ${phraseRole(nodes[target.role])}?`

  const name = nodeName(target.entry)
  const { log } = nodes[target.entry]
  if (target.index > log.lastIndex) return `Why doesn’t ${name} have entry ${target.index}?`
  const noun = target.index <= log.snapshotIndex ? 'a snapshot through index' : 'entry'
  return `Why does ${name} have ${noun} ${target.index}?`
}

/** @param {NodeState} node */
function phraseRole(node) {
  if (isUnknown(node, 'role')) return 'not the leader'
  if (!node.up) return 'down'
  return node.role === LEADER ? `the ${nodeRoleName(node)} of term ${formatTerm(node)}` : `a ${nodeRoleName(node)}`
}
