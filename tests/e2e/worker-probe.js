// Lets a test call the API of a static site. That API has no network address, because it runs in the page's Web
// Worker, so the probe sends its requests to that worker with the same messages as the page.

/** @typedef {{method: string, path: string, headers: Record<string, string>, body?: string}} ApiRequest */
/** @typedef {{status: number, text: string}} ApiResponse */

/** Defines `globalThis.probeWorker`. It runs in the page before the page's own scripts, so it must be self-contained. */
export function installWorkerProbe() {
  /** @type {(worker: Worker) => void} */
  let onReady
  /** @type {Promise<Worker>} */
  const ready = new Promise(resolve => (onReady = resolve))
  /** @type {Map<number, (message: any) => void>} */
  const handlers = new Map()
  let nextID = 1e9 // The page numbers its own requests from the start.

  globalThis.Worker = class extends Worker {
    /** @param {string|URL} url @param {WorkerOptions} [options] */
    constructor(url, options) {
      super(url, options)
      this.addEventListener('message', event => {
        if (event.data.type === 'ready') onReady(this)
        const handler = handlers.get(event.data.id)
        if (handler) event.stopImmediatePropagation()
        handler?.(event.data)
      })
    }
  }

  /** @param {ApiRequest} request @returns {Promise<ApiResponse>} */
  const probeWorker = async request => {
    const worker = await ready
    const id = nextID++
    const decoder = new TextDecoder()
    const response = { status: 0, text: '' }
    return new Promise(resolve => {
      handlers.set(id, ({ type, status, bytes }) => {
        if (type === 'response') response.status = status
        else if (type === 'chunk') response.text += decoder.decode(bytes, { stream: true })
        else resolve(response)
      })
      worker.postMessage({ type: 'request', id, ...request })
    })
  }
  Object.assign(globalThis, { probeWorker })
}

/**
 * Waits until the page's worker is ready and sends it a request.
 * @param {import('playwright-core').Page} page
 * @param {ApiRequest} request
 * @returns {Promise<ApiResponse>}
 */
export const requestFromWorker = (page, request) =>
  page.evaluate(request => /** @type {any} */ (globalThis).probeWorker(request), request)
