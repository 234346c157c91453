// Chooses the words of a task's card: the line about its actions, and the feedback on the last one. It depends on
// neither the DOM nor the store.

import { capitalize } from '../model/text/format.js'

/** @import { TaskStatus } from '../app/teaching/goal-status.js' */
/** @import { View } from '../app/store.js' */

/**
 * @typedef {object} Feedback
 * @property {'mistake'|'hint'|'progress'|'success'|'replay'} kind  'progress' is a met condition of a goal
 *   that is not reached yet.
 * @property {string} lead  The bold opening words, or ''.
 * @property {string[]} texts  The author's texts, which are inline Markdown.
 * @property {string} advice  What to do if the goal is proven to be out of reach, or ''.
 */

/**
 * What the user selects for each kind of action, and what that action does.
 * @type {Record<string, Record<string, string>>}
 */
const ACTIONS_BY_TARGET = {
  'a node': {
    timeout: 'time it out',
    campaign: 'start an election',
    heartbeat: 'send a heartbeat',
    request: 'send it a command',
    crash: 'crash it',
    restart: 'restart it',
    pause: 'pause it',
    resume: 'resume it',
    isolate: 'isolate it',
    rejoin: 'reconnect it',
    compact: 'take a snapshot',
    flush: 'flush its writes',
    wipe: 'wipe its disk',
    stepdown: 'make it step down',
    transfer: 'transfer leadership',
    send: 'send its messages',
    join: 'ask to join',
    leave: 'ask to leave',
    tick: 'advance its clock',
    edit: 'edit its state',
    force: 'force a configuration',
    override: 'override its settings',
  },
  'a message': {
    deliver: 'deliver it',
    drop: 'drop it',
    delay: 'delay it',
    release: 'release it',
    duplicate: 'duplicate it',
    reorder: 'reorder it',
  },
  'a client': { retry: 'retry its request', abandon: 'abandon its request' },
}

/** @param {{do: string, maxUses?: number}} action */
function describeLimit({ do: verb, maxUses }) {
  // A message can be delivered only once, so a limit on deliveries would read as if it applied to each message.
  if (!maxUses || verb === 'deliver') return ''
  return maxUses === 1 ? ' (only once)' : ` (up to ${maxUses} times)`
}

/**
 * Describes the allowed actions that start on the stage, such as "Select a node, then time it out or send a heartbeat."
 * It returns '' if there are none.
 * @param {TaskStatus['task']['allowed']} allowed
 * @param {'select'|'tap'} gesture
 */
export function describeStageActions(allowed, gesture) {
  const sentences = Object.entries(ACTIONS_BY_TARGET).flatMap(([target, phrases]) => {
    const actions = Object.entries(phrases).flatMap(([verb, phrase]) =>
      allowed.filter(action => action.do === verb).map(action => phrase + describeLimit(action)),
    )
    if (actions.length === 0) return []

    const list = [actions.slice(0, -1).join(', '), actions.at(-1)].filter(Boolean).join(' or ')
    const actsAtOnce = gesture !== 'tap' && list === phrases.deliver // Every other selection opens a menu.
    return `${capitalize(gesture)} ${target}${actsAtOnce ? ' to' : ', then'} ${list}.`
  })
  return sentences.join(' ')
}

/**
 * Returns how many of a task's hints the user has asked for.
 * @param {TaskStatus} status
 * @param {View['taskHint']} taskHint
 */
export const countRevealedHints = ({ start }, taskHint) => (taskHint?.start === start ? taskHint.count : 0)

/**
 * Returns the texts for the conditions that the last action met. At the goal, they include the conditions that have
 * held from the start, which no earlier action has reported.
 * @param {TaskStatus} status
 */
function listSuccessTexts({ parts, actions, start, solvedAt }) {
  const since = actions.at(-1)?.event ?? Infinity
  const newlyMet = parts.filter(({ held, changedAt }) => held && changedAt >= since)
  const kept = solvedAt ? parts.filter(({ changedAt }) => changedAt <= start) : []
  const messages = [...newlyMet, ...kept].flatMap(({ successMessage }) => successMessage ?? [])
  if (messages.length > 0) return messages
  // A description is written as a checklist item, but here it is a sentence, and advice may follow it.
  return newlyMet.slice(-1).map(({ description }) => description.replace(/[^.!?\s]$/, '$&.'))
}

/**
 * Returns the feedback at the cursor, or null if there is none. A hint comes first, because the user asked for it after
 * the last action.
 * @param {TaskStatus} status
 * @param {Pick<View, 'taskHint'|'branch'|'cursor'>} view
 * @returns {Feedback|null}
 */
export function chooseFeedback(status, { taskHint, branch, cursor }) {
  const { hints, mistakes = [] } = status.task
  const successTexts = listSuccessTexts(status)
  if (status.solvedAt) return { kind: 'success', lead: '', texts: successTexts, advice: '' }

  const advice = status.isDeadEnd ? 'Undo to try again.' : ''
  const count = countRevealedHints(status, taskHint)
  const isAtHint = taskHint?.branch === branch && taskHint.cursor === cursor
  if (isAtHint && hints[count - 1]) {
    return { kind: 'hint', lead: `Hint ${count} of ${hints.length}.`, texts: [hints[count - 1]], advice }
  }

  // Mistakes are numbered from 1.
  const { mistake = 0, mistakeAt = Infinity } = status.actions.at(-1) ?? {}
  if (mistakeAt <= cursor) return { kind: 'mistake', lead: 'Not yet.', texts: [mistakes[mistake - 1]], advice }
  if (status.isDeadEnd) return { kind: 'mistake', lead: 'The goal can no longer be reached.', texts: [], advice }

  // The server's search is bounded, so the goal may be out of reach even without advice. The card
  // only reports the progress.
  if (successTexts.length > 0) return { kind: 'progress', lead: '', texts: successTexts, advice }
  return null
}
