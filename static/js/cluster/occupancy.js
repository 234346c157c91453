/**
 * Tracks which areas of the cluster view are occupied so that labels and messages can be placed without overlapping.
 *
 * @typedef {{x: number, y: number, width: number, height: number}} Box  A rectangle centered on (x, y).
 * @typedef {{x: number, y: number, radius: number}} Disc
 */

/**
 * @param {Box} a
 * @param {Box} b
 * @param {number} margin
 * @returns {boolean} whether the boxes are less than `margin` apart
 */
export const boxesOverlap = (a, b, margin) =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + margin && Math.abs(a.y - b.y) < (a.height + b.height) / 2 + margin

/**
 * @param {Box} box
 * @param {number} x
 * @param {number} y
 * @returns {number} the distance to the point, or 0 if the box covers it
 */
export const distanceFromBox = (box, x, y) =>
  Math.sqrt(
    Math.max(0, Math.abs(x - box.x) - box.width / 2) ** 2 + Math.max(0, Math.abs(y - box.y) - box.height / 2) ** 2,
  )

export class OccupancyMap {
  /** @type {Box[]} */
  #boxes = []
  /** @type {Disc[]} */
  #discs

  /**
   * @param {{width: number, height: number}} bounds  The bounds within which every box must fit.
   * @param {Disc[]} discs
   */
  constructor(bounds, discs) {
    this.bounds = bounds
    this.#discs = discs
  }

  /** @param {Box} box */
  add(box) {
    this.#boxes.push(box)
  }

  /** @returns {OccupancyMap} an independent copy of the map */
  copy() {
    const copy = new OccupancyMap(this.bounds, this.#discs)
    copy.#boxes = this.#boxes.slice()
    return copy
  }

  /**
   * @param {Box} box
   * @param {number} [margin]  The minimum distance from other shapes, in pixels.
   * @returns {boolean} whether the box is within bounds and overlaps no other shape
   */
  isFree(box, margin = 2) {
    const { x, y, width, height } = box
    if (x < width / 2 + 1 || x > this.bounds.width - width / 2 - 1) return false
    if (y < height / 2 + 1 || y > this.bounds.height - height / 2 - 1) return false

    const overlapsBox = this.#boxes.some(other => boxesOverlap(box, other, margin))
    if (overlapsBox) return false
    return this.#discs.every(disc => distanceFromBox(box, disc.x, disc.y) >= disc.radius + margin)
  }
}
