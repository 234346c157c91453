// Keeps the files of the page's version in the service worker's cache while the page is open. Only the pages of a
// static site load this script, as a classic script whose data attribute gives the version of the deployment.

const { version } = /** @type {HTMLScriptElement} */ (document.currentScript).dataset
const cacheName = `raftplay ${new URL('.', location.href).href} ${version}`

// Locks are unavailable over plain HTTP and when storage is blocked. The site works in both cases.
navigator.locks?.request(cacheName, { mode: 'shared' }, () => new Promise(() => {})).catch(() => {})

export {}
