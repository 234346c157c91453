// An HTTP reverse proxy that publishes a server under a sub-path.

import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { connect } from 'node:net'
import { pipeline } from 'node:stream'

/**
 * Starts a proxy that forwards requests and WebSockets under `prefix`, and responds to all others with status 404.
 * @param {string} upstream  the URL of a local server that accepts any 127.0.0.1 port in the Host header
 * @param {{prefix: string, strip: boolean}} options  `strip` removes the prefix from each path
 * @returns {Promise<{url: string, close: () => Promise<void>}>} `url` ends with the prefix
 */
export async function startReverseProxy(upstream, { prefix, strip }) {
  const { hostname: host, port } = new URL(upstream)
  /** Returns the path to request from the server, or '' if `path` is outside the prefix. */
  const upstreamPath = (path = '') => {
    const rest = path.slice(prefix.length)
    if (!path.startsWith(prefix) || !/^($|[/?])/.test(rest)) return ''
    return strip ? rest.replace(/^\/?/, '/') : path
  }
  const ignoreDisconnect = () => {}
  const proxy = createServer((incoming, outgoing) => {
    const path = upstreamPath(incoming.url)
    if (!path) return void outgoing.writeHead(404).end()
    const forwarded = request({ host, port, path, method: incoming.method, headers: incoming.headers }, response =>
      pipeline(response, outgoing.writeHead(response.statusCode ?? 502, response.headers), ignoreDisconnect),
    )
    forwarded.on('error', () => outgoing.destroy())
    incoming.pipe(forwarded)
  })
  proxy.on('upgrade', (incoming, browser) => {
    const path = upstreamPath(incoming.url)
    if (!path) return void browser.end('HTTP/1.1 404 Not Found\r\n\r\n')
    const server = connect(Number(port), host)
    const headers = Object.entries(incoming.headers).map(([name, value]) => `${name}: ${value}\r\n`)
    server.write(`GET ${path} HTTP/1.1\r\n${headers.join('')}\r\n`)
    pipeline(browser, server, browser, ignoreDisconnect)
  })
  /** @type {Set<import('node:net').Socket>} */
  const sockets = new Set()
  proxy.on('connection', socket => sockets.add(socket))
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (proxy.address()).port}${prefix}`,
    async close() {
      for (const socket of sockets) socket.destroy()
      await once(proxy.close(), 'close')
    },
  }
}
