// Plays a lesson or the setup of a challenge from a precomputed recording while a static site's worker starts. The
// simulator is deterministic, so the session that is created later has the same events and continues without a visible
// change.

import { branchesFromRecording } from '../session/branches.js'
import { listBranchSections } from './script-branches.js'

/** @import { PlayedRun, ReachedTask, ScenarioCard } from '../../net/wire.js' */
/** @import { View } from '../store.js' */

/** @typedef {{section: number, step: number}} Position  A step of a scenario, as in ScriptProgress. */

/**
 * A lesson that has no session yet. As in a session, its run holds only the events that the player has asked for.
 * It covers only the first run, so a section that starts over waits for the session.
 * @typedef {object} LessonPreview
 * @property {Pick<View, 'branches'|'config'|'scenario'|'cursor'>} view
 * @property {Position} position  How far the session must play the scenario to catch up.
 * @property {() => boolean} advance  Plays to the next question, task or end of a section. Returns false at the end.
 */

/**
 * Returns the script's position at the start of a task. A task's step counts as played only after its solution.
 * @param {ReachedTask} task
 */
const findTaskStart = task => ({ ...task, step: task.step - 1 })

/**
 * Lists the positions at which the player can pause, with the length of the journal at each. The first is the start.
 * @param {PlayedRun} recording
 * @param {number} events  The length of the journal before the first section.
 */
function listPauses({ scenario, steps: played = [], questions = [], tasks = [] }, events) {
  const pauses = [{ section: 0, step: 0, events }]
  for (const [i, { title, steps }] of (scenario ? listBranchSections(scenario, 1) : []).entries()) {
    const section = i + 1
    const stops = [...questions, ...tasks.map(findTaskStart)].filter(stop => stop.section === section)
    for (const { step, event } of stops.sort((a, b) => a.step - b.step)) {
      if (step < steps.length) pauses.push({ section, step, events: event })
    }
    events = played.findLast(step => step.section === section)?.events ?? events + (title ? 1 : 0)
    if (title || steps.length > 0) pauses.push({ section, step: steps.length, events })
  }
  return pauses
}

/**
 * Returns a preview that is positioned before the first step of a recording.
 * @param {PlayedRun} recording
 * @param {ScenarioCard} card  The catalog's entry. A recording lacks its name and position.
 * @returns {LessonPreview|null}  Null if the scenario has errors.
 */
export function buildLessonPreview(recording, { name, lessonNumber, local }) {
  const scenario = recording.scenario && { ...recording.scenario, name, lessonNumber, custom: local }
  const complete = branchesFromRecording(recording).get(1)
  if (!scenario || !complete || recording.errors.length > 0) return null
  const { start } = complete.landmarks
  const pauses = listPauses(recording, start)
  const branches = branchesFromRecording({ ...recording, events: [], otherRuns: [] })
  const position = { section: 0, step: 0 }
  const advance = () => {
    const pause = pauses.shift()
    if (!pause) return false
    const { section, step, events } = pause
    Object.assign(position, { section, step })
    const done = pauses.length === 0
    const isPlayed = (/** @type {Position} */ at) => at.section < section || (at.section === section && at.step <= step)
    const hasHappened = (/** @type {{event: number}} */ { event }) => event <= events
    const [results, questions] = [recording.results.filter(isPlayed), recording.questions?.filter(isPlayed)]
    const tasks = recording.tasks
      ?.filter(task => isPlayed(findTaskStart(task)))
      .map(({ end, solved, ...task }) => (isPlayed(task) ? { ...task, end, solved } : task))
    branches.update({
      ...complete.info,
      length: events,
      violations: recording.violations.filter(hasHappened),
      warnings: recording.warnings?.filter(hasHappened),
      script: { ...pause, done, results, questions, tasks },
      attempt: (done && recording.attempt) || undefined,
    })
    return branches.append(1, 0, recording.events.slice(0, events))
  }
  advance()
  return { view: { branches, config: recording.config, scenario, cursor: start }, position, advance }
}
