/**
 * Gives the diagrams of two runs one time axis. Each run keeps its own layout, and only gains empty space, until no
 * event is above an earlier event of the other run and simultaneous events are level.
 */
import { upperBound } from '../model/binary-search.js'
import { compareMoments, momentOf } from '../model/comparison/alignment.js'

/** @import { ComparedRun, Moment } from '../model/comparison/alignment.js' */
/** @import { Fold, HeightLookup, Heights } from './heights.js' */

/**
 * The events of one moment that take space in the diagram.
 * @typedef {{moment: Moment, first: number, last: number}} Step
 */

/**
 * The heights of a run's events, with extra space above some of them.
 * @implements {HeightLookup}
 */
class PaddedHeights {
  #heights
  /** @type {number[]} The events that have extra space above them, in ascending order. */
  #seqs = []
  /** @type {number[]} The total extra space above each of those events. */
  #totals = []

  /** @param {Heights} heights  It must have placed all events. */
  constructor(heights) {
    this.#heights = heights
    this.index = heights.index
    this.options = heights.options
  }

  /**
   * Moves an event and all later ones down to height `y`. Calls must be in the order of the events.
   * @param {number} seq
   * @param {number} y
   */
  lower(seq, y) {
    if (y <= this.yOf(seq)) return
    this.#totals.push(y - this.#heights.yOf(seq))
    this.#seqs.push(seq)
  }

  /** @param {number} seq */
  #spaceAbove(seq) {
    return this.#totals[upperBound(this.#seqs, seq) - 1] ?? 0
  }

  /** @param {number} seq */
  yOf(seq) {
    return this.#heights.yOf(seq) + this.#spaceAbove(seq)
  }

  /** @param {number} seq */
  exitOf(seq) {
    return this.#heights.exitOf(seq) + this.#spaceAbove(seq)
  }

  /** @param {number} seq */
  topOf(seq) {
    return this.#heights.topOf(seq) + this.#spaceAbove(seq)
  }

  /** @param {number} seq */
  bottomOf(seq) {
    return this.#heights.bottomOf(seq) + this.#spaceAbove(seq)
  }

  /** @param {number} seq */
  placeOf(seq) {
    const place = this.#heights.placeOf(seq)
    return place && { ...place, y: this.yOf(seq), exitY: this.exitOf(seq), top: place.top + this.#spaceAbove(seq) }
  }

  /**
   * Returns the last event whose height is at most `y`, or 0.
   * @param {number} y
   */
  findEventAt(y) {
    let low = 0
    let high = this.index.journal.length
    while (low < high) {
      const middle = (low + high + 1) >> 1
      if (this.yOf(middle) <= y) low = middle
      else high = middle - 1
    }
    return low
  }

  /**
   * @param {Fold} fold
   * @returns {Fold}
   */
  #moveFold(fold) {
    const { tick, strip } = fold
    return {
      ...fold,
      tick: tick && { ...tick, y: tick.y + this.#spaceAbove(tick.seq) },
      strip: strip && { ...strip, y: strip.y + this.#spaceAbove(strip.seq) },
    }
  }

  /** @param {number} seq */
  foldAt(seq) {
    const fold = this.#heights.foldAt(seq)
    return fold && this.#moveFold(fold)
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  listFolds(from, to) {
    return this.#heights.listFolds(from, to).map(fold => this.#moveFold(fold))
  }

  /** @param {number} seq */
  isDrawn(seq) {
    return this.#heights.isDrawn(seq)
  }

  /** @param {number} seq */
  isFolded(seq) {
    return this.#heights.isFolded(seq)
  }

  /**
   * @param {number} from
   * @param {number} to
   */
  listDrawn(from, to) {
    return this.#heights.listDrawn(from, to)
  }

  /**
   * @param {number} from
   * @param {number} to
   * @param {number} count
   */
  listDrawnNearEnds(from, to, count) {
    return this.#heights.listDrawnNearEnds(from, to, count)
  }

  /**
   * @param {number} seq
   * @param {-1 | 1} step
   */
  findDrawnNeighbor(seq, step) {
    return this.#heights.findDrawnNeighbor(seq, step)
  }
}

/**
 * Groups the events that take space into steps, whose moments strictly increase.
 * @param {ComparedRun} run
 * @param {Heights} heights
 * @returns {Step[]}
 */
function listSteps(run, heights) {
  heights.extendTo(run.journal.length)

  /** @type {Step[]} */
  const steps = []
  /** The action that brought the run to its current time. */
  let waitingAction = -1
  for (let seq = 1; seq <= run.journal.length; seq++) {
    const { time = 0, action = 0 } = run.journal.event(seq)
    const previousTime = run.journal.event(seq - 1)?.time ?? 0
    if (time > previousTime) waitingAction = action

    const takesSpace = heights.yOf(seq) > heights.yOf(seq - 1) || heights.isDrawn(seq)
    if (!takesSpace) continue

    // Two runs can reach the same millisecond after different numbers of moves, so the moment of a scheduled event
    // has only its time, and 0 for its action and move.
    const isScheduled = action === waitingAction && !run.ignoresTime
    /** @type {Moment} */
    const moment = isScheduled ? [time, 0, 0] : momentOf(run, seq)

    const previous = steps.at(-1)
    if (previous && compareMoments(moment, previous.moment) <= 0) previous.last = seq
    else steps.push({ moment, first: seq, last: seq })
  }
  return steps
}

/**
 * Merges the steps of two runs in the order of their moments, and lowers each to the height that both have reached.
 * @param {ComparedRun[]} runs  Two runs.
 * @param {Heights[]} heights  The layout that each run has on its own.
 * @returns {HeightLookup[]} the heights of each run on the common axis. They are valid until either run grows.
 */
export function alignHeights(runs, heights) {
  // The steps are reversed, so that each run's next one can be popped.
  const sides = runs.map((run, i) => ({
    steps: listSteps(run, heights[i]).reverse(),
    padded: new PaddedHeights(heights[i]),
  }))

  /** The height of the latest event in either run. */
  let floor = 0
  for (;;) {
    // A run that has no steps left drops out.
    const next = sides.flatMap(side => {
      const step = side.steps.at(-1)
      return step ? [{ ...side, ...step }] : []
    })
    if (next.length === 0) return sides.map(({ padded }) => padded)

    // If both runs have a step at the earliest moment, the two get the same height.
    const due = next.filter(({ moment }) => next.every(other => compareMoments(moment, other.moment) <= 0))
    const y = Math.max(floor, ...due.map(({ padded, first }) => padded.yOf(first)))
    for (const { steps, padded, first, last } of due) {
      padded.lower(first, y)
      floor = Math.max(floor, padded.yOf(last))
      steps.pop()
    }
  }
}
