// Draws the legend's symbols with the same functions that draw the cluster view and the diagram, so that they always
// match.

import { h } from './vdom.js'
import { drawCut, drawPip, drawWall } from '../cluster/draw-backdrop.js'
import { drawBadge, drawClient, drawClock, drawSign, rim } from '../cluster/draw-nodes.js'
import { drawPill } from '../cluster/draw-pills.js'
import { facesOf } from '../cluster/pills.js'
import { drawPile } from '../diagram/draw-scene.js'
import { drawArrow, drawMark, drawPlate } from '../diagram/draw-shapes.js'
import { MARKS, NOT_ON_DISK } from '../diagram/log-signs.js'
import { metrics } from '../diagram/metrics.js'
import { DISK, OWN, signOf } from '../diagram/node-header.js'
import { tagStyle, termStyle, wallStyle } from '../diagram/shape-styles.js'
import { drawHandle } from '../export/picture-pending.js'
import { newState } from '../model/state.js'
import { CANDIDATE, FREE, HELD, LEADER } from '../model/types.js'
import { messageLabels } from '../model/format.js'

/** @typedef {import('./vdom.js').VNode} VNode */
/** @typedef {import('../cluster/meanings.js').Sign} Sign */
/** @typedef {import('../cluster/meanings.js').Tag} Tag */
/** @typedef {import('../model/types.js').Message} Message */
/** @typedef {import('../diagram/metrics.js').Measure} Measure */

/**
 * Creates an SVG element as a virtual DOM node, converting "--name" attribute values to CSS variables.
 * @type {import('../diagram/draw-shapes.js').Make<VNode>}
 */
const make = (name, attributes = {}, ...children) =>
  h(
    name,
    Object.fromEntries(
      Object.entries(attributes).map(([key, value]) => [key, `${value}`.startsWith('--') ? `var(${value})` : value]),
    ),
    ...children,
  )

/** @param {...VNode} shapes  The shapes to draw, centered on the origin. */
const picture = (...shapes) => h('svg', { class: 'sign', viewBox: '-42 -22 84 44', 'aria-hidden': 'true' }, shapes)

const NODE_RADIUS = 16
const TERM = 1

/**
 * Draws a node with its role symbol and no name.
 * @param {Partial<import('../model/types.js').NodeState>} [state]
 * @param {string} [standing]
 * @param {...VNode} more
 */
function drawNode(state, standing = '', ...more) {
  const n = { ...newState(1).nodes[1], up: 1, term: TERM, ...state }
  const disc = make('circle', { r: NODE_RADIUS, fill: n.up ? '--panel' : '--bg', ...rim(n, standing, 0.6) })
  return picture(disc, drawSign(make, n, signOf(n, standing), 0, 1.2), ...more)
}

/** @param {boolean} leads */
const drawTimer = leads =>
  drawClock(make, { full: 300, drawn: 240, least: leads ? 0 : 150, due: 200, leads }, NODE_RADIUS, 0)

/** The highlight ring around a node that is involved in the selected event. */
const glow = make('circle', { r: NODE_RADIUS + 3, fill: 'none', stroke: '--glow', 'stroke-width': 4 })

/** @param {Message} m @param {number} hold @param {Measure} measure */
function drawMessage(m, hold, measure) {
  const label = messageLabels(m).find(({ more, word }) => !more && word.length < 9)
  const waiting = /** @type {import('../model/pending.js').PendingMessage[]} */ ([{ m, hold }])
  /** @type {import('../cluster/flights.js').Flight} */
  const flight = { waiting, place: 'door', sent: 0, due: 0, labels: label ? [label] : [] }
  const [face] = facesOf(flight, 0.88, measure)
  return picture(
    ...drawPill(make, {
      flight,
      face,
      x: 0,
      y: 0,
      way: [1, 0],
      from: [0, 0],
      to: [0, 0],
      shift: { face: 0, beside: 0, slide: 0 },
    }),
  )
}

/** @type {Record<'ask'|'grant'|'append'|'client', Message>} */
const MESSAGES = {
  ask: { id: 1, y: 'rv', f: 1, o: 2, t: TERM },
  grant: { id: 1, y: 'rvr', f: 2, o: 1, t: TERM, ok: 1 },
  append: { id: 1, y: 'ae', f: 1, o: 2, t: TERM },
  client: { id: 1, y: 'cq', f: 16, o: 1, x: 'get x' },
}

/**
 * @param {string} className  The CSS classes of the cell in the log grid.
 * @param {string} term
 * @param {string} text
 * @param {...VNode} marks
 */
const logCellSymbol = (className, term, text, ...marks) =>
  h(
    'span',
    { class: `sign-cell ${className} t1`, 'aria-hidden': 'true' },
    h('span', { class: 'lg-box' }, term && h('b', null, term), h('span', null, text)),
    marks,
  )

/** @param {keyof typeof MARKS} sign */
const logMarkSymbol = sign => h('span', { class: 'sign-mark t1', 'aria-hidden': 'true' }, MARKS[sign].join(' '))

/** @param {Measure} measure @returns {Record<Sign, VNode>} */
export function drawLegendSymbols(measure) {
  const m = { ...metrics({ width: 700, nodes: 2, measure }), small: 11.5, handle: 12 }
  /** @param {string} text @param {ReturnType<typeof tagStyle>} style */
  const plate = (text, style) => {
    const w = measure(text, m.small, 600) + 14
    return picture(...drawPlate(make, { x: -w / 2, y: 0, w, text }, m, style))
  }
  /**
   * @param {import('../cluster/meanings.js').Arrow['family']} family
   * @param {import('../cluster/meanings.js').Arrow['stroke']} [stroke]
   */
  const arrow = (family, stroke = 'sent') =>
    picture(
      ...drawArrow(
        make,
        { id: 0, y: 0, d: 'M-30 0H24', family, stroke, lit: false, waits: false, says: '', head: [30, 0, 1] },
        false,
      ),
    )
  /** @param {import('../cluster/meanings.js').Mark} shape */
  const sign = shape => picture(drawMark(make, { shape, x: 0, y: 0, lit: false }))
  /** @param {import('../cluster/tallies.js').Form} form */
  const pip = form => picture(...drawPip(make, form, '--vote', 0, 0, 10))
  const waiting = /** @type {import('../model/pending.js').PendingMessage} */ ({
    m: MESSAGES.ask,
    hold: FREE,
    deliverable: true,
  })
  /** @type {[number, number][]} */
  const arc = [
    [-30, 4],
    [0, -24],
    [30, 4],
  ]
  const [left, right] = [-24, 26].map((x, i) => ({ id: i + 1, x, y: 0, r: 7 }))
  const ends = [left, right].map(({ x, r }) =>
    make('circle', { cx: x, r, fill: '--panel', stroke: '--edge', 'stroke-width': 1.5 }),
  )
  return {
    leader: drawNode({ role: LEADER }),
    candidate: drawNode({ role: CANDIDATE }),
    follower: drawNode(),
    down: drawNode({ up: 0 }),
    paused: drawNode({ paused: 1 }),
    outside: drawNode({}, 'new node'),
    client: picture(...drawClient(make, NODE_RADIUS)),
    term: plate('t1', termStyle(TERM)),
    timer: drawNode({}, '', ...drawTimer(false)),
    heartbeat: drawNode({ role: LEADER }, '', ...drawTimer(true)),
    own: drawNode({}, '', drawBadge(make, OWN, NODE_RADIUS, -1, 0.8, '--accent')),
    disk: drawNode({}, '', drawBadge(make, DISK, NODE_RADIUS, 1, 0.8, '--ink')),
    about: drawNode({}, '', glow),

    'asks vote': drawMessage(MESSAGES.ask, FREE, measure),
    'asks append': drawMessage(MESSAGES.append, FREE, measure),
    'asks client': drawMessage(MESSAGES.client, FREE, measure),
    reply: drawMessage(MESSAGES.grant, FREE, measure),
    'head vote': arrow('vote'),
    'head append': arrow('append'),
    'head client': arrow('client'),
    copy: arrow('vote', 'copy'),
    held: drawMessage(MESSAGES.ask, HELD, measure),
    handle: picture(drawHandle(make, { waiting, x: 0, y: 0, hint: false }, m)),

    wall: picture(
      drawWall(make, { nodes: [], line: [], ends: [arc[0], arc[1], arc[2]] }, 0.8),
      make('circle', { cy: 12, r: 7, fill: '--panel', stroke: '--edge', 'stroke-width': 1.5 }),
    ),
    cut: picture(
      ...ends,
      make('path', { d: 'M-14 7H6', stroke: '--vote', 'stroke-width': 1.5, 'stroke-dasharray': '1.5 4' }),
      drawCut(make, { from: 1, to: 2, holds: false }, /** @type {any} */ ({ nodes: [left, right], scale: 0.7 })),
    ),
    band: picture(
      make('rect', { x: -13, y: -18, width: 26, height: 36, ...wallStyle(true) }),
      make('path', { d: 'M0 -18V18', stroke: '--edge', 'stroke-width': 2 }),
    ),

    'vote yes': pip('yes'),
    'vote comes': pip('comes'),
    'vote waits': pip('waits'),
    'vote declines': pip('declines'),
    'vote no': pip('no'),
    majority: picture(
      ...drawPip(make, 'yes', '--vote', -23, 0, 8),
      ...drawPip(make, 'comes', '--vote', -3, 0, 8),
      make('path', { d: 'M8 -14V14', stroke: '--ink', 'stroke-width': 2.4 }),
      ...drawPip(make, 'waits', '--vote', 19, 0, 8),
    ),

    committed: logCellSymbol('lg-entry', '1', 'x=1'),
    open: logCellSymbol('lg-entry lg-open', '1', 'x=1'),
    snapshot: logCellSymbol('lg-snapshot', '', '3/t1'),
    unsaved: logCellSymbol('lg-entry lg-open', '1', NOT_ON_DISK),
    match: logMarkSymbol('match'),
    next: logMarkSymbol('next'),
    changed: logCellSymbol('lg-entry lg-open lg-changed', '1', 'x=1'),
    decided: logCellSymbol('lg-entry lg-decided', '1', 'x=1'),
    gone: logCellSymbol('lg-gone', '1', 'x=1'),

    fold: picture(...drawPile(make, { open: false, text: '9 …', x: -28, y: 0, w: 56 }, m)),
    'mark cross': sign('cross'),
    'mark down': sign('down'),
    'mark pause': sign('pause'),
    'mark departs': sign('departs'),
    'tag term': plate('term 1', tagStyle('term', TERM)),
    'tag candidate': plate('votes 2', tagStyle('candidate', TERM)),
    'tag commit': plate('commit', tagStyle('commit', TERM)),
    'tag warn': plate('rejects', tagStyle('warn', TERM)),
    'tag edit': plate('edit', tagStyle('edit', TERM)),
    'tag doubt': plate('warning', tagStyle('doubt', TERM)),
    'tag bad': plate('broken', tagStyle('bad', TERM)),
  }
}
