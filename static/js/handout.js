// The entry point of a handout, a single HTML file that contains the viewer and one recorded run. It makes no network
// requests.

import { branchesFromRecording } from './app/session/branches.js'
import { listViewerShortcuts, listenForKeys } from './app/commands/shortcuts.js'
import { holdTimeForOverlays } from './app/playback/overlay-hold.js'
import { clearPlayerPosition } from './app/navigation/player-history.js'
import { Store } from './app/store.js'
import { Viewer } from './app/viewer.js'
import { watchViolations } from './app/diagnosis/violations.js'
import { watchBreakpoint } from './app/breakpoints.js'
import { setApp } from './components/component.js'
import { explainCause } from './model/why/causes.js'
import { phraseWhyQuestion } from './model/why/why-question.js'
import { canUsePlayer } from './screens/handout-screen.js'
import './inspector/why-panel.js'
import './recording/print.js'
import './components/toasts.js'

/** @import { App } from './app/app.js' */
/** @import { WhyTarget } from './model/why/causes.js' */
/** @import { PlayedRun } from './net/wire.js' */

/** HandoutViewer extends Viewer with the App features that a handout needs. */
class HandoutViewer extends Viewer {
  /**
   * @param {WhyTarget} target
   * @param {string} [title]
   */
  explain(target, title = phraseWhyQuestion(this.store.state, target)) {
    this.showExplanation(explainCause, target, title)
  }

  /** @param {'playground'|'player'} sessionScreen  A handout shows the whole run in place of the playground. */
  showSessionScreen(sessionScreen) {
    this.playback.pause()
    clearPlayerPosition()
    this.store.set({ sessionScreen, playerStep: null, panel: 'cluster' })
  }
}

/** @type {PlayedRun} */
const recording = JSON.parse(document.getElementById('run')?.textContent ?? '')
const { config, scenario, cursor, title, note } = recording
const store = new Store()
const viewer = new HandoutViewer(store)
watchBreakpoint(store)
store.set({
  page: 'handout',
  hints: false,
  branches: branchesFromRecording(recording),
  branch: recording.run ?? 1,
  config,
  scenario,
  heading: { title, note },
  revision: 1,
})
viewer.seek(cursor)
const app = /** @type {App} */ (/** @type {unknown} */ (viewer))
// The player starts at the beginning, so a handout that was exported at a later event shows the whole run.
const isAtStart = store.view.cursor === store.branch?.landmarks.start
if (isAtStart && canUsePlayer(app)) store.set({ sessionScreen: 'player' })
else if (store.view.breakpoint === 'phone') store.set({ viewMode: 'cluster' })
watchViolations(viewer)
holdTimeForOverlays(viewer)
setApp(app)
listenForKeys(() => listViewerShortcuts(viewer))
