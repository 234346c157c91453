// The service worker of a static site, which makes the site work offline.
//
// Each deployment has its own cache, which is complete before the deployment's service worker takes over. Documents
// come from the network if possible, so that a reload shows a new deployment at once. All other files have a hash in
// their names, so a document can never load a file of another version. An open page holds a lock with the name of its
// version's cache (see offline.js), which keeps that cache from being deleted.

/**
 * The parts of ServiceWorkerGlobalScope that this file uses, which TypeScript cannot declare together with the DOM.
 * Package site puts the assignment of `raftplayDeployment` in front of this script.
 * @typedef {object} WorkerScope
 * @property {{
 *   version: string,
 *   documents: Record<string, string>,
 *   files: Record<string, string>,
 *   optionalFile: string,
 * }} raftplayDeployment `files` maps each path to its Subresource Integrity metadata. Few visitors need `optionalFile`,
 *   so it is cached only after a page has downloaded it.
 * @property {ServiceWorkerRegistration} registration
 * @property {{claim: () => Promise<void>}} clients
 * @property {() => Promise<void>} skipWaiting
 * @property {(type: string, listener: (event: WorkerEvent) => void) => void} addEventListener
 */

/**
 * @typedef {object} WorkerEvent
 * @property {(work: Promise<unknown>) => void} waitUntil
 * @property {unknown} data  Only a message event has data.
 * @property {Request} request  Only a fetch event has a request.
 * @property {(response: Promise<Response>) => void} respondWith
 */

const worker = /** @type {WorkerScope} */ (/** @type {unknown} */ (self))
const { version, documents, files, optionalFile } = worker.raftplayDeployment
const { scope } = worker.registration

/**
 * The prefix of this site's caches. The scope identifies the site, and the space keeps the prefix from
 * matching a longer scope.
 */
const CACHE_PREFIX = `raftplay ${scope} `
const CACHE_NAME = CACHE_PREFIX + version

/** How long to wait for a document from the network before using the stored one, in milliseconds. */
const NETWORK_TIMEOUT_MS = 4000

/** Maps the paths under which hosts serve the documents to their file names. */
const DOCUMENT_PATHS = new Map([
  ['', 'index.html'],
  ['index.html', 'index.html'],
  ['embed', 'embed.html'],
  ['embed.html', 'embed.html'],
])

worker.addEventListener('install', event => event.waitUntil(fillCache().then(() => worker.skipWaiting())))
worker.addEventListener('activate', event => event.waitUntil(worker.clients.claim().then(deleteUnusedCaches)))
worker.addEventListener('message', event => {
  if (event.data === 'take over') void worker.skipWaiting()
  else event.waitUntil(deleteUnusedCaches())
})
worker.addEventListener('fetch', event => {
  const { request } = event
  if (request.method !== 'GET' || !request.url.startsWith(scope)) return
  const path = request.url.slice(scope.length).replace(/[?#].*/, '')
  const name = DOCUMENT_PATHS.get(path)
  if (name && request.mode === 'navigate') event.respondWith(loadDocument(request, name))
  else if (/^(assets|v)\/[^/]+$/.test(path)) event.respondWith(loadFile(request, path))
})

/** Returns the names of this site's caches. */
const listCaches = async () => (await caches.keys()).filter(name => name.startsWith(CACHE_PREFIX))

/**
 * Looks up a file in the caches of all versions of this site. It skips a copy with the wrong content, which a disk
 * fault or another page of the same origin can leave there. A file that only an older version lists cannot be checked.
 * @param {string} path
 */
async function findCached(path) {
  for (const cacheName of await listCaches()) {
    const response = await caches.match(scope + path, { cacheName, ignoreVary: true })
    if (!response) continue
    if (!files[path]) return response

    const isIntact = await hasIntegrity(response, files[path]).catch(() => false)
    if (isIntact) return response
  }
  return undefined
}

/**
 * Reports whether the body has one of the SHA-256 hashes in `integrity`.
 * @param {Response} response
 * @param {string} integrity
 */
async function hasIntegrity(response, integrity) {
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await response.clone().arrayBuffer()))
  return integrity.split(' ').includes(`sha256-${btoa(String.fromCharCode(...hash))}`)
}

/** Stores every file of this deployment. If that fails, the browser tries again on the next visit. */
async function fillCache() {
  // A page holds this lock until it has downloaded and cached the simulator. See net/offline-copy.js.
  await navigator.locks.request(`${CACHE_PREFIX}download`, () => {})
  const cache = await caches.open(CACHE_NAME)
  const store = async (/** @type {string} */ file) => {
    const cached = await findCached(file)
    if (!cached && file === optionalFile) return
    await cache.put(scope + file, cached ?? (await download(scope + file, files[file])))
  }
  await Promise.all(Object.keys(files).map(store))
}

/**
 * Downloads a file and rejects any other content, which would stay in the cache for good. A host can send
 * part of a file during an upload, or its home page in place of a missing file. The browser's HTTP cache may
 * hold such a response too.
 * @param {string} url
 * @param {string} integrity
 */
const download = (url, integrity) => fetch(url, { integrity }).catch(() => fetch(url, { integrity, cache: 'reload' }))

/** Deletes the caches of other versions that no open page uses. */
async function deleteUnusedCaches() {
  const names = await listCaches()
  if (worker.registration.installing || worker.registration.waiting) return // One of the caches is the next version's.
  for (const name of names) {
    if (name !== CACHE_NAME) {
      await navigator.locks.request(name, { ifAvailable: true }, lock => lock && caches.delete(name))
    }
  }
}

/**
 * Loads a document from the host, or from this script if the host fails.
 * @param {Request} request
 * @param {string} name
 */
async function loadDocument(request, name) {
  /** @type {Promise<undefined>} */
  const timeout = new Promise(resolve => setTimeout(resolve, NETWORK_TIMEOUT_MS))
  const response = await Promise.race([fetch(request, { cache: 'no-cache' }).catch(() => undefined), timeout])
  if (response && response.status < 500) return response
  return new Response(documents[name], { headers: { 'Content-Type': 'text/html; charset=utf-8' } })
}

/**
 * Loads a file from a cache, or from the host if it is not cached or storage fails.
 * @param {Request} request
 * @param {string} path
 */
async function loadFile(request, path) {
  return (await findCached(path).catch(() => undefined)) ?? fetch(request)
}

export {}
