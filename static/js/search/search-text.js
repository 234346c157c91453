// Builds the model checker's goals and bounds, and formats its progress and results as text.

import { GOALS, SIZES } from '../model/schema/schema-search.js'
import { BLANKS } from '../model/schema/schema-steps.js'
import { nodeName, pluralize, pluralWord } from '../model/text/names.js'

/** @import { State } from '../model/journal/types.js' */
/** @import { Goal } from '../model/schema/schema-search.js' */
/** @import { Counterexample, SearchProgress, SearchResult } from '../net/search.js' */
/** @import { Scenario } from '../net/wire.js' */

/**
 * The heading of the goals that describe a cluster state, such as "{leaders: N-3}", in the model checker's goal list.
 */
export const STATE_GOAL_GROUP = GOALS.find(({ text }) => text.startsWith('{'))?.group ?? ''

/**
 * Returns the predefined goals with their placeholders filled in from node `id`, its current term and a log index.
 * @param {State} state
 * @param {number} id
 * @param {number} [entry]  the index of the selected log entry, or 0 if none is selected
 * @returns {Goal[]}
 */
export function listGoalsForNode(state, id, entry = 0) {
  const node = state.nodes[id] ?? state.nodes[1]
  // Terms and indexes start at 1. `other` is the first node apart from this one.
  /** @type {Record<string, string>} */
  const values = {
    node: nodeName(node.id),
    other: nodeName(node.id === 1 ? 2 : 1),
    term: String(Math.max(1, node.term)),
    index: String(entry || Math.max(1, node.log.lastIndex)),
  }

  const defaultValue = (/** @type {string} */ name) => BLANKS.find(blank => blank.name === name)?.default ?? ''
  const fillPlaceholders = (/** @type {string} */ text) =>
    text.replace(/<(\w+)>/g, (_, name) => values[name] ?? defaultValue(name))
  const goals = GOALS.map(goal => ({ ...goal, label: fillPlaceholders(goal.label), text: fillPlaceholders(goal.text) }))

  if (entry) {
    const removalGoal = `entry ${entry} of ${values.node} is removed`
    goals.push({ group: STATE_GOAL_GROUP, label: removalGoal, text: removalGoal })
  }
  return goals
}

/**
 * Returns an editable copy of the search limits for a preset, such as "small" or "medium".
 * @param {string} name
 */
export function getPresetBudgets(name) {
  const { budget, bounds } = structuredClone(SIZES.find(size => size.name === name) ?? SIZES[0])
  return { moves: budget, bounds }
}

/**
 * Returns the model checker goal and limits that find the bug that a scenario demonstrates, or null if the scenario
 * defines none.
 * @param {Scenario} scenario
 */
export function getScenarioBugSearch({ search }) {
  const goal = GOALS.find(({ text }) => text === search?.goal)
  return search && goal ? { goal, budgets: structuredClone({ moves: search.budget, bounds: search.bounds }) } : null
}

/**
 * Splits a semicolon-separated list of client commands.
 * @param {string} text
 */
export const parseCommands = text =>
  text
    .split(';')
    .map(command => command.trim())
    .filter(Boolean)

/**
 * Formats a count such as "7,000 states".
 * @param {number} n
 * @param {string} noun
 */
const formatLargeCount = (n, noun) => `${n.toLocaleString('en')} ${pluralWord(n, noun)}`

/**
 * Returns the search statistics as a list of labels. During the first 100 ms, the states-per-second label is
 * replaced by false.
 * @param {SearchProgress} progress
 */
export const formatStats = ({ states, transitions, millis: ms, bytes }) => [
  formatLargeCount(states, 'state'),
  formatLargeCount(transitions, 'transition'),
  `${(ms / 1000).toFixed(1)} s`,
  ms > 100 && `${Math.round((states / ms) * 1000).toLocaleString('en')} new states/s`,
  `${Math.round(bytes / 2 ** 20)} MB`,
]

/**
 * Describes the progress of a running search.
 * @param {SearchProgress|null} progress
 */
export function describeProgress(progress) {
  const { depth = 0, random, position } = progress ?? {}
  if (position) return `Waiting for other searches to finish. Position in the queue: ${position}.`
  if (random) return `Not found within ${pluralize(depth, 'step')}. Switching to random search to go deeper…`
  if (progress?.scope?.exhausted) return 'Not found with the first budget. Trying larger ones…'
  return `Not found within ${pluralize(depth, 'step')}. Still searching…`
}

/**
 * Describes how far a canceled search got.
 * @param {SearchProgress} progress
 */
export const describeCanceled = ({ depth, position }) =>
  position ? 'Canceled before the search started.' : `Canceled. Not found within ${pluralize(depth, 'step')}.`

/**
 * Describes the goal that a running search is looking for.
 * @param {Goal} goal
 */
export function describeGoal({ text, label }) {
  if (text) return `Looking for: ${label}.`
  const invariants = GOALS.filter(goal => goal.group === GOALS[0].group && goal.text)
  return `Looking for: a violation of any of the ${invariants.length} invariants.`
}

/** Maps each reason for ending a search early to the explanation shown to the user. */
const STOP_REASONS = {
  depth: 'Longer traces were not explored.',
  time: 'Time limit reached. Start from a later state or lower the bounds.',
  busy: 'The search ended early because other searches were waiting. Try again later or lower the bounds.',
  memory: 'Out of memory. Start from a later state or lower the bounds.',
}

/** Maps each verdict of a liveness check to the outcome that {@link describeResult} reports. */
const LIVENESS_OUTCOMES = /** @type {const} */ ({ holds: 'exhausted', violated: 'violated', unknown: 'inconclusive' })

/**
 * Reports whether a goal is the violation of an invariant.
 * @param {Goal} goal
 */
export const isViolationGoal = ({ text }) => GOALS.some(goal => goal.group === GOALS[0].group && goal.text === text)

/**
 * Describes a search result for the user. `outcome` is 'violated' for a counterexample, 'reachable' for a trace to any
 * other goal, 'exhausted' if every state within the bounds was checked, and 'inconclusive' if the search ended early.
 * @param {SearchResult} answer
 * @param {Goal} goal
 * @returns {{outcome: 'violated'|'reachable'|'exhausted'|'inconclusive', heading: string, text: string}}
 */
export function describeResult(answer, goal) {
  const { trace, stopReason, liveness, obstacle } = answer
  if (liveness) {
    const { verdict, heading, detail } = liveness
    const text = stopReason ? `${detail} ${STOP_REASONS[stopReason]}` : detail
    return { outcome: LIVENESS_OUTCOMES[verdict], heading, text }
  }

  // An obstacle puts the goal out of reach. If it has a fix, the goal may be reachable with other settings.
  if (obstacle?.fix) {
    const heading = obstacle.heading ?? 'Not possible with these settings'
    return { outcome: 'inconclusive', heading, text: `${obstacle.reason} ${obstacle.fix}` }
  }
  if (obstacle) return { outcome: 'exhausted', heading: 'Impossible with any bounds', text: obstacle.reason }

  return trace ? describeFoundTrace(trace, answer, goal) : describeNoTrace(answer, goal)
}

/**
 * Describes how much a search covered without finding a trace.
 * @param {SearchResult} answer
 * @param {Goal} goal
 * @returns {ReturnType<typeof describeResult>}
 */
function describeNoTrace({ depth, states, stopReason, truncated, random, scope }, goal) {
  const verdict = isViolationGoal(goal) ? 'No violation' : 'Not found'
  const stateCount = formatLargeCount(states, 'state')
  const stepCount = pluralize(depth, 'step')

  if (!stopReason) {
    const caveat = truncated ? ' States with higher terms or longer logs were not explored.' : ''
    return {
      outcome: 'exhausted',
      heading: `${verdict} within these bounds`,
      text: `The model checker explored all ${stateCount}, in runs of any length.${caveat}`,
    }
  }

  if (scope?.exhausted) {
    const sampling = random ? ' and sampled deeper states at random' : ''
    return {
      outcome: 'inconclusive',
      heading: `${verdict} in the exhausted budgets`,
      text: `The model checker widened the budget step by step. It checked the last budget only up to ${stepCount}${sampling}. For a complete answer, choose fixed bounds.`,
    }
  }

  const sampling = random ? ' exhaustively and sampled deeper states at random' : ''
  return {
    outcome: 'inconclusive',
    heading: `${verdict} within ${stepCount}`,
    text: `The model checker explored ${stateCount}${sampling}. ${STOP_REASONS[stopReason]}`,
  }
}

/**
 * Describes a search that found a trace.
 * @param {Counterexample} trace
 * @param {SearchResult} answer
 * @param {Goal} goal
 * @returns {ReturnType<typeof describeResult>}
 */
function describeFoundTrace(trace, answer, goal) {
  // The first group of goals has the violations. The trace names the goal that it reached by its label.
  const violationGroup = GOALS[0].group
  const invariant = GOALS.find(({ group, label }) => group === violationGroup && label === trace.goal)?.text
  const length = pluralize(trace.steps, 'step')
  const text = describeTraceLength(trace, answer)

  if (!invariant && !isViolationGoal(goal)) {
    const heading = trace.steps === 0 ? 'This is already true' : `This can happen in ${length}`
    return { outcome: 'reachable', heading, text }
  }

  const subject = invariant || 'An invariant'
  const heading = trace.steps === 0 ? `${subject} is already violated` : `${subject} is violated in ${length}`
  return { outcome: 'violated', heading, text }
}

/**
 * Says whether a trace is the shortest one.
 * @param {Counterexample} found
 * @param {SearchResult} answer
 */
function describeTraceLength({ steps, hasRedundantStep }, { stopReason, depth }) {
  if (steps === 0) return 'No steps are needed.'

  // Every trace of up to `depth` steps was checked, so a trace with one more step is still the shortest.
  const mayHaveShorterTrace = stopReason && steps > depth + 1
  if (mayHaveShorterTrace) {
    if (hasRedundantStep) return 'Random search found this trace, and time ran out before it was fully shrunk.'
    const limit = depth > 0 ? `, but not within ${pluralize(depth, 'step')}` : ''
    return `Random search found this trace, and none of its steps can be removed. A shorter trace may exist${limit}.`
  }

  if (steps === 1) return 'One step is enough.'
  return `No shorter trace exists within these bounds. Every trace of up to ${pluralize(steps - 1, 'step')} was checked.`
}

/**
 * Returns the bar width in percent for the number of new states at each depth, on a logarithmic scale.
 * @param {number[]} counts
 */
export function computeLogScaleBarWidths(counts) {
  const maxLog = Math.log(Math.max(...counts, 2) + 1)
  return counts.map(n => Math.round((Math.log(n + 1) / maxLog) * 100))
}
