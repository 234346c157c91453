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
  /** The ID of the animation frame that will call `restore`, or 0 if none is requested. */
  let frame = 0
  /** Whether the focused element has left the document since the last check, even if it was then inserted again. */
  let wasRemoved = false

  const observer = new MutationObserver(records => {
    wasRemoved ||= records.some(({ removedNodes }) => [...removedNodes].some(node => node.contains(path[0])))
    // The delay lets a component move the focus to a better place first.
    if (!frame) frame = requestAnimationFrame(restore)
  })

  document.addEventListener('focusin', event => {
    path = event.composedPath().filter(target => target instanceof HTMLElement)
    if (path.includes(screen)) screenPath = path
    // Watching only the ancestors costs nothing while the rest of the screen animates.
    observer.disconnect()
    for (const element of path) observer.observe(element, { childList: true, attributeFilter: ['hidden', 'open'] })
  })

  /** Moves the focus to a replacement if its element is gone, unless another element has taken the focus. */
  function restore() {
    const isLost = wasRemoved || !isShown(path[0]) // Otherwise the user may have clicked the background.
    frame = 0
    wasRemoved = false
    if (!isLost) return

    const focused = document.activeElement
    const hasMovedOn = focused && focused !== document.body && isShown(focused)
    if (hasMovedOn) return

    const isInOpenDialog = path.some(element => element.matches('dialog:modal'))
    const target = findReplacement(screen, isInOpenDialog ? path : screenPath)
    if (target) moveFocusTo(target)
    else observer.observe(screen, { childList: true, subtree: true }) // The new screen is still loading.
  }
}

/**
 * Returns the first element of `path` that is still shown. If there is none, or if it contains the whole content of the
 * screen, it returns the start of that content instead.
 * @param {HTMLElement} screen
 * @param {HTMLElement[]} path  An element, followed by its ancestors.
 * @returns {HTMLElement|null} Null if the screen has no content yet.
 */
function findReplacement(screen, path) {
  const main = screen.querySelector('main')
  const nearest = path.find(isShown)
  if (nearest && !nearest.contains(main ?? screen)) return nearest
  return screen.querySelector('main h1') ?? main
}
