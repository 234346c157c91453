// Renders the reasons for an event: the pseudocode of its handler, or the notes that its node recorded.

import { h } from '../components/vdom.js'
import { noWrapNames } from '../components/nowrap.js'
import { hasNote } from '../model/journal/notes.js'
import { capitalize, deviationTexts, toSentence } from '../model/text/format.js'
import { joinTokens, traceHandler } from '../model/pseudocode/pseudocode.js'

/** @import { Store } from '../app/store.js' */
/** @import { Event } from '../model/journal/types.js' */
/** @import { Line, Pseudocode, Token } from '../model/pseudocode/pseudocode.js' */

/**
 * Screen readers skip or misread these symbols.
 * @type {Record<string, string>}
 */
const SPOKEN_SYMBOLS = {
  '<': 'is less than',
  '≤': 'is at most',
  '>': 'is greater than',
  '=': 'equals',
  '≠': 'differs from',
}

/**
 * Returns the pseudocode of an event of the current branch, or null if it has none.
 * @param {Store} store
 * @param {Event} event
 */
export function findPseudocode({ branch, view }, event) {
  if (!branch) return null
  const traced = traceHandler(branch.journal, event, (branch.info.config ?? view.config).rules ?? {})
  return typeof traced === 'string' ? null : traced
}

/**
 * @param {Pseudocode} code
 * @param {Event} event
 */
export const renderPseudocode = (code, event) => [
  h('ol', { class: 'pseudocode', key: 'code', 'aria-label': 'Pseudocode' }, code.lines.map(renderLine)),
  listRemarks(event).map(renderNote),
]

/**
 * Renders a note as a sentence. A leading name such as nextIndex keeps its case.
 * @param {string} text
 */
export const renderNote = text =>
  h('p', { class: 'event-note small' }, noWrapNames(/^[a-z]+[A-Z]/.test(text) ? `${text}.` : toSentence(text)))

/**
 * @param {Event} event
 * @returns {string[]} what the reader must know in addition to the pseudocode
 */
const listRemarks = event => [
  ...deviationTexts(event),
  ...(hasNote(event, 'awaiting-flush') ? ['its messages wait until the write is on disk'] : []),
]

/** @param {Token[]} tokens */
const renderTokens = tokens =>
  tokens.map(({ text, isValue }) => (isValue ? h('span', { class: 'code-value' }, text) : text))

/**
 * @param {Line} line
 * @returns {string} the line as a screen reader should say it
 */
function speakLine({ condition, action, isReached, applies, decides, stops }) {
  const parts = [joinTokens(action)]
  if (condition.length > 0) {
    const test = `if ${joinTokens(condition)}`
    if (!isReached) parts[0] = `${test}, then ${parts[0]}`
    else if (applies) parts.unshift(`${test}: yes`)
    else parts.splice(0, 1, `${test}: no`, parts[0] && `skipped: ${parts[0]}`)
  }
  if (!isReached) parts.unshift('skipped')
  if (decides) parts.unshift('deciding branch')
  if (stops) parts.push('stops here')
  return parts
    .flatMap(text => (text ? `${capitalize(text.trim())}.` : []))
    .join(' ')
    .replace(/[<≤>=≠]/g, symbol => SPOKEN_SYMBOLS[symbol])
}

/**
 * @param {Line} line
 * @param {number} i
 */
function renderLine(line, i) {
  const { condition, action, depth, isReached, applies, decides, stops } = line
  const isCondition = condition.length > 0
  const answer = isCondition && isReached ? (applies ? 'yes' : 'no') : ''
  const branch = [isCondition && [' ', h('b', null, 'then'), ' '], renderTokens(action)]
  return h(
    'li',
    { class: decides ? 'deciding' : isReached ? 'reached' : 'skipped', style: { '--depth': String(depth) } },
    h('span', { class: 'code-number', 'aria-hidden': 'true' }, i + 1),
    h(
      'code',
      { translate: 'no', 'aria-hidden': 'true' },
      isCondition && [h('b', null, 'if'), ' ', renderTokens(condition)],
      h('span', { class: applies ? null : 'skipped' }, branch),
    ),
    h(
      'span',
      { class: applies ? 'code-answer taken' : 'code-answer', 'aria-hidden': 'true' },
      stops ? (answer ? 'yes, stops' : 'stops here') : answer,
    ),
    h('span', { class: 'visually-hidden' }, speakLine(line)),
  )
}
