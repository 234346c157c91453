/**
 * Translates pointer and keyboard input on the diagram into events: clicks, long presses, shortcut keys,
 * drag-to-reorder, focus movement and zooming. The handlers never change the run themselves.
 *
 * @typedef {{buttons: HTMLButtonElement[], pendingMessage: (id: number) => PendingMessage | undefined}} Handles  The
 *   buttons that represent pending messages, in the order of their queues, and a function that looks up a message by
 *   ID.
 */

import { MESSAGE_KEYS } from '../model/input/action-keys.js'
import { HELD } from '../model/journal/types.js'
import { emit } from './elements.js'
import { moveBehindNext, trackDrag } from './reorder.js'
import { hasModifier } from '../model/input/modifier-keys.js'

/** @import { Action } from '../model/journal/types.js' */
/** @import { PendingMessage } from '../model/messages/pending.js' */

const LONG_PRESS_MS = 500

/**
 * @param {HTMLElement} button
 * @returns {{kind: 'node' | 'message', id: number}}
 */
const selectionOf = button =>
  button.dataset.node
    ? { kind: 'node', id: Number(button.dataset.node) }
    : { kind: 'message', id: Number(button.dataset.message) }

/**
 * @param {EventTarget | null} t
 * @returns {HTMLElement | null} the node header or message handle that contains the event target
 */
const closestButton = t => (t instanceof Element ? t.closest('button[data-node], button[data-message]') : null)

/** @param {EventTarget | null} target */
const isTrack = target => target instanceof Element && target.matches('.message-track')

/**
 * Returns the button of the pending message that an element belongs to. The element can be part of the button, or the
 * message's track, label or arrow.
 * @param {EventTarget | null} target
 * @returns {HTMLElement | null}
 */
export function findMessageButton(target) {
  const part = target instanceof Element && target.closest('[data-message]')
  if (!part) return null
  const selector = `[data-pending-message="${part.getAttribute('data-message')}"]`
  return part.closest('rp-diagram, rp-cluster')?.querySelector(selector) ?? null
}

/**
 * Requests the actions of a node or message, or the list of a merged label's messages.
 * @param {HTMLElement} button
 */
export function openMenu(button) {
  if (button.dataset.mergedMessages) return emit(button, 'rp-list-messages', selectionOf(button))
  if (button.dataset.node) emit(button, 'rp-select', selectionOf(button))
  emit(button, 'rp-open-menu', selectionOf(button))
}

/**
 * Requests delivery of a message, or opens its menu if it cannot be delivered.
 * @param {HTMLElement} button
 * @param {PendingMessage} pending
 */
function deliverOrOpenMenu(button, pending) {
  /** @type {Action} */
  const action = { do: 'deliver', message: pending.message.id }
  if (pending.whyNot.deliver) openMenu(button)
  else emit(button, 'rp-action', { action })
}

/** @type {Record<string, (pending: PendingMessage) => Action | null>} */
const SHORTCUT_ACTIONS = {
  [MESSAGE_KEYS.deliver.key]: pending => ({ do: 'deliver', message: pending.message.id }),
  [MESSAGE_KEYS.delay.key]: pending => ({
    do: pending.hold === HELD ? 'release' : 'delay',
    message: pending.message.id,
  }),
  [MESSAGE_KEYS.drop.key]: pending => ({ do: 'drop', message: pending.message.id }),
  [MESSAGE_KEYS.duplicate.key]: pending => ({ do: 'duplicate', message: pending.message.id }),
}

/**
 * Handles clicks, presses and keys on the buttons of nodes and messages within `root`.
 * @param {HTMLElement} root
 * @param {Handles} handles
 */
export function watchGestures(root, handles) {
  watchLongPressAndDrag(root, handles)

  let isTouch = matchMedia('(hover: none)').matches // A screen reader on a phone may click without a pointer event.
  root.addEventListener('pointerdown', event => {
    isTouch = event.pointerType !== 'mouse'
  })
  root.addEventListener('click', event => handleClick(event, handles, isTouch))
  root.addEventListener('keydown', event => {
    isTouch = false
    handleKeyDown(event, handles)
  })

  // Moving the focus to the view would close the message's actions between the press and the click.
  root.addEventListener('mousedown', event => {
    if (isTrack(event.target)) event.preventDefault()
  })
  root.addEventListener('contextmenu', event => {
    const button = closestButton(event.target) ?? findMessageButton(event.target)
    if (!button) return
    event.preventDefault()
    openMenu(button)
  })
}

/**
 * Opens a button's menu on a long touch, and lets the user drag messages. It swallows the click that ends either.
 * @param {HTMLElement} root
 * @param {Handles} handles
 */
function watchLongPressAndDrag(root, handles) {
  let longPressTimer = 0
  let suppressClick = false
  const cancelLongPress = () => clearTimeout(longPressTimer)

  const swallowClick = (/** @type {Event} */ event) => {
    if (suppressClick) event.stopPropagation()
    suppressClick = false
  }
  root.addEventListener('click', swallowClick, { capture: true })

  root.addEventListener('pointerdown', event => {
    suppressClick = false
    cancelLongPress()
    const button = closestButton(event.target)
    if (!button || event.button !== 0 || !event.isPrimary) return

    if (event.pointerType !== 'mouse') {
      longPressTimer = window.setTimeout(() => {
        suppressClick = true
        openMenu(button)
      }, LONG_PRESS_MS)
    }
    if (button.dataset.message) {
      trackDrag(button, event, handles, () => {
        cancelLongPress()
        suppressClick = true
      })
    }
  })
  root.addEventListener('pointerup', cancelLongPress)
  root.addEventListener('pointercancel', cancelLongPress)
}

/**
 * Delivers a single message whose button is clicked. A tap, or a click on a node, a merged label or a track, opens a
 * menu instead.
 * @param {MouseEvent} event
 * @param {Handles} handles
 * @param {boolean} isTouch
 */
function handleClick({ target }, handles, isTouch) {
  const button = closestButton(target)
  const trackOwner = isTrack(target) && findMessageButton(target)
  if (trackOwner) openMenu(trackOwner)
  if (!button) return

  const pending = handles.pendingMessage(selectionOf(button).id)
  if (button.dataset.node || button.dataset.mergedMessages || isTouch) openMenu(button)
  else if (pending) deliverOrOpenMenu(button, pending)
}

/** @param {string} letter */
const isMessageShortcut = letter => Boolean(SHORTCUT_ACTIONS[letter]) || letter === MESSAGE_KEYS.inspect.key

/**
 * Handles the shortcuts of the focused node or message. Any other key propagates.
 * @param {KeyboardEvent} event
 * @param {Handles} handles
 */
function handleKeyDown(event, handles) {
  const button = closestButton(event.target)
  if (!button || event.ctrlKey || event.metaKey) return

  const pending = button.dataset.message ? handles.pendingMessage(selectionOf(button).id) : undefined
  const letter = event.key.toLowerCase()
  const isMenuKey = event.key === 'ContextMenu' || (event.key === 'F10' && event.shiftKey)
  // A shortcut cannot say which of a merged label's messages it is for.
  const needsChoice = button.dataset.mergedMessages && isMessageShortcut(letter)

  if (event.altKey) {
    if (!pending || event.key !== 'ArrowDown') return
    const hasMoved = moveBehindNext(button, handles)
    if (!hasMoved) return
  } else if (isMenuKey || needsChoice) {
    openMenu(button)
  } else if (pending && letter === MESSAGE_KEYS.inspect.key) {
    emit(button, 'rp-select', selectionOf(button))
  } else if (pending && SHORTCUT_ACTIONS[letter]) {
    emit(button, 'rp-action', { action: SHORTCUT_ACTIONS[letter](pending) })
  } else {
    return
  }
  event.preventDefault()
  event.stopPropagation()
}

/**
 * Implements a roving tabindex with one tab stop each for the node headers, the folds and the pending
 * messages. The arrow keys move within a group, and Up and Down also move between the headers and the messages.
 * @param {HTMLElement} root
 * @param {() => HTMLElement[]} headers
 * @param {() => HTMLElement[]} folds
 * @param {() => HTMLElement[]} handles
 */
export function watchRovingFocus(root, headers, folds, handles) {
  root.addEventListener('keydown', event => {
    if (hasModifier(event) || !(event.target instanceof HTMLElement)) return
    const next =
      nextInColumn(event.key, event.target, folds()) ??
      nextHeaderOrHandle(event.key, event.target, headers(), handles())
    if (!next) return
    event.preventDefault()
    event.stopPropagation()
    next.focus()
  })

  root.addEventListener('focusin', event => {
    for (const group of [headers(), folds(), handles()]) {
      const hasFocus = group.some(button => button === event.target)
      if (!hasFocus) continue
      for (const button of group) button.tabIndex = button === event.target ? 0 : -1
    }
  })
}

/**
 * @param {string} key
 * @param {HTMLElement} from
 * @param {HTMLElement[]} column
 * @returns {HTMLElement | undefined}
 */
function nextInColumn(key, from, column) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[key]
  return step && column.includes(from) ? column[column.indexOf(from) + step] : undefined
}

/**
 * Returns the button to which an arrow key moves, if any. The headers form a row that wraps around, and the handles
 * form a column below it.
 * @param {string} key
 * @param {HTMLElement} from
 * @param {HTMLElement[]} headers
 * @param {HTMLElement[]} handles
 * @returns {HTMLElement | undefined}
 */
function nextHeaderOrHandle(key, from, headers, handles) {
  const headerIndex = headers.indexOf(from)
  if (headerIndex >= 0) {
    if (key === 'ArrowRight') return headers[(headerIndex + 1) % headers.length]
    if (key === 'ArrowLeft') return headers[(headerIndex + headers.length - 1) % headers.length]
    return key === 'ArrowDown' ? handles[0] : undefined
  }

  const handleIndex = handles.indexOf(from)
  if (handleIndex < 0) return undefined
  if (key === 'ArrowDown') return handles[Math.min(handleIndex + 1, handles.length - 1)]
  if (key !== 'ArrowUp') return undefined
  if (handleIndex > 0) return handles[handleIndex - 1]
  return headers.find(header => header.tabIndex === 0) ?? headers[0]
}

/** The factor by which the distance between two fingers must change to zoom by one step. */
const PINCH_STEP_RATIO = 1.35

/**
 * Handles zooming by pinch, Ctrl+wheel and the plus and minus keys.
 * @param {HTMLElement} root
 * @param {(steps: number) => void} zoom  Called with the number of steps to zoom out, which is negative to zoom in.
 */
export function watchZoom(root, zoom) {
  watchPinch(root, zoom)
  root.addEventListener(
    'wheel',
    event => {
      if (!event.ctrlKey && !event.metaKey) return
      event.preventDefault()
      zoom(event.deltaY > 0 ? 1 : -1)
    },
    { passive: false },
  )
  root.addEventListener('keydown', event => {
    if (hasModifier(event)) return
    if (event.key === '+' || event.key === '=') zoom(-1)
    else if (event.key === '-') zoom(1)
  })
}

/**
 * Zooms in when two fingers spread apart and out when they pinch together.
 * @param {HTMLElement} root
 * @param {(steps: number) => void} zoom
 */
function watchPinch(root, zoom) {
  // The distance between the fingers at the start or at the latest zoom step, or 0 if there is no pinch.
  let startDistance = 0
  /** @param {TouchEvent} e */
  const touchDistance = ({ touches: [a, b] }) => Math.hypot(a.clientX - b.clientX, a.clientY - b.clientY)

  /** @param {Event} event */
  const move = event => {
    const touchEvent = /** @type {TouchEvent} */ (event)
    if (touchEvent.touches.length !== 2 || !startDistance) return
    touchEvent.preventDefault()

    const ratio = touchDistance(touchEvent) / startDistance
    const isLessThanStep = ratio < PINCH_STEP_RATIO && ratio > 1 / PINCH_STEP_RATIO
    if (isLessThanStep) return
    startDistance = touchDistance(touchEvent)
    zoom(ratio > 1 ? -1 : 1)
  }

  /** @param {TouchEvent} event */
  const start = event => {
    startDistance = event.touches.length === 2 ? touchDistance(event) : 0
    if (!startDistance) return
    // Listen on the touched elements, because a zoom step removes them from the DOM and their events then stop
    // bubbling to the root.
    for (const { target } of event.touches) target.addEventListener('touchmove', move, { passive: false })
  }
  root.addEventListener('touchstart', start, { passive: true })
}
