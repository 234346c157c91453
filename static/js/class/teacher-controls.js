// The teacher's controls for asking questions, the live results, and notices about whose
// run is displayed.

import { currentSection, getSectionStatuses } from '../app/teaching/scenario-progress.js'
import { isAskedInClass } from '../app/teaching/questions.js'
import { renderInline, renderMarkdown } from '../components/markdown.js'
import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { renderClassQuestion } from './class-question.js'
import { isAtStop, listStops, listUpcomingStops } from './lesson-stops.js'

/** @import { PlayerAction } from '../app/app.js' */
/** @import { ClassQuestion } from '../net/classes.js' */
/** @import { ClassAction, Classroom } from './classroom.js' */

/**
 * Renders the live results of the current question.
 * @param {Classroom} classroom
 * @param {ClassQuestion} question
 */
export function renderQuestionResults(classroom, question) {
  const { app, frame, projector } = classroom
  const { id, answered, revealed } = question
  // The server always sends teachers the counts and the correct answer, which the class must not see yet. Any of the
  // teacher's windows may be projected, so until the reveal none marks the answer. Only the dashboard shows the counts.
  const isProjected = projector || app.store.view.presenting
  const counts = isProjected ? undefined : question.counts
  const mark = markWaiting(isProjected && classroom.isWaiting('question')) // A presentation remote has no button.
  return h(
    'div',
    { class: 'class-result', key: `result ${id}` },
    h(
      'p',
      { class: 'row small muted', ...mark },
      h('span', { class: 'grow' }, `Question ${id}`),
      h('strong', null, `${answered} of ${frame?.students ?? 0} answered`),
    ),
    renderClassQuestion(app.store, revealed ? question : { ...question, counts, correct: undefined }),
  )
}

/**
 * Renders the notice for a presented run that the teacher cannot change, because it is a student's or it has diverged.
 * @param {Classroom} classroom
 */
export function renderPresentedRunNotice(classroom) {
  const { access, connection, page, isDiverged } = classroom.app.store.view
  if (page !== 'session' || access === 'act' || connection !== 'open') return null
  const owner = classroom.teacherView.state?.owner ?? 'a student'
  return h(
    'div',
    { class: 'class-step class-notice', key: 'notice' },
    h('p', null, isDiverged ? 'You are presenting a read-only run.' : `You are presenting ${owner}’s run.`),
    renderCopyButton(classroom),
    renderPreviousRunButton(classroom),
  )
}

/**
 * Renders the button that presents the teacher's own run again, if another run has replaced it.
 * @param {Classroom} classroom
 */
export function renderPreviousRunButton(classroom) {
  if (!classroom.previousTeacherRun) return null
  const mark = markWaiting(classroom.isWaiting('run', { do: 'previous' }))
  const onclick = () => void classroom.presentPreviousRun()
  return h('button', { class: 'btn primary', ...mark, onclick }, 'Back to my run')
}

/** @param {Classroom} classroom */
function renderCopyButton(classroom) {
  const mark = markWaiting(classroom.isWaiting('run', { do: 'copy' }))
  return h('button', { class: 'btn', ...mark, onclick: () => void classroom.presentCopy() }, 'Continue with a copy')
}

/**
 * Renders the buttons that ask and end questions, and the text of the lesson's current section.
 * @param {Classroom} classroom
 */
export function renderLessonControls(classroom) {
  const { questionFlow, frame, app } = classroom
  const { page, scenario } = app.store.view
  const asked = frame?.question
  if (page !== 'session' && !asked) return null

  const next = questionFlow.nextCommand
  const isAtScriptEnd = app.store.atEnd && Boolean(app.store.branch?.info.script?.done)
  const isFinished = !next && !asked && isAtScriptEnd
  const nextLesson = isFinished && scenario ? classroom.getNextAction(scenario) : null

  // The notes are hidden during a question that is not part of the lesson.
  const showsNotes = page === 'session' && (!asked || asked.lesson)
  return [renderLessonButtons(classroom, next, nextLesson), showsNotes && renderLessonNotes(classroom, isFinished)]
}

/**
 * Renders the buttons that ask, reveal and end questions. The usual next step is the primary button.
 * @param {Classroom} classroom
 * @param {PlayerAction|null} next  The command that moves on within the lesson.
 * @param {ClassAction|null} nextLesson  The command that opens the next lesson, if this one has finished.
 */
function renderLessonButtons(classroom, next, nextLesson) {
  const { questionFlow: flow, frame } = classroom
  /** @param {{key: string, label: string, run: () => unknown, isPrimary?: boolean, isWaiting?: boolean}} action */
  const renderButton = ({ key, label, run, isPrimary, isWaiting }) => {
    const props = {
      class: `btn ${key === 'next' ? 'next' : ''} ${isPrimary ? 'primary' : ''}`,
      key,
      'aria-disabled': flow.isBusy ? 'true' : null,
      'aria-keyshortcuts': run === next?.run ? 'N' : null,
      ...markWaiting(isWaiting || classroom.isWaiting('question', { control: key })),
      onclick: () => {
        if (!flow.isBusy) run()
      },
    }
    return h('button', props, label)
  }

  const question = frame?.question
  const awaitsReveal = question && !question.revealed
  const actions = []
  if (!question) {
    actions.push({ key: 'own', label: 'Ask a question…', run: () => openDialog('rp-ask-dialog') })
  } else if (awaitsReveal) {
    actions.push({ key: 'reveal', label: 'Reveal answer', run: () => flow.toggleAnswer(), isPrimary: true })
    actions.push({ key: 'end', label: 'End question', run: () => flow.finish() })
  } else {
    actions.push({ key: 'reveal', label: 'Hide answer', run: () => flow.toggleAnswer() })
    actions.push({ key: 'end', label: 'Continue', run: () => flow.finish(), isPrimary: !next })
  }

  const forward = next ?? nextLesson
  if (forward) actions.push({ key: 'next', ...forward, isPrimary: !awaitsReveal })
  return h('div', { class: 'class-step lesson-actions', key: 'actions' }, actions.map(renderButton))
}

/**
 * Renders the current section's text, with its question or task.
 * @param {Classroom} classroom
 * @param {boolean} isFinished
 */
function renderLessonNotes(classroom, isFinished) {
  const { store } = classroom.app
  const { scenario, cursor } = store.view
  const { title, section } = currentSection(getSectionStatuses(store), cursor) ?? {}
  const takeaway = isFinished && scenario?.takeaway
  const introduction = !title && scenario?.description
  const text = takeaway || section?.text || introduction
  return h(
    'div',
    { class: 'lesson-notes', key: 'notes' },
    h('h2', null, scenario?.title ?? 'Your cluster', title && h('span', { class: 'muted' }, ` · ${title}`)),
    text && renderMarkdown(text, scenario),
    renderStopNotes(classroom),
  )
}

/**
 * Renders the question or task at the cursor, and the links that ask it again or go to the next task.
 * @param {Classroom} classroom
 */
function renderStopNotes(classroom) {
  const { questionFlow: flow, frame } = classroom
  const { store } = classroom.app
  const { scenario } = store.view
  const stop = frame?.question ? null : listStops(store).findLast(candidate => isAtStop(store, candidate))
  const [upcoming] = listUpcomingStops(store)
  /**
   * @param {string} label
   * @param {string} key
   */
  const link = (label, key) => {
    const mark = markWaiting(classroom.isWaiting('question', { control: label }))
    return h('button', { class: 'link', key, ...mark, onclick: () => flow.moveTo(key, label) }, label)
  }

  const prompt = stop?.question?.prompt ?? stop?.task?.goal ?? ''
  const wasAsked = stop?.question && isAskedInClass(store.view, stop.key)
  return [
    stop && h('p', null, h('strong', null, renderInline(prompt, scenario))),
    stop?.task && h('p', { class: 'muted' }, 'Play shows the solution. To solve this step yourself, press P first.'),
    wasAsked && link('Ask again', stop.key),
    flow.nextCommand && upcoming?.task && link('Go to the task first', upcoming.key),
  ]
}

/**
 * Renders the notice shown while the teacher views a student's run privately.
 * @param {Classroom} classroom
 */
export function renderPrivateViewNotice(classroom) {
  // The student may have been removed.
  const { name, session } = classroom.students.get(classroom.viewedStudent) ?? { name: 'A student' }
  /**
   * @param {string} label
   * @param {boolean} named
   */
  const renderShowButton = (label, named) => {
    const onclick = () => void classroom.presentStudentRun(classroom.viewedStudent, named)
    return h('button', { class: 'btn', ...markWaiting(classroom.isWaiting('run', { named })), onclick }, label)
  }

  return h(
    'section',
    { class: 'class-step class-notice', key: 'student-run', 'aria-label': `${name}’s run` },
    h(
      'p',
      null,
      h('strong', null, `${name}’s run. `),
      'Only you can see it. The class still sees the run you are presenting.',
    ),
    h(
      'div',
      { class: 'row' },
      h('button', { class: 'btn primary', onclick: () => classroom.leaveStudentRun() }, 'Back to the presented run'),
      session && renderShowButton('Show it to the class', /* named */ true),
      session && renderShowButton('Show it anonymously', /* named */ false),
      renderCopyButton(classroom),
    ),
  )
}
