// Chooses what the logs mark at the cursor, both on the page and in an exported image.

import { focusOnNodes } from '../model/teaching/highlights.js'
import { buildCommitView } from './log-cell.js'
import { findDecisiveEntries, findExplanationEntries } from './log-events.js'
import { listProgress } from './log-progress.js'

/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { LogPosition } from './log-events.js' */

/**
 * Returns the commits that the logs may show without answering an open question.
 * @param {DiagramModel} model
 */
export const getShownCommits = ({ journal, cursor, conceals, narratesCommits }) =>
  buildCommitView(journal, cursor, conceals && !narratesCommits)

/**
 * Says what the yellow outline means if a scenario has chosen the entries.
 * @param {DiagramModel} model
 */
export const describeOutline = ({ highlights }) => (highlights?.some(({ index }) => index) ? 'Highlighted' : undefined)

/**
 * Returns the leader's matchIndex and nextIndex for the followers whose rows show them.
 * @param {DiagramModel} model
 * @param {boolean} hasOtherSubject  Whether the logs are compared with a message or with another run.
 */
export function listShownProgress(model, hasOtherSubject) {
  const addsProgress = Boolean(model.show?.includes('progress'))
  const hidesProgress = model.conceals || model.lessonKey || hasOtherSubject
  if (hidesProgress && !addsProgress) return []
  const followers = listProgress(model.journal, model.cursor, model.showsProgress || addsProgress)
  return focusOnNodes(followers, model.highlights ?? [], ({ node }) => node)
}

/**
 * The entries that each answer to "Why?" highlights, each with the term that it had at its event.
 * @type {WeakMap<Set<number>, (LogPosition & {seq: number, term: number | undefined})[]>}
 */
const explanationEntries = new WeakMap()

/**
 * Returns the entries to outline. Unless the model names them, these are the entries that determined the outcome of the
 * current event or, if a "Why?" answer is open, of its events.
 * @param {DiagramModel} model
 * @param {boolean} hasLanes  Whether log comparisons already mark the entries that decided the event.
 * @returns {LogPosition[]}
 */
export function listOutlinedEntries({ journal, cursor, explanation, highlightedEntries, highlights = [] }, hasLanes) {
  if (highlightedEntries) return highlightedEntries

  if (explanation) {
    /** @type {(position: LogPosition, seq: number) => number | undefined} */
    const termAt = ({ node, index }, seq) => journal.at(seq).nodes[node]?.log.term(index)
    const positions =
      explanationEntries.get(explanation) ??
      findExplanationEntries(explanation, journal).map(found => ({ ...found, term: termAt(found, found.seq) }))
    explanationEntries.set(explanation, positions)

    // An entry that has replaced the original is not outlined.
    return positions.filter(found => found.seq <= cursor && found.term === termAt(found, cursor))
  }

  const { nodes } = journal.at(cursor)
  const marked = highlights.flatMap(({ node = 0, index }) =>
    index && nodes[node]?.log.at(index) ? { node, index } : [],
  )
  if (marked.length > 0 || hasLanes) return marked
  return cursor > 0 ? findDecisiveEntries(journal.event(cursor), journal) : []
}
