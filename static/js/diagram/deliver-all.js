/**
 * Creates the "Deliver all" button of the diagram and of the large cluster view.
 */
import { listPendingMessages } from '../model/messages/pending.js'
import { emit, html, svg } from './elements.js'

/** @import { State } from '../model/journal/types.js' */
/** @import { DiagramModel } from './diagram.js' */

/** @returns {HTMLButtonElement} a hidden button that emits rp-deliver-all */
export function createDeliverAllButton() {
  const button = html(
    'button',
    { class: 'deliver-all', type: 'button', 'aria-keyshortcuts': 'G', hidden: '' },
    svg('svg', { viewBox: '0 0 16 16', 'aria-hidden': 'true' }, svg('path', { d: 'M2 4v8l5.2-4zM8.8 4v8L14 8z' })),
    'Deliver all',
  )
  button.addEventListener('click', () => emit(button, 'rp-deliver-all', {}))
  return button
}

/**
 * Reports whether the run is paused with a message to deliver or a write to flush.
 * @param {DiagramModel} model
 * @param {State} state
 */
export function offersDeliverAll({ isWorkbench, playing }, state) {
  if (!isWorkbench || playing) return false
  const hasMessage = listPendingMessages(state).some(({ deliverable }) => deliverable)
  return hasMessage || state.nodes.some(node => node.diskDue > 0 && !node.paused)
}
