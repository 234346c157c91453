// Provides the parts of a browser that the page's controllers use.

import { setTransport, transport } from '../../static/js/net/transport.js'

const ignore = () => {}
const EVENT_TARGET = { addEventListener: ignore, removeEventListener: ignore, dispatchEvent: () => true }

/**
 * Sets the globals of a browser. The test files of a process share them, so the caller must restore them.
 * @param {Record<string, unknown>} [overrides]
 * @returns {() => void} A function that restores the globals and the transport.
 */
export function installBrowserGlobals(overrides) {
  const values = {
    ...EVENT_TARGET,
    window: globalThis,
    document: { ...EVENT_TARGET, querySelector: () => null },
    HTMLElement: class {},
    customElements: { define: ignore, get: ignore },
    location: new URL('http://127.0.0.1/'),
    history: { state: null, pushState: ignore, replaceState: ignore },
    requestAnimationFrame: ignore,
    ...overrides,
  }
  const globals = /** @type {Record<string, unknown>} */ (globalThis)
  const originals = Object.fromEntries(Object.keys(values).map(name => [name, globals[name]]))
  const originalTransport = transport

  Object.assign(globalThis, values)
  return () => {
    Object.assign(globalThis, originals)
    setTransport(originalTransport)
  }
}
