// Tracks the responsive breakpoint of the window.

/** @import { Store } from './store.js' */

const WIDE = '(min-width: 1100px)'
const MIDDLE = '(min-width: 760px)'

/** Returns the breakpoint for the window's current width. */
export function measureBreakpoint() {
  if (matchMedia(WIDE).matches) return 'wide'
  return matchMedia(MIDDLE).matches ? 'middle' : 'phone'
}

/**
 * Updates the store's `breakpoint` as the window is resized.
 * @param {Store} store
 */
export function watchBreakpoint(store) {
  const update = () => store.set({ breakpoint: measureBreakpoint() })
  for (const query of [WIDE, MIDDLE]) matchMedia(query).addEventListener('change', update)
  update()
}
