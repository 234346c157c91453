// The page's side of service-worker.js. Only a static site loads this script, as a classic script whose data attributes
// give the version of the deployment and the URL of the service worker to register.

const { version, register } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset
const scope = new URL('.', location.href).href

/** How long a new service worker may wait before the page tells it to take over again, in milliseconds. */
const HANDOVER_RETRY_MS = 2000

/** Keeps this version's files in the cache while the page is open, and registers the service worker. */
async function enableOfflineUse() {
  await new Promise((acquired, failed) => {
    const holdForever = () => new Promise(() => acquired(undefined))
    navigator.locks.request(`raftplay ${scope} ${version}`, { mode: 'shared' }, holdForever).catch(failed)
  })
  if (!register) return
  if (document.readyState !== 'complete') await new Promise(loaded => addEventListener('load', loaded))
  const registration = await navigator.serviceWorker.register(register, { updateViaCache: 'none' })
  registration.active?.postMessage('page loaded')
  await registration.update()
  // Chromium can leave a new service worker waiting for minutes if the old one receives a request during the handover.
  // A message makes the new one ask to take over again.
  while (registration.installing || registration.waiting) {
    const { waiting } = registration
    await new Promise(resolve => setTimeout(resolve, HANDOVER_RETRY_MS))
    if (waiting && waiting === registration.waiting) waiting.postMessage('take over')
  }
}

// Service workers and locks are unavailable over plain HTTP and when storage is blocked, and an update fails while the
// user is offline. The site works in all of these cases.
enableOfflineUse().catch(() => {})

export {}
