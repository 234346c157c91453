// Decides when the playground offers the summary of a run, and when a link opens on it. The
// summary itself loads on demand.

import { isForeignRun } from '../../model/journal/reported-state.js'
import { listKeyMoments } from '../../model/key-moments/key-moments.js'
import { MAX_SUMMARIZED_EVENTS } from '../../model/summary/summary-limits.js'
import { countDeliverable } from '../store.js'
import { isLesson } from '../teaching/scenario-kind.js'

/** @import { Paragraph } from '../../diagram/article.js' */
/** @import { Summary } from '../../model/summary/summary.js' */
/** @import { App } from '../app.js' */
/** @import { Store } from '../store.js' */
/** @import { SharedView } from './shared-view.js' */

/**
 * A summary with the text around its steps, and the branch and the number of events that it covers.
 * @typedef {Summary & {
 *   branch: number,
 *   length: number,
 *   paragraphs: Record<'outcome'|'opening'|'footnote', Paragraph[]>,
 * }} BuiltSummary
 */

/**
 * Reports whether a run is eligible for a summary. The playground's first election alone does not qualify.
 * @param {Store} store
 */
function hasStory({ branch, length, challenge, view }) {
  if (!branch || length > MAX_SUMMARIZED_EVENTS || isForeignRun(branch.journal)) return false
  if (view.comparedBranch) return false
  const couldRevealAnswer = challenge || (view.scenario && isLesson(view.scenario))
  if (couldRevealAnswer) return false
  return branch.landmarks.responseCount > 0 || listKeyMoments(branch.journal, length, { limit: 2 }).length > 1
}

/**
 * Reports whether the page offers the summary. In a class, it could answer the teacher's question.
 * @param {App} app
 */
export function offersSummary({ store, startClassRun }) {
  const isPlayground = store.view.sessionScreen === 'playground' && !store.view.presenting
  return isPlayground && !startClassRun && hasStory(store)
}

/**
 * Reports whether a run ends with a manual action and still has pending messages.
 * @param {Store} store
 */
function awaitsNextMove({ branch, length, view }) {
  const end = branch?.journal.at(length)
  if (!end || countDeliverable(end) === 0) return false
  const isFinishedStory = branch?.info.script?.events === length && view.scenario?.sections.some(({ title }) => title)
  if (isFinishedStory) return false
  return !end.running || branch?.journal.event(length).move === undefined
}

/**
 * Reports whether a link opens on the summary. It does if it points at the end of the run and at nothing else.
 * @param {Store} store
 * @param {SharedView} shared
 * @param {number} cursor
 */
export function opensOnSummary(store, { panel = 'cluster', selection, viewMode }, cursor) {
  if (!hasStory(store)) return false
  if (panel === 'summary') return true

  const isMidRun = cursor < store.length || store.followsScript
  const pointsAtDetail = panel !== 'cluster' || selection || viewMode
  if (isMidRun || pointsAtDetail) return false

  const hasOwnExplanation = store.view.puzzleOutcome || store.isFinding || store.branch?.info.violations?.length
  return !hasOwnExplanation && !awaitsNextMove(store)
}

/**
 * Returns the summary if its figure takes the place of the diagram, which it does at the end of the run.
 * @param {Store} store
 */
export function getShownSummary({ view: { summary, branch, playing }, atEnd, length }) {
  const isCurrent = summary?.branch === branch && summary.length === length
  return isCurrent && atEnd && !playing ? summary : null
}

/**
 * Discards the summary when its panel closes. The inspector keeps it, so that the inspected arrow stays in view.
 * @param {Store} store
 */
export function discardClosedSummaries(store) {
  store.subscribe(() => {
    const { panel, summary } = store.view
    if (summary && panel !== 'summary' && panel !== 'inspector') store.set({ summary: null })
  })
}

/**
 * Pauses the run at its end and opens its summary. A selected message stays selected.
 * @param {App} app
 */
export function openSummary(app) {
  const { selection } = app.store.view
  app.seek(Infinity)
  app.store.set({ panel: 'summary', viewMode: 'both', selection: selection?.kind === 'message' ? selection : null })
  app.store.flush()
  document.getElementById('panel')?.focus({ preventScroll: true })
}
