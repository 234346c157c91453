// Lays out a handout's cluster view and sequence diagram, and renders the switch between them.

import { h } from './vdom.js'
import '../cluster/stage.js'
import { getQuestionAtCursor } from '../app/questions.js'
import { buildViewModel } from './view-model.js'
import { icon } from './icons.js'

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('../app/store.js').ViewMode} ViewMode */
/** @typedef {import('../app/branches.js').Branch} Branch */

/**
 * Returns the view mode to display. A phone has space for only one view, so "both" shows the cluster.
 * @param {App} app
 * @returns {ViewMode}
 */
function effectiveViewMode({ store }) {
  const { viewMode, breakpoint } = store.view
  return breakpoint === 'phone' && viewMode === 'both' ? 'cluster' : viewMode
}

/** @param {App} app @param {Branch} branch */
export function renderViews(app, branch) {
  const { cursor } = app.store.view
  const viewMode = effectiveViewMode(app)
  const model = buildViewModel(app, branch, cursor, true)
  return h(
    'div',
    { class: `views ${viewMode}`, key: 'views' },
    viewMode !== 'diagram' &&
      h(
        'div',
        { class: 'cluster-pane', key: 'cluster' },
        h('rp-stage', { id: 'cluster', 'hide-tally': getQuestionAtCursor(app.store) !== null, '.model': model }),
      ),
    viewMode !== 'cluster' && h('rp-diagram', { key: 'diagram', id: 'diagram', '.model': model }),
  )
}

/** Renders the buttons that select the view mode. @param {App} app */
export function renderViewSwitch(app) {
  const phone = app.store.view.breakpoint === 'phone'
  /** @type {[ViewMode, string][]} */
  const modes = [
    ['cluster', 'Cluster'],
    ['both', 'Both'],
    ['diagram', 'Diagram'],
  ]
  const viewMode = effectiveViewMode(app)
  return h(
    'div',
    { class: 'segmented-control view-switch', key: 'view-mode', role: 'group', 'aria-label': 'View' },
    modes
      .filter(([name]) => !phone || name !== 'both')
      .map(([name, label]) =>
        h(
          'button',
          {
            class: 'btn',
            title: label,
            'aria-pressed': String(name === viewMode),
            onclick: () => app.store.set({ viewMode: name }),
          },
          icon(name),
          label,
        ),
      ),
  )
}
