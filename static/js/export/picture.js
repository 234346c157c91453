/**
 * Exports a run, or part of one, as a standalone SVG image. The code does not use the DOM, so the browser and the Go
 * command line produce identical output.
 *
 * @typedef {object} PictureOptions
 * @property {import('../diagram/metrics.js').RunConfig} [config]  The run's initial configuration.
 * @property {string} [title]  The title of the scenario or run.
 * @property {import('./themes.js').Theme} [theme]
 * @property {number} [section]  The 1-based section to draw. It overrides `cursor`, `from` and `to`.
 * @property {number} [cursor]  The current event; later events are not drawn. It defaults to the last event.
 * @property {number} [from]  The first event to draw.
 * @property {number} [to]  The last event to draw. Pending messages are drawn only if this equals the cursor.
 * @property {number} [width]  The width, from 480 to 2400 pixels. The default depends on the number of nodes.
 * @property {boolean} [legend]
 * @property {boolean} [allHeartbeats]  Whether to show repeating patterns, such as idle heartbeat rounds, in full instead of folding them.
 * @property {boolean} [nameMessages]  Whether to name every message and number every event.
 * @property {boolean} [conceals]  Whether a question follows the last event, so that verdicts must not give away its answer.
 * @property {import('../model/why/violation-marks.js').Violation[]} [violations]
 * @property {{lemma: string, event: number}[]} [warnings]
 * @property {import('../diagram/metrics.js').TextMeasurer} [measure]
 */
import { drawScene } from '../diagram/draw-scene.js'
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { layoutDiagram } from '../diagram/layout.js'
import { truncateText } from '../diagram/text-fit.js'
import { computeTimers, remainingFraction } from '../model/history/election-timers.js'
import { pluralize } from '../model/text/names.js'
import { nonVoterStatus } from '../model/quorum/membership.js'
import { ClusterPicture } from './cluster-picture.js'
import { describeLatestComparison } from './comparison-picture.js'
import { drawHeaders, headersHeight } from './node-headers.js'
import { describeExcerpt, selectExcerpt, validateExcerpt } from './excerpt.js'
import { drawLegend } from './legend.js'
import { element as make, serializeSvg } from './markup.js'
import { drawStoryStrip } from './story-picture.js'
import { FONT, THEMES } from './themes.js'
import { estimateTextWidth } from './text-width.js'
import { drawPendingCount } from './pending-count.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { SvgNode } from './markup.js' */

export const WIDTH_LIMITS = { min: 480, max: 2400 }

/** @param {number} nodes @returns {number} the default image width, in pixels, which leaves space for labels */
export const defaultWidth = nodes => Math.min(WIDTH_LIMITS.max, 340 + 190 * nodes)

/**
 * @param {Journal} journal
 * @param {PictureOptions} [options]
 * @returns {string} the SVG document. It throws a RangeError if an option is invalid or the image would be too
 *   large.
 */
export function drawPicture(journal, options = {}) {
  const { width = defaultWidth(journal.nodes), measure = estimateTextWidth } = options
  validateOptions(width, options)
  const view = selectExcerpt(journal, options, Math.round(width), measure)
  validateExcerpt(view)
  const { elements, height } = drawExcerpt(view, options, new ClusterPicture(journal, options, view.m, view.events.to))
  const description = `${describeDiagram(view)} The cluster and its logs are below the diagram.${describeLatestComparison(journal, view.events.to)}`
  return serializePicture(elements, { width: view.m.width, height, description }, options)
}

/** Throws a RangeError if the width or the theme is invalid. @param {number} width @param {PictureOptions} options */
export function validateOptions(width, { theme = 'light' }) {
  if (!(width >= WIDTH_LIMITS.min && width <= WIDTH_LIMITS.max))
    throw new RangeError(`the image width must be ${WIDTH_LIMITS.min} to ${WIDTH_LIMITS.max} pixels, not ${width}`)
  if (!THEMES[theme]) throw new RangeError(`unknown theme "${theme}" (expected light or dark)`)
}

/** Describes a diagram for screen readers. @param {import('./excerpt.js').Excerpt} excerpt */
export const describeDiagram = ({ journal, events: { from, to } }) =>
  `A sequence diagram of ${pluralize(journal.nodes, 'node')}, events ${from} to ${to}. Time flows from top to bottom.`

/** Returns the height of the title and the node headers. @param {import('./excerpt.js').Excerpt} view @param {PictureOptions} options */
export const measureHeading = (view, options) => drawTitle(view, options).height + headersHeight(view.m)

/**
 * Draws the title, the diagram, the cluster with its story strip, and the legend, and returns them with their total height in pixels.
 * @param {import('./excerpt.js').Excerpt} view @param {PictureOptions} options @param {ClusterPicture} [cluster]
 */
export function drawExcerpt(view, options, cluster) {
  const { journal, m, showsPending } = view
  const scene = layoutDiagram(view)
  const header = drawTitle(view, options)
  const top = header.height + headersHeight(m)
  const bottom = top + view.bottom - view.top
  const story = cluster ? drawStoryStrip(journal, view.events.to, m, bottom) : { elements: [], height: 0 }
  const clusterBottom = bottom + story.height + (cluster?.height ?? 0)
  const legend = options.legend ? drawLegend(scene, journal, view.state, m, clusterBottom) : { elements: [], height: 0 }
  const height = Math.ceil(clusterBottom + legend.height)
  const { startState } = view
  const headerContext = {
    timers: computeTimers(journal, startState, options.config).map(timer => remainingFraction(timer, startState.t)),
    partitioned: view.heights.index.partitions.at(startState.n).nodes,
    memberStatuses: startState.nodes.map(n => nonVoterStatus(journal, startState, n)),
  }
  const elements = [
    make(
      'g',
      { transform: `translate(0 ${roundToTenth(top - view.top)})` },
      ...drawScene(make, scene, m),
      ...(showsPending ? drawPendingCount(scene, view) : []),
    ),
    drawBackgroundRect(0, header.height + headersHeight(m), m),
    drawBackgroundRect(bottom, height - bottom, m),
    ...story.elements,
    ...(cluster ? [cluster.draw(bottom + story.height)] : []),
    ...header.elements,
    ...drawHeaders(view.startState, m, header.height, headerContext),
    ...legend.elements,
  ]
  return { elements, height }
}

/**
 * Returns the SVG document that shows `elements` on the theme's background.
 * @param {SvgNode[]} elements @param {{width: number, height: number, description: string}} canvas @param {PictureOptions} options
 */
export function serializePicture(elements, { width, height, description }, { title, theme = 'light' }) {
  const svgRoot = make(
    'svg',
    {
      xmlns: 'http://www.w3.org/2000/svg',
      width,
      height,
      viewBox: `0 0 ${width} ${height}`,
      role: 'img',
      'font-family': FONT,
    },
    make('title', {}, title || 'Raft run'),
    make('desc', {}, description),
    drawBackgroundRect(0, height, { width }),
    ...elements,
  )
  return `${serializeSvg(svgRoot, THEMES[theme])}\n`
}

/**
 * Draws a full-width rectangle in the background color, which also hides lines that extend past the excerpt.
 * @param {number} y
 * @param {number} height
 * @param {{width: number}} m
 */
const drawBackgroundRect = (y, height, m) =>
  make('rect', { x: 0, y: roundToTenth(y), width: m.width, height: roundToTenth(height), fill: '--bg' })

/**
 * Draws the title, the subtitle and a list of invariant violations. The list is needed because the diagram may be too
 * narrow for an invariant's name.
 * @param {import('./excerpt.js').Excerpt} view @param {PictureOptions} options
 */
function drawTitle(view, { title = '', violations: all = [] }) {
  const { m, events } = view
  const subtitle = describeExcerpt(view)
  const violations = all.filter(({ event }) => event >= events.from && event <= events.to)
  const maxWidth = m.width - 28
  const [large, small] = [16 * m.scale, 12 * m.scale]
  /** @type {SvgNode[]} */
  const elements = []
  let height = title || subtitle || violations.length ? 8 * m.scale : 0
  if (title) {
    elements.push(
      drawText(make, truncateText(title, maxWidth, large, estimateTextWidth, 600), 14, height + large * 0.8, large, {
        fill: '--text',
        'font-weight': 600,
      }),
    )
    height += large * 1.6
  }
  const lines = subtitle ? [{ text: subtitle, fill: '--muted' }] : []
  for (const { invariant, event } of violations)
    lines.push({ text: `${invariant} is violated at event ${event}`, fill: '--warn' })
  for (const { text, fill } of lines) {
    elements.push(
      drawText(make, truncateText(text, maxWidth, small, estimateTextWidth), 14, height + small * 0.7, small, { fill }),
    )
    height += small * 1.6
  }
  return { elements, height }
}
