// Test helpers that lay out a sequence diagram and check the result.
import assert from 'node:assert/strict'
import { FoldState } from '../../static/js/diagram/fold-state.js'
import { chipHeight } from '../../static/js/diagram/labels.js'
import { layoutDiagram } from '../../static/js/diagram/layout.js'
import { computeMetrics } from '../../static/js/diagram/metrics.js'
import { displayRole } from '../../static/js/diagram/node-header.js'
import { estimateTextWidth } from '../../static/js/export/text-width.js'
import { CLIENT } from '../../static/js/model/types.js'

/**
 * @typedef {{m: import('../../static/js/diagram/metrics.js').Metrics, scene: import('../../static/js/diagram/scene.js').Scene}} Layout
 * @typedef {{name: string, x: number, y: number, w: number, h: number}} Box
 */

/**
 * Lays out all rows of a model in the way that <rp-diagram> does.
 * @param {import('../../static/js/diagram/diagram.js').DiagramModel} model
 * @param {number} width
 * @param {import('../../static/js/diagram/scene.js').PlacedFold[]} [toggled]  The folds that the user clicked, in order.
 * @returns {Layout}
 */
export function layoutModel(model, width, toggled = []) {
  const { journal, cursor, config, keyEvents, filter } = model
  const m = computeMetrics({
    width,
    nodes: journal.nodes,
    clients: config?.clients?.count ?? 1 + Math.max(0, ...journal.events().map(e => (e.new?.[0].f ?? 0) - CLIENT)),
    events: journal.length,
    timed: Boolean(journal.event(journal.length).t),
    coarse: width < 600,
    keyEvents: Boolean(keyEvents),
    measure: estimateTextWidth,
  })
  const foldState = new FoldState(journal.initialNodeCount, filter)
  for (const fold of toggled) foldState.toggle(fold)
  foldState.update(model, cursor, 0, m)
  const { rows, keyBands, showsSummarized } = foldState
  const scene = layoutDiagram({
    journal,
    rows,
    cursor,
    m,
    keyBands,
    showsSummarized,
    top: 0,
    bottom: 1e6,
    explanation: null,
    violationsByRow: new Map(),
    warningsByRow: new Map(),
    now: null,
    expanded: true,
  })
  return { m, scene }
}

/**
 * Asserts that no two texts, marks or handles overlap, that none is clipped, and that every arrow that ends in a row
 * and every handle has a label.
 * @param {Layout} layout @param {string} name
 */
export function assertReadable(layout, name) {
  const boxes = boundingBoxes(layout)
  const { m, scene } = layout
  assert.deepEqual(findOverlaps(boxes), [], name)
  for (const b of boxes) assert.ok(b.x >= 0 && b.x + b.w <= m.width, `${name}: "${b.name}" at ${b.x} + ${b.w}`)
  for (const { id, y } of scene.arrows)
    assert.ok(
      scene.labels.some(label => label.id === id && Math.abs(label.y - y) < m.pendingRowHeight / 2),
      `${name}: message ${id} has no label`,
    )
}

/**
 * Asserts that each node's lifeline shows the node's actual role just below every drawn event.
 * @param {import('../../static/js/model/journal.js').Journal} journal @param {Layout} layout
 */
export function assertLifelinesMatchState(journal, { scene }) {
  for (const { seq, y } of scene.rows) {
    if (seq === 1 || scene.folds.some(fold => fold.y === y) || journal.event(seq).k === 'ask') continue
    for (const node of journal.at(seq).nodes.slice(1)) {
      const role = scene.lifelines.find(l => l.node === node.id && l.from <= y + 1 && y + 1 < l.to)?.role
      assert.equal(role === 'outside' ? 'follower' : role, displayRole(node), `N-${node.id} after event ${seq}`)
    }
  }
}

/** @param {Layout} result @returns {Box[]} the bounding boxes of all text, marks and handles */
function boundingBoxes({ m, scene }) {
  const h = chipHeight(m)
  /** @param {{text: string, x: number, y: number, w: number, h?: number}} p */
  const chipBox = p => ({ name: p.text, x: p.x, y: p.y - (p.h ?? h) / 2, w: p.w, h: p.h ?? h })
  return [
    ...scene.labels.map(chipBox),
    ...scene.tags.map(chipBox),
    ...scene.folds.map(chipBox),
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
      .filter(k => k.shape === 'cross' || k.shape === 'pause' || k.shape === 'down')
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
