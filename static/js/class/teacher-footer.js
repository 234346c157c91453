// The teacher's part of the class footer: controls for asking questions, the live results, and notices about whose
// run is displayed.

import { getQuestionAtCursor } from '../app/questions.js'
import { icon } from '../components/icons.js'
import { renderInline } from '../components/markdown.js'
import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { listPendingMessages } from '../model/pending.js'
import { renderAnswerBars } from './answer-bars.js'
import { questionFromLesson } from './class-questions.js'

/** @typedef {import('./classroom.js').Classroom} Classroom */
/** @typedef {import('../net/classes.js').ClassQuestion} ClassQuestion */
/** @typedef {import('./class-questions.js').AnswerRow} Row */

/**
 * Renders the live results of the current question, with buttons to reveal the answer and close the question.
 * @param {Classroom} classroom
 * @param {ClassQuestion} question
 * @param {Row[]} rows
 */
export function renderQuestionResults(classroom, question, rows) {
  const { id, words, answered, shown } = question
  return h(
    'section',
    { class: 'class-result', key: `result ${id}`, 'aria-labelledby': 'class-question-title' },
    h(
      'p',
      { class: 'class-result-header small muted' },
      h('strong', { class: 'grow' }, `Question ${id} · ${shown ? 'answer revealed' : 'open'}`),
      h('span', null, `${answered} of ${classroom.frame?.people ?? 0} answered`),
    ),
    h('h2', { id: 'class-question-title' }, renderInline(words, question)),
    renderAnswerBars(question, rows),
    h(
      'div',
      { class: 'row' },
      h(
        'button',
        {
          class: `btn ${shown ? '' : 'primary'}`,
          onclick: () => void classroom.request({ do: 'reveal', question: id, shown: !shown }),
        },
        shown ? 'Hide answer' : 'Reveal answer',
      ),
      h(
        'button',
        { class: `btn ${shown ? 'primary' : ''}`, onclick: () => void closeQuestion(classroom, question) },
        shown ? 'Continue' : 'Close question',
        shown && icon('on'),
      ),
    ),
  )
}

/**
 * Closes the question, and resumes playback if its answer was revealed.
 * @param {Classroom} classroom
 * @param {ClassQuestion} question
 */
async function closeQuestion(classroom, { id, shown, lesson }) {
  if (!(await classroom.request({ do: 'put-away', question: id })) || !shown) return
  const { app } = classroom
  const key = lesson && `${lesson.section}.${lesson.step}`
  if (key) app.store.set({ answers: new Map([...app.store.view.answers, [key, null]]) })
  app.togglePlay()
}

/**
 * Handles a press of the presentation remote. Successive presses ask the lesson's question, reveal the answer and
 * resume playback.
 * @param {Classroom} classroom
 * @returns {boolean} whether the press was handled
 */
export function advanceQuestion(classroom) {
  const question = classroom.frame?.question
  const lessonQuestion = getQuestionAtCursor(classroom.app.store)
  if (question?.shown) void closeQuestion(classroom, question)
  else if (question) void classroom.request({ do: 'reveal', question: question.id, shown: true })
  else if (lessonQuestion && !classroom.app.store.view.playing)
    void classroom.request({ do: 'ask', ...questionFromLesson(lessonQuestion) })
  else return false
  return true
}

/**
 * Renders the notice that a student's run is being presented, which the teacher can navigate but not change.
 * @param {Classroom} classroom
 */
export function renderPresentedRunNotice(classroom) {
  const { access, connection, page } = classroom.app.store.view
  if (page !== 'session' || access === 'act' || connection !== 'open') return null
  return h(
    'div',
    { class: 'class-prompt class-notice', key: 'notice' },
    h('p', { class: 'grow' }, `You are presenting ${classroom.teacherView.state?.by ?? 'a student'}’s run.`),
    h('button', { class: 'btn', onclick: () => void classroom.presentCopy() }, 'Continue with a copy'),
    classroom.previousTeacherRun &&
      h('button', { class: 'btn primary', onclick: () => void classroom.presentPreviousRun() }, 'Back to my run'),
  )
}

/**
 * Renders the buttons for asking the class the lesson's current question or a custom question.
 * @param {Classroom} classroom
 */
export function renderAskControls(classroom) {
  const { store } = classroom.app
  const { page, playing } = store.view
  if (page !== 'session') return null
  const lessonQuestion = playing ? null : getQuestionAtCursor(store)
  const hasPending = store.state && listPendingMessages(store.state).length > 0
  return h(
    'div',
    { class: 'class-prompt', key: 'ask' },
    h(
      'p',
      { class: 'grow' },
      lessonQuestion
        ? [h('strong', null, 'Lesson question: '), renderInline(lessonQuestion.question.words, store.view.scenario)]
        : h('span', { class: 'muted' }, 'Ask the class what happens next.'),
    ),
    lessonQuestion &&
      h(
        'button',
        {
          class: 'btn primary',
          onclick: () => void classroom.request({ do: 'ask', ...questionFromLesson(lessonQuestion) }),
        },
        'Ask the class',
      ),
    h(
      'button',
      { class: 'btn', onclick: () => openDialog('rp-ask-dialog') },
      hasPending ? 'Ask about a message…' : 'Ask a question…',
    ),
  )
}

/** Renders the notice shown while the teacher views a student's run privately. @param {Classroom} classroom */
export function renderPrivateViewNotice(classroom) {
  const { name, session } = classroom.students.get(classroom.viewedStudent) ?? { name: 'A student' } // The student may have been removed.
  /** @param {string} label @param {() => unknown} run @param {string} [className] */
  const button = (label, run, className = '') =>
    h('button', { class: `btn ${className}`, onclick: () => void run() }, label)
  return h(
    'section',
    { class: 'class-student-run', key: 'student-run', 'aria-label': `${name}’s run` },
    h(
      'p',
      null,
      h('strong', null, `${name}’s run. `),
      'Only you can see it. The class still sees the run you are presenting.',
    ),
    h(
      'div',
      { class: 'row' },
      button('Back to the presented run', () => classroom.leaveStudentRun(), 'primary'),
      session && button('Show it to the class', () => classroom.presentStudentRun(classroom.viewedStudent, true)),
      session && button('Show it anonymously', () => classroom.presentStudentRun(classroom.viewedStudent, false)),
      button('Continue with a copy', () => classroom.presentCopy()),
    ),
  )
}
