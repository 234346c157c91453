// Finds the what-if that a comparison shows, with its headings and its verdict.

import { findEventAtMoment, momentOf } from '../model/comparison/alignment.js'
import { findCursorAfter } from '../model/comparison/outcome.js'
import { findLatestTime, judgeWhatIf } from '../model/comparison/what-if-verdict.js'

/** @import { ComparedBranch } from '../app/session/compared-runs.js' */
/** @import { WhatIf } from '../model/comparison/what-if-verdict.js' */

/** @typedef {WhatIf & {original: ComparedBranch, changed: ComparedBranch}} ShownWhatIf */

/** How much of the run a what-if shows after the last event that its verdict mentions, in simulated milliseconds. */
const TAIL_MS = 25

/** The verdict of each what-if, and the length of the original run that it is valid for. @type {WeakMap<object, {length: number, whatIf: WhatIf|null}>} */
const verdicts = new WeakMap()

/**
 * Returns the what-if that two compared branches show, or null if neither is a what-if on the other.
 * @param {ComparedBranch[]} runs @returns {ShownWhatIf|null}
 */
export function findWhatIf(runs) {
  const [original, changed] = runs.toSorted((a, b) => a.branch.info.id - b.branch.info.id)
  if (!changed.branch.info.whatIf || changed.branch.info.parent !== original.branch.info.id) return null
  const { length } = original.journal
  let verdict = verdicts.get(changed.journal)
  if (verdict?.length !== length) verdict = { length, whatIf: judgeWhatIf(original.journal, changed.journal) }
  verdicts.set(changed.journal, verdict)
  return verdict.whatIf && { ...verdict.whatIf, original, changed }
}

/** Returns the cursor in the changed run that shows everything that the verdict mentions. @param {ShownWhatIf} whatIf */
export function findResultCursor({ original, changed, sentences, messages, from }) {
  const { journal, landmarks } = changed.branch
  const endings = messages.map(id => ({
    text: '',
    seq: journal.message(id).ended,
    originalSeq: original.journal.message(id).ended,
  }))
  const mentioned = [...sentences, ...endings]
  const time = findLatestTime(original.journal, journal, mentioned)
  const cursors = mentioned.map(({ seq, originalSeq }) => {
    if (seq) return findCursorAfter([changed, original], { side: 0, seq })
    return originalSeq ? findEventAtMoment(changed, momentOf(original, originalSeq)) : 0
  })
  const isTimed = journal.at(from).run
  const cursor = isTimed ? findEventAtMoment(changed, [time + TAIL_MS, Infinity, 0]) : Math.max(...cursors)
  return landmarks.nextStepBoundary(Math.max(cursor, from) - 1)
}

/** Returns the headings of the original run and of the changed run. @param {ShownWhatIf} whatIf */
export const listWhatIfHeadings = ({ original, question }) => [
  original.branch.info.whatIf ? 'With the previous change' : 'What happened',
  question,
]

/** Returns the verdict of a what-if. @param {ShownWhatIf} whatIf */
export const describeWhatIf = ({ sentences, changed }) =>
  [...sentences.map(sentence => sentence.text), changed.stopReason ?? ''].join(' ').trim()
