/**
 * Draws the cluster in an exported image: the ring with its quorum outlines on the left, and the log grid on the right.
 * The layout and the ring's shapes come from the modules that the page uses.
 */
import { layoutCluster } from '../cluster/cluster-scene.js'
import { drawBackdrop } from '../cluster/draw-backdrop.js'
import { listComparedCells, measureVerdictColumn } from '../cluster/draw-comparison.js'
import { drawClient, drawNode, drawRoleIcon } from '../cluster/draw-nodes.js'
import { drawArrows, drawPill } from '../cluster/draw-pills.js'
import { drawQuorumChips } from '../cluster/draw-quorums.js'
import { drawMatchLine, drawNextTriangle } from '../cluster/draw-progress.js'
import { buildCommitView } from '../cluster/log-cell.js'
import { listTableKey } from '../cluster/log-key.js'
import { listProgress } from '../cluster/log-progress.js'
import { TEXT_FONT_SCALE, fitLogTable } from '../cluster/log-layout.js'
import { placePills } from '../cluster/pill-layout.js'
import { layoutRing } from '../cluster/ring-layout.js'
import { drawText, roundToTenth } from '../diagram/draw-shapes.js'
import { nodeIconName } from '../diagram/node-header.js'
import { termColorVar } from '../diagram/shape-styles.js'
import { truncateText } from '../diagram/text-fit.js'
import { findLatestComparison } from '../model/messages/comparison-choice.js'
import { isHidden } from '../model/teaching/hidden.js'
import { indexName, nodeName, termName } from '../model/text/names.js'
import { drawComparisonBelowLogs, measureComparison, outlineComparedCell } from './comparison-picture.js'
import { element as make } from './markup.js'
import { drawLogKey } from './draw-log-key.js'
import { drawViolationMarks } from './draw-violation-marks.js'

/** @import { ClusterScene } from '../cluster/cluster-scene.js' */
/** @import { Point } from '../cluster/curves.js' */
/** @import { GridCell } from '../cluster/log-layout.js' */
/** @import { Metrics } from '../diagram/metrics.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { SvgNode } from './markup.js' */

/** The font size of the log grid, and the margin around it, in pixels at scale 1. */
const [FONT_SIZE, MARGIN] = [12, 14]
/** The height of the rows above the logs, in pixels at scale 1. */
export const HEADING_HEIGHT = 46

/** Explains the dashed entries of a picture that leaves out the commits that no node knows of. */
const CONCEALED_NOTE = 'Dashed: not known to be committed'

const CELL_FONT_SIZE = roundToTenth(TEXT_FONT_SCALE * FONT_SIZE)
const CENTERED = { 'text-anchor': 'middle' }
const BOLD = { fill: '--text', 'font-weight': 600 }

/** @param {number} x @param {number} y @param {SvgNode[]} parts */
const translate = (x, y, parts) =>
  make('g', { transform: `translate(${roundToTenth(x)} ${roundToTenth(y)})` }, ...parts)

export class ClusterPicture {
  #journal
  #config
  #violations
  #conceals
  #metrics
  #seq
  #ringWidth
  #rowHeight
  #logsHeight
  #height

  /** @param {Journal} journal @param {import('./picture.js').PictureOptions} options @param {Metrics} m @param {number} seq  The event to show. */
  constructor(journal, { config, violations, conceals }, m, seq) {
    this.#journal = journal
    this.#config = config
    this.#violations = violations
    this.#conceals = conceals
    this.#metrics = m
    this.#seq = seq
    const { nodes } = journal
    this.#ringWidth = Math.round(Math.min(Math.max(250, (0.48 * m.width) / m.scale), 520))
    this.#rowHeight = nodes > 5 ? 27 : 36
    this.#logsHeight = HEADING_HEIGHT + nodes * this.#rowHeight + measureComparison(findLatestComparison(journal, seq))
    this.#height = Math.max(Math.min(this.#ringWidth + 60, nodes > 5 ? 420 : 350), this.#logsHeight + 2 * MARGIN)
  }

  /** The height of the picture, in pixels. */
  get height() {
    return this.#height * this.#metrics.scale
  }

  /** Draws the cluster with its upper edge at `top`. @param {number} top */
  draw(top) {
    const seq = this.#seq
    const { width, scale, measure } = this.#metrics
    const journal = this.#journal
    const nodes = journal.at(seq).nodes.length - 1
    const clients = this.#config?.clients?.count ?? 1
    const ring = layoutRing({ width: this.#ringWidth, height: this.#height, nodes, clients, hasQuorums: true })
    const model = { journal, cursor: seq, config: this.#config, violations: this.#violations, show: ['quorums'] }
    const scene = layoutCluster({ ...model, conceals: this.#conceals }, ring, measure)
    const sideWidth = width / scale - ring.width - 2 * MARGIN
    return make(
      'g',
      { transform: `translate(0 ${roundToTenth(top)}) scale(${scale})` },
      ...drawRing(scene),
      make('path', { d: `M0 0.5H${roundToTenth(width / scale)}`, fill: 'none', stroke: '--border' }),
      translate(
        ring.width + MARGIN,
        (this.#height - this.#logsHeight) / 2,
        drawLogs(journal, scene, sideWidth, this.#rowHeight, { conceals: this.#conceals }),
      ),
    )
  }
}

/** @param {ClusterScene} scene @returns {SvgNode[]} */
export function drawRing(scene) {
  const { ring, state, clients, timers, memberStatuses } = scene
  const now = state.t
  const { pills } = placePills(scene, { now, reducedMotion: true, before: [] })
  const barriers = scene.barriers.map(({ nodes, line, area }) => ({
    nodes,
    line: clipToRing(line, ring, false),
    area: clipToRing(area, ring, true),
  }))
  return [
    ...drawBackdrop(make, { ...scene, barriers }),
    ...pills.flatMap(pill => drawArrows(make, pill, ring.scale)),
    ...ring.nodes.map(({ id, x, y }) =>
      translate(
        x,
        y,
        drawNode(make, state.nodes[id], ring, { memberStatus: memberStatuses[id], timer: timers[id], now }),
      ),
    ),
    ...drawQuorumChips(make, scene),
    ...clients.map(({ x, y, r }) => translate(x, y, drawClient(make, r))),
    ...pills.map(pill => translate(Math.round(pill.x), Math.round(pill.y), drawPill(make, pill))),
  ]
}

/**
 * Clips a path to the ring's box with the Sutherland–Hodgman algorithm. The page leaves this to the browser, but an
 * exported image consists only of plain shapes, so that slide programs can import it.
 * @param {Point[]} points
 * @param {ClusterScene['ring']} ring
 * @param {boolean} isClosed
 * @returns {Point[]}
 */
function clipToRing(points, { width, height }, isClosed) {
  /** The distance of a point from each edge, which is positive on the inner side. @type {((point: Point) => number)[]} */
  const edges = [([x]) => x, ([x]) => width - x, ([, y]) => y, ([, y]) => height - y]
  return edges.reduce(
    (path, distance) =>
      path.flatMap((to, i) => {
        const from = (isClosed ? path.at(i - 1) : path[i - 1]) ?? to
        const [a, b] = [distance(from), distance(to)]
        const crossing = /** @type {Point} */ (from.map((start, axis) => start + ((to[axis] - start) * a) / (a - b)))
        return [...(a < 0 !== b < 0 ? [crossing] : []), ...(b < 0 ? [] : [to])]
      }),
    points,
  )
}

/**
 * @param {Journal} journal @param {ClusterScene} scene @param {number} width @param {number} rowHeight
 * @param {{conceals?: boolean, hasKey?: boolean}} options  `conceals` leaves out the commits that no node knows of, which
 *   could answer a question. `hasKey` is for a picture that has no legend of its own.
 * @returns {SvgNode[]}
 */
export function drawLogs(
  journal,
  { state, memberStatuses, quorums, violated, measure },
  width,
  rowHeight,
  { conceals, hasKey },
) {
  const nodes = state.nodes.slice(1)
  const comparison = findLatestComparison(journal, state.n)
  const decisive = listComparedCells(comparison ? [comparison] : [])
  const tableWidth = width - (comparison ? measureVerdictColumn(width) : 0)
  const commits = buildCommitView(journal, state.n, conceals)
  const table = fitLogTable(
    {
      nodes,
      decisive,
      violated,
      from: 0,
      commits,
      progress: listProgress(journal, state.n),
    },
    { width: tableWidth, em: FONT_SIZE, measure, memberStatuses: memberStatuses.slice(1) },
  )
  const { columns, widths, rows, statusLabels, headerWidth, isNarrow } = table
  const edges = widths.reduce((all, columnWidth, i) => [...all, all[i] + columnWidth], [headerWidth])
  const nameX = isNarrow ? 0 : 1.6 * FONT_SIZE
  const indexes = columns.map(({ from, to, hidden }, i) => {
    const text = hidden ? '…' : indexName(from, to)
    return drawText(make, text, edges[i] + widths[i] / 2, HEADING_HEIGHT - 11, FONT_SIZE, {
      ...(table.violatedColumns.includes(i) ? { ...BOLD, fill: '--warn' } : { fill: '--muted' }),
      ...CENTERED,
    })
  })
  const cellHeight = 0.72 * rowHeight
  const rowShapes = rows.map(({ id, cells, marks }, i) => {
    const node = nodes[i]
    const statusX = nameX + measure(nodeName(id), 13, 600) + FONT_SIZE / 2
    const [y, height, bandWidth] = [-rowHeight / 2, rowHeight, edges[widths.length] + 6].map(roundToTenth)
    const band = { x: -4, y, width: bandWidth, height, rx: 7, fill: '--highlight', 'fill-opacity': 0.42 }
    let column = 0
    return [
      ...(quorums.shared.includes(id) ? [make('rect', band)] : []),
      ...(isNarrow ? [] : [translate(7, 0, [drawRoleIcon(make, node, nodeIconName(node, memberStatuses[id]), 0, 1)])]),
      drawText(make, nodeName(id), nameX, 0, 13, { ...BOLD, fill: node.up ? '--text' : '--muted' }),
      ...(statusLabels[i] ? [drawText(make, statusLabels[i], statusX, 0, FONT_SIZE, { fill: '--muted' })] : []),
      ...cells.flatMap(cell => {
        const [left, right] = [edges[column], edges[(column += cell.span)]]
        const box = { x: left + 2, y: 0, w: right - left - 4, h: cellHeight }
        return [...drawLogCell(cell, box, measure), ...(cell.decided ? [outlineComparedCell(box)] : [])]
      }),
      ...(marks
        ? [
            ...drawMatchLine(make, headerWidth + 2, headerWidth + marks.matchX - 4, cellHeight / 2 + 4),
            drawNextTriangle(make, headerWidth + marks.nextX, cellHeight / 2 + 1),
          ]
        : []),
    ]
  })
  const logs = rowShapes.map((shapes, i) => translate(0, HEADING_HEIGHT + (i + 0.5) * rowHeight, shapes))
  if (comparison) {
    const receiver = comparison.message.o - 1
    const frame = { columns, edges, width, hasProgress: Boolean(rows[receiver].marks), measure }
    logs.push(drawComparisonBelowLogs(comparison, frame, rowShapes[receiver], HEADING_HEIGHT + rows.length * rowHeight))
  }
  const { tints, outlines } = drawViolationMarks(table, { edges, top: HEADING_HEIGHT, rowHeight })
  // The note appears whether or not a commit is left out, because its presence would otherwise answer the question.
  const hasDashedCell = rows.some(({ cells }) => cells.some(({ status }) => status === 'uncommitted'))
  const needsNote = conceals && hasDashedCell && !isHidden('commits')
  const note = needsNote
    ? [drawText(make, CONCEALED_NOTE, width, 12, FONT_SIZE, { fill: '--muted', 'text-anchor': 'end' })]
    : []
  const key = hasKey ? drawLogKey(listTableKey(table, { nodes, isPartial: commits.isPartial }), width, measure) : []
  return [drawText(make, 'Logs', 0, 12, 13, BOLD), ...note, ...key, ...tints, ...indexes, ...logs, ...outlines]
}

/**
 * Draws a cell of the log grid. An entry is solid if its node knows that it is committed, tinted if the node is
 * unaware of that, and dashed if it is not committed.
 * @param {Pick<GridCell, 'kind'|'term'|'text'|'status'>} cell
 * @param {{x: number, y: number, w: number, h: number}} box  The cell's left edge, vertical center and size, in pixels.
 * @param {Metrics['measure']} measure
 * @returns {SvgNode[]}
 */
export function drawLogCell({ kind, term, text, status }, { x, y, w, h }, measure) {
  const middle = x + w / 2
  if (kind === 'hidden') return [drawText(make, text, middle, y, FONT_SIZE, { fill: '--muted', ...CENTERED })]
  const [left, top, width, height] = [x, y - h / 2, w, h].map(Math.round)
  const rect = { x: left, y: top, width, height, rx: 6 }
  if (kind === 'empty' && text)
    return [drawText(make, text, middle, y, CELL_FONT_SIZE, { ...BOLD, fill: '--warn', ...CENTERED })]
  if (kind === 'empty') return [make('rect', { ...rect, fill: '--bg', stroke: '--border' })]
  const color = termColorVar(term)
  const outline = { stroke: color, 'stroke-width': 1.5 }
  const styles = {
    known: { fill: color },
    unaware: { ...outline, fill: color, 'fill-opacity': 0.24 },
    uncommitted: { ...outline, fill: '--panel', 'stroke-dasharray': '4 3' },
  }
  const box = make('rect', { ...rect, ...styles[status] })
  const textStyle = { fill: status === 'known' ? '--on-term' : '--text' }
  if (kind === 'snapshot') {
    // The line under the cell makes a snapshot look like a stack of entries.
    const stack = { d: `M${roundToTenth(x + 4)} ${roundToTenth(y + h / 2 + 2)}h${roundToTenth(w - 8)}`, fill: 'none' }
    const label = truncateText(text, w - 4, CELL_FONT_SIZE, measure)
    return [
      box,
      make('path', { ...stack, stroke: color, 'stroke-width': 1.5 }),
      drawText(make, label, middle, y, CELL_FONT_SIZE, { ...textStyle, ...CENTERED }),
    ]
  }
  const termStyle = { fill: status === 'uncommitted' ? color : textStyle.fill, 'font-weight': 700 }
  if (!text) return [box, drawText(make, termName(term), middle, y, 13, { ...termStyle, ...CENTERED })]
  const label = truncateText(text, w - 10 - measure(termName(term), 13, 700), CELL_FONT_SIZE, measure)
  return [
    box,
    drawText(make, termName(term), x + 4.5, y, 13, termStyle),
    drawText(make, label, x + w - 4.5, y, CELL_FONT_SIZE, { ...textStyle, 'text-anchor': 'end' }),
  ]
}
