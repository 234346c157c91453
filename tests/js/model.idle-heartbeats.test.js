// Tests the detection of idle heartbeat rounds.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isIdleHeartbeatEvent } from '../../static/js/model/idle-heartbeats.js'
import { randomJournals, playScenario } from './journals.js'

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
  const heartbeats = journal.events().filter(e => e.k === 'heartbeat')
  const rounds = heartbeats.map((e, i) => journal.events(e.n - 1, (heartbeats[i + 1]?.n ?? journal.length + 1) - 1))
  assert.equal(rounds.length, 2)
  assert.ok(
    rounds[0].some(e => !isIdleHeartbeatEvent(e, journal)),
    'the first round carries a new commit index, so it is not idle',
  )
  assert.ok(rounds[1].every(e => isIdleHeartbeatEvent(e, journal)))
})

test('an idle event never changes a log, term, role, vote or commit index', async () => {
  let idleCount = 0
  for (const journal of await randomJournals('-runs', '60', '-actions', '120')) {
    let before = journal.at(0)
    for (const e of journal.events()) {
      const after = journal.at(e.n)
      if (isIdleHeartbeatEvent(e, journal)) {
        idleCount++
        const message = e.m ? journal.message(e.m).message : undefined
        assert.ok(message?.y !== 'aer' || message.ok === 1, 'a rejection must not be idle')
        const significant = after.nodes.map(n => [
          n.role,
          n.term,
          n.vote,
          n.commit,
          n.applied,
          n.up,
          n.log.lastIndex,
          n.kv,
          n.match,
        ])
        assert.deepEqual(
          significant,
          before.nodes.map(n => [n.role, n.term, n.vote, n.commit, n.applied, n.up, n.log.lastIndex, n.kv, n.match]),
        )
      }
      before = after
    }
  }
  assert.ok(idleCount > 100, `only ${idleCount} events were idle`)
})
