// Keeps the player's position in the browser's history entry, so that a reload or the Back and Forward buttons return
// to the same step of the same session. The address, #/scenario/NAME?part=5, names only the part.

import { site } from '../../net/site.js'
import { currentLocalScenario } from '../teaching/local-scenarios.js'
import { loadProgressEpoch } from '../teaching/progress.js'
import { isValidAnswer } from '../teaching/questions.js'

/** @import { Scenario } from '../../net/wire.js' */
/** @import { Store, View } from '../store.js' */
/** @import { Answer } from '../teaching/questions.js' */

/**
 * @typedef {object} PlayerPosition
 * @property {string} session
 * @property {string} key  The session's key, or '' if a reload must start a new session to read the file again.
 * @property {string} scenario
 * @property {string} [scenarioHash]  The version of the scenario, if it is one of a static site's own.
 * @property {number} [epoch]  The epoch of the saved progress in which the answers were given.
 * @property {number} step
 * @property {ReadonlyMap<string, Answer|null>} answers
 * @property {ReadonlyMap<string, Answer[]>} [wrongAnswers]
 * @property {number} revealedHints
 * @property {View['taskHint']} [taskHint]
 * @property {number} branch
 * @property {number} cursor
 */

/**
 * Returns the position that the current history entry holds, unless its user has signed out.
 * @returns {PlayerPosition|undefined}
 */
export function readHistoryPosition() {
  const position = history.state?.player
  return (position?.epoch ?? 0) === loadProgressEpoch() ? position : undefined
}

/** @param {string} name */
const findScenarioHash = name => Object.entries(site.static?.scenarioHashes ?? {}).find(([key]) => key === name)?.[1]

/**
 * Reports whether the saved session can continue. It cannot if its scenario's file may have changed.
 * @param {PlayerPosition} saved
 */
export const canResumeSession = saved => Boolean(saved.key) && saved.scenarioHash === findScenarioHash(saved.scenario)

/**
 * Records the player's position in the current history entry, once the player has opened.
 * @param {Store} store
 * @param {string} hash  The entry's new URL fragment.
 */
export function savePlayerPosition(store, hash) {
  const { session, key, scenario, playerStep, answers, wrongAnswers, revealedHints, branch, cursor } = store.view
  if (!scenario || playerStep === null) return

  // A session keeps its first epoch, so that its answers do not pass to the browser's next user.
  const previous = history.state?.player
  const epoch = previous?.session === session ? previous.epoch : loadProgressEpoch()
  // The branch and the cursor are saved only for an attempt, which holds the user's own moves.
  const isAttempt = store.challenge || store.branch?.info.attempt

  /** @type {PlayerPosition} */
  const player = {
    session,
    key: currentLocalScenario(store) ? '' : key, // Without a key, a reload reads the local file again.
    scenario: scenario.name,
    scenarioHash: findScenarioHash(scenario.name),
    epoch,
    step: playerStep,
    answers,
    wrongAnswers,
    revealedHints,
    taskHint: store.view.taskHint,
    branch: isAttempt ? branch : 0,
    cursor: isAttempt ? cursor : 0,
  }

  // Browsers limit the rate of history updates, so skip those that change nothing.
  const hasSameHash = hash === location.hash
  if (hasSameHash && serialize(player) === serialize(previous)) return
  try {
    history.replaceState({ ...history.state, player }, '', hasSameHash ? undefined : hash)
  } catch {
    // Safari throws if a page exceeds that limit. The next update repairs the entry.
  }
}

/** Removes the player's position from the current history entry. */
export function clearPlayerPosition() {
  history.replaceState({ ...history.state, player: undefined }, '')
}

/** @param {PlayerPosition|undefined} position */
const serialize = position =>
  JSON.stringify([position, ...(position?.answers ?? []), ...(position?.wrongAnswers ?? [])])

/**
 * Returns the saved position in `scenario`, without the answers that an edit to its file has made invalid.
 * @param {Scenario|null} scenario
 * @returns {PlayerPosition & Pick<View, 'wrongAnswers'>|null}
 */
export function loadPlayerPosition(scenario) {
  const saved = readHistoryPosition()
  if (!scenario || saved?.scenario !== scenario.name) return null

  const answers = [...saved.answers].filter(([key, answer]) => isValidAnswer(scenario, key, answer))
  const wrongAnswers = [...(saved.wrongAnswers ?? [])].filter(([key, tries]) =>
    tries.every(answer => isValidAnswer(scenario, key, answer)),
  )
  return { ...saved, answers: new Map(answers), wrongAnswers: new Map(wrongAnswers) }
}
