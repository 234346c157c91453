// Selects the parts of the legend that a trace table needs.

import { LEGEND } from '../schema/schema-legend.js'

/** @import { TraceTable } from './trace-table.js' */

/**
 * @param {TraceTable} table
 * @returns {typeof LEGEND} the legend's columns, each with the entries for the abbreviations that occur in the table
 */
export function traceTableLegend({ rows }) {
  /**
   * @param {string[]} cells
   * @param {RegExp} pattern
   */
  const findAll = (cells, pattern) => new Set(cells.join(' ').match(pattern))
  const roles = rows.flatMap(row => row.roles)
  const deltas = rows.flatMap(row => row.deltas)
  const used = [
    findAll(roles, /\w+/g),
    new Set(rows.flatMap(({ op }) => [op, ...op.split(/[ +]/)])),
    findAll([...roles, ...deltas], /n=\d|[a-z]+|[?~]/g),
  ]
  return LEGEND.map((column, i) => ({
    ...column,
    entries: column.entries.filter(({ short, example }) => example || used[i].has(short)),
  }))
}
