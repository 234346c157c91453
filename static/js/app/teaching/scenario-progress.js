// Computes the status of a scenario's sections and expectations at the cursor.

import { findScriptBranch, findSectionBranch, listBranchSections } from './script-branches.js'

/** @import { ExpectResult, Scenario, ScenarioSection, ScriptProgress } from '../../net/wire.js' */
/** @import { Branch } from '../session/branches.js' */
/** @import { Store } from '../store.js' */

/** @typedef {{text: string, state: 'pending'|'passed'|'failed', seq: number, failureReason: string}} Expectation */
/**
 * @typedef {object} SectionStatus
 * @property {number} number  The section's position in the scenario, starting at 1.
 * @property {string} title
 * @property {ScenarioSection} section
 * @property {'upcoming'|'current'|'done'|'failed'} state
 * @property {boolean} isInRun  Whether the section belongs to the run on screen. Otherwise, it has no events.
 * @property {number} first  The section's first event, or 0 if the script has not reached it.
 * @property {number} last  The section's last event so far.
 * @property {Expectation[]} expectations
 */

/**
 * Returns the goal of the scenario's challenge, or '' until the cursor has reached the end of a
 * lesson that precedes it.
 * @param {Store} store
 */
export function getGoalAtCursor({ branch, view: { scenario, cursor } }) {
  const { goal = '', followsLesson } = scenario?.challenge ?? {}
  const isLessonOver = branch?.info.script?.done && cursor >= (branch.info.attempt?.start ?? Infinity)
  return followsLesson && !isLessonOver ? '' : goal
}

/**
 * Returns the status of each of the scenario's sections at the cursor, including those of its other runs.
 * @param {Pick<Store, 'branch'|'view'>} store
 * @returns {SectionStatus[]}
 */
export function getSectionStatuses({ branch, view }) {
  const { scenario, cursor } = view
  if (!scenario || !branch) return []
  const { script } = branch.info
  const run = findScriptBranch({ branches: view.branches, branch: branch.info.id })
  const runSections = listBranchSections(scenario, run)
  const starts = listSectionStarts(branch, runSections)

  return scenario.sections.map((section, index) => {
    const number = index + 1
    const { title } = section
    const indexInRun = runSections.indexOf(section)
    if (indexInRun < 0) {
      const state = findSectionBranch(scenario, number) < run ? 'done' : 'upcoming'
      return { number, title, section, isInRun: false, first: 0, last: 0, expectations: [], state }
    }

    // Both ends are 0 until the script reaches the section.
    const first = starts[indexInRun]?.seq ?? 0
    const nextStart = starts[indexInRun + 1]
    let last = 0
    if (nextStart) last = nextStart.seq - 1
    else if (first) last = branch.journal.length

    const isPlayed = Boolean(nextStart) || hasPlayedSection(script, section, number)
    const expectations = getExpectationStatuses(section, number, script?.results ?? [], cursor)
    const state = getSectionState({ first, last, expectations }, isPlayed, cursor)
    return { number, isInRun: true, title, section, first, last, expectations, state }
  })
}

/**
 * Returns the first event of each of a run's sections that the script has reached.
 * @param {Branch} branch
 * @param {ScenarioSection[]} sections  The sections of the branch's run.
 * @returns {{seq: number}[]}
 */
function listSectionStarts({ info, landmarks }, sections) {
  // Only a titled section has an event of its own. The top-level steps begin with the run,
  // whether or not they are setup.
  const titled = landmarks.sections
  const hasBegun = Boolean(info.script?.section || titled.length)
  const hasTopLevelSteps = sections[0]?.title === ''
  return hasBegun && hasTopLevelSteps ? [{ seq: 1 }, ...titled] : titled
}

/**
 * Returns the state at the cursor of a section in the run on screen.
 * @param {Pick<SectionStatus, 'first'|'last'|'expectations'>} section
 * @param {boolean} isPlayed  Whether the script has played all of the section's steps.
 * @param {number} cursor
 * @returns {SectionStatus['state']}
 */
function getSectionState({ first, last, expectations }, isPlayed, cursor) {
  const hasFailed = expectations.some(({ state }) => state === 'failed')
  if (hasFailed) return 'failed'

  const hasStarted = first > 0 && first <= cursor
  if (!hasStarted) return 'upcoming'
  return isPlayed && cursor >= last ? 'done' : 'current'
}

/**
 * Reports whether the script has played every step of a section that has started.
 * @param {ScriptProgress|null|undefined} script
 * @param {ScenarioSection} section
 * @param {number} number
 */
function hasPlayedSection(script, section, number) {
  if (!script) return false
  return script.done || script.section > number || script.step >= section.steps.length
}

/**
 * Returns the results of a section's expectations up to the cursor. A step that has none yet is pending.
 * @param {ScenarioSection} section
 * @param {number} number  The section's position in the scenario, starting at 1.
 * @param {ExpectResult[]} results
 * @param {number} cursor
 * @returns {Expectation[]}
 */
function getExpectationStatuses(section, number, results, cursor) {
  const sectionResults = results.filter(result => result.section === number && result.event <= cursor)

  /** @type {Expectation[]} */
  const expectations = []
  for (const [i, step] of section.steps.entries()) {
    const stepResults = sectionResults.filter(result => result.step === i + 1)
    if (step.expect && stepResults.length === 0) {
      expectations.push({ text: step.text, state: 'pending', seq: 0, failureReason: '' })
    }
    for (const { text, passed, event, actual } of stepResults) {
      expectations.push({ text, state: passed ? 'passed' : 'failed', seq: event, failureReason: actual ?? '' })
    }
  }
  return expectations
}

/**
 * Returns the section that contains the cursor, or the run's first section if none has started.
 * @param {SectionStatus[]} sections
 * @param {number} cursor
 */
export function currentSection(sections, cursor) {
  return (
    sections.findLast(section => section.first > 0 && section.first <= cursor) ??
    sections.find(({ isInRun }) => isInRun) ??
    sections[0]
  )
}

/**
 * Returns the first group of nodes that a scenario's script will partition or isolate. A lesson puts these nodes at
 * the top of the ring before it starts, so that the partition line is horizontal and no node moves when it appears.
 * @param {Scenario} scenario
 * @param {number} [run]  The ID of the script's branch.
 * @returns {number[]} the node IDs, or an empty array if the script has no partition
 */
export function findFirstPartitionedGroup(scenario, run = 1) {
  const step = listBranchSections(scenario, run)
    .flatMap(({ startOver, steps }) => [...(startOver?.steps ?? []), ...steps.map(({ text }) => text)])
    .find(text => /^(partition|isolate):/.test(text))
  return [...(step?.split(']')[0].matchAll(/N-(\d+)/g) ?? [])].map(([, id]) => Number(id))
}
