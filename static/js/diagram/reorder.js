// Moves a pending message behind others in its queue, by dragging or with the keyboard.

import { emit, html } from './elements.js'

/** @import { Action } from '../model/journal/types.js' */
/** @import { PendingMessage } from '../model/messages/pending.js' */
/** @import { Handles } from './gestures.js' */

const DRAG_THRESHOLD_PX = 8

/**
 * Returns the ID of a handle's message.
 * @param {HTMLElement} button
 */
const messageOf = button => Number(button.dataset.message)

/**
 * Requests that a message move behind the next one in its queue.
 * @param {HTMLElement} button
 * @param {Handles} handles
 * @returns {boolean} False if the button has no message, or if its message is the last one.
 */
export function moveBehindNext(button, handles) {
  const pending = handles.pendingMessage(messageOf(button))
  const next = pending && findHandlesQueuedAfter(handles, pending)[0]
  if (!pending || !next) return false
  requestReorder(button, next)
  return true
}

/**
 * Requests that the message of the handle `button` move behind that of the handle `after`.
 * @param {HTMLElement} button
 * @param {HTMLElement} after
 */
function requestReorder(button, after) {
  /** @type {Action} */
  const action = { do: 'reorder', message: messageOf(button), after: messageOf(after) }
  emit(button, 'rp-action', { action })
}

/**
 * @param {Handles} handles
 * @param {PendingMessage} pending
 * @returns {HTMLButtonElement[]} the handles of the messages queued behind `pending`, in queue order
 */
function findHandlesQueuedAfter(handles, pending) {
  return handles.buttons.filter(b => {
    const other = handles.pendingMessage(messageOf(b))
    if (!other) return false
    return other.at === pending.at && other.outbox === pending.outbox && other.position > pending.position
  })
}

/**
 * Tracks a drag of a message handle. If the handle is dropped below other messages in the same queue, its message
 * moves behind the last of them.
 * @param {HTMLElement} button
 * @param {PointerEvent} downEvent
 * @param {Handles} handles
 * @param {() => void} onDragStart
 */
export function trackDrag(button, downEvent, handles, onDragStart) {
  const moved = handles.pendingMessage(messageOf(button))
  if (!moved || findHandlesQueuedAfter(handles, moved).length === 0) return

  let dragging = false
  const list = /** @type {HTMLElement} */ (button.parentElement)
  const dropIndicator = html('div', { class: 'diagram-drop-indicator' }, html('span', {}, 'move here'))
  /** @param {PointerEvent} event */
  const findDropTarget = event =>
    findHandlesQueuedAfter(handles, moved).findLast(handle => handle.getBoundingClientRect().top < event.clientY)

  /** @param {PointerEvent} event */
  const move = event => {
    const distance = event.clientY - downEvent.clientY
    if (!dragging) {
      if (Math.abs(distance) < DRAG_THRESHOLD_PX) return
      dragging = true
      onDragStart()
      button.classList.add('dragged')
      list.append(dropIndicator)
    }

    button.style.translate = `0 ${distance}px`
    const dropTarget = findDropTarget(event)
    const box = (dropTarget ?? button).getBoundingClientRect()
    dropIndicator.hidden = !dropTarget
    const indicatorGap = 3
    dropIndicator.style.transform = `translateY(${box.bottom + indicatorGap - list.getBoundingClientRect().top}px)`
  }

  /** @param {PointerEvent} event */
  const end = event => {
    document.removeEventListener('pointermove', move)
    document.removeEventListener('pointerup', end)
    document.removeEventListener('pointercancel', end)
    button.style.translate = ''
    button.classList.remove('dragged')
    dropIndicator.remove()

    const dropTarget = dragging && event.type === 'pointerup' ? findDropTarget(event) : undefined
    if (dropTarget) requestReorder(button, dropTarget)
  }

  document.addEventListener('pointermove', move)
  document.addEventListener('pointerup', end)
  document.addEventListener('pointercancel', end)
}
