/**
 * Manages the handles of pending messages, which are HTML buttons positioned over the diagram.
 *
 * @typedef {import('./scene.js').Handle} Handle
 * @typedef {import('../model/pending.js').PendingMessage} PendingMessage
 */
import { describePendingMessage, messageFamily } from '../model/format.js'
import { html, svg } from './elements.js'
import { HANDLE_ICONS, handleIconName } from './symbols.js'

export class MessageHandles {
  /** @type {Map<number, HTMLButtonElement>} */
  #buttons = new Map()
  /** @type {Map<number, PendingMessage>} */
  #messages = new Map()

  /**
   * @param {HTMLElement} root
   * @param {HTMLElement} focusFallback  The element that receives focus when the last handle is removed.
   */
  constructor(root, focusFallback) {
    this.root = root
    this.focusFallback = focusFallback
  }

  /** @returns {HTMLButtonElement[]} the handle buttons, from top to bottom */
  get buttons() {
    return [...this.#buttons.values()]
  }

  /** @param {number} id @returns {PendingMessage | undefined} */
  pendingMessage(id) {
    return this.#messages.get(id)
  }

  /** @param {Handle[]} handles @param {number} radius @param {boolean} readOnly @param {number} selected */
  update(handles, radius, readOnly, selected) {
    const focused = document.activeElement
    const focusedIndex = this.buttons.findIndex(b => b === focused)
    const old = this.#buttons
    this.#buttons = new Map()
    this.#messages = new Map()
    for (const h of handles) {
      const { id } = h.message.m
      const button = old.get(id) ?? html('button', { class: 'diagram-handle', type: 'button', 'data-message': id })
      old.delete(id)
      this.#buttons.set(id, button)
      this.#messages.set(id, h.message)
      renderHandle(button, h, radius, readOnly, selected === id)
    }
    for (const stale of old.values()) stale.remove()
    this.#reorderButtons()
    const next = this.buttons[Math.min(focusedIndex, this.buttons.length - 1)] ?? this.focusFallback
    if (focusedIndex >= 0 && !this.root.contains(document.activeElement)) next.focus({ preventScroll: true })
  }

  /** Sorts the buttons into row order. It moves as few as possible because moving a button drops its focus. */
  #reorderButtons() {
    let next = /** @type {ChildNode | null} */ (this.root.firstChild)
    for (const button of this.#buttons.values()) {
      if (button === next) next = next.nextSibling
      else this.root.insertBefore(button, next)
    }
    const all = this.buttons
    const tabStop = all.find(b => b === document.activeElement) ?? all[0]
    for (const b of all) b.tabIndex = b === tabStop ? 0 : -1
  }
}

/**
 * @param {HTMLButtonElement} button
 * @param {Handle} h
 * @param {number} radius
 * @param {boolean} readOnly
 * @param {boolean} selected
 */
function renderHandle(button, { message: w, x, y, hint }, radius, readOnly, selected) {
  button.style.transform = `translate(${(x - radius).toFixed(1)}px, ${(y - radius).toFixed(1)}px)`
  button.style.width = button.style.height = `${2 * radius}px`
  const icon = handleIconName(w)
  button.className = `diagram-handle ${messageFamily(w.m)} ${icon}${hint ? ' hint' : ''}${selected ? ' selected' : ''}`
  const name = describePendingMessage(w)
  if (button.getAttribute('aria-label') !== name) {
    button.setAttribute('aria-label', name)
    button.title = name
  }
  button.setAttribute('aria-disabled', String(readOnly))
  if (button.dataset.icon !== icon) {
    button.dataset.icon = icon
    button.replaceChildren(
      svg('svg', { viewBox: '-9 -9 18 18', 'aria-hidden': 'true' }, svg('path', { d: HANDLE_ICONS[icon] })),
    )
  }
}
