/**
 * Draws the images of "raftplay export", which runs this module in an interpreter.
 *
 * @typedef {object} ImageRequest  See drawRequest in cmd/internal/render.
 * @property {BranchInfo[]} branches  The current branch, followed by the compared one, if any.
 * @property {Event[]} [comparedEvents]
 * @property {number} [section]
 * @property {number} [at]  The cursor. The default is the end of the section or the run.
 * @property {string} [page]  The view of a link, as JSON.
 * @property {string} [defaultTitle]  The title of the scenario, which a slide leaves out.
 * @property {SlideOptions['only']} [only]
 */
import { getComparedBranches, toComparedBranch } from '../app/session/compared-runs.js'
import { parseView } from '../app/sharing/shared-view.js'
import { resolveEventRange } from '../export/excerpt.js'
import { drawSlide } from '../export/slide.js'
import { Journal } from '../model/journal/journal.js'
import { describeSingleRun, drawView, drawViewSummary, hasOwnSubject } from './view-picture.js'

/** @import { SlideOptions } from '../export/slide.js' */
/** @import { Event } from '../model/journal/types.js' */
/** @import { BranchInfo } from '../net/wire.js' */
/** @import { ShownView, Style } from './view-picture.js' */

/**
 * Returns the current run, followed by the compared one, if any. The command line has no store, so this function builds
 * stand-ins that have only the fields that the callees read.
 * @param {Journal} journal
 * @param {ImageRequest} request
 * @returns {ShownView['runs']}
 */
function listRuns(journal, { branches: [current, other], comparedEvents = [] }) {
  const branch = /** @type {any} */ ({ info: current, journal })
  if (!other) return [toComparedBranch(branch, {})]

  const compared = { info: other, journal: new Journal(journal.nodes) }
  compared.journal.append(comparedEvents)

  const branches = new Map([branch, compared].map(each => [each.info.id, each]))
  const store = /** @type {any} */ ({ branch, view: { branches, comparedBranch: other.id } })
  return getComparedBranches(store) ?? []
}

/**
 * Returns the first event of the requested section or of the run, and the cursor. It throws a RangeError if the cursor
 * is outside those events.
 * @param {Journal} journal
 * @param {ImageRequest} request
 */
function selectEvents(journal, request) {
  const { from = 1, to = journal.length } = resolveEventRange(journal, { section: request.section })
  const { at: cursor = to } = request

  // An empty run has the range 1 to 0, and the cursor 0.
  const isOutside = cursor < Math.min(from, to) || cursor > to
  if (isOutside) throw new RangeError(`event ${cursor} is not one of the selected events, ${from} to ${to}`)
  return { from, cursor }
}

/**
 * Draws a slide if the request has `only`. Otherwise it draws the run's summary if that suits the request, or else its
 * events.
 * @param {Journal} journal  The events of the current branch.
 * @param {ImageRequest & Pick<ShownView, 'title'|'note'|'explanations'|'checklist'> & {style: Style}} request
 * @returns {{svg: string, omittedTo?: number}} see `drawSlide`. It throws a RangeError if the request is invalid.
 */
export function drawRequestedImage(journal, request) {
  const { section, title, note, explanations, checklist, only, style } = request
  const { from, cursor } = selectEvents(journal, request)
  const linkView = parseView(request.page)
  const runs = listRuns(journal, request)
  const { hint } = request.branches[0]

  // The image of a link shows what its page would show. Any other image starts at the first selected event.
  const showsScreen = linkView && !only
  const framing = showsScreen ? { hint } : { panes: runs.map(() => ({ from })), hasFixedRange: true }
  const shown = { runs, cursor, view: linkView ?? {}, title, note, explanations, checklist, ...framing }
  if (only) return drawSlide(journal, { ...describeSingleRun(shown), ...style, only })

  const titled = { ...shown, title: title || request.defaultTitle, hasCaption: Boolean(linkView) }
  const wantsTrace = section || style.allHeartbeats || style.nameMessages
  if (!wantsTrace && !hasOwnSubject(shown)) {
    const summary = drawViewSummary({ ...titled, hint }, style)
    if (summary) return { svg: summary }
  }
  return { svg: drawView(titled, style) }
}
