// The transport of a static site. It answers requests from precomputed responses if it can, and otherwise from the
// Web Worker that runs the server's Go code. See worker.js and cmd/wasm for the other side.

/** @import { StaticSite } from './site.js' */
/** @import { EventsFrame } from './wire.js' */
/** @import { Socket } from './transport.js' */

/**
 * @typedef {{
 *   type: 'start',
 *   bytes: ArrayBuffer,
 *   scenarios: {name: string, text: string}[],
 *   noLibrary: boolean,
 *   database: string,
 * }} StartMessage
 */
/**
 * A message about one request or connection.
 * @typedef {{id: number} & ({type: 'response', status: number, headers?: Record<string, string>}|
 *   {type: 'chunk', bytes: Uint8Array}|{type: 'end'}|{type: 'open'}|{type: 'message', text: string}|
 *   {type: 'closed', code: number, reason: string})} ChannelMessage
 */
/**
 * @typedef {ChannelMessage|{type: 'ready', storageError?: string}|{type: 'storageFailed', storageError: string}|
 *   {type: 'needFile', id: number, name: 'handout'|'etcd'}|{type: 'crashed', message: string}} WorkerMessage
 */
/**
 * A request or a connection. `opening` is the message that starts it in the worker.
 * @typedef {{opening: object, receive: (message: ChannelMessage) => void, fail: (error: Error) => void}} Channel
 */
/**
 * @typedef {object} WorkerStatus
 * @property {'idle'|'downloading'|'starting'|'ready'|'failed'} phase
 * @property {number} progress  The downloaded fraction of the WebAssembly module, from 0 to 1.
 * @property {boolean} isAwaited  Whether a request or a connection is waiting for the worker.
 * @property {string} error  In the 'failed' phase, the message for the user.
 * @property {'downloading'|'failed'|null} etcd  The state of etcd's module while a run waits for it. `progress` and
 *   `error` then describe that module.
 * @property {string} storageError  Why runs are kept only in memory, or '' if they are stored.
 * @property {{message: string}|null} crash  The latest crash. Each crash is a new object.
 */
/**
 * @typedef {object} WorkerTransportOptions
 * @property {StaticSite} files
 * @property {string} database  The name of the IndexedDB database.
 * @property {(path: string, init: RequestInit) => Promise<Response>} fetchFile  Reads one of the site's files.
 * @property {(script: Blob) => Pick<Worker, 'postMessage'|'terminate'|'onmessage'|'onerror'>} createWorker
 * @property {() => number} [now]  Returns the time in milliseconds.
 */

/** After this many crashes within CRASH_WINDOW_MS, the worker restarts only when the user asks. */
const MAX_CRASHES = 3
const CRASH_WINDOW_MS = 60_000

// The values of WebSocket.readyState.
const CONNECTING = 0
const OPEN = 1
const CLOSING = 2
const CLOSED = 3

const NORMAL_CLOSE_CODE = 1000
/** The WebSocket close code for a connection that ended without a closing handshake. */
const ABNORMAL_CLOSE_CODE = 1006

/** The HTTP statuses for which the Response constructor rejects a body. */
const STATUSES_WITHOUT_BODY = [204, 205, 304]

/** The first byte of a WebAssembly module, which distinguishes it from a gzip file. */
const WASM_FIRST_BYTE = 0

const DOWNLOAD_ERROR =
  'Could not download the simulator. Check your connection and retry. If that fails, reload the page.'

const ETCD_DOWNLOAD_ERROR =
  'Could not download etcd’s Raft library, which works offline only after its first use. Check your connection and retry.'

const OUT_OF_MEMORY_PATTERN = /out of memory|allocat/i

/** WorkerTransport implements Transport. It dispatches a 'change' event whenever `status` changes. */
export class WorkerTransport extends EventTarget {
  /** @type {WorkerStatus} */
  status = { phase: 'idle', progress: 0, isAwaited: false, error: '', etcd: null, storageError: '', crash: null }
  /**
   * Saves a change that the worker could not store. The page receives the change's events only after the returned
   * promise has settled, so that it never shows an action that a reload would lose.
   * @type {(frame: EventsFrame) => Promise<void>}
   */
  saveUnstoredChange = async () => {}
  /**
   * Receives each completely downloaded module.
   * @type {(path: string, bytes: ArrayBuffer) => void}
   */
  onModuleDownloaded = () => {}
  #options
  /** Aborts the current attempt to download a module. */
  #moduleDownload = new AbortController()
  /** @type {ReturnType<WorkerTransportOptions['createWorker']>|null} */
  #worker = null
  /**
   * The downloaded files, which are kept so that a restart needs no network.
   * @type {{script: Blob, start: StartMessage}|null}
   */
  #download = null
  /**
   * Maps paths to the files that hold their precomputed responses.
   * @type {Promise<Map<string, string>>|null}
   */
  #responseIndex = null
  /**
   * The open channels by ID. Until the worker is ready, it knows none of them.
   * @type {Map<number, Channel>}
   */
  #channels = new Map()
  #lastId = 0
  /** @type {number[]} */
  #crashTimes = []
  /** The ID of the worker's request for etcd's module. */
  #etcdRequest = 0

  /** @param {WorkerTransportOptions} options */
  constructor(options) {
    super()
    this.#options = options
  }

  /** Downloads and starts the worker, unless it is already loading or running. It also retries after a failure. */
  async start() {
    // If only etcd's module failed to download, the worker is running and still waits for it.
    if (this.status.etcd === 'failed') return this.#sendEtcd(this.#etcdRequest, { cache: 'reload' })
    if (this.status.phase !== 'idle' && this.status.phase !== 'failed') return

    this.#crashTimes = []
    if (!this.#download) {
      // The browser's cache may hold the damaged file that caused the last failure.
      const cache = this.status.phase === 'failed' ? 'reload' : 'default'
      this.#setStatus({ phase: 'downloading', progress: 0 })
      try {
        this.#download = await this.#downloadFiles({ cache })
      } catch {
        return this.#setStatus({ phase: 'failed', error: DOWNLOAD_ERROR })
      }
    }
    this.#startWorker()
  }

  /** Restarts the download of a module that has stalled. */
  restartDownload() {
    this.#moduleDownload.abort()
  }

  /** The compressed size of the module that `status.progress` describes, in bytes. */
  get downloadSize() {
    const { wasmBytes, etcdBytes } = this.#options.files
    return this.status.etcd ? etcdBytes : wasmBytes
  }

  /** Resolves when the worker is ready. Unlike a request, it does not set `status.isAwaited`. */
  async waitUntilReady() {
    while (this.status.phase !== 'ready') {
      await new Promise(resolve => this.addEventListener('change', resolve, { once: true }))
    }
  }

  /** Fails the requests that are waiting for a worker that could not be loaded. Connections keep waiting. */
  rejectWaitingRequests() {
    if (this.status.phase !== 'failed') return
    for (const [id, channel] of this.#channels) {
      if (!('method' in channel.opening)) continue
      this.#removeChannel(id)
      channel.fail(new Error(this.status.error))
    }
  }

  /**
   * Answers a request like the global `fetch`, from a precomputed response if there is one.
   * @param {string} path
   * @param {RequestInit} [init]
   * @returns {Promise<Response>}
   */
  async fetch(path, init = {}) {
    const { method = 'GET', signal } = init
    if (method === 'GET') {
      const precomputed = await this.fetchPrecomputed(path)
      if (precomputed) return precomputed
    }

    signal?.throwIfAborted()
    return this.#fetchFromWorker(path, init)
  }

  /**
   * Sends a request to the worker. It resolves when the headers arrive, and then streams the body.
   * @param {string} path
   * @param {RequestInit} init
   * @returns {Promise<Response>}
   */
  #fetchFromWorker(path, { method = 'GET', headers, body, signal }) {
    return new Promise((resolve, reject) => {
      /** @type {ReadableStreamDefaultController<Uint8Array>} */
      let controller
      const stream = new ReadableStream({
        start: streamController => {
          controller = streamController
        },
        cancel: () => {
          this.#closeChannel(id, 'cancel')
        },
      })
      // Once the promise has resolved, only the stream can report an error.
      const fail = (/** @type {Error} */ error) => {
        reject(error)
        controller.error(error)
      }

      const id = this.#openChannel({
        opening: { type: 'request', method, path, headers: headers ?? {}, ...(body ? { body } : {}) },
        fail,
        receive: message => {
          if (message.type === 'response') {
            const content = STATUSES_WITHOUT_BODY.includes(message.status) ? null : stream
            resolve(new Response(content, { status: message.status, headers: message.headers }))
          } else if (message.type === 'chunk') {
            controller.enqueue(message.bytes)
          } else if (message.type === 'end') {
            controller.close()
          }
        },
      })

      const abort = () => {
        const wasOpen = this.#closeChannel(id, 'cancel')
        if (wasOpen) fail(signal?.reason)
      }
      signal?.addEventListener('abort', abort, { once: true })
    })
  }

  /**
   * Returns the response to a GET request that was computed when the site was built. It returns null if there is none
   * or it cannot be downloaded, in which case the worker can still compute it.
   * @param {string} path
   */
  async fetchPrecomputed(path) {
    const { responses } = this.#options.files
    try {
      this.#responseIndex ??= this.#fetchFile(responses).then(async file => new Map(Object.entries(await file.json())))
      const filesByPath = await this.#responseIndex
      const file = filesByPath.get(path)
      if (!file) return null

      const response = await this.#fetchFile(file)
      await response.clone().json() // This throws if the host has sent part of the file, or its home page.
      return response
    } catch {
      this.#responseIndex = null // The next request downloads the index again.
      return null
    }
  }

  /**
   * Opens a connection to the worker, and returns an object that imitates a WebSocket.
   * @param {string} path
   * @returns {Socket}
   */
  connect(path) {
    /**
     * @param {number} code
     * @param {string} [reason]
     */
    const handleClose = (code, reason = '') => {
      socket.readyState = CLOSED
      socket.onclose?.({ code, reason })
    }

    const socket = {
      CONNECTING,
      readyState: CONNECTING,
      /** @type {(() => void)|null} */ onopen: null,
      /** @type {((event: {data: string}) => void)|null} */ onmessage: null,
      /** @type {((event: {code: number, reason: string}) => void)|null} */ onclose: null,
      send: (/** @type {string} */ text) => {
        if (socket.readyState === OPEN) this.#worker?.postMessage({ type: 'send', id, text })
      },
      close: (code = NORMAL_CLOSE_CODE) => {
        const wasOpen = this.#closeChannel(id, 'close')
        if (!wasOpen) return
        socket.readyState = CLOSING
        queueMicrotask(() => handleClose(code)) // A WebSocket never reports its closure during the call.
      },
    }

    /** @param {ChannelMessage} message */
    const deliver = message => {
      if (socket.readyState === CLOSED) return // The socket closed while the message was waiting.
      if (message.type === 'open') {
        socket.readyState = OPEN
        socket.onopen?.()
      } else if (message.type === 'message') {
        socket.onmessage?.({ data: message.text })
      } else if (message.type === 'closed') {
        handleClose(message.code, message.reason)
      }
    }

    const id = this.#openChannel({
      opening: { type: 'connect', path, protocols: [] },
      fail: error => handleClose(ABNORMAL_CLOSE_CODE, error.message),
      receive: this.#deliverAfterSaving(deliver),
    })
    return /** @type {Socket} */ (/** @type {unknown} */ (socket))
  }

  /**
   * Returns a function that passes a connection's messages to `deliver` in order. While the worker cannot store runs,
   * each series of event frames first waits for `saveUnstoredChange`.
   * @param {(message: ChannelMessage) => void} deliver
   * @returns {(message: ChannelMessage) => void}
   */
  #deliverAfterSaving(deliver) {
    let queue = Promise.resolve()
    let previousType = ''
    /** @param {ChannelMessage} message */
    const saveAndDeliver = async message => {
      const frame = message.type === 'message' ? JSON.parse(message.text) : {}
      const startsChange = frame.type === 'events' && previousType !== 'events'
      previousType = frame.type
      // If saving fails, the run continues, because the page has already warned that it cannot save runs.
      if (startsChange) await this.saveUnstoredChange(frame).catch(() => {})
      deliver(message)
    }
    return message => {
      // A worker never recovers its storage, so no message can overtake the queue.
      if (!this.status.storageError) return deliver(message)
      queue = queue.then(() => saveAndDeliver(message)).catch(error => reportError(error))
    }
  }

  /**
   * Sends a channel's opening message as soon as the worker is ready, and returns its ID.
   * @param {Channel} channel
   */
  #openChannel(channel) {
    const id = ++this.#lastId
    this.#channels.set(id, channel)
    if (this.status.phase === 'ready') {
      this.#worker?.postMessage({ ...channel.opening, id })
    } else {
      this.#setStatus({}) // This recomputes `isAwaited`, now that a channel is waiting.
      // After repeated crashes, automatic reconnections must not restart the worker.
      if (!this.#download || this.status.phase === 'idle') void this.start()
    }
    return id
  }

  /**
   * Closes a channel from the page's side, and reports whether it was open.
   * @param {number} id
   * @param {'cancel'|'close'} type
   */
  #closeChannel(id, type) {
    if (!this.#channels.has(id)) return false
    this.#removeChannel(id)
    if (this.status.phase === 'ready') this.#worker?.postMessage({ type, id })
    return true
  }

  /** @param {number} id */
  #removeChannel(id) {
    this.#channels.delete(id)
    if (this.status.isAwaited) this.#setStatus({})
  }

  /** @param {Partial<WorkerStatus>} changes */
  #setStatus(changes) {
    const status = { ...this.status, ...changes }
    this.status = { ...status, isAwaited: status.phase !== 'ready' && this.#channels.size > 0 }
    this.dispatchEvent(new Event('change'))
  }

  /**
   * @param {string} path
   * @param {RequestInit} [init]
   */
  async #fetchFile(path, init = {}) {
    const response = await this.#options.fetchFile(path, init)
    if (!response.ok) throw new Error(`${path}: HTTP status ${response.status}`)
    return response
  }

  /**
   * Downloads the worker's script, its module and the scenarios. It returns the script and the message that starts it.
   * @param {RequestInit} init
   */
  async #downloadFiles(init) {
    const { files, database } = this.#options
    // Wait for all three downloads even if one fails, so that a failed attempt cannot report progress during a retry.
    const downloads = /** @type {const} */ ([
      this.#fetchFile(files.worker, init).then(file => file.blob()),
      this.#downloadModule(files.wasm, files.wasmRawBytes, init),
      files.scenarios ? this.#fetchFile(files.scenarios, init).then(file => file.json()) : [],
    ])
    await Promise.allSettled(downloads)
    const [script, bytes, scenarios] = await Promise.all(downloads)

    /** @type {StartMessage} */
    const start = { type: 'start', bytes, scenarios, noLibrary: Boolean(files.noLibrary), database }
    return { script, start }
  }

  /**
   * Downloads a WebAssembly module and reports the progress.
   * @param {string} path
   * @param {number} rawBytes  The module's size after decompression.
   * @param {RequestInit} init
   * @returns {Promise<ArrayBuffer>}
   */
  async #downloadModule(path, rawBytes, init) {
    this.#moduleDownload = new AbortController()
    const { signal } = this.#moduleDownload
    try {
      const response = await this.#fetchFile(path, { ...init, signal })
      const bytes = await this.#readModule(response, rawBytes)
      this.onModuleDownloaded(path, bytes)
      return bytes
    } catch (error) {
      if (!signal.aborted) throw error
      // An abort comes from `restartDownload`, so start over.
      this.#setStatus({ progress: 0 })
      return this.#downloadModule(path, rawBytes, init)
    }
  }

  /**
   * Reads a module's response. Its headers do not give the size of the body that the page receives, because a host may
   * omit Content-Length or make the browser decompress the file.
   * @param {Response} response
   * @param {number} rawBytes  The module's size after decompression.
   */
  async #readModule(response, rawBytes) {
    const reader = /** @type {ReadableStream<Uint8Array<ArrayBuffer>>} */ (response.body).getReader()
    const chunks = []
    let received = 0
    let total = this.downloadSize
    for (let read = await reader.read(); !read.done; read = await reader.read()) {
      const startsDecompressed = received === 0 && read.value[0] === WASM_FIRST_BYTE
      if (startsDecompressed) total = rawBytes
      chunks.push(read.value)
      received += read.value.length
      this.#setStatus({ progress: Math.min(1, received / total) })
    }

    if (received < total) throw new Error('the module is incomplete')
    return new Blob(chunks).arrayBuffer()
  }

  /** Creates a worker from the downloaded files. A failure to do so counts as a crash. */
  #startWorker() {
    if (!this.#download) return
    this.#setStatus({ phase: 'starting' })
    try {
      const worker = this.#options.createWorker(this.#download.script)
      this.#worker = worker

      // Ignore a worker that has been replaced.
      worker.onmessage = ({ data }) => {
        if (worker === this.#worker) this.#handleMessage(data)
      }
      worker.onerror = ({ message }) =>
        worker === this.#worker && this.#handleCrash(message ?? 'the worker was blocked')
      worker.postMessage(this.#download.start)
    } catch (error) {
      this.#handleCrash(String(error))
    }
  }

  /**
   * Handles a message about the worker itself, or passes it on to the request or connection that it belongs to.
   * @param {WorkerMessage} message
   */
  #handleMessage(message) {
    if (message.type === 'crashed') {
      this.#handleCrash(message.message)
    } else if (message.type === 'needFile') {
      if (message.name === 'etcd') void this.#sendEtcd(message.id)
      else void this.#sendFile(message.id, message.name)
    } else if (message.type === 'storageFailed') {
      this.#setStatus({ storageError: message.storageError })
    } else if (message.type === 'ready') {
      // The worker does not know the channels that were opened before it was ready.
      for (const [id, { opening }] of this.#channels) this.#worker?.postMessage({ ...opening, id })
      this.#setStatus({ phase: 'ready', storageError: message.storageError ?? '' })
    } else {
      const channel = this.#channels.get(message.id)
      if (message.type === 'end' || message.type === 'closed') this.#removeChannel(message.id)
      channel?.receive(message)
    }
  }

  /**
   * @param {number} id
   * @param {'handout'} name
   */
  async #sendFile(id, name) {
    const worker = this.#worker
    try {
      const text = await (await this.#fetchFile(this.#options.files[name])).text()
      worker?.postMessage({ type: 'file', id, text })
    } catch {
      worker?.postMessage({ type: 'file', id, error: `could not download the ${name} template; you may be offline` })
    }
  }

  /**
   * Answers the worker's request for etcd's module. After a failure, the worker waits for `start`.
   * @param {number} id
   * @param {RequestInit} [init]
   */
  async #sendEtcd(id, init = {}) {
    const worker = this.#worker
    const { etcd, etcdRawBytes } = this.#options.files
    this.#etcdRequest = id
    this.#setStatus({ etcd: 'downloading', progress: 0 })
    const bytes = await this.#downloadModule(etcd, etcdRawBytes, init).catch(() => null)
    if (worker !== this.#worker) return
    if (bytes) worker?.postMessage({ type: 'etcd', id, bytes })
    this.#setStatus(bytes ? { etcd: null } : { etcd: 'failed', error: ETCD_DOWNLOAD_ERROR })
  }

  /**
   * Replaces a worker that has stopped. The new worker loads sessions from storage.
   * @param {string} detail
   */
  #handleCrash(detail) {
    this.#worker?.terminate()
    this.#worker = null
    this.status = { ...this.status, etcd: null }

    const isOutOfMemory = OUT_OF_MEMORY_PATTERN.test(detail)
    if (this.status.phase !== 'ready') {
      this.#download = null // The download may be damaged, so a retry repeats it.
      const error = isOutOfMemory
        ? 'There is not enough memory to start the simulator. Close other tabs or apps and retry.'
        : `Could not start the simulator (${detail}). It needs WebAssembly, which some browser settings turn off.`
      return this.#setStatus({ phase: 'failed', error })
    }

    const message = isOutOfMemory
      ? 'The simulator ran out of memory.'
      : `The simulator stopped unexpectedly (${detail}).`
    const now = this.#options.now?.() ?? performance.now()
    this.#crashTimes = [...this.#crashTimes.filter(time => now - time < CRASH_WINDOW_MS), now]

    // Requests are not sent again, because one of them may have caused the crash.
    const interrupted = [...this.#channels.values()]
    this.#channels.clear()
    if (this.#crashTimes.length < MAX_CRASHES) {
      this.#setStatus({ phase: 'starting', crash: { message } })
      this.#startWorker()
    } else {
      this.#setStatus({ phase: 'failed', error: `${message} This has happened ${MAX_CRASHES} times in a row.` })
    }
    for (const channel of interrupted) channel.fail(new Error(message))
  }
}
