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
 * @param {Editor} editor
 * @param {boolean} hidden
 */
export function renderPreviewPane(editor, hidden) {
  const { previewIsStale, previewIsPartial } = editor.scenarioText
  return h(
    'section',
    { class: `editor-preview${previewIsStale ? ' stale' : ''}`, key: 'run', 'aria-label': 'Preview', hidden },
    h(
      'div',
      { class: 'editor-preview-tabs', key: 'views' },
      segmentedControl('Preview type', PREVIEW_TAB_LABELS, editor.view, view => editor.showView(view)),
      h(
        'span',
        { class: 'small muted' },
        previewIsStale ? 'showing the last valid version' : previewIsPartial ? 'showing the run up to the error' : '',
      ),
    ),
    renderPreviewContent(editor),
  )
}

/** @param {Editor} editor */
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
 * @param {Editor} editor
 * @param {PreviewRun} run
 */
function renderDiagramPreview(editor, { journal, played }) {
  const cursor = Math.min(editor.cursor, journal.length)
  return [
    h('rp-diagram', {
      key: 'diagram',
      id: 'diagram',
      '.model': {
        journal,
        cursor,
        config: played.config,
        violations: played.violations,
        warnings: played.warnings,
        access: 'look',
        live: cursor === journal.length,
      },
    }),
    h(
      'label',
      { class: 'editor-position', key: 'position' },
      h('input', {
        type: 'range',
        min: 0,
        max: journal.length,
        '.value': String(cursor),
        'aria-label': 'Current event',
        oninput: (/** @type {any} */ event) => editor.seek(event.currentTarget.valueAsNumber),
      }),
      h('span', { class: 'small muted tabular-nums' }, `event ${cursor} of ${journal.length}`),
    ),
  ]
}

/**
 * @param {Editor} editor
 * @param {Preview} preview
 */
function renderExpectationResults(editor, { played, runs }) {
  const { results, failures } = played
  const sections = played.scenario?.sections ?? []
  const firstSections = sections.flatMap(({ startOver }, i) => (startOver || i === 0 ? i : []))
  const violations = runs.flatMap((run, i) =>
    run.played.violations.map(violation => ({ ...violation, section: firstSections[i] })),
  )
  const others = otherFailures(played)
  const unexpected = failures.filter(failure => failure.includes(NO_STEP_EXPECTS))
  return [
    results.length === 0 &&
      h(
        'p',
        { class: 'muted' },
        'This scenario has no expectations yet. To turn it into a test, select a step in the outline and choose “Assert current state”.',
      ),
    sections.map((section, i) => {
      const sectionResults = results.filter(result => result.section === i + 1)
      return (
        sectionResults.length > 0 && [
          h('h3', null, section.title || 'Before the first section'),
          h(
            'ul',
            { class: 'expectations' },
            sectionResults.map(result =>
              h(
                'li',
                { class: `expectation ${result.passed ? 'passed' : 'failed'}` },
                h('span', { class: 'status-icon', 'aria-hidden': 'true' }, result.passed ? '✓' : '✗'),
                h(
                  'span',
                  null,
                  result.text,
                  h('span', { class: 'visually-hidden' }, result.passed ? ', passed' : ', failed'),
                  !result.passed && h('span', { class: 'warn' }, ` (${result.actual ?? ''})`),
                  ' ',
                  h(
                    'button',
                    { class: 'link small', onclick: () => editor.showEvent(result.event, i) },
                    'Go to the event',
                  ),
                ),
              ),
            ),
          ),
        ]
      )
    }),
    others.length > 0 && h('h3', null, 'Other failed checks'),
    others.map(failure => h('p', { class: 'warn' }, failure.replace(/^scenario\.yaml:(\d+):\d+/, 'Line $1'))),
    violations.length > 0 && h('h3', null, 'Invariant violations'),
    violations.map(violation =>
      h(
        'p',
        { class: unexpected.some(failure => failure.includes(violation.invariant)) ? 'warn' : null },
        `${violation.invariant}: ${violation.text} `,
        h(
          'button',
          { class: 'link small', onclick: () => editor.showEvent(violation.event, violation.section) },
          'Go to the event',
        ),
      ),
    ),
    unexpected.length > 0 &&
      h('p', { class: 'small muted' }, 'If the violation is intentional, declare it with expect: {violations: …}.'),
  ]
}
