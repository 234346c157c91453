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

/** @param {string} text  A puzzle in the canonical text form, as the server writes it. */
export function renderPuzzleLogs(text) {
  const puzzle = parsePuzzle(text)
  if (!puzzle) return null
  const indexes = Array.from({ length: Math.max(1, ...puzzle.logs.map(log => log.length)) }, (_, i) => i + 1)
  const stateLength = Math.max(0, ...puzzle.logs.map((_, row) => describeNodeState(puzzle, row).length))
  // The style sheet uses these numbers to scale a puzzle that fills the screen.
  const style = { '--columns': indexes.length, '--rows': puzzle.logs.length + 1, '--state-length': stateLength }
  return h(
    'div',
    { class: 'puzzle-logs', style, role: 'group', 'aria-label': 'The term of each log entry', tabindex: 0 },
    h(
      'table',
      null,
      h(
        'tr',
        null,
        h('th', { scope: 'col' }, 'Index'),
        indexes.map(index => h('th', { scope: 'col' }, indexName(index))),
      ),
      puzzle.logs.map((log, row) =>
        h(
          'tr',
          null,
          h(
            'th',
            { scope: 'row' },
            h('b', null, nodeName(row + 1)),
            ' ',
            h('span', null, describeNodeState(puzzle, row)),
          ),
          log.map(term =>
            term
              ? h('td', { style: termStyle(term), 'aria-label': `term ${term}` }, termName(term))
              : h('td', { class: 'muted' }, 'gap'),
          ),
          log.length === 0 &&
            h('td', { class: 'muted', colspan: indexes.length }, puzzle.unspecified[row] ? 'not given' : 'empty'),
        ),
      ),
    ),
  )
}
