// Keeps the current branch and the compared branch in the address of a server's session. A static site shows a link in
// place of that address; see address-bar.js.

import { formatBranchQuery, formatRoute } from './route.js'

/** @import { Store, View } from '../store.js' */

/** @type {(keyof View)[]} */
const WATCHED_KEYS = ['branches', 'branch', 'comparedBranch', 'sessionScreen']

/**
 * Writes both branches to the address, if it is that of the open session.
 * @param {Store} store
 */
export function writeBranchAddress({ view, shownSession }) {
  const [route, query] = location.hash.split('?')
  if (!shownSession || route !== formatRoute({ page: 'session', session: view.session, key: view.key })) return
  // The player chooses its own branch.
  const branches = view.sessionScreen === 'playground' ? view : { branch: 1, comparedBranch: 0 }
  const hash = route + formatBranchQuery(branches, query)
  if (hash !== location.hash) history.replaceState(history.state, '', hash)
}

/**
 * Updates the address whenever either branch changes, without adding history entries.
 * @param {Store} store
 */
export function keepBranchesInAddress(store) {
  store.subscribe(changed => {
    if (WATCHED_KEYS.some(key => changed.has(key))) writeBranchAddress(store)
  })
  addEventListener('hashchange', () => writeBranchAddress(store))
}
