// Tests the detection of events that change something, and of events that repeat a pattern.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { changesState } from '../../static/js/model/history/changes.js'
import { getRepeatIndex } from '../../static/js/model/history/repeats.js'
import { LEADER } from '../../static/js/model/journal/types.js'
import { randomJournals, playScenario } from './journals.js'
import { assertCoverage } from './sample.js'

const ELECTED = `
title: Heartbeats
steps:
  - timeout: N-1
  - drain
  - heartbeat: N-1
  - drain
  - heartbeat: N-1
  - drain
`

test('a heartbeat round is idle once every follower knows the commit index', async () => {
  const { journal } = await playScenario(ELECTED)
  const heartbeats = journal.events().filter(event => event.kind === 'heartbeat')
  const rounds = heartbeats.map((event, i) =>
    journal.events(event.seq - 1, (heartbeats[i + 1]?.seq ?? journal.length + 1) - 1),
  )
  assert.equal(rounds.length, 2)
  assert.ok(
    rounds[0].some(event => !getRepeatIndex(journal).has(event.seq)),
    'the first round carries a new commit index, so it is not idle',
  )
  assert.ok(rounds[1].every(event => getRepeatIndex(journal).has(event.seq)))
})

test('the first rejection of a heartbeat is not a repeat, but the same rejection is one the next time', async () => {
  const { journal } = await playScenario(`${ELECTED}
  - cut: {from: N-2, to: N-1}
  - edit: {node: N-2, term: 5}
  - repeat: {count: 3, steps: [{heartbeat: N-1}, drain]}
`)
  const rejections = journal
    .events()
    .filter(event => event.newMessages?.some(message => message.type === 'AppendEntriesReply' && !message.ok))
  assert.deepEqual(
    rejections.map(event => getRepeatIndex(journal).has(event.seq)),
    [false, true, true],
  )
})

test('while the timers run, what the user does by hand is not a repeat', async () => {
  const { journal } = await playScenario(`${ELECTED}
  - timers: running
  - wait: 200
  - drain
  - heartbeat: N-1
`)
  const heartbeats = journal.events().filter(event => event.kind === 'heartbeat')
  assert.deepEqual(
    heartbeats.slice(-2).map(event => getRepeatIndex(journal).has(event.seq)),
    [true, false],
  )
})

test('in random runs, changes are recognized, and a repeat changes at most the term, vote and role of a non-leader', async () => {
  /** @param {import('../../static/js/model/journal/types.js').State} state */
  const elections = state => state.nodes.map(node => [node.role, node.term, node.votedFor])
  /** @param {import('../../static/js/model/journal/types.js').State} state */
  const data = state => [
    state.links,
    state.nodes.map(node => [
      node.commitIndex,
      node.lastApplied,
      node.up,
      node.log.slice(),
      node.stateMachine,
      node.voters,
    ]),
  ]
  /** @param {import('../../static/js/model/journal/types.js').State} state */
  const leaders = state =>
    state.nodes.map(node => [node.role === LEADER && node.term, node.leader, node.nextIndex, node.matchIndex])
  let repeatCount = 0
  for (const journal of await randomJournals('-runs', '60', '-actions', '120')) {
    const repeats = getRepeatIndex(journal)
    let before = journal.at(0)
    for (const event of journal.events()) {
      const after = journal.at(event.seq)
      if (!changesState(event)) assert.deepEqual([elections(after), data(after)], [elections(before), data(before)])
      if (repeats.has(event.seq)) {
        repeatCount++
        assert.deepEqual([data(after), leaders(after)], [data(before), leaders(before)])
      }
      before = after
    }
  }
  assertCoverage(repeatCount > 100, `only ${repeatCount} events were repeats`)
})
