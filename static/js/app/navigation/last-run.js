// Remembers where the user left each run, so that a reload, the Back button and the link to the
// playground return there.

/** @import { SharedView } from '../sharing/shared-view.js' */
/** @import { Store, View } from '../store.js' */

/**
 * @typedef {object} Position
 * @property {number} branch
 * @property {number} cursor  It is 0 at the end of the branch.
 * @property {number} [comparedBranch]
 * @property {View['heading']} [heading]
 * @property {SharedView} [view]  It is set if the summary or a shared violation is open.
 */

/**
 * The position in each session that this tab has left.
 * @type {Map<string, Position>}
 */
const positions = new Map()

/**
 * Returns the sessionStorage key of the last run. Each tab has its own run, and so does each site on a shared origin.
 */
const getStorageKey = () => `raftplay.lastRun:${location.pathname}`

/**
 * Records the position in the open run. If it is the user's own cluster, rather than a scenario or another person's
 * session, it also becomes the last run.
 * @param {Store} store
 */
export function rememberRun({ view, atEnd, shownSession: session }) {
  if (!session || view.sessionScreen !== 'playground') return

  const { branch, comparedBranch, heading, panel, selection } = view
  const cursor = atEnd || view.playing ? 0 : view.cursor // A cursor of 0 stands for the end of the branch.
  /** @type {Position} */
  const position = { branch, cursor, comparedBranch, heading }
  if (panel === 'summary') position.view = { panel, selection: selection ?? undefined }
  if (view.isSharedViolation) {
    position.view = { panel, invariant: view.violation?.invariant, showsAllEvents: !view.keyEvents }
  }
  positions.set(session, position)

  const isOwnCluster = !view.scenario && view.access === 'act'
  if (!isOwnCluster) return
  try {
    sessionStorage.setItem(getStorageKey(), JSON.stringify({ session, key: view.key, ...position }))
  } catch {
    // If storage is blocked or full, the playground starts a new cluster instead.
  }
}

/** The sessionStorage key that holds `positions` from the end of one page to the start of the next. */
const POSITIONS_KEY = 'raftplay.positions'

/**
 * Takes over the positions from the tab's previous page, and passes them on when this page ends. Otherwise a reload
 * could open a branch that lacks the user's last action.
 * @param {() => void} rememberOpenRun  Calls `rememberRun` if a run is open.
 */
export function keepPositionsAcrossReload(rememberOpenRun) {
  try {
    for (const [session, position] of JSON.parse(sessionStorage.getItem(POSITIONS_KEY) ?? '[]')) {
      positions.set(session, position)
    }
    sessionStorage.removeItem(POSITIONS_KEY) // If this page crashes, the stored positions would be outdated.
  } catch {
    // If storage is blocked, the address decides where a run opens.
  }
  addEventListener('pagehide', () => {
    rememberOpenRun()
    try {
      sessionStorage.setItem(POSITIONS_KEY, JSON.stringify([...positions]))
    } catch {
      // Storage is blocked or full.
    }
  })
}

/**
 * Returns the position at which the user left a session, if they did.
 * @param {string} session
 */
export const findPosition = session => positions.get(session)

/** Reports whether this page was loaded by a reload. */
export const isReload = () =>
  performance
    .getEntriesByType('navigation')
    .some(entry => /** @type {PerformanceNavigationTiming} */ (entry).type === 'reload')

/**
 * Returns this tab's last playground run, or null if it has none.
 * @returns {Position & {session: string, key: string}|null}
 */
export function loadLastRun() {
  try {
    return JSON.parse(sessionStorage.getItem(getStorageKey()) ?? 'null')
  } catch {
    return null
  }
}
