// The one notice that says which parts of another implementation's state are guesses. Labels do not repeat it.

import { describeInferredParts } from '../model/journal/reported-state.js'
import { h } from './vdom.js'

/** Renders the notice, or nothing if the run has no inferred state. @param {import('../model/journal/journal.js').Journal|undefined} journal */
export function renderInferredNotice(journal) {
  const text = journal && describeInferredParts(journal)
  return text ? h('p', { class: 'inferred-notice small muted', key: 'inferred', role: 'note' }, text) : null
}
