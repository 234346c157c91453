// A copy-on-write representation of a node's Raft log.

/** @import { Entry } from './types.js' */

/**
 * Log holds the entries that follow a node's snapshot. The snapshot index is 0 if the node has no snapshot. Clones
 * share one backing array until they diverge, so cloning a state does not copy thousands of entries.
 */
export class Log {
  /**
   * @type {Entry[]} the array that stores the entries; it is shared with clones, so it may extend
   *   past the end of this log
   */
  #backingArray = []
  /** This log's entries are the half-open range [#from, #to) of the backing array. */
  #from = 0
  #to
  /** The snapshot's last included index, the term of that entry, and a digest of all the entries that it covers. */
  snapshotIndex = 0
  snapshotTerm = 0
  snapshotDigest = 0

  /** @param {Entry[]} [entries] */
  constructor(entries = []) {
    this.#backingArray = entries
    this.#to = entries.length
  }

  /** The index of the first entry after the snapshot. */
  get firstIndex() {
    return this.snapshotIndex + 1
  }

  /** The index of the last entry, or the snapshot's index if no entries follow it. */
  get lastIndex() {
    return this.snapshotIndex + this.#to - this.#from
  }

  /** The term of the last entry, or the snapshot's term if no entries follow it. It is 0 for an empty log. */
  get lastTerm() {
    return this.term(this.lastIndex)
  }

  /**
   * @param {number} index
   * @returns {Entry | undefined} the entry at `index`, or undefined if it is compacted or past the end
   */
  at(index) {
    return index >= this.firstIndex && index <= this.lastIndex
      ? this.#backingArray[this.#from + index - this.firstIndex]
      : undefined
  }

  /**
   * @param {number} index
   * @returns {number} the term of the entry at `index`, or 0 if it is unknown
   */
  term(index) {
    return index === this.snapshotIndex ? this.snapshotTerm : (this.at(index)?.term ?? 0)
  }

  /**
   * @param {number} [from] the first index
   * @param {number} [to] the last index, inclusive
   * @returns {Entry[]} the entries in that range that the log still holds
   */
  slice(from = this.firstIndex, to = this.lastIndex) {
    const offset = this.#from - this.firstIndex
    return this.#backingArray.slice(Math.max(this.#from, offset + from), Math.min(this.#to, offset + to + 1))
  }

  clone() {
    const copy = new Log()
    copy.#backingArray = this.#backingArray
    copy.#from = this.#from
    copy.#to = this.#to
    copy.snapshotIndex = this.snapshotIndex
    copy.snapshotTerm = this.snapshotTerm
    copy.snapshotDigest = this.snapshotDigest
    return copy
  }

  /**
   * Replaces the entries through index `to` with a snapshot. The whole log is discarded if `to` is past its end, or
   * if `to` is before the current snapshot, which happens when the disk is wiped.
   * @param {number} to the snapshot's last included index
   */
  compact(to) {
    if (to < this.snapshotIndex || to > this.lastIndex) {
      this.#backingArray = []
      this.#from = 0
      this.#to = 0
    } else {
      this.#from += to - this.snapshotIndex
    }
    this.snapshotIndex = to
  }

  /** @param {number} last the index of the last entry that remains */
  truncate(last) {
    this.#to = this.#from + last - this.snapshotIndex
  }

  /**
   * Appends entries. The backing array stays shared with clones for as long as they append the same entries.
   * @param {Entry[]} entries
   */
  append(entries) {
    for (const entry of entries) {
      const diverges = this.#to < this.#backingArray.length && this.#backingArray[this.#to] !== entry
      if (diverges) this.#backingArray = this.#backingArray.slice(0, this.#to)
      if (this.#to === this.#backingArray.length) this.#backingArray.push(entry)
      this.#to++
    }
  }
}
