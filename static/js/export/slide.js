/**
 * Exports only the cluster, the logs or the diagram as a 16:9 image. Each part is drawn on the smallest canvas that
 * holds it, and that canvas is magnified to fill the slide, so that the text is as large as possible.
 *
 * @typedef {PictureOptions & {only: keyof typeof PARTS}} SlideOptions
 *
 * @typedef {object} Canvas
 * @property {SvgNode[]} elements
 * @property {number} width  The width in pixels, before magnification.
 * @property {number} height
 * @property {string} description
 * @property {number} [omittedTo]  The last event that had to be left out at the start of the range.
 *
 * @typedef {(journal: Journal, options: PictureOptions & {to: number}) => Canvas} PartDrawer
 */
import { layoutCluster } from '../cluster/cluster-scene.js'
import { layoutRing } from '../cluster/ring-layout.js'
import { clamp } from '../model/clamp.js'
import { emptyBlock, scaleBlock, translate } from './blocks.js'
import { drawRing } from './cluster-picture.js'
import { chooseComparison, describeChosenComparison, measureComparison } from './comparison-picture.js'
import { describeExcerpt, resolveEventRange, selectExcerpt } from './excerpt.js'
import { describeHeading, drawHeading, joinSentences } from './heading.js'
import { HEADING_HEIGHT, drawLogs } from './logs-picture.js'
import { headersHeight } from './node-headers.js'
import {
  arrangeDiagrams,
  describeDiagram,
  drawBackgroundRect,
  drawDiagram,
  listRemarks,
  serializePicture,
  validateOptions,
} from './picture.js'
import { estimateTextWidth } from './text-width.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { SvgNode } from './markup.js' */
/** @import { PictureOptions } from './picture.js' */

/** The default width of a slide, in pixels. */
const SLIDE_WIDTH = 1280
/** The width at which the heading is drawn before it is magnified, in pixels. */
const HEADING_WIDTH = 854
/** The width of the canvas for the logs, in pixels. */
const LOGS_WIDTH = { base: 90, perColumn: 70, min: 400, max: 720 }
/** The width of the canvas for the diagram, and the step by which it grows, in pixels. */
const DIAGRAM_WIDTH = { base: 260, perNode: 120, min: 560, step: 120 }
/** The width at which that canvas stops growing, which is greater for more nodes. */
const WIDEST_DIAGRAM = { min: 800, max: 960 }
const ASPECT_RATIO = 16 / 9
/** The number of pending messages that a slide lists. */
const MAX_PENDING = 8

/** @type {PartDrawer} */
function drawClusterPart(journal, options) {
  const nodes = journal.at(options.to).nodes.length - 1
  let height = 240
  if (nodes > 5) height = 400
  else if (nodes > 2) height = 310
  const width = height * ASPECT_RATIO
  const ring = layoutRing({ width, height, nodes, clients: options.config?.clients?.count, hasQuorums: true })
  const scene = layoutCluster({ ...options, journal, cursor: options.to, show: ['quorums'] }, ring, estimateTextWidth)
  return { elements: drawRing(scene), width, height, description: `The cluster after event ${options.to}.` }
}

/**
 * Draws the logs after event `options.to` on a canvas that is just large enough for them.
 * @type {PartDrawer}
 */
function drawLogsPart(journal, options) {
  const model = { ...options, journal, cursor: options.to }
  const logs = journal
    .at(options.to)
    .nodes.slice(1)
    .map(({ log }) => log)
  const columns = Math.max(...logs.map(log => log.lastIndex)) - Math.min(...logs.map(log => log.snapshotIndex)) + 1
  const margin = 12
  const comparison = chooseComparison(model)
  const padding = HEADING_HEIGHT + 2 * margin + measureComparison(comparison)

  // The canvas widens with the columns, up to a limit. At 16:9 it must also be tall enough for the rows.
  const minRowHeight = 29
  const maxRowHeight = comparison ? 34 : 56
  const widthForColumns = clamp(LOGS_WIDTH.base + LOGS_WIDTH.perColumn * columns, LOGS_WIDTH.min, LOGS_WIDTH.max)
  const widthForRows = (padding + minRowHeight * logs.length) * ASPECT_RATIO
  const width = Math.max(widthForColumns, widthForRows)
  const rowHeight = Math.min((width / ASPECT_RATIO - padding) / logs.length, maxRowHeight)

  const table = drawLogs(model, width - 2 * margin, rowHeight, 'key')
  return {
    elements: [translate(margin, margin, table.elements)],
    width,
    height: table.height + 2 * margin,
    description: joinSentences([`The logs after event ${options.to}`, describeChosenComparison(model)]),
  }
}

/**
 * Widens the canvas until the events fit. If they do not fit at the smallest readable size, it
 * leaves out the earliest ones.
 * @type {PartDrawer}
 */
function drawDiagramPart(journal, options) {
  const preferredWidth = DIAGRAM_WIDTH.base + DIAGRAM_WIDTH.perNode * journal.nodes
  const widest = clamp(preferredWidth, WIDEST_DIAGRAM.min, WIDEST_DIAGRAM.max)
  let width = clamp(preferredWidth, DIAGRAM_WIDTH.min, widest)
  let { from = 1 } = options
  let omittedTo = 0

  for (;;) {
    const view = selectExcerpt(journal, { ...options, from }, width, MAX_PENDING)
    const remarks = drawHeading({}, width, listRemarks(describeExcerpt(view), { ...options, cursor: options.to }))
    const room = width / ASPECT_RATIO - remarks.height - headersHeight(view.metrics)
    const excess = view.bottom - view.top - room
    const isLastAttempt = width === widest && from >= options.to
    if (excess <= 0 || isLastAttempt) {
      return {
        ...arrangeDiagrams(remarks, [drawDiagram(view, options)], emptyBlock(), width),
        width,
        description: describeDiagram(view),
        omittedTo,
      }
    }

    if (width < widest) {
      width = Math.min(width + DIAGRAM_WIDTH.step, widest)
    } else {
      omittedTo = clamp(view.heights.findEventAt(view.top + excess), from, options.to - 1)
      from = omittedTo + 1
    }
  }
}

const PARTS = { cluster: drawClusterPart, logs: drawLogsPart, diagram: drawDiagramPart }

/**
 * Draws the part that `options.only` names as a 16:9 image, below a heading.
 * @param {Journal} journal
 * @param {SlideOptions} options
 * @returns {{svg: string, omittedTo: number}} the SVG document, and the last event that a long diagram leaves out at
 *   its start, or 0. It throws a RangeError if an option is invalid.
 */
export function drawSlide(journal, options) {
  const { only, width = SLIDE_WIDTH } = options
  validateOptions(width, options)
  if (!Object.keys(PARTS).includes(only)) {
    throw new RangeError(`unknown part "${only}" (expected cluster, logs or diagram)`)
  }

  const { from = 1, cursor = journal.length, to = cursor } = resolveEventRange(journal, options)
  const canvas = PARTS[only](journal, { ...options, section: 0, from, to, cursor })
  const heading = scaleBlock(drawHeading(options, HEADING_WIDTH), width / HEADING_WIDTH)
  const description = joinSentences([...describeHeading(options), canvas.description])
  const size = { width: Math.round(width), height: Math.round(width / ASPECT_RATIO), description }

  const room = size.height - heading.height
  const minRoom = size.height / 3
  if (room < minRoom) throw new RangeError('the title, the note and the changed rules leave no room on a slide')

  // The canvas is magnified to fit the room below the heading, and centered in it.
  const scale = Math.min(size.width / canvas.width, room / canvas.height)
  const x = (size.width - scale * canvas.width) / 2
  const y = heading.height + (room - scale * canvas.height) / 2
  const elements = [translate(x, y, canvas.elements, scale), drawBackgroundRect(0, y, size), ...heading.elements]
  return { svg: serializePicture(elements, size, options), omittedTo: canvas.omittedTo ?? 0 }
}
