// The class's activity next to the run: the teacher's question controls, the question on a projector, or the status
// of a student's own run. It has its own place in the page's grid, so it never covers the run.

import { defineComponent, stateKeys } from '../components/component.js'
import { h } from '../components/vdom.js'
import { hasModifier } from '../model/input/modifier-keys.js'
import { ClassComponent } from './class-component.js'
import { listAnswers, renderStudentQuestion, sendAnswer } from './class-question.js'
import { renderOwnRunBar } from './student-controls.js'
import {
  renderPresentedRunNotice,
  renderQuestionResults,
  renderLessonControls,
  renderPrivateViewNotice,
} from './teacher-controls.js'

/** The keys that move past a question. Holding one down must not end the question that it has just asked. */
const ADVANCE_KEYS = /^(n|PageDown|ArrowRight)$/i

class ClassActivity extends ClassComponent {
  static watchedKeys = stateKeys(
    'branch',
    'revision',
    'cursor',
    'page',
    'playing',
    'access',
    'isDiverged',
    'session',
    'sessionScreen',
    'scenario',
    'connection',
    'presenting',
  )

  connectedCallback() {
    super.connectedCallback()
    document.addEventListener('rp-advance', this)
    addEventListener('keydown', this, true) // The window's capture phase precedes the shortcuts and the player's keys.
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    document.removeEventListener('rp-advance', this)
    removeEventListener('keydown', this, true)
  }

  /**
   * Handles a press of the teacher's presentation remote, or of a key.
   * @param {Event} event
   */
  handleEvent(event) {
    const { frame, questionFlow } = this.classroom
    const isTeacher = frame?.role === 'teacher'
    if (!(event instanceof KeyboardEvent)) {
      const { wasQueued } = /** @type {CustomEvent} */ (event).detail
      if (isTeacher && questionFlow.advance(wasQueued)) event.preventDefault()
    } else if (!isTeacher) {
      this.#answerByLetter(event)
    } else if (event.repeat && frame.question && ADVANCE_KEYS.test(event.key)) {
      event.stopPropagation()
    }
  }

  /**
   * Answers the open question with the choice whose letter was pressed.
   * @param {KeyboardEvent} event
   */
  #answerByLetter(event) {
    const { classroom } = this
    const { question } = classroom.frame ?? {}
    if (!question || hasModifier(event)) return
    if (classroom.inOwnRun && !classroom.puzzleQuestion) return // Only a puzzle is shown over a student's own run.

    const target = /** @type {Element} */ (event.target)
    const targetHandlesKeys = target.closest('input, select, textarea, dialog, [role="menu"], .player-view')
    if (targetHandlesKeys) return
    if (classroom.inOwnRun) event.stopPropagation() // No key may change the run that the puzzle covers.

    const row = listAnswers(this.app.store, question).find(({ label }) => label && label === event.key.toUpperCase())
    if (!row || question.closed) return
    event.preventDefault()
    event.stopPropagation()
    sendAnswer(classroom, question, row.answer)
  }

  render() {
    const { classroom } = this
    const { frame, inOwnRun, viewedStudent, connection } = classroom
    if (!frame || connection === 'ended') return []
    if (inOwnRun) return renderOwnRunBar(classroom)
    if (frame.role !== 'teacher' && !classroom.projector) return this.#renderStudentQuestion()
    if (viewedStudent) return [renderPrivateViewNotice(classroom)]

    // A puzzle is shown in place of the run, not here.
    const { question } = frame
    const results = question && !question.puzzle && renderQuestionResults(classroom, question)
    const isProjected = classroom.projector || this.state.presenting
    if (!isProjected) return [renderPresentedRunNotice(classroom), renderLessonControls(classroom), results]

    // Hide the question until the run has loaded, because the presentation remote does not work before then.
    const isLoaded = this.state.page === 'session' && this.app.store.branch
    return results && isLoaded ? [h('div', { tabindex: 0 }, results)] : []
  }

  /** Renders the question for a student who has left the follower's screen, such as for presentation mode. */
  #renderStudentQuestion() {
    const { classroom } = this
    const { question } = classroom.frame ?? {}
    const { page, sessionScreen, presenting } = this.state
    const isOnFollowerScreen = page === 'session' && sessionScreen === 'follower' && !presenting
    if (!question || question.puzzle || isOnFollowerScreen) return []
    return [h('div', { class: 'class-result' }, renderStudentQuestion(classroom, question))]
  }
}
defineComponent('rp-class-activity', ClassActivity)
