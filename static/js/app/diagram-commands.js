// The palette commands that filter and zoom the sequence diagram.

import { nodeName } from '../model/names.js'
import { REQUEST_TYPES, describeFilter, updateFilter } from '../model/run-filter.js'
import { MESSAGES } from '../model/schema.js'

/** @typedef {import('../diagram/diagram.js').Diagram} Diagram */

/**
 * @param {import('./app.js').App} app
 * @param {string} query  The search query. A number in it is offered as a term to filter by.
 * @returns {Omit<import('./commands.js').Command, 'group'>[]}
 */
export function listDiagramCommands({ store }, query) {
  const { branch, view } = store
  if (!branch || view.sessionScreen !== 'playground' || view.presenting) return []
  /** @param {(diagram: Diagram) => void} action @returns {() => void} a command that first shows the diagram */
  const withDiagram = action => () => {
    if (view.viewMode === 'cluster') store.set({ viewMode: 'both' })
    requestAnimationFrame(() => {
      const diagram = /** @type {Diagram | null} */ (document.querySelector('#diagram'))
      if (diagram) action(diagram)
    })
  }
  /** @param {import('../model/run-filter.js').RunFilter | null} filter @param {(diagram: Diagram) => void} [then] */
  const setFilter = (filter, then = () => {}) => {
    store.set({ filter, keyEvents: null }) // The key-events view would ignore the filter.
    withDiagram(then)()
  }
  /** @param {string} name @param {import('../model/run-filter.js').RunFilter} change */
  const filterBy = (name, change) => ({
    label: `Filter by ${name}`,
    keywords: 'show only diagram',
    searchOnly: true,
    run: () => setFilter(updateFilter(view.filter, change)),
  })
  /** @param {string} label @param {(zoom: number) => number} next */
  const zoom = (label, next) => ({
    label,
    keywords: 'diagram magnify size',
    run: withDiagram(diagram => (diagram.zoom = next(diagram.zoom))),
  })
  const nodes = branch.journal.at(view.cursor).nodes.slice(1)
  const terms = new Set([...(query.match(/\d+/g) ?? []).map(Number), ...nodes.map(node => node.term)])
  return [
    {
      label: 'Filter the diagram…',
      keywords: 'node message type term',
      run: () => setFilter(view.filter, diagram => diagram.openFilter()),
    },
    {
      label: 'Clear the filter',
      detail: view.filter ? describeFilter(view.filter) : '',
      hidden: !view.filter,
      run: () => store.set({ filter: null }),
    },
    ...nodes.map(({ id }) => filterBy(nodeName(id), { node: id })),
    ...REQUEST_TYPES.map(type => filterBy(MESSAGES[type].name, { type })),
    ...[...terms].map(term => filterBy(`term ${term}`, { term })),
    zoom('Zoom in', step => step - 1),
    zoom('Zoom out', step => step + 1),
    zoom('Reset the zoom', () => 0),
  ]
}
