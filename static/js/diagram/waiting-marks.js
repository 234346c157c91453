// Marks the nodes, messages and buttons of a view whose inputs wait for the server.

/** @import { DiagramModel } from './diagram.js' */

/**
 * The attributes that stripe a control and tell a screen reader that it waits. A description would be spoken after
 * every input, even on a fast connection.
 */
export const WAITING_ATTRIBUTES = { 'data-waiting': '', 'aria-busy': 'true' }

const MARKABLE_BUTTONS = 'button:is([data-node], [data-pending-message], [data-past-message], .deliver-all)'

/**
 * The views that may have marks. In the others, a frame of playback need not look at any button.
 * @type {WeakSet<HTMLElement>}
 */
const markedViews = new WeakSet()

/**
 * Updates the marks of a view's buttons. Call it at the end of each drawing.
 * @param {HTMLElement} view
 * @param {DiagramModel} model
 */
export function drawWaitingMarks(view, { waitingInputs = [] }) {
  if (waitingInputs.length === 0 && !markedViews.has(view)) return
  if (waitingInputs.length > 0) markedViews.add(view)
  else markedViews.delete(view)

  for (const button of /** @type {NodeListOf<HTMLElement>} */ (view.querySelectorAll(MARKABLE_BUTTONS))) {
    const isWaiting = waitingInputs.some(input => isControlOf(input, button))
    for (const [name, value] of Object.entries(WAITING_ATTRIBUTES)) {
      if (isWaiting) button.setAttribute(name, value)
      else button.removeAttribute(name)
    }
  }
}

/**
 * @param {NonNullable<DiagramModel['waitingInputs']>[number]} input
 * @param {HTMLElement} button
 */
function isControlOf({ name, node, message }, { dataset, classList }) {
  if (classList.contains('deliver-all')) return name === 'deliver-all'
  if (dataset.node) return Number(dataset.node) === node
  const messageIds = dataset.mergedMessages ?? dataset.pendingMessage ?? dataset.pastMessage ?? ''
  return messageIds.split(' ').includes(String(message))
}
