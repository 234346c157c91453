// Keeps a link to the open run in the address bar of a static site. A session exists only in the browser that created
// it, so its ID would be useless to anyone else. The history entry holds the session, so that a reload or the Back
// button returns to it with all of its branches.

import { createShareLink } from '../../net/api.js'
import { isReload } from './last-run.js'
import { PLAYER_QUERY, currentHash, formatRoute } from './route.js'
import { SHARED_VIEW_KEYS, captureView, describeDisplay } from '../sharing/shared-view.js'

/** @import { EventsFrame } from '../../net/wire.js' */
/** @import { Store, View } from '../store.js' */
/** @import { Position } from './last-run.js' */

/**
 * The value of `history.state.run`. A cursor of 0 is the end of the branch, and `length` is its number of events.
 * @typedef {Position & {session: string, key: string, length: number}} SavedRun
 */

/**
 * The minimum time between two updates, in milliseconds. Safari limits a page to 100 history updates in 10 seconds,
 * or 30 in older versions.
 */
const MIN_INTERVAL_MS = 400

/** Encoding the link of a long run is slow, so the pause after an update is this many times the update's duration. */
const IDLE_FACTOR = 10

/** The limit on that pause per event of the run, so that a busy device cannot cause long pauses in a short run. */
const MAX_PAUSE_PER_EVENT_MS = 1

/** @type {(keyof View)[]} */
const WATCHED_KEYS = [
  'session',
  'sessionScreen',
  'connection',
  'revision',
  'branch',
  'comparedBranch',
  'cursor',
  'heading',
  'pendingView',
  ...SHARED_VIEW_KEYS,
]

/** The sessionStorage key that holds the history entry of the page that this tab last unloaded. */
const UNLOADED_ENTRY_KEY = 'raftplay.unloadedEntry'

/**
 * A JSON replacer for the maps that hold a lesson's answers.
 * @param {string} _key
 * @param {unknown} value
 */
const encodeMap = (_key, value) => (value instanceof Map ? { mapEntries: [...value] } : value)

/**
 * The JSON reviver that matches `encodeMap`.
 * @param {string} _key
 * @param {any} value
 */
const decodeMap = (_key, value) => (value?.mapEntries ? new Map(value.mapEntries) : value)

/**
 * Keeps the session in the history entry across a reload. If the address changes while a reload waits for
 * the host, Chromium loads the earlier address and discards the entry's state. Call this function before
 * the page reads its route.
 */
export function preserveEntryAcrossReload() {
  try {
    const entry = JSON.parse(sessionStorage.getItem(UNLOADED_ENTRY_KEY) ?? 'null', decodeMap)
    sessionStorage.removeItem(UNLOADED_ENTRY_KEY)
    if (entry && isReload() && !history.state) history.replaceState(entry.state, '', entry.hash)
  } catch {
    // If storage is blocked, the page opens the link in the address bar.
  }
  addEventListener('pagehide', () => {
    const entry = history.state?.run ? { state: history.state, hash: location.hash } : null
    try {
      sessionStorage.setItem(UNLOADED_ENTRY_KEY, JSON.stringify(entry, encodeMap))
    } catch {
      // Storage is blocked or full.
    }
  })
}

/**
 * Updates the address whenever the run or its view changes, without adding history entries.
 * @param {Store} store
 * @param {() => void} applyRoute  Opens the page of the current history entry.
 */
export function syncAddressBar(store, applyRoute) {
  /** Whether something has changed since the latest write of the address began. */
  let isStale = false
  let isUpdating = false
  let lastHash = location.hash
  let lastStoredLength = 0

  /** Writes the address. All calls that arrive during a write or the pause after it cause one more write. */
  async function update() {
    isStale = true
    if (isUpdating) return

    isUpdating = true
    while (isStale && showsSession(store)) {
      isStale = false
      const start = performance.now()
      await writeAddress(store)
      lastHash = location.hash
      const pause = pauseAfterUpdate(performance.now() - start, store.length)
      await new Promise(resolve => setTimeout(resolve, pause))
    }
    isUpdating = false
  }

  store.subscribe(changed => {
    leaveDiscardedBranch(store)

    // A link holds only the stored events, so a playing run needs a new one only after it has saved some.
    const storedLength = store.branch?.storedLength ?? 0
    const playsUnsavedEvents = store.view.playing && store.view.cursor > storedLength
    if (playsUnsavedEvents && storedLength === lastStoredLength) return
    lastStoredLength = storedLength

    const affectsAddress = WATCHED_KEYS.some(key => changed.has(key))
    if (affectsAddress) void update()
  })

  addEventListener('hashchange', () => {
    lastHash = location.hash
    void update()
  })
  // Two sessions can have the same link, and the browser fires no hashchange event between their entries.
  addEventListener('popstate', () => {
    if (location.hash === lastHash && lastHash.startsWith('#/r/')) applyRoute()
  })

  void update()
}

/**
 * Returns the time to wait before the next update, in milliseconds.
 * @internal
 * @param {number} elapsedMs  How long the last update took.
 * @param {number} events  The length of the run.
 */
export const pauseAfterUpdate = (elapsedMs, events) =>
  Math.max(MIN_INTERVAL_MS, Math.min(IDLE_FACTOR * elapsedMs, MAX_PAUSE_PER_EVENT_MS * events))

/**
 * Reports whether the run has loaded and the history entry belongs to its session. The entry of a lesson does not,
 * because it keeps the address #/scenario/NAME.
 * @param {Store} store
 */
function showsSession(store) {
  const { branch } = store
  if (!branch || branch.journal.length < branch.info.length || store.view.pendingView) return false
  return ownsHistoryEntry(store)
}

/**
 * Reports whether the history entry belongs to the connected session.
 * @param {Store} store
 */
function ownsHistoryEntry({ view: { page, connection, session, key } }) {
  if (page !== 'session' || connection !== 'open') return false
  return currentHash() === formatRoute({ page: 'session', session, key })
}

/**
 * Moves the history entry to the current branch if its own branch has been discarded. This cannot wait for the next
 * link, because a reload treats a missing branch as one that the browser failed to store, and abandons the session.
 * @param {Store} store
 */
function leaveDiscardedBranch(store) {
  /** @type {SavedRun|undefined} */
  const run = history.state?.run
  const { branches, branch, comparedBranch } = store.view
  if (!run || !store.branch || !ownsHistoryEntry(store)) return
  if (branches?.info(run.branch)) return
  replaceEntry({ ...run, branch, comparedBranch, cursor: 0, length: store.branch.storedLength }, location.hash)
}

/** Counts the addresses that `writeAddressAhead` has written. */
let aheadWrites = 0

/**
 * Writes the address for a change that the page has requested but not shown yet. If the browser cannot store the
 * session, the link is the only copy of the run that survives a reload, so it must not lag behind the screen.
 * @param {Store} store
 * @param {EventsFrame} frame  The first events of the change.
 */
export async function writeAddressAhead(store, { branch, from, events }) {
  const { session, key, pendingRequests, comparedBranch, heading } = store.view
  if (pendingRequests === 0 || !ownsHistoryEntry(store)) return
  const length = from + events.length
  const hash = await createAddress(store, branch, length)
  if (store.view.session !== session || !ownsHistoryEntry(store)) return
  aheadWrites++
  replaceEntry({ session, key, branch, comparedBranch, heading, cursor: 0, length }, hash)
}

/**
 * Creates a link to the run on screen, and writes it to the address bar and its position to the history entry.
 * @param {Store} store
 */
async function writeAddress(store) {
  const { session, key, branch, comparedBranch, heading } = store.view
  const cursor = Math.min(store.view.cursor, store.branch?.storedLength ?? 0)
  const isAtEnd = store.view.cursor >= store.length

  const aheadWritesBefore = aheadWrites
  const hash = await createAddress(store, branch, cursor).catch(() => null)
  if (store.view.session !== session || !showsSession(store)) return
  // An outdated link must not replace a newer one. The change that made it outdated causes another update.
  if (aheadWrites !== aheadWritesBefore || store.view.branch !== branch) return

  // Creating the link can fail, for example if the run is too long. The link that is still in the address bar would
  // open an outdated run, so replace it with the session's URL.
  if (!hash) return replaceEntry(undefined, formatRoute({ page: 'session', session, key }))

  // The link may include events that arrived during the request, so the length is read afterward.
  const length = store.view.branches?.get(branch)?.storedLength ?? 0
  replaceEntry({ session, key, branch, comparedBranch, heading, cursor: isAtEnd ? 0 : cursor, length }, hash)
}

/**
 * Returns the URL fragment of a link to a branch of the open session.
 * @param {Store} store
 * @param {number} branch
 * @param {number} cursor
 */
async function createAddress(store, branch, cursor) {
  const { session, key, sessionScreen, scenario, comparedBranch, heading } = store.view
  const display = describeDisplay(
    { comparedBranch: comparedBranch === branch ? 0 : comparedBranch, heading },
    captureView(store),
  )
  const { link } = await createShareLink(session, key, { branch, cursor, short: false, ...display })
  const query = sessionScreen === 'player' && scenario?.custom ? PLAYER_QUERY : ''
  return formatRoute({ page: 'link', payload: link }) + query
}

/**
 * @param {SavedRun|undefined} run
 * @param {string} hash
 */
function replaceEntry(run, hash) {
  try {
    history.replaceState({ ...history.state, run }, '', hash)
  } catch {
    // Safari throws if a page exceeds its limit on history updates. The next update repairs the address.
  }
}
