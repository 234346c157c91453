// Computes ahead of time how the ring's pills move, so that they can glide. A pill waits for those in its way, so its
// position depends on the earlier positions of all of them.

import { advancePills, slidePill } from './pill-layout.js'

/** @import { ClusterScene } from './cluster-scene.js' */
/** @import { Pill } from './pill-layout.js' */

/** The number of steps in the plan of a whole flight. With fewer, a pill that has waited could not catch up. */
const STEPS_PER_FLIGHT = 24
/**
 * How far a plan reaches past the first arrival, as a fraction of a flight. The other pills move on while
 * the page draws that event.
 */
const OVERRUN = 0.5

export class PillPlan {
  /**
   * The simulated time of each step.
   * @type {number[]}
   */
  times
  /**
   * The pills at each of those times.
   * @type {Pill[][]}
   */
  #steps
  #scene

  /**
   * Plans equal steps from `now` until shortly after the first arrival. The fastest flight sets their length.
   * @param {Pill[]} pills  The pills at the time `now`.
   * @param {ClusterScene} scene
   * @param {number} now
   */
  constructor(pills, scene, now) {
    this.times = [now]
    this.#steps = [pills]
    this.#scene = scene

    const flights = pills.map(pill => pill.flight).filter(({ location, due }) => location === 'inTransit' && due > now)
    if (flights.length === 0) return

    const latency = Math.min(...flights.map(({ sent, due }) => due - sent))
    const span = Math.min(...flights.map(({ due }) => due)) - now + OVERRUN * latency
    const count = Math.ceil((STEPS_PER_FLIGHT * span) / latency)
    for (let i = 1; i <= count; i++) {
      this.times.push(now + (span * i) / count)
      this.#steps.push(advancePills(this.#steps[i - 1], scene, { now: this.times[i], reducedMotion: false }))
    }
  }

  /**
   * Returns the pills at a simulated time, in their original order.
   * @param {number} now
   * @returns {Pill[]}
   */
  at(now) {
    const { times } = this
    const index = times.findLastIndex((time, i) => i === 0 || time <= now)
    const [pills, next] = this.#steps.slice(index)
    if (!next || now <= times[index]) return pills

    const fraction = (now - times[index]) / (times[index + 1] - times[index])
    return pills.map((pill, i) => slidePill(pill, fraction * (next[i].slot.fraction - pill.slot.fraction), this.#scene))
  }
}
