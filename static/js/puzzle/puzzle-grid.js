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
  const width = Math.max(...logs.map(log => log.length)) + 1 // The cell after a log's end appends to it.
  const columns = Array.from({ length: width }, (_, column) => column)

  const indexHeadings = columns.map(column => {
    const canHoldEntry = column < PUZZLE_LIMITS.entries
    const label = canHoldEntry ? indexName(column + 1) : h('span', { class: 'visually-hidden' }, 'End')
    return h('th', { scope: 'col' }, label)
  })
  const header = h('tr', null, h('th', { scope: 'col' }, 'Index'), indexHeadings)

  const rows = logs.map((log, row) => {
    const cells = columns.map(column =>
      h('td', null, column <= log.length && renderCell(draft, row, column, answers, handlers)),
    )
    return h('tr', rowProps(row, selectedRow), renderNodeHeader(row), cells)
  })

  const props = {
    class: 'puzzle-grid',
    role: 'grid',
    'aria-label': 'Logs',
    'aria-describedby': 'puzzle-keys',
    style: { '--columns': String(width) },
    ...listenToGrid(draft, handlers),
  }
  return h('table', props, header, rows)
}

/**
 * Returns the grid's listeners, which turn keys, typing and pasting into edits.
 * @param {Draft} draft
 * @param {GridHandlers} handlers
 */
const listenToGrid = (draft, { edit, paste, undo }) => ({
  onkeydown: (/** @type {KeyboardEvent} */ event) => {
    const hasControl = event.ctrlKey || event.metaKey
    const isUndo = hasControl && !event.shiftKey && event.key === 'z'
    if (isUndo) {
      event.preventDefault()
      undo()
      return
    }
    if (hasControl || event.altKey) return

    const next = pressKey(draft, event.key)
    if (!next) return
    event.preventDefault()
    edit(next)
  },
  // Virtual keyboards do not identify their keys in keydown events. Rendering restores the field's text.
  oninput: (/** @type {InputEvent} */ { inputType, data }) => {
    const characters = [...(data ?? '')]
    if (inputType?.startsWith('delete')) edit(pressKey(draft, 'Backspace') ?? draft)
    else edit(characters.reduce(typeCharacter, draft))
  },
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
 * Returns a cell's CSS class and accessible name, which show what the answers say about it.
 * @param {Puzzle} puzzle
 * @param {number} row
 * @param {number} column
 * @param {PuzzleAnswers|null} answers
 */
function describeCell(puzzle, row, column, answers) {
  const term = puzzle.logs[row][column] // It is 0 in a gap, and undefined after the log's end.
  const isUnsafe = Boolean(term) && mayOccur(answers) && column >= (answers?.safety.safe[row] ?? 0)
  const isImpossible = answers?.occurrence.cells?.some(({ node, index }) => node === row + 1 && index === column + 1)
  const classes = ['puzzle-cell', term ? 'entry' : 'end', isUnsafe && 'unsafe', isImpossible && 'impossible']

  const phrases = [nodeName(row + 1), `index ${column + 1}`]
  if (term) {
    if (mayOccur(answers)) phrases.push(isUnsafe ? describeUnsafe(puzzle).toLowerCase() : 'safe')
    if (isImpossible) phrases.push('cannot occur')
  } else {
    phrases.push(describeEmptyCell(term === 0, column))
    if (puzzle.unspecified[row]) phrases.push('log not given')
  }
  return { className: classes.filter(Boolean).join(' '), label: phrases.join(', ') }
}

/**
 * Renders the text field of an entry, a gap or the end of a log. A click on the end appends an entry.
 * @param {Draft} draft
 * @param {number} row
 * @param {number} column
 * @param {PuzzleAnswers|null} answers
 * @param {GridHandlers} handlers
 */
function renderCell(draft, row, column, answers, { edit, select }) {
  const term = draft.puzzle.logs[row][column]
  const isCursor = row === draft.row && column === draft.column
  const isEnd = term === undefined
  const { className, label } = describeCell(draft.puzzle, row, column, answers)
  const moveCursorHere = () => (isCursor ? draft : placeCursor(draft.puzzle, row, column))

  return h('input', {
    class: className,
    style: term ? termStyle(term) : {},
    inputmode: 'decimal', // This keypad has a separator, which two-digit terms need.
    enterkeyhint: 'enter',
    autocomplete: 'off',
    placeholder: getPlaceholder(draft.puzzle, row, column),
    tabindex: isCursor ? 0 : -1,
    'aria-label': label,
    '.value': String(term || ''),
    onfocus: () => select(moveCursorHere()),
    onclick: () => edit(isEnd ? appendEntry(moveCursorHere()) : placeCursor(draft.puzzle, row, column)),
  })
}

/**
 * Renders the fields for each node's current term, commit index and status.
 * @param {Puzzle} puzzle
 * @param {number} selectedRow
 * @param {(puzzle: Puzzle) => void} onChange
 */
export function renderNodeState(puzzle, selectedRow, onChange) {
  const headings = ['Node', 'Term', 'Commit', 'Status'].map(label => h('th', { scope: 'col' }, h('span', null, label)))
  const rows = puzzle.logs.map((_, row) =>
    h(
      'tr',
      rowProps(row, selectedRow),
      renderNodeHeader(row),
      h('td', null, renderNumberField(puzzle, row, 'terms', onChange)),
      h('td', null, renderNumberField(puzzle, row, 'commits', onChange)),
      h('td', null, renderStatusField(puzzle, row, onChange)),
    ),
  )

  const table = h('table', { 'aria-label': 'Node state' }, h('tr', null, headings), rows)
  return h('section', { class: 'puzzle-state', key: 'state' }, h('h2', null, 'Node state'), table)
}

/**
 * Renders the field for a node's term or commit index. It is empty for 0, which means that the value is not given.
 * @param {Puzzle} puzzle
 * @param {number} row
 * @param {'terms'|'commits'} field
 * @param {(puzzle: Puzzle) => void} onChange
 */
function renderNumberField(puzzle, row, field, onChange) {
  const label = field === 'terms' ? 'Current term' : 'Commit index'
  const max = field === 'terms' ? PUZZLE_LIMITS.term : PUZZLE_LIMITS.entries
  return h('input', {
    type: 'text',
    inputmode: 'numeric',
    autocomplete: 'off',
    placeholder: '–',
    'aria-label': `${label} of ${nodeName(row + 1)}`,
    '.value': String(puzzle[field][row] || ''),
    onfocus: (/** @type {any} */ event) => event.target.select(),
    oninput: (/** @type {any} */ event) => {
      const digits = event.target.value.replace(/\D/g, '')
      const value = clamp(Number(digits), 0, max)
      onChange({ ...puzzle, [field]: puzzle[field].with(row, value) })
    },
  })
}

/**
 * Renders the menu that sets a node's status.
 * @param {Puzzle} puzzle
 * @param {number} row
 * @param {(puzzle: Puzzle) => void} onChange
 */
function renderStatusField(puzzle, row, onChange) {
  let status = ''
  if (puzzle.crashed[row]) status = 'crashed'
  else if (puzzle.leader === row + 1) status = 'leader'
  else if (puzzle.unspecified[row]) status = 'unspecified'

  const labels = { '': 'Up', leader: 'Leader', crashed: 'Crashed', unspecified: 'Log not given' }
  const options = Object.entries(labels).map(([value, label]) => h('option', { value }, label))
  const onchange = (/** @type {any} */ event) => onChange(setNodeStatus(puzzle, row, event.target.value))
  return h('select', { 'aria-label': `Status of ${nodeName(row + 1)}`, '.value': status, onchange }, options)
}
