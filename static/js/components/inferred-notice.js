// The one notice that says which parts of another implementation's state are guesses. Labels do not repeat it.

import { describeInferredParts } from '../model/journal/reported-state.js'
import { h } from './vdom.js'

/** @import { Journal } from '../model/journal/journal.js' */

/**
 * Renders the notice, or nothing if the run has no inferred state.
 * @param {Journal|undefined} journal
 */
export function renderInferredNotice(journal) {
  const text = journal && describeInferredParts(journal)
  return text ? h('p', { class: 'inferred-notice small muted', key: 'inferred', role: 'note' }, text) : null
}
