// Renders the logs of a puzzle as a read-only table that reveals none of the answers.

import { h } from './vdom.js'
import { termColor } from '../model/text/format.js'
import { indexName, nodeName, termName } from '../model/text/names.js'
import { describeNodeState, parsePuzzle } from '../model/teaching/puzzle-text.js'

/**
 * Returns the style that gives an entry the color of its term.
 * @param {number} term
 */
export const termStyle = term => ({ '--term-color': `var(--term-${termColor(term)})` })

/**
 * Renders a puzzle's logs as a table of terms, or returns null if the text is not a puzzle.
 * @param {string} text  A puzzle in the canonical text form, as the server writes it.
 */
export function renderPuzzleLogs(text) {
  const puzzle = parsePuzzle(text)
  if (!puzzle) return null

  const columnCount = Math.max(1, ...puzzle.logs.map(log => log.length))
  const indexHeaders = Array.from({ length: columnCount }, (_, i) => h('th', { scope: 'col' }, indexName(i + 1)))
  const headerRow = h('tr', null, h('th', { scope: 'col' }, 'Index'), indexHeaders)

  const states = puzzle.logs.map((_, row) => describeNodeState(puzzle, row))
  const logRows = puzzle.logs.map((log, row) => {
    const header = h('th', { scope: 'row' }, h('b', null, nodeName(row + 1)), ' ', h('span', null, states[row]))
    if (log.length > 0) return h('tr', null, header, log.map(renderTermCell))
    const placeholder = puzzle.unspecified[row] ? 'not given' : 'empty'
    return h('tr', null, header, h('td', { class: 'muted', colspan: columnCount }, placeholder))
  })

  // The style sheet uses these numbers to scale a puzzle that fills the screen.
  const stateLength = Math.max(0, ...states.map(state => state.length))
  const style = { '--columns': columnCount, '--rows': puzzle.logs.length + 1, '--state-length': stateLength }
  return h(
    'div',
    { class: 'puzzle-logs', style, role: 'group', 'aria-label': 'The term of each log entry', tabindex: 0 },
    h('table', null, headerRow, logRows),
  )
}

/** @param {number} term  The entry's term, or 0 for a gap in the log. */
function renderTermCell(term) {
  if (!term) return h('td', { class: 'muted' }, 'gap')
  return h('td', { style: termStyle(term), 'aria-label': `term ${term}` }, termName(term))
}
