// Lays out and draws the cumulative distributions of an experiment. It uses no DOM, so the page and the exported image
// share it.

import { createShape as shape } from '../diagram/elements.js'
import { estimateTextWidth } from '../export/text-width.js'
import { formatClock } from '../model/text/format.js'

/** @import { Shape } from '../diagram/elements.js' */
/**
 * @typedef {object} Curve  The runs of one value of the varied setting.
 * @property {string} label
 * @property {number[]} sorted  The times of the finished runs in milliseconds, in ascending order.
 * @property {number} runs  The number of runs, including those that did not finish.
 * @property {number} [aborted]  The number of runs that had too many events to finish, and whose times are unknown.
 */
/** @typedef {{left: number, top: number, right: number, bottom: number}} Box */
/**
 * @typedef {{width: number, height: number, measure: string, limit: number}} ChartOptions  The size in pixels, the time
 *   axis's title and the longest measurable time.
 */

const FONT_SIZE = 12
const LABEL_HEIGHT = 16
const LABEL_PADDING = 8
const COLORS = [4, 2, 3, 1, 5, 6, 7, 8]
const DASHES = ['2 4', '9 3 2 3', '7 4', 'none', '14 4', '4 2', '9 3 2 3 2 3', '2 2 2 8']

/** The fractions of runs at which a label can be anchored to its curve, in order of preference. */
const LABEL_SHARES = [0.64, 0.8, 0.4, 0.88, 0.72, 0.32, 0.56, 0.2, 0.12, 0.04, 0.94]
/** The horizontal distances from its curve at which a label can be placed, in pixels. */
const LABEL_OFFSETS = [20, -20, 60, -60, 140, -140]
/** The cost of a label's pointer crossing another curve, in pixels of distance. */
const CROSSING_COST = 200

/**
 * Returns the nearest-rank percentile, or undefined if it falls on an unfinished run.
 * @param {Omit<Curve, 'label'>} curve
 * @param {number} percent
 */
export const percentile = ({ sorted, runs }, percent) =>
  /** @type {number|undefined} */ (sorted[Math.ceil((percent * runs) / 100) - 1])

/**
 * Returns the color of the curve or bar with the given index.
 * @param {number} index
 */
export const seriesColor = index => `--term-${COLORS[index % COLORS.length]}`

/**
 * Returns the attributes that distinguish curve number `index`, even without color.
 * @param {number} index
 */
const curveStyle = index => ({
  fill: 'none',
  stroke: seriesColor(index),
  'stroke-width': 2.2,
  'stroke-dasharray': DASHES[index % DASHES.length],
})

/**
 * Draws a piece of curve number `index` for a legend.
 * @param {number} index
 * @param {number} x
 * @param {number} y
 */
export const drawSample = (index, x, y) => shape('path', { d: `M${x} ${y}h26`, ...curveStyle(index) })

/**
 * Draws the marker of the median or the 99th percentile.
 * @param {number} percent
 * @param {number} x
 * @param {number} y
 * @param {string} fill
 */
export const drawMarker = (percent, x, y, fill) =>
  percent === 50
    ? shape('circle', { cx: x, cy: y, r: 4.5, fill, stroke: '--panel', 'stroke-width': 1.5 })
    : shape('path', { d: `M${x} ${y - 6}l6 6-6 6-6-6z`, fill, stroke: '--panel', 'stroke-width': 1.3 })

/**
 * Draws text whose baseline is at `y`.
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {Shape['attributes']} [attributes]
 */
export const drawText = (text, x, y, attributes) =>
  shape('text', { x, y, 'font-size': FONT_SIZE, fill: '--muted', ...attributes }, text)

const round = (/** @type {number} */ n) => Math.round(n * 10) / 10

/**
 * Returns an axis for times from `min` to `max`. It is logarithmic if they are positive and far apart.
 * @param {number} min
 * @param {number} max
 * @param {Box} plot
 */
function createAxis(min, max, { left, right }) {
  const minLogRatio = 8
  const isLog = min > 0 && max >= minLogRatio * min
  const transform = isLog ? Math.log : Number

  // The axis extends beyond the times by these factors.
  const logMargin = 1.3
  const linearMargin = 1.05
  const from = isLog ? Math.log(min / logMargin) : 0
  const to = isLog ? Math.log(max * logMargin) : Math.max(max * linearMargin, 1)
  const x = (/** @type {number} */ value) => round(left + ((transform(value) - from) / (to - from)) * (right - left))

  // Use the densest ticks whose labels do not overlap.
  const labelWidth = estimateTextWidth(formatClock(max), FONT_SIZE) + LABEL_PADDING
  const isInPlot = (/** @type {number} */ value) => x(value) >= left && x(value) <= right - labelWidth / 4
  const ticks = listTickChoices(isLog, to)
    .map(values => values.filter(isInPlot))
    .find(values => values.every((value, i) => i === 0 || x(value) - x(values[i - 1]) >= labelWidth))
  return { x, isLog, ticks: ticks ?? [] }
}

/**
 * Returns alternative lists of round times for the ticks of an axis, from the densest to the sparsest.
 * @param {boolean} isLog
 * @param {number} end  The time at which a linear axis ends.
 */
function listTickChoices(isLog, end) {
  const powersOfTen = [1, 10, 100, 1e3, 1e4, 1e5, 1e6]
  const roundTimes = powersOfTen.flatMap(power => [power, 2 * power, 5 * power])
  if (isLog) return [roundTimes, powersOfTen, powersOfTen.filter((_, i) => i % 2 === 0)]

  const maxIntervals = 12
  const steps = roundTimes.filter(step => maxIntervals * step > end)
  return steps.map(step => Array.from({ length: maxIntervals + 1 }, (_, i) => i * step))
}

/**
 * @param {Box} a
 * @param {Box} b
 */
function overlaps(a, b) {
  const overlapsHorizontally = a.left < b.right && b.left < a.right
  const overlapsVertically = a.top < b.bottom && b.top < a.bottom
  return overlapsHorizontally && overlapsVertically
}

/**
 * Reports whether a rising line passes through a box.
 * @param {number[][]} points
 * @param {Box} box
 */
const crosses = (points, box) =>
  points.some(
    ([x, y], i) => i > 0 && overlaps({ left: points[i - 1][0], right: x, top: y, bottom: points[i - 1][1] }, box),
  )

/**
 * Returns the boxes of a label and of the horizontal pointer that joins it to its curve.
 * @param {number} from  The x coordinate of the point on the curve.
 * @param {number} middle  Its y coordinate.
 * @param {number} offset  The pointer's length, which is negative for a label on the left.
 * @param {number} width  The label's width.
 */
function layOutLabel(from, middle, offset, width) {
  const to = round(from + offset)
  const sides = offset > 0 ? { left: to, right: to + width } : { left: to - width, right: to }
  const box = { ...sides, top: middle - LABEL_HEIGHT / 2, bottom: middle + LABEL_HEIGHT / 2 }
  const pointer = { left: Math.min(from, to), right: Math.max(from, to), top: middle - 1, bottom: middle + 1 }
  return { from, to, middle, box, pointer }
}

/** @typedef {{plot: Box, x: (ms: number) => number, y: (share: number) => number}} Scales */

/**
 * Returns the corners of a curve, which rises in one step at each distinct time.
 * @param {Curve} curve
 * @param {Scales} scales
 * @param {number} limit  The longest measurable time.
 */
function traceCurve({ sorted, runs }, { plot, x, y }, limit) {
  /** @type {number[][]} */
  const points = []
  sorted.forEach((value, i) => {
    if (value !== sorted[i - 1]) points.push([x(value), y(i / runs)])
    if (value !== sorted[i + 1]) points.push([x(value), y((i + 1) / runs)])
  })
  if (sorted.length === runs) return points

  // Unfinished runs keep the curve flat.
  if (points.length === 0) points.push([plot.left, plot.bottom])
  points.push([Math.min(plot.right, x(limit)), y(sorted.length / runs)])
  return points
}

/**
 * Gives each curve in turn the cheapest free place for its label, or undefined if there is none.
 * @param {Curve[]} curves
 * @param {number[][][]} lines  The points of each curve.
 * @param {Scales} scales
 * @param {number} width  The chart's width.
 */
function placeLabels(curves, lines, { plot, x, y }, width) {
  /** @type {Box[]} */
  const taken = []
  return curves.map(({ label, sorted, runs }, index) => {
    const labelWidth = estimateTextWidth(label, FONT_SIZE) + LABEL_PADDING
    const reachedShares = LABEL_SHARES.filter(share => sorted.length > 0 && share * runs <= sorted.length)
    const candidates = reachedShares.flatMap(share =>
      LABEL_OFFSETS.map(offset => {
        const time = sorted[Math.ceil(share * runs) - 1]
        const candidate = layOutLabel(x(time), y(share), offset, labelWidth)
        const crossed = lines.filter((points, i) => i !== index && crosses(points, candidate.pointer))
        return { ...candidate, cost: CROSSING_COST * crossed.length + Math.abs(offset) }
      }),
    )

    const place = candidates
      .filter(({ box }) => box.left >= plot.left && box.right <= width)
      .filter(({ box }) => !lines.some(points => crosses(points, box)))
      .sort((a, b) => a.cost - b.cost)
      .find(({ box, pointer }) => !taken.some(other => overlaps(other, box) || overlaps(other, pointer)))
    if (place) taken.push(place.box, place.pointer)
    return place
  })
}

/**
 * Returns the axes, and the points and label of each curve. A label covers no curve and no other label. If there is no
 * room for that, the curve has no label, and only the legend names it.
 * @internal
 * @param {Curve[]} curves
 * @param {ChartOptions} options
 */
export function layOutChart(curves, { width, height, limit }) {
  const plot = { left: 52, top: 14, right: width - 22, bottom: height - 56 }
  const ends = curves.flatMap(({ sorted }) => [...sorted.slice(0, 1), ...sorted.slice(-1)])
  const axis = ends.length ? createAxis(Math.min(...ends), Math.max(...ends), plot) : createAxis(0, limit, plot)
  const y = (/** @type {number} */ share) => round(plot.bottom - share * (plot.bottom - plot.top))

  const scales = { plot, x: axis.x, y }
  const lines = curves.map(curve => traceCurve(curve, scales, limit))
  const labels = placeLabels(curves, lines, scales, width)
  return { plot, axis, y, lines, labels }
}

/**
 * Returns the contents of the chart's SVG element.
 * @param {Curve[]} curves
 * @param {ChartOptions} options
 * @returns {Shape[]}
 */
export function drawChart(curves, options) {
  const { plot, axis, y, lines, labels } = layOutChart(curves, options)
  const paths = lines.map((line, i) => shape('path', { d: line.length ? `M${line.join('L')}` : '', ...curveStyle(i) }))
  paths.reverse() // The first curves have the sparsest dashes, so they are drawn on top.

  const markers = curves.flatMap((curve, i) =>
    [50, 99].flatMap(percent => {
      const value = curve.aborted ? undefined : percentile(curve, percent)
      return value === undefined ? [] : drawMarker(percent, axis.x(value), y(percent / 100), seriesColor(i))
    }),
  )
  const labelShapes = labels.flatMap((place, i) => (place ? drawLabel(curves[i].label, place, seriesColor(i)) : []))
  return [...drawAxes({ plot, axis, y }, options.measure), ...paths, ...markers, ...labelShapes]
}

/**
 * Draws the grid lines with their values, and the title of the time axis.
 * @param {Pick<ReturnType<typeof layOutChart>, 'plot'|'axis'|'y'>} layout
 * @param {string} measure
 */
function drawAxes({ plot, axis, y }, measure) {
  const centered = { 'text-anchor': 'middle' }
  const timeLabelY = plot.bottom + 18
  const titleY = plot.bottom + 42
  const shareLabelX = plot.left - 8
  const baselineOffset = 4

  const timeTicks = axis.ticks.flatMap(value => [
    shape('path', { d: `M${axis.x(value)} ${plot.top}V${plot.bottom}`, stroke: '--border', opacity: 0.6 }),
    drawText(formatClock(value), axis.x(value), timeLabelY, centered),
  ])
  const shareTicks = [0, 0.25, 0.5, 0.75, 1].flatMap(share => [
    shape('path', { d: `M${plot.left} ${y(share)}H${plot.right}`, stroke: share ? '--border' : '--border-strong' }),
    drawText(`${share * 100}%`, shareLabelX, y(share) + baselineOffset, { 'text-anchor': 'end' }),
  ])
  const title = measure + (axis.isLog ? ' (log scale)' : '')
  return [...timeTicks, ...shareTicks, drawText(title, (plot.left + plot.right) / 2, titleY, centered)]
}

/**
 * Draws a curve's label and its pointer.
 * @param {string} text
 * @param {ReturnType<typeof layOutLabel>} place
 * @param {string} color
 */
function drawLabel(text, { from, to, middle }, color) {
  const isOnRight = to > from
  const textX = round(isOnRight ? to + 4 : to - 4)
  const style = { fill: color, 'font-weight': 600, 'text-anchor': isOnRight ? 'start' : 'end' }
  return [shape('path', { d: `M${from} ${middle}H${to}`, stroke: color }), drawText(text, textX, middle + 4, style)]
}
