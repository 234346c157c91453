// Shows which inputs wait for the server's reply.

import { WAITING_ATTRIBUTES } from '../diagram/waiting-marks.js'
import { setSpokenContent } from './announcements.js'

/** @import { Store } from '../app/store.js' */

/** How long inputs must wait before a screen reader is told, in milliseconds. */
const SPOKEN_WAIT_MS = 500

/**
 * Returns the attributes that mark a control, or none if it does not wait.
 * @param {boolean|undefined} isWaiting
 */
export const markWaiting = isWaiting => (isWaiting ? WAITING_ATTRIBUTES : {})

/**
 * Marks the whole page while any input waits, and announces a long wait. Some inputs have no control to mark, such as a
 * key press or a choice from a menu that has closed.
 * @param {Store} store
 */
export function reportWaitingInputs(store) {
  const page = document.documentElement
  let timer = 0
  store.subscribe(() => {
    const isWaiting = store.view.waitingInputs.length > 0
    if (isWaiting === page.hasAttribute('data-input-waiting')) return
    page.toggleAttribute('data-input-waiting', isWaiting)

    clearTimeout(timer)
    if (isWaiting) timer = window.setTimeout(() => setSpokenContent(page, 'Waiting for the result.'), SPOKEN_WAIT_MS)
    else setSpokenContent(page, '')
  })
}
