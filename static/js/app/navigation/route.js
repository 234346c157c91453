// Parses and formats the routes in the URL fragment:
//
//     #/s/<session>/<key>      a live session
//     #/r/<payload>, #/k/<id>  a shared run
//     #/class/…, #/c/<code>    a class
//     #/scenario/<name>        a catalog scenario, which ?part=5 opens at that part (see lesson/parts.js)
//     #/learn, #/write         the catalog and the scenario editor
//     #/debug                  the report of "raftplay check", or instructions for it
//     #/puzzle/<word>/…        a log puzzle (see puzzle/puzzle-address.js)
//     #/experiment/<name>?…    an experiment and its settings
//     #/playground             the tab's last playground run, or else a new cluster
//     #/new                    a new default cluster
//     (anything else)          the home page
//
// A shared run of a user's own scenario opens in the player if its route ends with ?view=player. The route of a session
// can end with a query such as ?branch=3&compare=1.

import { CAPTION_LEVELS } from '../settings/prefs.js'

/**
 * @typedef {{page: 'session', session: string, key: string} | {page: 'link', payload: string} |
 *   {page: 'run', id: string} | {page: 'scenario' | 'experiment', name: string} | {page: 'learn' | 'write' | 'debug' |
 *   'puzzle' | 'playground' | 'new' | 'class' | 'home'}} Route
 */

/**
 * Returns the query parameter `name` of a URL if its value is in `allowed`, and otherwise undefined.
 * @template {string} T
 * @param {string} url
 * @param {string} name
 * @param {readonly T[]} allowed
 * @returns {T|undefined}
 */
function queryParam(url, name, allowed) {
  const value = new URLSearchParams(url.split('?')[1]).get(name)
  return allowed.find(option => option === value)
}

/**
 * Returns the view mode that a URL selects, if any.
 * @param {string} url
 */
export const parseViewMode = url => queryParam(url, 'view', /** @type {const} */ (['both', 'cluster', 'diagram']))

/**
 * Returns the caption level that a URL selects, if any.
 * @param {string} url
 */
export const parseCaptions = url => queryParam(url, 'captions', CAPTION_LEVELS)

/**
 * Returns the part of a scenario that a URL names, or ''.
 * @param {string} url
 */
export const parsePart = url => new URLSearchParams(url.split('?')[1]).get('part') ?? ''

/**
 * Returns the URL fragment of a part of a catalog scenario.
 * @param {string} name
 * @param {string} part  The part's ID or title.
 * @param {string} [query]  A query whose other parameters are kept.
 */
export function formatPartUrl(name, part, query) {
  const params = new URLSearchParams(query)
  params.set('part', part)
  return `${formatRoute({ page: 'scenario', name })}?${params}`
}

/** @typedef {{branch: number, comparedBranch: number}} ShownBranches */

/**
 * Returns the branches that a session's URL names, or null if it names none.
 * @param {string} url
 * @returns {ShownBranches|null}
 */
export function parseBranchQuery(url) {
  const params = new URLSearchParams(url.split('?')[1])
  const [branch, comparedBranch] = ['branch', 'compare'].map(name => Number(params.get(name)) || 0)
  return branch || comparedBranch ? { branch: branch || 1, comparedBranch } : null
}

/**
 * Returns the query that names the branches, with its question mark. It is '' for the first branch alone.
 * @param {ShownBranches} branches
 * @param {string} [query]  A query whose other parameters are kept.
 */
export function formatBranchQuery({ branch, comparedBranch }, query) {
  const params = new URLSearchParams(query)
  params.delete('branch')
  params.delete('compare')
  if (branch !== 1 || comparedBranch) params.set('branch', String(branch))
  if (comparedBranch) params.set('compare', String(comparedBranch))

  const text = String(params)
  return text ? `?${text}` : ''
}

/** The query with which a link to a user's own scenario opens in the player. */
export const PLAYER_QUERY = '?view=player'

/**
 * Reports whether a URL asks for the player.
 * @param {string} url
 */
export const selectsPlayer = url => Boolean(queryParam(url, 'view', ['player']))

/**
 * Returns the URL fragment that identifies the current page. It differs from `location.hash` in two ways. It names the
 * session even while a static site shows a share link in the address bar (see address-bar.js), and it omits the query
 * of a session or a scenario.
 */
export function currentHash() {
  const { session, key } = history.state?.run ?? {}
  if (session) return formatRoute({ page: 'session', session, key })
  return location.hash.startsWith('#/s/') ? location.hash.split('?')[0] : omitPart(location.hash)
}

/**
 * Returns a URL fragment without a scenario's query, which changes whenever the reader moves to another part.
 * @param {string} hash
 */
export const omitPart = hash => (hash.startsWith('#/scenario/') ? hash.split('?')[0] : hash)

/**
 * Returns the route that a URL fragment names, ignoring its query. An unknown fragment leads to the home page.
 * @param {string} hash
 * @returns {Route}
 */
export function parseRoute(hash) {
  const [path] = hash.replace(/^#\/?/, '').split('?')
  const [page, ...rest] = path.split('/')

  switch (page) {
    case 'learn':
    case 'write':
    case 'debug':
    case 'playground':
    case 'class':
    case 'puzzle':
    case 'new':
      return { page }
    case 'c':
      return { page: 'class' }
    case 'scenario':
      return rest[0] ? { page, name: safeDecode(rest.join('/')) } : { page: 'learn' }
    case 'experiment':
      return { page, name: safeDecode(rest[0] ?? '') }
    case 'r':
      return { page: 'link', payload: rest.join('/') }
    case 'k':
      return { page: 'run', id: rest.join('/') }
    case 's': {
      const [session, key] = rest
      const isWellFormed = rest.length === 2 && session && key
      return isWellFormed ? { page: 'session', session, key } : { page: 'home' }
    }
    default:
      return { page: 'home' }
  }
}

/**
 * Decodes a part of a URL without throwing.
 * @param {string} text  A percent-encoded string. It is returned unchanged if it is malformed, as in a truncated URL.
 * @returns {string}
 */
export function safeDecode(text) {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/**
 * Returns the URL fragment of a route.
 * @param {Route} route
 * @returns {string}
 */
export function formatRoute(route) {
  if (route.page === 'session') return `#/s/${route.session}/${route.key}`
  if (route.page === 'link') return `#/r/${route.payload}`
  if (route.page === 'run') return `#/k/${route.id}`
  if ('name' in route) return `#/${route.page}/${encodeURIComponent(route.name)}`
  return route.page === 'home' ? '#/' : `#/${route.page}`
}

/**
 * Parses the fragment of an embed URL, which is either #<payload> or #k/<id>.
 * @param {string} hash
 * @returns {{link: string}|{run: string}}
 */
export function parseEmbed(hash) {
  const fragment = hash.slice(1)
  return fragment.startsWith('k/') ? { run: fragment.slice(2) } : { link: fragment }
}

/**
 * Navigates to a route.
 * @param {Route} route
 * @param {boolean} [replace] Whether to replace the current browser history entry instead of adding one.
 */
export function navigate(route, replace = false) {
  if (replace) location.replace(formatRoute(route))
  else location.hash = formatRoute(route)
}
