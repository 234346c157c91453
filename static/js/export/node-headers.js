/**
 * Draws the node headers of an exported image, which show each node's role and term above the diagram.
 */

import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { drawRoleIcon } from '../cluster/draw-nodes.js'
import {
  OVERRIDES_ICON,
  clientLabel,
  displayRole,
  headerName,
  headerSize,
  headerTerm,
  headerWidth,
  nodeIconName,
} from '../diagram/node-header.js'
import { termColorVar } from '../diagram/shape-styles.js'
import { translate } from './blocks.js'
import { element as make } from './markup.js'

/** @import { Metrics } from '../diagram/metrics.js' */
/** @import { Style } from '../diagram/shape-styles.js' */
/** @import { NodeState, State } from '../model/journal/types.js' */
/** @import { SvgNode } from './markup.js' */

const OVERRIDES_ICON_STYLE = { fill: 'none', stroke: '--accent', 'stroke-width': 1.6, 'stroke-linecap': 'round' }

/**
 * Draws the icon for per-node overrides, if the node has any.
 * @param {NodeState} node
 * @param {number} x
 * @param {number} y
 * @returns {SvgNode[]}
 */
export const drawOverridesIcon = (node, x, y) =>
  node.overrides
    ? [
        make(
          'g',
          { transform: `translate(${roundToTenth(x)} ${roundToTenth(y)})` },
          make('path', { d: OVERRIDES_ICON, ...OVERRIDES_ICON_STYLE }),
        ),
      ]
    : []

/**
 * Draws a header's box. Its outline shows the node's role, and its fill marks a partitioned, down or nonvoting node.
 * @param {NodeState} node
 * @param {number} width
 * @param {number} height
 * @param {boolean} partitioned
 * @param {string} memberStatus
 */
function drawHeaderFrame(node, width, height, partitioned, memberStatus) {
  /** @type {Record<ReturnType<typeof displayRole>, Style>} */
  const styles = {
    leader: { stroke: termColorVar(node.term), 'stroke-width': 2 },
    candidate: { stroke: '--vote', 'stroke-width': 2, 'stroke-dasharray': '5 3' },
    follower: { stroke: '--border', 'stroke-width': 1 },
    down: { stroke: '--border-strong', 'stroke-width': 1, 'stroke-dasharray': '1 2' },
  }
  const style = styles[displayRole(node)]
  const inset = Number(style['stroke-width']) / 2

  const isRunningVoter = node.up && !memberStatus
  const connectedFill = isRunningVoter ? '--panel' : '--bg'
  const fill = partitioned ? '--partition' : connectedFill
  return make('rect', {
    x: inset,
    y: inset,
    width: width - 2 * inset,
    height: height - 2 * inset,
    rx: 11,
    fill,
    ...style,
  })
}

/**
 * @param {NodeState} node
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {number} size
 * @param {Metrics} metrics
 * @param {'middle'|'end'} anchor  The point of the chip that is aligned with `x`.
 */
function drawTermChip(node, text, x, y, size, metrics, anchor) {
  const width = Math.ceil(metrics.measure(text, size, 600)) + 12
  const from = anchor === 'end' ? x - width : x - width / 2
  return [
    make('rect', { x: roundToTenth(from), y: y - 8.5, width, height: 17, rx: 8.5, fill: termColorVar(node.term) }),
    drawText(make, text, from + width / 2, y, size, { fill: '--on-term', 'font-weight': 600, 'text-anchor': 'middle' }),
  ]
}

// These lengths are in pixels at scale 1.
const HEADER_HEIGHTS = { wide: 37, mid: 50, slim: 50 }
const ONE_LINE_LAYOUT = {
  iconX: 17,
  nameX: 30,
  nameSize: 13,
  overridesGap: 10,
  rightPadding: 7,
  widthForOverrides: 112,
}
const TWO_LINE_LAYOUT = { iconX: 12, iconWidth: 14, nameY: 15, nameSize: 12, termY: 36 }

/**
 * @param {number} fraction
 * @param {number} width  The header's width at scale 1, in pixels.
 * @returns {SvgNode[]}
 */
function drawTimerBar(fraction, width) {
  const y = HEADER_HEIGHTS[headerSize(width)] - 5
  return fraction
    ? [make('rect', { x: 7, y, width: roundToTenth(fraction * (width - 14)), height: 3, rx: 1.5, fill: '--accent' })]
    : []
}

/**
 * @param {Metrics} metrics
 * @returns {number} the height of the header row including its margins, in pixels
 */
export const headersHeight = metrics =>
  (HEADER_HEIGHTS[headerSize(headerWidth(metrics) / metrics.scale)] + 15) * metrics.scale

/**
 * Draws the row above the diagram: a header for each node, and a label for each client.
 * @param {State} state
 * @param {Metrics} metrics
 * @param {{partitioned: number[], memberStatuses: string[], timers: number[]}} context  The partitioned nodes, and each
 *   node's non-voter status and the filled part of its timer bar.
 * @returns {SvgNode[]}
 */
export function drawHeaders(state, metrics, context) {
  const width = headerWidth(metrics)
  const { scale } = metrics

  // A header is drawn at scale 1 and then magnified.
  const scaling = scale === 1 ? '' : ` scale(${scale})`
  const top = roundToTenth(7 * scale)
  const headers = state.nodes.slice(1).map(node => {
    const left = roundToTenth(metrics.x(node.id) - width / 2)
    const header = drawHeader(node, width / scale, metrics, context)
    const timerBar = drawTimerBar(context.timers[node.id], width / scale)
    return make('g', { transform: `translate(${left} ${top})${scaling}` }, ...header, ...timerBar)
  })

  const clientY = headersHeight(metrics) - 22 * scale
  const clientFontSize = 11.5 * scale
  const clients = metrics.clients.flatMap(id => {
    const style = { fill: '--client', 'text-anchor': 'middle' }
    const label = clientLabel(metrics, id)
    return label ? [drawText(make, label, metrics.x(id), clientY, clientFontSize, style)] : []
  })
  return [...clients, ...headers, ...drawLaterNames(state, metrics)]
}

/**
 * Names the lanes of the nodes that do not exist yet, and so have no role or term.
 * @param {State} state
 * @param {Metrics} metrics
 */
function drawLaterNames(state, metrics) {
  const style = { fill: '--muted', 'font-weight': 600, 'text-anchor': 'middle' }
  const names = []
  for (let id = state.nodes.length; id <= metrics.nodes; id++) {
    const name = headerName(id, headerWidth(metrics) / metrics.scale)
    names.push(drawText(make, name, metrics.x(id), headersHeight(metrics) / 2, 12 * metrics.scale, style))
  }
  return names
}

/**
 * Draws a node's role icon, name and term. A wide header has one line, and the others put the term on a second.
 * @param {NodeState} node
 * @param {number} width  The header's width at scale 1, in pixels.
 * @param {Metrics} metrics
 * @param {Parameters<typeof drawHeaders>[2]} context
 * @returns {SvgNode[]}
 */
function drawHeader(node, width, metrics, { partitioned, memberStatuses }) {
  const size = headerSize(width)
  const memberStatus = memberStatuses[node.id]
  const box = drawHeaderFrame(node, width, HEADER_HEIGHTS[size], partitioned.includes(node.id), memberStatus)
  const name = headerName(node.id, width)
  const nameStyle = { fill: '--text', 'font-weight': 600 }
  const term = headerTerm(node, width)
  const termSize = 11
  /** @type {(x: number, y: number) => SvgNode} */
  const drawIcon = (x, y) => translate(x, y, [drawRoleIcon(make, node, nodeIconName(node, memberStatus), 0, 1)])

  if (size === 'wide') {
    const { iconX, nameX, nameSize, overridesGap, rightPadding, widthForOverrides } = ONE_LINE_LAYOUT
    const y = HEADER_HEIGHTS.wide / 2
    const measureName = () => metrics.measure(name, nameSize, nameStyle['font-weight'])
    return [
      box,
      drawIcon(iconX, y),
      drawText(make, name, nameX, y, nameSize, nameStyle),
      ...(width > widthForOverrides ? drawOverridesIcon(node, nameX + overridesGap + measureName(), y) : []),
      ...drawTermChip(node, term, width - rightPadding, y, termSize, metrics, 'end'),
    ]
  }

  const { iconX, iconWidth, nameY, nameSize, termY } = TWO_LINE_LAYOUT
  const hasIcon = size === 'mid'
  const nameX = hasIcon ? width / 2 + iconWidth / 2 : width / 2
  return [
    box,
    ...(hasIcon ? [drawIcon(iconX, nameY)] : []),
    drawText(make, name, nameX, nameY, nameSize, { ...nameStyle, 'text-anchor': 'middle' }),
    ...drawTermChip(node, term, width / 2, termY, termSize, metrics, 'middle'),
  ]
}
