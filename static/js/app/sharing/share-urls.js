// Builds the URLs for sharing a run, and the iframe HTML for embedding it.

import { site } from '../../net/site.js'
import { PLAYER_QUERY, formatBranchQuery, formatRoute } from '../navigation/route.js'

/** @import { ShownBranches } from '../navigation/route.js' */
/** @import { View, ViewMode } from '../store.js' */

/** Some chat applications truncate URLs that are longer than this many characters. */
export const MAX_SAFE_URL_LENGTH = 2000

/** The longest URL for which the server draws a QR code. */
export const MAX_QR_URL_LENGTH = 1000

/** The width of an embed in pixels. The frame shrinks in a narrower page. */
const EMBED_WIDTH = 800

/**
 * @param {string} hostname
 * @returns {boolean} Whether the host name is reachable only from this machine.
 */
export const isLocalhost = hostname => /^(localhost|.*\.localhost|127(\.\d+){3}|\[::1\])$/.test(hostname)

/**
 * Returns the absolute form of a URL that is relative to this page. Use it for links that only this server can open,
 * such as short links, live sessions and classes. Without an argument, it returns the page's URL without the route.
 * @param {string} [relative]
 */
export function pageUrl(relative) {
  const page = location.href.split(/[?#]/)[0]
  return relative ? new URL(relative, page).href : page // A blob: URL cannot be a base.
}

/** Returns the base of self-contained links, which is the public URL if one is configured and otherwise this page. */
export const shareBase = () => site.publicURL ?? pageUrl()

/**
 * Reports whether links point to a file on this computer, as they do in a single-file site without a public URL. Mail
 * programs and phones open such a file at a blob: or content: URL.
 */
export const sharesLocalFile = () => !site.publicURL && !/^https?:$/.test(globalThis.location?.protocol ?? 'https:')

/** Reports whether links lead to a site with an embed page, which a single file does not have. */
export const canEmbed = () => Boolean(site.publicURL) || !site.static?.singleFile

/** Reports whether there is a server on which others can follow a run live. */
export const canShareLive = () => !site.static || Boolean(site.serverURL)

/**
 * Returns a URL as it is shown for typing, without its scheme.
 * @param {string} url
 */
export const withoutScheme = url => url.replace(/^https?:\/\//, '')

/**
 * @param {string} base
 * @param {string} payload
 * @param {boolean} [opensInPlayer]
 * @returns {string} A URL that contains the entire encoded run.
 */
export function runUrl(base, payload, opensInPlayer = false) {
  return new URL(formatRoute({ page: 'link', payload }) + (opensInPlayer ? PLAYER_QUERY : ''), base).href
}

/**
 * Returns the URL of a run that the server stores under `id`.
 * @param {string} base
 * @param {string} id
 * @param {boolean} [opensInPlayer]
 * @returns {string}
 */
export function shortUrl(base, id, opensInPlayer = false) {
  return new URL(`s/${id}${opensInPlayer ? PLAYER_QUERY : ''}`, base).href
}

/**
 * @param {string} base
 * @param {string} session
 * @param {string} key
 * @param {ShownBranches} branches
 * @returns {string} The URL of a live session. The key determines whether the recipient can act or only watch.
 */
export function sessionUrl(base, session, key, branches) {
  return new URL(formatRoute({ page: 'session', session, key }) + formatBranchQuery(branches), base).href
}

/**
 * Display options of an embed. The URL always names the view, and omits other options that have their default value.
 * @typedef {{theme?: 'auto'|'light'|'dark', viewMode?: ViewMode, captions?: View['captions']}} EmbedOptions
 */

/**
 * Returns the URL of the embed page for a link's payload or a stored run.
 * @param {string} base
 * @param {{link: string}|{run: string}} source
 * @param {EmbedOptions} [look]
 * @returns {string}
 */
export function embedUrl(base, source, { theme = 'auto', viewMode = 'both', captions = 'short' } = {}) {
  const params = [
    theme !== 'auto' && `theme=${theme}`,
    // The playground's default mode has the diagram as its main view, and an embed of only the diagram loads less.
    `view=${viewMode === 'cluster' ? 'cluster' : 'diagram'}`,
    captions !== 'short' && `captions=${captions}`,
  ].filter(Boolean)
  const fragment = 'run' in source ? `k/${source.run}` : source.link
  return new URL(`embed.html?${params.join('&')}#${fragment}`, base).href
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
