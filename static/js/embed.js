// The entry point of the embed page, a read-only view of a shared run for use in an iframe. It creates no session.

import { EVENTS, MESSAGES, NOTES } from './model/schema/schema.js'
import * as api from './net/api.js'
import { site } from './net/site.js'
import { branchesFromRecording } from './app/session/branches.js'
import { watchBreakpoint } from './app/breakpoints.js'
import { listPlaybackShortcuts, listenForKeys } from './app/commands/shortcuts.js'
import { applyTheme, parseTheme } from './app/settings/prefs.js'
import { parseCaptions, parseEmbed, parseViewMode } from './app/navigation/route.js'
import { Store } from './app/store.js'
import { Viewer } from './app/viewer.js'
import { watchViolations } from './app/diagnosis/violations.js'
import { setApp } from './components/component.js'
import { registerChunk } from './components/lazy.js'
import './chunks/embed-screen.js'

/** @import { App } from './app/app.js' */

registerChunk(['rp-stage', 'rp-violation'], {
  name: 'embed-details',
  label: 'this part of the run',
  load: () => import('./chunks/embed-details.js'),
})

/** If the URL names no view, a frame narrower than this many pixels shows only the cluster. */
const MIN_WIDTH_FOR_BOTH = 760

const store = new Store()
const viewer = new Viewer(store)
watchBreakpoint(store)
applyTheme(store, parseTheme(new URLSearchParams(location.search).get('theme')))
store.set({
  page: 'embed',
  viewMode: parseViewMode(location.search) ?? (innerWidth < MIN_WIDTH_FOR_BOTH ? 'cluster' : 'both'),
  captions: parseCaptions(location.search) ?? 'short',
})
// The cast is safe because the components that an embed loads only call Viewer methods.
setApp(/** @type {App} */ (viewer))
listenForKeys(() => listPlaybackShortcuts(viewer))
addEventListener('hashchange', () => location.reload())

try {
  if (site.static) (await import('./chunks/embed-simulator.js')).setUpSimulator(site.static, { savesRuns: false })
  const recording = await api.playRun(parseEmbed(location.hash))
  const { config, scenario, cursor, title, note } = recording
  // The bundler leaves these tables empty, because a run uses only a few of their rows.
  for (const { definitions } of [recording, ...(recording.otherRuns ?? [])]) {
    Object.assign(EVENTS, definitions.events)
    Object.assign(MESSAGES, definitions.messages)
    Object.assign(NOTES, definitions.notes)
  }
  // Clear the question positions, because embeds do not ask lesson questions.
  store.set({
    branches: branchesFromRecording({
      ...recording,
      questions: [],
      otherRuns: recording.otherRuns?.map(run => ({ ...run, questions: [] })),
    }),
    branch: recording.run ?? 1,
    config,
    scenario,
    heading: { title, note },
    revision: 1,
  })
  viewer.seek(cursor)
  watchViolations(viewer)
} catch (error) {
  store.set({ linkError: api.errorMessage(error) })
}
