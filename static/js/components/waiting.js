// Marks a control whose input waits for the server's reply.

/**
 * Returns the attributes that stripe a control and tell a screen reader that it waits.
 * @param {boolean|undefined} isWaiting
 */
export const markWaiting = isWaiting =>
  isWaiting ? { 'data-waiting': true, 'aria-description': 'Waiting for the server' } : {}
