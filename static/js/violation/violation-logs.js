// Renders the log rows that are the evidence for a violation. Unlike the log table, it can show
// a log as it was earlier.

import { h } from '../components/vdom.js'
import { buildCommitView, buildLogCell } from '../cluster/log-cell.js'
import { termColor } from '../model/text/format.js'
import { indexName, nodeName, termName } from '../model/text/names.js'

/** @import { LogCell } from '../cluster/log-cell.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { LogExcerpt } from '../net/wire.js' */

/**
 * Returns the index at which the logs first disagree, or the disputed index if the excerpts show no difference.
 * @internal
 * @param {LogExcerpt[]} logs
 */
export function findConflictIndex([first, second = first]) {
  const conflict = first.entries.find(({ index, term, text }) => {
    const other = second.entries.find(entry => entry.index === index)
    return other?.term !== term || other.text !== text
  })
  return conflict?.index ?? first.index
}

/**
 * Renders one row for each log, and outlines the entries that conflict.
 * @param {LogExcerpt[]} logs
 * @param {Journal} journal
 * @param {number} violation  The event that violates the invariant.
 */
export function renderLogEvidence(logs, journal, violation) {
  /**
   * Returns an entry's cell as the log grid showed it at that event.
   * @param {number} id
   * @param {number} seq
   * @param {number} index
   */
  const findCell = (id, seq, index) => {
    const node = seq <= journal.length ? journal.at(seq).nodes[id] : undefined
    return node?.log.at(index) && buildLogCell(node, index, buildCommitView(journal, seq))
  }
  const indexes = [...new Set(logs.flatMap(log => [...log.entries.map(entry => entry.index), log.index]))].sort(
    (a, b) => a - b,
  )
  const conflict = findConflictIndex(logs)
  return h(
    'table',
    { class: 'violation-logs', 'aria-label': 'The logs involved', style: { '--columns': String(indexes.length) } },
    h(
      'tr',
      null,
      h('th', { scope: 'col' }, 'Index'),
      indexes.map(index =>
        h('th', { scope: 'col', class: index === conflict ? 'log-tinted' : null }, indexName(index)),
      ),
    ),
    logs.map(({ node, event, entries }, row) =>
      h(
        'tr',
        null,
        h('th', { scope: 'row' }, h('b', null, nodeName(node)), event < violation ? ' earlier' : ' at the violation'),
        indexes.map(index =>
          renderCell(
            entries.find(entry => entry.index === index),
            index === conflict ? listMarkClasses(row, logs.length) : '',
            findCell(node, event, index),
          ),
        ),
      ),
    ),
  )
}

/**
 * Returns the classes of a cell at the disputed index.
 * @param {number} row
 * @param {number} rowCount
 */
function listMarkClasses(row, rowCount) {
  const joins = [row > 0 && 'log-joins-above', row < rowCount - 1 && 'log-joins-below']
  return ['log-tinted', 'log-violated', ...joins.filter(Boolean)].join(' ')
}

/**
 * @param {LogExcerpt['entries'][number]|undefined} entry
 * @param {string} mark  The classes of a disputed cell, or ''.
 * @param {LogCell} [cell]  The entry's cell, unless a snapshot has replaced the entry.
 */
function renderCell(entry, mark, cell) {
  const status = cell ? `, ${cell.statusText}` : ''
  if (!entry) return h('td', { class: `log-empty ${mark}` }, h('div', { class: 'log-box' }, mark ? 'missing' : 'none'))
  return h(
    'td',
    { class: `log-entry log-${cell?.status ?? 'known'} t${termColor(entry.term)} ${mark}`, title: entry.text + status },
    h(
      'div',
      { class: 'log-box' },
      h('span', { class: 'visually-hidden' }, `term ${entry.term}`),
      h('b', { 'aria-hidden': 'true' }, termName(entry.term)),
      ' ',
      h('span', null, entry.text),
      h('span', { class: 'visually-hidden' }, status, mark && ', part of a violation'),
    ),
  )
}
