// Tracks the responsive breakpoint of the window.

/**
 * Updates the store's `breakpoint` as the window is resized, and closes the side panel at phone width.
 * @param {import('./store.js').Store} store
 */
export function watchBreakpoint(store) {
  const wide = matchMedia('(min-width: 1180px)')
  const middle = matchMedia('(min-width: 760px)')
  const update = () => {
    store.set({ breakpoint: wide.matches ? 'wide' : middle.matches ? 'middle' : 'phone' })
    if (!middle.matches) store.set({ panelOpen: false })
  }
  wide.addEventListener('change', update)
  middle.addEventListener('change', update)
  update()
}
