/**
 * Truncates and wraps text to a width in pixels.
 */

/** @import { TextMeasurer } from './metrics.js' */

/**
 * @param {string} text
 * @param {number} maxWidth
 * @param {number} size
 * @param {TextMeasurer} measure
 * @param {number} [weight]
 * @returns {string} the text, truncated with an ellipsis if it is wider than `maxWidth` pixels
 */
export function truncateText(text, maxWidth, size, measure, weight) {
  if (measure(text, size, weight) <= maxWidth) return text

  // Find the longest prefix that fits with the ellipsis by binary search.
  const chars = [...text]
  let low = 0
  let high = chars.length
  while (low < high) {
    const middle = Math.ceil((low + high) / 2)
    if (measure(`${chars.slice(0, middle).join('')}…`, size, weight) <= maxWidth) low = middle
    else high = middle - 1
  }
  return `${chars.slice(0, low).join('').trimEnd()}…`
}

/**
 * @param {string} text
 * @param {number} maxWidth
 * @param {number} size
 * @param {TextMeasurer} measure
 * @returns {string[]} the text wrapped into lines of at most `maxWidth` pixels
 */
export function wrapText(text, maxWidth, size, measure) {
  const [first, ...others] = text.split(' ')
  const lines = [first]
  for (const word of others) {
    const longer = `${lines[lines.length - 1]} ${word}`
    if (measure(longer, size) > maxWidth) lines.push(word)
    else lines[lines.length - 1] = longer
  }
  return lines.map(line => truncateText(line, maxWidth, size, measure))
}
