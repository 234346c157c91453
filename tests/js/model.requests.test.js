// Tests how client requests and per-node overrides are read from the journal.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { Journal } from '../../static/js/model/journal/journal.js'
import { parseNodeOverrides } from '../../static/js/model/rules/node-config.js'
import { describeRetryRisk, listClientRequests } from '../../static/js/model/history/requests.js'
import { clientCommands } from '../../static/js/app/commands/menu-commands.js'

/** @import { Event } from '../../static/js/model/journal/types.js' */

const SECOND_CLIENT_BASE = 1 << 24 // the base of C-2's request IDs

/**
 * Returns a journal in which the first client's request is lost, redirected and finally answered, while C-2 sends a
 * request and abandons it.
 * @param {Partial<import('../../static/js/model/schema/schema.js').Message>} redirect  the response to the second attempt
 * @param {boolean} resent  whether the client marks its retries as possibly applied
 */
function journalWithRequests(redirect = { status: 'redirect', leader: 1 }, resent = false) {
  const journal = new Journal(2)
  /** @param {number} n @param {number} id @param {number} at @param {number} s @param {number} [f] @returns {Event} */
  const ask = (n, id, at, s, f = 16) => ({
    seq: n,
    kind: 'client-request',
    node: at,
    messageId: id,
    newMessages: [
      { id, type: 'ClientRequest', from: f, to: at, serial: s, text: 'add x 1', ...(resent && n > 1 && { resent: 1 }) },
    ],
  })
  /**
   * @param {number} n
   * @param {number} id
   * @param {Partial<import('../../static/js/model/schema/schema.js').Message>} answer
   * @returns {Event[]}
   */
  const answer = (n, id, answer) => [
    {
      seq: n,
      kind: 'handle',
      node: 2,
      messageId: id - 1,
      newMessages: [{ id, type: 'ClientReply', from: 2, to: 16, serial: 1, ...answer }],
    },
    { seq: n + 1, kind: 'send', node: 2, messageId: id },
    { seq: n + 2, kind: 'handle', node: 16, messageId: id },
  ]
  journal.append([
    ask(1, 1, 1, 1),
    { seq: 2, kind: 'lose', node: 1, messageId: 1 },
    ask(3, 2, 2, 1),
    ...answer(4, 3, redirect),
    ask(7, 4, 1, SECOND_CLIENT_BASE + 1, 17),
    { seq: 8, kind: 'abandon', node: 1, causeSeq: 7, text: 'request C-2/1: add x 1' },
    ask(9, 5, 2, 1),
    ...answer(10, 6, { status: 'result', text: 'x = 1' }),
  ])
  return journal
}

test('retries count as one request, and each client has its own requests', () => {
  const journal = journalWithRequests()
  const [first, ...more] = listClientRequests(journal, journal.length, 16, false)
  assert.deepEqual(more, [])
  assert.deepEqual(first, {
    serial: 1,
    command: 'add x 1',
    node: 2,
    sentSeqs: [1, 3, 9],
    endedSeq: 12,
    response: 'x = 1',
    succeeded: true,
    mayBeApplied: true,
  })
  const [other] = listClientRequests(journal, journal.length, 17, false)
  assert.deepEqual([other.node, other.endedSeq, other.response], [1, 8, ''], 'C-2 should have abandoned its request')
})

test('a redirect ends a request unless the client retries automatically', () => {
  const journal = journalWithRequests()
  assert.equal(listClientRequests(journal, 5, 16, false)[0].endedSeq, 0, 'no response has arrived yet')
  assert.deepEqual(listClientRequests(journal, 6, 16, false)[0].response, 'redirect to N-1 · outcome unknown')
  assert.equal(listClientRequests(journal, 6, 16, true)[0].endedSeq, 0)
})

test('a request is shown as not applied only if no other attempt can have been applied', () => {
  /** @param {boolean} resent */
  const response = resent =>
    listClientRequests(journalWithRequests({ status: 'retry', notApplied: 1 }, resent), 6, 16, false)[0].response
  assert.equal(response(false), 'retry later · this attempt not applied')
  assert.equal(response(true), 'retry later · outcome unknown')
})

test('a client’s menu acts on its latest request', () => {
  const journal = journalWithRequests()
  /** @param {number} upTo @param {number} client */
  const menu = (upTo, client) => clientCommands(journal.at(upTo), listClientRequests(journal, upTo, client, false), {})
  const [, again, giveUp] = menu(7, 17)
  assert.deepEqual(again.submenu?.[1].action, { do: 'retry', node: 2, client: 17, request: 1 })
  assert.deepEqual([giveUp.disabledReason, giveUp.action], ['', { do: 'abandon', client: 17, request: 1 }])
  assert.match(menu(8, 17)[2].disabledReason, /not awaiting a response/)
  assert.match(menu(6, 17)[1].disabledReason, /no request sent yet/)
})

test('every retry of a write that may have been applied has a note, unless the nodes detect duplicates', () => {
  const state = journalWithRequests().at(7)
  const request = {
    serial: 1,
    command: 'add x 5',
    node: 1,
    sentSeqs: [1],
    endedSeq: 0,
    response: '',
    succeeded: false,
    mayBeApplied: true,
  }
  /** @param {Partial<typeof request>} changes @param {Record<string, boolean>} rules */
  const notes = (changes, rules) => {
    const retry = clientCommands(state, [{ ...request, ...changes }], rules)[1]
    return [retry, ...(retry.submenu ?? [])].map(({ note }) => note?.includes('repeats “add x 5” only if'))
  }
  assert.ok(notes({}, {}).every(Boolean))
  for (const safe of [
    notes({}, { exactlyOnce: true }),
    notes({}, { sessions: true }),
    notes({ mayBeApplied: false }, {}),
  ])
    assert.ok(!safe.some(Boolean))
  assert.match(describeRetryRisk({ ...request, succeeded: true }, {}, state), /can apply “add x 5” twice/)
  assert.equal(describeRetryRisk({ ...request, command: 'get x' }, {}, state), '')
})

test('per-node overrides are parsed from their text form', () => {
  assert.deepEqual(parseNodeOverrides(''), {})
  assert.deepEqual(
    parseNodeOverrides(
      'preVote on, stepsDown off, maxEntries 5, election timeout 300 to 400 ms, heartbeat every 20 ms, clock at 500 ‰',
    ),
    {
      rules: { preVote: true, stepsDown: false },
      maxEntries: 5,
      electionTimeout: [300, 400],
      heartbeatInterval: 20,
      clockSpeed: 0.5,
    },
  )
  assert.deepEqual(parseNodeOverrides('election timeout 300 ms'), { electionTimeout: [300, 300] })
  assert.deepEqual(parseNodeOverrides('snapshotAfter 3, chunkSize 2, clockDrift 0'), {
    snapshotAfter: 3,
    chunkSize: 2,
    clockDrift: 0,
  })
  assert.throws(() => parseNodeOverrides('a crown'), /unknown per-node override/)
})
