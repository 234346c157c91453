// The footer below the run in a class. It shows the current question and the teacher's or student's controls.

import { defineComponent, stateKeys } from '../components/component.js'
import { h } from '../components/vdom.js'
import { listPendingMessages } from '../model/pending.js'
import { isClient } from '../model/types.js'
import { AnswerOverlay } from './answer-overlay.js'
import { buildAnswerRows } from './class-questions.js'
import { ClassComponent } from './class-component.js'
import { renderOpenQuestionNotice, renderStudentControls, renderQuestionCard } from './student-footer.js'
import {
  advanceQuestion,
  renderPresentedRunNotice,
  renderQuestionResults,
  renderAskControls,
  renderPrivateViewNotice,
} from './teacher-footer.js'

/** @typedef {import('../net/classes.js').ClassQuestion} ClassQuestion */
/** @typedef {import('./class-questions.js').AnswerRow} Row */

class ClassFooter extends ClassComponent {
  static watchedKeys = stateKeys(
    'branch',
    'revision',
    'cursor',
    'page',
    'playing',
    'answers',
    'access',
    'session',
    'connection',
    'presenting',
  )

  #overlay = new AnswerOverlay()

  connectedCallback() {
    super.connectedCallback()
    for (const name of ['rp-open-menu', 'rp-action', 'rp-select'])
      this.parentElement?.addEventListener(name, this, true)
    document.addEventListener('rp-advance', this)
    document.addEventListener('keydown', this, true)
    this.#overlay.attach(/** @type {HTMLElement} */ (this.parentElement))
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    for (const name of ['rp-open-menu', 'rp-action', 'rp-select'])
      this.ownerDocument.querySelector('main')?.removeEventListener(name, this, true)
    document.removeEventListener('rp-advance', this)
    document.removeEventListener('keydown', this, true)
    this.#overlay.detach()
  }

  /**
   * Handles a press of the teacher's presentation remote. For a student, it turns a click on a node or message,
   * or a letter key, into an answer to the open question.
   * @param {Event} event
   */
  handleEvent(event) {
    if (event.type === 'rp-advance') {
      if (this.classroom.frame?.may === 'lead' && advanceQuestion(this.classroom)) event.preventDefault()
      return
    }
    const question = this.classroom.frame?.question
    if (!question || question.over || this.classroom.isTeacher || this.classroom.inOwnRun || this.classroom.projector)
      return
    if (event instanceof KeyboardEvent) {
      const target = /** @type {Element} */ (event.target)
      if (
        event.ctrlKey ||
        event.metaKey ||
        event.altKey ||
        target.closest('input, select, textarea, dialog, [role="menu"], rp-cluster, .diagram-headers')
      )
        return
      const row = this.#buildAnswerRows(question).find(({ label }) => label && label === event.key.toUpperCase())
      if (!row) return
      event.preventDefault()
      event.stopPropagation()
      this.#submitAnswer(question, row.answer)
      return
    }
    const { kind, id, action } = /** @type {CustomEvent} */ (event).detail
    const answer =
      question.find === 'node'
        ? kind === 'node' && id
        : question.find === 'message' && (kind === 'message' ? id : action?.message)
    if (!answer) return
    event.stopPropagation()
    this.#submitAnswer(question, answer)
  }

  /** @param {ClassQuestion} question @param {number} answer */
  #submitAnswer({ id, mine }, answer) {
    if (mine !== answer) void this.classroom.request({ do: 'answer', question: id, answer })
  }

  /** @param {ClassQuestion} question @returns {Row[]} */
  #buildAnswerRows(question) {
    const { state, branch } = this.app.store
    const nodes = (state?.nodes ?? []).map(node => node.id).filter(id => id > 0)
    const pendingMessages = state ? listPendingMessages(state).map(({ m }) => m) : []
    // A message that students picked may already have been delivered, so look it up in the journal.
    const answeredIds = Object.keys(question.counts ?? {})
      .map(Number)
      .filter(id => question.find === 'message' && !pendingMessages.some(m => m.id === id))
    const delivered = answeredIds.flatMap(id => branch?.journal.message(id)?.message ?? [])
    return buildAnswerRows(question, nodes, [...pendingMessages.filter(m => !isClient(m.o)), ...delivered])
  }

  render() {
    const { frame, isTeacher, inOwnRun, projector, viewedStudent, connection } = this.classroom
    if (!frame || frame.me?.waits || connection === 'ended') return []
    const question = frame.question && hideUnrevealedResults(frame.question, projector || this.state.presenting)
    const rows = question && !inOwnRun ? this.#buildAnswerRows(question) : []
    this.#overlay.show(question && !viewedStudent && !inOwnRun ? question : null, rows)
    if (isTeacher && viewedStudent) return [renderPrivateViewNotice(this.classroom)]
    if (isTeacher)
      return [
        renderPresentedRunNotice(this.classroom),
        question ? renderQuestionResults(this.classroom, question, rows) : renderAskControls(this.classroom),
      ]
    return [
      h(
        'div',
        { key: 'question', 'aria-live': 'polite' },
        question &&
          (inOwnRun
            ? renderOpenQuestionNotice(this.classroom, question)
            : renderQuestionCard(this.classroom, question, rows, answer => this.#submitAnswer(question, answer))),
      ),
      !projector && this.state.page === 'session' && renderStudentControls(this.classroom),
    ]
  }
}
defineComponent('rp-class-footer', ClassFooter)

/**
 * Removes the answer counts and the correct answer from a question on a projected screen, until the teacher reveals
 * them. This is needed because the server always sends both to teachers.
 * @param {ClassQuestion} question
 * @param {boolean} projected
 * @returns {ClassQuestion}
 */
function hideUnrevealedResults(question, projected) {
  if (!projected || question.shown) return question
  return { ...question, counts: undefined, right: undefined }
}
