/**
 * Draws the nodes in an exported image: headers that show their initial state above the diagram, and cards that show
 * their final role, term, vote and log below it.
 *
 * @typedef {import('../model/types.js').NodeState} NodeState
 * @typedef {import('../model/types.js').State} State
 * @typedef {import('../diagram/metrics.js').Metrics} Metrics
 * @typedef {import('../diagram/shape-styles.js').Style} Style
 * @typedef {import('./markup.js').SvgNode} SvgNode
 *
 * @typedef {{electionMax: number, partitioned: number[], held: number[], memberStatuses: string[]}} CardContext  The data that a
 *   card needs in addition to the node's state. `memberStatuses` holds each node's non-voter status.
 */

import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import {
  DISK_ICON,
  OVERRIDES_ICON,
  ROLE_ICONS,
  clientLabel,
  displayRole,
  electionTimerFraction,
  formatStatusLine,
  headerName,
  headerSize,
  headerTerm,
  headerWidth,
  nodeIconName,
  stateName,
} from '../diagram/node-header.js'
import { termColorVar } from '../diagram/shape-styles.js'
import { nodeName } from '../model/names.js'
import { element as make } from './markup.js'

const CARD_HEIGHTS = { wide: 98, mid: 82, slim: 82 }

/** @param {Metrics} m @returns {number} the width of a card in pixels, which exceeds that of a header to fit the log */
const cardWidth = m => Math.floor(Math.min(m.laneGap - (m.laneGap < 110 ? 4 : 14), 220 * m.scale))

/** @param {number} width  The card's width at scale 1, in pixels. @returns {keyof typeof CARD_HEIGHTS} */
const cardSize = width => (width >= 150 ? 'wide' : width >= 76 ? 'mid' : 'slim')

/**
 * Abbreviations of long role names, each with the card width below which it is used.
 * @type {Record<string, [short: string, width: number]>}
 */
const ROLE_ABBREVIATIONS = {
  'pre-candidate': ['pre-cand.', 130],
  'catching up': ['new', 112],
  'new node': ['new', 112],
  'left the cluster': ['left', 150],
}

const MUTED_TEXT_STYLE = { fill: '--muted' }
const OVERRIDES_ICON_STYLE = { fill: 'none', stroke: '--accent', 'stroke-width': 1.6, 'stroke-linecap': 'round' }
const RIGHT_ALIGNED = { ...MUTED_TEXT_STYLE, 'text-anchor': 'end' }

/** @param {string} role @param {number} width @returns {string} the role name, abbreviated if the card is narrow */
function abbreviateRole(role, width) {
  if (ROLE_ABBREVIATIONS[role]) return width < ROLE_ABBREVIATIONS[role][1] ? ROLE_ABBREVIATIONS[role][0] : role
  return width < 90 && role.length > 6 ? `${role.slice(0, 4)}.` : role
}

/** @param {Metrics} m @returns {number} the height of the row of node cards including its margins, in pixels */
export const nodeCardsHeight = m => (CARD_HEIGHTS[cardSize(cardWidth(m) / m.scale)] + 18) * m.scale

/** @param {State} state @param {Metrics} m @param {number} top @param {CardContext} context @returns {SvgNode[]} */
export function drawNodeCards(state, m, top, context) {
  const width = cardWidth(m)
  return state.nodes.slice(1).map(n => {
    const at = `translate(${roundToTenth(m.x(n.id) - width / 2)} ${roundToTenth(top + 8 * m.scale)})${m.scale === 1 ? '' : ` scale(${m.scale})`}`
    return make('g', { transform: at }, ...drawNodeCard(n, width / m.scale, state.t, m, context))
  })
}

/**
 * @param {NodeState} n
 * @param {number} width  The card's width at scale 1, in pixels.
 * @param {number} now
 * @param {Metrics} m
 * @param {CardContext} context
 * @returns {SvgNode[]}
 */
function drawNodeCard(n, width, now, m, context) {
  const size = cardSize(width)
  const partitioned = context.partitioned.includes(n.id)
  const memberStatus = context.memberStatuses[n.id]
  const timerFraction = electionTimerFraction(n, context.electionMax, now)
  const iconFits = m.measure(`${nodeName(n.id)} ⊘`, 13, 600) + m.measure(`t${n.term}`, 11, 600) + 30 <= width
  const name = partitioned && size !== 'wide' && iconFits ? `${nodeName(n.id)} ⊘` : nodeName(n.id)
  const box = drawCardFrame(n, width, CARD_HEIGHTS[size], partitioned, memberStatus)
  if (size === 'slim') {
    const middle = { 'text-anchor': 'middle' }
    return [
      box,
      drawText(make, name, width / 2, 13, 12, { fill: '--text', 'font-weight': 600, ...middle }),
      ...drawOverridesIcon(n, width / 2 + m.measure(name, 12, 600) / 2 + 8, 13),
      ...drawRoleWithTimer(n, memberStatus, width / 2, 32, 0.75, timerFraction),
      ...drawTermChip(n, `t${n.term}`, width / 2, 53, 10.5, m, 'middle'),
      drawText(make, `c${n.commit}`, width / 2, 71, 10.5, { ...MUTED_TEXT_STYLE, ...middle }),
    ]
  }
  if (size === 'mid') {
    return [
      box,
      drawText(make, name, 8, 15, 13, { fill: '--text', 'font-weight': 600 }),
      ...drawOverridesIcon(n, 17 + m.measure(name, 13, 600), 15),
      ...drawTermChip(n, `t${n.term}`, width - 7, 15, 11, m, 'end'),
      ...drawRoleWithTimer(n, memberStatus, 15, 37, 0.66, timerFraction),
      drawText(make, abbreviateRole(stateName(n, memberStatus), width - 10), 27, 37, 11, MUTED_TEXT_STYLE),
      ...drawLog(n, 8, 64, width - 14, m),
    ]
  }
  const fullStatus = formatStatusLine(n, memberStatus, partitioned, context.held.includes(n.id))
  // The card's background also shows a partition, so that word is the one to omit if the line is too long.
  const role = m.measure(fullStatus, 11.5) <= width - 50 ? fullStatus : formatStatusLine(n, memberStatus, false, false)
  const vote = n.vote ? `voted ${nodeName(n.vote)}` : 'no vote'
  const freeWidth = width - 66 - m.measure(role, 11.5)
  return [
    box,
    ...drawRoleWithTimer(n, memberStatus, 24, 27, 13 / 12, timerFraction),
    drawText(make, name, 45, 19, 14, { fill: '--text', 'font-weight': 600 }),
    ...drawOverridesIcon(n, 55 + m.measure(name, 14, 600), 19),
    ...drawTermChip(n, `term ${n.term}`, width - 10, 19, 11.5, m, 'end'),
    drawText(make, role, 45, 37, 11.5, MUTED_TEXT_STYLE),
    ...(!memberStatus && m.measure(vote, 11.5) <= freeWidth
      ? [drawText(make, vote, width - 10, 37, 11.5, RIGHT_ALIGNED)]
      : []),
    ...drawLog(n, 10, 62, width - 20, m),
    drawText(make, `last ${n.log.lastIndex} · commit ${n.commit}`, 10, 84, 11, MUTED_TEXT_STYLE),
  ]
}

/**
 * Draws the icon for per-node overrides, if the node has any.
 * @param {NodeState} n
 * @param {number} x
 * @param {number} y
 * @returns {SvgNode[]}
 */
export const drawOverridesIcon = (n, x, y) =>
  n.own
    ? [
        make(
          'g',
          { transform: `translate(${roundToTenth(x)} ${roundToTenth(y)})` },
          make('path', { d: OVERRIDES_ICON, ...OVERRIDES_ICON_STYLE }),
        ),
      ]
    : []

/**
 * @param {NodeState} n
 * @param {number} width
 * @param {number} height
 * @param {boolean} partitioned
 * @param {string} memberStatus
 */
function drawCardFrame(n, width, height, partitioned, memberStatus) {
  /** @type {Record<ReturnType<typeof displayRole>, Style>} */
  const styles = {
    leader: { stroke: termColorVar(n.term), 'stroke-width': 2 },
    candidate: { stroke: '--vote', 'stroke-width': 2, 'stroke-dasharray': '5 3' },
    follower: { stroke: '--border', 'stroke-width': 1 },
    down: { stroke: '--border-strong', 'stroke-width': 1, 'stroke-dasharray': '1 2' },
  }
  const style = styles[displayRole(n)]
  const inset = Number(style['stroke-width']) / 2
  const fill = partitioned ? '--partition' : n.up && !memberStatus ? '--panel' : '--bg'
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
 * Draws a node's role icon, inside a ring that shows its election timer if the timer is running.
 * @param {NodeState} n
 * @param {string} memberStatus
 * @param {number} x
 * @param {number} y
 * @param {number} iconScale
 * @param {number} timerFraction  The fraction of the election timeout that remains.
 */
function drawRoleWithTimer(n, memberStatus, x, y, iconScale, timerFraction) {
  return [
    make(
      'g',
      { transform: `translate(${roundToTenth(x)} ${roundToTenth(y)}) scale(${Math.round(iconScale * 100) / 100})` },
      ...(timerFraction
        ? [
            make('circle', { cx: 0, cy: 0, r: 10.5, fill: 'none', stroke: '--border', 'stroke-width': 2 }),
            make('path', { d: arcPath(timerFraction), fill: 'none', stroke: '--accent', 'stroke-width': 2.2 }),
          ]
        : []),
      drawRoleShape(nodeIconName(n, memberStatus), n.term),
    ),
  ]
}

/** @param {keyof typeof ROLE_ICONS} shape @param {number} term */
export function drawRoleShape(shape, term) {
  /** @type {Record<keyof typeof ROLE_ICONS, Style>} */
  const styles = {
    leader: { fill: termColorVar(term) },
    candidate: { fill: 'none', stroke: '--vote', 'stroke-width': 2.4 },
    follower: { fill: '--text' },
    down: { fill: 'none', stroke: '--warn', 'stroke-width': 2.6 },
    paused: { fill: 'none', stroke: '--text', 'stroke-width': 2.6 },
    outside: { fill: 'none', stroke: '--text', 'stroke-width': 1.6 },
  }
  return make('path', { d: ROLE_ICONS[shape], ...styles[shape] })
}

/**
 * Returns the SVG path of an arc that runs clockwise from the top of the timer ring.
 * @param {number} fraction  The fraction of the full circle, greater than 0 and at most 1.
 */
function arcPath(fraction) {
  const angle = Math.min(fraction, 0.999) * 2 * Math.PI
  return `M0 -10.5A10.5 10.5 0 ${fraction > 0.5 ? 1 : 0} 1 ${roundToTenth(10.5 * Math.sin(angle))} ${roundToTenth(-10.5 * Math.cos(angle))}`
}

/**
 * @param {NodeState} n
 * @param {string} text
 * @param {number} x
 * @param {number} y
 * @param {number} size
 * @param {Metrics} m
 * @param {'middle'|'end'} anchor  The point of the chip that is aligned with `x`.
 */
function drawTermChip(n, text, x, y, size, m, anchor) {
  const w = Math.ceil(m.measure(text, size, 600)) + 12
  const from = anchor === 'end' ? x - w : x - w / 2
  return [
    make('rect', { x: roundToTenth(from), y: y - 8.5, width: w, height: 17, rx: 8.5, fill: termColorVar(n.term) }),
    drawText(make, text, from + w / 2, y, size, { fill: '--on-term', 'font-weight': 600, 'text-anchor': 'middle' }),
  ]
}

/**
 * Draws the end of a node's log and its count of unflushed writes. Committed entries are solid, and uncommitted
 * entries are dashed.
 * @param {NodeState} n
 * @param {number} x
 * @param {number} y
 * @param {number} maxWidth
 * @param {Metrics} m
 */
function drawLog(n, x, y, maxWidth, m) {
  const disk = drawUnflushedWrites(n, x + maxWidth, y)
  if (n.log.lastIndex === 0)
    return m.measure('empty log', 11) + (disk.length ? 26 : 0) <= maxWidth
      ? [drawText(make, 'empty log', x, y, 11, MUTED_TEXT_STYLE), ...disk]
      : disk
  return [...fitLogCells(n, maxWidth).flatMap((cell, i) => drawLogCell(cell, x + 24 * i, y)), ...disk]
}

/**
 * Draws a disk icon with the number of unflushed writes, if there are any.
 * @param {NodeState} n
 * @param {number} right
 * @param {number} y
 * @returns {SvgNode[]}
 */
export function drawUnflushedWrites({ writes }, right, y) {
  if (!writes) return []
  const digits = 7 * String(writes).length
  const style = { fill: 'none', stroke: '--text', 'stroke-width': 1.3 }
  return [
    make(
      'g',
      { transform: `translate(${roundToTenth(right - digits - 6)} ${roundToTenth(y)})` },
      make('path', { d: DISK_ICON, ...style }),
    ),
    drawText(make, String(writes), right, y, 10.5, { fill: '--text', 'font-weight': 600, 'text-anchor': 'end' }),
  ]
}

/** @param {import('./node-cards.js').CardLogCell} cell @param {number} x @param {number} y @returns {SvgNode[]} */
export function drawLogCell({ kind, text, term, committed, unflushed }, x, y) {
  if (kind === 'more')
    return [drawText(make, text, x + 10.5, y, 10.5, { ...MUTED_TEXT_STYLE, 'text-anchor': 'middle' })]
  const solid = kind === 'entry' && committed
  const textColor = solid ? '--on-term' : termColorVar(term)
  const line = { fill: '--panel', stroke: termColorVar(term), 'stroke-width': 1.5 }
  /** @type {Style} */
  const rect = solid
    ? { x, y: y - 9.5, width: 21, height: 19, rx: 5, fill: termColorVar(term) }
    : { x: x + 0.75, y: y - 8.75, width: 19.5, height: 17.5, rx: 4.5, ...line }
  return [
    // An extra line under the cell makes a snapshot look like a stack.
    ...(kind === 'snapshot'
      ? [make('path', { d: `M${x + 3} ${y + 11.2}h15`, fill: 'none', stroke: termColorVar(term), 'stroke-width': 1.5 })]
      : []),
    make('rect', kind === 'snapshot' || solid ? rect : { ...rect, 'stroke-dasharray': '3.2 2.4' }),
    drawText(make, text, x + 10.5, y, text.length > 2 ? 9 : 10.5, {
      'text-anchor': 'middle',
      fill: textColor,
      'font-weight': 600,
    }),
    ...(unflushed
      ? [make('circle', { cx: x + 18.5, cy: y - 7, r: 2.6, fill: '--text', stroke: '--panel', 'stroke-width': 1 })]
      : []),
  ]
}

/**
 * @typedef {{text: string, index: number, term: number, committed: boolean, kind: 'entry'|'snapshot'|'more', unflushed: boolean}} CardLogCell
 *   One cell of a log. A 'more' cell stands for earlier entries that do not fit.
 */

/** The width of a log cell including the gap after it, in pixels. */
const CELL_WIDTH = 24

/**
 * @internal
 * @param {NodeState} n
 * @param {number} maxWidth
 * @returns {CardLogCell[]} the cells for as much of the end of the log as fits in `maxWidth` pixels
 */
export function fitLogCells(n, maxWidth) {
  const fit = Math.max(1, Math.floor(maxWidth / CELL_WIDTH) - Number(n.writes > 0))
  const { firstIndex, lastIndex, snapshotIndex, snapshotTerm } = n.log
  const first = lastIndex <= fit && firstIndex === 1 ? 1 : Math.max(firstIndex, lastIndex - fit + 2)
  const common = { committed: true, unflushed: false }
  /** @type {CardLogCell[]} */
  const cells = []
  if (first > firstIndex) cells.push({ ...common, text: '…', index: 0, term: 0, kind: 'more' })
  else if (snapshotIndex) {
    const text = snapshotIndex < 100 ? `≤${snapshotIndex}` : abbreviateNumber(snapshotIndex)
    cells.push({ ...common, text, index: snapshotIndex, term: snapshotTerm, kind: 'snapshot' })
  }
  for (let index = first; index <= lastIndex; index++) {
    const term = n.log.term(index)
    cells.push({
      text: abbreviateNumber(term),
      index,
      term,
      committed: index <= n.commit,
      kind: 'entry',
      unflushed: n.writes > 0 && index > n.diskLast,
    })
  }
  return cells
}

/** @param {number} number */
const abbreviateNumber = number => (number < 1000 ? String(number) : `…${String(number).slice(-2)}`)

const HEADER_HEIGHTS = { wide: 37, mid: 50, slim: 50 }

/** @param {Metrics} m @returns {number} the height of the header row including its margins, in pixels */
export const headersHeight = m => (HEADER_HEIGHTS[headerSize(headerWidth(m) / m.scale)] + 15) * m.scale

/**
 * @param {State} state @param {Metrics} m @param {number} top
 * @param {{partitioned: number[], memberStatuses: string[]}} context  The partitioned nodes, and each node's non-voter status.
 * @returns {SvgNode[]}
 */
export function drawHeaders(state, m, top, context) {
  const width = headerWidth(m)
  const headers = state.nodes.slice(1).map(n => {
    const at = `translate(${roundToTenth(m.x(n.id) - width / 2)} ${roundToTenth(top + 7 * m.scale)})${m.scale === 1 ? '' : ` scale(${m.scale})`}`
    return make('g', { transform: at }, ...drawHeader(n, width / m.scale, m, context))
  })
  const clients = m.clients.flatMap(id => {
    const style = { fill: '--client', 'text-anchor': 'middle' }
    const label = clientLabel(m, id)
    return label ? [drawText(make, label, m.x(id), top + headersHeight(m) - 22 * m.scale, 11.5 * m.scale, style)] : []
  })
  return [...clients, ...headers]
}

/**
 * @param {NodeState} n
 * @param {number} width  The header's width at scale 1, in pixels.
 * @param {Metrics} m
 * @param {Parameters<typeof drawHeaders>[3]} context
 * @returns {SvgNode[]}
 */
function drawHeader(n, width, m, { partitioned, memberStatuses }) {
  const size = headerSize(width)
  const memberStatus = memberStatuses[n.id]
  const box = drawCardFrame(n, width, HEADER_HEIGHTS[size], partitioned.includes(n.id), memberStatus)
  const name = headerName(n.id, width)
  const nameStyle = { fill: '--text', 'font-weight': 600 }
  /** @param {number} x @param {number} y */
  const shape = (x, y) =>
    make('g', { transform: `translate(${x} ${y})` }, drawRoleShape(nodeIconName(n, memberStatus), n.term))
  if (size === 'wide')
    return [
      box,
      shape(17, 18.5),
      drawText(make, name, 30, 18.5, 13, nameStyle),
      ...(width > 112 ? drawOverridesIcon(n, 40 + m.measure(name, 13, 600), 18.5) : []),
      ...drawTermChip(n, headerTerm(n, width), width - 7, 18.5, 11, m, 'end'),
    ]
  const middle = { ...nameStyle, 'text-anchor': 'middle' }
  return [
    box,
    ...(size === 'mid' ? [shape(12, 15)] : []),
    drawText(make, name, size === 'mid' ? width / 2 + 7 : width / 2, 15, 12, middle),
    ...drawTermChip(n, headerTerm(n, width), width / 2, 36, 11, m, 'middle'),
  ]
}
