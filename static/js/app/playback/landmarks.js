// An index of the notable events in a journal: step boundaries, crashes, sections and key events. The
// timeline slider and the step buttons use it for navigation.

import { stopsNode } from '../../model/journal/event-kinds.js'
import { isClient } from '../../model/journal/types.js'
import { upperBound } from '../../model/binary-search.js'
import { getCaptionIndex } from '../../model/captions/captions.js'

/** @import { Journal } from '../../model/journal/journal.js' */
/** @import { Event } from '../../model/journal/types.js' */

/** @typedef {{seq: number, title: string}} SectionMark */

export class Landmarks {
  #length = 0
  /** The last event of the cluster's startup. The cursor never moves before this event. */
  start = 0
  /**
   * The last event of each step, in ascending order. The step buttons move between these events.
   * @type {number[]}
   */
  stops = []
  /** The first event in which one node receives a message from another, or Infinity. */
  firstDelivery = Infinity
  /**
   * The events at which a node crashed.
   * @type {number[]}
   */
  crashes = []
  /** @type {SectionMark[]} */
  sections = []
  /**
   * The key events of the run, such as elections, commits and faults.
   * @type {ReturnType<typeof getCaptionIndex>|undefined}
   */
  keyEvents
  /** The number of command results that clients have received. */
  responseCount = 0
  /**
   * The events at which a client asked to set x to a higher number than before.
   * @type {number[]}
   */
  #writeEvents = []
  /**
   * The number in each of those requests.
   * @type {number[]}
   */
  #writeValues = []

  /**
   * Indexes the events that were appended to the journal since the last call.
   * @param {Journal} journal
   */
  extend(journal) {
    for (let seq = this.#length + 1; seq <= journal.length; seq++) this.#indexEvent(journal.event(seq), journal)
    this.#length = journal.length
    this.keyEvents = getCaptionIndex(journal)
  }

  /**
   * @param {Event} event
   * @param {Journal} journal
   */
  #indexEvent(event, journal) {
    const seq = event.seq
    if (event.kind === 'start') this.start = seq
    const before = seq > 1 ? journal.event(seq - 1) : null
    if (before && before.action === event.action && before.move === event.move) this.stops[this.stops.length - 1] = seq
    else this.stops.push(seq)

    if (stopsNode(event)) this.crashes.push(seq)
    if (event.kind === 'section') this.sections.push({ seq, title: event.text ?? '' })
    if (event.kind === 'client-request' && event.messageId) {
      this.#indexRequest(seq, journal.message(event.messageId).message.text ?? '')
    }
    if (event.kind === 'handle' && event.messageId) {
      const { message } = journal.message(event.messageId)
      if (message.type === 'ClientReply' && message.status === 'result') this.responseCount++
      if (!isClient(message.from) && !isClient(message.to)) this.firstDelivery = Math.min(this.firstDelivery, seq)
    }
  }

  /**
   * @param {number} seq
   * @param {string} command
   */
  #indexRequest(seq, command) {
    const value = Number(/^set x (\d{1,9})$/.exec(command)?.[1] ?? 0)
    if (value <= (this.#writeValues.at(-1) ?? 0)) return
    this.#writeEvents.push(seq)
    this.#writeValues.push(value)
  }

  /**
   * Returns a command that sets x to a higher number than any request up to event `seq` has.
   * @param {number} seq
   */
  suggestCommand(seq) {
    return `set x ${(this.#writeValues[upperBound(this.#writeEvents, seq) - 1] ?? 0) + 1}`
  }

  /**
   * Reports whether the step that ends at event `seq` contains a key event, such as an election, a commit or a fault.
   * @param {number} seq
   */
  isKeyStep(seq) {
    return (this.keyEvents?.previousKeyEvent(seq + 1) ?? 0) > this.previousStepBoundary(seq)
  }

  /**
   * Reports whether there is a key event after event `seq` and no later than event `last`.
   * @param {number} seq
   * @param {number} [last]
   */
  hasKeyEventAfter(seq, last = this.#length) {
    return (this.keyEvents?.previousKeyEvent(last + 1) ?? 0) > seq
  }

  /**
   * Returns the first key event or section start after `seq`, or the last event if there is none.
   * @param {number} seq
   */
  keyEventAfter(seq) {
    const section = this.sections.find(mark => mark.seq > seq)?.seq
    return Math.min(this.keyEvents?.nextKeyEvent(seq) || Infinity, section ?? Infinity, this.#length)
  }

  /**
   * Returns the last key event or section start before `seq`, or the start of the run if there is none.
   * @param {number} seq
   */
  keyEventBefore(seq) {
    const section = this.sections.findLast(mark => mark.seq < seq)?.seq
    return Math.max(this.keyEvents?.previousKeyEvent(seq) ?? 0, section ?? 0, this.start)
  }

  /**
   * Returns the first step boundary after `seq`, or the last event if there is none.
   * @param {number} seq
   * @returns {number}
   */
  nextStepBoundary(seq) {
    return this.stops[upperBound(this.stops, seq)] ?? this.#length
  }

  /**
   * Returns the last step boundary before `seq`, or the start of the run if there is none.
   * @param {number} seq
   * @returns {number}
   */
  previousStepBoundary(seq) {
    return this.stops[upperBound(this.stops, seq - 1) - 1] ?? this.start
  }
}
