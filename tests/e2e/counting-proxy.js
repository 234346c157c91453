// A TCP proxy that counts the requests and bytes between browsers and a server.

import { once } from 'node:events'
import { connect, createServer } from 'node:net'

/** Matches an HTTP request line. WebSocket frames have none, so they count only as bytes. */
const REQUEST_LINE = /^(?:GET|HEAD|POST|DELETE) (\S+) HTTP\/1\.1\r\n/

export class CountingProxy {
  /** The total bytes in both directions, including headers. */
  bytes = 0
  /** The requested paths, in order. @type {string[]} */
  requests = []
  /** @type {Set<import('node:net').Socket>} */
  #sockets = new Set()
  #server = createServer(browser => {
    const server = connect(this.port)
    for (const [from, to] of [
      [browser, server],
      [server, browser],
    ]) {
      this.#sockets.add(from)
      from.on('data', chunk => {
        const request = from === browser && REQUEST_LINE.exec(chunk.toString('latin1'))
        if (request) this.requests.push(request[1])
        this.bytes += chunk.length
      })
      from.on('error', () => to.destroy())
      from.on('close', () => this.#sockets.delete(from))
      from.pipe(to)
    }
  })

  /** @param {number} port  the port of a local server that accepts any 127.0.0.1 port in the Host header */
  constructor(port) {
    this.port = port
  }

  /** @returns {Promise<string>} the URL at which the proxy is listening */
  async open() {
    this.#server.listen(0, '127.0.0.1')
    await once(this.#server, 'listening')
    return `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (this.#server.address()).port}`
  }

  async close() {
    for (const socket of this.#sockets) socket.destroy()
    this.#server.close()
    await once(this.#server, 'close')
  }
}
