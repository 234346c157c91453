// Builds the legend that explains a trace table's abbreviations, using the schema's definitions of messages and
// roles.

import { MESSAGES, ROLES } from './schema.js'
import { DELTA_FIELDS, PARTITION_MARKERS } from './trace-table.js'

/** @typedef {[short: string, long: string]} LegendEntry */

/** @type {LegendEntry[]} */
const VALUE_MARKERS = [
  ['?', 'not reported by the implementation'],
  ['~', 'inferred by Raftplay'],
]

/**
 * Maps each message's abbreviation in the table to its full name and the meaning of its abbreviated fields.
 * @type {Map<string, string>}
 */
const MESSAGE_LEGEND = new Map(
  Object.values(MESSAGES).flatMap(({ name, fields, forms }) => {
    const [{ row }] = forms
    const short = /(?<![{\w])[a-z]\w*/.exec(row.handled)?.[0]
    const words = [...row.handled.matchAll(/(\w+)-[^ ]*\{(\w+)/g)].map(
      ([, word, key]) => `${word} ${fields.find(field => field[0] === key)?.[1]}`,
    )
    return short ? [[short, `${name}: ${words.join(', ')}`]] : []
  }),
)

/**
 * @param {import('./trace-table.js').TraceTable} table
 * @returns {{roles: LegendEntry[], ops: LegendEntry[], deltas: LegendEntry[]}} legend entries for the abbreviations that occur in the
 *   table
 */
export function traceTableLegend({ rows }) {
  const roles = new Set(rows.flatMap(row => row.roles).map(role => role.replace(/[~?]/, '')))
  const cells = rows.flatMap(row => [...row.roles, ...row.deltas]).join()
  const ops = new Set(rows.flatMap(row => row.op.split(/[ +]/)))
  const deltas = rows.flatMap(row => row.deltas).join(' ')
  /** @type {LegendEntry[]} */
  const directions = [
    ['ae+N-2', 'sent to N-2'],
    ['N-1+ae', 'received from N-1'],
  ]
  return {
    roles: [...roles].filter(Boolean).map(table => [
      table,
      ROLES.filter(role => role.table === table)
        .map(role => role.name)
        .join(', or '),
    ]),
    ops: [...directions, .../** @type {LegendEntry[]} */ ([...MESSAGE_LEGEND].filter(([short]) => ops.has(short)))],
    deltas: [
      ...DELTA_FIELDS.filter(([short]) => ` ${deltas}`.includes(` ${short}-`)).map(
        ([short, , meaning]) => /** @type {LegendEntry} */ ([short, meaning]),
      ),
      ...Object.entries(PARTITION_MARKERS).filter(([short]) => deltas.includes(short)),
      ...VALUE_MARKERS.filter(([short]) => cells.includes(short)),
    ],
  }
}
