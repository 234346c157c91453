// Renders the history of all client operations as intervals on one line per client. Time flows from top to bottom.

import { whyViolatedButton } from './why.js'
import { h } from '../components/vdom.js'
import { layoutHistory } from '../model/history/operation-history.js'
import { nodeName } from '../model/text/names.js'

/** @import { App } from '../app/app.js' */
/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { ClientHistory, Operation } from '../model/history/operation-history.js' */
/** @import { Journal } from '../model/journal/journal.js' */

/**
 * Renders the clients' operations up to the cursor, and says if their linearizability is violated or unknown. It
 * returns null if there are no operations.
 * @param {App} app
 * @param {number} clients  The number of clients.
 * @param {boolean} retriesOnTimeout
 */
export function renderClientHistory(app, clients, retriesOnTimeout) {
  const { branch, view } = app.store
  if (!branch) return null

  const violation = branch.info.violations?.find(
    ({ invariant, event }) => invariant === 'Linearizability' && event <= view.cursor,
  )
  const history = layoutHistory(branch.journal, view.cursor, clients, retriesOnTimeout, violation?.requests ?? [])
  if (history.operations.length === 0) return null

  const violationNote =
    violation &&
    h(
      'p',
      { class: 'history-violation small' },
      'Linearizability is violated: no sequential order explains the operations marked ✗. ',
      whyViolatedButton(app, violation.invariant),
    )
  const { uncheckedFrom = 0 } = branch.info
  const isUnchecked = uncheckedFrom > 0 && uncheckedFrom <= view.cursor
  return [
    h('h3', null, 'Client history'),
    violationNote,
    isUnchecked && renderUncheckedNote(app, uncheckedFrom),
    renderIntervals(history, branch.journal, seq => app.seek(seq)),
  ]
}

/**
 * Says that linearizability is unknown from event `seq` on, and links to that event.
 * @param {App} app
 * @param {number} seq
 */
const renderUncheckedNote = (app, seq) =>
  h(
    'p',
    { class: 'small' },
    'Linearizability is unknown from ',
    h('button', { class: 'link', onclick: () => app.seek(seq) }, 'this point'),
    ' on, because there are too many concurrent operations to check.',
  )

/**
 * Renders the history as the player's stage, where it is only a picture.
 * @param {DiagramModel} model
 */
export function renderHistoryStage({ journal, cursor, config, violations = [] }) {
  const violation = violations.find(({ invariant, event }) => invariant === 'Linearizability' && event <= cursor)
  const { count = 1, timeout = 0 } = /** @type {{count?: number, timeout?: number}} */ (config?.clients ?? {})
  const history = layoutHistory(journal, cursor, count, timeout > 0, violation?.requests ?? [])
  return h(
    'div',
    { class: 'history-stage', key: 'history', role: 'group', 'aria-label': 'Client history', tabindex: 0 },
    h('p', { class: 'small muted' }, 'Time runs downward. Each box lasts from a request to its response.'),
    renderIntervals(history, journal),
  )
}

/**
 * Renders a grid with the clients' names in its first row, a line below each name, and a box for each operation.
 * @param {ClientHistory} history
 * @param {Journal} journal
 * @param {(seq: number) => void} [seek]  If it is set, each operation is a button that moves to its last event.
 */
function renderIntervals({ lines, operations, rows, omitted }, journal, seek) {
  return [
    omitted > 0 && h('p', { class: 'small muted' }, `Earlier operations not shown: ${omitted}.`),
    h(
      'div',
      { class: 'history' },
      lines.map(({ client, column, columns }) => [
        h('span', { class: 'history-client small', style: gridArea(0, 1, column, columns) }, nodeName(client)),
        h('span', { class: 'history-line', style: gridArea(1, rows, column, columns) }),
      ]),
      operations.map(operation => renderOperation(operation, journal, seek)),
    ),
  ]
}

/** @param {string} text  Text for screen readers only. */
const screenReaderText = text => h('span', { class: 'visually-hidden' }, text)

/**
 * Renders an operation as a box that lasts from its first request to its end.
 * @param {Operation} operation
 * @param {Journal} journal
 * @param {(seq: number) => void} [seek]  If it is set, the box is a button.
 */
function renderOperation(operation, journal, seek) {
  const { client, command, response, succeeded, sentSeqs, endedSeq, violating: isViolating } = operation
  const isPending = !endedSeq
  const status = response || (isPending ? 'pending' : 'abandoned')

  const startMs = journal.event(sentSeqs[0])?.time ?? 0
  const endMs = journal.event(endedSeq)?.time ?? 0
  const hasTimePassed = startMs > 0 || endMs > 0
  const period = `${startMs}–${isPending ? '' : endMs} ms`

  const { column, top, bottom } = operation
  const props = {
    key: sentSeqs[0],
    class: `operation ${isPending ? 'pending' : ''} ${isViolating ? 'violated' : ''}`,
    style: gridArea(1 + top, bottom - top + 1, column, 1), // Row 0 has the clients' names.
    onclick: seek && (() => seek(endedSeq || sentSeqs[0])),
  }
  return h(
    seek ? 'button' : 'div',
    props,
    h('samp', null, isViolating && '✗ ', screenReaderText(`${nodeName(client)}: `), command),
    hasTimePassed && h('span', { class: 'tabular-nums muted' }, screenReaderText(', '), period),
    h('strong', { class: succeeded ? 'success' : 'muted' }, screenReaderText(', '), status),
    isViolating && screenReaderText(', not linearizable'),
  )
}

/**
 * Returns the CSS grid placement of a rectangle. Rows and columns are numbered from 0.
 * @param {number} top
 * @param {number} height
 * @param {number} left
 * @param {number} width
 */
const gridArea = (top, height, left, width) => ({
  'grid-row': `${top + 1} / span ${height}`,
  'grid-column': `${left + 1} / span ${width}`,
})
