/**
 * Draws the cluster view's backdrop as SVG: the ring, partition barriers, cut links, node annotations and tallies.
 *
 * @typedef {import('./cluster-scene.js').ClusterScene} ClusterScene
 * @typedef {import('./tallies.js').TallyRow} TallyRow
 * @typedef {import('./tallies.js').VoterResponse} VoterResponse
 * @typedef {import('../diagram/shape-styles.js').Style} Style
 */
/**
 * @template T
 * @typedef {import('../diagram/draw-shapes.js').ElementFactory<T>} ElementFactory
 */
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { nodeName } from '../model/names.js'
import { LINE_HEIGHT } from './ring-layout.js'

const NO_FILL = { fill: 'none' }
const CENTERED = { 'text-anchor': 'middle' }

/** @template T @param {ElementFactory<T>} make @param {ClusterScene} scene @returns {T[]} */
export function drawBackdrop(make, { ring, barriers, cuts, annotations, tallyRows: rows }) {
  const { x, y, rx, ry, scale, nodes, clients } = ring
  const line = { ...NO_FILL, stroke: '--border', 'stroke-width': 1.5 }
  /** @type {Record<string, string>} */
  const toneColors = { warn: '--warn', vote: '--vote', muted: '--muted' }
  return [
    // With three nodes or fewer, the ring outline adds nothing.
    ...(nodes.length > 3
      ? [
          make('ellipse', {
            cx: roundToTenth(x),
            cy: roundToTenth(y),
            rx: roundToTenth(rx),
            ry: roundToTenth(ry),
            ...line,
          }),
        ]
      : []),
    ...barriers.map(barrier => drawBarrier(make, barrier, scale)),
    ...cuts.map(cut => drawCutLink(make, cut, ring)),
    ...clients.map(client =>
      drawText(make, nodeName(client.id), client.x, client.y + client.r + 0.5 * LINE_HEIGHT * scale, 12 * scale, {
        ...CENTERED,
        fill: '--client',
      }),
    ),
    ...annotations.map(note =>
      drawText(make, note.text, note.x, note.y, note.font, {
        ...CENTERED,
        fill: toneColors[note.tone],
        ...(note.tone === 'warn' ? { 'font-weight': 600 } : {}),
      }),
    ),
    ...rows.map(row => drawTally(make, row, scale)),
  ]
}

/**
 * Draws a partition barrier as a thick dashed curve.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene['barriers'][number]} barrier
 * @param {number} scale
 * @returns {T}
 */
export function drawBarrier(make, { controlPoints: ends }, scale) {
  const [[ax, ay], [bx, by], [cx, cy]] = ends.map(point => point.map(roundToTenth))
  return make('path', {
    d: `M${ax} ${ay}Q${bx} ${by} ${cx} ${cy}`,
    ...{ ...NO_FILL, stroke: '--warn', 'stroke-width': 7 * scale, 'stroke-opacity': 0.75 },
    'stroke-dasharray': `${11 * scale} ${2 * scale}`,
  })
}

/**
 * Draws a cut link as a short bar across the path of its messages, just before the receiver.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {ClusterScene['cuts'][number]} cut
 * @param {ClusterScene['ring']} ring
 * @returns {T}
 */
export function drawCutLink(make, { from, to, holds }, { nodes, scale }) {
  const [a, b] = [nodes[from - 1], nodes[to - 1]]
  const distance = Math.hypot(b.x - a.x, b.y - a.y)
  const [ux, uy] = [(b.x - a.x) / distance, (b.y - a.y) / distance]
  const along = distance - b.r - 10 * scale
  const [x, y] = [a.x + ux * along, a.y + uy * along]
  const [wx, wy] = [-uy * 22 * scale, ux * 22 * scale]
  return make('path', {
    d: `M${roundToTenth(x)} ${roundToTenth(y)}l${roundToTenth(wx)} ${roundToTenth(wy)}`,
    stroke: '--warn',
    'stroke-width': 4 * scale,
    ...(holds ? { 'stroke-dasharray': '4 3' } : { 'stroke-linecap': 'round' }),
  })
}

/**
 * SVG paths of the icons that show each voter's response in a tally, centered on the origin.
 * @type {Record<VoterResponse, string>}
 */
const VOTER_ICONS = {
  yes: 'M-4 .5l2.8 3L4.2 -3.2',
  yesInFlight: 'M-4 0h7.5m-3 -3.2l3.2 3.2l-3.2 3.2',
  pending: '',
  noInFlight: 'M-4 0h7.5m-3 -3.2l3.2 3.2l-3.2 3.2',
  no: 'M-3.2 -3.2l6.4 6.4m0 -6.4l-6.4 6.4',
}

/** @param {VoterResponse} state @param {string} color @returns {Style} */
function voterIndicatorStyle(state, color) {
  switch (state) {
    case 'yes':
      return { fill: color, stroke: color }
    case 'pending':
      return { ...NO_FILL, stroke: '--border-strong', 'stroke-dasharray': '1.5 3' }
    case 'yesInFlight':
      return { ...NO_FILL, stroke: color, 'stroke-dasharray': '4 2.5' }
    case 'noInFlight':
      return { ...NO_FILL, stroke: '--warn', 'stroke-dasharray': '4 2.5' }
    default:
      return { ...NO_FILL, stroke: '--warn' }
  }
}

/**
 * Draws a pip, which is a small circle that shows one voter's response.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {VoterResponse} state
 * @param {string} color
 * @param {number} x
 * @param {number} y
 * @param {number} r
 * @returns {T[]}
 */
export function drawVoterIndicator(make, state, color, x, y, r) {
  const iconColor = state === 'yes' ? '--panel' : state === 'yesInFlight' ? color : '--warn'
  return [
    make('circle', { cx: x, cy: y, r: roundToTenth(r), 'stroke-width': 1.8, ...voterIndicatorStyle(state, color) }),
    make('path', {
      d: VOTER_ICONS[state],
      transform: `translate(${x} ${y}) scale(${(r / 9.5).toFixed(2)})`,
      ...{ ...NO_FILL, stroke: iconColor, 'stroke-width': 2, 'stroke-linecap': 'round', 'stroke-linejoin': 'round' },
    }),
  ]
}

/**
 * Draws a tally of votes or acknowledgments: a title, one small circle per voter, and a vertical line at the
 * majority threshold.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {TallyRow} row
 * @param {number} scale
 * @returns {T}
 */
function drawTally(make, { tally, x, y, titleLines, firstPipX, gap, r }, scale) {
  const color = `--${tally.family}`
  const line = roundToTenth(firstPipX + (tally.needed - 0.5) * gap)
  const titles = titleLines.map((title, i) => {
    const [at, size] = [titleLines.length > 1 ? y + (i ? 12 : -5) * scale : y, (i ? 11.5 : 12.5) * scale]
    return drawText(make, title, x, at, size, i ? { fill: '--muted' } : { fill: '--text', 'font-weight': 600 })
  })
  const pips = tally.pips.flatMap(({ id, state }, i) => {
    const at = roundToTenth(firstPipX + i * gap)
    const label = gap > 24 * scale ? nodeName(id) : String(id)
    return [
      ...drawVoterIndicator(make, state, color, at, y, r),
      drawText(make, label, at, y + r + 9 * scale, 11.5 * scale, { ...CENTERED, fill: '--muted' }),
    ]
  })
  return make(
    'g',
    { class: 'tally' },
    ...titles,
    ...pips,
    make('path', {
      d: `M${line} ${roundToTenth(y - 14 * scale)}V${roundToTenth(y + 13 * scale)}`,
      stroke: '--text',
      'stroke-width': 2.4,
    }),
  )
}
