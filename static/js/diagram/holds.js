/**
 * Records when each message waited on a cut link. A message can wait more than once, and a duplicate shares the waits
 * of its original, because its line starts where the original was sent.
 *
 * @typedef {object} Hold
 * @property {number} heldSeq  The event in which the link stopped the message.
 * @property {number} releasedSeq  The event that released the message, or Infinity if none has.
 */

/** @import { Event } from '../model/journal/types.js' */

export class HoldIndex {
  /** @type {Map<number, Hold[]>} The holds of each message, by ID. */
  #holds = new Map()

  /**
   * Records the hold that an event starts, copies or ends.
   * @param {Event} event
   */
  add({ kind, seq, messageId = 0, newMessages = [] }) {
    if (kind === 'hold-at-link') {
      this.#holds.set(messageId, [...this.list(messageId, seq), { heldSeq: seq, releasedSeq: Infinity }])
    } else if (kind === 'duplicate') {
      const copies = this.list(messageId, seq).map(hold => ({ ...hold }))
      this.#holds.set(newMessages[0].id, copies)
    } else if (kind === 'release') {
      const hold = this.at(messageId, seq)
      if (hold) hold.releasedSeq = seq
    }
  }

  /**
   * Returns the holds of a message that began at or before the event `seq`, in order.
   * @param {number} id
   * @param {number} seq
   */
  list(id, seq) {
    return this.#holds.get(id)?.filter(({ heldSeq }) => heldSeq <= seq) ?? []
  }

  /**
   * Returns the hold from which a message has not been released by the event `seq`, if there is one.
   * @param {number} id
   * @param {number} seq
   */
  at(id, seq) {
    return this.list(id, seq).find(({ releasedSeq }) => releasedSeq > seq)
  }
}
