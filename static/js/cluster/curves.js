/**
 * Geometry of the quadratic Bézier curves along which messages travel.
 *
 * @typedef {[number, number]} Point
 * @typedef {[start: Point, control: Point, end: Point]} Curve
 */

/** @import { Disc } from './occupancy.js' */

/**
 * @param {number} a
 * @param {number} b
 * @param {number} t
 * @returns {number} the value at fraction `t` from `a` to `b`
 */
const interpolate = (a, b, t) => a + (b - a) * t

/**
 * Evaluates the curve's blossom (polar form), which is de Casteljau's algorithm with a separate parameter for each of
 * its two rounds. It yields a point on the curve if `s` equals `t`, and otherwise the control point of the part between
 * them.
 * @param {Curve} curve
 * @param {number} s
 * @param {number} t
 * @returns {Point}
 */
const blossom = ([a, b, c], s, t) => [
  interpolate(interpolate(a[0], b[0], s), interpolate(b[0], c[0], s), t),
  interpolate(interpolate(a[1], b[1], s), interpolate(b[1], c[1], s), t),
]

/**
 * @param {Curve} curve
 * @param {number} t  The curve parameter, from 0 to 1.
 */
export const pointOnCurve = (curve, t) => blossom(curve, t, t)

/**
 * @param {Curve} curve
 * @param {number} from
 * @param {number} to
 * @returns {Curve} the part between two parameters
 */
export const sliceCurve = (curve, from, to) => [
  blossom(curve, from, from),
  blossom(curve, from, to),
  blossom(curve, to, to),
]

/**
 * @param {Curve} curve
 * @param {number} count
 * @returns {Point[]} `count` + 1 points, including both ends
 */
export const sampleCurve = (curve, count) => Array.from({ length: count + 1 }, (_, i) => pointOnCurve(curve, i / count))

/**
 * Returns a curve from the edge of `a` to the edge of `b`.
 * @param {Disc} a
 * @param {Disc} b
 * @param {number} [bend]  How far the curve's middle lies to the right of the straight line, in pixels.
 * @returns {Curve}
 */
export function connectDiscs(a, b, bend = 0) {
  const distance = Math.hypot(b.x - a.x, b.y - a.y) || 1
  // The middle of a quadratic curve moves half as far as its control point.
  const offset = (2 * bend) / distance
  /** @type {Curve} */
  const curve = [
    [a.x, a.y],
    [(a.x + b.x) / 2 - (b.y - a.y) * offset, (a.y + b.y) / 2 + (b.x - a.x) * offset],
    [b.x, b.y],
  ]

  const start = findExit(curve, a, /* inside */ 0, /* outside */ 1)
  const end = findExit(curve, b, /* inside */ 1, /* outside */ 0)
  return sliceCurve(curve, start, end)
}

/**
 * @param {Disc} a
 * @param {Disc} b
 * @param {Disc[]} discs
 * @returns {Curve} the straightest curve from `a` to `b` that avoids the other discs, or else a straight line
 */
export function connectAroundDiscs(a, b, discs) {
  const others = discs.filter(disc => disc !== a && disc !== b)
  for (const bend of [0, 0.5, -0.5, 1, -1, 2, -2, 3, -3]) {
    const curve = connectDiscs(a, b, bend * discs[0].radius)
    if (!entersDisc(sampleCurve(curve, 16), others)) return curve
  }
  return connectDiscs(a, b)
}

/**
 * Finds by bisection the parameter at which a curve leaves a disc.
 * @param {Curve} curve
 * @param {Disc} disc
 * @param {number} inside  A parameter at which the curve is inside the disc.
 * @param {number} outside  A parameter at which it is outside.
 */
function findExit(curve, disc, inside, outside) {
  for (let i = 0; i < 10; i++) {
    const middle = (inside + outside) / 2
    const [x, y] = pointOnCurve(curve, middle)
    if ((x - disc.x) ** 2 + (y - disc.y) ** 2 < disc.radius ** 2) inside = middle
    else outside = middle
  }
  return inside
}

/**
 * @param {Curve} curve
 * @returns {Point} the unit vector in which the curve points at its end
 */
export function endDirection([, [cx, cy], [x, y]]) {
  const length = Math.hypot(x - cx, y - cy) || 1
  return [(x - cx) / length, (y - cy) / length]
}

/**
 * @param {Point[]} points
 * @param {Disc[]} discs
 * @returns {boolean} whether any of the points lies in any of the discs
 */
export const entersDisc = (points, discs) =>
  discs.some(disc => points.some(([x, y]) => (x - disc.x) ** 2 + (y - disc.y) ** 2 < disc.radius ** 2))

/**
 * @param {Point[]} points
 * @returns {string} the points as SVG path coordinates
 */
export const formatPoints = points => points.map(([x, y]) => `${x.toFixed(1)} ${y.toFixed(1)}`).join(' ')

/**
 * @param {Curve} curve
 * @returns {string} the curve as SVG path data
 */
export const curvePath = ([start, ...rest]) => `M${formatPoints([start])}Q${formatPoints(rest)}`
