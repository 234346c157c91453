/**
 * Lays out the milestones, which are the labels of key moments that the diagram shows in its margin at zoom levels
 * that have no other text.
 *
 * @typedef {{seq: number, kind: KeyMoment['kind'], text: string, term: number, y: number}} Milestone
 */
import { listMomentsEndingIn } from '../model/key-moments/key-moments.js'
import { nodeName } from '../model/text/names.js'
import { isHidden } from '../model/teaching/hidden.js'

/** @import { KeyMoment } from '../model/key-moments/key-moments.js' */
/** @import { EventIndex } from './event-index.js' */

/**
 * The kinds of key moment that have a milestone. If two would overlap, the one with the higher priority is shown.
 * @type {Partial<Record<KeyMoment['kind'], {priority: number, label: (moment: KeyMoment) => string}>>}
 */
const MILESTONE_KINDS = {
  win: { priority: 3, label: ({ node }) => `♛ ${nodeName(node)}` },
  crash: { priority: 2, label: ({ node }) => `✕ ${nodeName(node)}` },
  partition: { priority: 2, label: () => '≠ partition' },
  heal: { priority: 2, label: () => '= healed' },
  commit: { priority: 1, label: ({ indexes }) => `✓ ${indexes?.last}` },
}

/** @param {Milestone} milestone */
const priorityOf = ({ kind }) => MILESTONE_KINDS[kind]?.priority ?? 0

/**
 * @param {EventIndex} index
 * @param {{from: number, to: number}} range  The first and the last event.
 * @param {(seq: number) => number} yOf
 * @param {number} minSpacing  The minimum vertical distance between milestones, in pixels.
 * @returns {Milestone[]} the milestones in the range, omitting those that would overlap a more important one
 */
export function layoutMilestones(index, { from, to }, yOf, minSpacing) {
  /** @type {Milestone[]} */
  const shown = []
  for (const moment of listMomentsEndingIn(index.journal, from, to)) {
    const { seq, kind } = moment
    const text = MILESTONE_KINDS[kind]?.label(moment)
    if (!text || (kind === 'win' && isHidden('roles'))) continue

    const milestone = { seq, kind, text, term: index.nodeAt(seq).term, y: yOf(seq) }
    const last = shown.at(-1)
    if (!last || milestone.y - last.y >= minSpacing) {
      shown.push(milestone)
      continue
    }

    // The two would overlap, so only the more important one is shown.
    const secondLastY = shown.at(-2)?.y ?? -minSpacing
    const fitsInPlaceOfLast = milestone.y - secondLastY >= minSpacing
    if (priorityOf(milestone) > priorityOf(last) && fitsInPlaceOfLast) shown[shown.length - 1] = milestone
  }
  return shown
}
