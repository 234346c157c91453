import { splitAtLiterals } from '../model/text/literals.js'
import { h } from './vdom.js'

/** @import { Child } from './vdom.js' */

/**
 * Wraps literals such as "N-1", "x = 1" and "commitIndex" in spans that prevent line breaks and translation.
 * @param {string} text
 * @returns {Child[]}
 */
export const noWrapNames = text =>
  splitAtLiterals(text).map((part, i) => (i % 2 ? h('span', { class: 'nowrap' }, part) : part))
