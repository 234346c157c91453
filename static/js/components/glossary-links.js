// Turns glossary terms in a text into buttons that show their definitions.

import { noWrapNames } from './nowrap.js'
import { GLOSSARY_POPOVER_ID, showDefinition } from './glossary-popover.js'
import { h } from './vdom.js'
import { findGlossaryTerms } from '../model/glossary.js'

/** @typedef {import('./vdom.js').Child} Child */
/** @typedef {import('../model/glossary.js').GlossaryEntry} GlossaryEntry */

/**
 * @param {string} text
 * @param {Set<GlossaryEntry>} [seen]  The terms that are already linked and should be skipped. Terms found in `text` are
 *   added to it.
 * @returns {Child[]} The text, with the first occurrence of each term linked.
 */
export function linkGlossaryTerms(text, seen) {
  return findGlossaryTerms(text, seen).map(piece =>
    typeof piece === 'string'
      ? noWrapNames(piece)
      : h(
          'button',
          {
            class: 'glossary-link',
            popovertarget: GLOSSARY_POPOVER_ID,
            onclick: (/** @type {MouseEvent} */ event) =>
              showDefinition(piece.term, /** @type {HTMLElement} */ (event.currentTarget)),
          },
          piece.text,
        ),
  )
}

/**
 * Returns a function that links each glossary term only at its first occurrence across all calls.
 * @returns {(text: string) => Child[]}
 */
export function createGlossaryLinker() {
  const seen = new Set()
  return text => linkGlossaryTerms(text, seen)
}
