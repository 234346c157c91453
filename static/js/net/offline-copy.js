// Starts a static site's offline copy, which service-worker.js completes. The copy would slow down the simulator's
// download, so it starts after that download. The page caches the modules so that they are not downloaded again.

/** @import { WorkerTransport } from './worker-transport.js' */

/** How long a new service worker may wait before the page tells it to take over again, in milliseconds. */
const HANDOVER_RETRY_MS = 2000

/**
 * Call this function before the transport starts.
 * @param {WorkerTransport} transport
 */
export function keepOfflineCopy(transport) {
  // Service workers, caches and locks are unavailable over plain HTTP and when storage is blocked, and an update fails
  // while the user is offline. The site works in all of these cases.
  startAfterDownload(transport).catch(() => {})
}

/**
 * Caches the simulator's module when `transport` has downloaded it, and then registers the service worker.
 * @param {WorkerTransport} transport
 */
async function startAfterDownload(transport) {
  const scope = new URL('.', location.href).href
  const version = document.querySelector('script[data-version]')?.getAttribute('data-version')
  navigator.serviceWorker.controller?.postMessage('page loaded') // The worker then deletes unused caches.

  const cacheName = `raftplay ${scope} ${version}`
  let latestWrite = Promise.resolve()
  transport.onModuleDownloaded = (path, bytes) => {
    // The write only saves a second download, so its failure must not prevent the registration.
    latestWrite = storeFile(cacheName, scope + path, bytes).catch(() => {})
  }

  // The transport calls onModuleDownloaded before it becomes ready, so `latestWrite` must not be read until then.
  const stored = transport.waitUntilReady().then(() => latestWrite)

  // After a new deployment, the browser installs its service worker without being asked. That
  // worker waits for this lock.
  await navigator.locks.request(`raftplay ${scope} download`, { mode: 'shared' }, () => stored)
  await registerServiceWorker()
}

/**
 * @param {string} cacheName
 * @param {string} url
 * @param {ArrayBuffer} bytes
 */
async function storeFile(cacheName, url, bytes) {
  const cache = await caches.open(cacheName)
  if (!(await cache.match(url))) await cache.put(url, new Response(bytes))
}

async function registerServiceWorker() {
  const registration = await navigator.serviceWorker.register('service-worker.js', { updateViaCache: 'none' })
  await registration.update()
  // Chromium can leave a new service worker waiting for minutes if the old one receives a request during the handover.
  // A message makes the new one ask to take over again.
  while (registration.installing || registration.waiting) {
    const { waiting } = registration
    await new Promise(resolve => setTimeout(resolve, HANDOVER_RETRY_MS))
    if (waiting && waiting === registration.waiting) waiting.postMessage('take over')
  }
}
