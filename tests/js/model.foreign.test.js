// Tests the texts for runs of other Raft implementations.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { buildEventTags } from '../../static/js/diagram/tags.js'
import { captionSentence } from '../../static/js/model/captions.js'
import { explainCause } from '../../static/js/model/causes.js'
import { alignByAction } from '../../static/js/model/compare.js'
import { describeNodeState, messageText } from '../../static/js/model/format.js'
import { Journal } from '../../static/js/model/journal.js'
import { messageFields } from '../../static/js/model/message-format.js'
import { MESSAGE_FIELD_NUMBERS } from '../../static/js/model/schema.js'
import { playScenario } from './journals.js'

/** @typedef {import('../../static/js/model/types.js').Message} Message */

const STEPS = 'title: Election\nsteps: [{timeout: N-1}, drain, {heartbeat: N-1}, drain]'
const { journal: etcd } = await playScenario(`implementation: etcd\n${STEPS}`)

test('captions and explanations state only what a node was seen to do', () => {
  const events = Array.from({ length: etcd.length }, (_, i) => etcd.event(i + 1))
  const steps = events.filter(({ k }) => k === 'handle' || k === 'timeout')
  assert.deepEqual(
    steps.slice(0, 2).map(e => captionSentence(e, etcd)),
    [
      'N-1’s election timer expires. It moves to term 1, becomes a candidate, votes for itself and sends MsgVote to N-2 and N-3.',
      'N-2 handles MsgVote from N-1. It moves to term 1, votes for N-1 and sends MsgVoteResp to N-1.',
    ],
  )
  for (const { n } of steps) assert.doesNotMatch(explainCause(etcd, { event: n }).because, /because|§|undefined/i)
})

test('unknown message fields are not shown as zero or as a rejection', () => {
  const unknown = (/** @type {string[]} */ ...keys) =>
    keys.reduce((sum, key) => sum + 2 ** MESSAGE_FIELD_NUMBERS[key], 0)
  /** @type {Message} */
  const reply = { id: 1, y: 'aer', f: 2, o: 1, fn: 'Ack{t}', uk: unknown('t', 'ok', 'pi', 'mi', 'li') }
  assert.equal(messageText(reply), 'Ack{t}')
  assert.deepEqual(new Set(messageFields(reply).map(([, value]) => value)), new Set(['unknown']))
  assert.equal(messageText({ ...reply, t: 2, uk: unknown('pi', 'mi', 'li') }), 'Ack{t} (rejected) t2')
})

test('unknown state, guesses and faults are described as such', () => {
  const journal = new Journal(1)
  // prettier-ignore
  journal.append([
    { n: 1, k: 'start', at: 1, c: [['up', 1], ['foreign', 1], ['unknown', 1 + 2], ['inferred', 4]] },
    { n: 2, k: 'timeout', at: 1, c: [['vote', 1]] },
    { n: 3, k: 'fault', at: 1, by: 2, text: 'deadlock', c: [['up', 0]] },
  ])
  assert.equal(describeNodeState(journal.at(1).nodes[1]), 'role unknown, term ?')
  assert.match(captionSentence(journal.event(2), journal), /It appears to vote for itself\.$/)
  assert.equal(captionSentence(journal.event(3), journal), 'N-1 stops because its code deadlocks.')
  assert.equal(buildEventTags(journal.event(3), { term: 0, lastIndex: 0 })[0].texts[0], 'Stops: deadlock')
})

test('runs of different implementations are aligned by action', async () => {
  const { journal: own } = await playScenario(STEPS)
  for (let seq = 1; seq <= own.length; seq++)
    assert.equal(etcd.event(alignByAction(own, seq, etcd)).a, own.event(seq).a)
})
