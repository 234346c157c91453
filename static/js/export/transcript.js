/**
 * Lists the events of a run in the words of the captions, for the command line.
 *
 * @typedef {{seq: number, text: string}} Line  Describes an event, or summarizes the repeats that start with it.
 */
import { describeRepeats } from '../diagram/fold-labels.js'
import { captionOf } from '../model/captions/captions.js'
import { getRepeatIndex } from '../model/history/repeats.js'
import { changedValue } from '../model/journal/state.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Event } from '../model/journal/types.js' */

/** The number of lines from which a stretch of repeats is summarized. One heartbeat round of three nodes has five. */
const MIN_SUMMARIZED_LINES = 6

/** Lists the events of a growing journal, so that the beginning of a long run can be printed at once. */
export class Transcript {
  #journal
  #next
  /**
   * The first few events that have a line in the current stretch of repeats.
   * @type {number[]}
   */
  #stretch = []

  /**
   * @param {Journal} journal
   * @param {number} from  the first event to list
   */
  constructor(journal, from) {
    this.#journal = journal
    this.#next = from
  }

  /**
   * Describes the events that were appended to the journal since the last call.
   * @param {boolean} isComplete  whether the journal has all of its events
   * @returns {Line[]} the new lines
   */
  extend(isComplete) {
    const journal = this.#journal
    const repeats = getRepeatIndex(journal)
    // An event's line can depend on the next event.
    const end = isComplete ? journal.length : journal.length - 1

    /** @type {Line[]} */
    const lines = []
    for (; this.#next <= end; this.#next++) {
      const seq = this.#next
      if (this.#stretch.length < MIN_SUMMARIZED_LINES && hasLine(journal.event(seq), journal)) this.#stretch.push(seq)

      // Consecutive repeats form a stretch, which is described only once it has ended.
      const stretchContinues = repeats.has(seq) && repeats.has(seq + 1)
      if (stretchContinues) continue
      lines.push(...this.#describeStretch(seq, repeats.listRevealedRounds(seq + 1)))
      this.#stretch = []
    }
    return lines
  }

  /**
   * Returns the lines of the current stretch. A long stretch gets a one-line summary.
   * @param {number} last  the last event of the stretch, which is its only one unless it is a repeat
   * @param {number[]} revealed  the rounds that must not be summarized
   * @returns {Line[]}
   */
  #describeStretch(last, revealed) {
    const journal = this.#journal
    const [first = last + 1] = this.#stretch
    /** @param {number} seq */
    const toLine = seq => ({ seq, text: captionOf(journal, seq)?.text ?? '' })

    // The summary ends before the first revealed round. The later events are listed one by one.
    const end = Math.max(first, Math.min(last + 1, ...revealed)) - 1
    const summarized = this.#stretch.filter(seq => seq <= end)
    const listed = journal.events(end, last).flatMap(event => (hasLine(event, journal) ? [toLine(event.seq)] : []))
    if (summarized.length < MIN_SUMMARIZED_LINES) return [...summarized.map(toLine), ...listed]

    const [summary] = describeRepeats(journal, first, end)
    return [{ seq: first, text: `Through event ${end}: ${summary}` }, ...listed]
  }
}

/**
 * Reports whether an event says anything that the lines of the other events, their times and the headings do not.
 * @param {Event} event
 * @param {Journal} journal
 */
function hasLine(event, journal) {
  if (event.kind === 'start') return event.seq === journal.initialNodeCount
  if (event.kind === 'clock') return event.move === undefined && changedValue(event, 'timers') !== undefined
  return event.kind !== 'send' && event.kind !== 'section'
}
