// Tracks the responsive breakpoint of the window.

/**
 * Updates the store's `breakpoint` as the window is resized.
 * @param {import('./store.js').Store} store
 */
export function watchBreakpoint(store) {
  const wide = matchMedia('(min-width: 1100px)')
  const middle = matchMedia('(min-width: 760px)')
  const update = () => {
    store.set({ breakpoint: wide.matches ? 'wide' : middle.matches ? 'middle' : 'phone' })
  }
  wide.addEventListener('change', update)
  middle.addEventListener('change', update)
  update()
}
