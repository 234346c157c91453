// The list of errors below the editor. Clicking an error jumps to its position in the YAML text.

import { h } from '../components/vdom.js'

/** @typedef {import('../net/wire.js').ParseError} ParseError */

/** @param {ParseError[]} errors @param {(error: ParseError) => void} goTo */
export function renderErrorList(errors, goTo) {
  return h(
    'ul',
    {
      class: 'error-list',
      id: 'editor-errors',
      key: 'errors',
      'aria-label': 'Errors',
      hidden: errors.length === 0,
    },
    errors.map(error =>
      h(
        'li',
        null,
        h(
          'button',
          { class: 'error-item', onclick: () => goTo(error) },
          h('span', { class: 'tabular-nums warn' }, `${error.line}:${error.column}`),
          ' ',
          error.text,
        ),
      ),
    ),
  )
}
