// Finds the checklist that belongs to a "Why?" question.

import { LEADER } from '../../model/journal/types.js'

/** @import { State } from '../../model/journal/types.js' */
/** @import { WhyTarget } from '../../model/why/causes.js' */
/** @import { WhyNotQuestion } from '../../net/wire.js' */

/**
 * Returns the question about the next thing that has not happened to a log cell or a node, if there is one.
 * @param {State} state
 * @param {WhyTarget} target
 * @returns {WhyNotQuestion|undefined}
 */
export function findChecklistQuestion({ nodes }, target) {
  if ('role' in target) {
    const { id, up, role, term } = nodes[target.role]
    // A leader has already won, unless another node has moved on to a later term.
    const mayBeStale = nodes.slice(1).some(other => other.term > term)
    const hasElectionToWin = role !== LEADER || mayBeStale
    return up && hasElectionToWin ? { topic: 'win', node: id } : undefined
  }

  if (!('entry' in target)) return undefined
  const { entry: node, index } = target
  if (index > nodes[node].log.lastIndex) return { topic: 'entry', node, index }
  return index > nodes[node].commitIndex ? { topic: 'commit', node, index } : undefined
}
