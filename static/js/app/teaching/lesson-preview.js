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

/** The ID of the branch of a scenario's first run. */
const FIRST_RUN = 1

/**
 * Returns the script's position at the start of a task. A task's step counts as played only after its solution.
 * @param {ReachedTask} task
 */
const findTaskStart = task => ({ ...task, step: task.step - 1 })

/**
 * Lists the positions at which the player can pause, with the length of the journal at each. The first is the start.
 * @param {PlayedRun} recording
 * @param {number} startLength  The length of the journal before the first section.
 */
function listPauses({ scenario, steps: playedSteps = [], questions = [], tasks = [] }, startLength) {
  const sections = scenario ? listBranchSections(scenario, FIRST_RUN) : []
  const exercises = [...questions, ...tasks.map(findTaskStart)].sort((a, b) => a.step - b.step)

  let length = startLength
  const pauses = [{ section: 0, step: 0, events: length }]
  for (const [i, { title, steps }] of sections.entries()) {
    const section = i + 1

    // An exercise at the end of a section shares the pause there.
    const innerExercises = exercises.filter(exercise => exercise.section === section && exercise.step < steps.length)
    for (const { step, event } of innerExercises) pauses.push({ section, step, events: event })

    // A section without steps adds only the event for its title.
    const lastStep = playedSteps.findLast(step => step.section === section)
    const titleEvents = title ? 1 : 0
    length = lastStep?.events ?? length + titleEvents
    if (title || steps.length > 0) pauses.push({ section, step: steps.length, events: length })
  }
  return pauses
}

/**
 * Returns the parts of a branch's description that depend on how far its script has played.
 * @param {PlayedRun} recording
 * @param {Position & {events: number}} pause  The script's position, and the length of the journal there.
 * @param {boolean} done  Whether the script ends at this pause.
 */
function describeBranchAt(recording, pause, done) {
  /** @param {Position} position */
  const isPlayed = ({ section, step }) => (section === pause.section ? step <= pause.step : section < pause.section)
  const results = recording.results.filter(isPlayed)
  const questions = recording.questions?.filter(isPlayed)

  // A task that has begun has no outcome until its solution has played.
  const begunTasks = recording.tasks?.filter(task => isPlayed(findTaskStart(task)))
  const tasks = begunTasks?.map(({ end, solved, ...task }) => (isPlayed(task) ? { ...task, end, solved } : task))

  /** @param {{event: number}} problem */
  const hasHappened = ({ event }) => event <= pause.events
  return {
    length: pause.events,
    violations: recording.violations.filter(hasHappened),
    warnings: recording.warnings?.filter(hasHappened),
    script: { ...pause, done, results, questions, tasks },
    attempt: done && recording.attempt ? recording.attempt : undefined,
  }
}

/**
 * Returns a preview that is positioned before the first step of a recording.
 * @param {PlayedRun} recording
 * @param {ScenarioCard} card  The catalog's entry. A recording lacks its name and position.
 * @returns {LessonPreview|null}  Null if the scenario has errors.
 */
export function buildLessonPreview(recording, { name, lessonNumber, local }) {
  const scenario = recording.scenario && { ...recording.scenario, name, lessonNumber, custom: local }
  const completeRun = branchesFromRecording(recording).get(FIRST_RUN)
  if (!scenario || !completeRun || recording.errors.length > 0) return null
  const { start } = completeRun.landmarks
  const remainingPauses = listPauses(recording, start)

  // The preview's branch starts out empty. `advance` changes it and `position` in place, because the caller holds both.
  const branches = branchesFromRecording({ ...recording, events: [], otherRuns: [] })
  const position = { section: 0, step: 0 }
  const advance = () => {
    const pause = remainingPauses.shift()
    if (!pause) return false
    position.section = pause.section
    position.step = pause.step

    const isLast = remainingPauses.length === 0
    branches.update({ ...completeRun.info, ...describeBranchAt(recording, pause, isLast) })
    return branches.append(FIRST_RUN, 0, recording.events.slice(0, pause.events))
  }

  advance() // The first pause is the start of the run.
  return { view: { branches, config: recording.config, scenario, cursor: start }, position, advance }
}
