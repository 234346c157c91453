/**
 * Lays out the numbered bands of the key-events view, and summarizes the rows that are folded between them.
 *
 * @typedef {{seq: number, text: string, kind: 'step'|'cause'|'violation', isSelected?: boolean}} KeyEvent
 *
 * @typedef {object} KeyBand  The key events that share one row, with their text wrapped into lines.
 * @property {number} seq
 * @property {{number: number, kind: KeyEvent['kind'], lines: string[], isSelected?: boolean}[]} captions
 * @property {number} extraRows  The number of empty rows above the event's row that make space for the text.
 */
import { formatList, nodeName } from '../model/names.js'
import { formatTerm, isInferred } from '../model/reported-state.js'
import { changedValue } from '../model/state.js'
import { CANDIDATE, LEADER } from '../model/types.js'
import { wrapText } from './text-fit.js'
import { isHidden } from '../model/hidden.js'

/** @import { Event } from '../model/types.js' */
/** @import { Metrics } from './metrics.js' */

/** The left edge, line height and vertical padding of a key event's caption, in pixels at scale 1. */
export const CAPTION_X = 40
export const CAPTION_LINE_HEIGHT = 15
const CAPTION_PADDING = 2
/** The height that a key event's number needs, in pixels at scale 1. */
const MIN_CAPTION_HEIGHT = 24

/**
 * Wraps the text of each key event. The text is to the left of the lifelines if the metrics reserve a column for it,
 * and above the event's row otherwise.
 * @param {KeyEvent[]} keyEvents
 * @param {(seq: number) => number} rowOf
 * @param {Metrics} m
 * @returns {KeyBand[]} the bands, from top to bottom
 */
export function planKeyBands(keyEvents, rowOf, m) {
  const maxWidth = (m.captionWidth || m.width) - CAPTION_X * m.scale - 8
  /** @type {Map<number, KeyBand>} */
  const bandsByRow = new Map()
  keyEvents.forEach(({ seq, text, kind, isSelected }, i) => {
    const band = bandsByRow.get(rowOf(seq)) ?? { seq, captions: [], extraRows: 0 }
    bandsByRow.set(rowOf(seq), band)
    band.captions.push({ number: i + 1, kind, isSelected, lines: wrapText(text, maxWidth, m.fontSize, m.measure) })
    const rows = Math.ceil(captionsHeight(band.captions, m) / m.rowHeight)
    if (m.showsText) band.extraRows = m.captionWidth ? rows - 1 : rows
  })
  return [...bandsByRow.values()].sort((a, b) => a.seq - b.seq)
}

/** @param {{lines: string[]}[]} captions @param {Metrics} m @returns {number} their total height, in pixels */
export const captionsHeight = (captions, m) =>
  captions.reduce(
    (sum, { lines }) =>
      sum +
      Math.max(MIN_CAPTION_HEIGHT, lines.length * CAPTION_LINE_HEIGHT + (m.captionWidth ? 2 * CAPTION_PADDING : 0)),
    0,
  ) * m.scale

/** The maximum number of clauses in the summary of a fold. */
const MAX_CLAUSES = 3

/**
 * @param {Event[]} changes  The folded events that change a node's role or availability, or the network.
 * @param {(seq: number) => import('./row-index.js').RowNode} nodeAt  Returns the state of an event's node after that event.
 * @param {number} count  The total number of folded events.
 * @returns {string[]} alternative summaries, from longest to shortest, such as "N-1 restarts and wins term 4"
 */
export function summarizeEvents(changes, nodeAt, count) {
  /** @type {{node: number, actions: string[]}[]} */
  const clauses = []
  /** The nodes whose role changes again later. The summary does not mention that they were candidates. */
  const laterRoleChanges = new Set()
  for (const e of changes.toReversed()) {
    const node = e.k === 'network' ? 0 : (e.at ?? 0)
    const action = describeChange(e, nodeAt(e.n), laterRoleChanges.has(node))
    if (changedValue(e, 'role') !== undefined) laterRoleChanges.add(node)
    if (!action) continue
    if (node && clauses[0]?.node === node && clauses[0].actions.length < MAX_CLAUSES) clauses[0].actions.unshift(action)
    else clauses.unshift({ node, actions: [action] })
    if (clauses.length > MAX_CLAUSES) break
  }
  const texts = clauses.map(({ node, actions }) => `${node ? nodeName(node) : 'the network'} ${formatList(actions)}`)
  const total = `${count} events`
  const summaries = texts.map((_, i) => `${total}: ${i ? '… ' : ''}${texts.slice(i).join('; ')}`)
  return [...summaries.slice(clauses.length > MAX_CLAUSES ? 1 : 0), total]
}

/** @param {Event} e @param {import('./row-index.js').RowNode} node @param {boolean} changesRoleLater @returns {string} a verb phrase, or '' */
function describeChange(e, node, changesRoleLater) {
  if (e.net) return e.net.some(link => link[2]) ? 'is partitioned' : 'heals'
  if (e.k === 'crash') return 'crashes'
  if (e.k === 'fault') return 'fails'
  if (e.k === 'restart') return 'restarts'
  if (e.k === 'wipe') return 'loses its disk'
  const role = changedValue(e, 'role')
  if (role === LEADER) return isHidden('terms') ? 'wins the election' : `wins term ${formatTerm(node)}`
  return role === CANDIDATE && !changesRoleLater && !isInferred(node, 'role') ? 'starts an election' : ''
}
