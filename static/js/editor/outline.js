// Maps between lines of a scenario's YAML text and the outline that the server parses from it.

/** @import { Outline } from '../net/wire.js' */

/**
 * @typedef {{section: number, step: number}} StepPosition
 *   The position of a step in a scenario, as a 0-based section index and a 0-based step index within that section.
 */

/**
 * Returns the position of the step that covers a line, or null if there is none.
 * @param {Outline|null} outline
 * @param {number} line  a 1-based line number
 * @returns {StepPosition|null}
 */
export function stepAtLine(outline, line) {
  for (const [section, { steps }] of outline?.sections.entries() ?? []) {
    const step = steps.findIndex(candidate => line >= candidate.from && line <= candidate.to)
    if (step >= 0) return { section, step }
  }
  return null
}

/**
 * Returns a string that identifies a step position, for use as a map key.
 * @param {StepPosition} position
 */
export const stepKey = ({ section, step }) => `${section}.${step}`

/**
 * @typedef {{keys: [number, number][], comment: number}} LineHighlights
 *   The 1-based column ranges of a line's keys, and the column where its comment starts (0 if it has none).
 */

/**
 * Returns the positions of keys and comments, keyed by 1-based line number.
 * @param {Outline|null} outline
 * @returns {Map<number, LineHighlights>}
 */
export function highlightsByLine(outline) {
  /** @type {Map<number, LineHighlights>} */
  const lines = new Map()
  const at = (/** @type {number} */ line) => {
    const highlights = lines.get(line) ?? { keys: [], comment: 0 }
    lines.set(line, highlights)
    return highlights
  }
  for (const [line, from, to] of outline?.keys ?? []) at(line).keys.push([from, to])
  for (const [line, from] of outline?.comments ?? []) at(line).comment = from
  return lines
}

/**
 * Returns a function that maps a line number in the current text to the same line in the last parsed text. It
 * matches the unchanged lines at the start and end of the text.
 * @param {string[]} lines
 * @param {string[]} parsedLines
 * @returns {(line: number) => number}  a mapping of 1-based line numbers that returns 0 for a new or changed line
 */
export function mapToParsedLines(lines, parsedLines) {
  const minLength = Math.min(lines.length, parsedLines.length)
  let prefix = 0
  while (prefix < minLength && lines[prefix] === parsedLines[prefix]) prefix++

  // The common suffix must not overlap the common prefix.
  let suffix = 0
  while (suffix < minLength - prefix && lines.at(-1 - suffix) === parsedLines.at(-1 - suffix)) suffix++

  return line => {
    if (line <= prefix) return line
    const isInSuffix = line > lines.length - suffix
    return isInSuffix ? line - lines.length + parsedLines.length : 0
  }
}
