// Renders a form field with a label above it.

import { h } from './vdom.js'

/** @import { Child } from './vdom.js' */

/**
 * @param {string} name
 * @param {Child} field
 */
export const labeledField = (name, field) => h('label', { class: 'field' }, h('span', null, name), field)
