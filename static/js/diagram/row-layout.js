/**
 * Lays out one row of the diagram: the event number, the message label on the sender's side of the lifeline, and
 * tags for the state changes on the other side.
 *
 * @typedef {import('../model/types.js').Event} Event
 * @typedef {import('../model/types.js').Message} Message
 * @typedef {import('../model/journal.js').Journal} Journal
 * @typedef {import('./layout.js').View} View
 * @typedef {import('./scene.js').Scene} Scene
 */
import { REGISTER_COMMAND } from '../model/entries.js'
import { CLIENT } from '../model/types.js'
import { changedValue } from '../model/state.js'
import { nodeName } from '../model/names.js'
import { formatClientReason, deviationTexts, messageFamily, messageLabels, describeMessage } from '../model/format.js'
import { messageDirection, findPartitionStop } from './arrows.js'
import { LABEL_LIFT, chipHeight, placeLabel } from './labels.js'
import { keyBandColor } from './shape-styles.js'
import { buildEventTags, buildFindingTags, placeTags } from './tags.js'
import { TOP_PADDING } from './scene.js'

/** The distance from a lifeline to the icon that marks a deviation from Raft, in pixels. */
const DEVIATION_OFFSET = 14
/** The distance from the center of a cross or pause mark to the adjacent label or tag, in pixels at scale 1. */
const MARK_CLEARANCE = 9

/** @param {Scene} scene @param {View} view @param {number} row */
export function layoutRow(scene, view, row) {
  const { journal, rows, cursor, m, explanation, violationsByRow, warningsByRow } = view
  const first = rows.firstEvent(row)
  const last = Math.min(cursor, rows.lastEvent(row))
  const y = TOP_PADDING + (row + 0.5) * m.rowHeight
  const e = findPrimaryEvent(view, first, last)
  const highlighted = Boolean(explanation?.has(first) || explanation?.has(e.n))
  const time = e.t ?? 0
  let before = row - 1
  while (before >= 0 && rows.foldAt(before)?.open) before--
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
  const message = e.m ? journal.message(e.m).message : undefined
  const node = findEventLane(e, message, view)
  const laneX = m.x(node)
  const seq = rows.lastEvent(row)
  const captions = scene.keyBands.find(band => band.row === row)?.captions
  const tags = m.showsText ? buildEventTags(e, rows.nodeAt(e.n)) : []
  if (m.showsText && message) addMessageTag(e, tags)
  /** @type {[from: number, to: number]} The range that the row's shapes occupy. Further tags go outside it. */
  const used = [laneX - m.inset, laneX + m.inset]
  /** @param {number} from @param {number} to */
  const occupy = (from, to) => used.splice(0, 2, Math.min(used[0], from), Math.max(used[1], to))
  /** @param {import('./tags.js').Tag[]} list @param {-1 | 1} side */
  const fitTags = (list, side) => placeTags(list, side > 0 ? [used[1], m.width - 2] : [m.gutter + 2, used[0]], side, m)
  /** @param {import('./tags.js').Tag[]} list @param {-1 | 1} preferred @returns {-1 | 1} the side that shows more text */
  const chooseSide = (list, preferred) => {
    /** @param {-1 | 1} side */
    const length = side => fitTags(list, side).reduce((sum, tag) => sum + tag.text.length, 0)
    return length(flip(preferred)) > length(preferred) ? flip(preferred) : preferred
  }

  let side = message ? 1 : chooseSide(tags, 1)
  /** @type {import('./labels.js').PlacedLabel | null} */
  let liftedLabel = null
  if (message) {
    const { space, mark, tagSide } = findMessagePosition(view, e, message, y)
    side = tagSide
    if (mark) {
      scene.marks.push({ ...mark, y, highlighted })
      occupy(mark.x - MARK_CLEARANCE * m.scale, mark.x + MARK_CLEARANCE * m.scale)
    }
    if (m.showsText) {
      const label = placeLabel(buildMessageLabels(e, message, journal), space, m, m.rowHeight)
      const isCurrent = row === view.currentRow
      const background = captions
        ? keyBandColor(captions)
        : violated
          ? '--warn-soft'
          : isCurrent
            ? '--surface-subtle'
            : '--bg'
      const description = describeMessage(message)
      scene.labels.push({
        id: message.id,
        ...label,
        description,
        family: messageFamily(message),
        background,
        highlighted,
      })
      if (label.y < y) liftedLabel = label
      else occupy(label.x - 2, label.x + label.w + 2)
    }
    if (space.tail !== undefined) occupy(space.tail - m.inset, space.tail + m.inset)
  }

  /**
   * Returns the vertical center of shapes between `from` and `to`, which move down if a label is above them.
   * @param {number} from @param {number} to
   */
  const centerY = (from, to) =>
    liftedLabel && from < liftedLabel.x + liftedLabel.w && liftedLabel.x < to
      ? y + chipHeight(m) / 2 - LABEL_LIFT * m.scale
      : y
  const description = deviationTexts(e).join('; ')
  if (description) {
    const offset = DEVIATION_OFFSET * m.scale
    const x = (side > 0 ? used[1] : used[0]) + side * (offset - m.inset + 2)
    const [from, to] = [x - offset * 0.7, x + offset * 0.7]
    scene.marks.push({ shape: 'deviation', x, y: centerY(from, to), highlighted, description, seq })
    occupy(from, to)
  }
  /** @param {import('./tags.js').PlacedTag[]} placed */
  const addTags = placed => {
    if (!placed.length) return
    const [from, to] = [Math.min(...placed.map(t => t.x)), Math.max(...placed.map(t => t.x + t.w))]
    for (const tag of placed) scene.tags.push({ ...tag, y: centerY(from, to), node, highlighted, seq })
    occupy(from - 4, to + 4)
  }
  // Findings describe the whole row, so they can go on either side. They take priority if only one side has space.
  const isCause = Boolean(captions?.some(caption => caption.kind === 'cause'))
  const findings = m.showsText ? buildFindingTags(isCause, violated, warningsByRow.get(row) ?? '') : []
  const [tagSide, withoutTags, tagCount] = [/** @type {-1 | 1} */ (side), [...used], scene.tags.length]
  addTags(fitTags(tags, tagSide))
  if (findings.length && !fitTags(findings, chooseSide(findings, tagSide)).length) {
    scene.tags.length = tagCount
    used.splice(0, 2, ...withoutTags)
  }
  addTags(fitTags(findings, chooseSide(findings, tagSide)))
  if ((e.at || e.k === 'ask') && e.k !== 'lose' && e.k !== 'drop' && e.k !== 'park') {
    scene.marks.push({ shape: e.k === 'crash' ? 'down' : 'dot', x: laneX, y, highlighted })
  }
}

/** @param {-1 | 1} side @returns {-1 | 1} */
const flip = side => (side > 0 ? -1 : 1)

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

/**
 * Prepends a tag to `list` if the event delays, releases, reorders or duplicates a pending message.
 * @param {Event} e
 * @param {import('./tags.js').Tag[]} list
 */
function addMessageTag(e, list) {
  const due = changedValue(e, 'due')
  /** @type {Record<string, string[]>} */
  const textsByKind = {
    delay: due === undefined ? ['Delayed'] : [`Delayed until ${due} ms`, 'Delayed'],
    release: ['Released'],
    reorder: ['Reordered'],
    duplicate: ['Duplicated', 'Copied'],
  }
  if (textsByKind[e.k]) list.unshift({ texts: textsByKind[e.k], style: 'warn' })
}

/**
 * Finds where a row's message is labeled, and where it is marked if it is lost or held.
 * @param {View} view @param {Event} e @param {Message} message @param {number} y
 * @returns {{space: import('./labels.js').LabelSpace, mark?: {shape: 'cross' | 'pause', x: number}, tagSide: -1 | 1}}
 *   `tagSide` is the side of the lifeline that remains free for tags.
 */
function findMessagePosition({ m, rows, journal }, e, message, y) {
  const direction = messageDirection(m, message)
  const back = flip(direction)
  const [from, to] = [m.x(message.f), m.x(message.o)]
  const clearance = MARK_CLEARANCE * m.scale
  const lost = e.k === 'lose' || e.k === 'drop'
  if (e.k === 'handle') return { space: { x: to + back * 16 * m.scale, y, side: back, tail: from }, tagSide: direction }
  if (lost && !journal.message(message.id).sent) {
    const x = from + direction * 14 * m.scale
    return { space: { x: x + direction * clearance, y, side: direction }, mark: { shape: 'cross', x }, tagSide: back }
  }
  if (lost || e.k === 'park') {
    const { x, side } = findPartitionStop(m, rows.partitions, message, e.n) ?? {
      x: to + back * Math.min(18 * m.scale, Math.abs(to - from) / 2),
      side: back,
    }
    const space = { x: x + side * clearance, y, side, tail: side === back ? from : undefined }
    return { space, mark: { shape: lost ? 'cross' : 'pause', x }, tagSide: direction }
  }
  // A new client request, or a message that is still in the sender's outbox, is labeled at its sender.
  if (e.k === 'send' || e.k === 'ask' || e.at === message.f)
    return { space: { x: from + direction * 14 * m.scale, y, side: direction }, tagSide: back }
  return { space: { x: to + back * m.inset, y, side: back }, tagSide: direction }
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
  return [
    { ...longest, word: `${longest.word} (${retryReason})` },
    ...(message.x === REGISTER_COMMAND ? [] : [{ ...first, word: `${first.word} (retry)` }]),
    ...labels,
  ]
}
