import assert from 'node:assert/strict'
import { test } from 'node:test'
import { listMessageChoices } from '../../static/js/model/messages/message-choices.js'
import { HELD } from '../../static/js/model/journal/types.js'

/** @param {number} id @param {Partial<import('../../static/js/model/schema/schema.js').Message>} [fields] */
const append = (id, fields, hold = 0) => ({
  message: { id, type: /** @type {const} */ ('AppendEntries'), from: 1, to: 2, term: 1, prevLogIndex: 1, ...fields },
  hold,
  outbox: false,
})

/** @param {ReturnType<typeof append>[]} messages */
const describe = messages => listMessageChoices(messages).map(({ name, detail }) => `${name}: ${detail}`)

test('merged messages are listed oldest first, with what distinguishes them', () => {
  assert.deepEqual(
    describe([
      append(9, { entries: [{ term: 1 }, { term: 1 }] }),
      append(4, { entries: [{ term: 1 }] }),
      append(5, { to: 3, term: 2 }, HELD),
    ]),
    [
      'AppendEntries t1 #2: N-1 → N-2, older',
      'Heartbeat t2: N-1 → N-3, delayed until released',
      'AppendEntries t1 #2–3: N-1 → N-2, newer',
    ],
  )
})

test('identical messages have different labels', () => {
  for (let count = 2; count < 6; count++)
    assert.equal(new Set(describe(Array.from({ length: count }, (_, id) => append(id)))).size, count)
})
