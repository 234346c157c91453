// Renders the editable part of a puzzle: the grid of logs and the table of optional node state.

import { h } from '../components/vdom.js'
import { termStyle } from '../components/puzzle-logs.js'
import { clamp } from '../model/clamp.js'
import { indexName, nodeName } from '../model/text/names.js'
import { PUZZLE_LIMITS } from '../model/schema/schema-puzzle.js'
import { appendEntry, placeCursor, pressKey, setNodeStatus, typeCharacter } from './puzzle-edits.js'

/** @import { Puzzle } from '../model/teaching/puzzle-text.js' */
/** @import { PuzzleAnswers } from '../net/puzzles.js' */
/** @import { Draft } from './puzzle-edits.js' */

/**
 * @typedef {object} GridHandlers
 * @property {(draft: Draft) => void} edit  Shows a new draft and focuses its cell.
 * @property {(draft: Draft) => void} select  Shows a draft whose cell already has the focus.
 * @property {(text: string) => void} paste
 * @property {() => void} undo
 */

/**
 * Returns the attributes of a node's row in any of the puzzle's tables.
 * @param {number} row
 * @param {number} selectedRow
 */
export const rowProps = (row, selectedRow) => ({ class: row === selectedRow ? 'selected' : null })

/**
 * Reports whether there are answers and they do not rule out the logs, so that the other questions have a meaning.
 * @param {PuzzleAnswers|null} answers
 */
export const mayOccur = answers => answers !== null && answers.occurrence.verdict !== 'no'

/**
 * Returns the label of the entries that the answers do not list as safe.
 * @param {Puzzle} puzzle
 */
export const describeUnsafe = ({ unspecified }) =>
  unspecified.includes(true) ? 'Not known to be safe' : 'Can be overwritten'

/** @param {number} row */
export const renderNodeHeader = row => h('th', { scope: 'row' }, h('span', null, nodeName(row + 1)))

/**
 * Renders the logs as an ARIA grid with one tab stop. The cells are text fields, so that a phone shows its keypad.
 * @param {Draft} draft
 * @param {number} selectedRow  The row to highlight, or -1 before the user has selected one.
 * @param {PuzzleAnswers|null} answers
 * @param {GridHandlers} handlers
 */
export function renderLogGrid(draft, selectedRow, answers, handlers) {
  const { logs } = draft.puzzle
  const width = Math.max(...logs.map(log => log.length)) + 1
  const columns = Array.from({ length: width }, (_, column) => column)
  return h(
    'table',
    {
      class: 'puzzle-grid',
      role: 'grid',
      'aria-label': 'Logs',
      'aria-describedby': 'puzzle-keys',
      style: { '--columns': String(width) },
      ...listenToGrid(draft, handlers),
    },
    h(
      'tr',
      null,
      h('th', { scope: 'col' }, 'Index'),
      columns.map(column =>
        h(
          'th',
          { scope: 'col' },
          column < PUZZLE_LIMITS.entries ? indexName(column + 1) : h('span', { class: 'visually-hidden' }, 'End'),
        ),
      ),
    ),
    logs.map((log, row) =>
      h(
        'tr',
        rowProps(row, selectedRow),
        renderNodeHeader(row),
        columns.map(column => h('td', null, column <= log.length && renderCell(draft, row, column, answers, handlers))),
      ),
    ),
  )
}

/**
 * @param {Draft} draft
 * @param {GridHandlers} handlers
 */
const listenToGrid = (draft, { edit, paste, undo }) => ({
  onkeydown: (/** @type {KeyboardEvent} */ event) => {
    const hasControl = event.ctrlKey || event.metaKey
    const isUndo = hasControl && !event.shiftKey && event.key === 'z'
    const next = !hasControl && !event.altKey && pressKey(draft, event.key)
    if (isUndo || next) event.preventDefault()
    if (isUndo) undo()
    else if (next) edit(next)
  },
  // Virtual keyboards do not identify their keys in keydown events. Rendering restores the field's text.
  oninput: (/** @type {InputEvent} */ { inputType, data }) =>
    edit(
      inputType?.startsWith('delete')
        ? (pressKey(draft, 'Backspace') ?? draft)
        : [...(data ?? '')].reduce(typeCharacter, draft),
    ),
  onpaste: (/** @type {ClipboardEvent} */ event) => {
    event.preventDefault()
    paste(event.clipboardData?.getData('text/plain') ?? '')
  },
})

/**
 * Returns the accessible description of a cell that holds no entry.
 * @param {boolean} isGap
 * @param {number} column
 */
function describeEmptyCell(isGap, column) {
  if (isGap) return 'gap'
  return column === PUZZLE_LIMITS.entries ? 'the log is full' : 'new entry'
}

/**
 * Returns the symbol that an empty cell shows, or null.
 * @param {Puzzle} puzzle
 * @param {number} row
 * @param {number} column
 */
function getPlaceholder({ logs, unspecified }, row, column) {
  const term = logs[row][column]
  if (term || column === PUZZLE_LIMITS.entries) return null
  if (term === 0) return '_'
  return unspecified[row] ? '?' : '+'
}

/**
 * @param {Draft} draft
 * @param {number} row
 * @param {number} column
 * @param {PuzzleAnswers|null} answers
 * @param {GridHandlers} handlers
 */
function renderCell(draft, row, column, answers, { edit, select }) {
  const term = draft.puzzle.logs[row][column]
  const isCursor = row === draft.row && column === draft.column
  const isUnsafe = Boolean(term) && mayOccur(answers) && column >= (answers?.safety.safe[row] ?? 0)
  const isGap = term === 0
  const isImpossible = answers?.occurrence.cells?.some(({ node, index }) => node === row + 1 && index === column + 1)
  const marks = term
    ? [
        mayOccur(answers) && (isUnsafe ? describeUnsafe(draft.puzzle).toLowerCase() : 'safe'),
        isImpossible && 'cannot occur',
      ]
    : [describeEmptyCell(isGap, column), draft.puzzle.unspecified[row] && 'log not given']
  const selected = () => (isCursor ? draft : placeCursor(draft.puzzle, row, column))
  return h('input', {
    class: ['puzzle-cell', term ? 'entry' : 'end', isUnsafe && 'unsafe', isImpossible && 'impossible']
      .filter(Boolean)
      .join(' '),
    style: term ? termStyle(term) : {},
    inputmode: 'decimal', // This keypad has a separator, which two-digit terms need.
    enterkeyhint: 'enter',
    autocomplete: 'off',
    placeholder: getPlaceholder(draft.puzzle, row, column),
    tabindex: isCursor ? 0 : -1,
    'aria-label': [nodeName(row + 1), `index ${column + 1}`, ...marks].filter(Boolean).join(', '),
    '.value': String(term || ''),
    onfocus: () => select(selected()),
    onclick: () => edit(term || isGap ? placeCursor(draft.puzzle, row, column) : appendEntry(selected())),
  })
}

/**
 * Renders the fields for each node's current term, commit index and status.
 * @param {Puzzle} puzzle
 * @param {number} selectedRow
 * @param {(puzzle: Puzzle) => void} onChange
 */
export function renderNodeState(puzzle, selectedRow, onChange) {
  /**
   * @param {number} row
   * @param {'terms'|'commits'} field
   * @param {string} label
   * @param {number} max
   */
  const renderNumber = (row, field, label, max) =>
    h('input', {
      type: 'text',
      inputmode: 'numeric',
      autocomplete: 'off',
      placeholder: '–',
      'aria-label': `${label} of ${nodeName(row + 1)}`,
      '.value': String(puzzle[field][row] || ''),
      onfocus: (/** @type {any} */ event) => event.target.select(),
      oninput: (/** @type {any} */ event) => {
        const value = clamp(Number(event.target.value.replace(/\D/g, '')), 0, max)
        onChange({ ...puzzle, [field]: puzzle[field].with(row, value) })
      },
    })
  /** @param {number} row */
  const renderStatus = row =>
    h(
      'select',
      {
        'aria-label': `Status of ${nodeName(row + 1)}`,
        '.value': puzzle.crashed[row]
          ? 'crashed'
          : puzzle.leader === row + 1
            ? 'leader'
            : puzzle.unspecified[row]
              ? 'unspecified'
              : '',
        onchange: (/** @type {any} */ event) => onChange(setNodeStatus(puzzle, row, event.target.value)),
      },
      Object.entries({ '': 'Up', leader: 'Leader', crashed: 'Crashed', unspecified: 'Log not given' }).map(
        ([value, label]) => h('option', { value }, label),
      ),
    )
  return h(
    'section',
    { class: 'puzzle-state', key: 'state' },
    h('h2', null, 'Node state'),
    h(
      'table',
      { 'aria-label': 'Node state' },
      h(
        'tr',
        null,
        ['Node', 'Term', 'Commit', 'Status'].map(label => h('th', { scope: 'col' }, h('span', null, label))),
      ),
      puzzle.logs.map((_, row) =>
        h(
          'tr',
          rowProps(row, selectedRow),
          renderNodeHeader(row),
          h('td', null, renderNumber(row, 'terms', 'Current term', PUZZLE_LIMITS.term)),
          h('td', null, renderNumber(row, 'commits', 'Commit index', PUZZLE_LIMITS.entries)),
          h('td', null, renderStatus(row)),
        ),
      ),
    ),
  )
}
