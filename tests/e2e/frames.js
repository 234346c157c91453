// Decodes the WebSocket messages that a test intercepts.

import { gunzipSync } from 'node:zlib'

/**
 * Returns the JSON text of a message from the server, which may be compressed.
 * @param {string|Buffer} message
 */
export const readFrameText = message => (typeof message === 'string' ? message : gunzipSync(message).toString())
