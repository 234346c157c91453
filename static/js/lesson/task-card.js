// Renders a lesson's task in the player and in a presentation: its goal, its buttons and one slot for feedback.

import { announceChanges } from '../components/announcements.js'
import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { icon } from '../components/icons.js'
import { renderInline } from '../components/markdown.js'
import { getGoalRestriction, getTaskStatus } from '../app/teaching/goal-status.js'
import { describeNetwork } from '../model/text/network-text.js'
import { listPendingMessages } from '../model/messages/pending.js'
import { countDeliverable, isWaitingFor } from '../app/store.js'
import { getClusterButtonProps, listClusterActions, renderKeyboardHelp } from './goal-view.js'
import { chooseFeedback, countRevealedHints, describeStageActions } from './task-feedback.js'

/** @import { App } from '../app/app.js' */
/** @import { Store } from '../app/store.js' */
/** @import { TaskStatus } from '../app/teaching/goal-status.js' */
/** @import { IconName } from '../components/icons.js' */
/** @import { Child } from '../components/vdom.js' */
/** @import { Task } from '../net/wire.js' */
/** @import { Feedback } from './task-feedback.js' */
/** @import { Verb } from '../model/schema/schema.js' */

/**
 * The icons of the card's buttons, by label.
 * @type {Record<string, IconName>}
 */
const ICONS = { 'Deliver all': 'play', Partition: 'network' }

const ONLY_HELD_MESSAGES = '“Deliver all” skips held messages and responses'

/**
 * The kinds of action whose buttons come first, in order.
 * @type {Verb[]}
 */
const BUTTON_ORDER = ['run', 'partition', 'heal']

/**
 * Renders a task's goal and controls above the feedback, which is announced.
 * @param {App} app
 * @param {{label: Child, goal: string, controls?: Child, feedback: Feedback|null}} content
 */
function renderCard({ store }, { label, goal, controls, feedback }) {
  const { scenario } = store.view
  const goalBlock = h(
    'div',
    { class: 'challenge-goal', key: 'goal' },
    h('p', { class: 'task-label' }, label),
    h('h2', { id: 'goal-title' }, renderInline(goal, scenario)),
    h('div', { key: 'controls' }, controls),
  )

  const feedbackText =
    feedback &&
    h(
      'p',
      { class: `task-${feedback.kind}` },
      feedback.kind === 'success' && icon('check'),
      feedback.lead && h('strong', null, `${feedback.lead} `),
      feedback.texts.map(text => [renderInline(text, scenario), ' ']),
      feedback.advice,
    )
  const feedbackBlock = announceChanges(h('div', { class: 'task-feedback', key: 'feedback' }, feedbackText))

  return h('section', { class: 'task', key: 'task', 'aria-label': 'Task' }, goalBlock, feedbackBlock)
}

/**
 * Returns why a kind of action on the whole cluster is unavailable, or ''.
 * @param {App} app
 * @param {string} verb
 */
function getDisabledReason({ store }, verb) {
  const { state } = store
  const restriction = getGoalRestriction(store, verb)
  if (restriction || !state) return restriction
  if (verb === 'heal' && !describeNetwork(state)) return 'the network is not partitioned'
  if (verb !== 'run' || state.running) return ''

  // The policy of "Deliver all" leaves the responses that wait for a client.
  if (countDeliverable({ ...state, clientInbox: [] }) > 0) return ''
  return listPendingMessages(state).length > 0 ? ONLY_HELD_MESSAGES : 'no messages are in flight'
}

/**
 * Returns the line below a task's buttons, which also says why "Deliver all" leaves messages in flight.
 * @param {App} app
 * @param {TaskStatus} status
 */
function getInstruction(app, { task: { allowed } }) {
  const actions = describeStageActions(allowed, app.store.view.breakpoint === 'phone' ? 'tap' : 'select')
  const skipsMessages = getDisabledReason(app, 'run') === ONLY_HELD_MESSAGES
  return skipsMessages ? `${ONLY_HELD_MESSAGES}. ${actions}` : actions
}

/**
 * Renders the buttons of a task. An unavailable one stays in place, and keeps the focus.
 * @param {App} app
 * @param {TaskStatus} status
 */
function renderButtons(app, { allowed }) {
  const verbs = allowed.map(({ do: verb }) => verb)
  const ordered = new Set([...BUTTON_ORDER.filter(verb => verbs.includes(verb)), ...verbs])

  const buttons = [...ordered].flatMap(verb =>
    listClusterActions(app, verb).map(({ label }, index) => {
      const getReason = () => getDisabledReason(app, verb)
      const props = getClusterButtonProps(app, verb, index, getReason)
      return h(
        'button',
        { ...props, key: label, 'aria-disabled': getReason() ? 'true' : null },
        ICONS[label] && icon(ICONS[label]),
        label,
      )
    }),
  )
  return buttons.length > 0 && h('p', { class: 'row' }, buttons)
}

/**
 * Renders the card of a task that the user is attempting.
 * @param {App} app
 * @param {TaskStatus} status
 * @param {() => void} [restart]  If it is set, the card has a "Start over" button that calls it.
 */
export function renderTask(app, status, restart) {
  const { view } = app.store
  const instruction = getInstruction(app, status)
  const startOver =
    restart &&
    status.actions.length > 0 &&
    h('button', { class: 'btn ghost muted', type: 'button', onclick: restart }, icon('replay'), 'Start over')

  return renderCard(app, {
    label: [h('span', null, status.solvedAt ? 'Done' : 'Your turn'), startOver],
    goal: status.goal,
    controls: !status.solvedAt && [
      renderButtons(app, status),
      instruction && h('p', { class: 'task-instruction' }, instruction),
      instruction && renderKeyboardHelp(),
    ],
    feedback: chooseFeedback(status, view),
  })
}

/**
 * Renders the card of a task that another user, such as the teacher, is attempting.
 * @param {App} app
 * @param {TaskStatus} status
 */
export const renderWatchedTask = (app, status) =>
  renderCard(app, {
    label: h('span', null, status.solvedAt ? 'Done' : 'Goal'),
    goal: status.goal,
    feedback: chooseFeedback(status, app.store.view),
  })

/**
 * Renders the card of a task whose solution the user watches.
 * @param {App} app
 * @param {Task} task
 * @param {boolean} isDone  Whether the run has reached the goal.
 */
export function renderTaskGoal(app, task, isDone) {
  const feedback = isDone ? findSuccessMessage(task) : null
  return renderCard(app, { label: h('span', null, isDone ? 'Done' : 'Goal'), goal: task.goal, feedback })
}

/**
 * @param {Task} task
 * @returns {Feedback|null}
 */
function findSuccessMessage({ conditions }) {
  const message = conditions.findLast(({ successMessage }) => successMessage)?.successMessage
  return message ? { kind: 'success', lead: '', texts: [message], advice: '' } : null
}

/** @type {Feedback} */
const REPLAY_NOTE = {
  kind: 'replay',
  lead: 'Yours works too.',
  texts: ['This is the lesson’s solution, which the rest builds on.'],
  advice: '',
}

/**
 * Renders the card of a task that the user has solved and left, without the success message that the user has read.
 * @param {App} app
 * @param {Task} task
 * @param {boolean} isReplaced  Whether the stage plays the script's solution in place of the user's different one.
 */
export const renderFinishedTask = (app, { goal }, isReplaced) =>
  renderCard(app, { label: h('span', null, 'Done'), goal, feedback: isReplaced ? REPLAY_NOTE : null })

/**
 * Renders the card of a finished task to which the user has returned. The stage no longer shows the user's own attempt.
 * @param {App} app
 * @param {Task} task
 * @param {boolean} isDone  Whether the run has reached the goal.
 */
export function renderRevisitedTask(app, task, isDone) {
  const feedback = isDone ? findSuccessMessage(task) : null
  return renderCard(app, { label: h('span', null, 'Done · The lesson’s solution'), goal: task.goal, feedback })
}

/**
 * Renders the button that reveals the next hint, and becomes "Show me" after the last one. A recording has nothing to
 * try, so it offers "Show me" at once.
 * @param {App} app
 * @param {TaskStatus} status
 * @param {() => Promise<void>} showMe  Runs as the task of an input.
 */
export function renderTaskHelp(app, status, showMe) {
  const { store } = app
  const hintLabel = store.view.breakpoint === 'phone' ? 'Hint' : 'Get a hint'

  // The earlier inputs decide whether the task is still open, and whether it has another hint.
  const help = async () => {
    const current = getTaskStatus(store)
    if (!current || current.solvedAt) return
    if (!hasMoreHints(store, current)) return showMe()

    const { taskHint, branch, cursor } = store.view
    store.set({ taskHint: { start: current.start, count: countRevealedHints(current, taskHint) + 1, branch, cursor } })
  }
  const props = {
    class: 'btn large ghost task-help',
    key: 'help',
    type: 'button',
    ...markWaiting(isWaitingFor(store.view, { name: 'task-help' })),
    onclick: () => app.enqueue('task-help', help),
  }
  return h('button', props, hasMoreHints(store, status) ? [icon('bulb'), hintLabel] : 'Show me')
}

/**
 * @param {Store} store
 * @param {TaskStatus} status
 */
const hasMoreHints = ({ view, isRecording }, status) =>
  countRevealedHints(status, view.taskHint) < status.task.hints.length && !isRecording
