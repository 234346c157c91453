// Renders the log rows that are the evidence for a violation. Unlike the log table, it can show
// a log as it was earlier.

import { h } from '../components/vdom.js'
import { buildCommitView, buildLogCell } from '../cluster/log-cell.js'
import { termColor } from '../model/text/format.js'
import { indexName, nodeName, termName } from '../model/text/names.js'

/** @import { LogCell } from '../cluster/log-cell.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { LogExcerpt } from '../net/wire.js' */

const ALL_COMMITTED = { isCommitted: () => true, isPartial: false }

/**
 * Renders one row for each log, and outlines the cells at the disputed index.
 * @param {LogExcerpt[]} logs
 * @param {Journal} journal
 * @param {number} violation  The event that violates the invariant.
 */
export function renderLogEvidence(logs, journal, violation) {
  const indexes = listIndexes(logs)
  const conflictIndex = logs[0].index
  const indexHeadings = indexes.map(index =>
    h('th', { scope: 'col', class: index === conflictIndex ? 'log-tinted' : null }, indexName(index)),
  )

  const rows = logs.map((log, row) => {
    const heading = h('th', { scope: 'row' }, h('b', null, nodeName(log.node)), describeMoment(log, logs, violation))
    const cells = indexes.map(index => {
      const entry = log.entries.find(candidate => candidate.index === index)
      const markClasses = index === conflictIndex ? listMarkClasses(row, logs.length) : ''
      return renderCell(entry, markClasses, findCell(journal, log, index))
    })
    return h('tr', null, heading, cells)
  })

  return h(
    'table',
    { class: 'violation-logs', 'aria-label': 'The logs involved', style: { '--columns': String(indexes.length) } },
    h('tr', null, h('th', { scope: 'col' }, 'Index'), indexHeadings),
    rows,
  )
}

/**
 * Returns the words that follow a node's name in the heading of its row.
 * @param {LogExcerpt} log
 * @param {LogExcerpt[]} logs  All rows. Two of them can show the same node.
 * @param {number} violation
 */
function describeMoment({ node, event }, logs, violation) {
  if (event >= violation) return ' at the violation'
  return logs.some(other => other.node === node && other.event < event) ? ' later' : ' earlier'
}

/**
 * Lists the indexes of the excerpts' entries and their disputed indexes, in ascending order and without duplicates.
 * @param {LogExcerpt[]} logs
 */
function listIndexes(logs) {
  const indexes = logs.flatMap(log => [...log.entries.map(entry => entry.index), log.index])
  return [...new Set(indexes)].sort((a, b) => a - b)
}

/**
 * Returns an entry's cell at the excerpt's event, or undefined if the node had no such entry. The log grid waits for a
 * leader's commitIndex, whereas the evidence already counts an entry as committed when it reaches a majority.
 * @param {Journal} journal
 * @param {LogExcerpt} log
 * @param {number} index
 */
function findCell(journal, { node: id, event: seq, committedThrough = 0 }, index) {
  const node = seq <= journal.length ? journal.at(seq).nodes[id] : undefined
  if (!node?.log.at(index)) return undefined

  const commits = index <= committedThrough ? ALL_COMMITTED : buildCommitView(journal, seq)
  return buildLogCell(node, index, commits)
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
 * Renders the cell of a log entry, or an empty cell if the log has no entry at that index.
 * @param {LogExcerpt['entries'][number]|undefined} entry
 * @param {string} mark  The classes of a disputed cell, or ''.
 * @param {LogCell} [cell]  The entry's cell, unless a snapshot has replaced the entry.
 */
function renderCell(entry, mark, cell) {
  if (!entry) return h('td', { class: `log-empty ${mark}` }, h('div', { class: 'log-box' }, mark ? 'missing' : 'none'))

  const statusSuffix = cell ? `, ${cell.statusText}` : ''
  const box = h(
    'div',
    { class: 'log-box' },
    h('span', { class: 'visually-hidden' }, `term ${entry.term}`),
    h('b', { 'aria-hidden': 'true' }, termName(entry.term)),
    ' ',
    h('span', null, entry.text),
    h('span', { class: 'visually-hidden' }, statusSuffix, mark && ', part of a violation'),
  )

  const statusClass = `log-${cell?.status ?? 'known'}`
  const termClass = `t${termColor(entry.term)}`
  return h('td', { class: `log-entry ${statusClass} ${termClass} ${mark}`, title: entry.text + statusSuffix }, box)
}
