// Terms of art in a text: each opens its entry of the glossary where it stands.

import { unbroken } from './names-whole.js'
import { ENTRY, openEntry } from './term-entry.js'
import { h } from './vdom.js'
import { findTerms } from '../model/glossary.js'

/** @typedef {import('./vdom.js').Child} Child */
/** @typedef {import('../model/glossary.js').Term} Term */

/**
 * @param {string} text
 * @param {Set<Term>} [seen]  terms that need no more explaining; those of the text are added
 * @returns {Child[]} the text, in which the first of each term can be opened
 */
export function termed(text, seen) {
  return findTerms(text, seen).map(piece =>
    typeof piece === 'string'
      ? unbroken(piece)
      : h(
          'button',
          {
            class: 'term-link',
            popovertarget: ENTRY,
            onclick: (/** @type {MouseEvent} */ event) =>
              openEntry(piece.term, /** @type {HTMLElement} */ (event.currentTarget)),
          },
          piece.text,
        ),
  )
}

/** For a text in several parts: each term can be opened where it first stands in all of them. @returns {(text: string) => Child[]} */
export function termsOnce() {
  const seen = new Set()
  return text => termed(text, seen)
}
