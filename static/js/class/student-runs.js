// Tracks a student's own runs and their last position in each, so that they can resume a run later.

/** @import { App } from '../app/app.js' */
/** @import { RunKey } from '../app/teaching/class-keys.js' */

/** The maximum number of runs remembered per class. The least recently opened runs are dropped. */
const MAX_RECENT_RUNS = 20

/**
 * Returns the list with `run` moved or added to the front.
 * @param {RunKey[]} runs
 * @param {RunKey} run
 * @returns {RunKey[]}
 */
export const moveToFront = (runs, run) =>
  [run, ...runs.filter(({ session }) => session !== run.session)].slice(0, MAX_RECENT_RUNS)

/**
 * Returns `run` with the current branch and cursor recorded, or unchanged if another run is displayed.
 * @param {App} app
 * @param {RunKey} run
 * @returns {RunKey}
 */
export function copyRunWithCurrentCursor({ store }, run) {
  const { session, branch, cursor, scenario } = store.view
  if (session !== run.session) return run
  return { ...run, title: scenario?.title ?? run.title, left: { branch, cursor, length: store.length } }
}

/**
 * Returns the menu label and note for a run: its title, start time and last position.
 * @param {RunKey} run
 * @returns {{label: string, note: string}}
 */
export function describeRun({ title = 'Untitled run', begun, left }) {
  const dateFormat = /** @type {const} */ ({ day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' })
  const details = [
    begun && `started ${new Date(begun).toLocaleString('en-GB', dateFormat)}`,
    left && `stopped at event ${left.cursor}${left.length ? ` of ${left.length}` : ''}`,
  ]
  return { label: title, note: details.filter(Boolean).join(' · ') }
}

/**
 * Restores the student's last position in a run after the run has loaded, then calls `onRestored`. It selects the
 * most recently changed branch. It seeks to the saved cursor only if that branch has gained no events since the
 * cursor was saved.
 * @param {App} app
 * @param {RunKey} run
 * @param {() => void} onRestored
 */
export function restorePosition(app, { session, left }, onRestored) {
  const unsubscribe = app.store.subscribe(() => {
    const { session: currentSession, branches } = app.store.view
    if (currentSession !== session) {
      unsubscribe()
      return
    }

    const latest = branches?.list().find(branch => branch.info.last)
    const isLoading = !latest || latest.journal.length < latest.info.length
    if (isLoading) return
    unsubscribe()

    const { id, length } = latest.info
    if (id !== app.store.view.branch) app.switchBranch(id)
    const savedLength = left?.length ?? length // A new copy's position has no length.
    if (left?.branch === id && savedLength === length) app.seek(left.cursor)
    onRestored()
  })
}
