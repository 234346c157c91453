// Handles the global keyboard shortcuts. It also lists every shortcut for the help dialog.

import { advancePresentation, setPresenting } from './presentation.js'

/** @typedef {import('./viewer.js').Viewer} Viewer */

/** Matches elements that handle keys themselves. Global shortcuts are ignored while one of them has focus. */
const KEY_HANDLING_ELEMENTS = 'input, select, textarea, dialog, [role="menu"], [role="tablist"], [contenteditable]'

/** @param {Viewer} app @param {() => void} [showHelp] Opens the help dialog. */
export function listenForKeys(app, showHelp) {
  document.addEventListener('keydown', event => {
    const target = /** @type {Element} */ (event.target)
    if (
      event.defaultPrevented ||
      event.ctrlKey ||
      event.metaKey ||
      event.altKey ||
      target.closest(KEY_HANDLING_ELEMENTS)
    )
      return
    if (event.key === 'Escape' && app.store.view.panel !== 'cluster') app.showPanel('cluster')
    else if (event.key === '?' && showHelp) showHelp()
    else if ((app.store.view.page !== 'session' && !app.store.isRecording) || !app.store.branch) return
    else if (event.key === ' ' && !target.closest('button, a, summary')) app.togglePlay()
    else if (event.key === 'ArrowLeft') event.shiftKey ? app.seekKeyEvent(-1) : app.step(-1)
    else if (event.key === 'ArrowRight') event.shiftKey ? app.seekKeyEvent(1) : app.step(1)
    else if (event.key === 'p') setPresenting(app, !app.store.view.presenting)
    else if (event.key === 'Escape' && app.store.view.presenting) setPresenting(app, false)
    else if (event.key === 'PageDown' && app.store.view.presenting) advancePresentation(app)
    else if (event.key === 'PageUp' && app.store.view.presenting) app.seekKeyEvent(-1)
    else if (event.key === 'Home') app.seek(0)
    else if (event.key === 'End') app.seek(app.store.length)
    else if (event.key === 'g') /** @type {HTMLElement|null} */ (document.querySelector('.deliver-all'))?.click()
    else return
    event.preventDefault()
  })
}

/**
 * Every keyboard shortcut of the page, grouped as the help dialog lists them.
 * @type {{title: string, keys: [string, string][]}[]}
 */
export const SHORTCUTS = [
  {
    title: 'Anywhere',
    keys: [
      ['←', 'step back'],
      ['→', 'step forward'],
      ['Shift ←', 'previous key event'],
      ['Shift →', 'next key event'],
      ['Space', 'play or pause'],
      ['Home', 'go to the start'],
      ['End', 'go to the end'],
      ['G', 'deliver all messages'],
      ['P', 'presentation mode'],
      ['Page ↓', 'next key event (presentation mode)'],
      ['Page ↑', 'previous key event (presentation mode)'],
      ['?', 'show this help'],
    ],
  },
  {
    title: 'In the cluster view',
    keys: [
      ['← →', 'previous or next node'],
      ['Shift ← →', 'previous or next message'],
      ['Enter', 'open the node’s menu, or deliver the message'],
    ],
  },
  {
    title: 'On a node’s header',
    keys: [
      ['Enter', 'open the menu'],
      ['T', 'time out'],
      ['N', 'start an election now'],
      ['H', 'send heartbeat'],
      ['C', 'client command'],
      ['F', 'flush to disk'],
      ['X', 'crash or restart'],
      ['P', 'pause or resume'],
      ['I', 'isolate or reconnect'],
      ['M', 'more commands'],
      ['O', 'transfer leadership'],
      ['D', 'step down'],
      ['K', 'take a snapshot'],
      ['R', 'remove from the cluster'],
      ['S', 'override settings'],
      ['E', 'edit state'],
    ],
  },
  {
    title: 'On a client’s header',
    keys: [
      ['Enter', 'open the menu'],
      ['C', 'send a command'],
      ['R', 'retry the last request'],
      ['S', 'change membership'],
      ['X', 'abandon the last request'],
    ],
  },
  {
    title: 'On a message’s handle',
    keys: [
      ['Enter', 'deliver'],
      ['D', 'deliver'],
      ['L', 'delay'],
      ['X', 'drop'],
      ['U', 'duplicate'],
      ['Alt ↓', 'move behind the next message'],
      ['I', 'inspect'],
      ['Shift F10', 'open the menu'],
    ],
  },
]
