// Renders the parts of a challenge in the player: the goal, the limits, the hints and the result.

import { h } from '../components/vdom.js'
import { openDialog } from '../components/lazy.js'
import { renderInline } from '../components/markdown.js'
import { starRating } from '../catalog/stars.js'
import { computeStars, countSolutionMoves } from '../app/teaching/goal-status.js'
import { capitalize } from '../model/text/format.js'
import { listClusterActions, renderConditions } from './goal-view.js'
import { pluralize } from '../model/text/names.js'

/** @import { App } from '../app/app.js' */
/** @import { ChallengeStatus } from '../app/teaching/goal-status.js' */
/** @import { Scenario } from '../net/wire.js' */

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
 * Renders the moves used, the star thresholds and the allowed actions.
 * @param {App} app
 * @param {ChallengeStatus} status
 */
export function renderLimits(app, status) {
  const { challenge, allowed, solvedAt } = status
  if (solvedAt && app.store.view.breakpoint === 'phone') return null // The result has the score, and needs the room.
  const moves = solvedAt ? countSolutionMoves(status) : status.actionCount
  return h(
    'section',
    { class: 'challenge-limits', key: 'limits', 'aria-label': 'Limits' },
    h(
      'p',
      null,
      h('strong', { class: 'grow tabular-nums' }, `${pluralize(moves, 'move')} used`),
      challenge.stars.map((limit, i) =>
        h(
          'span',
          { class: computeStars(challenge, moves) === 3 - i ? 'current' : null },
          starRating(3 - i),
          h('span', { class: 'visually-hidden' }, ' for at most'),
          ` ${limit}`,
        ),
      ),
    ),
    h(
      'ul',
      { 'aria-label': 'Allowed actions' },
      h('li', { class: 'muted', 'aria-hidden': 'true' }, 'Allowed'),
      allowed.flatMap(({ do: verb, used, limit }) => {
        const actions = listClusterActions(app, verb)
        const left = limit ? ` (${Math.max(0, limit - used)} left)` : ''
        if (actions.length > 0) {
          return actions.map(({ label, run }) =>
            h('li', null, h('button', { class: 'btn', type: 'button', onclick: run }, label + left)),
          )
        }
        const label = ACTION_LABELS[verb] ?? capitalize(verb)
        return h('li', { class: limit && used >= limit ? 'chip used-up' : 'chip' }, label + left)
      }),
    ),
  )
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
  return h(
    'section',
    { class: 'challenge-solved', key: 'solved', 'aria-label': 'Solved' },
    byModelChecker
      ? h('h2', null, `The model checker’s solution has ${moves}`)
      : h('h2', null, `Solved in ${moves} `, starRating(stars)),
    h('p', null, renderInline(challenge.successMessage, scenario)),
    stars < 3 &&
      !byModelChecker &&
      h('p', { class: 'muted' }, `Can you do it in ${pluralize(challenge.stars[0], 'move')}?`),
    !byModelChecker && h('p', null, h('button', { class: 'btn', type: 'button', onclick }, 'Copy my solution')),
  )
}
