// Computes the status of a scenario's sections and expectations at the cursor.

import { findScriptBranch, findSectionBranch, listBranchSections } from './script-branches.js'

/** @import { ExpectResult, Scenario, ScenarioSection, ScriptProgress } from '../../net/wire.js' */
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
  return followsLesson && !(branch?.info.script?.done && cursor >= (branch.info.attempt?.start ?? Infinity)) ? '' : goal
}

/**
 * @param {Pick<Store, 'branch'|'view'>} store
 * @returns {SectionStatus[]}
 */
export function getSectionStatuses(store) {
  const { branch, view } = store
  if (!view.scenario || !branch) return []
  const script = branch.info.script
  const titled = branch.landmarks.sections
  // Only a titled section has an event of its own. The top-level steps begin with the run,
  // whether or not they are setup.
  const hasBegun = Boolean(script?.section || titled.length)
  const { scenario } = view
  const run = findScriptBranch({ branches: view.branches, branch: branch.info.id })
  const own = listBranchSections(scenario, run)
  const marks = hasBegun && own[0]?.title === '' ? [{ seq: 1 }, ...titled] : titled
  return scenario.sections.map((section, index) => {
    const number = index + 1
    const i = own.indexOf(section)
    if (i < 0) {
      const state = findSectionBranch(scenario, number) < run ? 'done' : 'upcoming'
      return { number, title: section.title, section, isInRun: false, first: 0, last: 0, expectations: [], state }
    }
    const first = marks[i]?.seq ?? 0
    const last = marks[i + 1] ? marks[i + 1].seq - 1 : first ? branch.journal.length : 0
    const started = first > 0 && first <= view.cursor
    const played = marks.length > i + 1 || hasPlayedSection(script, section, number)
    const expectations = getExpectationStatuses(section, number, script?.results ?? [], view.cursor)
    const failed = expectations.some(result => result.state === 'failed')
    const finished = started && played && view.cursor >= last
    return {
      number,
      isInRun: true,
      title: section.title,
      section,
      first,
      last,
      expectations,
      state: failed ? 'failed' : finished ? 'done' : started ? 'current' : 'upcoming',
    }
  })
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
 * @param {ScenarioSection} section
 * @param {number} number
 * @param {ExpectResult[]} results
 * @param {number} cursor
 * @returns {Expectation[]}
 */
function getExpectationStatuses(section, number, results, cursor) {
  return section.steps.flatMap(
    /** @returns {Expectation[]} */ (step, i) => {
      const found = results.filter(
        result => result.section === number && result.step === i + 1 && result.event <= cursor,
      )
      if (found.length === 0 && step.expect) return [{ text: step.text, state: 'pending', seq: 0, failureReason: '' }]
      return found.map(
        result =>
          /** @type {Expectation} */ ({
            text: result.text,
            state: result.passed ? 'passed' : 'failed',
            seq: result.event,
            failureReason: result.actual ?? '',
          }),
      )
    },
  )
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
