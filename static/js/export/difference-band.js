// Draws the band that marks the first difference between two runs. On the page, css/playground.css draws it.

import { toPixels } from '../diagram/coordinates.js'
import { roundToTenth } from '../diagram/draw-shapes.js'
import { element as make } from './markup.js'

/** @typedef {{x: number, y: number, w: number, h: number}} Band  The left edge, vertical center and size, in pixels. */

/** The height of the band, in pixels at scale 1. */
const BAND_HEIGHT = 24

/**
 * @param {import('./excerpt.js').Excerpt} excerpt
 * @param {number} [divergence]  The first event at which the runs differ, or 0.
 * @returns {Band|null} the band, or null if the excerpt does not include that event
 */
export function findDifferenceBand(excerpt, divergence) {
  const { heights, events, m } = excerpt
  if (!divergence || divergence > events.to) return null
  const y = toPixels(excerpt, heights.yOf(divergence))
  return y < excerpt.top ? null : { x: 0, y, w: m.width, h: BAND_HEIGHT * m.scale }
}

/** @param {Band} band */
export function drawDifferenceBand({ x, y, w, h }) {
  const [left, top, width, height] = [x, y - h / 2, w, h].map(roundToTenth)
  return make('rect', { x: left, y: top, width, height, fill: '--highlight', 'fill-opacity': 0.24 })
}
