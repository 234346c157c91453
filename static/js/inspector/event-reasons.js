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
 * Renders the numbered lines of a handler, followed by any remarks on its event.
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
  const parts = []
  if (decides) parts.push('deciding branch')
  if (!isReached) parts.push('skipped')

  const test = `if ${joinTokens(condition)}`
  const branch = joinTokens(action)
  if (condition.length === 0) parts.push(branch)
  else if (!isReached) parts.push(`${test}, then ${branch}`)
  else if (applies) parts.push(`${test}: yes`, branch)
  else parts.push(`${test}: no`, branch ? `skipped: ${branch}` : '')

  if (stops) parts.push('stops here')
  return parts
    .filter(Boolean)
    .map(text => `${capitalize(text.trim())}.`)
    .join(' ')
    .replace(/[<≤>=≠]/g, symbol => SPOKEN_SYMBOLS[symbol])
}

/**
 * Returns the text beside a line, which answers its condition and says whether the handler ends there.
 * @param {Line} line
 */
function formatAnswer({ condition, isReached, applies, stops }) {
  const isTested = condition.length > 0 && isReached
  if (stops) return isTested ? 'yes, stops' : 'stops here'
  if (!isTested) return ''
  return applies ? 'yes' : 'no'
}

/**
 * Renders a line of pseudocode. Screen readers get a spoken form in place of the visible parts.
 * @param {Line} line
 * @param {number} index  The line's position, from 0.
 */
function renderLine(line, index) {
  const { condition, action, depth, isReached, applies, decides } = line
  const isCondition = condition.length > 0
  const test = isCondition && [h('b', null, 'if'), ' ', renderTokens(condition)]
  const thenKeyword = isCondition && [' ', h('b', null, 'then'), ' ']
  const branch = h('span', { class: applies ? null : 'skipped' }, thenKeyword, renderTokens(action))

  const plainClass = isReached ? 'reached' : 'skipped'
  return h(
    'li',
    { class: decides ? 'deciding' : plainClass, style: { '--depth': String(depth) } },
    h('span', { class: 'code-number', 'aria-hidden': 'true' }, index + 1),
    h('code', { translate: 'no', 'aria-hidden': 'true' }, test, branch),
    h('span', { class: applies ? 'code-answer taken' : 'code-answer', 'aria-hidden': 'true' }, formatAnswer(line)),
    h('span', { class: 'visually-hidden' }, speakLine(line)),
  )
}
