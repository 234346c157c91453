import { h } from './vdom.js'

/**
 * Wraps node and client names such as "N-1", and the word "no-op", in spans that prevent a line break at the hyphen.
 * @param {string} text
 * @returns {import('./vdom.js').Child[]}
 */
export const noWrapNames = text =>
  text.split(/\b([NC]-\d+|no-op)/).map((part, i) => (i % 2 ? h('span', { class: 'nowrap' }, part) : part))
