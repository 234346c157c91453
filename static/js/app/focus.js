// Keeps keyboard and screen reader users from losing their place when the focused element disappears. A component
// that knows a better place for the focus moves it there itself, before this fallback runs.

/** @param {Element} element */
const isShown = element => element.getClientRects().length > 0

/**
 * Focuses an element, even one that is not a control.
 * @param {HTMLElement} element
 */
export function moveFocusTo(element) {
  if (element.tabIndex < 0 && !element.hasAttribute('tabindex')) element.tabIndex = -1
  element.focus({ preventScroll: true })
}

/**
 * Restores the focus whenever the focused element is removed or hidden. The focus moves to the nearest remaining
 * ancestor or, if the whole screen was replaced, to the start of the new screen's content.
 * @param {HTMLElement} screen  The element that contains the current screen.
 */
export function watchFocus(screen) {
  /**
   * The element that last had the focus, followed by its ancestors.
   * @type {HTMLElement[]}
   */
  let path = []
  /**
   * The last `path` inside the screen, to which the focus returns from a dialog, menu or toast.
   * @type {HTMLElement[]}
   */
  let screenPath = []
  let frame = 0
  /** Whether the focused element has left the document since the last check, even if it was then inserted again. */
  let wasRemoved = false
  const observer = new MutationObserver(records => {
    wasRemoved ||= records.some(({ removedNodes }) => [...removedNodes].some(node => node.contains(path[0])))
    frame ||= requestAnimationFrame(restore)
  })

  document.addEventListener('focusin', event => {
    path = event.composedPath().filter(target => target instanceof HTMLElement)
    if (path.includes(screen)) screenPath = path
    // Watching only the ancestors costs nothing while the rest of the screen animates.
    observer.disconnect()
    for (const element of path) observer.observe(element, { childList: true, attributeFilter: ['hidden', 'open'] })
  })

  function restore() {
    const isLost = wasRemoved || !isShown(path[0]) // Otherwise the user may have clicked the background.
    frame = 0
    wasRemoved = false
    const focused = document.activeElement
    if (!isLost) return
    const hasMovedOn = focused && focused !== document.body && isShown(focused)
    if (hasMovedOn) return
    const target = findReplacement()
    if (target) moveFocusTo(target)
    else observer.observe(screen, { childList: true, subtree: true }) // The new screen is still loading.
  }

  /** @returns {HTMLElement|null} */
  function findReplacement() {
    const nearest = (path.some(element => element.matches('dialog:modal')) ? path : screenPath).find(isShown)
    if (nearest && !nearest.contains(screen.querySelector('main') ?? screen)) return nearest
    return screen.querySelector('main h1') ?? screen.querySelector('main')
  }
}
