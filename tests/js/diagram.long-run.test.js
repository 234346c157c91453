// Tests that a long run costs no more per frame than a short one, and that its lanes stay where they were.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { EventIndex } from '../../static/js/diagram/event-index.js'
import { FoldState } from '../../static/js/diagram/fold-state.js'
import { nowLineY } from '../../static/js/diagram/coordinates.js'
import { layoutDiagram } from '../../static/js/diagram/layout.js'
import { computeMetrics } from '../../static/js/diagram/metrics.js'
import { planPendingTargets } from '../../static/js/diagram/pending-targets.js'
import { captionAt } from '../../static/js/model/captions/captions.js'
import { computeTimers } from '../../static/js/model/history/election-timers.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { TimelineLayout } from '../../static/js/playground/timeline-layout.js'
import { playPattern } from './steady-runs.js'
import { sample } from './sample.js'

const FRAMES = 200
const METRICS = computeMetrics({ width: 966, nodes: 5, timed: true })

/** A journal that counts how often its events are read, which measures work without a clock. */
class CountingJournal extends Journal {
  reads = 0

  /** @param {number} seq */
  event(seq) {
    this.reads++
    return super.event(seq)
  }
}

/**
 * @param {Journal} run @param {number} start
 * @returns {number} the number of events read in the frames that show the events after `start`, one in each frame
 */
function countReads(run, start) {
  const journal = new CountingJournal(5)
  const foldState = new FoldState(new EventIndex(journal))
  for (let cursor = start; cursor <= start + FRAMES; cursor++) {
    journal.append(run.events(journal.length, cursor))
    const view = { heights: foldState.update({ cursor, playing: true }, METRICS), cursor, metrics: METRICS }
    const y = nowLineY(view)
    const pending = planPendingTargets(foldState.index, cursor, METRICS, {})
    layoutDiagram({ ...view, pending, top: Math.max(0, y - 400), bottom: y + 200 })
    new TimelineLayout(journal, 5, cursor).listPeriods()
    computeTimers(journal, journal.at(cursor))
    captionAt(journal, cursor)
    if (cursor === start) journal.reads = 0 // The first frame builds the indexes.
  }
  return journal.reads
}

for (const pattern of sample(['a crashed follower', 'a paused follower', 'a minority without a leader']))
  test(`with ${pattern}, a frame after an hour of playback reads about as many events as one after a minute`, async () => {
    const { journal } = await playPattern(pattern, 5, 3600)
    const [early, late] = [Math.round(journal.length / 60), journal.length - FRAMES].map(n => countReads(journal, n))
    assert.ok(late < 1.5 * early, `${late} reads, compared with ${early}`)
  })

test('the lanes stay in place when time starts to pass and when the event numbers grow', () => {
  for (const width of [393, 520, 683, 966])
    for (const nodes of [3, 5, 9]) {
      const lanes = [{ events: 3 }, { events: 1200 }, { events: 60000, timed: true }].map(options => {
        const metrics = computeMetrics({ width, nodes, ...options })
        return [metrics.x(metrics.clients[0]), metrics.x(1), metrics.x(nodes)].join()
      })
      assert.equal(new Set(lanes).size, 1, `${nodes} nodes in ${width} pixels: ${lanes.join(' | ')}`)
    }
})
