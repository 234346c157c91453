// The button that starts the model checker on the current run to find a shortest counterexample.

import { h } from '../components/vdom.js'

/** @import { App } from '../app/app.js' */

/**
 * Renders the button, or returns null if the model checker is disabled on this server or there is no server.
 * @param {App} app
 */
export function counterexampleButton(app) {
  const { view, recordingNotice, isRecording } = app.store
  if (!view.limits.searchTime || recordingNotice || isRecording) return null
  return h(
    'button',
    {
      class: 'btn',
      key: 'find',
      title: 'Search for the shortest run that violates an invariant',
      onclick: () => {
        app.store.set({ autoStartSearch: true })
        app.showPanel('search')
      },
    },
    'Find a counterexample',
  )
}
