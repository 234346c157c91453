/**
 * Manages the handles of pending messages, which are transparent HTML buttons over their shapes in the diagram.
 */
import { messageFamily } from '../model/text/format.js'
import { nameMessageButton } from '../model/messages/message-notation.js'
import { isHighlighted } from '../model/teaching/highlights.js'
import { html, setText } from './elements.js'
import { toPixels } from './coordinates.js'

/** @import { PendingMessage } from '../model/messages/pending.js' */
/** @import { View } from './coordinates.js' */
/** @import { DiagramModel } from './diagram.js' */
/** @import { Handle } from './scene.js' */

/** The durations of the animations for a delivered and for a lost message, in milliseconds. */
const DELIVERY_MS = 250
const FADE_MS = 200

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

  /** @returns {HTMLButtonElement[]} the handle buttons, in the order of their queues */
  get buttons() {
    return [...this.#buttons.values()]
  }

  /**
   * @param {number} id
   * @returns {PendingMessage | undefined}
   */
  pendingMessage(id) {
    return this.#messages.get(id)
  }

  /** The ID of the message whose handle is hovered, is the subject of the action popover, or has the focus, or 0. */
  get activeMessage() {
    const [button] = ['[data-actions-open]', ':hover', ':focus-visible'].flatMap(state =>
      this.buttons.filter(b => b.matches(state)),
    )
    return Number(button?.dataset.message ?? 0)
  }

  /**
   * Calls `onChange` whenever `activeMessage` may have changed.
   * @param {() => void} onChange
   */
  watchActiveMessage(onChange) {
    for (const type of ['pointerover', 'pointerout', 'focusin', 'focusout']) this.root.addEventListener(type, onChange)
    new MutationObserver(onChange).observe(this.root, { subtree: true, attributeFilter: ['data-actions-open'] })
  }

  /**
   * Animates the handles of the messages that have just ended. A delivered message moves to its receiver, and a lost
   * message fades. The animated copies are decorative, so the next update can remove the handles at once.
   * @param {View} view
   */
  animateEnded(view) {
    const { heights, cursor, metrics } = view
    for (const [id, button] of this.#buttons) {
      const lifecycle = heights.index.journal.message(id)
      const hasEnded = lifecycle?.endedSeq && lifecycle.endedSeq <= cursor
      // The same ID is another message in another journal.
      if (!hasEnded || lifecycle.message !== this.#messages.get(id)?.message) continue

      const copy = html('div', { class: `diagram-ghost ${messageFamily(lifecycle.message)}` })
      copy.style.cssText = button.style.cssText
      this.root.after(copy)

      let animation
      if (lifecycle.outcome === 'handle') {
        const x = metrics.x(lifecycle.message.to) - parseFloat(button.style.width) / 2
        const y = toPixels(view, heights.yOf(lifecycle.endedSeq)) - metrics.handleHeight / 2
        const arrived = { transform: `translate(${x}px, ${y}px) scale(0.1)`, opacity: 0.3 }
        animation = copy.animate(arrived, { duration: DELIVERY_MS, easing: 'ease-out' })
      } else {
        animation = copy.animate({ opacity: 0 }, FADE_MS)
      }
      animation.onfinish = () => copy.remove()
      animation.oncancel = () => copy.remove()
    }
  }

  /**
   * Gives each handle a button, reusing those of the messages that remain.
   * @param {Handle[]} handles
   * @param {{readOnly: boolean, selected: number} & Partial<DiagramModel>} state  Only the playground
   *   suggests a message, because on any other screen the suggestion could answer a question or solve a task.
   */
  update(handles, { readOnly, selected, playing, isWorkbench, highlights = [] }) {
    const focusedIndex = this.buttons.findIndex(button => button === document.activeElement)

    const old = this.#buttons
    this.#buttons = new Map()
    this.#messages = new Map()
    for (const handle of handles) {
      const { id } = handle.message.message
      const button = old.get(id) ?? createButton(id)
      old.delete(id)
      this.#buttons.set(id, button)
      this.#messages.set(id, handle.message)

      const hint = handle.hint && Boolean(isWorkbench) && !playing
      renderHandle(button, { ...handle, hint }, readOnly, selected === id)
      button.classList.toggle('highlighted', isHighlighted(handle.message.message, highlights))
    }
    for (const stale of old.values()) stale.remove()
    this.#reorderButtons()

    const hasLostFocus = focusedIndex >= 0 && !this.root.contains(document.activeElement)
    if (hasLostFocus) {
      // During playback, the focus would hop from message to message, and Space would deliver one instead of pausing.
      const neighbor = this.buttons[focusedIndex] ?? this.buttons.at(-1)
      const next = neighbor && !playing ? neighbor : this.focusFallback
      next.focus({ preventScroll: true })
    }
  }

  /** Sorts the buttons into queue order. It moves as few as possible because moving a button drops its focus. */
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

/** @param {number} id  The message's ID. */
const createButton = id =>
  html('button', { class: 'diagram-handle', type: 'button', 'data-message': id, 'data-pending-message': id })

/**
 * Moves a button over its handle, and updates its state and its accessible name.
 * @param {HTMLButtonElement} button
 * @param {Handle} handle
 * @param {boolean} readOnly
 * @param {boolean} selected
 */
function renderHandle(button, handle, readOnly, selected) {
  const { message: pending, x, y, hint } = handle
  button.style.transform = `translate(${(x - handle.width / 2).toFixed(1)}px, ${(y - handle.height / 2).toFixed(1)}px)`
  button.style.width = `${handle.width}px`
  button.style.height = `${handle.height}px`
  button.classList.toggle('hint', hint && !readOnly)
  button.classList.toggle('selected', selected)

  const name = nameMessageButton(pending)
  setText(button, name, 'aria-label')
  setText(button, readOnly ? name : '', 'title') // Otherwise the action popover describes the message.
  button.setAttribute('aria-disabled', String(readOnly))
}
