// The editor's model: the scenario's YAML text, its outline, its undo history and its preview run. The server parses
// and runs the text after each pause in typing.

import { findSectionBranch } from '../app/teaching/script-branches.js'
import { NO_STEP_EXPECTS } from '../model/schema/schema-steps.js'
import { Journal } from '../model/journal/journal.js'
import { saveDraft } from '../app/teaching/drafts.js'
import { isTransientError } from '../net/api.js'
import { EditQueue } from './edit-queue.js'
import { LARGEST } from '../model/schema/schema-steps.js'
import { tooLargeMessage } from './scenario-file.js'
import { pluralize } from '../model/text/names.js'

/** @import { EditResult, Outline, OutlineEdit, ParseError, PlayedRun } from '../net/wire.js' */
/** @import { StepPosition } from './outline.js' */

/**
 * @typedef {{played: PlayedRun, journal: Journal}} PreviewRun
 * @typedef {PreviewRun & {runs: PreviewRun[], text: string}} Preview  The scenario as the editor displays it. `played`
 *   has the results of all `runs`, and otherwise describes the first. `text` is the YAML that produced the run.
 */
/**
 * @typedef {object} Dependencies
 * @property {(source: string) => Promise<PlayedRun>} play
 * @property {(source: string, edit?: OutlineEdit) => Promise<EditResult>} edit
 * @property {(reason: string) => void} warn  shows a warning about an edit that failed
 * @property {(callback: () => void, ms: number) => number} [setTimer]
 * @property {(timer: number) => void} [clearTimer]
 */

/** The debounce delay for typing in the YAML text, in milliseconds. */
const DEBOUNCE_MS = 300
/** The delay before checking the text again when the server is unreachable, in milliseconds. */
const RETRY_DELAY_MS = 4000
export class ScenarioText {
  text = ''
  /**
   * The last outline received from the server, or null if the text was not valid YAML.
   * @type {Outline|null}
   */
  outline = null
  /** The text from which `outline` was parsed. */
  parsedText = ''
  /**
   * The most recent run that produced any events.
   * @type {Preview|null}
   */
  preview = null
  /** @type {ParseError[]} */
  errors = []
  /** The reason why the server could not validate the text, such as a network error, or '' if it could. */
  checkError = ''
  checking = false
  /** @type {Required<Dependencies>} */
  #dependencies
  #timer = 0
  /**
   * The undo stack for outline edits. Each item holds the previous text and outline, and the name of the edited
   * field.
   * @type {{text: string, outline: Outline|null, fieldName: string}[]}
   */
  #undoStack = []

  /**
   * @param {Dependencies} dependencies
   * @param {() => void} changed  called after every change
   */
  constructor(dependencies, changed) {
    this.#dependencies = {
      setTimer: (callback, ms) => window.setTimeout(callback, ms),
      clearTimer: timer => clearTimeout(timer),
      ...dependencies,
    }
    this.onChange = changed
    this.edits = new EditQueue(this.#dependencies, this)
  }

  /** Whether the outline matches the current text. */
  get outlineIsCurrent() {
    return this.parsedText === this.text
  }

  /** Whether the preview shows an earlier version of the text, because the current text cannot run. */
  get previewIsStale() {
    return !this.checking && this.preview !== null && this.preview.text !== this.text
  }

  /** Whether the preview shows the current text but stops early at an error. */
  get previewIsPartial() {
    return !this.checking && this.preview?.text === this.text && this.errors.length > 0
  }

  /** The failure messages of the previewed run. */
  get failures() {
    return this.preview?.played.failures ?? []
  }

  /** The warnings about the current text, such as a step that has no effect. */
  get warnings() {
    return (this.preview?.text === this.text && this.preview.played.sourceWarnings) || []
  }

  /** Whether the last check found errors or failed expectations, or could not be completed. */
  get hasProblems() {
    if (this.checking) return false
    return this.errors.length > 0 || this.checkError !== '' || this.failures.length > 0
  }

  /**
   * Sets the text after the user types in it. This discards pending outline edits and clears the undo stack.
   * @param {string} text
   * @param {number} [delayMs]
   */
  setText(text, delayMs = DEBOUNCE_MS) {
    if (this.edits.discardAll()) {
      this.#dependencies.warn('Your last outline change was discarded because the YAML changed in the meantime.')
    }
    this.#undoStack = []
    this.#updateText(text, delayMs)
  }

  /**
   * Replaces the text with a different scenario. The current one remains a draft.
   * @param {string} text
   */
  open(text) {
    this.text = text.replaceAll('\r\n', '\n')
    this.preview = null
    this.outline = null
    this.setText(this.text, 0)
  }

  /**
   * Applies the result of an outline edit and records it for undo.
   * @param {EditResult} edited
   * @param {string} fieldName  the name of the edited field; consecutive edits to one field are undone together
   */
  onEditApplied({ source, outline }, fieldName) {
    if (source !== this.text && (!fieldName || this.#undoStack.at(-1)?.fieldName !== fieldName)) {
      this.#undoStack.push({ text: this.text, outline: this.outline, fieldName })
    }
    this.#setOutline(outline, source)
    this.#updateText(source)
  }

  /** @param {string} reason */
  onEditRejected(reason) {
    this.#dependencies.warn(reason)
    this.onChange()
  }

  /** @param {string} reason */
  onUnreachable(reason) {
    this.checkError = reason
    this.onChange()
  }

  /** Whether there is an outline edit to undo. */
  get canUndo() {
    return this.#undoStack.length > 0
  }

  undo() {
    this.edits.discardAll()
    const last = this.#undoStack.pop()
    if (!last) return
    this.#setOutline(last.outline, last.text)
    this.#updateText(last.text)
  }

  /**
   * @param {Outline|null} outline
   * @param {string} text
   */
  #setOutline(outline, text) {
    this.outline = outline
    this.parsedText = text
  }

  /**
   * @param {string} text
   * @param {number} [delayMs]
   */
  #updateText(text, delayMs = DEBOUNCE_MS) {
    saveDraft(this.text, text)
    this.text = text
    this.checking = true
    this.#scheduleCheck(delayMs)
    this.onChange()
  }

  /** @param {number} ms */
  #scheduleCheck(ms) {
    this.cancelCheck()
    this.#timer = this.#dependencies.setTimer(() => void this.check(), ms)
  }

  /** Cancels the scheduled validation of the text. The next change to the text schedules it again. */
  cancelCheck() {
    this.#dependencies.clearTimer(this.#timer)
  }

  /**
   * Asks the server to parse and run the scenario text. The result is ignored if the text has changed in the
   * meantime.
   */
  async check() {
    this.cancelCheck()
    const { text } = this
    const size = new TextEncoder().encode(text).length

    /** @type {{played?: PlayedRun, checkError?: string, shouldRetry?: boolean}} */
    let result
    if (size > LARGEST) {
      result = { checkError: tooLargeMessage('The scenario', size) }
    } else {
      try {
        const [played] = await Promise.all([this.#dependencies.play(text), this.#fetchOutline(text)])
        result = { played }
      } catch (error) {
        result = { checkError: /** @type {Error} */ (error).message, shouldRetry: isTransientError(error) }
      }
    }
    if (text !== this.text) return

    this.checking = false
    this.checkError = result.checkError ?? ''
    if (result.shouldRetry) this.#scheduleCheck(RETRY_DELAY_MS)
    this.errors = result.played?.errors ?? []
    // A text that produces no events keeps the previous preview.
    if (result.played?.events?.length) this.#setPreview(result.played)
    this.onChange()
  }

  /** @param {string} text */
  async #fetchOutline(text) {
    if (this.parsedText === text && this.outline) return
    const { outline } = await this.#dependencies.edit(text)
    if (text !== this.text) return
    this.#setOutline(outline, text)
    this.onChange()
  }

  /** @param {PlayedRun} played */
  #setPreview(played) {
    const runs = [played, ...(played.otherRuns ?? [])].map(run => {
      const journal = new Journal(run.config.nodes ?? 3)
      journal.append(run.events)
      return { played: run, journal }
    })
    const results = runs.flatMap(run => run.played.results)
    this.preview = { played: { ...played, results }, journal: runs[0].journal, runs, text: this.text }
  }

  /**
   * Returns the preview of the run that contains a section, by default the last.
   * @param {number} [section]  The section's index.
   */
  findRun(section = Infinity) {
    const scenario = this.preview?.played.scenario
    return this.preview?.runs[scenario ? findSectionBranch(scenario, section + 1) - 1 : 0]
  }

  /**
   * Returns the sequence number of the event at which a step finished in the preview run, or 0 if the step did not
   * run.
   * @param {StepPosition} position
   */
  eventAt({ section, step }) {
    const steps = this.preview?.text === this.text ? (this.findRun(section)?.played.steps ?? []) : []
    return steps.find(candidate => candidate.section === section + 1 && candidate.step === step + 1)?.events ?? 0
  }

  /**
   * Returns the last event before a step of the preview run, or its end if `position` is null.
   * @param {StepPosition|null} position
   */
  eventBefore(position) {
    const { section = Infinity, step = 0 } = position ?? {}
    const steps = this.findRun(section)?.played.steps ?? []
    return steps.findLast(at => at.section <= section || (at.section === section + 1 && at.step <= step))?.events ?? 1
  }
}

/**
 * Returns the failures that are neither failed expectations nor invariant violations, such as an answer that
 * contradicts the run.
 * @param {PlayedRun} played
 */
export function otherFailures({ failures }) {
  return failures.filter(text => !/^\S+ expected after event \d+/.test(text) && !text.includes(NO_STEP_EXPECTS))
}

/** @param {number} count */
const describePassed = count => (count === 1 ? '1 expectation passed' : `all ${count} expectations passed`)

/**
 * Returns the toolbar's summary of the scenario's errors and expectation results. If an error stopped the run, the
 * summary also counts the expectations that failed before the error.
 * @param {ScenarioText} scenarioText
 */
export function statusText({ checkError, errors, warnings, preview, failures, previewIsPartial }) {
  if (checkError) return checkError
  const errorSummary = pluralize(errors.length, 'error')
  if (errors.length > 0 && !previewIsPartial) return errorSummary
  if (!preview) return 'Checking…'
  const { results } = preview.played
  const eventCount = preview.runs.reduce((sum, { played }) => sum + played.events.length, 0)
  const failed = results.filter(result => !result.passed).length

  const parts = []
  if (previewIsPartial) parts.push(errorSummary)
  else if (failed === 0) parts.push(`${eventCount} events`)

  if (failed > 0) parts.push(`${failed} of ${results.length} expectations failed`)
  else if (!previewIsPartial && results.length > 0) parts.push(describePassed(results.length))

  const hasUnexpectedViolation = failures.some(failure => failure.includes(NO_STEP_EXPECTS))
  if (hasUnexpectedViolation) parts.push('unexpected invariant violation')
  const others = otherFailures(preview.played).length
  if (others > 0) parts.push(`${pluralize(others, 'other check')} failed`)
  if (warnings.length > 0) parts.push(pluralize(warnings.length, 'warning'))
  return parts.join('; ')
}
