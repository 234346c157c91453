// Selects the parts of the legend that a trace table needs.

import { LEGEND } from '../schema/schema-legend.js'

/** @import { TraceTable } from './trace-table.js' */

/**
 * Selects the parts of the legend that a table needs. The examples are always included.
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

  const usedRoles = findAll(roles, /\w+/g)
  // An operation is listed as a whole, like "NEW ROLE", or by its parts, like the "ae" of "ae+N-2".
  const usedOperations = new Set(rows.flatMap(({ op }) => [op, ...op.split(/[ +]/)]))
  // These are partition markers ("n=2"), fields ("ci"), and the marks of unknown ("?") and inferred ("~") values.
  const usedDeltas = findAll([...roles, ...deltas], /n=\d|[a-z]+|[?~]/g)

  const used = [usedRoles, usedOperations, usedDeltas] // In the order of the legend's columns.
  return LEGEND.map((column, i) => ({
    ...column,
    entries: column.entries.filter(({ short, example }) => example || used[i].has(short)),
  }))
}
