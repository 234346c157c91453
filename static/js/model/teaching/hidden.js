/**
 * Holds the concepts that the current scenario hides (see "What the player draws" in scenarios/README.md). Like a
 * locale, the list applies to the whole page, so that every view describes a run in the same way. Code that writes
 * text leaves out the hidden concepts itself, with `unlessHidden` or with the optional parts of a template.
 *
 * @typedef {'terms'|'roles'|'timers'|'commits'} Concept
 */

/** @type {readonly string[]} */
let hidden = []

/** @param {readonly string[]} concepts */
export function setHiddenConcepts(concepts) {
  hidden = concepts
}

/** @returns {string} a value that changes with the hidden concepts, for the keys of caches */
export const hiddenKey = () => hidden.join()

/** @param {Concept} concept */
export const isHidden = concept => hidden.includes(concept)

/**
 * @param {Concept} concept
 * @param {string} text  text that mentions the concept
 * @param {string} [otherwise]  the text to use instead if the concept is hidden
 */
export const unlessHidden = (concept, text, otherwise = '') => (isHidden(concept) ? otherwise : text)

/** Matches an optional part of a template that contains no other. */
const OPTIONAL_PART = /\[(!?)([a-z,]+):([^[\]]*)\]/g

/**
 * Keeps or removes the optional parts of a template. "[terms,roles:text]" is kept if none of its concepts is hidden,
 * and "[!terms,roles:text]" is kept otherwise. Parts can be nested. Call it before filling in the placeholders, because
 * their values can contain brackets.
 * @param {string} template
 * @returns {string} the template without marks, which is empty if all of it is about a hidden concept
 */
export function selectWording(template) {
  const selected = template.replace(OPTIONAL_PART, (_, not, concepts, text) =>
    concepts.split(',').some(isHidden) === Boolean(not) ? text : '',
  )
  return selected === template ? template : selectWording(selected)
}
