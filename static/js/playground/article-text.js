// Collects the text of the one column in which a phone shows a summary, or the violation that a link opened on.

import { getShownFinding } from '../app/diagnosis/violations.js'
import { getShownSummary } from '../app/sharing/summary-state.js'
import { RULES } from '../model/schema/schema-rules.js'

/** @import { Store } from '../app/store.js' */
/** @import { ArticleText } from '../diagram/article.js' */

/**
 * @param {Store} store
 * @returns {ArticleText|undefined}
 */
function describeSummary(store) {
  const summary = getShownSummary(store)
  if (!summary) return undefined
  const { outcome, opening, footnote } = summary.paragraphs
  const steps = summary.steps.map(step => ({
    ...step,
    seq: summary.gaps.find(({ first }) => first === step.seq)?.last ?? step.seq,
  }))
  return { lead: [...outcome, ...opening], steps, tail: footnote }
}

/** @param {{name: string, enable?: boolean}} rule  A rule whose setting allowed the violation. */
const describeRule = ({ name, enable }) =>
  `Rule ${enable ? 'off' : 'on'}: ${RULES.find(rule => rule.name === name)?.title}`

/**
 * Returns the text that explains a shared violation, or undefined unless the cursor has reached an explained one.
 * @param {Store} store
 * @returns {ArticleText|undefined}
 */
function describeViolation(store) {
  const { violation, keyEvents, cursor, isSharedViolation } = store.view
  if (!isSharedViolation || getShownFinding(store) || !keyEvents) return undefined
  if (!violation?.explanation || cursor < violation.event) return undefined

  const { invariant, evidence, cause, keyEvents: statements } = violation.explanation
  const causeLabel = cause.kind === 'unknown' ? 'Root cause unknown.' : 'Root cause:'
  const ruleParagraphs = (cause.changes ?? []).flatMap(({ rule }) =>
    rule ? { kind: 'muted', text: describeRule(rule) } : [],
  )
  return {
    lead: [
      { kind: 'article-verdict', text: `${invariant} is violated.` },
      { kind: 'article-cause', text: `${causeLabel} ${cause.summary}` },
      { kind: 'muted', text: evidence.map(({ text }) => text).join(' ') },
      ...ruleParagraphs,
    ],
    // The diagram's own key events are shortened to fit beside their rows.
    steps: keyEvents.map((keyEvent, i) => ({ ...keyEvent, text: statements[i].text })),
    tail: [{ kind: 'muted', text: 'Choose a key event or “All steps” to see the logs and the rules.' }],
  }
}

/**
 * Returns the column's text, or undefined if the playground does not show one.
 * @param {Store} store
 * @returns {ArticleText|undefined}
 */
export function buildArticleText(store) {
  const { breakpoint, viewMode, heading, comparedBranch } = store.view
  if (breakpoint !== 'phone' || viewMode === 'cluster' || comparedBranch) return undefined
  const article = describeSummary(store) ?? describeViolation(store)
  const title = [
    { kind: 'article-title', text: store.title },
    { kind: 'run-note', text: heading?.note ?? '' },
  ]
  return article && { ...article, lead: [...title.filter(({ text }) => text), ...article.lead] }
}
