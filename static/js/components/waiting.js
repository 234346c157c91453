// Marks a control whose input waits for the server's reply.

import { WAITING_ATTRIBUTES } from '../diagram/waiting-marks.js'

/**
 * Returns the attributes that mark a control, or none if it does not wait.
 * @param {boolean|undefined} isWaiting
 */
export const markWaiting = isWaiting => (isWaiting ? WAITING_ATTRIBUTES : {})
