// Builds the URLs for sharing a run, and the iframe HTML for embedding it.

import { formatRoute } from './route.js'

/** @typedef {import('./store.js').ViewMode} ViewMode */

/** Some chat applications truncate URLs that are longer than this many characters. */
export const MAX_SAFE_URL_LENGTH = 2000

/** The width of an embed in pixels. The frame shrinks in a narrower page. */
const EMBED_WIDTH = 800

/** @param {string} hostname @returns {boolean} Whether the host name is reachable only from this machine. */
export const isLocalhost = hostname => /^(localhost|.*\.localhost|127(\.\d+){3}|\[::1\])$/.test(hostname)

/**
 * Returns the query string that selects a view mode, or '' for the default mode.
 * @param {ViewMode} viewMode
 * @returns {string}
 */
const viewQuery = viewMode => (viewMode === 'both' ? '' : `?view=${viewMode}`)

/**
 * @param {string} origin
 * @param {string} payload
 * @param {ViewMode} [viewMode]
 * @returns {string} A URL that contains the entire encoded run.
 */
export function runUrl(origin, payload, viewMode = 'both') {
  return `${origin}/${formatRoute({ page: 'link', payload })}${viewQuery(viewMode)}`
}

/** @param {string} origin @param {string} id @param {ViewMode} [viewMode] @returns {string} */
export function shortUrl(origin, id, viewMode = 'both') {
  return `${origin}/s/${id}${viewQuery(viewMode)}`
}

/**
 * @param {string} origin
 * @param {string} session
 * @param {string} key
 * @returns {string} The URL of a live session. The key determines whether the recipient can act or only watch.
 */
export function sessionUrl(origin, session, key) {
  return `${origin}/${formatRoute({ page: 'session', session, key })}`
}

/**
 * Display options of an embed. The URL always names the view, and omits other options that have their default value.
 * @typedef {{theme?: 'auto'|'light'|'dark', viewMode?: ViewMode, captions?: import('./store.js').View['captions']}} EmbedOptions
 */

/** @param {string} origin @param {{link: string}|{run: string}} source @param {EmbedOptions} [look] @returns {string} */
export function embedUrl(origin, source, { theme = 'auto', viewMode = 'both', captions = 'short' } = {}) {
  const params = [
    theme !== 'auto' && `theme=${theme}`,
    // The playground's default mode has the diagram as its main view, and an embed of only the diagram loads less.
    `view=${viewMode === 'cluster' ? 'cluster' : 'diagram'}`,
    captions !== 'short' && `captions=${captions}`,
  ].filter(Boolean)
  return `${origin}/embed?${params.join('&')}#${'run' in source ? `k/${source.run}` : source.link}`
}

/**
 * @param {string} src
 * @param {string} title
 * @param {number} height The height in pixels.
 * @returns {string} The HTML to paste into another page.
 */
export function iframeHtml(src, title, height) {
  return `<iframe src="${escapeHtml(src)}" title="${escapeHtml(title)}" width="${EMBED_WIDTH}" height="${height}" style="border:0;max-width:100%" loading="lazy"></iframe>`
}

/** @param {string} text */
function escapeHtml(text) {
  return text.replace(/[&<>"]/g, char => `&#${char.charCodeAt(0)};`)
}
