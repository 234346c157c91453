// The editor's preview pane, with tabs for the run's diagram, the results of its expectations and the
// scenario format reference.

import { segmentedControl } from '../components/segmented-control.js'
import { h } from '../components/vdom.js'
import { NO_STEP_EXPECTS } from '../model/schema/schema-steps.js'
import { otherFailures } from './scenario-text.js'

/** @import { Editor } from './editor.js' */
/** @import { Preview, PreviewRun } from './scenario-text.js' */

const PREVIEW_TAB_LABELS = { diagram: 'Diagram', expected: 'Expectations', format: 'Reference' }
/** @typedef {keyof typeof PREVIEW_TAB_LABELS} View */

/**
 * Renders the preview below its tabs, with a note if it does not show the whole of the current text.
 * @param {Editor} editor
 * @param {boolean} hidden
 */
export function renderPreviewPane(editor, hidden) {
  const { previewIsStale, previewIsPartial } = editor.scenarioText
  let note = ''
  if (previewIsStale) note = 'showing the last valid version'
  else if (previewIsPartial) note = 'showing the run up to the error'

  return h(
    'section',
    { class: `editor-preview${previewIsStale ? ' stale' : ''}`, key: 'run', 'aria-label': 'Preview', hidden },
    h(
      'div',
      { class: 'editor-preview-tabs', key: 'views' },
      segmentedControl('Preview type', PREVIEW_TAB_LABELS, editor.view, view => editor.showView(view)),
      h('span', { class: 'small muted' }, note),
    ),
    renderPreviewContent(editor),
  )
}

/**
 * Renders the selected tab of the preview: the format reference, the diagram or the results of the expectations.
 * @param {Editor} editor
 */
function renderPreviewContent(editor) {
  if (editor.view === 'format') {
    return h(
      'div',
      { class: 'editor-scroll editor-format', key: 'format', tabindex: '0', 'aria-label': 'Scenario format reference' },
      editor.formatReference,
    )
  }
  const { preview } = editor.scenarioText
  if (!preview) return h('p', { class: 'note', key: 'none' }, 'The preview appears once the scenario can run.')
  if (editor.view === 'diagram') {
    return renderDiagramPreview(editor, editor.scenarioText.findRun(editor.previewedSection) ?? preview)
  }
  return h('div', { class: 'editor-scroll', key: 'expected', tabindex: '0' }, renderExpectationResults(editor, preview))
}

/**
 * Renders a read-only diagram of a run, above a slider that moves its cursor.
 * @param {Editor} editor
 * @param {PreviewRun} run
 */
function renderDiagramPreview(editor, { journal, played }) {
  const cursor = Math.min(editor.cursor, journal.length)
  const { config, violations, warnings } = played
  const model = { journal, cursor, config, violations, warnings, access: 'look', live: cursor === journal.length }

  const slider = h('input', {
    type: 'range',
    min: 0,
    max: journal.length,
    '.value': String(cursor),
    'aria-label': 'Current event',
    oninput: (/** @type {any} */ event) => editor.seek(event.currentTarget.valueAsNumber),
  })
  const position = h('span', { class: 'small muted tabular-nums' }, `event ${cursor} of ${journal.length}`)
  return [
    h('rp-diagram', { key: 'diagram', id: 'diagram', '.model': model }),
    h('label', { class: 'editor-position', key: 'position' }, slider, position),
  ]
}

/**
 * @param {Editor} editor
 * @param {number} seq
 * @param {number} section  The index of a section in the event's run.
 */
const renderEventLink = (editor, seq, section) =>
  h('button', { class: 'link small', onclick: () => editor.showEvent(seq, section) }, 'Go to the event')

/**
 * Renders the result of one expectation, with the actual value if it failed.
 * @param {Editor} editor
 * @param {Preview['played']['results'][number]} result  Its `section` is 1-based.
 */
function renderResult(editor, { passed, text, actual, event, section }) {
  const status = passed ? 'passed' : 'failed'
  const statusIcon = h('span', { class: 'status-icon', 'aria-hidden': 'true' }, passed ? '✓' : '✗')
  const description = h(
    'span',
    null,
    text,
    h('span', { class: 'visually-hidden' }, `, ${status}`),
    !passed && h('span', { class: 'warn' }, ` (${actual ?? ''})`),
    ' ',
    renderEventLink(editor, event, section - 1),
  )
  return h('li', { class: `expectation ${status}` }, statusIcon, description)
}

/**
 * Renders the expectations by section, followed by the other failed checks and the invariant violations.
 * @param {Editor} editor
 * @param {Preview} preview
 */
function renderExpectationResults(editor, preview) {
  const { results, scenario } = preview.played
  const sectionLists = (scenario?.sections ?? []).map((section, i) => {
    const items = results.filter(result => result.section === i + 1).map(result => renderResult(editor, result))
    const title = section.title || 'Before the first section'
    return items.length > 0 && [h('h3', null, title), h('ul', { class: 'expectations' }, items)]
  })
  const others = otherFailures(preview.played).map(text => text.replace(/^scenario\.yaml:(\d+):\d+/, 'Line $1'))
  const emptyNote =
    'This scenario has no expectations yet. To turn it into a test, select a step in the outline and choose “Assert current state”.'

  return [
    results.length === 0 && h('p', { class: 'muted' }, emptyNote),
    sectionLists,
    others.length > 0 && h('h3', null, 'Other failed checks'),
    others.map(failure => h('p', { class: 'warn' }, failure)),
    ...renderViolations(editor, preview),
  ]
}

/**
 * Renders the invariant violations of all runs, and highlights those that no step expects.
 * @param {Editor} editor
 * @param {Preview} preview
 */
function renderViolations(editor, { played, runs }) {
  // A run begins at the first section and at each one that starts over.
  const sections = played.scenario?.sections ?? []
  const firstSections = sections.flatMap(({ startOver }, i) => (startOver || i === 0 ? i : []))
  const unexpected = played.failures.filter(failure => failure.includes(NO_STEP_EXPECTS))

  const paragraphs = runs.flatMap((run, i) =>
    run.played.violations.map(({ invariant, text, event }) => {
      const isUnexpected = unexpected.some(failure => failure.includes(invariant))
      const link = renderEventLink(editor, event, firstSections[i])
      return h('p', { class: isUnexpected ? 'warn' : null }, `${invariant}: ${text} `, link)
    }),
  )
  return [
    paragraphs.length > 0 && h('h3', null, 'Invariant violations'),
    paragraphs,
    unexpected.length > 0 &&
      h('p', { class: 'small muted' }, 'If the violation is intentional, declare it with expect: {violations: …}.'),
  ]
}
