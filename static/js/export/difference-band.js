// Draws the band that marks the first difference between two runs. On the page, css/playground.css draws it.

import { toPixels } from '../diagram/coordinates.js'
import { roundRect, roundToTenth } from '../diagram/draw-shapes.js'
import { element as make } from './markup.js'

/** @import { Excerpt } from './excerpt.js' */

/**
 * @typedef {{x: number, y: number, width: number, height: number}} Band  The left edge, vertical
 *   center and size, in pixels.
 */

/** The height of the band, in pixels at scale 1. */
const BAND_HEIGHT = 24

/**
 * @param {Excerpt} excerpt
 * @param {number} [divergence]  The first event at which the runs differ, or 0.
 * @returns {Band|null} the band, or null if the excerpt does not include that event
 */
export function findDifferenceBand(excerpt, divergence) {
  const { heights, events, metrics } = excerpt
  if (!divergence || divergence > events.to) return null
  const y = toPixels(excerpt, heights.yOf(divergence))
  return y < excerpt.top ? null : { x: 0, y, width: metrics.width, height: BAND_HEIGHT * metrics.scale }
}

/** @param {Band} band */
export function drawDifferenceBand({ x, y, width, height }) {
  const rect = roundRect(x, y - height / 2, width, height, roundToTenth)
  return make('rect', { ...rect, fill: '--highlight', 'fill-opacity': 0.24 })
}
