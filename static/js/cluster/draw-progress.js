// Draws the marks for a leader's matchIndex and nextIndex as SVG, for exported images and the legend.

/** @import { ElementFactory } from '../diagram/draw-shapes.js' */

/**
 * Draws a line from `left` that ends in a dot at `right`.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {number} left
 * @param {number} right
 * @param {number} y
 * @returns {T[]}
 */
export function drawMatchLine(make, left, right, y) {
  const [start, cx, cy] = [left, Math.max(left, right), y].map(Math.round)
  return [
    make('path', { d: `M${start} ${cy}H${cx}`, fill: 'none', stroke: '--text', 'stroke-width': 1.5 }),
    make('circle', { cx, cy, r: 2.5, fill: '--text' }),
  ]
}

/**
 * Draws a triangle whose tip is at (x, y).
 * @template T
 * @param {ElementFactory<T>} make
 * @param {number} x
 * @param {number} y
 */
export const drawNextTriangle = (make, x, y) =>
  make('path', { d: `M${Math.round(x)} ${Math.round(y)}l5 6.5h-10z`, fill: '--text' })
