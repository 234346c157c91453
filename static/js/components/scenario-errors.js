// Shows the errors in a local scenario file, each with its line and column.

import { announceChanges } from './announcements.js'
import { currentLocalScenario } from '../app/teaching/local-scenarios.js'
import { h } from './vdom.js'

/** @import { Store } from '../app/store.js' */
/** @import { LocalScenario } from '../net/wire.js' */

/**
 * Renders a notice if the open scenario's file was saved with errors, and otherwise returns null.
 * @param {Store} store
 */
export function renderScenarioErrorNotice(store) {
  const saved = currentLocalScenario(store)
  if (!saved?.errors.length) return null
  const notice = h(
    'div',
    { class: 'notice', key: 'saved' },
    h('span', { class: 'notice-icon', 'aria-hidden': 'true' }, '✎'),
    h(
      'div',
      { class: 'grow' },
      h('p', null, `${saved.file} has errors. Showing the last working version.`),
      renderErrorList(saved),
    ),
  )
  return announceChanges(notice)
}

/**
 * Renders the page that replaces the run when a local scenario cannot be opened because of errors.
 * @param {LocalScenario} saved
 */
export function renderScenarioErrorPage(saved) {
  return h(
    'div',
    { class: 'empty', key: 'unplayable' },
    h('h2', null, `${saved.file} has errors`),
    renderErrorList(saved),
    h(
      'p',
      { class: 'muted', role: 'status' },
      'The scenario will open here as soon as you fix the errors and save the file.',
    ),
  )
}

/**
 * Renders a file's errors, each after its position.
 * @param {LocalScenario} saved
 */
export function renderErrorList({ file, errors }) {
  return h(
    'ul',
    { class: 'scenario-errors' },
    errors.map(({ line, column, text }) => h('li', null, h('code', null, `${file}:${line}:${column}`), ` ${text}`)),
  )
}
