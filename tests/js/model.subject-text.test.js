import assert from 'node:assert/strict'
import { test } from 'node:test'
import { messageLabels } from '../../static/js/model/text/format.js'
import { MESSAGES } from '../../static/js/model/schema/schema.js'
import { describeMessageContents, messageTitle } from '../../static/js/model/text/subject-text.js'

/** @import { Message } from '../../static/js/model/schema/schema.js' */

test('an AppendEntries request is described by the entries that it carries', () => {
  /** @param {...import('../../static/js/model/journal/types.js').Entry} entries */
  const describe = (...entries) =>
    describeMessageContents({
      id: 1,
      type: 'AppendEntries',
      from: 1,
      to: 2,
      term: 2,
      prevLogIndex: 2,
      leaderCommit: 1,
      entries: entries.length ? entries : undefined,
    })
  assert.equal(describe(), 'It is a heartbeat, and it carries commit index 1.')
  assert.equal(describe({ term: 2 }), 'It carries entry 3, the leader’s no-op.')
  assert.equal(describe({ term: 1 }), 'It carries entry 3, a no-op from term 1.')
  assert.equal(describe({ term: 2, serial: 1, command: 'set x 5' }), 'It carries entry 3, the command “set x 5”.')
  assert.equal(describe({ term: 1 }, { term: 2 }), 'It carries entries 3–4.')
  assert.equal(describe({ term: 1 }, { term: 1 }, { term: 2 }), 'It carries entries 3–5.')
})

test('every type of message has a title and a complete sentence', () => {
  for (const y of Object.keys(MESSAGES))
    for (const ok of [0, 1]) {
      const message = /** @type {Message} */ ({ id: 1, type: y, from: 1, to: 16, term: 1, ok, text: '4' })
      const name = { ClientRequest: 'Request', ClientReply: 'Response' }[y] ?? `“${messageLabels(message)[0].word}”`
      assert.equal(messageTitle(message), `${name} from N-1 to the client`)
      assert.match(describeMessageContents(message), /^[A-Z][^{}]+\.$/)
    }
})

test('a title names a message as its arrow does', () => {
  assert.equal(
    messageTitle({ id: 1, type: 'RequestVoteReply', from: 2, to: 1, term: 1, ok: 1 }),
    'Vote granted from N-2 to N-1',
  )
  assert.equal(messageTitle({ id: 1, type: 'AppendEntries', from: 1, to: 2, term: 1 }), 'Heartbeat from N-1 to N-2')
})

test('a title names the type of a reply whose arrow shows only an outcome', () => {
  for (const ok of /** @type {const} */ ([undefined, 1]))
    assert.equal(
      messageTitle({ id: 1, type: 'AppendEntriesReply', from: 1, to: 3, term: 1, ok }),
      'AppendEntries reply from N-1 to N-3',
    )
  assert.equal(
    messageTitle({ id: 1, type: 'InstallSnapshotReply', from: 1, to: 3, term: 1, stale: 1 }),
    'InstallSnapshot reply from N-1 to N-3',
  )
  assert.equal(
    messageTitle({ id: 1, type: 'ReadIndexReply', from: 1, to: 3, term: 1 }),
    'ReadIndex reply from N-1 to N-3',
  )
  assert.equal(
    messageTitle({ id: 1, type: 'TimeoutNowReply', from: 1, to: 3, term: 1 }),
    'TimeoutNow reply from N-1 to N-3',
  )
})

test('only the description of a client’s message quotes its command or result', () => {
  const request = /** @type {Message} */ ({ id: 1, type: 'ClientRequest', from: 16, to: 2, text: 'set x 1' })
  assert.equal(messageTitle(request), 'Request from the client to N-2')
  assert.equal(describeMessageContents(request), 'It carries the command “set x 1”.')
  assert.equal(
    messageTitle({ id: 2, type: 'ClientReply', from: 2, to: 16, text: 'x = 1' }),
    'Response from N-2 to the client',
  )
})

test('a reply describes its sender’s log in the past tense, because the log may have changed since', () => {
  /** @param {Message['type']} type @param {Partial<Message>} fields */
  const describe = (type, fields) => describeMessageContents({ id: 1, type, from: 2, to: 1, term: 1, ...fields })
  assert.equal(
    describe('AppendEntriesReply', { ok: 1, matchIndex: 2 }),
    'It reports that the sender’s log matched the leader’s through index 2.',
  )
  assert.equal(
    describe('AppendEntriesReply', { lastLogIndex: 1 }),
    'The request was rejected, and the sender’s log ended at index 1.',
  )
  assert.equal(
    describe('InstallSnapshotReply', { ok: 1, matchIndex: 2 }),
    'It reports that the sender had the log through index 2.',
  )
})
