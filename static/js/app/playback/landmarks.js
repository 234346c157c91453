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
   * Adds an event to each index that it belongs in. Events must be added in order.
   * @param {Event} event
   * @param {Journal} journal
   */
  #indexEvent(event, journal) {
    const { seq, kind, messageId } = event

    // Consecutive events of the same action and move form one step, which stops at its last event.
    const previous = seq > 1 ? journal.event(seq - 1) : null
    const continuesStep = previous && previous.action === event.action && previous.move === event.move
    if (continuesStep) this.stops[this.stops.length - 1] = seq
    else this.stops.push(seq)

    if (kind === 'start') this.start = seq
    if (stopsNode(event)) this.crashes.push(seq)
    if (kind === 'section') this.sections.push({ seq, title: event.text ?? '' })

    if (!messageId) return
    if (kind === 'client-request') {
      this.#indexRequest(seq, journal.message(messageId).message.text ?? '')
    } else if (kind === 'handle') {
      const { message } = journal.message(messageId)
      if (message.type === 'ClientReply' && message.status === 'result') this.responseCount++
      const isBetweenNodes = !isClient(message.from) && !isClient(message.to)
      if (isBetweenNodes) this.firstDelivery = Math.min(this.firstDelivery, seq)
    }
  }

  /**
   * Records a client's request if it sets x to a higher number than any earlier one.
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
