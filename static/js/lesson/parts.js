// Names the parts of a scenario for its address and its progress bar. It depends on neither the DOM nor the store.

import { countSetupSections, isPlainChallenge } from '../app/teaching/scenario-kind.js'

/** @import { Step } from '../app/teaching/scenario-kind.js' */
/** @import { Scenario } from '../net/wire.js' */

/**
 * A place in a scenario that has an address.
 * @typedef {object} Part
 * @property {string} id  The number of a section as the player shows it, or else the kind of the part's step.
 * @property {string} title
 * @property {string} label  The title with the part's number, if it has one.
 * @property {number} index  The index of the part's first step.
 */

const TITLES = { intro: 'Introduction', fix: 'The fix', end: 'The end', challenge: 'Challenge' }

/**
 * Lists the parts in order. A plain challenge has none.
 * @param {Scenario} scenario
 * @param {Step[]} steps
 * @returns {Part[]}
 */
export function listParts(scenario, steps) {
  if (isPlainChallenge(scenario)) return []
  return steps.flatMap(({ kind, section }, index) => {
    if (kind !== 'section') return { id: kind, title: TITLES[kind], label: TITLES[kind], index }
    if (steps[index - 1]?.section === section) return []
    const id = String(section - countSetupSections(scenario))
    const title = scenario.sections[section - 1].title || scenario.title
    return { id, title, label: `Part ${id}: ${title}`, index }
  })
}

/**
 * Returns the part that contains a step.
 * @param {Part[]} parts
 * @param {number} index
 */
export const findPartOfStep = (parts, index) => parts.findLast(part => part.index <= index)

/** @param {string} title */
const normalizeTitle = title => title.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

/**
 * Returns the part that an address names, either by its ID or by its title. A title survives a reordering of the parts,
 * and its case, spaces and punctuation do not matter.
 * @param {Part[]} parts
 * @param {string} name
 */
export const findPart = (parts, name) =>
  parts.find(({ id }) => id === name) ??
  parts.find(({ title }) => /\p{L}/u.test(name) && normalizeTitle(title) === normalizeTitle(name))
