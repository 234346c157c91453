// Tests seeking, branching and message tracking in the journal.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { applyEvent, newState } from '../../static/js/model/journal/state.js'
import { stateJSON } from './statejson.js'
import { listPendingMessages } from '../../static/js/model/messages/pending.js'
import { findFirstDifference } from '../../static/js/model/comparison/divergence.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { randomJournals } from './journals.js'

const runs = await randomJournals('-runs', '40', '-actions', '300')

test('the state at any position equals a replay up to it, regardless of seek order', () => {
  for (const journal of runs.slice(0, 12)) {
    const state = newState(journal.initialNodeCount)
    /** @type {string[]} */
    const folded = [stateJSON(state)]
    for (const event of journal.events()) {
      applyEvent(state, event)
      folded.push(stateJSON(state))
    }
    for (let seq = journal.length; seq >= 0; seq -= 7)
      assert.equal(stateJSON(journal.at(seq)), folded[seq], `event ${seq}`)
    for (let seq = 0; seq <= journal.length; seq += 3)
      assert.equal(stateJSON(journal.at(seq)), folded[seq], `event ${seq}`)
  }
})

test('seeking replays from the nearest earlier snapshot or cached state', () => {
  let folded = 0
  const journal = new Journal(1)
  const events = Array.from({ length: 1000 }, (_, i) => ({
    seq: i + 1,
    kind: /** @type {const} */ ('clock'),
    get time() {
      folded++
      return i
    },
  }))
  journal.append(events)
  /** Returns the number of events that are replayed to reach `seq`. @param {number} seq @param {Journal} [run] */
  const cost = (seq, run = journal) => {
    folded = 0
    assert.equal(run.at(seq).seq, seq)
    return folded
  }
  assert.deepEqual(
    [900, 900, 910, 905, 300, 1000, 255, 905, 910].map(seq => cost(seq)),
    [900 - 768, 0, 10, 5, 300 - 256, 0, 255, 0, 5],
  )
  assert.equal(cost(300, journal.prefix(900)), 300 - 256)
})

test('appending to a branch does not change its parent', () => {
  for (const journal of runs.filter(j => j.length > 300)) {
    const before = stateJSON(journal.at(journal.length))
    const [next, atFork] = [291, 290].map(seq => stateJSON(journal.at(seq)))
    const branch = journal.prefix(290)
    assert.equal(stateJSON(branch.at(290)), atFork)
    assert.equal(findFirstDifference(journal, branch), 0)
    branch.append([{ seq: 291, kind: 'edit', node: 1, changes: [['term', 99]] }])
    assert.equal(findFirstDifference(journal, branch), 291)
    assert.equal(stateJSON(journal.at(291)), next)
    assert.equal(stateJSON(journal.at(journal.length)), before)
  }
})

test('a message is pending exactly when it has been created and has not ended', () => {
  for (const journal of runs) {
    const waiting = new Set(listPendingMessages(journal.at(journal.length)).map(pending => pending.message.id))
    const created = journal.events().flatMap(event => event.newMessages ?? [])
    for (const { id } of created) assert.equal(waiting.has(id), !journal.message(id).endedSeq, `m${id}`)
  }
})

test('the journal records when a message is created, sent, held and ended', () => {
  const journal = new Journal(2)
  /** @type {import('../../static/js/model/schema/schema.js').Message} */
  const vote = { id: 1, type: 'RequestVote', from: 1, to: 2 }
  journal.append([
    { seq: 1, kind: 'timeout', node: 1, newMessages: [vote] },
    { seq: 2, kind: 'duplicate', node: 1, messageId: 1, newMessages: [{ ...vote, id: 2, duplicateOf: 1 }] },
    { seq: 3, kind: 'send', node: 1, messageId: 1 },
    { seq: 4, kind: 'hold-at-link', node: 2, messageId: 1 },
    { seq: 5, kind: 'duplicate', node: 2, messageId: 1, newMessages: [{ ...vote, id: 3, duplicateOf: 1 }] },
    {
      seq: 6,
      kind: 'client-request',
      node: 2,
      messageId: 4,
      newMessages: [{ id: 4, type: 'ClientRequest', from: 16, to: 2 }],
    },
    { seq: 7, kind: 'handle', node: 2, messageId: 1 },
    { seq: 8, kind: 'lose', node: 2, messageId: 3 },
    { seq: 9, kind: 'drop', node: 1, messageId: 2 },
  ])
  const lifecycles = [1, 2, 3, 4].map(id => journal.message(id))
  assert.deepEqual(
    lifecycles.map(({ createdSeq, sentSeq, heldSeq, endedSeq, outcome }) => [
      createdSeq,
      sentSeq,
      heldSeq,
      endedSeq,
      outcome,
    ]),
    [
      [1, 3, 4, 7, 'handle'],
      [2, 0, 0, 9, 'drop'],
      [5, 5, 0, 8, 'lose'],
      [6, 6, 0, 0, ''],
    ],
  )
  assert.deepEqual(
    lifecycles.map(lifecycle => lifecycle.message.id),
    [1, 2, 3, 4],
  )
})

test('an event that changes an unknown field is an error', () => {
  const state = newState(3)
  assert.throws(
    () => applyEvent(state, { seq: 1, kind: 'edit', node: 1, changes: [[/** @type {any} */ ('mood'), 1]] }),
    {
      message: 'event 1 changes unknown field mood',
    },
  )
})
