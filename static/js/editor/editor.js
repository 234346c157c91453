// <rp-editor> is the scenario editor. The author edits a scenario as an outline or as YAML, next to a live preview of
// its run.

import * as api from '../net/api.js'
import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { acceptDroppedFiles } from './files.js'
import { loadFormatReference } from './format-reference.js'
import { renderPreviewPane } from './preview-pane.js'
import { renderItemForm } from './item-form.js'
import { renderOutlineForm, sectionName } from './outline-form.js'
import { listProblems } from './problems.js'
import { resumeAfterRecording } from './record-steps.js'
import { computeStepStatuses } from './step-status.js'
import { highlightsByLine, stepAtLine } from './outline.js'
import { renderErrorList } from './error-list.js'
import { ScenarioText } from './scenario-text.js'
import { renderToolbar } from './toolbar.js'
import { loadDraft, loadRecorder, saveRecorder } from '../app/teaching/drafts.js'
import '../diagram/diagram.js'
import './source.js'

/** @import { Child, VNode } from '../components/vdom.js' */
/** @import { Outline, OutlineEdit } from '../net/wire.js' */
/** @import { ItemForm } from './item-form.js' */
/** @import { StepPosition } from './outline.js' */
/** @import { View } from './preview-pane.js' */
/** @import { Problem } from './problems.js' */
/** @import { SourceEditor } from './source.js' */
/** @import { Tab } from './toolbar.js' */

export class Editor extends Component {
  scenarioText = new ScenarioText(
    {
      play: source => api.playRun({ source }),
      edit: api.editScenario,
      warn: reason => this.app.showToast(reason, 'warn'),
    },
    () => this.#onScenarioChange(),
  )
  /** @type {Tab} */
  tab = 'outline'
  /** @type {View} */
  view = 'diagram'
  cursor = Infinity
  /**
   * The step that is selected in the outline.
   * @type {StepPosition|null}
   */
  selectedStep = null
  /**
   * The form that is shown in place of the outline.
   * @type {ItemForm|null}
   */
  form = null
  /** Whether the form's item is being applied and checked. */
  isSaving = false
  /** @type {ReturnType<typeof listProblems>} */
  problems = []
  /** The 1-based line of the caret in the YAML text. */
  #caretLine = 0
  /**
   * The name and untrimmed value of the field that the user last typed in. The value is saved because the server
   * trims whitespace.
   */
  lastInput = { name: '', text: '' }
  /**
   * The status of each step (passed, failed or invalid), keyed by stepKey.
   * @type {ReturnType<typeof computeStepStatuses>}
   */
  stepStatuses = new Map()
  /**
   * A cache of rendered step rows, keyed by stepKey.
   * @type {Map<string, {signature: string, row: VNode}>}
   */
  rowCache = new Map()
  /**
   * The rendered scenario format reference, which is empty until it has loaded.
   * @type {Child[]}
   */
  formatReference = []
  /**
   * The index of the section whose run the preview shows. Without one, it shows the last run.
   * @type {number|undefined}
   */
  previewedSection = undefined
  /**
   * The most recently displayed preview, saved to detect when a new preview arrives.
   * @type {unknown}
   */
  #lastPreview = null
  /**
   * The syntax highlighting from the last outline, and the source lines that it applies to.
   * @type {{outline: unknown, lines: string[], highlights: ReturnType<typeof highlightsByLine>}}
   */
  #highlighting = { outline: null, lines: [], highlights: highlightsByLine(null) }

  static watchedKeys = stateKeys('breakpoint')

  connectedCallback() {
    super.connectedCallback()
    this.#listenToPanes()
    addEventListener('beforeunload', this.#confirmLeaving)
    acceptDroppedFiles(this)
    this.scenarioText.open(loadDraft())

    // A recording is used only once, and only for the text from which it started.
    const recorder = loadRecorder()
    saveRecorder(null)
    if (recorder?.draft === this.scenarioText.text) void resumeAfterRecording(this, recorder)
  }

  /** Handles the events that bubble up from the YAML editor and the preview. */
  #listenToPanes() {
    this.addEventListener('rp-input', event => {
      this.form = null // Its position may no longer be right.
      this.scenarioText.setText(/** @type {CustomEvent} */ (event).detail.text)
    })
    this.addEventListener('rp-caret-move', event => {
      this.#caretLine = /** @type {CustomEvent} */ (event).detail.line
      this.selectStep(this.#findStepAtLine(this.#caretLine))
    })
    this.addEventListener('rp-seek', event => this.seek(/** @type {CustomEvent} */ (event).detail.seq))

    // The preview is read-only, so its events must not reach the app's handlers.
    for (const name of ['rp-action', 'rp-seek', 'rp-select', 'rp-open-menu']) {
      this.addEventListener(name, event => this.#blockPreviewEvent(event))
    }
    this.addEventListener('keydown', event => {
      const isInDiagram = /** @type {Element} */ (event.target).closest('rp-diagram')
      if (isInDiagram && event.key.length === 1 && event.key !== '?') event.stopPropagation()
    })
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    removeEventListener('beforeunload', this.#confirmLeaving)
    const { edits } = this.scenarioText
    void edits.flush().then(() => {
      edits.discardAll()
      this.scenarioText.cancelCheck()
    })
  }

  /**
   * Makes the browser ask before it discards an open form, which is not part of the draft yet.
   * @param {Event} event
   */
  #confirmLeaving = event => this.form && event.preventDefault()

  /** @param {Event} event */
  #blockPreviewEvent(event) {
    event.stopPropagation()
    if (event.type === 'rp-action' || event.type === 'rp-open-menu') {
      this.app.showToast('This preview is read-only. To act on the cluster, choose “Record steps”.')
    }
  }

  /** Updates everything that derives from the scenario's text, outline and preview. */
  #onScenarioChange() {
    const { preview, outline, parsedText } = this.scenarioText

    // A new preview opens before the form's item, or else after the selected step, or else at its end.
    if (preview && preview !== this.#lastPreview) {
      this.#lastPreview = preview
      const position = this.form ? this.form.position : this.selectedStep
      this.previewedSection = position?.section
      const { journal } = this.scenarioText.findRun(this.previewedSection) ?? preview
      const selectedEvent = this.selectedStep ? this.scenarioText.eventAt(this.selectedStep) : 0
      this.cursor = this.form ? this.scenarioText.eventBefore(position) : selectedEvent || journal.length
    }

    this.problems = listProblems(this.scenarioText)
    this.stepStatuses = computeStepStatuses(this.scenarioText)

    if (outline && outline !== this.#highlighting.outline) {
      this.#highlighting = { outline, lines: parsedText.split('\n'), highlights: highlightsByLine(outline) }
      if (this.tab === 'text') this.selectedStep = this.#findStepAtLine(this.#caretLine)
    }
    this.refresh()
  }

  /** @param {number} line  a 1-based line number */
  #findStepAtLine(line) {
    return this.scenarioText.outlineIsCurrent ? stepAtLine(this.scenarioText.outline, line) : null
  }

  /** @param {StepPosition|null} position */
  selectStep(position) {
    this.selectedStep = position
    const seq = position ? this.scenarioText.eventAt(position) : 0
    if (seq) Object.assign(this, { cursor: seq, previewedSection: position?.section })
    this.refresh()
  }

  /** @param {number} seq */
  seek(seq) {
    this.cursor = seq
    this.refresh()
  }

  /**
   * Switches the preview to the diagram and seeks to event `seq` of a section's run.
   * @param {number} seq
   * @param {number} section
   */
  showEvent(seq, section) {
    this.previewedSection = section
    this.cursor = seq
    this.showView('diagram')
  }

  /** @param {View} view */
  showView(view) {
    this.view = view
    if (view === 'format' && this.formatReference.length === 0) void loadFormatReference(this)
    this.refresh()
  }

  /** The reason why the outline cannot be edited right now, or '' if it can. */
  get editBlockedReason() {
    const { edits, outlineIsCurrent } = this.scenarioText
    if (edits.busy) return 'Please wait. The previous change is still being applied.'
    return outlineIsCurrent || edits.pending ? '' : 'Please wait. The scenario is still loading.'
  }

  /**
   * Handles input in the outline field called `name`.
   * @param {string} name
   * @param {OutlineEdit} edit
   */
  onFieldInput(name, edit) {
    const { editBlockedReason } = this
    this.lastInput = { name, text: edit.text ?? '' }
    if (editBlockedReason) this.app.showToast(editBlockedReason, 'warn')
    else this.scenarioText.edits.enqueueFieldEdit(edit, name)
  }

  /**
   * Applies an outline edit, such as adding or removing a step, to the YAML text.
   * @param {OutlineEdit} edit
   * @param {(reason: string) => void} [rejected]  called with the reason if the edit fails
   * @returns {Promise<boolean>} whether
   *   the edit was applied
   */
  async applyEdit(edit, rejected = reason => this.app.showToast(reason, 'warn')) {
    const { editBlockedReason } = this
    if (editBlockedReason) rejected(editBlockedReason)
    const applied = !editBlockedReason && (await this.scenarioText.edits.enqueueStructuralEdit(edit, rejected))
    this.refresh()
    return applied
  }

  /**
   * Like `applyEdit`, for any change that `change` makes to a copy of the scenario's document.
   * @param {(doc: any) => unknown} change
   * @param {(reason: string) => void} [rejected]
   */
  async changeDocument(change, rejected) {
    if (!(await this.flushEdits())) return false
    const doc = structuredClone(this.scenarioText.outline?.document)
    change(doc)
    return this.applyEdit({ do: 'document', text: JSON.stringify(doc) }, rejected)
  }

  /**
   * Opens a form, and previews the state before its item.
   * @param {ItemForm} form
   */
  showForm(form, focusSelector = '.item-form :is(textarea, select)') {
    this.form = form
    this.previewedSection = form.position?.section
    this.seek(this.scenarioText.eventBefore(form.position))
    this.focusElement(focusSelector)
  }

  closeForm() {
    const { position } = this.form ?? {}
    this.form = null
    this.refresh()
    if (position) this.focusStep(position)
    else this.focusElement('.outline-challenge .btn')
  }

  /**
   * Focuses the first element that matches, and reports whether there is one.
   * @param {string} selector
   */
  focusElement(selector) {
    const element = /** @type {HTMLElement|null} */ (this.querySelector(selector))
    element?.focus()
    return element !== null
  }

  /**
   * Sends the pending outline edits and reports whether all of them were applied to the YAML text. It shows a warning
   * if any were not.
   */
  async flushEdits() {
    const settled = await this.scenarioText.edits.flush()
    if (!settled) {
      this.app.showToast('Your last outline change has not been applied because the connection was lost.', 'warn')
    }
    return settled
  }

  /** @param {number} section  a 0-based section index */
  focusTitle(section) {
    this.selectStep(null)
    const title = /** @type {HTMLInputElement|null} */ (this.querySelector(`[name="title ${section}"]`))
    title?.focus()
    title?.select()
  }

  /**
   * Selects and focuses a step, or the last one of its section if it does not exist.
   * @param {StepPosition} position
   */
  focusStep({ section, step }) {
    const count = this.scenarioText.outline?.sections[section]?.steps.length ?? 0
    this.selectStep({ section, step: Math.min(step, count - 1) })
    if (!this.focusElement('.outline-step[aria-expanded="true"]')) this.focusTitle(section)
  }

  get #source() {
    return /** @type {SourceEditor|null} */ (this.querySelector('rp-source-editor'))
  }

  /**
   * Returns the name of a problem's place, and a function that moves the focus there.
   * @param {Outline} outline
   * @param {Problem} problem
   */
  #locate(outline, { position, section, place, line }) {
    if (place === 'yaml') return { place: `YAML line ${line}`, show: () => this.#showInYaml(line, 1) }
    if (position) {
      const name = `${sectionName(outline, position.section)}, step ${position.step + 1}`
      return { place: name, show: () => this.focusStep(position) }
    }
    if (section >= 0) return { place: sectionName(outline, section), show: () => this.focusTitle(section) }
    if (place === 'challenge') return { place: 'Challenge', show: () => this.focusElement('.outline-challenge .btn') }
    return { place: '', show: () => this.focusElement('[name=title]') }
  }

  /**
   * Opens the YAML tab with the caret at a 1-based position.
   * @param {number} line
   * @param {number} column
   */
  #showInYaml(line, column) {
    this.switchTab('text')
    this.#source?.goTo(line, column)
  }

  /** Lists the errors and warnings by line for the YAML tab, and in plain words for the outline. */
  #listErrors() {
    const { errors, warnings, outline } = this.scenarioText
    if (this.tab !== 'text' && outline) {
      if (this.form) return []
      return this.problems.map(problem => ({ ...problem, ...this.#locate(outline, problem) }))
    }

    return [...errors, ...warnings].map(({ line, column, text }, i) => ({
      place: `${line}:${column}`,
      text,
      isWarning: i >= errors.length,
      show: () => this.#showInYaml(line, column),
    }))
  }

  /**
   * Switches to another tab and scrolls to the selected step.
   * @param {Tab} tab
   */
  switchTab(tab) {
    this.tab = tab
    void this.scenarioText.edits.flush()
    this.refresh()
    const { section = 0, step = -1 } = this.selectedStep ?? {}
    const at = this.scenarioText.outline?.sections[section]?.steps[step]
    if (at && tab === 'text') this.#source?.reveal(at.from - 1)
    if (at && tab === 'outline') {
      this.querySelector('.outline-step[aria-expanded="true"]')?.scrollIntoView({ block: 'nearest' })
    }
  }

  render() {
    const phone = this.state.breakpoint === 'phone'
    // Only a phone has a tab for the preview. Wider screens always show it.
    if (!phone && this.tab === 'run') this.tab = 'outline'
    const hidesPreview = phone && this.tab !== 'run'
    return [
      renderToolbar(this, phone),
      h('div', { class: 'editor-panes', key: 'panes' }, this.#renderInputPane(), renderPreviewPane(this, hidesPreview)),
    ]
  }

  #renderOutlineTab() {
    const content = this.form ? renderItemForm(this, this.form) : renderOutlineForm(this)
    return h('div', { class: 'editor-scroll outline-form', key: 'outline' }, content)
  }

  /** Renders the outline or the YAML text, with the errors below it. */
  #renderInputPane() {
    const { text, errors } = this.scenarioText
    const hidesYaml = this.tab !== 'text'

    const outline = this.tab === 'outline' && this.#renderOutlineTab()
    const yaml = h('rp-source-editor', {
      class: 'source',
      key: 'source',
      hidden: hidesYaml,
      '.model': { text, errors, ...this.#highlighting },
    })
    const keyHint = h(
      'p',
      { class: 'small muted editor-shortcuts', id: 'editor-shortcuts', key: 'keys', hidden: hidesYaml },
      'Tab indents. To leave the text: Escape, then Tab.',
    )
    const errorList = renderErrorList(this.#listErrors())
    return h(
      'div',
      { class: 'editor-input', key: 'write', hidden: this.tab === 'run' },
      outline,
      yaml,
      keyHint,
      errorList,
    )
  }

  /**
   * Replaces the editor's contents with `text`.
   * @param {string} text
   */
  open(text) {
    this.selectedStep = this.form = null
    this.cursor = Infinity
    this.scenarioText.open(text)
  }
}
defineComponent('rp-editor', Editor)
