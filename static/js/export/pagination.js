/** Splits the diagram of a run into images that each fit on a printed page. */
import { FoldedRows } from '../diagram/folded-rows.js'
import { drawPicture } from './picture.js'
import { parseSvgSize } from './png.js'

/** The height of a row, in image pixels. */
const ROW_HEIGHT = 30
/** The minimum number of rows worth starting on a partly filled page. */
const MIN_ROWS_PER_PAGE = 4
/** The factor by which the last image may be shrunk to avoid an extra page. */
const MAX_SHRINK_FACTOR = 1.15

/** @param {number} nodes @returns {number} the image width, in pixels, at which text is legible in print */
export const printWidth = nodes => Math.max(720, 140 + 115 * nodes)

/**
 * @param {import('../model/journal.js').Journal} journal
 * @param {import('./picture.js').PictureOptions & {from: number, to: number}} options
 * @param {number} pageHeight  The height of a page, in image pixels.
 * @param {number} firstPageHeight  The height that remains on the first page, in image pixels.
 * @param {number} maxPages  The maximum number of pages.
 * @returns {{svg: string, availableHeight: number}[]} the images, each with the height that it must fit into. Only the last
 *   image shows pending messages.
 */
export function drawPages(journal, options, pageHeight, firstPageHeight, maxPages) {
  const { from, to, violations = [] } = options
  const rows = new FoldedRows(journal.initialNodeCount)
  rows.update(journal)
  rows.refold({ seq: to, required: [from, ...violations.map(violation => violation.event)] })
  const last = rows.rowOf(to)
  /** @param {number} row @param {number} end */
  const drawRowRange = (row, end) => {
    const range = { from: Math.max(from, rows.firstEvent(row)), to: end < last ? rows.lastEvent(end) : to }
    return drawPicture(journal, { ...options, ...range, cursor: end < last ? undefined : to })
  }
  /** @type {{svg: string, availableHeight: number}[]} */
  const pages = []
  /** The height of everything in an image other than its rows, known once the first image is drawn. */
  let overhead = 0
  for (
    let row = Math.max(0, rows.rowOf(from)), availableHeight = firstPageHeight;
    row <= last && pages.length < maxPages;
    availableHeight = pageHeight
  ) {
    /** @param {number} height */
    const lastRowFitting = height => row + Math.max(0, Math.floor((height - overhead) / ROW_HEIGHT) - 1)
    let end = lastRowFitting(availableHeight * MAX_SHRINK_FACTOR) < last ? lastRowFitting(availableHeight) : last
    let svg = drawRowRange(row, end)
    for (
      let overflow = 0;
      end > row && (overflow = parseSvgSize(svg).height - availableHeight * (end < last ? 1 : MAX_SHRINK_FACTOR)) > 0;
    ) {
      end = Math.max(row, end - Math.ceil(overflow / ROW_HEIGHT))
      svg = drawRowRange(row, end)
    }
    if (end < last) overhead = parseSvgSize(svg).height - (end - row + 1) * ROW_HEIGHT
    if (availableHeight < pageHeight && end < last && end - row + 1 < MIN_ROWS_PER_PAGE) continue
    pages.push({ svg, availableHeight })
    row = end + 1
  }
  return pages
}
