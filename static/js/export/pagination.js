/** Splits the diagram of a run into images that each fit on a printed page. */
import { clamp } from '../model/clamp.js'
import { selectExcerpt } from './excerpt.js'
import { drawPicture } from './picture.js'
import { parseSvgSize } from './png.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { PictureOptions } from './picture.js' */

/** The minimum height of events that is worth starting on a partly filled page, in image pixels. */
const MIN_EVENTS_HEIGHT = 120
/** The factor by which the last image may be shrunk to avoid an extra page. */
const MAX_SHRINK_FACTOR = 1.15

/**
 * @param {number} nodes
 * @returns {number} the image width, in pixels, at which text is legible in print
 */
export const printWidth = nodes => Math.max(720, 140 + 115 * nodes)

/**
 * Draws a range of events as one image for each page.
 * @param {Journal} journal
 * @param {PictureOptions & {from: number, to: number, width: number}} options
 * @param {number} pageHeight  The height of a page, in image pixels.
 * @param {number} firstPageHeight  The height that remains on the first page, in image pixels.
 * @param {number} maxPages  The maximum number of pages.
 * @returns {{svg: string, availableHeight: number}[]} the images, each with the height that it must fit into. Only the
 *   last image shows pending messages.
 */
export function drawPages(journal, options, pageHeight, firstPageHeight, maxPages) {
  const { to, width } = options
  const { heights, metrics } = selectExcerpt(journal, options, width)

  /** @type {(from: number, end: number) => string} */
  const drawRange = (from, end) => drawPicture(journal, { ...options, from, to: end, cursor: to })
  /** @type {(from: number, end: number) => number} */
  const measureRange = (from, end) => {
    const { top, bottom } = selectExcerpt(journal, { ...options, from, to: end, cursor: to }, width)
    return bottom - top
  }

  /** @type {{svg: string, availableHeight: number}[]} */
  const pages = []
  let { from } = options
  let availableHeight = firstPageHeight
  while (from <= to && pages.length < maxPages) {
    // The overhead is the height of everything in the image but its events.
    const overhead = parseSvgSize(drawRange(from, from)).height - measureRange(from, from)
    const room = availableHeight - overhead
    const fitsRest = measureRange(from, to) <= availableHeight * MAX_SHRINK_FACTOR - overhead
    const isPageNearlyFull = availableHeight < pageHeight && room < MIN_EVENTS_HEIGHT
    if (!fitsRest && isPageNearlyFull) {
      // Try the same events again on a new page.
      availableHeight = pageHeight
      continue
    }

    let end = fitsRest ? to : clamp(heights.findEventAt(heights.topOf(from) + room / metrics.stretch), from, to)
    let svg = drawRange(from, end)
    // The page's title and legend depend on its events, so only the image itself shows whether it fits.
    while (end > from) {
      const maxHeight = end < to ? availableHeight : availableHeight * MAX_SHRINK_FACTOR
      if (parseSvgSize(svg).height <= maxHeight) break
      // Leave the last row of events for the next page.
      end = Math.max(from, heights.findEventAt(heights.yOf(end) - 1))
      svg = drawRange(from, end)
    }

    pages.push({ svg, availableHeight })
    from = end + 1
    availableHeight = pageHeight
  }
  return pages
}
