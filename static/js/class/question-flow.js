// Moves a class through its questions: it asks a lesson's next question, reveals the answer and ends the question.

import { getQuestion } from '../app/teaching/questions.js'
import { questionFromLesson } from './class-questions.js'
import { isAtStop, listStops, listUpcomingStops, skipToStop } from './lesson-stops.js'
import { findNextRun, findScriptOfStep, showRun } from '../app/teaching/script-branches.js'
import { isWaitingFor } from '../app/store.js'

/** @import { Classroom } from './classroom.js' */

/** For this many milliseconds after a move, a further press counts as part of a double press. */
const DOUBLE_PRESS_MS = 1500

export class QuestionFlow {
  #classroom
  /** The timer that runs while a press would be a double press, or 0. */
  #doublePressTimer = 0

  /** @param {Classroom} classroom */
  constructor(classroom) {
    this.#classroom = classroom
  }

  /** Whether presses are ignored, so that a double press does not end a question before anyone can answer it. */
  get isBusy() {
    const classroom = this.#classroom
    const question = classroom.frame?.question
    const isMoving = classroom.isWaiting('question', { do: 'move' })
    return isMoving || (this.#doublePressTimer !== 0 && !question?.answered)
  }

  /**
   * The command that asks the next question, or that skips to the end after the last one. It is
   * null if neither applies.
   */
  get nextCommand() {
    const command = this.#findNextCommand()
    return command && { label: command.label, run: () => this.#runNextCommand() }
  }

  /** Runs the command that applies once the teacher's earlier inputs have moved the run. */
  #runNextCommand() {
    const { app } = this.#classroom
    const name = 'next-question'
    if (this.isBusy || isWaitingFor(app.store.view, { name })) return
    void app.enqueue(name, () => this.#findNextCommand()?.run())
  }

  #findNextCommand() {
    const { app, frame, viewedStudent } = this.#classroom
    const { store } = app
    if (frame?.role !== 'teacher' || viewedStudent) return null
    if (store.view.access !== 'act' || !store.branch) return null

    // A question that is current or due comes before the lesson's next part.
    const stop = listUpcomingStops(store).find(({ question }) => question)
    const isDue = stop && isAtStop(store, stop)
    const isAsking = frame.question || isDue
    const nextRun = findNextRun(store)
    if (nextRun && !isAsking) {
      return {
        label: 'Next part',
        run: () => void this.#perform({ do: 'move', control: 'next' }, () => showRun(app, nextRun)),
      }
    }

    if (stop) {
      const label = isDue && !frame.question ? 'Ask the class' : 'Next question'
      return { label, run: () => this.moveTo(stop.key) }
    }

    const isFinished = store.atEnd && store.branch.info.script?.done && !nextRun
    if (isFinished) return null
    const hasQuestions = listStops(store).some(({ question }) => question)
    return hasQuestions ? { label: 'Skip to the end', run: () => this.moveTo('') } : null
  }

  /**
   * Ends the current question and skips to a step of the lesson. If that step is a question, it asks the class.
   * @param {string} key  The step, as "section.step", or '' for the end of the lesson.
   * @param {string} [control]  Names the control that shows that the move waits.
   */
  moveTo(key, control = 'next') {
    if (!this.isBusy) void this.#perform({ do: 'move', control }, () => this.#move(key))
  }

  /** @param {string} key */
  async #move(key) {
    const { app } = this.#classroom
    const { view } = app.store

    // The question must stop accepting answers before the run shows what happens.
    const hasEnded = await this.#endQuestion()
    if (!hasEnded) return
    const hasArrived = await skipToStop(app, key)
    if (!hasArrived) return

    const question = getQuestion(view.scenario, findScriptOfStep(view, key), key)
    if (question) await this.#request({ do: 'ask', ...questionFromLesson(question) })
    this.#restartDoublePressTimer()
  }

  /**
   * Enqueues a command with the run's other inputs, because the run cannot advance while students can answer.
   * @param {{do?: 'move', control: string}} input
   * @param {() => Promise<unknown>} task
   */
  #perform(input, task) {
    const classroom = this.#classroom
    return classroom.perform('question', input, () => classroom.app.enqueue('question', task))
  }

  /**
   * Sends a request to the class from the task of an input.
   * @param {Record<string, unknown>} frame
   */
  #request(frame) {
    return this.#classroom.app.wait(this.#classroom.request(frame))
  }

  #restartDoublePressTimer() {
    clearTimeout(this.#doublePressTimer)
    this.#doublePressTimer = window.setTimeout(() => {
      this.#doublePressTimer = 0
      this.#classroom.notify()
    }, DOUBLE_PRESS_MS)
  }

  /** Keeps the run from going on while students can answer a graded question, because it would show them the answer. */
  holdRun() {
    const { app, frame } = this.#classroom
    const isHeld = frame?.question?.correct !== undefined && !frame.question.closed
    const holdReason = isHeld ? 'Students can still answer. Reveal the answer or end the question first.' : ''
    if (holdReason === app.store.view.holdReason) return
    if (isHeld) app.playback.pause()
    app.store.set({ holdReason, revision: app.store.view.revision + 1 })
  }

  /** Reveals the answer to the current question, or hides it again. */
  toggleAnswer() {
    if (this.isBusy) return
    void this.#perform({ control: 'reveal' }, async () => {
      const question = this.#classroom.frame?.question
      if (question) await this.#request({ do: 'reveal', question: question.id, revealed: !question.revealed })
    })
  }

  /**
   * Ends the current question. If it was about the run and its answer was revealed, the run plays on, unless
   * another question is due.
   */
  finish() {
    if (this.isBusy) return
    void this.#perform({ control: 'end' }, async () => {
      const { app, frame } = this.#classroom
      const { revealed, puzzle, lesson } = frame?.question ?? {}
      if (!(await this.#endQuestion())) return
      const isAboutRun = lesson || !puzzle
      if (revealed && isAboutRun && !this.#dueQuestion) app.playback.play()
    })
  }

  /** The current question, if it depends on the presented run. */
  get questionAboutRun() {
    const question = this.#classroom.frame?.question
    if (!question || question.puzzle) return undefined
    const isAboutRun = question.lesson || question.at || question.answerKind !== 'choice'
    return isAboutRun ? question : undefined
  }

  /** Ends the current question if it is about the presented run. */
  endQuestionAboutRun() {
    const classroom = this.#classroom
    const question = this.questionAboutRun
    if (!question) return

    classroom.app.showToast('Ending the question about the earlier run. Its answers are saved.')
    void classroom.request({ do: 'close-question', question: question.id })
  }

  /**
   * Handles a press of the presentation remote. Successive presses ask the lesson's question, reveal the answer and
   * resume playback. A press is ignored while the previous one waits for the server.
   * @param {boolean} wasQueued  whether the press has waited behind another input
   * @returns {boolean} whether the press was handled
   */
  advance(wasQueued) {
    const question = this.#classroom.frame?.question
    const due = this.#dueQuestion
    if (this.isBusy || this.#classroom.isWaiting('question')) return true
    if (question && wasQueued) return true

    if (question?.revealed) this.finish()
    else if (question) this.toggleAnswer()
    else if (due) this.moveTo(due.key)
    return Boolean(question ?? due)
  }

  /** The lesson question at the cursor that the class has not been asked, if there is one. */
  get #dueQuestion() {
    const { store } = this.#classroom.app
    return listUpcomingStops(store).find(stop => isAtStop(store, stop))
  }

  async #endQuestion() {
    const question = this.#classroom.frame?.question
    return !question || Boolean(await this.#request({ do: 'close-question', question: question.id }))
  }
}
