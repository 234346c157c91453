// The bar that the playground shows while it records steps for the scenario editor.

import { findRecorder, finishRecorder } from '../app/teaching/drafts.js'
import { navigate } from '../app/navigation/route.js'
import { h } from './vdom.js'

/** @import { App } from '../app/app.js' */

/**
 * Renders the bar with the buttons that end a recording, or returns null if nothing is being recorded.
 * @param {App} app
 */
export function renderRecorderBar(app) {
  const recorder = findRecorder(app)
  if (!recorder) return null
  const advice = recorder.form
    ? `Stop at the goal. ${recorder.form.value.goal ?? ''}`
    : 'Act on the nodes and messages.'
  return h(
    'section',
    { class: 'notice author-notice recorder-bar', key: 'recorder', 'aria-label': 'Recording' },
    h('p', { class: 'grow' }, h('strong', null, `Recording ${recorder.form ? 'the solution' : 'steps'}. `), advice),
    h('button', { class: 'btn small', onclick: () => navigate({ page: 'write' }) }, 'Cancel'),
    h('button', { class: 'btn small primary', onclick: () => void finishRecorder(app, recorder) }, 'Finish recording'),
  )
}
