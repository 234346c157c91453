/**
 * Estimates text widths without a DOM. The estimates are upper bounds, so the text fits in any of the page's fonts.
 */

/** @import { TextMeasurer } from '../diagram/metrics.js' */

/**
 * The widths of the ASCII characters from " " to "~", in hundredths of the font size. They come from DejaVu Sans, the
 * widest font in the page's font stack.
 */
const ASCII_WIDTHS = (
  '32 40 46 84 64 95 78 27 39 39 50 84 32 36 32 34 64 64 64 64 64 64 64 64 64 64 34 34 84 84 84 53 ' +
  '100 68 69 70 77 63 58 77 75 29 29 66 56 86 75 79 60 79 69 63 61 73 68 99 69 61 69 39 34 39 84 50 ' +
  '50 61 63 55 63 62 35 63 63 28 28 58 28 97 63 61 63 63 41 52 39 63 59 82 59 59 52 64 34 64 84'
)
  .split(' ')
  .map(Number)

const BOLD_FACTOR = 1.18
const MIDDLE_DOT = 0xb7

/** @type {TextMeasurer} */
export function estimateTextWidth(text, size, weight = 400) {
  let width = 0
  for (const char of text) width += charWidth(/** @type {number} */ (char.codePointAt(0)))
  return (width * size * (weight > 500 ? BOLD_FACTOR : 1)) / 100
}

/** @param {number} code */
function charWidth(code) {
  if (code >= 0x20 && code < 0x7f) return ASCII_WIDTHS[code - 0x20]
  if (code === MIDDLE_DOT) return 32
  if (code < 0x500) return 90
  return code < 0x10000 ? 105 : 140
}
