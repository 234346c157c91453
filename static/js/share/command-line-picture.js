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
  return getComparedBranches(/** @type {any} */ ({ branch, view: { branches, comparedBranch: other.id } })) ?? []
}

/**
 * @param {Journal} journal  The events of the current branch.
 * @param {ImageRequest & Pick<ShownView, 'title'|'note'|'explanations'|'checklist'> & {style: Style}} request
 * @returns {{svg: string, omittedTo?: number}} see `drawSlide`. It throws a RangeError if the request is invalid.
 */
export function drawRequestedImage(journal, request) {
  const { section, title, note, explanations, checklist, only, style } = request
  const { from = 1, to: end = journal.length } = resolveEventRange(journal, { section })
  const { at: cursor = end } = request
  const isOutside = cursor < Math.min(from, end) || cursor > end
  if (isOutside) throw new RangeError(`event ${cursor} is not one of the selected events, ${from} to ${end}`)
  const view = parseView(request.page)
  const runs = listRuns(journal, request)
  const showsScreen = view && !only
  const range = showsScreen
    ? { hint: request.branches[0].hint }
    : { panes: runs.map(() => ({ from })), hasFixedRange: true }
  const shown = { runs, cursor, view: view ?? {}, title, note, explanations, checklist, ...range }
  if (only) return drawSlide(journal, { ...describeSingleRun(shown), ...style, only })
  const titled = { ...shown, title: title || request.defaultTitle, hasCaption: Boolean(view) }
  const wantsTrace = section || style.allHeartbeats || style.nameMessages
  const summary =
    wantsTrace || hasOwnSubject(shown) ? '' : drawViewSummary({ ...titled, hint: request.branches[0].hint }, style)
  return { svg: summary || drawView(titled, style) }
}
