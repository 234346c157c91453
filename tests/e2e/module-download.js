// Delays or fails the download of a static site's WebAssembly module, and locates the notice about it.

/** @import { Page } from 'playwright-core' */
/** @import { AppPage } from './app-page.js' */

export const WASM_URL = /\/worker-.*\.wasm/

/** Requests that a service worker handles cannot be intercepted. */
export const NO_CACHE = /** @type {const} */ ({ serviceWorkers: 'block' })
export const BLOCKED = { expected: /Service Worker registration blocked/ }
export const OFFLINE = { expected: /Service Worker registration blocked|net::ERR_FAILED/ }

/** Returns a function that makes a page's download of a module wait, and a function that lets it continue. */
export function holdDownload(url = WASM_URL) {
  let release = () => {}
  const held = new Promise(resolve => (release = () => resolve(null)))
  const hold = async (/** @type {Page} */ page) => {
    await page.route(url, route => held.then(() => route.continue()))
  }
  return { hold, release }
}

/** @param {Page} page */
export const failDownload = async page => void (await page.route(WASM_URL, route => route.abort()))

/** @param {AppPage} app */
export const notice = app => app.page.getByRole('status', { name: 'Simulator' })

/** @param {AppPage} app */
export const progressBar = app => notice(app).getByRole('progressbar', { name: 'Downloading the simulator…' })
