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
 * Draws the pill on the now line that counts the pending messages, and a note about any that are not listed.
 * @param {Scene} scene
 * @param {{metrics: Metrics, state: State}} view
 * @returns {SvgNode[]}
 */
export function drawPendingCount(scene, { metrics, state }) {
  const text = formatNowLabel(scene.pendingCount, state.time, metrics)
  const style = { rect: { fill: '--accent' }, text: { fill: '--on-accent', 'font-weight': 600 } }
  const left = 10
  const padding = 9
  const width = Math.ceil(metrics.measure(text, metrics.markFontSize, style.text['font-weight'])) + 2 * padding
  const height = 18 * metrics.scale
  const pill = drawPill(make, { x: left + width / 2, y: scene.nowY, width, height, text }, metrics, style)
  if (!scene.omittedCount) return pill

  const note = `and ${scene.omittedCount} more pending`
  const noteStyle = { fill: '--accent', 'text-anchor': 'middle' }
  return [...pill, drawText(make, note, metrics.width / 2, scene.omittedY, metrics.fontSize, noteStyle)]
}
