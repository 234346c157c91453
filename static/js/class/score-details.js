// The popover that explains one score in the gradebook, and leads to its corrections.

import { isStoredLesson } from '../app/teaching/drafts.js'
import { formatRoute } from '../app/navigation/route.js'
import { Component, defineComponent } from '../components/component.js'
import { icon } from '../components/icons.js'
import { openDialog } from '../components/lazy.js'
import { findArrow, placeMenu } from '../components/placement.js'
import { h } from '../components/vdom.js'
import { toSentence } from '../model/text/format.js'
import { errorMessage } from '../net/api.js'
import { fetchGradebook } from '../net/classes.js'
import { currentClassroom } from './class-component.js'
import { describeScore, getAdjustment, stripMarkup, summarizeScore } from './gradebook-model.js'
import { pluralize } from '../model/text/names.js'

/** @import { Child } from '../components/vdom.js' */
/** @import { Gradebook, GradebookColumn, GradebookRow, Score } from '../net/classes.js' */

export class ScoreDetails extends Component {
  /**
   * The gradebook that the table shows.
   * @type {Gradebook|null}
   */
  #book = null
  /** @type {{cell: HTMLElement, studentId: number, columnId: string}|null} */
  #selected = null
  /** @type {Child[]} */
  #content = []

  get book() {
    return this.#book
  }

  set book(book) {
    this.#book = book
    if (this.matches(':popover-open')) void this.#load()
  }

  connectedCallback() {
    Object.assign(this, { popover: 'auto', role: 'dialog', tabIndex: -1 })
    this.setAttribute('aria-labelledby', 'score-title')
    this.setAttribute('aria-describedby', 'score-text')

    this.addEventListener('beforetoggle', event => {
      const isOpening = /** @type {ToggleEvent} */ (event).newState === 'open'
      this.#selected?.cell.classList.toggle('selected', isOpening)
    })
    // The popover closes when the focus moves to an outside element other than its own cell.
    this.addEventListener('focusout', ({ relatedTarget: next }) => {
      const movesOutside = next instanceof Node && !this.contains(next)
      if (movesOutside && next !== this.#selected?.cell) this.togglePopover(false)
    })
    super.connectedCallback()
  }

  /**
   * Shows a student's score next to its cell.
   * @param {HTMLElement} cell
   * @param {number} studentId
   * @param {string} columnId
   */
  open(cell, studentId, columnId) {
    this.togglePopover(false)
    this.#selected = { cell, studentId, columnId }
    void this.#load(true)
  }

  /**
   * Fetches the details. The popover opens only after that, so that a screen reader announces all of it.
   * @param {boolean} opens  whether to open the popover, provided that its cell still has the focus
   */
  async #load(opens = false) {
    const classroom = currentClassroom()
    const selected = this.#selected
    if (!classroom || !selected) return

    const content = await fetchGradebook(classroom.code, classroom.keys.key, selected.studentId).then(
      book => this.#renderDetails(book, selected.columnId),
      error => [h('p', { id: 'score-title', class: 'warn' }, toSentence(errorMessage(error)))],
    )
    const isOutdated = selected !== this.#selected || !this.isConnected
    if (isOutdated) return
    this.#content = content
    this.refresh()

    // The popover must be open before `place` can measure it.
    const shows = opens && document.activeElement === selected.cell
    if (shows) this.showPopover()
    this.place()
    if (shows) this.focus()
  }

  /** Moves the popover to its cell, or closes it if the cell is gone or out of view. */
  place() {
    const cell = this.#selected?.cell
    if (!cell || !this.matches(':popover-open')) return
    const anchor = cell.getBoundingClientRect()
    const isOutOfView = anchor.bottom < 0 || anchor.top > innerHeight
    if (!cell.isConnected || isOutOfView) return this.hidePopover()

    const { width, height } = this.getBoundingClientRect()
    const margin = (width - anchor.width) / 2 // Widening the anchor centers the popover.
    const wide = { top: anchor.top, bottom: anchor.bottom, left: anchor.left - margin, right: anchor.right + margin }
    const { left, top } = placeMenu(wide, { width, height }, innerWidth, innerHeight)

    const arrow = findArrow({ left, top, right: left + width, bottom: top + height }, anchor)
    this.dataset.arrow = arrow?.side ?? 'none'
    this.style.cssText = `left: ${left}px; top: ${top}px; --arrow-offset: ${arrow?.offset}px`
  }

  render() {
    return this.#content
  }

  /**
   * Renders the student's score in a column, with its explanation and the ways to correct it.
   * @param {Gradebook} book  the gradebook of one student
   * @param {string} columnId
   * @returns {Child[]}
   */
  #renderDetails({ columns, rows: [row] }, columnId) {
    const index = columns.findIndex(({ id }) => id === columnId)
    if (!row || index < 0) return [h('p', { id: 'score-title' }, 'This score no longer exists.')]

    const column = columns[index]
    const score = row.scores[index]
    const explanation = describeScore(column, score).map(line => h('p', { class: 'muted' }, line))
    const answers = score?.answers?.map(renderAnswer)
    return [
      h('h3', { id: 'score-title' }, `${row.name}: ${summarizeScore(column, score)}`),
      h('div', { id: 'score-text', tabindex: answers ? 0 : undefined }, explanation, answers),
      this.#renderActions(row, column, score),
    ]
  }

  /**
   * Renders the link to the submitted run, and the buttons that correct the score.
   * @param {GradebookRow} row
   * @param {GradebookColumn} column
   * @param {Score|null} score
   */
  #renderActions(row, column, score) {
    const payload = score?.submission?.link
    const runHref = payload && getRunHref(payload, column.name)
    const adjust = () => openDialog('rp-adjust-dialog', { row, column, score })

    // `column` is from one student's gradebook, but a regrade concerns the whole class.
    const lecture = column.kind === 'lecture' && this.#book?.columns.find(({ id }) => id === column.id)
    const regrade = () => openDialog('rp-lecture-dialog', { column: lecture })

    return h(
      'div',
      { class: 'score-actions' },
      runHref && h('a', { class: 'btn', href: runHref, target: '_blank' }, 'Open this run', icon('external')),
      column.maxPoints > 0 && this.#renderAction('Adjust score…', adjust),
      lecture && this.#renderAction('Regrade lecture…', regrade),
      this.#renderUndoButtons(row, column, score),
    )
  }

  /**
   * Renders a button that undoes each of the teacher's adjustments. A request replaces all adjustments of the score,
   * so each button sends those that it keeps.
   * @param {GradebookRow} row
   * @param {GradebookColumn} column
   * @param {Score|null} score
   */
  #renderUndoButtons({ studentId }, column, score) {
    const { points, excused, extension } = getAdjustment(score)
    /** @type {(label: string, kept: object) => Child} */
    const undo = (label, kept) =>
      this.#renderAction(label, () =>
        currentClassroom()?.performRequest('grades', { do: 'adjust', studentId, column: column.id, ...kept }),
      )
    return [
      points !== undefined && undo('Undo override', { extension }),
      excused && undo('Undo excusal', { extension }),
      extension && undo('Undo extension', { points, excused }),
    ]
  }

  /**
   * Renders a button that returns the focus to the score's cell before it acts.
   * @param {string} label
   * @param {() => unknown} run
   */
  #renderAction(label, run) {
    const onclick = () => {
      this.togglePopover(false)
      this.#selected?.cell.focus()
      run()
    }
    return h('button', { class: 'btn', key: label, onclick }, label)
  }
}
defineComponent('rp-score-details', ScoreDetails)

/**
 * Returns the address of a run that was submitted for the named assignment.
 * @param {string} payload
 */
const getRunHref = (payload, name = '') =>
  isStoredLesson(name) ? `#/class/${currentClassroom()?.code}?run=${payload}` : formatRoute({ page: 'link', payload })

/**
 * Renders a lecture's question with the student's answer, and with the correct answer if that differs.
 * @param {NonNullable<Score['answers']>[0]} answer
 */
function renderAnswer({ prompt, answer, points, correctAnswer }) {
  const result = answer
    ? h('span', { class: points ? 'success' : 'warn' }, `${pluralize(points, 'point')}: ${stripMarkup(answer)}`)
    : h('span', { class: 'muted' }, 'Not answered')
  const isIncorrect = correctAnswer && correctAnswer !== answer
  return h(
    'p',
    { class: 'score-answer' },
    stripMarkup(prompt),
    h('br'),
    result,
    isIncorrect && h('span', { class: 'muted' }, ` (correct: ${stripMarkup(correctAnswer)})`),
  )
}
