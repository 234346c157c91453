/**
 * Selects the excerpt of a run that an exported image shows, and computes its geometry.
 *
 * @typedef {ReturnType<typeof selectExcerpt>} Excerpt  The part of a run that an image shows. `startState` and `state`
 *   are the cluster states before and after it, and `showsPending` is true if it ends with pending messages.
 */
import { EventIndex } from '../diagram/event-index.js'
import { FoldState } from '../diagram/fold-state.js'
import { nowLineY, toPixels } from '../diagram/coordinates.js'
import { computeMetrics } from '../diagram/metrics.js'
import { pendingHeight, planPendingTargets } from '../diagram/pending-targets.js'
import { clamp } from '../model/clamp.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { PictureOptions } from './picture.js' */

/** The maximum number of marks in an image. A taller image would be unreadable. @internal */
export const MAX_MARKS = 2000

/** The distance that lifelines and arrows extend above and below the exported events, in pixels at scale 1. */
const LINE_OVERHANG = 10

/** The latest layout of each journal, because pages and slides try many excerpts of it. @type {WeakMap<Journal, FoldState>} */
const foldStates = new WeakMap()

/**
 * @param {Journal} journal @param {PictureOptions} options
 * @returns {Pick<PictureOptions, 'from'|'to'|'cursor'>} the requested event range, or the range of the requested
 *   section. It throws a RangeError if the section does not exist.
 */
export function resolveEventRange(journal, { section, from, to, cursor }) {
  if (!section) return { from, to, cursor }
  const titles = journal.events().filter(e => e.k === 'section')
  const starts = titles.length ? titles.map(e => e.n) : [1]
  if (!starts[section - 1])
    throw new RangeError(`there is no section ${section}: the run has ${starts.length} (use 0 for the whole run)`)
  const end = (starts[section] ?? journal.length + 1) - 1
  return { from: starts[section - 1], to: end, cursor: end }
}

/**
 * @param {Journal} journal @param {PictureOptions} options @param {number} width @param {import('../diagram/metrics.js').TextMeasurer} measure
 * @param {number} [maxPending]  The number of pending messages to list, if it is not the usual one.
 */
export function selectExcerpt(journal, options, width, measure, maxPending) {
  const range = resolveEventRange(journal, options)
  const cursor = clamp(range.cursor ?? journal.length, 0, journal.length)
  const to = clamp(range.to ?? cursor, Math.min(1, cursor), cursor)
  const from = clamp(range.from ?? 1, Math.min(1, to), to)
  const m = computeMetrics({
    width,
    nodes: journal.nodes,
    clients: options.config?.clients?.count,
    scale: clamp(width / 1500, 1, 1.6),
    timed: Boolean(journal.length && journal.event(journal.length).t),
    numbered: true, // The title refers to events by number.
    events: cursor,
    measure,
  })
  const { violations, warnings, nameMessages, allHeartbeats, conceals } = options
  const foldState = foldStates.get(journal) ?? new FoldState(new EventIndex(journal))
  foldStates.set(journal, foldState)
  const model = { cursor, violations, warnings, conceals, namesMessages: nameMessages, unfoldsRepeats: allHeartbeats }
  const heights = foldState.update(model, m)
  const pending = planPendingTargets(heights.index, cursor, m, { limit: maxPending, showsSummarized: allHeartbeats })
  const showsPending = to === cursor && pending.count > 0
  // Events that share a row can be in either order, and the first one may have no mark.
  const firstTops = [from, ...heights.listDrawn(from, Math.min(to, from + 4 * journal.nodes))].map(seq =>
    heights.topOf(seq),
  )
  const top = from > 1 ? toPixels({ m }, Math.min(...firstTops) - LINE_OVERHANG) : 0
  const bottom = showsPending
    ? nowLineY({ heights, cursor, m }) + pendingHeight(pending, m)
    : toPixels({ m }, heights.bottomOf(to) + LINE_OVERHANG)
  return {
    journal,
    heights,
    cursor,
    top,
    bottom,
    m,
    pending: showsPending ? pending : { ...pending, targets: [], summary: null },
    events: { from, to },
    startState: journal.at(Math.max(from - 1, findLastStart(journal, to))),
    state: journal.at(to),
    showsPending,
  }
}

/** Returns the event, at most `limit`, by which all of the initial nodes have started. @param {Journal} journal @param {number} limit */
function findLastStart(journal, limit) {
  let seq = 0
  while (seq < limit && journal.event(seq + 1).k === 'start') seq++
  return seq
}

/** Throws a RangeError if an image of the excerpt would be too tall. @param {Excerpt} excerpt */
export function validateExcerpt({ heights, events }) {
  const { length } = heights.listDrawn(events.from, events.to)
  if (length <= MAX_MARKS) return
  throw new RangeError(
    `the image would show ${length} events, but the limit is ${MAX_MARKS}; choose a section or a shorter range`,
  )
}

/** Describes the excerpt's section and event range, or returns '' if it is the whole run. @param {Excerpt} excerpt */
export function describeExcerpt({ journal, heights, events: { from, to } }) {
  const section = heights.index.sectionAt(from)
  const parts =
    section && section.seq < from ? [`Section ${section.number}: ${journal.event(section.seq).text ?? ''}`] : []
  if (from > 1 || to < journal.length) parts.push(`events ${from} to ${to} of ${journal.length}`)
  return parts.join(' · ')
}
