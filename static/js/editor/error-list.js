// The list of errors and warnings below the editor. Clicking one shows its place in the scenario.

import { h } from '../components/vdom.js'

/**
 * Renders each error or warning as a button that shows its place. An empty list is hidden.
 * @param {{place: string, text: string, isWarning: boolean, show: () => void}[]} items
 */
export function renderErrorList(items) {
  const rows = items.map(({ place, text, isWarning, show }) => {
    const location = h('span', { class: 'tabular-nums warn' }, place)
    const button = h('button', { class: 'error-item', onclick: show }, location, isWarning ? ' Warning: ' : ' ', text)
    return h('li', null, button)
  })

  const label = items.some(item => item.isWarning) ? 'Errors and warnings' : 'Errors'
  const hidden = items.length === 0
  return h('ul', { class: 'error-list', id: 'editor-errors', key: 'errors', 'aria-label': label, hidden }, rows)
}
