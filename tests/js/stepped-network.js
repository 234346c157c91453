// A transport that holds each request of a page until the test delivers it to a real server or loses it. Only one
// request is on its way at a time, so the test decides the order of all events.

import { AsyncLocalStorage } from 'node:async_hooks'
import { once } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import { setTransport, transport } from '../../static/js/net/transport.js'

/** @typedef {'delivered'|'request lost'|'response lost'|'response cut off'} Outcome */

/** Opens a WebSocket connection that serves one request at a time. @param {string} url */
export async function openSocket(url) {
  const socket = new WebSocket(url.replace('http', 'ws'))
  /** @type {any[]} */
  const frames = []
  let wake = () => {}
  const receive = (/** @type {object} */ frame) => {
    frames.push(frame)
    wake()
  }
  socket.onmessage = ({ data }) => receive(JSON.parse(data))
  socket.onclose = ({ code }) => receive({ type: 'closed', code })
  await once(socket, 'open')
  return {
    close: () => socket.close(),
    /** Returns the frames up to the one of type `until`, a rejection or the end of the connection. @param {object} request */
    async exchange(request, until = 'done') {
      const lastTypes = until === 'done' ? [until, 'rejected', 'closed'] : [until, 'closed']
      const findLast = () => frames.findIndex(({ type }) => lastTypes.includes(type))
      socket.send(JSON.stringify({ id: 1, ...request }))
      while (findLast() < 0) await new Promise(resolve => (wake = () => resolve(null)))
      return frames.splice(0, findLast() + 1)
    },
  }
}

export class SteppedNetwork {
  /** @type {{page: object, label: string, finish: (outcome: Outcome) => Promise<void>}[]} */
  requests = []
  /** The page whose code is running. @type {AsyncLocalStorage<object>} */
  #page = new AsyncLocalStorage()
  /** @type {{page: object, close: () => void}[]} */
  #sockets = []

  /** Replaces the transport, and stops the timers of pages, until the test ends. @param {import('node:test').TestContext} t @param {string} url */
  constructor(t, url) {
    this.url = url
    const original = { transport, setTimeout }
    /** @param {Parameters<typeof setTimeout>} args */
    const setTimer = (...args) => (this.#page.getStore() ? 0 : original.setTimeout(...args))
    Object.assign(globalThis, { setTimeout: setTimer })
    setTransport({ fetch: (path, init) => this.#fetch(path, init), connect: path => this.#connect(path) })
    t.after(() => {
      setTransport(original.transport)
      globalThis.setTimeout = original.setTimeout
      this.#page.disable()
    })
  }

  /** Runs code of a page until it waits for the network. @param {object} page @param {() => unknown} action */
  async run(page, action) {
    this.#page.run(page, action)
    await setImmediate()
  }

  /** Discards the requests and connections of a page, so that its code never continues. @param {object} page */
  closePage(page) {
    this.requests = this.requests.filter(request => request.page !== page)
    for (const socket of this.#sockets) if (socket.page === page) socket.close()
  }

  /** Ends a request, and lets its page react. @param {number} index @param {Outcome} outcome */
  async finish(index, outcome) {
    await this.requests.splice(index, 1)[0].finish(outcome)
    await setImmediate()
  }

  /** @param {string} path @param {RequestInit} [init] @returns {Promise<Response>} */
  #fetch(path, init) {
    const page = this.#page.getStore()
    const send = () => fetch(`${this.url}/${path}`, init)
    if (!page) return send()
    return new Promise((resolve, reject) => {
      const finish = async (/** @type {Outcome} */ outcome) => {
        if (outcome === 'request lost') return reject(new Error(outcome))
        const response = await send()
        const body = await response.text()
        if (outcome === 'response lost') return reject(new Error(outcome))
        resolve(new Response(outcome === 'delivered' ? body : body.slice(0, 1), response))
      }
      this.requests.push({ page, label: path, finish })
    })
  }

  /** Connects to a class. The page gets only its first state, because later ones arrive at unpredictable times. @param {string} path */
  #connect(path) {
    const page = /** @type {object} */ (this.#page.getStore())
    /** @type {Awaited<ReturnType<typeof openSocket>>|undefined} */
    let upstream
    const close = () => upstream?.close()
    const disconnect = (code = 1006) => {
      close()
      return this.run(page, () => socket.onclose({ code }))
    }
    /** @param {{do: string}} request @param {Outcome} outcome */
    const finish = async (request, outcome) => {
      if (outcome === 'request lost') return disconnect()
      upstream ??= await openSocket(`${this.url}/${path}`)
      const isHello = request.do === 'hello'
      const frames = await upstream.exchange(request, isHello ? 'class' : 'done')
      if (outcome !== 'delivered') return disconnect()
      const last = frames.at(-1)
      if (last.type === 'closed') return disconnect(last.code)
      for (const frame of isHello ? frames : [last])
        await this.run(page, () => socket.onmessage({ data: JSON.stringify(frame) }))
    }
    const send = (/** @type {string} */ text) =>
      this.requests.push({ page, label: text, finish: outcome => finish(JSON.parse(text), outcome) })
    /** @type {any} */
    const socket = { readyState: WebSocket.OPEN, close, send }
    this.#sockets.push({ page, close })
    queueMicrotask(() => socket.onopen())
    return socket
  }
}
