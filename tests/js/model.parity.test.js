// Checks that the page and the Go simulator compute the same state after every event, and the same trace tables.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { applyEvent, newState } from '../../static/js/model/journal/state.js'
import { stateJSON } from './statejson.js'
import { TraceTableBuilder } from '../../static/js/model/trace-table/trace-table.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { streamParityRuns } from './journals.js'
import { STRIDE, assertCoverage } from './sample.js'

/** @param {string[]} flags  flags for tests/parity @returns {Promise<{runs: number, events: number}>} how much was compared */
async function compareWithGo(flags) {
  let runs = 0
  let events = 0
  let state = newState(0)
  let journal = new Journal(0)
  await streamParityRuns(['-compare', ...flags], ({ nodes, event, sha, tables: golden }) => {
    if (nodes) {
      runs++
      state = newState(nodes)
      journal = new Journal(nodes)
      return
    }
    if (!event) {
      const writer = new TraceTableBuilder(journal)
      writer.read()
      const ours = writer.sections.map(t => ({
        Title: t.title,
        First: t.first,
        Omitted: t.omitted,
        Nodes: t.nodes,
        Rows: t.rows.map(r => ({ Event: r.event, Node: r.node, Op: r.op, Roles: r.roles, Deltas: r.deltas })),
      }))
      assert.deepEqual(ours, golden, `run ${runs}`)
      return
    }
    events++
    applyEvent(state, event)
    journal.append([event])
    const json = stateJSON(state)
    assert.equal(createHash('sha1').update(json).digest('hex'), sha, `run ${runs}, event ${event.seq}: ${json}`)
  })
  return { runs, events }
}

test('states and trace tables match the Go implementation', async () => {
  const { runs, events } = await compareWithGo([])
  assertCoverage(runs >= 200 && events > 10_000, `only ${runs} runs and ${events} events were compared`)
})

test('unknown and inferred values match the Go implementation', async () => {
  const { events } = await compareWithGo(['-foreign', '-runs', '12'])
  assert.ok(events > 1000 / STRIDE, `only ${events} events were compared`)
})
