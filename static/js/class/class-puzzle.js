// Shows a class's log puzzle in place of the run, because the puzzle's nodes have the same names as the run's.

import { defineComponent, stateKeys } from '../components/component.js'
import { h } from '../components/vdom.js'
import '../playground/presentation-bar.js'
import { ClassComponent } from './class-component.js'
import { renderStudentQuestion } from './class-question.js'
import { renderHandButton } from './student-controls.js'
import { renderQuestionResults } from './teacher-controls.js'

class ClassPuzzle extends ClassComponent {
  static watchedKeys = stateKeys('page', 'revision', 'presenting')

  /** Renders the current puzzle, with its choices for a student, or with its results for the teacher. */
  render() {
    const { classroom } = this
    const { puzzleQuestion: question, frame, inOwnRun, projector } = classroom
    if (!question) return []

    const isStudent = frame?.role !== 'teacher' && !projector
    const content = isStudent ? renderStudentQuestion(classroom, question) : renderQuestionResults(classroom, question)
    const renderStudentButton = () =>
      inOwnRun
        ? h('button', { class: 'btn', onclick: () => classroom.dismissPuzzle() }, 'Back to my run')
        : renderHandButton(classroom, 'btn icon')
    const hasPresentationBar = this.state.presenting && !projector

    return [
      h('h1', { class: 'visually-hidden' }, 'Log puzzle'),
      hasPresentationBar && h('rp-presentation-bar', { class: 'presentation-bar' }),
      h('div', { class: 'puzzle-stage', key: 'stage', tabindex: 0 }, content, isStudent && renderStudentButton()),
    ]
  }
}
defineComponent('rp-class-puzzle', ClassPuzzle)
