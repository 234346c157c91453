// Computes the status of a challenge or a lesson's task at the cursor from the server's evaluation of the branch.

import { findScriptBranch, isOnScriptBranch } from './script-branches.js'

/** @import { Verb } from '../../model/schema/schema.js' */
/** @import { Attempt, Challenge, GoalCondition, Task } from '../../net/wire.js' */
/** @import { Store } from '../store.js' */

/**
 * @typedef {object} GoalStatus
 * @property {string} goal
 * @property {number} start  The last event of the scripted setup, or 0 while the setup is still running.
 * @property {(GoalCondition & {held: boolean, changedAt: number})[]} parts  `changedAt` is the last event at which
 *   `held` changed, or 0.
 * @property {{do: Verb, used: number, limit: number}[]} allowed  The allowed kinds of action and how often each
 *   was used. A limit of 0 means unlimited.
 * @property {Attempt['userActions']} actions  The user's actions up to the cursor.
 * @property {number} solvedAt  The event that reached the goal, or 0 if it is not reached at the cursor.
 * @property {boolean} isDeadEnd  Whether the server has proven that the goal is unreachable from the cursor.
 */
/**
 * @typedef {object} ChallengeScore
 * @property {Challenge} challenge
 * @property {number} actionCount  The number of actions that count toward the score.
 * @property {number} stars
 * @property {string} ruleViolation  Describes the disallowed action that the user took, or is '' if there was none.
 */
/** @typedef {GoalStatus & ChallengeScore} ChallengeStatus */
/**
 * In a dead end, `lastSolvableAt` is an earlier event from which the goal can be reached.
 * @typedef {GoalStatus & {task: Task, lastSolvableAt: number}} TaskStatus
 */

/**
 * Returns the status of a goal at the cursor. `attempt` covers the whole branch, so its later events are left out.
 * @param {Task} task
 * @param {Partial<Attempt>} attempt
 * @param {number} cursor
 * @returns {GoalStatus}
 */
function computeGoalStatus({ goal, conditions, allowed }, attempt, cursor) {
  const { start = 0, userActions = [], solvedAt = 0, deadEndAt = Infinity } = attempt
  const actions = userActions.filter(action => action.event <= cursor)

  // Each condition starts out false, and the attempt lists the events at which it switched.
  const parts = conditions.map((condition, i) => {
    const switches = (attempt.conditions?.[i] ?? []).filter(seq => seq <= cursor)
    return { ...condition, held: switches.length % 2 === 1, changedAt: switches.at(-1) ?? 0 }
  })

  const allowances = allowed.map(({ do: verb, maxUses = 0 }) => {
    const used = actions.filter(action => action.do === verb).length
    return { do: verb, used, limit: maxUses }
  })

  return {
    goal,
    start,
    parts,
    allowed: allowances,
    actions,
    solvedAt: solvedAt <= cursor ? solvedAt : 0,
    isDeadEnd: deadEndAt <= cursor,
  }
}

/**
 * Returns the task that starts after event `seq`, if the script has reached one.
 * @param {Store['view']} view
 * @param {number} [seq]
 */
export const findTaskAt = (view, seq) =>
  view.branches?.info(findScriptBranch(view))?.script?.tasks?.find(({ event }) => event === seq)

/**
 * Returns the status and the score of the challenge at the cursor, or null if no challenge applies.
 * @param {Store} store
 * @returns {ChallengeStatus|null}
 */
export function getChallengeStatus({ branch, challenge, view }) {
  if (!challenge || !branch) return null
  const { cursor } = view

  // In a lesson, the branch may be an attempt at one of its tasks instead.
  const isTaskAttempt = findTaskAt(view, branch.info.attempt?.start)
  const attempt = isTaskAttempt ? undefined : branch.info.attempt
  const status = computeGoalStatus(challenge, attempt ?? {}, cursor)
  const { actionCount = 0, stars = 0, disallowedAt = Infinity, disallowedReason = '' } = attempt ?? {}

  return {
    ...status,
    challenge,
    // The server truncates a long list of actions, so its total is more exact at the end of the run.
    actionCount: cursor >= branch.journal.length ? actionCount : status.actions.length,
    stars,
    ruleViolation: disallowedAt <= cursor ? disallowedReason : '',
  }
}

/**
 * Returns the status of the task that is being attempted, or null if there is none. In the player, `view.openTask`
 * identifies the task. A presentation and a class have no steps, so they use the task at the cursor. The
 * playground has no tasks.
 * @param {Store} store
 * @returns {TaskStatus|null}
 */
export function getTaskStatus({ branch, view }) {
  const { scenario, cursor, openTask } = view
  const showsTask = openTask || view.presenting || view.sessionScreen === 'follower'
  if (!scenario || !branch || !showsTask) return null

  // On the script's branch, a task is open only at its first event, and any attempt there is at the challenge.
  const isOnScript = isOnScriptBranch(view)
  const attempt = isOnScript ? undefined : branch.info.attempt
  const start = isOnScript ? cursor : attempt?.start
  if (start === undefined || cursor < start) return null

  const reached = findTaskAt(view, start)
  if (!reached) return null
  if (openTask && openTask !== `${reached.section}.${reached.step}`) return null
  const task = scenario.sections[reached.section - 1]?.steps[reached.step - 1]?.task
  if (!task) return null

  // Until the user acts, a condition that already holds counts as having switched on at the start.
  const emptyAttempt = { start, conditions: reached.met.map(isMet => (isMet ? [start] : [])) }
  const lastSolvableAt = attempt?.lastSolvableAt ?? start
  return { ...computeGoalStatus(task, attempt ?? emptyAttempt, cursor), task, lastSolvableAt }
}

/**
 * Returns the number of moves that it took to solve the challenge.
 * @param {ChallengeStatus} status
 */
export const countSolutionMoves = ({ actions, solvedAt }) => actions.filter(({ event }) => event <= solvedAt).length

/**
 * Returns the number of stars, from 0 to 3, that a solution with the given number of actions earns.
 * @param {Challenge} challenge
 * @param {number} actions
 */
export const computeStars = ({ stars }, actions) => 3 - stars.filter(threshold => actions > threshold).length

/**
 * Returns the reason why the current challenge or task forbids an action, or '' if the action is allowed.
 * @param {Store} store
 * @param {string} verb
 * @returns {string}
 */
export function getGoalRestriction(store, verb) {
  const task = getTaskStatus(store)
  const { allowed = [], start = 0, actions = [] } = task ?? getChallengeStatus(store) ?? {}
  if (!start) return '' // There is no goal, or its setup is still running.
  if (task?.solvedAt) return 'the goal is already reached'
  // Repeated "Deliver all" actions count as one action, so they do not use up the limit.
  if (verb === 'run' && actions.at(-1)?.do === verb) return ''

  const kind = task ? 'task' : 'challenge'
  const allowance = allowed.find(entry => entry.do === verb)
  if (!allowance) return `not allowed in this ${kind}`
  const isUsedUp = allowance.limit > 0 && allowance.used >= allowance.limit
  return isUsedUp ? `this ${kind} allows this action only ${formatTimes(allowance.limit)}` : ''
}

/** @param {number} n */
const formatTimes = n => (n === 1 ? 'once' : `${n} times`)
