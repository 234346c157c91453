// Renders the parts of a challenge in the player: the goal, the limits, the hints and the result.

import { h } from '../components/vdom.js'
import { openDialog } from '../components/lazy.js'
import { renderInline } from '../components/markdown.js'
import { starRating } from '../catalog/stars.js'
import { computeStars, countSolutionMoves } from '../app/teaching/goal-status.js'
import { capitalize } from '../model/text/format.js'
import { getClusterButtonProps, listClusterActions, renderConditions, renderKeyboardHelp } from './goal-view.js'
import { pluralize } from '../model/text/names.js'

/** @import { App } from '../app/app.js' */
/** @import { ChallengeStatus } from '../app/teaching/goal-status.js' */
/** @import { Scenario } from '../net/wire.js' */

const MAX_STARS = 3

/**
 * The labels in the list of allowed actions that differ from the action's name.
 * @type {Record<string, string>}
 */
const ACTION_LABELS = {
  timeout: 'Time out',
  request: 'Client command',
  rejoin: 'Reconnect',
  edit: 'Edit state',
  transfer: 'Transfer leadership',
  compact: 'Take a snapshot',
  campaign: 'Start an election',
  stepdown: 'Step down',
}

/**
 * Renders the goal with the state of each of its conditions.
 * @param {ChallengeStatus} status
 * @param {Scenario} scenario
 */
export const renderGoal = (status, scenario) =>
  h(
    'section',
    { class: 'challenge-goal', key: 'goal', 'aria-label': 'Goal' },
    h('h2', { id: 'goal-title' }, h('span', null, 'Goal: '), renderInline(status.goal, scenario)),
    renderConditions(status, scenario),
  )

/**
 * Renders the moves used, the star thresholds, and the allowed actions with their keys.
 * @param {App} app
 * @param {ChallengeStatus} status
 */
export function renderLimits(app, status) {
  const { challenge, allowed, solvedAt } = status
  if (solvedAt && app.store.view.breakpoint === 'phone') return null // The result has the score, and needs the room.

  const moves = solvedAt ? countSolutionMoves(status) : status.actionCount
  const movesUsed = h('strong', { class: 'grow tabular-nums' }, `${pluralize(moves, 'move')} used`)
  const thresholds = challenge.stars.map((limit, i) => {
    const stars = MAX_STARS - i
    const isCurrent = computeStars(challenge, moves) === stars
    const spokenText = h('span', { class: 'visually-hidden' }, ' for at most')
    return h('span', { class: isCurrent ? 'current' : null }, starRating(stars), spokenText, ` ${limit}`)
  })

  const actionsLabel = h('li', { class: 'muted', 'aria-hidden': 'true' }, 'Allowed')
  const actions = allowed.flatMap(action => renderAllowedAction(app, action))
  const usesStage = allowed.some(action => listClusterActions(app, action.do).length === 0)
  return h(
    'section',
    { class: 'challenge-limits', key: 'limits', 'aria-label': 'Limits' },
    h('p', null, movesUsed, thresholds),
    h('ul', { 'aria-label': 'Allowed actions' }, actionsLabel, actions),
    usesStage && !solvedAt && renderKeyboardHelp(),
  )
}

/**
 * Renders a kind of action as buttons if it acts on the whole cluster, and otherwise as a chip.
 * @param {App} app
 * @param {ChallengeStatus['allowed'][number]} action
 */
function renderAllowedAction(app, { do: verb, used, limit }) {
  const usesLeft = limit ? ` (${Math.max(0, limit - used)} left)` : ''
  const controls = listClusterActions(app, verb)
  if (controls.length > 0) {
    return controls.map(({ label }, index) =>
      h('li', null, h('button', getClusterButtonProps(app, verb, index), label + usesLeft)),
    )
  }

  const label = ACTION_LABELS[verb] ?? capitalize(verb)
  const isUsedUp = limit && used >= limit
  return [h('li', { class: isUsedUp ? 'chip used-up' : 'chip' }, label + usesLeft)]
}

/**
 * Renders the first `count` hints.
 * @param {ChallengeStatus} status
 * @param {Scenario} scenario
 * @param {number} count
 */
export const renderHints = ({ challenge }, scenario, count) =>
  challenge.hints
    .slice(0, count)
    .map((hint, i) =>
      h('p', { class: 'challenge-hint' }, h('strong', null, `Hint ${i + 1}. `), renderInline(hint, scenario)),
    )

/**
 * Renders the result of a solved challenge, and the button that copies a link for the teacher.
 * @param {ChallengeStatus} status
 * @param {Scenario} scenario
 * @param {boolean} byModelChecker  Whether the run is the model checker's solution, which earns no stars.
 */
export function renderSolved(status, scenario, byModelChecker) {
  const { challenge, stars } = status
  const moves = pluralize(countSolutionMoves(status), 'move')
  const onclick = () => openDialog('rp-share-dialog', { isSolution: true })
  const canImprove = stars < MAX_STARS && !byModelChecker

  return h(
    'section',
    { class: 'challenge-solved', key: 'solved', 'aria-label': 'Solved' },
    byModelChecker
      ? h('h2', null, `The model checker’s solution has ${moves}`)
      : h('h2', null, `Solved in ${moves} `, starRating(stars)),
    h('p', null, renderInline(challenge.successMessage, scenario)),
    canImprove && h('p', { class: 'muted' }, `Can you do it in ${pluralize(challenge.stars[0], 'move')}?`),
    !byModelChecker && h('p', null, h('button', { class: 'btn', type: 'button', onclick }, 'Copy my solution')),
  )
}
