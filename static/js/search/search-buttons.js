// The buttons that start and cancel the model checker. A search can end at any moment, so each button has a
// fixed position and a single purpose; otherwise a late click on Cancel could start a new search.

import { h } from '../components/vdom.js'

/** @import { SearchState } from './search-state.js' */

/**
 * Renders the submit button, and Cancel while a search is running.
 * @param {Pick<SearchState, 'running'|'cancel'>} searchState
 */
export function renderSearchButtons(searchState) {
  const { running } = searchState
  return [
    h(
      'button',
      { type: 'submit', class: 'btn primary', key: 'search', 'aria-disabled': running ? 'true' : null },
      'Run model checker',
    ),
    running && h('button', { class: 'btn', key: 'cancel', onclick: () => searchState.cancel() }, 'Cancel'),
  ]
}
