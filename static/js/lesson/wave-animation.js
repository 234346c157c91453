// Animates the player's stage from one stop to the next. The cursor moves at once, and only the picture passes through
// the events in between. It does so in waves, in each of which all the messages in flight arrive together.

/** @import { Journal } from '../model/journal/journal.js' */

/** The duration of the animation from one stop to the next, in milliseconds. */
const STOP_MS = 900
/** The longest duration of an animation that passes through several stops, in milliseconds. */
const MAX_TOTAL_MS = 4500
/** The longest duration of one wave, in milliseconds. */
const MAX_WAVE_MS = 450
const MAX_WAVES = 6
/** How long the stage shows the starting picture, in milliseconds. */
const FIRST_FRAME_MS = 20

/**
 * Returns the last event of each wave after event `from`. The last wave ends at event `to`.
 * @internal
 * @param {Journal} journal
 * @param {number} from
 * @param {number} to
 */
export function listWaves(journal, from, to) {
  /** @type {number[]} */
  const ends = []
  let start = from
  for (const { seq, kind, messageId = 0 } of journal.events(from, to)) {
    // A new wave begins with the arrival of a message that the current wave created.
    const removesMessage = kind === 'handle' || kind === 'drop'
    if (!removesMessage || journal.message(messageId).createdSeq <= start) continue
    // A client's request arrives in the step in which it is sent.
    if (journal.message(messageId).createdSeq === seq - 1 && journal.event(seq - 1).kind === 'client-request') continue
    start = seq - 1
    ends.push(start)
  }
  ends.push(to)

  // If there are too many waves, keep evenly spaced ones, including the last.
  const count = Math.min(ends.length, MAX_WAVES)
  return Array.from({ length: count }, (_, i) => ends[Math.ceil(((i + 1) * ends.length) / count) - 1])
}

export class WaveAnimation {
  #redraw
  /**
   * The events that remain to be drawn, starting with the one on screen.
   * @type {number[]}
   */
  #frames = []
  #waveMs = 0
  /** @type {ReturnType<typeof setTimeout>|undefined} */
  #timer

  /** @param {() => void} redraw */
  constructor(redraw) {
    this.#redraw = redraw
  }

  /**
   * Starts to animate the events after `from` through `to`, unless the user prefers reduced motion.
   * @param {Journal} journal
   * @param {number} from
   * @param {number} to
   * @param {number[]} [passed]  The events of the stops in between, each of which ends a wave.
   */
  start(journal, from, to, passed = []) {
    this.stop()
    if (from >= to || matchMedia('(prefers-reduced-motion: reduce)').matches) return
    const waves = [...passed, to].flatMap((end, i) => listWaves(journal, passed[i - 1] ?? from, end))
    const totalMs = Math.min(MAX_TOTAL_MS, STOP_MS * (passed.length + 1))
    this.#waveMs = Math.min(MAX_WAVE_MS, totalMs / waves.length)
    // The stage first needs to draw the messages at `from`, in order to move them.
    this.#frames = [from, ...waves]
    this.#schedule(FIRST_FRAME_MS)
  }

  stop() {
    clearTimeout(this.#timer)
    this.#frames = []
  }

  /**
   * Returns the event to draw in place of `cursor` and the duration of its wave, or null if no
   * animation leads to `cursor`.
   * @param {number} cursor
   */
  frameFor(cursor) {
    return this.#frames.at(-1) === cursor ? { cursor: this.#frames[0], waveMs: this.#waveMs } : null
  }

  /** @param {number} delayMs */
  #schedule(delayMs) {
    this.#timer = setTimeout(() => {
      this.#frames.shift()
      if (this.#frames.length > 0) this.#schedule(this.#waveMs)
      this.#redraw()
    }, delayMs)
  }
}
