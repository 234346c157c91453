// The transport carries the page's API requests and live connections. It uses the network unless the page is part of a
// static site, which replaces it with worker-transport.js.

/**
 * The part of the WebSocket interface that the page uses.
 * @typedef {Pick<WebSocket, 'readyState' | 'CONNECTING' | 'onopen' | 'onmessage' | 'onclose' |
 *   'close'> & {send: (text: string) => void}} Socket
 */
/**
 * Paths are relative to the document and include the query, such as `api/scenarios`.
 * @typedef {object} Transport
 * @property {(path: string, init?: RequestInit) => Promise<Response>} fetch  Sends a request. If no response arrives,
 *   the promise is rejected with an error whose message is meant for the user.
 * @property {(path: string, acceptsGzip?: boolean) => Socket} connect  Opens a live connection. If `acceptsGzip` is
 *   true, a message may be an ArrayBuffer that holds a gzipped frame.
 * @property {() => Promise<boolean>} [seemsToBlockSockets]  Reports whether HTTP requests succeed although none of the
 *   page's live connections has ever opened.
 */

let hasOpenedSocket = false

/**
 * Adds the token of a server that runs the user's program. See web/guard/token.go.
 * @param {string} path
 */
function withToken(path) {
  try {
    const token = localStorage.getItem('raftplay.token')
    return token ? `${path}${path.includes('?') ? '&' : '?'}token=${token}` : path
  } catch {
    return path // The browser blocks storage, as it may in an embed.
  }
}

/** @type {Transport} */
export let transport = {
  fetch: (path, init) =>
    fetch(withToken(path), init).catch(() => {
      throw new Error('Cannot reach the server. It may have stopped, or you may be offline. Please try again.')
    }),
  connect: (path, acceptsGzip) => {
    const url = new URL(withToken(path), document.baseURI)
    if (acceptsGzip) url.searchParams.set('gzip', '1')
    const socket = new WebSocket(url.href.replace('http', 'ws'))
    socket.binaryType = 'arraybuffer'
    socket.addEventListener('open', () => (hasOpenedSocket = true))
    return socket
  },
  seemsToBlockSockets: async () => {
    if (hasOpenedSocket) return false
    const response = await transport.fetch('healthz', { cache: 'no-store' }).catch(() => null)
    return Boolean(response?.ok) && !hasOpenedSocket // A socket can have opened during the request.
  },
}

/**
 * Replaces the transport. Call it before the first request.
 * @param {Transport} replacement
 */
export function setTransport(replacement) {
  transport = replacement
}
