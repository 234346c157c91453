// The browser's copy of a session's branches. Each branch has its own journal, which starts with a prefix of its
// parent's events.

import { Journal } from '../model/journal.js'
import { Landmarks } from './landmarks.js'

/** @typedef {import('../net/wire.js').BranchInfo} BranchInfo */
/** @typedef {import('../net/wire.js').Event} Event */
/** @typedef {{info: BranchInfo, journal: Journal, landmarks: Landmarks}} Branch */

/**
 * Builds the single branch of a recorded run, such as an embed or a handout.
 * @param {import('../net/wire.js').PlayedRun} played
 * @returns {Branches}
 */
export function branchesFromRecording({ config, scenario, events, violations, warnings, differs, results, asked }) {
  const branches = new Branches(config.nodes ?? 3)
  branches.update({
    id: 1,
    name: '',
    parent: 0,
    at: 0,
    length: events.length,
    violations,
    warnings,
    differs: differs ?? undefined,
    script: scenario ? { section: scenario.sections.length, step: Infinity, done: true, results, asked } : undefined,
  })
  branches.append(1, 0, events)
  return branches
}

export class Branches {
  #nodes
  /** @type {Map<number, Branch>} */
  #loaded = new Map()
  /**
   * Buffers branches that arrived before their parent's events reached the fork point.
   * @type {Map<number, {info: BranchInfo, events: Event[]}>}
   */
  #buffered = new Map()

  /** @param {number} nodes The initial number of nodes. */
  constructor(nodes) {
    this.#nodes = nodes
  }

  /** @param {number} id @returns {Branch|undefined} */
  get(id) {
    return this.#loaded.get(id)
  }

  /** Returns the branches, sorted by id. @returns {Branch[]} */
  list() {
    return [...this.#loaded.values()].sort((a, b) => a.info.id - b.info.id)
  }

  /**
   * Returns the number of events received for each branch, so that a resumed connection can skip them.
   * @returns {Record<string, number>}
   */
  eventCounts() {
    return Object.fromEntries([...this.#loaded].map(([id, branch]) => [String(id), branch.journal.length]))
  }

  /** Adds a branch or updates its metadata. @param {BranchInfo} info */
  update(info) {
    const branch = this.#loaded.get(info.id)
    if (branch) branch.info = info
    else this.#buffered.set(info.id, { info, events: this.#buffered.get(info.id)?.events ?? [] })
    this.#loadBuffered()
  }

  /**
   * Appends events that start at sequence number `from + 1` to a branch, skipping those that it already has. Returns
   * false if there is a gap before them.
   * @param {number} id @param {number} from @param {Event[]} events @returns {boolean}
   */
  append(id, from, events) {
    const buffered = this.#buffered.get(id)
    if (buffered) {
      const next = buffered.events.length > 0 ? buffered.events[buffered.events.length - 1].n : buffered.info.at
      if (from > next) return false
      buffered.events.push(...events.slice(next - from))
      return true
    }
    const branch = this.#loaded.get(id)
    if (!branch || from > branch.journal.length) return false
    const newEvents = events.slice(branch.journal.length - from)
    if (newEvents.length > 0) {
      branch.journal.append(newEvents)
      branch.landmarks.extend(branch.journal)
      this.#loadBuffered()
    }
    return true
  }

  /** Creates the journal of each buffered branch whose parent now has all events up to the fork point. */
  #loadBuffered() {
    for (let progressed = true; progressed;) {
      progressed = false
      for (const [id, { info, events }] of this.#buffered) {
        const parent = this.#loaded.get(info.parent)
        if (info.parent !== 0 && (!parent || parent.journal.length < info.at)) continue
        const journal = parent ? parent.journal.prefix(info.at) : new Journal(this.#nodes)
        journal.append(events)
        const landmarks = new Landmarks()
        landmarks.extend(journal)
        this.#loaded.set(id, { info, journal, landmarks })
        this.#buffered.delete(id)
        progressed = true
      }
    }
  }
}

/**
 * The branches that replay a result of the model checker. They do not count as the user's solutions to a challenge.
 * @type {WeakSet<Branch>}
 */
export const modelCheckerBranches = new WeakSet()
