// Test helpers that lay out a sequence diagram and check the result.
import assert from 'node:assert/strict'
import { EventIndex } from '../../static/js/diagram/event-index.js'
import { FoldState } from '../../static/js/diagram/fold-state.js'
import { layoutDiagram } from '../../static/js/diagram/layout.js'
import { computeMetrics } from '../../static/js/diagram/metrics.js'
import { displayRole } from '../../static/js/diagram/node-header.js'
import { planPendingTargets } from '../../static/js/diagram/pending-targets.js'
import { estimateTextWidth } from '../../static/js/export/text-width.js'
import { CLIENT } from '../../static/js/model/journal/types.js'

/** @import { DiagramModel } from '../../static/js/diagram/diagram.js' */
/** @import { View } from '../../static/js/diagram/coordinates.js' */
/** @import { Box, PlacedFold, Scene } from '../../static/js/diagram/scene.js' */
/** @typedef {{metrics: View['metrics'], view: View, scene: Scene}} Layout */

/**
 * Lays out the whole diagram of a model in the way that <rp-diagram> does.
 * @param {DiagramModel & {namesMessages?: boolean, unfoldsRepeats?: boolean}} model
 * @param {number} width
 * @param {PlacedFold[]} [toggled]  The folds that the user clicked, in order.
 * @returns {Layout}
 */
export function layoutModel(model, width, toggled = []) {
  const { journal, cursor, config, keyEvents, explanation } = model
  const metrics = computeMetrics({
    width,
    nodes: journal.nodes,
    clients:
      config?.clients?.count ??
      1 + Math.max(0, ...journal.events().map(event => (event.newMessages?.[0].from ?? 0) - CLIENT)),
    events: journal.length,
    timed: Boolean(journal.event(journal.length).time),
    coarse: width < 600,
    keyEvents: Boolean(keyEvents),
    measure: estimateTextWidth,
  })
  const foldState = new FoldState(new EventIndex(journal))
  for (const fold of toggled) foldState.toggle(fold)
  const heights = foldState.update(model, metrics)
  const { index, keyBands, showsSummarized } = foldState
  const pending = planPendingTargets(index, cursor, metrics, { limit: Infinity, showsSummarized })
  const view = { heights, cursor, metrics, keyBands, pending, explanation, top: 0, bottom: 1e7 }
  return { metrics, view, scene: layoutDiagram(view) }
}

/** Returns the texts of the marks and labels, from top to bottom. @param {Scene} scene */
export const listTexts = scene =>
  [...scene.marks, ...scene.labels]
    .sort((a, b) => (a.seq ?? 0) - (b.seq ?? 0))
    .map(shape => `${shape.text ?? ''} ${'entries' in shape ? shape.entries : ''}`.trim())
    .filter(Boolean)

/** Asserts that no two marks, labels, folds or handles overlap, and that none is clipped. @param {Layout} layout @param {string} name */
export function assertReadable({ metrics, scene }, name) {
  const boxes = [...scene.marks, ...scene.labels, ...scene.handles, ...scene.folds.filter(fold => !fold.isTick)]
  const sections = scene.sections.map(section => ({ ...section, x: metrics.width / 2, width: metrics.width }))
  assert.deepEqual(findOverlaps([...boxes, ...sections]), [], name)
  for (const box of boxes) {
    const isInside = box.x - box.width / 2 >= 0 && box.x + box.width / 2 <= metrics.width
    assert.ok(isInside, `${name}: ${describeBox(box)} is clipped`)
  }
  const stampYs = scene.stamps.filter(({ number, time }) => number || time).map(({ y }) => y)
  assert.ok(
    stampYs.every((y, i) => i === 0 || y - stampYs[i - 1] >= metrics.markFontSize),
    `${name}: texts in the margin overlap`,
  )
}

/**
 * Asserts that each node's lifeline shows the node's actual role just below every mark.
 * @param {import('../../static/js/model/journal/journal.js').Journal} journal @param {Layout} layout
 */
export function assertLifelinesMatchState(journal, { scene, view }) {
  for (const { y } of scene.marks) {
    const below = y + 0.5
    const seq = Math.min(view.cursor, view.heights.findEventAt(below))
    for (const node of journal.at(seq).nodes.slice(1)) {
      const role = scene.lifelines.find(l => l.node === node.id && l.from <= below && below < l.to)?.role
      assert.equal(role === 'outside' ? 'follower' : role, displayRole(node), `N-${node.id} after event ${seq}`)
    }
  }
}

/** @param {Box & {text?: string, shape?: string, seq?: number}} box */
const describeBox = ({ text, shape, seq, x, y }) =>
  `"${text ?? shape}" of event ${seq} at ${Math.round(x)},${Math.round(y)}`

/** @param {Box[]} boxes @returns {string[]} */
function findOverlaps(boxes) {
  const sorted = boxes.toSorted((a, b) => a.y - a.height / 2 - (b.y - b.height / 2))
  /** @type {string[]} */
  const found = []
  sorted.forEach((a, i) => {
    for (let k = i + 1; k < sorted.length && sorted[k].y - sorted[k].height / 2 < a.y + a.height / 2 - 0.01; k++) {
      const b = sorted[k]
      if (Math.abs(a.x - b.x) < (a.width + b.width) / 2 - 0.01) found.push(`${describeBox(a)} and ${describeBox(b)}`)
    }
  })
  return found
}
