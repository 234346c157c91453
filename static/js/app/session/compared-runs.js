// Finds the two branches of the open comparison, and the moments at which to show them.

import { findFirstDifference } from '../../model/comparison/divergence.js'
import { alignCursor, runsTimers } from '../../model/comparison/alignment.js'
import { Landmarks } from '../playback/landmarks.js'

/** @import { JudgedRun } from '../../model/comparison/verdict.js' */
/** @import { Config } from '../../net/wire.js' */
/** @import { Store } from '../store.js' */
/** @import { Branch } from './branches.js' */

/**
 * @typedef {JudgedRun & {
 *   branch: Branch,
 *   config: Config,
 *   ownLength: number,
 * } & Pick<Branch['info'], 'stopReason'|'skipped'|'redirects'>} ComparedBranch `stopReason` says why a replay stopped
 *   early. Beside a replay that ends later, `journal` and `branch` are a longer copy of the original run, of which the
 *   user's branch has only the first `ownLength` events.
 */

/**
 * Returns the current branch and the branch beside it, or null unless both have loaded.
 * @param {Store} store
 * @returns {ComparedBranch[] | null}
 */
export function getComparedBranches({ view, branch }) {
  const other = view.branches?.get(view.comparedBranch)
  if (!branch || !other) return null

  // A link or a reload opens a comparison before its events have arrived, and a verdict needs all of them.
  const sides = [branch, other]
  const isLoading = sides.some(({ info, journal }) => journal.length < info.length)
  if (isLoading) return null

  const ignoresTime = !runsTimers(branch.journal) && !runsTimers(other.journal)
  return sides.map(side => {
    const lineage = listLineage(view, side)
    const shifts = listShifts(lineage)
    const baseline = findBaseline(lineage, view.config)

    const opposite = side === branch ? other : branch
    const run = toComparedBranch(extendOriginal(side, opposite), view.config)
    const isChildOfOpposite = side.info.parent === opposite.info.id
    const { skipped = 0, redirects = [] } = isChildOfOpposite ? side.info : {}
    return { ...run, ownLength: side.journal.length, shifts, ignoresTime, skipped, redirects, baseline }
  })
}

/**
 * Returns a branch followed by its ancestors, nearest first.
 * @param {Store['view']} view
 * @param {Branch} branch
 */
function listLineage({ branches }, branch) {
  const lineage = []
  for (let next = branches?.get(branch.info.id); next; next = branches?.get(next.info.parent)) lineage.push(next)
  return lineage
}

/** @param {Branch[]} lineage  A branch and its ancestors. */
const listShifts = lineage => lineage.map(({ info }) => info.shifts ?? [])

/**
 * Returns the run below a stack of two or more what-ifs, if it has loaded.
 * @param {Branch[]} lineage  A branch and its ancestors.
 * @param {ComparedBranch['config']} sessionConfig
 */
function findBaseline(lineage, sessionConfig) {
  const depth = lineage.findIndex(({ info }) => !info.whatIf)
  const root = lineage[depth]
  if (depth < 2 || root.journal.length < root.info.length) return undefined
  const run = toComparedBranch(extendOriginal(root, lineage[depth - 1]), sessionConfig)
  return { ...run, shifts: listShifts(lineage.slice(depth)) }
}

/**
 * For each replay, the longer copy of its parent. The views cache their work for each journal.
 * @type {WeakMap<Branch, Branch>}
 */
const longerCopies = new WeakMap()

/**
 * Returns a copy of a branch that lasts as long as its replay. If `replay` is any other branch, or needs no such copy,
 * it returns the branch itself.
 * @param {Branch} original
 * @param {Branch} replay
 * @returns {Branch}
 */
function extendOriginal(original, replay) {
  const { parent, continuation } = replay.info
  // A continuation holds the events that would follow the original. It applies only if the original has not grown.
  if (parent !== original.info.id || continuation?.from !== original.journal.length) return original

  // The journal is built once for each replay, but the original's description can change, so it is copied every time.
  let copy = longerCopies.get(replay)
  if (!copy) {
    copy = { ...original, journal: original.journal.prefix(continuation.from), landmarks: new Landmarks() }
    copy.journal.append(continuation.events)
    copy.landmarks.extend(copy.journal)
    longerCopies.set(replay, copy)
  }
  copy.info = { ...original.info, length: copy.journal.length, violations: continuation.violations }
  return copy
}

/**
 * Returns a branch in the form that comparisons use, without the values that align it with another one.
 * @param {Branch} branch
 * @param {ComparedBranch['config']} sessionConfig
 * @returns {ComparedBranch}
 */
export function toComparedBranch(branch, sessionConfig) {
  const { violations = [], config = sessionConfig, stopReason } = branch.info
  return {
    branch,
    journal: branch.journal,
    ownLength: branch.journal.length,
    shifts: [],
    violations,
    config,
    stopReason,
  }
}

/**
 * Returns the cursors of both branches.
 * @param {Store} store
 * @param {ComparedBranch[]} runs
 */
export function getComparedCursors({ view }, [current, other]) {
  const cursor = Math.min(view.cursor, current.journal.length)
  return [cursor, alignCursor(current, cursor, other, view.clock ?? 0)]
}

/**
 * For each pair of journals, the first event that was not found to be equal.
 * @type {WeakMap<object, WeakMap<object, number>>}
 */
const searchStarts = new WeakMap()

/**
 * Returns the first event at which the branches differ, or 0 if there is none. Runs of different implementations differ
 * from their first event on, which says nothing, so the result for them is also 0.
 * @param {Pick<ComparedBranch, 'journal'|'config'>[]} runs
 */
export function findDivergence([a, b]) {
  if (a.config.implementation !== b.config.implementation) return 0

  // Playback calls this function in every frame, so it resumes the previous search.
  const starts = searchStarts.get(a.journal) ?? new WeakMap()
  const seq = findFirstDifference(a.journal, b.journal, starts.get(b.journal))

  const commonLength = Math.min(a.journal.length, b.journal.length)
  starts.set(b.journal, seq || commonLength + 1)
  searchStarts.set(a.journal, starts)
  return seq
}
