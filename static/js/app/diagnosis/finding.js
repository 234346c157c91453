// Relates the displayed run to the finding of "raftplay check" that it was opened from, and to the failures of nodes.
// Neither a panic nor a stall violates an invariant.

import { parseFault } from '../../model/journal/event-kinds.js'
import { nodeName } from '../../model/text/names.js'

/** @import { Journal } from '../../model/journal/journal.js' */
/** @import { KeyEvent, Store } from '../store.js' */
/** @import { Viewer } from '../viewer.js' */

/**
 * Returns a finding's steps in the form that the diagram draws. The band of a step is on the node's row, although the
 * step can end with a response to the client.
 * @param {Journal} journal
 * @param {{event: number, text: string}[]} steps
 * @param {number} [cause]  The number of the step that most likely went wrong.
 * @returns {KeyEvent[]}
 */
export const numberSteps = (journal, steps, cause) =>
  steps.map(({ event, text }, i) => {
    const firstSeq = (steps[i - 1]?.event ?? 0) + 1
    let seq = Math.min(event, journal.length)
    while (seq > firstSeq && isOutput(journal, seq)) seq--

    const number = i + 1
    if (number === steps.length) return { seq, text, kind: 'violation' }
    return { seq, text, kind: number === cause ? 'cause' : 'step' }
  })

/**
 * Reports whether an event sends a message or concerns a response to a client.
 * @param {Journal} journal
 * @param {number} seq
 */
function isOutput(journal, seq) {
  const { kind, messageId } = journal.event(seq)
  return kind === 'send' || (messageId !== undefined && journal.message(messageId).message.type === 'ClientReply')
}

/**
 * Returns the finding, or null unless the current branch contains its whole run. `event` ends the last step. If the
 * scenario does not list its steps, `event` is 0 and `label` does not give the severity.
 * @param {Store} store
 */
export function getFinding({ isFinding, branch, view: { scenario, branches } }) {
  if (!isFinding || !branch || !scenario) return null
  const { steps = [], cause, warning = false } = scenario.finding ?? {}
  const event = steps.at(-1)?.event ?? 0
  if (event > branch.journal.length) return null

  // Every fork up to the root must lie after the finding, and the root must have replayed as it was recorded.
  for (let info = branches?.info(branch.info.id); info; info = branches?.info(info.parent)) {
    const forksAfterFinding = event > 0 && info.forkPoint >= event
    const isIntact = info.parent ? forksAfterFinding : !info.divergence
    if (!isIntact) return null
  }

  const severity = warning ? 'Warning' : 'Violation'
  const label = event ? `${severity} in step ${steps.length}` : 'Finding of raftplay check'
  return { label, event, isWarning: warning, steps: numberSteps(branch.journal, steps, cause) }
}

/**
 * Returns the number of the finding's step that contains event `seq`, or 0 if there is none.
 * @param {Store} store
 * @param {number} seq
 */
export function findStepNumber(store, seq) {
  const { branch, view } = store
  if (!branch || !getFinding(store) || seq <= branch.landmarks.start) return 0
  const end = branch.landmarks.nextStepBoundary(seq - 1) // The steps of a stall omit most of its events.
  return (view.scenario?.finding?.steps.findIndex(({ event }) => event === end) ?? -1) + 1
}

/**
 * Returns what is wrong with the run apart from its invariants, and a function that shows it. That is the finding, or
 * else the first failure of a node up to the cursor. It returns null if there is neither.
 * @param {Viewer} viewer
 * @returns {{label: string, show: () => void}|null}
 */
export function findProblem(viewer) {
  const { branch, view } = viewer.store
  const finding = getFinding(viewer.store)
  if (finding) return { label: finding.label, show: () => void viewer.explainViolation() }

  const fault = branch?.landmarks.crashes.map(seq => branch.journal.event(seq)).find(({ kind }) => kind === 'fault')
  if (!fault || fault.seq > view.cursor) return null
  return {
    label: `${nodeName(fault.node ?? 0)} failed (${parseFault(fault).kind})`,
    show: () => viewer.seek(fault.seq),
  }
}
