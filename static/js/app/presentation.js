// Presentation mode shows only the run, in large type, and lets a presentation remote advance from one key event to
// the next.

import { countDeliverable } from './store.js'

/** @typedef {import('./viewer.js').Viewer} Viewer */

/**
 * The window height, in pixels, at which presentation mode would use a scale factor of 1. This makes text 24 px high
 * in a 1080 px window.
 */
const BASE_WINDOW_HEIGHT_PX = 470

/** Enters or leaves presentation mode. @param {Viewer} app @param {boolean} presenting */
export function setPresenting({ store }, presenting) {
  const root = document.documentElement
  root.toggleAttribute('data-presentation', presenting)
  removeEventListener('resize', updateScale)
  if (presenting) addEventListener('resize', updateScale)
  updateScale()
  store.set({ presenting })
}

/** Sets the `--scale` CSS variable from the window height, or removes it outside presentation mode. */
function updateScale() {
  const { dataset, style } = document.documentElement
  if (dataset.presentation === undefined) style.removeProperty('--scale')
  else style.setProperty('--scale', Math.min(Math.max(innerHeight / BASE_WINDOW_HEIGHT_PX, 1.5), 6).toFixed(2))
}

/**
 * Reports whether the cursor is at the end of a finished script with nothing left to deliver.
 * @param {import('./store.js').Store} store
 */
export const isScenarioFinished = ({ atEnd, branch, state }) =>
  atEnd && state && branch?.info.script?.done && !countDeliverable(state)

/** Plays to the next key event, or jumps straight to it if playback is already running. @param {Viewer} app */
export function advancePresentation(app) {
  const { branch, view } = app.store
  if (view.playing && branch && !app.store.atEnd) app.seek(branch.landmarks.keyEventAfter(view.cursor))
  else if (!view.playing && !isScenarioFinished(app.store)) app.togglePlay()
}
