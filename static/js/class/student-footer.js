// The student's part of the class footer: the current question, and the buttons for switching between the teacher's
// view and the student's own runs.

import { renderInline } from '../components/markdown.js'
import { openMenu } from '../components/menu.js'
import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { renderAnswerBars } from './answer-bars.js'
import { handIcon } from './badge.js'
import { explainAnswer } from './class-questions.js'
import { describeRun } from './student-runs.js'

/** @typedef {import('./classroom.js').Classroom} Classroom */
/** @typedef {import('../net/classes.js').ClassQuestion} ClassQuestion */
/** @typedef {import('./class-questions.js').AnswerRow} Row */

/**
 * Renders the current question for a student or a projector. Clicking a choice calls `answer`.
 * @param {Classroom} classroom
 * @param {ClassQuestion} question
 * @param {Row[]} rows
 * @param {(answer: number) => void} answer
 */
export function renderQuestionCard(classroom, question, rows, answer) {
  const { id, words, find, shown, over, mine, answered } = question
  const readOnly = over || classroom.projector
  const explanations = shown
    ? explainAnswer(question, message => classroom.app.store.branch?.journal.message(message)?.message.o ?? 0)
    : []
  return h(
    'section',
    { class: 'class-question', key: `question ${id}`, 'aria-labelledby': 'class-question-title' },
    h(
      'div',
      { class: 'question-header' },
      h('h2', { id: 'class-question-title', class: 'grow' }, renderInline(words, question)),
      h('p', { class: 'small muted' }, readOnly && classroom.projector ? `${answered} answered` : `Question ${id}`),
    ),
    readOnly
      ? shown || find === 'choice'
        ? renderAnswerBars(question, rows)
        : null
      : h(
          'div',
          {
            class: `class-choices ${rows.every(({ text }) => text.length < 12) ? 'short' : ''}`,
            role: 'group',
            'aria-labelledby': 'class-question-title',
          },
          rows.map(row =>
            h(
              'button',
              {
                key: row.answer,
                class: 'btn question-choice',
                'aria-pressed': String(mine === row.answer),
                onclick: () => answer(row.answer),
              },
              row.label &&
                find === 'choice' &&
                h('span', { class: 'question-letter', 'aria-hidden': 'true' }, row.label),
              h('span', null, find === 'node' ? row.label : renderInline(row.text, question)),
            ),
          ),
        ),
    !readOnly &&
      h(
        'p',
        { class: 'small muted' },
        mine === undefined
          ? 'Only your teacher can see your answer.'
          : '✓ Answer sent. You can change it until the correct answer is revealed.',
      ),
    explanations.length > 0 &&
      h(
        'p',
        { class: 'class-feedback' },
        explanations.map((text, i) => [i > 0 && ' ', renderInline(text, question)]),
      ),
  )
}

/**
 * Renders a notice that the teacher has asked a question, for a student who is working in their own run and has not
 * answered yet.
 * @param {Classroom} classroom
 * @param {ClassQuestion} question
 */
export function renderOpenQuestionNotice(classroom, question) {
  const { id, words, mine, over } = question
  if (over || mine !== undefined) return null
  return h(
    'div',
    { class: 'class-prompt class-notice', key: `asked ${id}` },
    h('p', { class: 'grow' }, h('strong', null, 'Your teacher asks: '), renderInline(words, question)),
    h('button', { class: 'btn', onclick: () => void classroom.returnToTeacher() }, 'Go to the question'),
  )
}

/**
 * Renders the student's buttons for trying a run, returning to the teacher, submitting a solution and raising a hand.
 * @param {Classroom} classroom
 */
export function renderStudentControls(classroom) {
  const { me, locked } = classroom.frame ?? {}
  const hand = h(
    'button',
    {
      key: 'hand',
      class: 'btn raise-hand',
      'aria-pressed': String(Boolean(me?.hand)),
      'aria-label': me?.hand ? 'Lower my hand' : 'Raise my hand',
      title: me?.hand ? 'Lower my hand' : 'Raise my hand',
      onclick: () => void classroom.request({ do: 'hand', up: !me?.hand }),
    },
    handIcon(),
  )
  if (classroom.inOwnRun)
    return h(
      'div',
      { class: 'class-actions', key: 'actions' },
      h(
        'button',
        { class: 'btn primary grow', onclick: () => void classroom.returnToTeacher() },
        'Back to the teacher’s view',
      ),
      classroom.app.store.view.scenario?.challenge &&
        h('button', { class: 'btn', onclick: () => openDialog('rp-submit-challenge-dialog') }, 'Submit…'),
      hand,
    )
  return h(
    'div',
    { class: 'class-actions', key: 'actions' },
    h(
      'button',
      {
        class: 'btn try-it grow',
        'aria-disabled': locked ? 'true' : null,
        onclick: () =>
          locked ? classroom.app.showToast('Your teacher has locked student controls.') : void classroom.startOwnCopy(),
      },
      locked ? 'Controls are locked' : 'Try it myself from here',
    ),
    !locked && renderMyRunsButton(classroom),
    hand,
  )
}

/**
 * Renders a button that reopens the student's earlier run, or that opens a menu if there are several runs.
 * @param {Classroom} classroom
 */
function renderMyRunsButton(classroom) {
  const [last, ...others] = classroom.runs
  if (!last) return null
  if (!others.length)
    return h('button', { key: 'runs', class: 'btn', onclick: () => void classroom.resumeRun(last) }, 'My run')
  return h(
    'button',
    {
      key: 'runs',
      class: 'btn',
      'aria-haspopup': 'menu',
      onclick: (/** @type {any} */ { currentTarget }) =>
        openMenu({
          title: 'My runs',
          opener: currentTarget,
          items: classroom.runs.map(run => ({ ...describeRun(run), run: () => void classroom.resumeRun(run) })),
        }),
    },
    'My runs',
  )
}
