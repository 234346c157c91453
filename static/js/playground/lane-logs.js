// Shows a few entries of each node's log below the node's lifeline.

import { buildCommitView, buildLogCell, describeLogCell } from '../cluster/log-cell.js'
import { hasConflict } from '../cluster/log-columns.js'
import { listLogKey } from '../cluster/log-key.js'
import { h } from '../components/vdom.js'
import { termColor } from '../model/text/format.js'
import { indexName, nodeName, termName } from '../model/text/names.js'
import { isUnknown } from '../model/journal/reported-state.js'
import { findViolationMarks } from '../model/why/violation-marks.js'

/** @import { CommitView } from '../cluster/log-cell.js' */
/** @import { KeyedCell } from '../cluster/log-key.js' */
/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { Log } from '../model/journal/log.js' */
/** @import { NodeState } from '../model/journal/types.js' */

/** @typedef {KeyedCell} LaneCell */

const SHOWN_ENTRIES = 3
/** The number of indexes at the end of the logs that are searched for a conflict. */
const SEARCHED_INDEXES = 100

/**
 * Returns the indexes to show. They surround `markedIndex`, or else the first conflict, or else they are the last ones.
 * @internal
 * @param {Log[]} logs
 * @param {number} [markedIndex]
 */
export function chooseIndexes(logs, markedIndex) {
  const end = Math.max(0, ...logs.map(log => log.lastIndex))
  const recent = listIndexesThrough(end, SEARCHED_INDEXES)
  const center = markedIndex ?? recent.find(index => hasConflict(logs, index)) ?? end
  return listIndexesThrough(Math.min(end, Math.max(center + 1, SHOWN_ENTRIES)), SHOWN_ENTRIES)
}

/**
 * @param {number} last
 * @param {number} limit
 */
const listIndexesThrough = (last, limit) => Array.from({ length: Math.min(last, limit) }, (_, i) => last - i).reverse()

/**
 * Renders the same few indexes of every node's log, below a heading with a legend.
 * @param {DiagramModel} model
 * @param {number} [markedIndex]  The index of the entries to outline.
 */
export function renderLaneLogs(model, markedIndex) {
  const { journal, cursor } = model
  const violatedCells = findViolationMarks(model).cells
  const nodes = journal.at(cursor).nodes.slice(1)
  const logs = nodes.map(({ log }) => log)
  const indexes = chooseIndexes(logs, markedIndex ?? violatedCells[0]?.index)

  const commits = buildCommitView(journal, cursor)
  const rows = nodes.map(node => {
    const violatedIndex = violatedCells.find(cell => cell.node === node.id)?.index
    return listCells(node, indexes, commits, markedIndex, violatedIndex)
  })

  const key = listLogKey(rows.flat(), { nodes, isPartial: commits.isPartial, isShort: true, outlineText: 'Difference' })
  const legendItems = key.map(({ symbol, text }) => h('span', { class: `log-key-${symbol}` }, text))
  const legend = h('span', { class: 'log-legend', 'aria-hidden': 'true' }, legendItems)
  const range = indexes.length > 0 && h('span', null, indexName(indexes[0], indexes.at(-1)))
  const heading = h('p', null, h('b', null, 'Logs'), ' ', range, legend)

  const lanes = nodes.map((node, i) => renderLane(node, rows[i], i))
  return h('div', { class: 'lane-logs', key: 'lane-logs', role: 'group', 'aria-label': 'Logs' }, heading, lanes)
}

/**
 * @param {NodeState} node
 * @param {LaneCell[]} cells
 * @param {number} lane  The position of the node's lifeline, counting from 0.
 */
function renderLane(node, cells, lane) {
  const items = cells.length > 0 ? cells.map(renderCell) : h('li', { class: 'muted' }, describeMissingEntries(node))
  return h('ul', { 'aria-label': `Log of ${nodeName(node.id)}`, style: { '--lane': String(lane) } }, items)
}

/**
 * Aligns the logs in a diagram's parent with the diagram's lifelines.
 * @param {CustomEvent} event  The diagram's rp-view event.
 */
export function alignLaneLogs({ target, detail: { metrics } }) {
  const { parentElement } = /** @type {Element} */ (target)
  parentElement?.style.setProperty('--first-lane', `${metrics.x(1)}px`)
  parentElement?.style.setProperty('--lane-gap', `${metrics.laneGap}px`)
}

/**
 * Describes a node's log cells at `indexes`. An index past the log's end gets a cell only if it shows a violation.
 * @param {NodeState} node
 * @param {number[]} indexes
 * @param {CommitView} commits
 * @param {number} [markedIndex]
 * @param {number} [violatedIndex]  The index at which this log is evidence of a violation.
 * @returns {LaneCell[]}
 */
function listCells(node, indexes, commits, markedIndex, violatedIndex) {
  const { log } = node
  const shown = indexes.filter(index => index <= log.lastIndex || index === violatedIndex)
  return shown.map(index => {
    if (index > log.lastIndex) return { kind: 'empty', name: `entry ${index} is missing`, isViolated: true }
    if (index <= log.snapshotIndex) {
      return { kind: 'snapshot', name: `entry ${index}, in the snapshot`, term: log.snapshotTerm }
    }

    const cell = buildLogCell(node, index, commits)
    const { term, status, labels } = cell
    const marks = { decided: index === markedIndex, isViolated: index === violatedIndex }
    return { kind: 'entry', name: describeLogCell(cell), term, status, text: labels[0], ...marks }
  })
}

/** @param {NodeState} node */
function describeMissingEntries(node) {
  if (isUnknown(node, 'log')) return 'Unknown'
  return node.log.lastIndex ? `Ends at #${node.log.lastIndex}` : 'Empty'
}

/**
 * Renders a log cell in its term's color. A screen reader gets the cell's name instead of its box.
 * @param {LaneCell} cell
 */
function renderCell({ kind, name, term = 0, status, text, decided, isViolated }) {
  const classes = [kind, status, decided && 'decisive', isViolated && 'violated']
    .filter(Boolean)
    .map(part => `log-${part}`)
  return h(
    'li',
    { class: [...classes, `t${termColor(term)}`].join(' '), title: name },
    h('span', { class: 'visually-hidden' }, name),
    h(
      'div',
      { class: 'log-box', 'aria-hidden': 'true' },
      kind === 'empty' && 'missing',
      kind === 'entry' && [h('b', null, term ? termName(term) : ''), h('span', null, text)],
    ),
  )
}
