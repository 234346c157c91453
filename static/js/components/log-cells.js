// Renders a node's log in the node panel as a wrapping row of cells. Long logs are paginated.

import { h } from './vdom.js'
import {
  describeLogCell,
  describeMarker,
  findLeaders,
  buildLogCell,
  markerSymbol,
  markersForNode,
  snapshotLabels,
} from '../cluster/log-cell.js'
import { nodeName } from '../model/names.js'
import { termColor } from '../model/format.js'

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('../cluster/log-cell.js').IndexMarker} IndexMarker */
/** @typedef {import('../model/types.js').NodeState} NodeState */
/** @typedef {import('./vdom.js').Child} Child */

/** The number of log entries per page. */
const PAGE_SIZE = 40

/**
 * @param {App} app @param {NodeState[]} nodes @param {NodeState} node  The node whose log is shown.
 * @param {number} from  The first index to show, or 0 for the last page.
 * @param {(from: number) => void} showPage  Shows the page that starts at the given index.
 */
export function renderLogCells(app, nodes, node, from, showPage) {
  const { firstIndex, lastIndex, snapshotIndex, snapshotTerm } = node.log
  if (lastIndex === 0) return h('p', { class: 'small muted' }, 'empty')
  const name = nodeName(node.id)
  const lastPage = Math.max(firstIndex, lastIndex - PAGE_SIZE + 1)
  const first = from > 0 ? Math.max(firstIndex, Math.min(from, lastPage)) : lastPage
  const last = Math.min(lastIndex, first + PAGE_SIZE - 1)
  const marks = markersForNode(findLeaders(nodes), node.id)
  /** @param {number} index @param {string} title */
  const explainer = (index, title) => () => app.explain({ entry: node.id, index }, title)
  /** @param {number} index */
  const entry = index => {
    const cell = buildLogCell(node, index)
    const className = `log-entry ${cell.committed ? '' : 'log-uncommitted'} t${termColor(cell.term)}`
    const text = [h('b', null, cell.term), h('span', null, cell.labels[0])]
    return renderCell(
      index,
      className,
      text,
      describeLogCell(cell),
      marks,
      explainer(index, `Why does ${name} have entry ${index}?`),
    )
  }
  return [
    lastIndex - snapshotIndex > PAGE_SIZE && renderPager(first, last, node.log, showPage),
    h(
      'ol',
      { class: 'log-cells', 'aria-label': `Log of ${name}, entries ${first} to ${last} of ${lastIndex}` },
      snapshotIndex > 0 &&
        renderCell(
          snapshotIndex,
          `log-snapshot t${termColor(snapshotTerm)}`,
          h('span', null, snapshotLabels(node.log)[0]),
          `${snapshotLabels(node.log)[0]}, which replaces the entries up to that index`,
          marks,
          explainer(snapshotIndex, `Why does ${name} have a snapshot through index ${snapshotIndex}?`),
        ),
      Array.from({ length: last - first + 1 }, (_, i) => entry(first + i)),
    ),
  ]
}

/**
 * Renders one log position with its index, its cell, and any matchIndex or nextIndex markers.
 * @param {number} index @param {string} className @param {Child} text @param {string} description  The accessible description
 *   of the cell.
 * @param {IndexMarker[]} marks  The markers for the whole log. @param {() => void} onClick
 */
function renderCell(index, className, text, description, marks, onClick) {
  const cellMarks = marks.filter(mark => mark.index === index)
  const name = [description, ...cellMarks.map(describeMarker)].join(', ')
  return h(
    'li',
    { key: index },
    h(
      'button',
      { class: className, title: name, onclick: onClick },
      h('span', { class: 'visually-hidden' }, `${name}. Why?`),
      h('span', { class: 'muted', 'aria-hidden': 'true' }, index),
      h('span', { class: 'log-box', 'aria-hidden': 'true' }, text),
      cellMarks.map(mark =>
        h(
          'i',
          { class: `log-marker ${mark.sign} t${termColor(mark.term)}`, 'aria-hidden': 'true' },
          markerSymbol(mark),
        ),
      ),
    ),
  )
}

/**
 * @param {number} first
 * @param {number} last
 * @param {import('../model/log.js').Log} log
 * @param {(from: number) => void} showPage
 */
function renderPager(first, last, { firstIndex, lastIndex }, showPage) {
  return h(
    'div',
    { class: 'row small' },
    h(
      'button',
      {
        class: 'btn icon',
        'aria-label': 'Earlier entries',
        'aria-disabled': first === firstIndex ? 'true' : null,
        onclick: () => showPage(Math.max(firstIndex, first - PAGE_SIZE)),
      },
      '‹',
    ),
    h(
      'label',
      { class: 'row grow' },
      h('span', { class: 'muted' }, 'from'),
      h('input', {
        type: 'number',
        class: 'short',
        min: firstIndex,
        max: lastIndex,
        '.value': String(first),
        'aria-label': 'First entry shown',
        onchange: (/** @type {any} */ event) =>
          showPage(Math.max(firstIndex, event.currentTarget.valueAsNumber || firstIndex)),
      }),
      h('span', { class: 'muted tabular-nums' }, `to ${last} of ${lastIndex}`),
    ),
    h(
      'button',
      {
        class: 'btn icon',
        'aria-label': 'Later entries',
        'aria-disabled': last === lastIndex ? 'true' : null,
        onclick: () => showPage(first + PAGE_SIZE),
      },
      '›',
    ),
  )
}
