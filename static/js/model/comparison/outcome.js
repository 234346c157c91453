/**
 * Finds the most important difference between the outcomes of two runs, and the event that decides it. In order of
 * importance, the runs can differ in their violations, the failures of their nodes, the number of elections won, the
 * number of requests completed, the leader and the highest term.
 *
 * @typedef {ComparedRun & {violations: import('../why/violation-marks.js').Violation[]}} JudgedRun
 *
 * @typedef {object} Verdict  The outcome of one run.
 * @property {string} text
 * @property {string} [command]  The subject of `text`, if that is a command.
 * @property {'good'|'bad'} [tone]
 * @property {string} [invariant]  The first invariant that the run violates.
 *
 * @typedef {object} Outcome
 * @property {Verdict[]} verdicts  One verdict for each run.
 * @property {{side: number, seq: number}} [decisive]  The event from which the outcomes differ, and the position of its
 *   run in the pair.
 * @property {number} [logIndex]  The index of the entry that the verdicts are about.
 *
 * @typedef {'elections'|'requests'|'leader'|'term'} Measure
 */
import { upperBound } from '../binary-search.js'
import { resetsState } from '../history/commits.js'
import { commandOf } from '../journal/entries.js'
import { formatClock } from '../text/format.js'
import { compareMoments, findEventAtMoment, momentOf } from './alignment.js'
import { nodeName } from '../text/names.js'
import { getRepeatIndex } from '../history/repeats.js'
import { hidesState } from '../journal/reported-state.js'
import { changedValue } from '../journal/state.js'
import { LEADER, isClient } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { ComparedRun } from './alignment.js' */
/** @import { Event } from '../journal/types.js' */

/** The most events that a comparison shows after the decisive one when it opens. */
const MAX_CONSEQUENCES = 26
/** The time within which those events follow it, in simulated milliseconds. It includes an election timeout. */
const CONSEQUENCE_MS = 500

/** A number that changes at some of a run's events. It is 0 before the first change. */
class Series {
  /** @type {number[]} The events that change the value, in ascending order. */
  seqs = []
  /** @type {number[]} */
  #values = []

  /** @param {number} seq  The latest event. @param {number} value */
  set(seq, value) {
    if (value === this.at(seq)) return
    this.seqs.push(seq)
    this.#values.push(value)
  }

  /** @param {number} seq */
  at(seq) {
    return this.#values[upperBound(this.seqs, seq) - 1] ?? 0
  }
}

class OutcomeIndex {
  #length = 0
  /** @type {{role: number, term: number, up: number}[]} The state of each node, indexed by ID. */
  #nodes = []
  /** @type {Set<number | undefined>} The serial numbers of the requests whose results have reached their clients. */
  #completed = new Set()
  /** @type {Record<Measure, Series>} `leader` is the running leader with the highest term, and `term` is the highest so far. */
  series = { elections: new Series(), requests: new Series(), leader: new Series(), term: new Series() }
  /** The first event at which a node's code fails, or 0. */
  firstFault = 0
  /** @type {{seq: number, index: number, command: string} | undefined} The first committed command that a node replaces. */
  overwrite

  /** @param {Journal} journal */
  extend(journal) {
    while (this.#length < journal.length) {
      const e = journal.event(++this.#length)
      if (e.k === 'fault') this.firstFault ||= e.n
      this.overwrite ??= findOverwrite(journal, e)
      this.#trackRequests(journal, e)
      if (e.at && !isClient(e.at)) this.#trackNode(e.at, e)
    }
  }

  /** @param {Journal} journal @param {Event} e */
  #trackRequests(journal, e) {
    if (e.k !== 'handle') return
    const { st: status, s: serial } = journal.message(e.m ?? 0).message
    if (status === 'result') this.series.requests.set(e.n, this.#completed.add(serial).size)
  }

  /** @param {number} id @param {Event} e */
  #trackNode(id, e) {
    const { elections, leader, term } = this.series
    const node = (this.#nodes[id] ??= { role: 0, term: 0, up: 0 })
    for (const [field, value] of e.c ?? [])
      if (field === 'role' || field === 'term' || field === 'up') node[field] = value
    if (changedValue(e, 'role') === LEADER) elections.set(e.n, elections.at(e.n) + 1)
    term.set(e.n, Math.max(term.at(e.n), node.term))
    let newest = 0
    this.#nodes.forEach(({ role, term, up }, other) => {
      const isNewer = !newest || term > this.#nodes[newest].term
      if (up && role === LEADER && isNewer) newest = other
    })
    leader.set(e.n, newest)
  }
}

/** Returns the committed command that the event replaces in its node's log, if there is one. @param {Journal} journal @param {Event} e */
function findOverwrite(journal, e) {
  const lastKept = changedValue(e, 'last')
  if (lastKept === undefined || !e.log || resetsState(e)) return undefined
  const [before, after] = [e.n - 1, e.n].map(seq => journal.at(seq).nodes[e.at ?? 0].log)
  const isCommitted = journal.commitsAt(e.n - 1)
  for (let index = lastKept + 1; index <= before.lastIndex; index++) {
    const [old, replacement] = [before.at(index), after.at(index)]
    const command = old ? commandOf(old) : ''
    const isReplaced = replacement && commandOf(replacement) !== command
    if (command && isReplaced && isCommitted(before, index)) return { seq: e.n, index, command }
  }
  return undefined
}

/** @type {WeakMap<Journal, OutcomeIndex>} */
const indexCache = new WeakMap()

/** @param {ComparedRun} run */
function getIndex({ journal }) {
  const index = indexCache.get(journal) ?? new OutcomeIndex()
  indexCache.set(journal, index)
  index.extend(journal)
  return index
}

/**
 * The sentence for each measure's value, in order of importance. `end` is the last event that was measured.
 * @type {Record<Measure, (value: number, run: ComparedRun, end: number) => string>}
 */
const MEASURE_TEXTS = {
  elections(count, run, end) {
    if (count === 0) return 'No leader is elected'
    const { elections, leader } = getIndex(run).series
    const { at = 0, n: seq } = run.journal.event(elections.seqs[count - 1])
    const { term } = run.journal.at(seq).nodes[at]
    if (count > 1) return `A leader is elected ${count === 2 ? 'twice' : `${count} times`}, last in term ${term}`
    return leader.at(end) === at ? `${nodeName(at)} stays leader in term ${term}` : `Only ${nodeName(at)} is elected`
  },
  requests: count => (count > 1 ? `${count} requests complete` : `${count || 'No'} request completes`),
  leader: id => (id ? `${nodeName(id)} is the leader` : 'There is no leader'),
  term: term => `The highest term is ${term}`,
}

/** @param {JudgedRun[]} runs  Two runs, each with at least one event. @returns {Outcome} */
export const compareOutcomes = runs => compareViolations(runs) ?? compareFaults(runs) ?? compareMeasures(runs)

/** @param {JudgedRun[]} runs @returns {Outcome | undefined} */
function compareViolations(runs) {
  // The server can report a violation before its event has arrived.
  const violations = runs.map(({ journal, violations }) => violations.find(({ event }) => event <= journal.length))
  const side = violations.findIndex(Boolean)
  if (side < 0) return undefined
  const { overwrite } = getIndex(runs[side])
  /** @param {JudgedRun} run @param {number} i @returns {Verdict} */
  const judge = (run, i) => {
    const invariant = violations[i]?.invariant
    const own = getIndex(run).overwrite
    if (invariant && own) return { command: own.command, text: 'is overwritten', tone: 'bad', invariant }
    if (invariant) return { text: `Violates ${invariant}`, tone: 'bad', invariant }
    const survives = overwrite && !own && holdsCommitted(run.journal, overwrite)
    return {
      ...(survives ? { command: overwrite.command, text: 'survives' } : { text: 'No violation found' }),
      tone: 'good',
    }
  }
  const seq = Math.max(violations[side]?.event ?? 0, overwrite?.seq ?? 0)
  return { verdicts: runs.map(judge), decisive: { side, seq }, logIndex: overwrite?.index }
}

/** Reports whether a node has a command as a committed entry when the run ends. @param {Journal} journal @param {{index: number, command: string}} entry */
function holdsCommitted(journal, { index, command }) {
  const isCommitted = journal.commitsAt(journal.length)
  return journal.at(journal.length).nodes.some(({ log }) => {
    const entry = log.at(index)
    return entry && commandOf(entry) === command && isCommitted(log, index)
  })
}

/** @param {JudgedRun[]} runs @returns {Outcome | undefined} */
function compareFaults(runs) {
  const faults = runs.map(run => getIndex(run).firstFault)
  const side = faults.findIndex(Boolean)
  if (side < 0) return undefined
  /** @param {JudgedRun} run @param {number} i @returns {Verdict} */
  const judge = ({ journal }, i) =>
    faults[i]
      ? { text: `The code of ${nodeName(journal.event(faults[i]).at ?? 0)} fails`, tone: 'bad' }
      : { text: 'No node’s code fails', tone: 'good' }
  return { verdicts: runs.map(judge), decisive: { side, seq: faults[side] } }
}

/** Compares the runs at the time when the shorter one ends, because the longer one has had more time. @param {JudgedRun[]} runs @returns {Outcome} */
function compareMeasures(runs) {
  const time = Math.min(...runs.map(run => momentOf(run, run.journal.length)[0]))
  const ends = runs.map(run => findEventAtMoment(run, [time, Infinity, 0]))
  const isCut = runs.some(({ journal }, i) => ends[i] < journal.length)
  const suffix = isCut ? ` (as of ${formatClock(time)})` : ''
  const isPartial = runs.some(({ journal }) => hidesState(journal, journal.length))
  const measures = /** @type {Measure[]} */ (isPartial ? ['requests'] : Object.keys(MEASURE_TEXTS))
  /** @param {Measure} measure */
  const valuesOf = measure => runs.map((run, i) => getIndex(run).series[measure].at(ends[i]))
  const differing = measures.find(measure => new Set(valuesOf(measure)).size > 1)
  const shown = differing ?? (isPartial ? 'requests' : 'leader')
  const verdicts = valuesOf(shown).map((value, i) => ({ text: MEASURE_TEXTS[shown](value, runs[i], ends[i]) + suffix }))
  return { verdicts, decisive: differing && findLastingDifference(runs, differing, ends) }
}

/**
 * Returns the change of a measure after which the runs never agree on it again.
 * @param {ComparedRun[]} runs @param {Measure} measure @param {number[]} ends  The last event to consider in each run.
 */
function findLastingDifference(runs, measure, ends) {
  const series = runs.map(run => getIndex(run).series[measure])
  const changes = runs
    .flatMap((run, side) =>
      series[side].seqs.filter(seq => seq <= ends[side]).map(seq => ({ side, seq, moment: momentOf(run, seq) })),
    )
    .sort((a, b) => compareMoments(a.moment, b.moment))
  const values = [0, 0]
  let first = 0
  changes.forEach(({ side, seq }, i) => {
    values[side] = series[side].at(seq)
    if (values[0] === values[1]) first = i + 1
  })
  const { side, seq } = changes[first]
  if (measure !== 'elections') return { side, seq }
  // An election is the result of losing the previous leader, which is the event to see.
  const { leader } = getIndex(runs[side]).series
  const loss = leader.at(seq - 1) === 0 && leader.seqs.findLast(change => change < seq)
  return { side, seq: loss || seq }
}

/**
 * Returns the last of an event's immediate consequences. They end when the user acts again, and do not include events
 * that only repeat a pattern. If the run is almost over, the result is its end.
 * @param {Journal} journal @param {number} seq
 */
function findLastConsequence(journal, seq) {
  if (seq + MAX_CONSEQUENCES >= journal.length) return journal.length
  const repeats = getRepeatIndex(journal)
  const deadline = (journal.event(seq).t ?? 0) + CONSEQUENCE_MS
  const consequences = [seq]
  for (let next = seq + 1; next <= journal.length && consequences.length <= MAX_CONSEQUENCES; next++) {
    const { v: move, a: action, t: time = 0 } = journal.event(next)
    const isUsersAction = move === undefined && action !== journal.event(next - 1).a
    if (isUsersAction || time > deadline) break
    if (!repeats.has(next)) consequences.push(next)
  }
  return Math.max(...consequences)
}

/**
 * Returns the cursor at which a comparison shows an event and its immediate consequences.
 * @param {ComparedRun[]} runs  The cursor belongs to the first run.
 * @param {{side: number, seq: number}} event
 */
export function findCursorAfter(runs, { side, seq }) {
  const last = findLastConsequence(runs[side].journal, seq)
  if (side === 0) return last
  const moment = momentOf(runs[1], last)
  const before = findEventAtMoment(runs[0], moment)
  const reachesMoment = before > 0 && compareMoments(momentOf(runs[0], before), moment) === 0
  return reachesMoment ? before : Math.min(before + 1, runs[0].journal.length)
}
