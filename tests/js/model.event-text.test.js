// Tests the sentence that describes each kind of event.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Journal } from '../../static/js/model/journal/journal.js'
import { eventSentence } from '../../static/js/model/text/event-text.js'
import '../../static/js/model/rules/setting-titles.js'
import { CLIENT, CUT, HOLDING } from '../../static/js/model/journal/types.js'
import { playScenario } from './journals.js'
import { makeChanges } from './states.js'

/** @import { Event } from '../../static/js/model/journal/types.js' */

/** @typedef {Partial<Event> & Pick<Event, 'kind'>} PartialEvent */

/** Setup events in which N-1 sends a RequestVote to N-2 and a response to the client. @type {Event[]} */
const SETUP_EVENTS = [
  { seq: 1, kind: 'timeout', node: 1, newMessages: [{ id: 1, type: 'RequestVote', from: 1, to: 2, term: 1 }] },
  { seq: 2, kind: 'send', node: 1, messageId: 1 },
  {
    seq: 3,
    kind: 'heartbeat',
    node: 1,
    newMessages: [{ id: 2, type: 'ClientReply', from: 1, to: CLIENT, status: 'redirect', leader: 2 }],
  },
  { seq: 4, kind: 'send', node: 1, messageId: 2 },
]

/**
 * Returns the sentence for an event that follows the setup events. The event happens at N-1 by default.
 * @param {PartialEvent} event
 */
function sentenceFor(event) {
  const journal = new Journal(3)
  journal.append([...SETUP_EVENTS, { seq: 5, node: 1, ...event }])
  return eventSentence(journal.event(5), journal)
}

test('node events are described', () => {
  assert.equal(sentenceFor({ kind: 'start', changes: makeChanges({ up: 1, term: 1 }) }), 'N-1 starts')
  assert.equal(sentenceFor({ kind: 'timeout' }), 'N-1’s election timer expires')
  assert.equal(sentenceFor({ kind: 'heartbeat' }), 'N-1’s heartbeat timer fires')
  assert.equal(sentenceFor({ kind: 'crash' }), 'N-1 crashes')
  assert.equal(sentenceFor({ kind: 'restart' }), 'N-1 restarts')
  assert.equal(sentenceFor({ kind: 'wipe' }), 'N-1’s disk is wiped')
  assert.equal(sentenceFor({ kind: 'edit' }), 'N-1 is edited manually')
  assert.equal(sentenceFor({ kind: 'stepdown' }), 'N-1 is forced to step down')
  assert.equal(
    sentenceFor({ kind: 'abandon', text: 'request 1: set x 1' }),
    'The client stops waiting for N-1 and abandons request 1: set x 1',
  )
  assert.equal(sentenceFor({ kind: 'configure', text: 'election 400 ms' }), 'N-1 now has overrides: election 400 ms')
  assert.equal(sentenceFor({ kind: 'configure', causeSeq: 1 }), 'N-1 adapts its leases to the new election timeout')
  assert.equal(sentenceFor({ kind: 'configure' }), 'N-1 returns to the cluster-wide settings')
})

test('overridden rules and parameters are called by their titles', () => {
  assert.equal(
    sentenceFor({ kind: 'configure', text: 'confirmsReads on, maxEntries 5, clock at 500 ‰' }),
    'N-1 now has overrides: “Confirm leadership before a read” on, batch size 5, clock speed 50%',
  )
})

test('a pause mentions the clock only if the clock is frozen', () => {
  for (const k of /** @type {const} */ (['pause', 'resume'])) assert.match(sentenceFor({ kind: k }), /^N-1 \w/)
  assert.doesNotMatch(sentenceFor({ kind: 'pause', changes: makeChanges({ paused: 1 }) }), /clock/)
  assert.match(sentenceFor({ kind: 'pause', changes: makeChanges({ paused: 2 }) }), /clock/)
})

test('message events are described', () => {
  const subject = 'The RequestVote from N-1 to N-2'
  assert.equal(sentenceFor({ kind: 'lose', messageId: 1 }), `${subject} is lost`)
  assert.equal(sentenceFor({ kind: 'lose', messageId: 1, text: 'N-2 is down' }), `${subject} is lost: N-2 is down`)
  assert.equal(sentenceFor({ kind: 'drop', messageId: 1 }), `${subject} is dropped`)
  assert.equal(sentenceFor({ kind: 'duplicate', messageId: 1 }), `${subject} is duplicated`)
  assert.equal(sentenceFor({ kind: 'delay', messageId: 1 }), `${subject} is delayed until it is released`)
  assert.equal(
    sentenceFor({ kind: 'delay', messageId: 1, changes: makeChanges({ due: 30 }) }),
    `${subject} is delayed until 30 ms`,
  )
  assert.equal(sentenceFor({ kind: 'release', messageId: 1 }), `${subject} is released`)
  assert.equal(sentenceFor({ kind: 'hold-at-link', messageId: 1 }), `${subject} is held on a cut link`)
  assert.equal(
    sentenceFor({ kind: 'reorder', messageId: 1, changes: makeChanges({ after: 2 }) }),
    `${subject} is reordered in its queue to come after message m2`,
  )
})

test('client requests and responses are described', () => {
  /** @param {number} from @param {string} [text] */
  const requestSentence = (from, text) =>
    sentenceFor({
      kind: 'client-request',
      messageId: 3,
      text,
      newMessages: [{ id: 3, type: 'ClientRequest', from, to: 1, text: 'set x 1' }],
    })
  assert.equal(requestSentence(CLIENT), 'The client sends N-1 a request: set x 1')
  assert.equal(requestSentence(CLIENT + 1, 'again'), 'C-2 sends N-1 a request: set x 1 (again)')
  assert.equal(
    sentenceFor({ kind: 'handle', node: CLIENT, messageId: 2 }),
    'The client receives N-1’s response: redirect to N-2 · outcome unknown',
  )
})

test('network events are described', () => {
  /** @param {number} at @param {...[number, number, number]} net */
  const network = (at, ...net) => sentenceFor({ kind: 'network', node: at, links: net })
  assert.equal(network(1, [1, 2, CUT]), 'The link from N-1 to N-2 is cut, and its messages are dropped')
  assert.equal(network(1, [1, 2, HOLDING]), 'The link from N-1 to N-2 is cut, and its messages are held')
  assert.equal(network(1, [1, 2, 0]), 'The link from N-1 to N-2 is restored')
  assert.equal(network(1, [1, 2, CUT], [2, 1, CUT]), 'N-1 is isolated, and its messages are dropped')
  assert.equal(network(1, [1, 2, 0], [2, 1, 0]), 'N-1 is reconnected to the other nodes')
  assert.equal(network(0, [1, 2, 0], [2, 1, 0]), 'The network is healed')
})

test('clock and section events are described', () => {
  assert.equal(sentenceFor({ kind: 'clock', node: 0, time: 20 }), 'The clock advances to 20 ms')
  assert.equal(sentenceFor({ kind: 'clock', node: 0 }), 'The clock advances to 0 ms')
  assert.equal(sentenceFor({ kind: 'clock', node: 0, changes: makeChanges({ timers: 1 }) }), 'The timers start running')
  assert.equal(sentenceFor({ kind: 'clock', node: 0, changes: makeChanges({ timers: 0 }) }), 'The timers are stopped')
  assert.equal(sentenceFor({ kind: 'section', node: 0, text: 'one' }), 'Section: one')
})

test('state changes use the paper’s terms, and uninteresting changes are omitted', () => {
  /** @param {Parameters<typeof makeChanges>[0]} fields */
  const changesText = fields =>
    sentenceFor({ kind: 'heartbeat', changes: makeChanges(fields) }).replace('N-1’s heartbeat timer fires', '')
  assert.equal(changesText({ role: 3, term: 2, commitIndex: 4 }), ' (leader, term 2, commitIndex 4)')
  assert.equal(changesText({ votedFor: 2, granted: 6 }), ' (votes for N-2, votes from N-1 and N-2)')
  assert.equal(
    changesText({ snapshotIndex: 3, logTruncatedTo: 5 }),
    ' (snapshot through entry 3, log truncated to index 5)',
  )
  assert.equal(changesText({ votedFor: 0, granted: 0, snapshotIndex: 0, contactUntil: 9 }), '')
  assert.equal(
    sentenceFor({ kind: 'edit', changes: [['nextIndex', 4, 2]] }),
    'N-1 is edited manually (nextIndex 4 for N-2)',
  )
  const elected = sentenceFor({ kind: 'edit', changes: [...makeChanges({ role: 3 }), ['nextIndex', 4, 2]] })
  assert.equal(elected, 'N-1 is edited manually (leader)')
  assert.equal(sentenceFor({ kind: 'edit', entries: [{ term: 1 }] }), 'N-1 is edited manually (1 entry appended)')
  assert.equal(
    sentenceFor({ kind: 'edit', entries: [{ term: 1 }, { term: 1 }] }),
    'N-1 is edited manually (2 entries appended)',
  )
})

test('a retry after a timeout says that the client has no result, because it may have had a response', async () => {
  const { journal } = await playScenario(`title: A retry
clients: {count: 1, timeout: 100}
timers: {mode: running}
steps: [{request: {node: N-1, command: set x 1}}, {wait: 130}]`)
  const retry = journal.events().findLast(({ kind }) => kind === 'client-request') ?? assert.fail('no retry')
  assert.match(eventSentence(retry, journal), /\(no result for 100 ms\)/)
})
