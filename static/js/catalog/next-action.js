// The button at the end of a lesson or an exercise, which leads along the course's path.

import { formatRoute, navigate } from '../app/navigation/route.js'
import { FINAL_TEST, findNextItem } from '../model/teaching/course.js'

/**
 * The labels of the buttons that open the items of which the course has only one.
 * @type {Record<string, string>}
 */
const ENDING_LABELS = { summary: 'Summary', test: 'Final test' }

/**
 * Returns the URL fragment that opens a scenario or the summary.
 * @param {{kind?: string, name: string}} item
 */
export const formatItemUrl = ({ kind, name }) =>
  kind === 'summary' ? `#/learn/${name}` : formatRoute({ page: 'scenario', name })

/**
 * Returns the action that opens the item after the named one. The course ends in the playground, and a scenario that
 * has no successor returns to Learn.
 * @param {string} name
 * @returns {{label: string, run: () => void}}
 */
export function getNextAction(name) {
  if (name === FINAL_TEST) return { label: 'Open playground', run: () => navigate({ page: 'new' }) }
  const next = findNextItem(name)
  if (!next) return { label: 'Back to Learn', run: () => navigate({ page: 'learn' }) }
  return { label: ENDING_LABELS[next.kind] ?? `Next ${next.kind}`, run: () => location.assign(formatItemUrl(next)) }
}
