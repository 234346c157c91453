// The player's model. It divides a scenario into steps, each of which is one screen, and finds the events that a step
// plays. It depends on neither the DOM nor the store.

import { isAnswerable } from '../app/teaching/questions.js'
import { countSetupSections, getDefaultStage, isPlainChallenge } from '../app/teaching/scenario-kind.js'
import { findSectionBranch, listBranchSections } from '../app/teaching/script-branches.js'

/** @import { Step } from '../app/teaching/scenario-kind.js' */
/** @import { Scenario, ScriptProgress } from '../net/wire.js' */

/**
 * The part of one of a scenario's runs that the server has played.
 * @typedef {object} PlayedScript
 * @property {ScriptProgress} script
 * @property {number} start  The last event of the cluster's startup.
 * @property {{seq: number}[]} sections  The first event of each titled section.
 * @property {number} [routineEnd]  The last event before the first fault or the second election, if the run has one.
 */
/**
 * The events that a step plays.
 * @typedef {object} StepRange
 * @property {number} from  The event at which the step's question or task waits, or else the one after which it begins.
 * @property {number} to  The last event that the reader may see in this step.
 * @property {boolean} beforeQuestion  Whether an unanswered question follows event `to`, so that captions and majority
 *   counters could reveal its answer.
 */

/**
 * Lists one step for each question or task, and one for each section that has neither.
 * @param {Scenario['sections']} sections
 * @param {Step['stage']} defaultStage
 * @returns {Step[]}
 */
function listSectionSteps(sections, defaultStage) {
  return sections.flatMap(({ steps, stage = defaultStage }, i) => {
    /** @type {Step} */
    const plainStep = { kind: 'section', section: i + 1, key: '', stage }
    const exercises = steps.flatMap(({ question, task }, j) => {
      if (!question && !task) return []
      return [{ ...plainStep, key: `${i + 1}.${j + 1}`, question, task }]
    })
    return exercises.length > 0 ? exercises : [plainStep]
  })
}

/**
 * Lists a scenario's steps. The description is a step of its own, except in a plain challenge or with `intro: false`.
 * @internal
 * @param {Scenario} scenario
 * @returns {Step[]}
 */
export function listSteps(scenario) {
  const { sections, challenge, description, skipIntro } = scenario
  const defaultStage = getDefaultStage(scenario)
  const sectionSteps = listSectionSteps(sections, defaultStage)
  const shown = sectionSteps.slice(countSetupSections(scenario))

  /**
   * Returns a step that belongs to no section, and has the same stage as its neighbor.
   * @param {Step['kind']} kind
   * @param {Step} [neighbor]
   * @returns {Step}
   */
  const withoutSection = (kind, neighbor) => ({ kind, section: 0, key: '', stage: neighbor?.stage ?? defaultStage })

  if (isPlainChallenge(scenario)) {
    const last = sectionSteps.at(-1) ?? withoutSection('challenge')
    return [...shown.slice(0, -1), { ...last, kind: 'challenge' }]
  }

  const steps = []
  if (description && !skipIntro) steps.push(withoutSection('intro', sectionSteps[0]))
  for (const [i, step] of shown.entries()) {
    steps.push(step)
    const endsSection = shown[i + 1]?.section !== step.section
    if (endsSection && sections[step.section - 1].fix) steps.push(withoutSection('fix', step))
  }
  steps.push(withoutSection('end', sectionSteps.at(-1)))
  if (challenge) steps.push(withoutSection('challenge'))
  return steps
}

/** Maps a scenario's steps to the events of its runs. */
export class LessonPlan {
  #scenario
  #runs
  #answers

  /**
   * @param {Scenario} scenario
   * @param {PlayedScript} played  The first run.
   * @param {ReadonlyMap<string, unknown>} answers  The answers so far, by question key.
   * @param {PlayedScript[]} [laterRuns]  The runs of the sections that start over, as far as the page has them.
   */
  constructor(scenario, played, answers, laterRuns = []) {
    this.#scenario = scenario
    this.#runs = [played, ...laterRuns]
    this.#answers = answers
    this.steps = listSteps(scenario)
  }

  /**
   * Returns the ID of the script's branch that has a step's events.
   * @param {number} index
   */
  findBranch(index) {
    return findSectionBranch(this.#scenario, this.#findSection(this.steps[index]))
  }

  /**
   * Returns the event at which a step's run comes into view after starting over, or 0 in the first run.
   * @param {number} index
   */
  findRunStart(index) {
    return this.#findRunStart(this.#findSection(this.steps[index]))
  }

  /** @param {number} section */
  #findRunStart(section) {
    const first = this.#scenario.sections.slice(0, section).findLastIndex(({ startOver }) => startOver) + 1
    return first && (this.#findSectionStart(first) ?? 0)
  }

  /**
   * Returns the section that a step shows or follows, or 0 for the introduction.
   * @param {Step} step
   */
  #findSection({ kind, section }) {
    const { sections } = this.#scenario
    if (section || kind === 'intro') return section
    return kind === 'fix' ? sections.findIndex(({ fix }) => fix) + 1 : sections.length
  }

  /**
   * @param {number} section
   * @returns {PlayedScript|undefined}
   */
  #findRun(section) {
    return this.#runs[findSectionBranch(this.#scenario, section) - 1]
  }

  /**
   * Reports whether a step has a question or a task that the reader has not finished.
   * @param {number} index
   */
  isOpen(index) {
    const { key } = this.steps[index]
    return key !== '' && !this.#answers.has(key)
  }

  /**
   * Reports whether a step has a question that is not answered yet.
   * @param {number} index
   */
  isAsking(index) {
    return Boolean(this.steps[index].question) && this.isOpen(index)
  }

  /**
   * Returns the last event of the failure that an earlier step has shown with its fix, or 0. Its violations are no
   * longer the subject of step `index`.
   * @param {number} index
   */
  findFixedFailureEnd(index) {
    const fix = this.steps.findIndex(({ kind }) => kind === 'fix')
    const followsFix = fix >= 0 && this.steps.slice(fix, index + 1).some(({ kind }) => kind === 'section')
    return followsFix && this.findBranch(fix) === this.findBranch(index) ? (this.range(fix)?.to ?? 0) : 0
  }

  /**
   * Reports whether nothing builds on the solution of a step's task, because a new run follows it directly.
   * @param {number} index
   */
  startsOverAfterTask(index) {
    return !this.#hasOutcome(this.steps[index]) && this.findBranch(index + 1) !== this.findBranch(index)
  }

  /**
   * Returns the position of a step's task in the run, once the script has reached it.
   * @param {Step} step
   */
  findTask({ key, section }) {
    return this.#findRun(section)?.script.tasks?.find(task => `${task.section}.${task.step}` === key)
  }

  /**
   * Returns the events of a step, or null if the server has not played them all. A step stops at its question or task
   * while that is open, and then includes the outcome. The outcome of a task starts with the script's solution.
   * @param {number} index
   * @returns {StepRange|null}
   */
  range(index) {
    const step = this.steps[index]
    const next = this.steps[index + 1]
    const isAnswered = step.key !== '' && !this.isOpen(index)

    // The outcome ends at the next question or task of the same section, if there is one.
    const extendsIntoNext = isAnswered && next.section === step.section
    let end
    if (extendsIntoNext) end = this.#findPause(next)
    else if (isAnswered) end = this.#findSectionEnd(step.section)
    else end = this.#findPause(step)
    if (end === undefined) return null

    const to = Math.min(end, this.#findGoalBeforeFix(index) ?? end)
    return {
      from: Math.min(this.#findStart(step) ?? to, to),
      to,
      beforeQuestion: this.isAsking(extendsIntoNext ? index + 1 : index),
    }
  }

  /**
   * Returns the events that a step plays stop by stop, or null if the server has not played them all. These are its
   * setup while its question or task is open, and otherwise its range. A challenge starts at once, so it has none.
   * @param {number} index
   * @returns {{from: number, to: number, followsQuestion: boolean}|null}
   */
  narratedRange(index) {
    const range = this.range(index)
    if (!range) return null
    const { kind, key, section, question } = this.steps[index]
    const { to } = range
    if (kind === 'challenge') return { from: to, to, followsQuestion: false }

    const startsSection = kind === 'section' && this.steps[index - 1]?.section !== section
    const isOutcome = key !== '' && !this.isOpen(index)
    const from = startsSection && !isOutcome ? this.#findSetupStart(section) : range.from
    return { from: Math.min(from, to), to, followsQuestion: isOutcome && Boolean(question) }
  }

  /**
   * Reports whether a step is the first of its section, and an action precedes its question or task.
   * @param {number} index
   */
  hasSetup(index) {
    const { key, section } = this.steps[index]
    if (!key || this.steps[index - 1]?.section === section) return false
    const position = Number(key.split('.')[1])
    return this.#scenario.sections[section - 1].steps.slice(0, position - 1).some(step => !step.expect)
  }

  /**
   * The first section also plays the top-level steps from their first fault or second election on.
   * @param {number} section
   */
  #findSetupStart(section) {
    const { start, routineEnd = Infinity } = this.#runs[0]
    const sectionStart = this.#findSectionStart(section) ?? start
    const followsSetup = section === 2 && countSetupSections(this.#scenario) > 0 && !this.#findRunStart(section)
    return followsSetup ? Math.min(sectionStart, routineEnd) : sectionStart
  }

  /**
   * Reports whether a step ends in the state that a later, unanswered question is about, so that a quorum outline
   * could reveal that answer. It returns false if the step shows the outcome of its own question or task.
   * @param {number} index
   */
  previewsQuestion(index) {
    const { key, section, task } = this.steps[index]
    if (task) return false // The reader needs the whole picture to work on a task.
    if (key && this.#hasOutcome(this.steps[index])) return false

    // Sections are numbered from 1, so index `section` is the next one. An expectation does not change the state.
    const nextInScript = this.#scenario.sections
      .filter((_, i) => i >= section && findSectionBranch(this.#scenario, i + 1) === this.findBranch(index))
      .flatMap(({ steps }) => steps)
      .find(step => !step.expect)
    if (!nextInScript?.question) return false

    const questionIndex = this.steps.findIndex((step, i) => i > index && step.question)
    return questionIndex >= 0 && this.isAsking(questionIndex)
  }

  /**
   * Returns the index of the first step that shows event `cursor` of a script's branch.
   * @param {number} cursor
   */
  findStepAt(cursor, branch = 1) {
    const isOnBranch = (/** @type {number} */ i) => this.findBranch(i) === branch
    const index = this.steps.findIndex((_, i) => isOnBranch(i) && cursor <= (this.range(i)?.to ?? Infinity))
    if (index < 0) {
      const lastOnBranch = this.steps.findLastIndex((_, i) => isOnBranch(i))
      return Math.max(0, lastOnBranch)
    }

    // The events between an open question or task and the end of its section belong to its step.
    const previous = index - 1
    const followsOpenStep = previous >= 0 && isOnBranch(previous) && this.isOpen(previous)
    if (!followsOpenStep) return index
    const sectionEnd = this.#findSectionEnd(this.steps[previous].section) ?? Infinity
    return cursor <= sectionEnd ? previous : index
  }

  /**
   * Returns what the primary button does in a step. 'wait' means that a class hides the question's answers until the
   * teacher has played past it, and 'act' means that the reader must first reach a task's goal.
   * @param {number} index
   * @returns {'check'|'wait'|'act'|'continue'|'finish'}
   */
  primaryAction(index) {
    const { question } = this.steps[index]
    if (question && this.isAsking(index)) return isAnswerable(question) ? 'check' : 'wait'
    if (this.isOpen(index)) return 'act'
    return index === this.steps.length - 1 ? 'finish' : 'continue'
  }

  /**
   * Returns how much of each section the reader has completed, from 0 to 1. The current step counts as half done.
   * @param {number} index  The index of the current step.
   */
  sectionProgress(index) {
    const progress = this.#scenario.sections.map((_, i) => {
      const stepIndexes = this.steps.flatMap((step, at) => (step.section === i + 1 ? [at] : []))
      const finished = stepIndexes.filter(at => at < index).length
      const started = stepIndexes.includes(index) ? 0.5 : 0
      return (finished + started) / stepIndexes.length
    })
    return progress.slice(countSetupSections(this.#scenario))
  }

  /**
   * Returns the failed expectations that a step reports. The first section also reports those of the setup section.
   * @param {number} index
   */
  failures(index) {
    const { kind, section } = this.steps[index]
    const range = this.range(index)
    if (!range || range.beforeQuestion) return []
    const firstShown = countSetupSections(this.#scenario) + 1
    return this.#runs
      .flatMap(({ script }) => script.results ?? [])
      .filter(result => !result.passed && (kind === 'end' || Math.max(result.section, firstShown) === section))
  }

  /**
   * Reports whether an action follows a step's question in the same section.
   * @param {Step} step
   */
  #hasOutcome({ key, section }) {
    const position = Number(key.split('.')[1])
    return this.#scenario.sections[section - 1].steps.slice(position).some(step => !step.expect && !step.question)
  }

  /**
   * Returns the event at which a step's task is solved, if only the rest of the solution lies between it and a fix. The
   * fix is about the goal, so it follows directly.
   * @param {number} index
   */
  #findGoalBeforeFix(index) {
    const step = this.steps[index]
    if (!step.task || this.steps[index + 1].kind !== 'fix') return undefined
    return this.#hasOutcome(step) ? undefined : this.findTask(step)?.solved
  }

  /**
   * Returns the `from` of a step's range. The final step replays the whole run.
   * @param {Step} step
   */
  #findStart(step) {
    if (!step.section) return this.#findRunStart(this.#findSection(step)) || this.#runs[0].start
    return step.key ? this.#findPause(step) : this.#findSectionStart(step.section)
  }

  /**
   * Returns the event at which a step first waits for the reader.
   * @param {Step} step
   */
  #findPause(step) {
    const { kind, key, section } = step
    if (kind === 'intro') return this.#runs[0].start
    if (step.task) return this.findTask(step)?.event
    if (key) {
      return this.#findRun(section)?.script.questions?.find(asked => `${asked.section}.${asked.step}` === key)?.event
    }
    return this.#findSectionEnd(this.#findSection(step))
  }

  /**
   * Returns the event at which a section starts, or undefined if that is not known yet. Sections are numbered from 1.
   * @param {number} section
   * @returns {number|undefined}
   */
  #findSectionStart(section) {
    const own = this.#scenario.sections[section - 1]
    if (!own?.title) return section === 1 ? this.#runs[0].start : undefined

    // A run records the starts of only its own titled sections.
    const run = this.#findRun(section)
    const inRun = listBranchSections(this.#scenario, findSectionBranch(this.#scenario, section))
    const index = inRun.filter(({ title }) => title).indexOf(own)
    return run?.script.sectionStarts ? run.script.sectionStarts[index] : run?.sections[index]?.seq
  }

  /**
   * Returns the last event of a section, or undefined if the server has not played it all.
   * @param {number} section  The section's number, from 1.
   * @returns {number|undefined}
   */
  #findSectionEnd(section) {
    const run = this.#findRun(section)
    if (!run) return undefined
    const { script, start } = run

    const next = this.#scenario.sections[section]
    const nextStart = next && !next.startOver ? this.#findSectionStart(section + 1) : undefined
    if (nextStart !== undefined) return nextStart - 1

    const isPastLastStep =
      script.section === section && script.step >= this.#scenario.sections[section - 1]?.steps.length
    if (!script.done && !isPastLastStep) return undefined
    return script.events ?? start
  }
}
