// The Gradebook tab. Its table is an ARIA grid, so it is one tab stop, and the arrow keys move between the cells.
// Only the rows near the visible ones are in the document, which keeps a large class fast.

import { defineComponent } from '../components/component.js'
import { icon } from '../components/icons.js'
import { openDialog } from '../components/lazy.js'
import { openMenu } from '../components/menu.js'
import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { clamp } from '../model/clamp.js'
import { pluralize } from '../model/text/names.js'
import { openStudentActionsMenu } from './class-menus.js'
import { computeAverages, formatPercent, getShare, isCounted, listLabels, listRows } from './gradebook-model.js'
import { exportGradebook, GradesPage, renderExportButton } from './grades-page.js'
import { describeEnrollment, describeRosterStatus } from './roster-model.js'
import { renderOmissionNotice, renderRosterButton, renderRosterStatus } from './roster-notices.js'
import './score-details.js'

/** @import { Child, VNode } from '../components/vdom.js' */
/** @import { Gradebook, GradebookColumn, GradebookRow, Score } from '../net/classes.js' */
/** @import { ScoreDetails } from './score-details.js' */

/**
 * The heading of each kind of column, and the column's least width in ems.
 * @type {Record<string, [string, number]>}
 */
const GROUPS = {
  lecture: ['Lectures', 6.4],
  assignment: ['Assignments', 8.4],
}
/** The least number of rows that are rendered above and below the visible ones. Page Up and Page Down move this far. */
const PAGE_ROWS = 10
const HEADER_ROWS = 2
/** The height of a row in pixels, until there is one to measure. */
const DEFAULT_ROW_HEIGHT = 34
/**
 * The rows and columns by which each key moves the focus.
 * @type {Record<string, [number, number]>}
 */
const MOVES = {
  ArrowUp: [-1, 0],
  ArrowDown: [1, 0],
  ArrowLeft: [0, -1],
  ArrowRight: [0, 1],
  PageUp: [-PAGE_ROWS, 0],
  PageDown: [PAGE_ROWS, 0],
  Home: [0, -Infinity],
  End: [0, Infinity],
}
const RULES =
  'An assignment counts once it is finished or due. Select a score to override or excuse it, or to extend its deadline. ' +
  'Select an average to regrade a lecture or to exclude a column.'

/** @param {string} text */
const label = text => h('span', { class: 'score-label' }, text)

/** @param {Score|null} score */
function renderScore(score) {
  const labels = listLabels(score).map(text => [' ', label(text)])
  if (score?.status === 'excused') return labels
  if (score?.status === 'missing') return [h('span', { class: 'muted', title: 'Nothing was submitted' }, '0'), labels]
  if (isCounted(score)) return [score?.points, labels]
  if (score && !score.extension) return h('span', { class: 'muted' }, 'started')
  return [h('span', { class: 'muted', role: 'img', 'aria-label': 'not graded yet' }, '–'), labels]
}

/** @param {number} points */
const renderPoints = points => h('small', null, pluralize(points, 'pt'))

/**
 * Renders the line below a column's title.
 * @param {GradebookColumn} column
 */
function renderSubtitle({ excluded, questions, maxPoints }) {
  if (excluded) return h('small', null, 'excluded')
  const hasOpenQuestion = questions?.some(({ open }) => open)
  return hasOpenQuestion ? h('small', null, `${pluralize(maxPoints, 'pt')}, 1 open`) : renderPoints(maxPoints)
}

/**
 * Returns the width of each column of scores in ems, which leaves room for the labels.
 * @param {Gradebook} book
 */
const measureColumns = ({ columns, rows }) =>
  columns.map(({ kind }, i) => {
    const labels = Math.max(0, ...rows.map(row => listLabels(row.scores[i]).length))
    return Math.max(GROUPS[kind][1], 3 + 5 * labels, 9.6 / columns.filter(column => column.kind === kind).length)
  })

/**
 * Returns the width of every column of the table in ems. Those of names and IDs are estimated from the longest text.
 * @param {Gradebook} book
 * @param {boolean} hasIds  whether the table has a column of student IDs
 */
function measureTable(book, hasIds) {
  const letterWidth = 0.55
  const digitWidth = 0.7
  const padding = 1.5
  const pointsWidth = 7
  const percentWidth = 5.2
  const nameLimits = { min: 11.5, max: 20 }
  const idLimits = { min: 7.2, max: 24 }

  const nameWidths = book.rows.map(({ name }) => letterWidth * name.length + padding)
  const widths = [clamp(Math.max(...nameWidths), nameLimits.min, nameLimits.max)]
  if (hasIds) {
    const idWidths = book.rows.map(
      row => digitWidth * (row.schoolId?.length ?? 0) + letterWidth * describeRosterStatus(row).length + padding,
    )
    widths.push(clamp(Math.max(...idWidths), idLimits.min, idLimits.max))
  }
  return [...widths, ...measureColumns(book), pointsWidth, percentWidth]
}

/**
 * What all rows of the table share. `classes` has the CSS classes of each of `columns`.
 * @typedef {{columns: GradebookColumn[], classes: string[], hasIds: boolean}} TableLayout
 */

/** @param {GradebookColumn[]} columns */
const listColumnClasses = columns =>
  columns.map(({ kind, excluded }, i) => {
    const startsGroup = kind !== columns[i - 1]?.kind
    return `${startsGroup ? 'first' : ''} ${excluded ? 'muted' : ''}`
  })

/**
 * Renders a student's row, or the row of averages, which has only a name.
 * @param {TableLayout} layout
 * @param {Partial<GradebookRow>} row
 * @param {number} index  the row's position below the header, from 0
 * @param {{scores: Child[], total: Child, percent: string}} cells
 */
function renderRow({ columns, classes, hasIds }, row, index, { scores, total, percent }) {
  const { studentId, name, schoolId, exportProblem, unclaimed } = row
  return h(
    'tr',
    { key: studentId, 'data-student': studentId, 'aria-rowindex': HEADER_ROWS + index + 1 },
    h('th', { scope: 'row', class: 'name', title: name, 'aria-haspopup': studentId && 'menu' }, name),
    hasIds && h('td', { class: 'id', title: schoolId }, renderRosterStatus({ exportProblem, unclaimed }), schoolId),
    scores.map((score, i) => h('td', { key: columns[i].id, class: classes[i], 'data-column': columns[i].id }, score)),
    h('td', { class: 'first total' }, total),
    h('td', { class: 'percent' }, percent),
  )
}

/**
 * Renders up to `count` of the rows. The style sheet leaves room for those above and below them.
 * @param {TableLayout} layout
 * @param {GradebookRow[]} rows
 * @param {number} from  the first row to render, which may be out of range
 * @param {number} count
 */
function renderTableBody(layout, rows, from, count) {
  const first = clamp(from, 0, Math.max(0, rows.length - count))
  const shown = rows.slice(first, first + count).map((row, i) =>
    renderRow(layout, row, first + i, {
      scores: row.scores.map(renderScore),
      total: [row.points, h('span', { class: 'muted' }, ` / ${row.maxPoints}`)],
      percent: formatPercent(getShare(row)),
    }),
  )
  const rowsBelow = rows.length - first - shown.length
  return h('tbody', { style: { '--above': String(first), '--below': String(rowsBelow) } }, shown)
}

/**
 * Renders the averages of the whole class, regardless of the search.
 * @param {TableLayout} layout
 * @param {Gradebook} book
 * @param {number} index  the row's position below the header, from 0
 */
function renderAverages(layout, book, index) {
  const averages = computeAverages(book)
  return renderRow(layout, { name: 'Class average' }, index, {
    scores: averages.scores.map(mean => mean?.toFixed(1) ?? '–'),
    total: averages.points?.toFixed(1),
    percent: formatPercent(averages.share),
  })
}

/**
 * Renders the header's top row, which names each group of columns.
 * @param {TableLayout} layout
 */
function renderGroupHeadings({ columns, hasIds }) {
  const headings = Object.entries(GROUPS).map(([kind, [title]]) => {
    const colspan = columns.filter(column => column.kind === kind).length
    return colspan > 0 && h('th', { scope: 'colgroup', colspan, class: 'first' }, h('span', null, title))
  })
  const totalHeading = h('th', { scope: 'colgroup', colspan: 2, class: 'first totals' }, 'Total')
  return h('tr', null, h('td', { class: 'name' }), hasIds && h('td'), headings, totalHeading)
}

/**
 * Says why the table has no scores, or returns null if it has some.
 * @param {Gradebook} book
 * @param {number} matchCount  the number of students who match the search
 */
function explainEmptyTable({ rows, columns }, matchCount) {
  if (rows.length === 0) return 'Students appear here when they join.'
  if (matchCount === 0) return 'No student matches this search.'
  if (columns.length === 0) return 'Scores appear here when you ask a question or assign a lesson or challenge.'
  return null
}

class GradebookPage extends GradesPage {
  tab = 'gradebook'
  #query = ''
  #order = { by: 'name', descending: false }
  /**
   * The rendered table and the values that it depends on.
   * @type {{inputs: unknown[], table?: VNode}}
   */
  #last = { inputs: [] }

  get #details() {
    return /** @type {ScoreDetails|null} */ (this.querySelector('rp-score-details'))
  }

  refresh() {
    super.refresh()
    this.#details?.place()
    if (!this.querySelector('table [tabindex="0"]')) this.querySelector('th.name')?.setAttribute('tabindex', '0')
  }

  render() {
    const { book, classroom } = this
    if (this.hidden) return []

    const exportDetailsLink = h(
      'button',
      { class: 'link', onclick: () => exportGradebook(classroom, /* withDetails */ true) },
      'Export each question, late work and totals',
    )
    return [
      this.#renderToolbar(),
      this.renderWarnings(),
      book && renderOmissionNotice(classroom, book),
      book && this.#renderCachedTable(book),
      h('p', { class: 'grades-footer', key: 'rules' }, RULES, this.storageNotice, ' ', exportDetailsLink),
      h('rp-score-details', { key: 'details', '.book': book }),
    ]
  }

  #renderToolbar() {
    const { book, classroom } = this
    const oninput = (/** @type {any} */ event) => {
      this.#query = event.currentTarget.value
      this.refresh()
    }
    const search = { type: 'search', placeholder: 'Search by name or ID', 'aria-label': 'Search by name or ID' }

    return h(
      'div',
      { class: 'grades-header' },
      h('h2', markWaiting(classroom.isWaiting('grades')), 'Gradebook'),
      h('p', null, book ? `${describeEnrollment(book)} · ${pluralize(book.maxPoints, 'point')}` : 'Loading…'),
      h('label', { class: 'search-field' }, icon('search'), h('input', { ...search, '.value': this.#query, oninput })),
      renderRosterButton(),
      renderExportButton(classroom, 'btn primary'),
    )
  }

  /**
   * Renders the rows around the scroll position. It reuses the last table if nothing that it depends on has changed.
   * @param {Gradebook} book
   */
  #renderCachedTable(book) {
    const hasIds = Boolean(this.classroom.frame?.requireSchoolId) || book.rows.some(row => row.schoolId)

    // The range moves a page at a time. It has a spare page on each side, and a third for scrolling within the page.
    const rowHeight = this.querySelector('tfoot')?.offsetHeight || DEFAULT_ROW_HEIGHT
    const scrollTop = this.querySelector('.gradebook-scroll')?.scrollTop ?? 0
    const page = Math.floor(scrollTop / rowHeight / PAGE_ROWS)
    const from = (page - 1) * PAGE_ROWS
    const count = Math.ceil(innerHeight / rowHeight) + 3 * PAGE_ROWS

    const inputs = [book, hasIds, this.#query, this.#order, page, count]
    const isStale = inputs.some((input, i) => input !== this.#last.inputs[i])
    if (isStale) this.#last = { inputs, table: this.#renderTable(book, hasIds, from, count) }
    return this.#last.table
  }

  /**
   * Renders the scrolling table, with up to `count` of the students who match the search.
   * @param {Gradebook} book
   * @param {boolean} hasIds  whether the table has a column of student IDs
   * @param {number} from  the first row to render
   * @param {number} count
   */
  #renderTable(book, hasIds, from, count) {
    const rows = listRows(book, this.#query, this.#order)
    const layout = { columns: book.columns, classes: listColumnClasses(book.columns), hasIds }
    const widths = measureTable(book, hasIds)
    const totalWidth = widths.reduce((sum, width) => sum + width)
    const cols = widths.map(width => h('col', { style: { width: `${width}em` } }))

    const table = h(
      'table',
      {
        role: 'grid',
        'aria-label': 'Gradebook',
        'aria-rowcount': HEADER_ROWS + rows.length + 1, // The last row has the averages.
        style: { 'min-width': `${totalWidth}em` },
        onclick: (/** @type {any} */ event) => this.#activate(event.target.closest('th, td')),
        onkeydown: (/** @type {KeyboardEvent} */ event) => this.#handleKey(event),
      },
      h('colgroup', null, cols),
      h('thead', null, renderGroupHeadings(layout), this.#renderColumnHeaders(layout)),
      renderTableBody(layout, rows, from, count),
      rows.length > 0 && h('tfoot', null, renderAverages(layout, book, rows.length)),
    )

    const status = h('p', { role: 'status' }, explainEmptyTable(book, rows.length))
    return h('div', { class: 'gradebook-scroll', key: 'table', onscroll: () => this.refresh() }, table, status)
  }

  /** @param {TableLayout} layout */
  #renderColumnHeaders({ columns, classes, hasIds }) {
    return h(
      'tr',
      null,
      this.#renderHeader('name', 'name', 'Student'),
      hasIds && this.#renderHeader('schoolId', 'id', 'Student ID'),
      columns.map((column, i) => this.#renderHeader(column.id, classes[i], column.title, renderSubtitle(column))),
      this.#renderHeader('points', 'first total', 'Points'),
      this.#renderHeader('percent', 'percent', 'Percent'),
    )
  }

  /**
   * Renders a column's header, with an arrow if the table is sorted by that column.
   * @param {string} by  the column's sort key
   * @param {string} className
   * @param {string} title
   * @param {Child} [subtitle]
   */
  #renderHeader(by, className, title, subtitle) {
    const { descending } = this.#order
    const sort = by === this.#order.by && (descending ? 'descending' : 'ascending')
    return h(
      'th',
      {
        key: by,
        scope: 'col',
        class: className,
        title: subtitle ? title : null,
        'aria-sort': sort,
        'data-sort': by,
      },
      h('span', null, title, sort && h('span', { 'aria-hidden': 'true' }, descending ? '\u00a0↓' : '\u00a0↑')),
      subtitle,
    )
  }

  /**
   * Makes `cell` the table's tab stop, and focuses it.
   * @param {HTMLElement} cell
   */
  #focusCell(cell) {
    const previous = this.querySelector('table [tabindex="0"]')
    cell.tabIndex = 0
    cell.focus({ preventScroll: true })
    if (previous !== cell) previous?.removeAttribute('tabindex')
  }

  /**
   * Activates the focused cell, or moves the focus to another one.
   * @param {KeyboardEvent} event
   */
  #handleKey(event) {
    const cell = /** @type {HTMLTableCellElement} */ (event.target)
    const { rows } = /** @type {HTMLTableElement} */ (event.currentTarget)
    if (event.key === 'Enter' || event.key === ' ') {
      this.#activate(cell)
    } else if (MOVES[event.key] && !event.altKey) {
      const [down, right] = MOVES[event.key]
      const rowIndex = cell.closest('tr')?.rowIndex ?? 0
      const { cells } = rows[clamp(rowIndex + down, 1, rows.length - 1)] // Row 0 has only the group headings.
      const next = cells[clamp(cell.cellIndex + right, 0, cells.length - 1)]
      this.#focusCell(next)
      next.scrollIntoView({ block: 'nearest', inline: 'nearest' })
      this.refresh()
    } else {
      return
    }
    event.preventDefault()
  }

  /**
   * Sorts by a header, or opens the details of a score, or the menu of a student or an average.
   * @param {HTMLElement|null} cell
   */
  #activate(cell) {
    const isGroupHeading = cell?.matches('thead > :first-child > *')
    if (!cell || isGroupHeading) return
    this.#focusCell(cell)

    const { classroom } = this
    const { sort } = cell.dataset
    const student = classroom.students.get(Number(cell.parentElement?.dataset.student))
    const column = this.book?.columns.find(({ id }) => id === cell.dataset.column)
    if (sort) {
      this.#order = { by: sort, descending: sort === this.#order.by && !this.#order.descending }
      this.refresh()
    } else if (student && column) {
      this.#details?.open(cell, student.studentId, column.id)
    } else if (student && cell.matches('.name, .id')) {
      openStudentActionsMenu(classroom, student, cell)
    } else if (column && cell.closest('tfoot')) {
      this.#openColumnMenu(column, cell)
    }
  }

  /**
   * Opens the menu that includes or excludes a column, or regrades a lecture.
   * @param {GradebookColumn} column
   * @param {HTMLElement} opener
   */
  #openColumnMenu(column, opener) {
    const { classroom } = this
    const counted = Boolean(column.excluded) // The toggle requests the opposite of the current state.
    const toggle = {
      label: column.excluded ? 'Include this column' : 'Exclude this column',
      note: 'affects the totals, the CSV file and students’ own scores',
      run: () => void classroom.performRequest('grades', { do: 'count', column: column.id, counted }),
    }
    const regrade = {
      label: 'Regrade this lecture…',
      note: 'participation or correctness, and each question',
      run: () => void openDialog('rp-lecture-dialog', { column }),
    }
    openMenu({ title: column.title, opener, items: column.kind === 'lecture' ? [regrade, toggle] : [toggle] })
  }
}
defineComponent('rp-gradebook', GradebookPage)
