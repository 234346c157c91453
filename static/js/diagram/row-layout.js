/**
 * Lays out one row of the diagram: the event number, the message label on the sender's side of the lifeline, and
 * tags for the state changes on the other side.
 *
 * @typedef {import('../model/types.js').Event} Event
 * @typedef {import('../model/types.js').Message} Message
 * @typedef {import('../model/journal.js').Journal} Journal
 * @typedef {import('./layout.js').View} View
 * @typedef {import('./scene.js').Scene} Scene
 * @typedef {{term: number, role: number}[]} NodeRoles  The term and role of each node, indexed by node ID. layoutRow
 *   updates them in place.
 */
import { REGISTER_COMMAND } from '../model/entries.js'
import { CLIENT } from '../model/types.js'
import { changedValue } from '../model/state.js'
import { nodeName } from '../model/names.js'
import { formatClientReason, deviationTexts, messageFamily, messageLabels, describeMessage } from '../model/format.js'
import { messageDirection, findPartitionStop } from './arrows.js'
import { fitLabel, arrowheadWidth } from './labels.js'
import { placeTags, buildEventTags } from './tags.js'
import { TOP_PADDING } from './scene.js'

/** The distance from a lifeline to the icon that marks a deviation from Raft, in pixels. */
const DEVIATION_OFFSET = 13

/** @param {Scene} scene @param {View} view @param {number} row @param {NodeRoles} nodeRoles */
export function layoutRow(scene, view, row, nodeRoles) {
  const { journal, rows, cursor, m, explanation, violationsByRow, warningsByRow } = view
  const first = rows.firstEvent(row)
  const last = Math.min(cursor, rows.lastEvent(row))
  const y = TOP_PADDING + (row + 0.5) * m.rowHeight
  const e = findPrimaryEvent(view, first, last)
  const highlighted = Boolean(explanation?.has(first) || explanation?.has(e.n))
  const time = e.t ?? 0
  const before = rows.foldAt(row - 1)?.open ? row - 2 : row - 1
  const timeChanged = before >= 0 && time !== (journal.event(rows.firstEvent(before)).t ?? 0)
  const violated = violationsByRow.get(row) ?? ''
  scene.rows.push({
    row,
    seq: first,
    last: rows.lastEvent(row),
    y,
    time,
    timeChanged,
    highlighted,
    hasViolation: Boolean(violated),
  })
  if (e.k === 'section') {
    scene.bands.push({
      seq: first,
      number: rows.sectionAt(first)?.number ?? 0,
      title: e.text ?? '',
      y: y - m.rowHeight / 2,
      h: m.rowHeight,
    })
    return
  }
  applyRoleChanges(nodeRoles, journal.events(first - 1, last))
  const message = e.m ? journal.message(e.m).message : undefined
  const node = findEventLane(e, message, view)
  const state = nodeRoles[e.at ?? 0] ?? { term: 0, role: 0 }
  const side = message ? layoutMessage(scene, view, e, message, y, highlighted) : 1
  const list = m.showsText ? buildEventTags(e, state, violated, warningsByRow.get(row) ?? '') : []
  if (m.showsText && message) addMessageTag(e, list)
  const seq = rows.lastEvent(row)
  const description = deviationTexts(e).join('; ')
  if (description)
    scene.marks.push({ shape: 'deviation', x: m.x(node) + side * DEVIATION_OFFSET, y, highlighted, description, seq })
  const slot = trimSlot(m.tagSlot(node, side), side, description ? 2 * DEVIATION_OFFSET - 4 : 0)
  for (const t of placeTags(list, slot, side, m)) scene.tags.push({ ...t, y, node, highlighted, seq })
  if ((e.at || e.k === 'ask') && e.k !== 'lose' && e.k !== 'drop' && e.k !== 'park') {
    scene.marks.push({ shape: e.k === 'crash' ? 'down' : 'dot', x: m.x(node), y, highlighted })
  }
}

/**
 * @param {Event} e
 * @param {Message | undefined} message
 * @param {View} view
 * @returns {number} the ID of the node or client in whose lane the event is drawn
 */
function findEventLane(e, message, { journal }) {
  if (e.k === 'ask') return message?.f ?? CLIENT
  if (e.k === 'forget') return journal.message(journal.event(e.by ?? 0).m ?? 0).message.f
  return e.at || CLIENT
}

/**
 * @param {View} view
 * @param {number} first
 * @param {number} last
 * @returns {Event} the event that the row displays, out of the events that share the row
 */
function findPrimaryEvent({ journal, rows }, first, last) {
  const e = journal.event(first)
  const next = first < last ? journal.event(first + 1) : e
  return e.k === 'ask' && next.k === 'handle' && rows.rowOf(next.n) === rows.rowOf(first) ? next : e
}

/** @param {NodeRoles} nodeRoles @param {Event[]} events */
function applyRoleChanges(nodeRoles, events) {
  for (const e of events) {
    if (e.k === 'arrive') nodeRoles.push({ term: 0, role: 0 })
    const node = nodeRoles[e.at ?? 0]
    if (!node) continue
    node.term = changedValue(e, 'term') ?? node.term
    node.role = changedValue(e, 'role') ?? node.role
  }
}

/**
 * Prepends a tag to `list` if the event delays, releases, reorders or duplicates a pending message.
 * @param {Event} e
 * @param {import('./tags.js').Tag[]} list
 */
function addMessageTag(e, list) {
  const due = changedValue(e, 'due')
  /** @type {Record<string, string[]>} */
  const textsByKind = {
    delay: due === undefined ? ['delayed', 'held', '‖'] : [`delayed until ${due} ms`, `until ${due}`, '‖'],
    release: ['released', '▸'],
    reorder: ['reordered', 'later', '↓'],
    duplicate: ['duplicated', 'copy', '×2'],
  }
  if (textsByKind[e.k]) list.unshift({ texts: textsByKind[e.k], style: 'warn' })
}

/**
 * Adds the label of a row's message to the scene, along with a mark if the message is lost or held.
 * @param {Scene} scene @param {View} view @param {Event} e @param {Message} message @param {number} y @param {boolean} highlighted
 * @returns {-1 | 1} the side of the lifeline that remains free for tags
 */
function layoutMessage(scene, view, e, message, y, highlighted) {
  const { m, rows, journal } = view
  const direction = messageDirection(m, message)
  const opposite = /** @type {-1 | 1} */ (-direction)
  const lost = e.k === 'lose' || e.k === 'drop'
  const texts = buildMessageLabels(e, message, journal)
  /** @param {[number, number]} slot @param {-1 | 1} side */
  const label = (slot, side) => {
    const fit = m.showsText ? fitLabel(texts, slot, side, m) : null
    if (fit)
      scene.labels.push({
        id: message.id,
        ...fit,
        description: describeMessage(message),
        y,
        family: messageFamily(message),
        highlighted,
      })
    return fit
  }
  if (e.k === 'handle') {
    label(trimSlot(m.slot(message.o, opposite), opposite, arrowheadWidth(m)), opposite)
    return direction
  }
  if (e.k === 'send' || (lost && !journal.message(message.id).sent)) {
    if (lost) scene.marks.push({ shape: 'cross', x: m.x(message.f) + direction * 12, y, highlighted })
    label(trimSlot(m.slot(message.f, direction), direction, lost ? 16 : 4), direction)
    return opposite
  }
  if (lost || e.k === 'park') {
    const shape = lost ? 'cross' : 'pause'
    const stop = findPartitionStop(m, rows.partitions, message, e.n)
    if (stop) {
      scene.marks.push({ shape, x: stop.x, y, highlighted })
      label(stop.slot, stop.side)
    } else {
      const slot = trimSlot(m.slot(message.o, opposite), opposite, 4)
      const fit = label(trimSlot(slot, direction, 22), opposite)
      const x = fit ? (opposite > 0 ? fit.x + fit.w + 10 : fit.x - 10) : (slot[0] + slot[1]) / 2
      scene.marks.push({ shape, x, y, highlighted })
    }
    return direction
  }
  const atSender = e.k === 'ask' || e.at === message.f // The message is a new client request or is still in the sender's outbox.
  if (atSender) label(trimSlot(m.slot(message.f, direction), direction, 4), direction)
  else label(trimSlot(m.slot(message.o, opposite), opposite, 4), opposite)
  return atSender ? opposite : direction
}

/**
 * Returns alternative labels for a message. The longest label of a client request also shows its destination and the
 * reason for an automatic retry.
 * @param {Event} e
 * @param {Message} message
 * @param {Journal} journal
 */
function buildMessageLabels(e, message, journal) {
  const labels = messageLabels(message)
  const retryReason = message.y === 'cq' && formatClientReason(journal.event(journal.message(message.id).created))
  const [first] = labels
  const longest = e.k === 'ask' ? { ...first, word: `${first.word} → ${nodeName(message.o)}` } : first
  if (!retryReason) return [longest, ...labels]
  const retryLabel = { ...first, word: `↻ ${first.word}` }
  return [
    { ...longest, word: `${longest.word} (${retryReason})` },
    ...(message.x === REGISTER_COMMAND ? [] : [retryLabel]),
    ...labels,
  ]
}

/**
 * @param {[number, number]} slot
 * @param {-1 | 1} side  The side of the lifeline that the slot is on. The end nearest the lifeline is trimmed.
 * @param {number} amount
 * @returns {[number, number]}
 */
const trimSlot = ([a, b], side, amount) => (side > 0 ? [a + amount, b] : [a, b - amount])
