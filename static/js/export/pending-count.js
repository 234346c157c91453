/**
 * Draws the labels that count the pending messages at the bottom of an exported diagram.
 */
import { drawPill, drawText } from '../diagram/draw-shapes.js'
import { formatNowLabel } from '../diagram/pending-targets.js'
import { element as make } from './markup.js'

/** @import { Metrics } from '../diagram/metrics.js' */
/** @import { Scene } from '../diagram/scene.js' */
/** @import { State } from '../model/journal/types.js' */
/** @import { SvgNode } from './markup.js' */

/**
 * @param {Scene} scene
 * @param {{metrics: Metrics, state: State}} view
 * @returns {SvgNode[]}
 */
export function drawPendingCount(scene, { metrics, state }) {
  const text = formatNowLabel(scene.pendingCount, state.time, metrics)
  const width = Math.ceil(metrics.measure(text, metrics.markFontSize, 600)) + 18
  const style = { rect: { fill: '--accent' }, text: { fill: '--on-accent', 'font-weight': 600 } }
  const omittedLabel = scene.omittedCount
    ? [
        drawText(make, `and ${scene.omittedCount} more pending`, metrics.width / 2, scene.omittedY, metrics.fontSize, {
          fill: '--accent',
          'text-anchor': 'middle',
        }),
      ]
    : []
  return [
    ...drawPill(make, { x: 10 + width / 2, y: scene.nowY, width, height: 18 * metrics.scale, text }, metrics, style),
    ...omittedLabel,
  ]
}
