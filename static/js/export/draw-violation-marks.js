// Draws the marks of invariant violations in an exported log table.

import { sharesOutline } from '../cluster/log-layout.js'
import { element as make } from './markup.js'

/** @import { LogTable } from '../cluster/log-layout.js' */
/** @import { Style } from '../diagram/shape-styles.js' */
/** @import { SvgNode } from './markup.js' */

/** The height of the row of indexes above the first log, in pixels. */
const INDEX_HEIGHT = 21
/** An export omits rectangles without a fill, so an outline has a transparent one. */
const OUTLINE = { fill: '--warn', 'fill-opacity': 0, stroke: '--warn', 'stroke-width': 2.4 }

/**
 * @param {number[]} bounds  The left, top, right and bottom edges.
 * @param {Style} style
 */
function drawBox(bounds, style) {
  const [x, y, right, bottom] = bounds.map(Math.round)
  return make('rect', { x, y, width: right - x, height: bottom - y, rx: 8, ...style })
}

/**
 * Tints the columns that violate an invariant, and outlines the cells and row headers that do.
 * @param {LogTable} table
 * @param {{edges: number[], top: number, rowHeight: number}} geometry  The left edge of each column followed by the
 *   right edge of the table, and the top of the first log, in pixels.
 * @returns {{tints: SvgNode[], outlines: SvgNode[]}} the shapes that go below the cells, and those that go above them
 */
export function drawViolationMarks({ rows, columns, violatedColumns }, { edges, top, rowHeight }) {
  /** @param {number} row */
  const topOf = row => top + row * rowHeight
  const tints = violatedColumns.map(i =>
    drawBox([edges[i], top - INDEX_HEIGHT, edges[i + 1], topOf(rows.length)], { fill: '--warn-soft' }),
  )

  const cellInset = 0.14 * rowHeight
  const overhang = { x: 1, y: 3 }
  const inset = cellInset - overhang.y
  const headerLeft = -4

  // An outline can span several rows. It is drawn once, from its top cell.
  const outlines = rows.flatMap(({ cells, isViolated }, row) => {
    const starts = cells.filter(cell => cell.isViolated && !sharesOutline(cell, rows[row - 1]))
    const boxes = starts.map(cell => {
      const column = columns.findIndex(({ from }) => from === cell.from)
      let end = row + 1
      while (sharesOutline(cell, rows[end])) end++
      return [
        edges[column] - overhang.x,
        topOf(row) + inset,
        edges[column + cell.span] + overhang.x,
        topOf(end) - inset,
      ]
    })
    if (isViolated) boxes.push([headerLeft, topOf(row) + inset, edges[0] - overhang.x, topOf(row + 1) - inset])
    return boxes.map(box => drawBox(box, OUTLINE))
  })
  return { tints, outlines }
}
