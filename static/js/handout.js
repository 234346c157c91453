// The entry point of a handout, a single HTML file that contains the viewer and one recorded run. It makes no network
// requests.

import { branchesFromRecording } from './app/branches.js'
import { listenForKeys } from './app/keys.js'
import { Store } from './app/store.js'
import { Viewer } from './app/viewer.js'
import { watchViolations } from './app/violations.js'
import { watchBreakpoint } from './app/breakpoints.js'
import { setApp } from './components/component.js'
import { explainCause } from './model/causes.js'
import './components/handout-view.js'
import './components/print.js'
import './components/toasts.js'
import './components/playback-bar.js'
import './lesson/question-card.js'

/**
 * HandoutViewer extends Viewer with the "Why?" feature, which explains the causes of an event. It is the only App
 * feature that a handout needs.
 */
class HandoutViewer extends Viewer {
  /** @param {import('./model/causes.js').WhyTarget} target @param {string} title */
  explain(target, title) {
    this.showExplanation(explainCause, target, title)
  }
}

/** @type {import('./net/wire.js').PlayedRun} */
const recording = JSON.parse(document.getElementById('run')?.textContent ?? '')
const { config, scenario, cursor } = recording
const store = new Store()
const viewer = new HandoutViewer(store)
watchBreakpoint(store)
store.set({ page: 'handout', hints: false, branches: branchesFromRecording(recording), config, scenario, revision: 1 })
viewer.seek(cursor)
watchViolations(viewer)
setApp(/** @type {import('./app/app.js').App} */ (/** @type {unknown} */ (viewer)))
listenForKeys(viewer)
