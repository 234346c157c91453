/**
 * Finds the moments at which the side-by-side view shows two runs.
 *
 * @typedef {JudgedRun & Pick<ComparedBranch, 'config'>} Run
 * @typedef {Chip & {cursors: number[]}} ComparedMoment  A chip of the story strip, and the cursor of each run at it.
 *
 * @typedef {object} ComparedStory
 * @property {number} side  The run whose key moments the strip names. It is the one that violates an
 *   invariant, if any does.
 * @property {{seq: number, text: string}[]} differences  The first difference in each run, or nothing
 *   if they do not differ.
 * @property {ComparedMoment[]} moments  In order. There is at least one.
 * @property {ComparedMoment} opening  The first violation, or else the end of the runs.
 */
import { findDivergence } from '../app/session/compared-runs.js'
import { findPrimaryNoteName } from '../model/captions/captions.js'
import { alignCursor, findEventAtMoment, momentOf } from '../model/comparison/alignment.js'
import { isClient } from '../model/journal/types.js'
import { listMomentChips } from '../story/chips.js'
import { findDifferingDecisions } from './first-difference.js'

/** @import { ComparedBranch } from '../app/session/compared-runs.js' */
/** @import { JudgedRun } from '../model/comparison/verdict.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Event } from '../model/journal/types.js' */
/** @typedef {ReturnType<typeof listMomentChips>[number]} Chip */

/** The number of key moments, counted from the end of a run, that the story includes. */
const MAX_MOMENTS = 200

// The directions of `findStepEdge`.
const STEP_START = -1
const STEP_END = 1

/**
 * Returns the first or the last event of the delivery or other step that contains event `seq`.
 * @param {Journal} journal
 * @param {number} seq
 * @param {-1|1} direction
 */
function findStepEdge(journal, seq, direction) {
  const { action, move } = journal.event(seq)
  /** @param {Event|undefined} event */
  const isInStep = event => event !== undefined && event.action === action && event.move === move
  while (isInStep(journal.event(seq + direction))) seq += direction
  return seq
}

/**
 * Identifies what happens in an event, apart from details that other rules can change.
 * @param {Journal} journal
 * @param {number} seq
 */
function identifyEvent(journal, seq) {
  const event = journal.event(seq)
  const { kind, node = 0, messageId } = event
  const subject = isClient(node) && messageId ? journal.message(messageId).message.serial : findPrimaryNoteName(event)
  return [kind, node, subject].join()
}

/**
 * Returns the cursor of run `to` that corresponds to the step of event `seq` in run `from`.
 * @param {Run} from
 * @param {number} seq
 * @param {Run} to
 */
function alignStep(from, seq, to) {
  if (!from.ignoresTime) return alignCursor(from, findStepEdge(from.journal, seq, STEP_END), to)

  // Under other rules, an action that delivers many messages can take another course. Search that action in `to` for
  // the closest event in which the same thing happens, and fall back on the action's end.
  const [time, action, move] = momentOf(from, seq)
  const end = findEventAtMoment(to, [time, action, Infinity])
  const wanted = identifyEvent(from.journal, findStepEdge(from.journal, seq, STEP_START))
  /** @param {number} candidate */
  const distance = candidate => {
    const [, , candidateMove] = momentOf(to, candidate)
    return Math.abs(candidateMove - move)
  }

  const start = findEventAtMoment(to, [time, action - 1, Infinity]) + 1
  let closest = 0
  for (let candidate = start; candidate <= end; candidate++) {
    const isCloser = !closest || distance(candidate) < distance(closest)
    if (isCloser && identifyEvent(to.journal, candidate) === wanted) closest = candidate
  }
  return closest ? findStepEdge(to.journal, closest, STEP_END) : end
}

/**
 * Lists one run's key moments, the first difference, the first violation and the end, in order and one per step.
 * @param {Run[]} runs
 * @param {number} side  The index, 0 or 1, of the run whose key moments are listed.
 * @param {ComparedStory['differences']} differences
 * @returns {ComparedMoment[]}
 */
function listMoments(runs, side, differences) {
  const { journal, violations } = runs[side]
  /**
   * The moments by the last event of their step. A later one replaces an earlier one.
   * @type {Map<number, ComparedMoment>}
   */
  const moments = new Map()
  /**
   * @param {Chip} chip
   * @param {number} otherCursor
   */
  const add = (chip, otherCursor) => {
    const seq = findStepEdge(journal, chip.seq, STEP_END)
    moments.set(seq, { ...chip, seq, cursors: side === 0 ? [seq, otherCursor] : [otherCursor, seq] })
  }

  const otherSide = 1 - side
  const other = runs[otherSide]

  // Moments are added from lowest to highest precedence: key moments, the first difference, and the first violation.
  for (const chip of listMomentChips(journal, journal.length, { limit: MAX_MOMENTS })) {
    add(chip, alignStep(runs[side], chip.seq, other))
  }

  if (differences.length > 0) {
    const otherCursor = findStepEdge(other.journal, differences[otherSide].seq, STEP_END)
    add({ seq: differences[side].seq, label: 'The runs differ', kind: 'fork' }, otherCursor)
  }

  // A violation keeps the label of the key moment that it replaces.
  if (violations.length > 0) {
    const [{ event, invariant }] = violations
    const sameStep = moments.get(findStepEdge(journal, event, STEP_END))
    const label = sameStep && sameStep.kind !== 'fork' ? sameStep.label : `${invariant} is violated`
    add({ seq: event, label, kind: 'violation' }, alignStep(runs[side], event, other))
  }

  const sorted = [...moments.values()].sort((a, b) => a.seq - b.seq)
  const ends = runs.map(run => run.journal.length)
  const reachesEnds = sorted.at(-1)?.cursors.every((cursor, i) => cursor === ends[i])
  return reachesEnds ? sorted : [...sorted, { seq: journal.length, label: 'The end', kind: '', cursors: ends }]
}

/**
 * The story that was built last for each first journal.
 * @type {WeakMap<Journal, {inputs: unknown[], story: ComparedStory}>}
 */
const stories = new WeakMap()

/**
 * Returns the differences and the key moments of two runs. The result is cached until either run changes.
 * @param {Run[]} runs  The current run and the run beside it.
 * @returns {ComparedStory}
 */
export function getComparedStory(runs) {
  const journals = runs.map(({ journal }) => journal)
  const inputs = runs.flatMap(({ journal, violations }) => [journal, journal.length, violations.length])
  const cached = stories.get(journals[0])
  if (cached?.inputs.every((input, i) => input === inputs[i])) return cached.story

  const divergence = findDivergence(runs)
  const differences = divergence ? findDifferingDecisions(journals, divergence) : []

  // The story follows the run that violates an invariant, or else the current run.
  const violatingSide = runs.findIndex(({ violations }) => violations.length > 0)
  const side = Math.max(0, violatingSide)
  const moments = listMoments(runs, side, differences)
  const opening = moments.find(({ kind }) => kind === 'violation') ?? moments[moments.length - 1]

  const story = { side, differences, moments, opening }
  stories.set(journals[0], { inputs, story })
  return story
}

/**
 * Returns the moment at a cursor of the current run, or undefined if the cursor is between two moments.
 * @param {ComparedStory} story
 * @param {number} cursor
 * @param {ComparedMoment} [chosen]  The moment to prefer, because the current run can be at the same event in several.
 */
export function findMomentAt({ moments, opening }, cursor, chosen = opening) {
  const matching = moments.filter(({ cursors }) => cursors[0] === cursor)
  return matching.includes(chosen) ? chosen : matching.at(-1)
}
