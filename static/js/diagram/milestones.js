/**
 * Indexes the milestones of a run: elections, crashes, network changes and commits. The diagram shows them in the
 * margin at zoom levels that have no other text.
 *
 * @typedef {{seq: number, kind: 'leader'|'crash'|'network'|'commit', text: string, term: number}} Milestone
 */
import { resetsState } from '../model/history/commits.js'
import { stopsNode } from '../model/journal/event-kinds.js'
import { changedValue } from '../model/journal/state.js'
import { nodeName } from '../model/text/names.js'
import { LEADER } from '../model/journal/types.js'
import { isHidden } from '../model/teaching/hidden.js'

/** @import { Event } from '../model/journal/types.js' */

/** The priority of each kind of milestone when two would overlap. The higher number wins. */
const MILESTONE_PRIORITY = { leader: 3, crash: 2, network: 2, commit: 1 }

export class MilestoneIndex {
  /** @type {Milestone[]} */
  #milestones = []
  /** The current term of each node, indexed by node ID. @type {number[]} */
  #terms = []
  #maxCommit = 0

  /** @param {Event} e */
  add(e) {
    const at = e.at ?? 0
    this.#terms[at] = changedValue(e, 'term') ?? this.#terms[at] ?? 0
    const term = this.#terms[at]
    const commit = changedValue(e, 'commit') ?? 0
    /** @param {Milestone['kind']} kind @param {string} text */
    const addMilestone = (kind, text) => this.#milestones.push({ seq: e.n, kind, text, term })
    if (changedValue(e, 'role') === LEADER && !isHidden('roles')) addMilestone('leader', `♛ ${nodeName(at)}`)
    else if (stopsNode(e)) addMilestone('crash', `✕ ${nodeName(at)}`)
    else if (e.net) addMilestone('network', e.net.some(link => link[2]) ? '≠ partition' : '= healed')
    else if (commit > this.#maxCommit && !resetsState(e)) addMilestone('commit', `✓ ${commit}`)
    this.#maxCommit = Math.max(this.#maxCommit, commit)
  }

  /**
   * @param {number} from
   *   The first event of the range.
   * @param {number} to
   *   The last event of the range.
   * @param {(seq: number) => number} yOf
   * @param {number} minSpacing
   *   The minimum vertical distance between milestones, in pixels.
   * @returns {(Milestone & {y: number})[]} the milestones in the range, omitting those that would overlap a more
   *   important one
   */
  findInRange(from, to, yOf, minSpacing) {
    /** @type {(Milestone & {y: number})[]} */
    const shown = []
    for (let i = this.#findIndexAfter(from - 1); i < this.#milestones.length && this.#milestones[i].seq <= to; i++) {
      const milestone = { ...this.#milestones[i], y: yOf(this.#milestones[i].seq) }
      const last = shown.at(-1)
      if (!last || milestone.y - last.y >= minSpacing) shown.push(milestone)
      else if (
        MILESTONE_PRIORITY[milestone.kind] > MILESTONE_PRIORITY[last.kind] &&
        milestone.y - (shown.at(-2)?.y ?? -minSpacing) >= minSpacing
      )
        shown.splice(-1, 1, milestone)
    }
    return shown
  }

  /** @param {number} seq @returns {number} the index of the first milestone after the event */
  #findIndexAfter(seq) {
    let [low, high] = [0, this.#milestones.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (this.#milestones[middle].seq > seq) high = middle
      else low = middle + 1
    }
    return low
  }
}
