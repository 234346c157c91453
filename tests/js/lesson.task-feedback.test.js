// Tests the words of a task's card.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { chooseFeedback, describeStageActions } from '../../static/js/lesson/task-feedback.js'

/** @import { TaskStatus } from '../../static/js/app/teaching/goal-status.js' */

const FIRST = { description: 'Two leaders', held: true, changedAt: 12 }
const SECOND = { description: 'One leader', successMessage: 'It stepped down.', held: false, changedAt: 0 }
const KEPT = { description: 'No crash', successMessage: 'Nobody crashed.', held: true, changedAt: 10 }
/** @type {TaskStatus['actions'][number]} */
const MISTAKE = { event: 15, do: 'run', mistake: 2, mistakeAt: 18 }
const HINT = { start: 10, count: 1, branch: 2, cursor: 20 }

/**
 * Returns the kind and the words of the feedback at event 20 of a task that starts after event 10.
 * @param {Partial<TaskStatus>} changes @param {Partial<Parameters<typeof chooseFeedback>[1]>} [view]
 */
function describeFeedback(changes, view) {
  const task = { goal: 'G', conditions: [], allowed: [], hints: ['Look.', 'Count.'], mistakes: ['Early.', 'Late.'] }
  const status = { goal: 'G', start: 10, allowed: [], solvedAt: 0, isDeadEnd: false, lastSolvableAt: 10, task }
  const feedback = chooseFeedback(
    { ...status, parts: [FIRST, SECOND, KEPT], actions: [{ event: 15, do: 'run' }], ...changes },
    { taskHint: null, branch: 2, cursor: 20, ...view },
  )
  return feedback && [`${feedback.kind}:`, feedback.lead, ...feedback.texts, feedback.advice].filter(Boolean).join(' ')
}

test('feedback is only about the last action', () => {
  assert.equal(describeFeedback({ actions: [] }), null)
  assert.equal(describeFeedback({ actions: [MISTAKE] }), 'mistake: Not yet. Late.')
  assert.equal(describeFeedback({ actions: [MISTAKE] }, { cursor: 17 }), null)
  assert.equal(describeFeedback({ actions: [MISTAKE, { event: 19, do: 'crash' }] }), null)
  assert.equal(describeFeedback({ actions: [{ event: 11, do: 'run' }] }), 'progress: Two leaders.')
})

test('a hint replaces the feedback only where the user asked for it', () => {
  assert.equal(describeFeedback({ actions: [MISTAKE] }, { taskHint: HINT }), 'hint: Hint 1 of 2. Look.')
  for (const elsewhere of [{ cursor: 14 }, { branch: 3 }, { start: 4 }])
    assert.equal(describeFeedback({}, { taskHint: { ...HINT, ...elsewhere } }), null)
})

test('only a proven dead end says to undo and try again', () => {
  assert.equal(describeFeedback({ isDeadEnd: true }), 'mistake: The goal can no longer be reached. Undo to try again.')
  assert.equal(describeFeedback({ isDeadEnd: true, actions: [MISTAKE] }), 'mistake: Not yet. Late. Undo to try again.')
})

test('the goal shows the success messages that no earlier action has shown', () => {
  const parts = [{ ...FIRST, successMessage: 'Old news.' }, { ...SECOND, held: true, changedAt: 20 }, KEPT]
  assert.equal(
    describeFeedback({ solvedAt: 20, parts }, { taskHint: HINT }),
    'success: It stepped down. Nobody crashed.',
  )
})

test('one line names the actions on nodes, messages and clients, with their limits', () => {
  /** @type {TaskStatus['task']['allowed']} */
  const allowed = [{ do: 'run' }, { do: 'crash', maxUses: 2 }, { do: 'heartbeat' }, { do: 'timeout', maxUses: 3 }]
  assert.equal(
    describeStageActions(allowed, 'select'),
    'Select a node, then time it out (up to 3 times), send a heartbeat or crash it (up to 2 times).',
  )
  assert.equal(
    describeStageActions(
      [
        { do: 'retry', maxUses: 1 },
        { do: 'deliver', maxUses: 2 },
      ],
      'tap',
    ),
    'Tap a message, then deliver it. Tap a client, then retry its request (only once).',
  )
  assert.equal(describeStageActions([{ do: 'deliver' }], 'select'), 'Select a message to deliver it.')
  assert.equal(describeStageActions([{ do: 'partition' }], 'tap'), '')
})
