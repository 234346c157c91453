// Renders the player's story strip, and the captions that precede a question or task, or follow a task's goal.

import { h } from '../components/vdom.js'
import { noWrapNames } from '../components/nowrap.js'
import { getChallengeStatus, getTaskStatus } from '../app/teaching/goal-status.js'
import { listMomentChips } from '../story/chips.js'
import { renderStoryStrip } from '../story/story-strip.js'
import { listMoveChips } from './move-chips.js'
import { captionStop } from './stops.js'

/** @import { App } from '../app/app.js' */
/** @import { Branch } from '../app/session/branches.js' */
/** @import { PlayerController } from './player-controller.js' */

/** The number of captions that a setup lists. More would not fit on a phone. */
const MAX_SETUP_CAPTIONS = 4

/** The number of captions that fit below the card of a solved task. */
const MAX_OUTCOME_CAPTIONS = 1

/**
 * Renders the reader's moves once there are any, and otherwise the key moments that the reader has seen.
 * @param {App} app
 * @param {PlayerController} controller
 * @param {Branch} branch
 */
export function renderPlayerStrip(app, controller, { journal, landmarks }) {
  const { store } = app
  const { cursor } = store.view
  const attempt = store.view.atChallenge ? getChallengeStatus(store) : getTaskStatus(store)
  if (attempt?.actions.length) {
    // The next action branches from the cursor, so seeking to a move undoes the later ones.
    const chips = listMoveChips(journal, attempt, cursor)
    return renderStoryStrip({ title: 'Your moves', chips, onSelect: ({ seq }) => app.seek(seq) })
  }

  const { plan, index, sequel, frames } = controller
  const runStart = plan?.findRunStart(index)
  if (attempt) {
    return renderStoryStrip({ title: 'So far', chips: listMomentChips(journal, cursor, { after: runStart }) })
  }

  const replayedTask = sequel === 'solution' ? plan?.findTask(plan.steps[index]) : undefined
  const end = controller.isOnScript ? controller.furthestEvent : cursor
  const chips = listMomentChips(journal, end, { after: replayedTask?.event ?? runStart })
  return renderStoryStrip({
    title: replayedTask ? 'The lesson’s solution' : 'So far',
    chips,
    current: chips.findLastIndex(({ seq }) => seq <= cursor),
    onSelect: ({ seq }) => {
      // Go to the stop that shows the moment, or else to the end of the step that completes it.
      const stop = frames.find(({ moments }) => moments.some(moment => moment.seq === seq))
      controller.seekWithinStep(stop?.seq ?? landmarks.nextStepBoundary(seq - 1))
    },
  })
}

/**
 * Renders the latest captions up to the cursor under a heading, if the step is in its setup or
 * past the goal of its task.
 * @param {PlayerController} controller
 * @param {Branch} branch
 * @param {number} cursor
 */
export function renderCaptionList({ index, isInSetup, sequel, frames }, { journal }, cursor) {
  if (!isInSetup && sequel !== 'outcome') return false

  // The first step also has the scenario's premise.
  const setupLimit = index === 0 ? MAX_SETUP_CAPTIONS - 1 : MAX_SETUP_CAPTIONS
  const limit = isInSetup ? setupLimit : MAX_OUTCOME_CAPTIONS
  const seen = frames.filter(({ seq }) => seq <= cursor).slice(-limit)

  return h(
    'div',
    { class: 'player-captions', key: 'captions' },
    h('p', { class: 'task-label' }, isInSetup ? 'What happens first' : 'What happens next'),
    h(
      'ol',
      { class: 'player-setup', 'aria-hidden': 'true' }, // Screen readers have announced each caption.
      seen.map(stop => h('li', { key: stop.seq }, noWrapNames(captionStop(journal, stop)))),
    ),
  )
}
