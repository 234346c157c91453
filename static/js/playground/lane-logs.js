// Shows a few entries of each node's log below the node's lifeline.

import { buildCommitView, buildLogCell, describeLogCell } from '../cluster/log-cell.js'
import { hasConflict } from '../cluster/log-columns.js'
import { h } from '../components/vdom.js'
import { termColor } from '../model/text/format.js'
import { nodeName } from '../model/text/names.js'
import { isUnknown } from '../model/journal/reported-state.js'
import { findViolationMarks } from '../model/why/violation-marks.js'

/** @import { CommitView } from '../cluster/log-cell.js' */
/** @import { NodeState } from '../model/journal/types.js' */

const SHOWN_ENTRIES = 3
/** The number of indexes at the end of the logs that are searched for a conflict. */
const SEARCHED_INDEXES = 100

/**
 * Returns the indexes to show. They surround `markedIndex`, or else the first conflict, or else they are the last ones.
 * @internal
 * @param {import('../model/journal/log.js').Log[]} logs @param {number} [markedIndex]
 */
export function chooseIndexes(logs, markedIndex) {
  const end = Math.max(0, ...logs.map(log => log.lastIndex))
  const recent = listIndexesThrough(end, SEARCHED_INDEXES)
  const center = markedIndex ?? recent.find(index => hasConflict(logs, index)) ?? end
  return listIndexesThrough(Math.min(end, Math.max(center + 1, SHOWN_ENTRIES)), SHOWN_ENTRIES)
}

/** @param {number} last @param {number} limit */
const listIndexesThrough = (last, limit) => Array.from({ length: Math.min(last, limit) }, (_, i) => last - i).reverse()

/**
 * @param {import('../diagram/diagram.js').DiagramModel} model
 * @param {number} [markedIndex]  The index of the entries to outline.
 */
export function renderLaneLogs(model, markedIndex) {
  const { journal, cursor } = model
  const { cells } = findViolationMarks(model)
  const nodes = journal.at(cursor).nodes.slice(1)
  const indexes = chooseIndexes(
    nodes.map(({ log }) => log),
    markedIndex ?? cells[0]?.index,
  )
  const commits = buildCommitView(journal, cursor)
  const range = indexes.length > 1 ? `#${indexes[0]}–${indexes.at(-1)}` : indexes.map(index => `#${index}`)
  return h(
    'div',
    { class: 'lane-logs', role: 'group', 'aria-label': 'Logs' },
    h('p', null, h('b', null, 'Logs'), ' ', h('span', null, range)),
    nodes.map(node =>
      h(
        'ul',
        { 'aria-label': `Log of ${nodeName(node.id)}`, style: { '--lane': String(node.id - 1) } },
        renderEntries(node, indexes, commits, markedIndex, cells.find(cell => cell.node === node.id)?.index),
      ),
    ),
  )
}

/**
 * @param {NodeState} node @param {number[]} indexes @param {CommitView} commits @param {number} [markedIndex]
 * @param {number} [violatedIndex]  The index at which this log is evidence of a violation.
 */
function renderEntries(node, indexes, commits, markedIndex, violatedIndex) {
  const { log } = node
  const shown = indexes.filter(index => index <= log.lastIndex || index === violatedIndex)
  if (shown.length === 0) return h('li', { class: 'muted' }, describeMissingEntries(node))
  return shown.map(index => {
    if (index > log.lastIndex) return renderCell('log-empty log-violated', `entry ${index} is missing`, 'missing')
    if (index <= log.snapshotIndex) {
      const text = `entry ${index}, in the snapshot`
      return renderCell(`log-snapshot t${termColor(log.snapshotTerm)}`, text, [])
    }
    const cell = buildLogCell(node, index, commits)
    const marks = [index === markedIndex && 'log-decisive', index === violatedIndex && 'log-violated']
    const classes = ['log-entry', `log-${cell.status}`, `t${termColor(cell.term)}`, ...marks.filter(Boolean)].join(' ')
    return renderCell(classes, describeLogCell(cell), [h('b', null, cell.term || ''), h('span', null, cell.labels[0])])
  })
}

/** @param {NodeState} node */
function describeMissingEntries(node) {
  if (isUnknown(node, 'log')) return 'Unknown'
  return node.log.lastIndex ? `Ends at #${node.log.lastIndex}` : 'Empty'
}

/** @param {string} classes @param {string} description @param {import('../components/vdom.js').Child} content */
const renderCell = (classes, description, content) =>
  h(
    'li',
    { class: classes, title: description },
    h('span', { class: 'visually-hidden' }, description),
    h('div', { class: 'log-box', 'aria-hidden': 'true' }, content),
  )
