// A splitter that resizes a pane by dragging or with the arrow keys. The width is saved as a preference.

import { h } from './vdom.js'
import { setPaneWidth } from '../app/prefs.js'

/** @typedef {import('../app/prefs.js').Pane} Pane */

const MIN_WIDTH = 240
/** The change in width per arrow key press, in pixels. */
const KEYBOARD_STEP = 24

/**
 * @param {Pane} pane  The pane to resize, which must be the splitter's parent element.
 * @param {string} label
 * @param {1|-1} direction  1 if the pane grows to the right, or -1 if it grows to the left.
 */
export function splitter(pane, label, direction) {
  /** @param {Element} handle */
  const widthOf = handle => handle.parentElement?.getBoundingClientRect().width ?? MIN_WIDTH
  /** @param {Element} handle @param {number} width */
  const resize = (handle, width) => {
    const clamped = Math.round(Math.min(Math.max(width, MIN_WIDTH), innerWidth * 0.6))
    setPaneWidth(pane, clamped)
    handle.setAttribute('aria-valuenow', String(clamped))
  }
  return h('div', {
    class: `splitter ${direction > 0 ? 'after' : 'before'}`,
    key: 'splitter',
    role: 'separator',
    tabindex: 0,
    'aria-orientation': 'vertical',
    'aria-label': label,
    'aria-valuemin': MIN_WIDTH,
    'aria-valuenow': MIN_WIDTH,
    title: 'Drag or use the arrow keys to resize. Double-click to reset.',
    ondblclick: () => setPaneWidth(pane, 0),
    onfocus: (/** @type {any} */ { currentTarget: handle }) =>
      handle.setAttribute('aria-valuenow', String(Math.round(widthOf(handle)))),
    onkeydown: (/** @type {any} */ event) => {
      const delta = { ArrowRight: KEYBOARD_STEP, ArrowLeft: -KEYBOARD_STEP }[/** @type {string} */ (event.key)]
      if (!delta) return
      event.preventDefault()
      event.stopPropagation()
      resize(event.currentTarget, widthOf(event.currentTarget) + direction * delta)
    },
    onpointerdown: (/** @type {any} */ event) => {
      const handle = event.currentTarget
      const from = widthOf(handle) - direction * event.clientX
      handle.setPointerCapture(event.pointerId)
      handle.onpointermove = (/** @type {PointerEvent} */ move) => resize(handle, from + direction * move.clientX)
      handle.onpointerup = () => (handle.onpointermove = null)
    },
  })
}
