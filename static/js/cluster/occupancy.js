/**
 * Tracks which areas of the cluster view are occupied so that labels and messages can be placed without overlapping.
 *
 * @typedef {{x: number, y: number, w: number, h: number}} Box  A rectangle centered on (x, y).
 * @typedef {{x: number, y: number, r: number}} Disc
 */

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
  isFree({ x, y, w, h }, margin = 2) {
    const [a, b] = [w / 2, h / 2]
    if (x < a + 1 || y < b + 1 || x > this.bounds.width - a - 1 || y > this.bounds.height - b - 1) return false
    for (const box of this.#boxes)
      if (Math.abs(box.x - x) < a + box.w / 2 + margin && Math.abs(box.y - y) < b + box.h / 2 + margin) return false
    for (const disc of this.#discs) {
      const dx = Math.max(0, Math.abs(disc.x - x) - a)
      const dy = Math.max(0, Math.abs(disc.y - y) - b)
      if (dx * dx + dy * dy < (disc.r + margin) ** 2) return false
    }
    return true
  }
}
