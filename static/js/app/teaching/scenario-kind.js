// Decides how a scenario is shown. The decisions use only its content, so that a teacher's file is
// shown like a built-in one.

/** @import { Question, Scenario, Task } from '../../net/wire.js' */

/**
 * One screen of the player. A section has one step for each of its questions and for its task, or a single step
 * if it has neither.
 * @typedef {object} Step
 * @property {'intro'|'section'|'challenge'|'fix'|'end'} kind  A 'challenge' step follows a lesson's end, or is a plain
 *   challenge's last section. A 'fix' step shows the run so far beside its replay under the rules of a section's fix.
 * @property {number} section  The section's position in the scenario, starting at 1, or 0 if the step has no section.
 * @property {string} key  The position of the step's question or task in the scenario file, such as "2.5" for the fifth
 *   item of section 2, or '' if it has neither.
 * @property {Question} [question]
 * @property {Task} [task]
 * @property {'cluster'|'diagram'} stage
 */

/**
 * Reports whether a scenario is one of the reference scenarios.
 * @param {Scenario} scenario
 */
export const isReference = scenario => Boolean(scenario.tags?.includes('reference'))

/**
 * Reports whether a scenario's steps only set up its challenge.
 * @param {Scenario} scenario
 */
export const isPlainChallenge = ({ challenge }) => Boolean(challenge && !challenge.followsLesson)

/**
 * Reports whether a section has a question or a task.
 * @param {Scenario['sections'][number]} section
 */
const waitsForReader = ({ steps }) => steps.some(step => step.question || step.task)

/**
 * Reports whether a scenario contains questions or tasks.
 * @param {Scenario} scenario
 */
export const isLesson = ({ sections }) => sections.some(waitsForReader)

/**
 * Returns 1 if a scenario begins with a setup section, and otherwise 0. A setup section consists of top-level steps
 * that precede a titled section and ask nothing of the reader. The player gives it no screen and no number.
 * @param {Scenario} scenario
 */
export function countSetupSections({ sections: [first, second] }) {
  if (!second || first.title) return 0
  return waitsForReader(first) ? 0 : 1
}

/**
 * Returns the puzzle that takes the cluster's place on the stage, or '' if the stage shows the run. Until a scenario
 * first acts on its cluster, the cluster's empty logs would only contradict the puzzle.
 * @param {Scenario} scenario
 * @param {Pick<Step, 'section'|'question'>} step
 */
export function findStagePuzzle({ sections }, { section, question }) {
  const begun = sections.slice(0, section)
  const lastRestart = begun.findLastIndex(({ startOver }) => startOver)
  const inRun = begun.slice(Math.max(0, lastRestart))

  const hasSetup = inRun.some(({ startOver }) => startOver?.steps.length)
  const hasAction = inRun.some(({ steps }) => steps.some(step => !step.question && !step.expect))
  if (hasSetup || hasAction) return ''
  return question?.puzzle ?? ''
}

/**
 * Returns the view for the sections that have no `stage`.
 * @param {Scenario} scenario
 */
export const getDefaultStage = scenario => (isReference(scenario) ? 'diagram' : 'cluster')

/**
 * Returns the fix of a scenario, which at most one section has.
 * @param {Scenario|null|undefined} scenario
 */
export const findFix = scenario => scenario?.sections.find(({ fix }) => fix)?.fix

/**
 * Reports whether a scenario has text that is rendered as Markdown, and so could contain a link.
 * @param {Scenario} scenario
 */
export function hasProse({ markdown = {}, description, takeaway, challenge, sections }) {
  // A link is rendered only from a syntax tree, so this check also covers a field that is not listed here.
  if (Object.keys(markdown).length > 0) return true
  if (description || takeaway || challenge) return true
  return sections.some(sectionHasProse)
}

/** @param {Scenario['sections'][number]} section */
function sectionHasProse({ text, fix, uses, tests, steps }) {
  if (text || fix) return true
  if (uses?.length || tests?.length) return true
  return steps.some(step => step.question || step.task)
}
