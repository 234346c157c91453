/**
 * Assigns events to diagram rows. Each event gets its own row, with two exceptions: an immediate send shares the row
 * of the event that created the message, and the immediate delivery of a client request shares the row of that
 * request.
 *
 * @typedef {import('../model/journal.js').Journal} Journal
 * @typedef {import('../model/types.js').Event} Event
 */

import { FoldIndex } from './fold-index.js'
import { MilestoneIndex } from './milestones.js'
import { PartitionIndex } from './partitions.js'

export class RowIndex {
  #rowByEvent = new Int32Array(1024)
  #firstEventByRow = new Int32Array(1024)
  #rowCount = 0
  #eventCount = 0
  /** @type {number[]} The sequence numbers of the events that start sections. */
  #sections = []
  folds = new FoldIndex()
  milestones = new MilestoneIndex()

  /** @param {number} nodes */
  constructor(nodes) {
    this.partitions = new PartitionIndex(nodes)
  }

  get length() {
    return this.#rowCount
  }

  /** Indexes the events that were appended to the journal since the last call. @param {Journal} journal */
  update(journal) {
    for (let seq = this.#eventCount + 1; seq <= journal.length; seq++) this.#add(journal, journal.event(seq))
  }

  /** @param {Journal} journal @param {Event} e */
  #add(journal, e) {
    const shared = this.#findSharedRowEvent(journal, e)
    if (!shared) {
      if (this.#rowCount === this.#firstEventByRow.length) this.#firstEventByRow = doubleCapacity(this.#firstEventByRow)
      this.folds.addRow(journal, e, this.#rowCount)
      this.#firstEventByRow[this.#rowCount++] = e.n
      if (e.k === 'section') this.#sections.push(e.n)
    }
    if (e.n === this.#rowByEvent.length) this.#rowByEvent = doubleCapacity(this.#rowByEvent)
    this.#rowByEvent[e.n] = shared ? this.#rowByEvent[shared] : this.#rowCount - 1
    this.#eventCount = e.n
    this.partitions.add(e)
    this.milestones.add(e)
  }

  /**
   * @param {Journal} journal
   * @param {Event} e
   * @returns {number} the earlier event whose row `e` shares, or 0 if `e` starts a new row
   */
  #findSharedRowEvent(journal, e) {
    if (e.k === 'start' && e.n > 1) return 1
    if ((e.k !== 'send' && e.k !== 'handle') || !e.m) return 0
    const { created } = journal.message(e.m)
    const from = journal.event(created)
    if (from.a !== e.a || from.v !== e.v) return 0
    if (e.k === 'send') return created
    return from.k === 'ask' && created === e.n - 1 ? created : 0
  }

  /** @param {number} seq @returns {number} the zero-based row of the event, or -1 if `seq` is 0 */
  rowOf(seq) {
    return seq > 0 ? this.#rowByEvent[seq] : -1
  }

  /** @param {number} row @returns {number} the sequence number of the row's first event */
  firstEvent(row) {
    return this.#firstEventByRow[row]
  }

  /** @param {number} row @returns {number} the sequence number of the last event before the next row */
  lastEvent(row) {
    return row + 1 < this.#rowCount ? this.#firstEventByRow[row + 1] - 1 : this.#eventCount
  }

  /** @param {number} cursor @returns {number} the number of rows that start at or before the event `cursor` */
  countUpTo(cursor) {
    let low = 0
    let high = this.#rowCount
    while (low < high) {
      const middle = (low + high) >> 1
      if (this.#firstEventByRow[middle] <= cursor) low = middle + 1
      else high = middle
    }
    return low
  }

  /**
   * @param {number} seq
   * @returns {{seq: number, number: number} | null} the section that contains the event, or null if there is none
   */
  sectionAt(seq) {
    let number = this.#sections.length
    while (number > 0 && this.#sections[number - 1] > seq) number--
    return number ? { seq: this.#sections[number - 1], number } : null
  }
}

/** @param {Int32Array} a */
function doubleCapacity(a) {
  const b = new Int32Array(2 * a.length)
  b.set(a)
  return b
}
