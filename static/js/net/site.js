// How this page is deployed: on a server, on a static site, or as a single file.

/**
 * The files from which a static site runs the server's code. See `StaticSite` in server/api/site.go.
 * @typedef {object} StaticSite
 * @property {string} worker
 * @property {string} wasm
 * @property {number} wasmBytes
 * @property {number} wasmRawBytes
 * @property {string} etcd
 * @property {number} etcdBytes
 * @property {number} etcdRawBytes
 * @property {string} [scenarios]
 * @property {Record<string, string>} [scenarioHashes]
 * @property {boolean} [noLibrary]
 * @property {boolean} [singleFile]
 * @property {string} responses
 * @property {string} handout
 */

/**
 * @typedef {object} Site
 * @property {string} [publicURL]  the base of shared links, with a trailing slash
 * @property {string} [serverURL]  the server on which a static site's classes run, with a trailing slash
 * @property {boolean} [persistent]  whether the server's classes survive a restart
 * @property {boolean} [needsOperatorSecret]  whether creating a class needs the operator's secret
 * @property {StaticSite} [static]  present only on a static site
 */

/**
 * The configuration that the server or `raftplay site` inserted into the page.
 * @type {Site}
 */
export const site = JSON.parse(
  globalThis.document?.querySelector('meta[name=raftplay-site]')?.getAttribute('content') ?? '{}',
)

/**
 * Returns the address of a route that needs a server, such as '#/class'. On a static site, the address leads to the
 * configured server, and it is undefined if there is none.
 * @param {string} hash
 */
export const serverHref = hash => (site.static ? site.serverURL && site.serverURL + hash : hash)

/**
 * Fetches one of the files that `site.static` names. A single-file site holds them in the document, in base64.
 * @param {string} path  relative to the page
 * @param {RequestInit} init
 * @returns {Promise<Response>}
 */
export async function fetchSiteFile(path, init) {
  const embedded = document.querySelector(`script[data-file="${CSS.escape(path)}"]`)
  if (!embedded) return fetch(path, init)
  const text = atob(embedded.textContent ?? '')
  const bytes = new Uint8Array(text.length)
  for (let i = 0; i < text.length; i++) bytes[i] = text.charCodeAt(i)
  return new Response(bytes)
}
