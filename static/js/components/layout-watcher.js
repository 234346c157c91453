// Notices changes to the top of the page without measuring it in every frame.

/** The events that can move an element although the DOM stays the same. */
const LAYOUT_EVENTS = ['scroll', 'animationend', 'transitionend']

/**
 * Returns `node` and its descendants, without the elements that start at or below `bottom` and without the content of
 * hidden elements. A playing run changes those in every frame.
 * @param {Node} node
 * @param {number} bottom  In pixels from the top of the window.
 * @returns {Node[]}
 */
function listNodesAbove(node, bottom) {
  if (node instanceof Element) {
    if (node.getBoundingClientRect().top >= bottom) return []
    if (getComputedStyle(node).display === 'none') return [node]
  }
  return [node, ...[...node.childNodes].flatMap(child => listNodesAbove(child, bottom))]
}

/**
 * Calls `onChange` in the animation frame that follows a possible change to the layout above `bottom`. It watches only
 * the nodes that are there now, so `onChange` must stop the watch and start a new one.
 * @param {number} bottom  In pixels from the top of the window.
 * @param {() => void} onChange
 * @returns {() => void} A function that stops the watch.
 */
export function watchLayoutAbove(bottom, onChange) {
  let frame = 0
  function schedule() {
    frame ||= requestAnimationFrame(onChange)
  }

  const nodes = new Set(listNodesAbove(document, bottom))
  const observer = new MutationObserver(schedule)
  for (const node of nodes) observer.observe(node, { attributes: true, characterData: true, childList: true })

  const listening = new AbortController()
  const options = { capture: true, signal: listening.signal }
  addEventListener('resize', schedule, options)
  document.addEventListener('load', schedule, options) // The style sheet of a lazily loaded screen has arrived.
  document.addEventListener('toggle', schedule, options) // A popover can reach the top from anywhere in the DOM.
  for (const type of LAYOUT_EVENTS) {
    document.addEventListener(type, ({ target }) => nodes.has(/** @type {Node} */ (target)) && schedule(), options)
  }

  return () => {
    cancelAnimationFrame(frame)
    observer.disconnect()
    listening.abort()
  }
}
