// Computes where menus and popovers go, so that they stay in view and do not cover what the user is working with.

import { clamp } from '../model/clamp.js'

/** @typedef {{left: number, top: number, right: number, bottom: number}} Box  A rectangle in window coordinates. */
/** @typedef {{width: number, height: number}} Size */

/** The minimum distance between an overlay and the edge of the available area, in pixels. */
const MARGIN = 8
/** The distance between a menu and its anchor, or a toast and a control, in pixels. */
const MENU_GAP = 6
/** The distance between a popover and its anchor, which leaves room for the popover's arrow, in pixels. */
const POPOVER_GAP = 14
/** The minimum distance between a popover and an obstacle, in pixels. */
const OBSTACLE_GAP = 3

/**
 * Places a menu below, above or beside its anchor. If it fits nowhere, it is shortened to the taller of the spaces
 * below and above the anchor.
 * @param {Box} anchor
 * @param {Size} size
 * @param {number} windowWidth
 * @param {number} windowHeight
 * @returns {{left: number, top: number, maxHeight?: number}}
 */
export function placeMenu(anchor, { width, height }, windowWidth, windowHeight) {
  const below = windowHeight - MARGIN - anchor.bottom - MENU_GAP
  const above = anchor.top - MENU_GAP - MARGIN
  const left = clamp(anchor.left, MARGIN, windowWidth - MARGIN - width)
  if (height <= below) return { left, top: anchor.bottom + MENU_GAP }
  if (height <= above) return { left, top: anchor.top - MENU_GAP - height }

  // Try the right of the anchor, and then its left.
  const beside = [anchor.right + MENU_GAP, anchor.left - MENU_GAP - width].find(
    x => x >= MARGIN && x + width <= windowWidth - MARGIN,
  )
  if (beside !== undefined) return { left: beside, top: clamp(anchor.top, MARGIN, windowHeight - MARGIN - height) }

  return below >= above
    ? { left, top: anchor.bottom + MENU_GAP, maxHeight: below }
    : { left, top: MARGIN, maxHeight: above }
}

/**
 * Places a toast in a bar that spans the window, as close to the middle as the bar's controls allow.
 * @param {number} width
 * @param {number} windowWidth
 * @param {{left: number, right: number}[]} controls
 * @returns {number|undefined} the toast's left edge, or undefined if no gap is wide enough
 */
export function placeToast(width, windowWidth, controls) {
  const centered = (windowWidth - width) / 2
  const besideControls = controls.flatMap(({ left, right }) => [left - MENU_GAP - width, right + MENU_GAP])
  return [centered, ...besideControls]
    .filter(left => left >= 0 && left + width <= windowWidth)
    .filter(left => controls.every(control => control.right <= left || control.left >= left + width))
    .sort((a, b) => Math.abs(a - centered) - Math.abs(b - centered))[0]
}

/**
 * Something that a popover should leave visible.
 * @typedef {object} Obstacle
 * @property {Box} box
 * @property {number} cost  The extra distance from its anchor, in pixels, that the popover accepts to avoid covering
 *   the box.
 */

/** The cost of an obstacle that a popover covers only if there is no other place for it. */
export const KEEP_VISIBLE = 1e6

/**
 * Places a popover within `bounds`, as close to its anchor as the obstacles allow.
 * @param {Box} anchor
 * @param {Size} size
 * @param {Box} bounds
 * @param {Obstacle[]} obstacles
 * @param {boolean} [docked]  Whether the popover prefers the bottom of `bounds` to the anchor, as on a phone.
 * @returns {Box}
 */
export function placePopover(anchor, { width, height }, bounds, obstacles, docked = false) {
  // Covering the anchor is worse than covering any obstacle.
  const padded = [
    { box: grow(anchor, POPOVER_GAP), cost: 100 * KEEP_VISIBLE },
    ...obstacles.map(({ box, cost }) => ({ box: grow(box, OBSTACLE_GAP), cost })),
  ]
  const area = grow(bounds, docked ? 0 : -MARGIN)

  // On each axis, the best place is centered on the anchor, or touches an obstacle or the edge of the area.
  const centeredLeft = (anchor.left + anchor.right - width) / 2
  const centeredTop = (anchor.top + anchor.bottom - height) / 2
  const lefts = [centeredLeft, ...padded.flatMap(({ box }) => [box.left - width, box.right])]
  const tops = [docked ? area.bottom : centeredTop, ...padded.flatMap(({ box }) => [box.top - height, box.bottom])]
  const uniqueLefts = new Set(lefts.map(left => clamp(left, area.left, area.right - width)))
  const uniqueTops = new Set(tops.map(top => clamp(top, area.top, area.bottom - height)))

  /** @param {Box} box */
  const getDistanceCost = box => {
    if (docked) return area.bottom - box.bottom
    // These small costs break ties in favor of a place that is centered beside the anchor.
    const horizontalTieCost = Math.abs(box.left - centeredLeft) / 100
    const verticalTieCost = Math.abs(box.top - centeredTop) / 10
    return distanceBetween(box, anchor) + horizontalTieCost + verticalTieCost
  }

  let best = { box: area, cost: Infinity }
  for (const left of uniqueLefts) {
    for (const top of uniqueTops) {
      const box = { left, top, right: left + width, bottom: top + height }
      let cost = getDistanceCost(box)
      for (const obstacle of padded) {
        if (cost >= best.cost) break
        if (overlaps(box, obstacle.box)) cost += obstacle.cost
      }
      if (cost < best.cost) best = { box, cost }
    }
  }
  return best.box
}

/**
 * Returns the side of a popover that faces its anchor and the offset of the anchor's center along that side, or null
 * if the popover is not directly next to the anchor.
 * @param {Box} box
 * @param {Box} anchor
 * @returns {{side: 'left'|'right'|'top'|'bottom', offset: number}|null}
 */
export function findArrow(box, anchor) {
  if (distanceBetween(box, anchor) > 2 * POPOVER_GAP) return null
  const x = (anchor.left + anchor.right) / 2
  const y = (anchor.top + anchor.bottom) / 2
  const straight = grow(box, -POPOVER_GAP) // The arrow cannot sit on a rounded corner.
  if (y >= straight.top && y <= straight.bottom) return { side: x < box.left ? 'left' : 'right', offset: y - box.top }
  if (x >= straight.left && x <= straight.right) return { side: y < box.top ? 'top' : 'bottom', offset: x - box.left }
  return null
}

/**
 * Returns the shortest distance between two boxes, which is 0 if they touch.
 * @param {Box} a
 * @param {Box} b
 */
export const distanceBetween = (a, b) =>
  Math.hypot(Math.max(0, a.left - b.right, b.left - a.right), Math.max(0, a.top - b.bottom, b.top - a.bottom))

/**
 * Reports whether two boxes overlap by more than a rounding error.
 * @param {Box} a
 * @param {Box} b
 */
export const overlaps = (a, b) =>
  Math.min(a.right, b.right) - Math.max(a.left, b.left) > 0.01 &&
  Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 0.01

/**
 * @param {Box} box
 * @param {number} by
 * @returns {Box}
 */
const grow = ({ left, top, right, bottom }, by) => ({
  left: left - by,
  top: top - by,
  right: right + by,
  bottom: bottom + by,
})
