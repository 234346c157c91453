// Estimates how many states the model checker will explore, and how long that will take, before a search starts.

import { BUDGETS } from '../model/schema-search.js'
import { pluralize } from '../model/format.js'

/** @typedef {import('../model/schema-search.js').Moves} Moves */
/** @typedef {import('../model/schema-search.js').Bounds} Bounds */

/**
 * Approximate factors by which the state space grows for each extra client command, node and election timeout. The
 * timeout factor applies only if the goal is a condition on the cluster's state, because the model checker can then
 * prune fewer states. All factors were measured with three nodes.
 */
const GROWTH_PER_COMMAND = 9
const GROWTH_PER_NODE = 10
const GROWTH_PER_TIMEOUT_FOR_STATE_GOALS = 15
/** The growth factor of the state space when the search starts in the middle of a run. */
const MID_RUN_GROWTH = 10
/** The growth factor of the state space from one depth to the next. */
const GROWTH_PER_DEPTH = 2.5

const STATES_PER_SECOND = 60_000
/** The server's default time limit for exhaustive search, in seconds. */
const TIME_LIMIT_SECONDS = 30

/**
 * Estimates the number of reachable states.
 * @param {{moves: Moves, bounds: Bounds}} budgets
 * @param {{nodes: number, goal: string, midRun: boolean}} about  the cluster size, the goal, and whether the search
 *   starts in the middle of a run
 */
export function estimateStates({ moves, bounds }, { nodes, goal, midRun }) {
  let states = 0.45 * GROWTH_PER_COMMAND ** moves.commands.length
  for (const { name, more } of BUDGETS) states *= more ** moves[name]
  if (/^({|entry )/.test(goal)) states *= GROWTH_PER_TIMEOUT_FOR_STATE_GOALS ** moves.timeouts
  else if (midRun) states *= MID_RUN_GROWTH
  return Math.max(
    1,
    Math.min(states, bounds.depth ? GROWTH_PER_DEPTH ** bounds.depth : Infinity) * GROWTH_PER_NODE ** (nodes - 3),
  )
}

/** Describes an estimated state count and the time it takes to explore. @param {number} states */
export function describeEstimate(states) {
  const seconds = states / STATES_PER_SECOND
  if (seconds > TIME_LIMIT_SECONDS)
    return 'Too large to check exhaustively. The model checker goes as deep as time allows, then switches to random search'
  const step = 10 ** Math.floor(Math.log10(Math.max(states, 10)))
  const stateCount = `About ${(Math.round(states / step) * step).toLocaleString('en')} states`
  return seconds < 1 ? `${stateCount}, less than a second` : `${stateCount}, roughly ${Math.ceil(seconds)} seconds`
}

/**
 * Describes the search bounds as a comma-separated list, such as "2 election timeouts, 1 crash".
 * @param {{moves: Moves, bounds: Bounds}} budgets
 */
export function describeBounds({ moves, bounds }) {
  const parts = BUDGETS.filter(({ name }) => moves[name] > 0).map(({ name, says, many }) =>
    pluralize(moves[name], says, many),
  )
  if (moves.commands.length) parts.push(`client commands (${moves.commands.join(', ')})`)
  if (bounds.terms) parts.push(pluralize(bounds.terms, 'new term'))
  if (bounds.log) parts.push(`${pluralize(bounds.log, 'new entry', 'new entries')} per log`)
  return parts.join(', ')
}
