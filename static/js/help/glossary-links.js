// Turns glossary terms in a text into buttons that show their definitions.

import { noWrapNames } from '../components/nowrap.js'
import { GLOSSARY_POPOVER_ID, showDefinition } from './glossary-popover.js'
import { h } from '../components/vdom.js'
import { findGlossaryTerms } from '../model/text/glossary.js'

/** @import { GlossaryEntry } from '../model/text/glossary.js' */
/** @import { Child } from '../components/vdom.js' */

/**
 * Renders the button of a term. A line can break on either side of a button, so the wrapper keeps it with the
 * punctuation around it.
 * @param {{text: string, term: GlossaryEntry}} piece
 */
function renderTerm({ text, term }) {
  const onclick = (/** @type {MouseEvent} */ event) =>
    showDefinition(term, /** @type {HTMLElement} */ (event.currentTarget))
  const button = h('button', { class: 'glossary-link', popovertarget: GLOSSARY_POPOVER_ID, onclick }, text)
  return h('span', { class: 'glossary-term' }, button)
}

/**
 * @param {string} text
 * @param {Set<GlossaryEntry>} [seen]  The terms that are already linked and should be skipped. Terms found in
 *   `text` are added to it.
 * @param {number} [limit]  The maximum number of linked terms, including those already in `seen`.
 * @returns {Child[]} The text, with the first occurrence of each term linked.
 */
export function linkGlossaryTerms(text, seen, limit = Infinity) {
  let remaining = limit - (seen?.size ?? 0)
  return findGlossaryTerms(text, seen).map(piece =>
    typeof piece === 'string' || remaining-- <= 0
      ? noWrapNames(typeof piece === 'string' ? piece : piece.text)
      : renderTerm(piece),
  )
}

/**
 * Returns a function that links each glossary term only at its first occurrence across all calls.
 * @param {number} [limit]  The maximum number of links.
 * @returns {(text: string) => Child[]}
 */
export function createGlossaryLinker(limit) {
  const seen = new Set()
  return text => linkGlossaryTerms(text, seen, limit)
}
