// A wire between browsers and a server on which everything is counted, as it goes over it.

import { once } from 'node:events'
import { connect, createServer } from 'node:net'

/** How each request begins on the wire. What follows an upgrade has no such lines. */
const REQUEST = /^(?:GET|HEAD|POST|DELETE) (\S+) HTTP\/1\.1\r\n/

export class Wire {
  /** Bytes in both directions, with all headers. */
  bytes = 0
  /** The paths that were asked for, in their order. @type {string[]} */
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
        const request = from === browser && REQUEST.exec(chunk.toString('latin1'))
        if (request) this.requests.push(request[1])
        this.bytes += chunk.length
      })
      from.on('error', () => to.destroy())
      from.on('close', () => this.#sockets.delete(from))
      from.pipe(to)
    }
  })

  /** @param {number} port  of a server on this machine, which answers to any port of 127.0.0.1 */
  constructor(port) {
    this.port = port
  }

  /** @returns {Promise<string>} the address of the end for browsers */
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
