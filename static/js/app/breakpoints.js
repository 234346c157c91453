// Tracks the responsive breakpoint of the window.

/** @import { Store } from './store.js' */

const [WIDE, MIDDLE] = ['(min-width: 1100px)', '(min-width: 760px)']

/** Returns the breakpoint for the window's current width. */
export const measureBreakpoint = () =>
  matchMedia(WIDE).matches ? 'wide' : matchMedia(MIDDLE).matches ? 'middle' : 'phone'

/**
 * Updates the store's `breakpoint` as the window is resized.
 * @param {Store} store
 */
export function watchBreakpoint(store) {
  const update = () => store.set({ breakpoint: measureBreakpoint() })
  for (const query of [WIDE, MIDDLE]) matchMedia(query).addEventListener('change', update)
  update()
}
