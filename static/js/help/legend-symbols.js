// Draws the legend's symbols with the same functions that draw the cluster view and the diagram, so that they always
// match.

import { h } from '../components/vdom.js'
import { drawAnnotation, drawCutLink, drawBarrier } from '../cluster/draw-backdrop.js'
import { outlineStyle } from '../cluster/draw-quorums.js'
import { drawVoterIndicator } from '../cluster/draw-voters.js'
import { drawBadge, drawClient, drawTimerRing, drawRoleIcon, nodeOutlineStyle } from '../cluster/draw-nodes.js'
import { drawMatchLine, drawNextTriangle } from '../cluster/draw-progress.js'
import { drawPill } from '../cluster/draw-pills.js'
import { buildPillLabels } from '../cluster/pill-labels.js'
import {
  drawArrow,
  drawFold,
  drawHandle,
  drawLifeline,
  drawMark,
  drawPartition,
  drawPill as drawTag,
} from '../diagram/draw-shapes.js'
import { UNFLUSHED_SYMBOL } from '../diagram/symbols.js'
import { computeMetrics } from '../diagram/metrics.js'
import { DISK_ICON, OVERRIDES_ICON, nodeIconName } from '../diagram/node-header.js'
import { tagStyle, termStyle } from '../diagram/shape-styles.js'
import { STATE_PARTS } from '../model/journal/reported-state.js'
import { newState } from '../model/journal/state.js'
import { CANDIDATE, FREE, HELD, LEADER } from '../model/journal/types.js'
import { messageLabels } from '../model/text/format.js'

/** @import { Annotation } from '../cluster/annotations.js' */
/** @import { Flight } from '../cluster/flights.js' */
/** @import { LegendSymbol } from '../cluster/legend-text.js' */
/** @import { VoterResponse } from '../cluster/tallies.js' */
/** @import { VNode } from '../components/vdom.js' */
/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/** @import { Metrics, TextMeasurer } from '../diagram/metrics.js' */
/** @import { Arrow, PlacedMark } from '../diagram/scene.js' */
/** @import { NodeState } from '../model/journal/types.js' */
/** @import { PendingMessage } from '../model/messages/pending.js' */
/** @import { Message } from '../model/schema/schema.js' */

/**
 * Creates an SVG element as a virtual DOM node, converting "--name" attribute values to CSS variables.
 * @type {ElementFactory<VNode>}
 */
const createSvgNode = (name, attributes = {}, ...children) =>
  h(
    name,
    Object.fromEntries(
      Object.entries(attributes).map(([key, value]) => [key, `${value}`.startsWith('--') ? `var(${value})` : value]),
    ),
    ...children,
  )

/** @param {...VNode} shapes  The shapes to draw, centered on the origin. */
const renderSymbolSvg = (...shapes) =>
  h('svg', { class: 'legend-symbol', viewBox: '-42 -22 84 44', 'aria-hidden': 'true' }, shapes)

const NODE_RADIUS = 16
const SAMPLE_TERM = 1
/** @type {Annotation} */
const SAMPLE_VALUE = { text: 'x = 2', tone: 'text', x: 0, y: 0, width: 44, height: 20, font: 12.5 }

/**
 * Draws a node with its role symbol and no name.
 * @param {Partial<NodeState>} [state]
 * @param {string} [memberStatus]
 * @param {...VNode} more
 */
function drawNode(state, memberStatus = '', ...more) {
  const n = { ...newState(1).nodes[1], up: 1, term: SAMPLE_TERM, ...state }
  const disc = createSvgNode('circle', {
    r: NODE_RADIUS,
    fill: n.up ? '--panel' : '--bg',
    ...nodeOutlineStyle(n, memberStatus, 0.6),
  })
  return renderSymbolSvg(disc, drawRoleIcon(createSvgNode, n, nodeIconName(n, memberStatus), 0, 1.2), ...more)
}

/** The highlight ring around a node that is involved in the selected event. */
const highlightRing = createSvgNode('circle', {
  r: NODE_RADIUS + 3,
  fill: 'none',
  stroke: '--highlight',
  'stroke-width': 4,
})

/**
 * @param {Message} message
 * @param {number} hold
 * @param {TextMeasurer} measure
 */
function drawMessage(message, hold, measure) {
  const waiting = /** @type {PendingMessage[]} */ ([{ message, hold }])
  const labels = messageLabels(message)
  /** @type {Flight} */
  const flight = { messages: waiting, location: 'atReceiver', sent: 0, due: 0, labels, key: '', isBundle: false }
  const all = buildPillLabels(flight, 0.82, measure, [])
  const label = all.findLast(({ hasIcon }) => hasIcon) ?? all[all.length - 1]
  return renderSymbolSvg(...drawPill(createSvgNode, { flight, label }))
}

/** @type {Record<'ask'|'grant'|'append'|'entries'|'reject'|'client'|'response', Message>} */
const SAMPLE_MESSAGES = {
  ask: { id: 1, type: 'RequestVote', from: 1, to: 2, term: SAMPLE_TERM },
  grant: { id: 1, type: 'RequestVoteReply', from: 2, to: 1, term: SAMPLE_TERM, ok: 1 },
  append: { id: 1, type: 'AppendEntries', from: 1, to: 2, term: SAMPLE_TERM },
  entries: {
    id: 1,
    type: 'AppendEntries',
    from: 1,
    to: 2,
    term: SAMPLE_TERM,
    prevLogIndex: 3,
    entries: [{ term: SAMPLE_TERM }],
  },
  reject: { id: 1, type: 'AppendEntriesReply', from: 2, to: 1, term: SAMPLE_TERM },
  response: { id: 1, type: 'ClientReply', from: 1, to: 16, status: 'result', text: 'x = 2' },
  client: { id: 1, type: 'ClientRequest', from: 16, to: 1, text: 'get x' },
}

/**
 * @param {string} className  The CSS classes of the cell in the log grid.
 * @param {string} term
 * @param {string} text
 */
const logCellSymbol = (className, term, text) =>
  h(
    'span',
    { class: `legend-cell ${className} t1`, 'aria-hidden': 'true' },
    h('span', { class: 'log-box' }, term && h('b', null, term), h('span', null, text)),
  )

const ORIGIN = { x: 0, y: 0 }
/** The vertical extent of a symbol from the diagram. */
const SPAN = { from: -18, to: 18 }

/**
 * @param {string} text
 * @param {ReturnType<typeof tagStyle>} style
 * @param {Metrics} metrics
 */
function chipSymbol(text, style, metrics) {
  const width = metrics.measure(text, metrics.markFontSize, 600) + 14
  return renderSymbolSvg(...drawTag(createSvgNode, { ...ORIGIN, width, height: 18, text }, metrics, style))
}

/**
 * @param {Arrow['family']} family
 * @param {Partial<Arrow>} [more]
 */
function arrowSymbol(family, more) {
  const points = [
    { x: -30, y: -8 },
    { x: 30, y: 8 },
  ]
  /** @type {Arrow} */
  const sample = { id: 0, points, family, stroke: 'sent', status: 'received', ...more }
  return renderSymbolSvg(drawArrow(createSvgNode, sample, { top: SPAN.from, bottom: SPAN.to }, 1))
}

/**
 * Draws the symbols for nodes and clients.
 * @param {Metrics} metrics
 */
function drawNodeSymbols(metrics) {
  const drawFollowerWith = (/** @type {VNode[]} */ ...shapes) => drawNode({}, '', ...shapes)
  const now = 0
  const timerRing = drawTimerRing(createSvgNode, { ringDuration: 300, timeout: 240, due: 200 }, NODE_RADIUS, now)

  const leftSide = -1
  const rightSide = 1
  const badgeScale = 0.8
  const overridesBadge = drawBadge(createSvgNode, OVERRIDES_ICON, NODE_RADIUS, leftSide, badgeScale, '--accent')
  const diskBadge = drawBadge(createSvgNode, DISK_ICON, NODE_RADIUS, rightSide, badgeScale, '--text')

  const header = { x: -34, y: -13, width: 68, height: 26, rx: 7, fill: '--panel', stroke: '--border-strong' }
  const timerBar = { x: -28, y: 8, width: 36, height: 3, rx: 1.5, fill: '--accent' }

  return {
    leader: drawNode({ role: LEADER }),
    candidate: drawNode({ role: CANDIDATE }),
    follower: drawNode(),
    down: drawNode({ up: 0 }),
    paused: drawNode({ paused: 1 }),
    outside: drawNode({}, 'new node'),
    unknown: drawNode({ unknown: STATE_PARTS.role }),
    client: renderSymbolSvg(...drawClient(createSvgNode, NODE_RADIUS)),
    term: chipSymbol('t1', termStyle(SAMPLE_TERM), metrics),
    timer: drawFollowerWith(...timerRing),
    value: renderSymbolSvg(...drawAnnotation(createSvgNode, SAMPLE_VALUE)),
    overrides: drawFollowerWith(overridesBadge),
    disk: drawFollowerWith(diskBadge),
    highlight: drawFollowerWith(highlightRing),
    'timer bar': renderSymbolSvg(createSvgNode('rect', header), createSvgNode('rect', timerBar)),
  }
}

/**
 * Draws the symbols for messages.
 * @param {Metrics} metrics
 */
function drawMessageSymbols(metrics) {
  const { measure } = metrics
  const waiting = /** @type {PendingMessage} */ ({
    message: SAMPLE_MESSAGES.ask,
    hold: FREE,
    deliverable: true,
  })
  const handle = {
    message: waiting,
    ...ORIGIN,
    width: 60,
    height: 28,
    text: 'N-1',
    entries: '',
    entriesWidth: 0,
    term: 0,
    hint: false,
  }

  return {
    'request vote': drawMessage(SAMPLE_MESSAGES.ask, FREE, measure),
    'request append': drawMessage(SAMPLE_MESSAGES.append, FREE, measure),
    'request client': drawMessage(SAMPLE_MESSAGES.client, FREE, measure),
    entries: drawMessage(SAMPLE_MESSAGES.entries, FREE, measure),
    reply: drawMessage(SAMPLE_MESSAGES.response, FREE, measure),
    success: drawMessage(SAMPLE_MESSAGES.grant, FREE, measure),
    rejected: drawMessage(SAMPLE_MESSAGES.reject, FREE, measure),
    'arrowhead vote': arrowSymbol('vote'),
    'arrowhead append': arrowSymbol('append'),
    'arrowhead client': arrowSymbol('client'),
    copy: arrowSymbol('vote', { stroke: 'copy' }),
    delayed: arrowSymbol('append', { isDelayed: true }),
    held: drawMessage(SAMPLE_MESSAGES.ask, HELD, measure),
    handle: renderSymbolSvg(...drawHandle(createSvgNode, handle, metrics, true)),
  }
}

/** Draws the symbols for partitions and cut links. */
function drawNetworkSymbols() {
  const radius = 7
  const nodeStyle = { r: radius, fill: '--panel', stroke: '--border-strong', 'stroke-width': 1.5 }

  // A partition is a horizontal barrier above one node.
  const halfWidth = 36
  const barrierY = -4
  const barrierScale = 0.8
  /** @type {[number, number][]} */
  const line = [
    [-halfWidth, barrierY],
    [halfWidth, barrierY],
  ]
  const barrier = drawBarrier(createSvgNode, line, barrierScale)
  const isolatedNode = createSvgNode('circle', { cy: 12, ...nodeStyle })

  // A cut link joins the two nodes of a minimal ring.
  const nodes = [
    { id: 1, x: -24, y: 0, radius },
    { id: 2, x: 26, y: 0, radius },
  ]
  const ends = nodes.map(({ x }) => createSvgNode('circle', { cx: x, ...nodeStyle }))
  const link = drawCutLink(createSvgNode, { from: 1, to: 2, holds: false }, /** @type {any} */ ({ nodes, scale: 0.7 }))

  // A band covers the middle one of three lanes, so that it has both of its edges.
  const middle = 2
  const laneGap = 36
  const lanes = { nodes: 3, x: (/** @type {number} */ id) => laneGap * (id - middle) }
  const band = drawPartition(createSvgNode, { first: middle, last: middle, holds: false, ...SPAN }, lanes)

  return {
    partition: renderSymbolSvg(barrier, isolatedNode),
    cut: renderSymbolSvg(...ends, link),
    band: renderSymbolSvg(...band),
  }
}

/** Draws the symbols for quorums and votes. */
function drawQuorumSymbols() {
  /** @param {'majority'|'minority'} verdict */
  const outlineSymbol = verdict =>
    renderSymbolSvg(
      createSvgNode('rect', { x: -26, y: -12, width: 52, height: 24, rx: 12, ...outlineStyle(verdict, '--vote', 1) }),
    )
  /** @type {(state: VoterResponse, circle: {x: number, radius: number}) => VNode[]} */
  const drawVoter = (state, { x, radius }) => drawVoterIndicator(createSvgNode, state, '--vote', x, 0, radius)
  /** @param {VoterResponse} state */
  const voterSymbol = state => renderSymbolSvg(...drawVoter(state, { x: 0, radius: 10 }))

  return {
    quorum: outlineSymbol('majority'),
    minority: outlineSymbol('minority'),
    'in both': renderSymbolSvg(
      createSvgNode('circle', { r: 11, fill: '--panel', stroke: '--highlight', 'stroke-width': 4 }),
    ),
    'vote yes': voterSymbol('yes'),
    'vote yesInFlight': voterSymbol('yesInFlight'),
    'vote pending': voterSymbol('pending'),
    'vote noInFlight': voterSymbol('noInFlight'),
    'vote no': voterSymbol('no'),
    majority: renderSymbolSvg(
      ...drawVoter('yes', { x: -23, radius: 8 }),
      ...drawVoter('yesInFlight', { x: -3, radius: 8 }),
      createSvgNode('path', { d: 'M8 -14V14', stroke: '--text', 'stroke-width': 2.4 }),
      ...drawVoter('pending', { x: 19, radius: 8 }),
    ),
  }
}

/** Draws the symbols for the log grid. */
function drawLogSymbols() {
  return {
    committed: logCellSymbol('log-entry', 't1', 'x=1'),
    unaware: logCellSymbol('log-entry log-unaware', 't1', 'x=1'),
    match: renderSymbolSvg(...drawMatchLine(createSvgNode, -20, 20, 0)),
    next: renderSymbolSvg(drawNextTriangle(createSvgNode, 0, -3)),
    uncommitted: logCellSymbol('log-entry log-uncommitted', 't1', 'x=1'),
    snapshot: logCellSymbol('log-snapshot', '', '3/t1'),
    unflushed: logCellSymbol('log-entry log-uncommitted', 't1', UNFLUSHED_SYMBOL),
    changed: logCellSymbol('log-entry log-uncommitted log-changed', 't1', 'x=1'),
    decided: logCellSymbol('log-entry log-decisive', 't1', 'x=1'),
    gone: logCellSymbol('log-removed', 't1', 'x=1'),
  }
}

/**
 * Draws the symbols for lifelines, folds, marks and tags.
 * @param {Metrics} metrics
 */
function drawDiagramSymbols(metrics) {
  /**
   * @param {PlacedMark['shape']} shape
   * @param {Partial<PlacedMark>} [more]
   */
  const markSymbol = (shape, more) =>
    renderSymbolSvg(drawMark(createSvgNode, { shape, ...ORIGIN, width: 12, height: 12, ...more }, metrics))
  const fold = { open: false, text: '9 …', ...ORIGIN, width: 56, height: 22 }

  const roles = /** @type {const} */ (['follower', 'candidate', 'leader', 'down'])
  const firstLaneX = -30
  const laneGap = 20
  const lifelines = roles.flatMap((role, i) => {
    const segment = { role, term: SAMPLE_TERM, isPaused: false, ...SPAN }
    return drawLifeline(createSvgNode, segment, firstLaneX + i * laneGap, metrics.scale)
  })

  return {
    lifeline: renderSymbolSvg(...lifelines),
    fold: renderSymbolSvg(...drawFold(createSvgNode, { ...fold, isTick: false }, metrics)),
    tick: renderSymbolSvg(...drawFold(createSvgNode, { ...fold, isTick: true }, metrics)),
    'mark cross': markSymbol('cross'),
    'mark pause': markSymbol('pause'),
    'mark deviation': markSymbol('deviation'),
    'tag vote': chipSymbol('Votes', tagStyle('vote', SAMPLE_TERM), metrics),
    'tag entry': chipSymbol('Stores #2', tagStyle('entry', SAMPLE_TERM), metrics),
    'tag commit': chipSymbol('Commits', tagStyle('commit', SAMPLE_TERM), metrics),
    'tag value': chipSymbol('x = 2', tagStyle('value', SAMPLE_TERM), metrics),
    'tag reject': chipSymbol('Rejects', tagStyle('reject', SAMPLE_TERM), metrics),
    'tag warn': chipSymbol('Crashes', tagStyle('warn', SAMPLE_TERM), metrics),
    'tag edit': chipSymbol('Edited', tagStyle('edit', SAMPLE_TERM), metrics),
    violation: markSymbol('dot', { hasViolation: true }),
  }
}

/**
 * Draws every symbol of the legend.
 * @param {TextMeasurer} measure
 * @returns {Record<LegendSymbol, VNode>}
 */
export function drawLegendSymbols(measure) {
  const metrics = computeMetrics({ width: 700, nodes: 2, measure })
  return {
    ...drawNodeSymbols(metrics),
    ...drawMessageSymbols(metrics),
    ...drawNetworkSymbols(),
    ...drawQuorumSymbols(),
    ...drawLogSymbols(),
    ...drawDiagramSymbols(metrics),
  }
}
