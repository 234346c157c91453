// Finds the steps of a summary that point at nothing, and the faults of messages that its figure does not show.

import { isFault } from './faults.js'

/** @import { Facts } from '../facts.js' */
/** @import { Reading } from './reader.js' */

/** @type {Record<string, string>} */
const FAULT_TEXTS = { delay: 'Delayed', duplicate: 'Duplicated', reorder: 'Reordered' }

/** Lists the steps whose band has neither a mark, a heading nor the strip of a gap. @param {Reading['scene']} scene */
export function listEmptyBands({ keyBands, marks, folds, sections }) {
  const shapes = [...marks, ...folds, ...sections]
  return keyBands
    .filter(({ top, height }) => !shapes.some(({ y }) => top <= y && y <= top + height))
    .map(({ seq, captions }) => `the band of step ${captions[0].number} is empty, at event ${seq}`)
}

/**
 * Reports whether a fault has a mark that names it, through which the lines of its message and of any copy run to
 * their ends. A message that is still in an outbox has no line yet.
 * @param {Reading} reading @param {Facts} f
 */
function showsFault({ run, scene }, { event }) {
  const mark = scene.marks.find(({ seq }) => seq === event.seq)
  if (mark?.text !== FAULT_TEXTS[event.kind] || mark.message !== event.messageId) return false

  const { sentSeq } = run.journal.message(event.messageId ?? 0)
  if (!sentSeq || sentSeq > event.seq) return true
  const ids = [event.messageId, ...(event.newMessages ?? []).map(({ id }) => id)]
  return ids.every(id => {
    const points = scene.arrows.find(arrow => arrow.id === id)?.points ?? []
    const runsDown = points.every(({ y }, i) => i === 0 || y >= points[i - 1].y)
    return runsDown && points.slice(1, -1).some(({ x, y }) => x === mark.x && y === mark.y)
  })
}

/** Lists the delays, duplications and reorderings that are not marked on their message's line. @param {Reading} reading */
export function listUnmarkedFaults(reading) {
  return reading.run.all
    .filter(f => f.event.kind in FAULT_TEXTS && isFault(f) && !showsFault(reading, f))
    .map(({ event }) => `not marked on its line: ${JSON.stringify(event)}`)
}
