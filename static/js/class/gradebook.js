// The Gradebook tab. Its table is an ARIA grid, so it is one tab stop, and the arrow keys move between the cells.
// Only the rows near the visible ones are in the document, which keeps a large class fast.

import { defineComponent } from '../components/component.js'
import { icon } from '../components/icons.js'
import { openDialog } from '../components/lazy.js'
import { openMenu } from '../components/menu.js'
import { h } from '../components/vdom.js'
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
    const oninput = (/** @type {any} */ event) => {
      this.#query = event.currentTarget.value
      this.refresh()
    }
    const search = { type: 'search', placeholder: 'Search by name or ID', 'aria-label': 'Search by name or ID' }
    return [
      h(
        'div',
        { class: 'grades-header' },
        h('h2', null, 'Gradebook'),
        h('p', null, book ? `${describeEnrollment(book)} · ${pluralize(book.maxPoints, 'point')}` : 'Loading…'),
        h(
          'label',
          { class: 'search-field' },
          icon('search'),
          h('input', { ...search, '.value': this.#query, oninput }),
        ),
        renderRosterButton(),
        renderExportButton(classroom, 'btn primary'),
      ),
      this.renderWarnings(),
      book && renderOmissionNotice(classroom, book),
      book && this.#renderCachedTable(book),
      h(
        'p',
        { class: 'grades-footer', key: 'rules' },
        RULES,
        this.expiry,
        ' ',
        h(
          'button',
          { class: 'link', onclick: () => exportGradebook(classroom, true) },
          'Export each question, late work and totals',
        ),
      ),
      h('rp-score-details', { key: 'details', '.book': book }),
    ]
  }

  /** @param {Gradebook} book */
  #renderCachedTable(book) {
    const hasIds = Boolean(this.classroom.frame?.requireSchoolId) || book.rows.some(row => row.schoolId)
    const rowHeight = this.querySelector('tfoot')?.offsetHeight || 34
    const page = Math.floor((this.querySelector('.gradebook-scroll')?.scrollTop ?? 0) / rowHeight / PAGE_ROWS)
    const count = Math.ceil(innerHeight / rowHeight) + 3 * PAGE_ROWS
    const inputs = [book, hasIds, this.#query, this.#order, page, count]
    if (inputs.some((input, i) => input !== this.#last.inputs[i])) {
      this.#last = { inputs, table: this.#renderTable(book, hasIds, (page - 1) * PAGE_ROWS, count) }
    }
    return this.#last.table
  }

  /**
   * @param {Gradebook} book
   * @param {boolean} hasIds
   * @param {number} from  the first row to render
   * @param {number} count
   */
  #renderTable(book, hasIds, from, count) {
    const rows = listRows(book, this.#query, this.#order)
    const first = clamp(from, 0, Math.max(0, rows.length - count))
    const shown = rows.slice(first, first + count)
    const { columns } = book
    const groups = Object.entries(GROUPS)
      .map(([kind, [title]]) => ({ title, span: columns.filter(column => column.kind === kind).length }))
      .filter(({ span }) => span > 0)
    const idWidths = book.rows.map(
      row => 0.7 * (row.schoolId?.length ?? 0) + 0.55 * describeRosterStatus(row).length + 1.5,
    )
    const widths = [
      clamp(Math.max(...book.rows.map(({ name }) => 0.55 * name.length + 1.5)), 11.5, 20),
      hasIds ? clamp(Math.max(...idWidths), 7.2, 24) : [],
      measureColumns(book),
      7,
      5.2,
    ].flat()
    const classes = columns.map(
      ({ kind, excluded }, i) => `${kind === columns[i - 1]?.kind ? '' : 'first'} ${excluded ? 'muted' : ''}`,
    )
    /** @type {(row: Partial<GradebookRow>, scores: Child[], total: [Child, string], index: number) => VNode} */
    const renderRow = ({ studentId, name, schoolId, exportProblem, unclaimed }, scores, [total, percent], index) =>
      h(
        'tr',
        { key: studentId, 'data-student': studentId, 'aria-rowindex': index + 3 },
        h('th', { scope: 'row', class: 'name', title: name, 'aria-haspopup': studentId && 'menu' }, name),
        hasIds && h('td', { class: 'id', title: schoolId }, renderRosterStatus({ exportProblem, unclaimed }), schoolId),
        scores.map((score, i) =>
          h('td', { key: columns[i].id, class: classes[i], 'data-column': columns[i].id }, score),
        ),
        h('td', { class: 'first total' }, total),
        h('td', { class: 'percent' }, percent),
      )
    const averages = computeAverages(book)
    const renderTotal = (/** @type {GradebookRow} */ row) => [
      row.points,
      h('span', { class: 'muted' }, ` / ${row.maxPoints}`),
    ]
    return h(
      'div',
      { class: 'gradebook-scroll', key: 'table', onscroll: () => this.refresh() },
      h(
        'table',
        {
          role: 'grid',
          'aria-label': 'Gradebook',
          'aria-rowcount': rows.length + 3,
          style: { 'min-width': `${widths.reduce((sum, width) => sum + width)}em` },
          onclick: (/** @type {any} */ event) => this.#activate(event.target.closest('th, td')),
          onkeydown: (/** @type {KeyboardEvent} */ event) => this.#handleKey(event),
        },
        h(
          'colgroup',
          null,
          widths.map(width => h('col', { style: { width: `${width}em` } })),
        ),
        h(
          'thead',
          null,
          h(
            'tr',
            null,
            h('td', { class: 'name' }),
            hasIds && h('td'),
            groups.map(({ title, span }) =>
              h('th', { scope: 'colgroup', colspan: span, class: 'first' }, h('span', null, title)),
            ),
            h('th', { scope: 'colgroup', colspan: 2, class: 'first totals' }, 'Total'),
          ),
          h(
            'tr',
            null,
            this.#renderHeader('name', 'name', 'Student'),
            hasIds && this.#renderHeader('schoolId', 'id', 'Student ID'),
            columns.map((column, i) => this.#renderHeader(column.id, classes[i], column.title, renderSubtitle(column))),
            this.#renderHeader('points', 'first total', 'Points'),
            this.#renderHeader('percent', 'percent', 'Percent'),
          ),
        ),
        h(
          'tbody',
          { style: { '--above': String(first), '--below': String(rows.length - first - shown.length) } },
          shown.map((row, i) =>
            renderRow(row, row.scores.map(renderScore), [renderTotal(row), formatPercent(getShare(row))], first + i),
          ),
        ),
        rows.length > 0 &&
          h(
            'tfoot',
            null,
            renderRow(
              { name: 'Class average' },
              averages.scores.map(mean => mean?.toFixed(1) ?? '–'),
              [averages.points?.toFixed(1), formatPercent(averages.share)],
              rows.length,
            ),
          ),
      ),
      h(
        'p',
        { role: 'status' },
        rows.length === 0
          ? book.rows.length
            ? 'No student matches this search.'
            : 'Students appear here when they join.'
          : columns.length === 0 && 'Scores appear here when you ask a question or assign a lesson or challenge.',
      ),
    )
  }

  /**
   * @param {string} by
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

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const cell = /** @type {HTMLTableCellElement} */ (event.target)
    const { rows } = /** @type {HTMLTableElement} */ (event.currentTarget)
    if (event.key === 'Enter' || event.key === ' ') {
      this.#activate(cell)
    } else if (MOVES[event.key] && !event.altKey) {
      const [down, right] = MOVES[event.key]
      const { cells } = rows[clamp((cell.closest('tr')?.rowIndex ?? 0) + down, 1, rows.length - 1)]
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
    if (!cell || cell.matches('thead > :first-child > *')) return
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
      const counted = Boolean(column.excluded)
      const item = {
        label: counted ? 'Include this column' : 'Exclude this column',
        note: 'affects the totals, the CSV file and students’ own scores',
        run: () => void classroom.request({ do: 'count', column: column.id, counted }),
      }
      const regrade = {
        label: 'Regrade this lecture…',
        note: 'participation or correctness, and each question',
        run: () => void openDialog('rp-lecture-dialog', { column }),
      }
      openMenu({ title: column.title, opener: cell, items: column.kind === 'lecture' ? [regrade, item] : [item] })
    }
  }
}
defineComponent('rp-gradebook', GradebookPage)
