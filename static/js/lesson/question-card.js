// Asks the lesson question, or shows the task, at the cursor in presentation mode, which has no steps.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { icon } from '../components/icons.js'
import { getTaskStatus } from '../app/teaching/goal-status.js'
import { findQuestionAtCursor, getQuestionAtCursor, submitAnswer } from '../app/teaching/questions.js'
import { findUndoTarget } from './goal-view.js'
import { getAnswerAction, pickChoiceByLetter, renderQuestion } from './question-view.js'
import { renderTask, renderTaskHelp, renderWatchedTask } from './task-card.js'

/** @import { TaskStatus } from '../app/teaching/goal-status.js' */

class QuestionCard extends Component {
  static watchedKeys = stateKeys(
    'cursor',
    'branch',
    'revision',
    'playing',
    'answers',
    'askedInClass',
    'wrongAnswers',
    'scenario',
    'pickedAnswer',
    'taskHint',
  )

  connectedCallback() {
    super.connectedCallback()
    document.addEventListener('keydown', this, true) // Use the capture phase, to precede the global shortcuts.
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    document.removeEventListener('keydown', this, true)
  }

  /**
   * Picks a choice when its letter is pressed.
   * @param {KeyboardEvent} event
   */
  handleEvent(event) {
    const open = getQuestionAtCursor(this.app.store)
    if (open && !this.state.playing) pickChoiceByLetter(this.app.store, open.question, event)
  }

  /** @param {TaskStatus} status */
  #renderTask(status) {
    const { app } = this
    if (app.store.disabledReason) return renderWatchedTask(app, status)
    const restart = () => {
      app.store.set({ taskHint: null })
      app.seek(status.start)
    }
    const undo = () => app.seek(findUndoTarget(status))
    return [
      renderTask(app, status, restart),
      h(
        'div',
        { class: 'row task-footer', key: 'footer' },
        h(
          'button',
          { class: 'btn ghost muted', 'aria-disabled': status.actions.length > 0 ? null : 'true', onclick: undo },
          icon('back'),
          'Undo',
        ),
        !status.solvedAt && renderTaskHelp(app, status, () => void app.showNextAction()),
      ),
    ]
  }

  render() {
    const { store } = this.app
    const { playing, answers, pickedAnswer } = this.state
    const open = playing ? null : findQuestionAtCursor(store)
    const task = playing ? null : getTaskStatus(store)
    if (task && !getQuestionAtCursor(store)) return [h('div', { class: 'question-card' }, this.#renderTask(task))]
    if (!open) return []
    const isAnswered = answers.has(open.key)
    const action = getAnswerAction(store, open.key, answer => submitAnswer(store, open, answer))
    const skip = () => {
      submitAnswer(store, open, null)
      this.app.togglePlay()
    }
    return [
      h(
        'div',
        { class: 'question-card' },
        renderQuestion(store, open, () => submitAnswer(store, open, null)),
        h(
          'div',
          { class: 'row question-footer' },
          !isAnswered && h('button', { class: 'btn ghost', onclick: skip }, 'Just show me'),
          h(
            'button',
            {
              class: 'btn primary',
              key: 'primary',
              'aria-disabled': isAnswered || pickedAnswer ? null : 'true',
              onclick: () => (isAnswered ? this.app.togglePlay() : action.run?.()),
            },
            isAnswered ? ['See it happen', icon('arrowRight')] : action.label,
          ),
        ),
      ),
    ]
  }
}

defineComponent('rp-question', QuestionCard)
