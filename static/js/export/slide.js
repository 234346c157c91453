/**
 * Exports only the cluster, the logs or the diagram as a 16:9 image. Each part is drawn on the smallest canvas that holds
 * it, and that canvas is magnified to fill the slide, so that the text is as large as possible.
 *
 * @typedef {Omit<PictureOptions, 'legend'> & {only: keyof typeof PARTS, at?: number}} SlideOptions  `at` is the
 *   last event to show, which must be in the selected range. The default is the end of that range.
 *
 * @typedef {object} Canvas
 * @property {import('./markup.js').SvgNode[]} elements
 * @property {number} width  The width in pixels, before magnification.
 * @property {number} height
 * @property {string} description
 * @property {number} [omittedTo]  The last event that had to be left out at the start of the range.
 *
 * @typedef {(journal: import('../model/journal/journal.js').Journal, options: PictureOptions & {to: number}) => Canvas} PartDrawer
 */
import { layoutCluster } from '../cluster/cluster-scene.js'
import { layoutRing } from '../cluster/ring-layout.js'
import { roundToTenth } from '../diagram/draw-shapes.js'
import { clamp } from '../model/clamp.js'
import { findLatestComparison } from '../model/messages/comparison-choice.js'
import { HEADING_HEIGHT, drawLogs, drawRing } from './cluster-picture.js'
import { describeLatestComparison, measureComparison } from './comparison-picture.js'
import { resolveEventRange, selectExcerpt } from './excerpt.js'
import { element as make } from './markup.js'
import { describeDiagram, drawExcerpt, measureHeading, serializePicture, validateOptions } from './picture.js'
import { estimateTextWidth } from './text-width.js'

/** @import { PictureOptions } from './picture.js' */

/** The default width of a slide, in pixels. */
export const SLIDE_WIDTH = 1280
const ASPECT_RATIO = 16 / 9
/** The number of pending messages that a slide lists. */
const MAX_PENDING = 8

/** @param {Parameters<PartDrawer>[0]} journal @param {Parameters<PartDrawer>[1]} options @param {string[]} [show] */
function layoutScene(journal, { to, config, violations }, show) {
  const nodes = journal.at(to).nodes.length - 1
  const height = nodes > 5 ? 400 : nodes > 2 ? 310 : 240
  const ring = layoutRing({
    width: height * ASPECT_RATIO,
    height,
    nodes,
    clients: config?.clients?.count,
    hasQuorums: true,
  })
  return layoutCluster({ journal, cursor: to, config, violations, show }, ring, estimateTextWidth)
}

/** @type {PartDrawer} */
function drawClusterPart(journal, options) {
  const scene = layoutScene(journal, options, ['quorums'])
  const { width, height } = scene.ring
  return { elements: drawRing(scene), width, height, description: `The cluster after event ${options.to}.` }
}

/** @type {PartDrawer} */
function drawLogsPart(journal, options) {
  const scene = layoutScene(journal, options)
  const logs = scene.state.nodes.slice(1).map(({ log }) => log)
  const columns = Math.max(...logs.map(log => log.lastIndex)) - Math.min(...logs.map(log => log.snapshotIndex)) + 1
  const margin = 12
  const comparison = findLatestComparison(journal, options.to)
  const padding = HEADING_HEIGHT + 2 * margin + measureComparison(comparison)
  const width = Math.max(clamp(90 + 70 * columns, 400, 720), (padding + 29 * logs.length) * ASPECT_RATIO)
  const rowHeight = Math.min((width / ASPECT_RATIO - padding) / logs.length, comparison ? 34 : 56)
  const table = drawLogs(journal, scene, width - 2 * margin, rowHeight, { hasKey: true })
  const elements = [make('g', { transform: `translate(${margin} ${margin})` }, ...table)]
  return {
    elements,
    width,
    height: padding + logs.length * rowHeight,
    description: `The logs after event ${options.to}.${describeLatestComparison(journal, options.to)}`,
  }
}

/**
 * Widens the canvas until the events fit. If they do not fit at the smallest readable size, it leaves out the earliest ones.
 * @type {PartDrawer}
 */
function drawDiagramPart(journal, options) {
  const widest = clamp(260 + 120 * journal.nodes, 800, 960)
  let width = clamp(260 + 120 * journal.nodes, 560, widest)
  let omittedTo = 0
  for (let { from = 1 } = options; ;) {
    const view = selectExcerpt(journal, { ...options, from }, width, estimateTextWidth, MAX_PENDING)
    const room = width / ASPECT_RATIO - measureHeading(view, options)
    const excess = view.bottom - view.top - room
    if (excess <= 0 || (width === widest && from >= options.to))
      return { ...drawExcerpt(view, options), width, description: describeDiagram(view), omittedTo }
    if (width < widest) width = Math.min(width + 120, widest)
    else {
      omittedTo = clamp(view.heights.findEventAt(view.top + excess), from, options.to - 1)
      from = omittedTo + 1
    }
  }
}

const PARTS = { cluster: drawClusterPart, logs: drawLogsPart, diagram: drawDiagramPart }

/**
 * @param {import('../model/journal/journal.js').Journal} journal
 * @param {SlideOptions} options
 * @returns {{svg: string, omittedTo: number}} the SVG document, and the last event that a long diagram leaves out at its
 *   start, or 0. It throws a RangeError if an option is invalid.
 */
export function drawSlide(journal, options) {
  const { only, at, width = SLIDE_WIDTH } = options
  validateOptions(width, options)
  if (!Object.keys(PARTS).includes(only))
    throw new RangeError(`unknown part "${only}" (expected cluster, logs or diagram)`)
  const { from = 1, cursor = journal.length, to: end = cursor } = resolveEventRange(journal, options)
  const to = at ?? end
  if (to < from || to > end) throw new RangeError(`event ${to} is not one of the selected events, ${from} to ${end}`)
  const canvas = PARTS[only](journal, { ...options, title: '', section: 0, from, to, cursor })
  const size = { width: Math.round(width), height: Math.round(width / ASPECT_RATIO), description: canvas.description }
  const scale = Math.min(size.width / canvas.width, size.height / canvas.height)
  const [x, y] = [size.width - scale * canvas.width, size.height - scale * canvas.height].map(spare =>
    roundToTenth(spare / 2),
  )
  const group = make('g', { transform: `translate(${x} ${y}) scale(${scale.toFixed(4)})` }, ...canvas.elements)
  return { svg: serializePicture([group], size, options), omittedTo: canvas.omittedTo ?? 0 }
}
