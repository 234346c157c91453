// Shows the first step of a lesson from a precomputed recording while a static site's worker starts. The simulator is
// deterministic, so the session that is created later has the same events and continues without a visible change.

import { branchesFromRecording } from './branches.js'

/**
 * The start of a lesson, before it has a session.
 * @typedef {object} LessonPreview
 * @property {Pick<import('./store.js').View, 'branches'|'config'|'scenario'|'cursor'>} view
 * @property {{section?: number, step?: number}} position  How far the session must play the scenario to catch up.
 */

/**
 * Cuts a recording down to the events of the player's first step. If that step asks a question, the preview ends after
 * the cluster's startup instead. It returns null for a challenge, which cannot start without a session.
 * @param {import('../net/wire.js').PlayedRun} recording
 * @param {import('../net/wire.js').ScenarioCard} card  The catalog's entry. A recording lacks its name and position.
 * @returns {LessonPreview|null}
 */
export function buildLessonPreview(recording, { name, path, own }) {
  const { config } = recording
  const scenario = recording.scenario && { ...recording.scenario, name, path, own }
  const landmarks = branchesFromRecording(recording).get(1)?.landmarks
  if (!scenario || scenario.challenge || !landmarks) return null
  const [first, second] = scenario.sections
  const hasIntroStep = scenario.about && !scenario.path
  const playsSection = !hasIntroStep && first?.title && second?.title && !first.steps.some(step => step.question)
  const position = playsSection ? { section: 1, step: first.steps.length } : { section: 0, step: 0 }
  const length = playsSection ? landmarks.sections[1].seq - 1 : landmarks.start
  const hasHappened = (/** @type {{event: number}} */ { event }) => event <= length
  const branches = branchesFromRecording({
    ...recording,
    events: recording.events.slice(0, length),
    violations: recording.violations.filter(hasHappened),
    warnings: recording.warnings?.filter(hasHappened),
  })
  const results = recording.results.filter(({ section }) => section <= position.section)
  for (const { info } of branches.list()) info.script = { ...position, done: false, seq: length, results }
  return { view: { branches, config, scenario, cursor: landmarks.start }, position }
}
