// Tests that diagram labels never overlap or get clipped, in random runs at many widths.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { pendingAreaHeight } from '../../static/js/diagram/pending-rows.js'
import { layoutDiagram } from '../../static/js/diagram/layout.js'
import { chipHeight } from '../../static/js/diagram/labels.js'
import { computeMetrics } from '../../static/js/diagram/metrics.js'
import { FoldedRows } from '../../static/js/diagram/folded-rows.js'
import { randomRuns as randomRuns } from './journals.js'

const WIDTHS = [390, 600, 836, 1200, 1920, 2560]
const runs = (await randomRuns('-runs', '84', '-actions', '90')).map(({ journal, clients }) => {
  const rows = new FoldedRows(journal.nodes)
  rows.update(journal)
  return { journal, clients, rows }
})

/** @typedef {{name: string, x: number, y: number, w: number, h: number}} Box */

/**
 * @param {(typeof runs)[number]} run @param {number} width @param {number} cursor @param {number} zoom @param {number | null} now
 */
function layoutRun({ journal, clients, rows }, width, cursor, zoom, now) {
  const options = { width, nodes: journal.nodes, clients, zoom, events: journal.length }
  const m = computeMetrics({ ...options, timed: true, coarse: width < 600 })
  const view = {
    journal,
    rows,
    cursor,
    top: 0,
    bottom: 1e6,
    m,
    explanation: null,
    violationsByRow: new Map([[3, 'Log Matching']]),
    warningsByRow: new Map([[2, 'One Vote Per Term']]),
    now,
    expanded: true,
    showHeldHeartbeats: true,
  }
  return { m, scene: layoutDiagram(view) }
}

/** @param {ReturnType<typeof layoutRun>} result @returns {Box[]} the bounding boxes of all text, marks and handles */
function boundingBoxes({ m, scene }) {
  const h = chipHeight(m)
  /** @param {{text: string, x: number, y: number, w: number}} p */
  const chipBox = p => ({ name: p.text, x: p.x, y: p.y - h / 2, w: p.w, h })
  return [
    ...scene.labels.map(chipBox),
    ...scene.tags.map(chipBox),
    ...scene.rows.map(r => ({ name: `row ${r.seq}`, x: 0, y: r.y - h / 2, w: m.seqX, h })),
    ...scene.rows
      .filter(r => r.timeChanged && m.timeX)
      .map(r => ({
        name: `${r.time} ms`,
        x: m.timeX,
        y: r.y - h / 2,
        w: m.measure(`${r.time} ms`, m.smallFontSize),
        h,
      })),
    ...scene.marks
      .filter(k => k.shape === 'cross' || k.shape === 'pause')
      .map(k => ({ name: k.shape, x: k.x - 5, y: k.y - 5, w: 10, h: 10 })),
    ...scene.marks
      .filter(k => k.shape === 'deviation')
      .map(k => ({ name: k.shape, x: k.x - 7.5, y: k.y - 7, w: 15, h: 13 })),
    ...scene.handles.map(k => ({
      name: `handle m${k.message.m.id}`,
      x: k.x - m.handleRadius,
      y: k.y - m.handleRadius,
      w: 2 * m.handleRadius,
      h: 2 * m.handleRadius,
    })),
  ]
}

/** @param {Box[]} all @returns {string[]} */
function findOverlaps(all) {
  const sorted = [...all].sort((a, b) => a.y - b.y)
  /** @type {string[]} */
  const found = []
  sorted.forEach((a, i) => {
    for (let k = i + 1; k < sorted.length && sorted[k].y < a.y + a.h - 0.01; k++) {
      const b = sorted[k]
      if (a.x < b.x + b.w - 0.01 && b.x < a.x + a.w - 0.01)
        found.push(`"${a.name}" and "${b.name}" at ${Math.round(a.x)},${Math.round(a.y)}`)
    }
  })
  return found
}

for (const width of WIDTHS) {
  for (const zoom of [0, 1]) {
    test(`labels do not overlap and are not clipped at width ${width}, zoom ${zoom}`, () => {
      runs.forEach((run, i) => {
        const cursor = i % 3 ? run.journal.length : Math.ceil(run.journal.length / 2)
        const result = layoutRun(run, width, cursor, zoom, null)
        const all = boundingBoxes(result)
        assert.deepEqual(findOverlaps(all), [], `run ${i + 1}`)
        for (const b of all) assert.ok(b.x >= 0 && b.x + b.w <= width, `run ${i + 1}: "${b.name}" at ${b.x} + ${b.w}`)
      })
    })
  }
}

test('labels and tags do not cross lifelines, except that tags may cross client lanes', () => {
  for (const run of runs) {
    const { m, scene } = layoutRun(run, 836, run.journal.length, 0, null)
    const nodeLanes = Array.from({ length: run.journal.nodes }, (_, i) => i + 1).map(m.x)
    for (const t of [...scene.labels, ...scene.tags]) {
      if (t.y > scene.nowY) continue
      for (const x of 'seq' in t ? nodeLanes : [...m.clients.map(m.x), ...nodeLanes])
        assert.ok(x <= t.x || x >= t.x + t.w, `"${t.text}" crosses a lifeline`)
    }
  }
})

test('in-flight messages do not overlap labels', () => {
  for (const run of runs) {
    const { t = 0 } = run.journal.event(run.journal.length)
    for (const later of [0, 4, 15])
      assert.deepEqual(findOverlaps(boundingBoxes(layoutRun(run, 836, run.journal.length, 0, t + later))), [])
  }
})

test('exactly the pending messages have handles', () => {
  for (const run of runs) {
    const { scene } = layoutRun(run, 1200, run.journal.length, 0, null)
    const handleIds = scene.handles.map(h => h.message.m.id).sort((a, b) => a - b)
    const expected = []
    for (let id = 1; run.journal.message(id); id++) if (!run.journal.message(id).ended) expected.push(id)
    assert.deepEqual(handleIds, expected)
  }
})

test('laying out a range of rows gives the same result as laying out all rows', () => {
  for (const run of runs.slice(0, 40)) {
    const whole = layoutRun(run, 836, run.journal.length, 0, null)
    const { m } = whole
    const [top, bottom] = [300, 700]
    const part = layoutDiagram({
      journal: run.journal,
      rows: run.rows,
      cursor: run.journal.length,
      top,
      bottom,
      m,
      explanation: null,
      violationsByRow: new Map([[3, 'Log Matching']]),
      warningsByRow: new Map([[2, 'One Vote Per Term']]),
      now: null,
      expanded: true,
      showHeldHeartbeats: true,
    })
    /** @param {import('../../static/js/diagram/scene.js').Scene} s */
    const visibleText = s =>
      [...s.labels, ...s.tags]
        .filter(t => t.y > top + m.rowHeight && t.y < Math.min(bottom - m.rowHeight, s.nowY))
        .map(t => [t.text, t.x, t.y])
    assert.deepEqual(visibleText(part), visibleText(whole.scene))
    const marks = whole.scene.marks.filter(k => k.y > top + m.rowHeight && k.y < bottom - m.rowHeight)
    assert.deepEqual(
      part.marks.filter(k => k.y > top + m.rowHeight && k.y < bottom - m.rowHeight),
      marks,
    )
  }
})

test('the pending area is limited so that recent events stay visible', () => {
  assert.equal(pendingAreaHeight(700, 44, 0), 44, 'the area is no taller than its rows')
  assert.equal(pendingAreaHeight(700, 44, 200), 200, 'the reserved height keeps the now line steady')
  assert.equal(pendingAreaHeight(700, 2000, 0), 420)
})
