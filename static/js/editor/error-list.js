// The list of errors below the editor. Clicking an error jumps to its position in the YAML text.

import { h } from '../components/vdom.js'

/** @typedef {import('../net/wire.js').ParseError} ParseError */

/** @param {ParseError[]} errors @param {(error: ParseError) => void} goTo */
export function errorList(errors, goTo) {
  return h(
    'ul',
    {
      class: 'mistakes',
      id: 'editor-mistakes',
      key: 'mistakes',
      'aria-label': 'Errors',
      hidden: errors.length === 0,
    },
    errors.map(error =>
      h(
        'li',
        null,
        h(
          'button',
          { class: 'mistake', onclick: () => goTo(error) },
          h('span', { class: 'nums warn' }, `${error.line}:${error.column}`),
          ' ',
          error.text,
        ),
      ),
    ),
  )
}
