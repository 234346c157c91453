// Renders the parts of a list of settings: a row with a title, a summary and a control, and the search field.

import { h } from './vdom.js'
import { icon } from './icons.js'
import { splitAtMatches } from '../model/text/text-search.js'

/** @import { Child } from './vdom.js' */

/**
 * Renders `text` with the words of a search query marked.
 * @param {string} text
 * @param {string} query
 * @returns {Child}
 */
export const highlightMatches = (text, query) =>
  splitAtMatches(text, query).map((part, i) => (i % 2 ? h('mark', null, part) : part))

/**
 * Renders one setting, with its title and summary beside its control.
 * @param {object} row
 * @param {string} row.id  A prefix for element IDs that is unique in the document.
 * @param {string} row.title
 * @param {string} row.summary
 * @param {string} row.query  The search query to highlight.
 * @param {boolean} [row.changed]  Whether the user has changed the setting and not yet applied the change.
 * @param {string} [row.source]  The section of the paper that describes the setting.
 * @param {string} [row.tooltip]
 * @param {Child} [row.note]  Content below the summary.
 * @param {(attributes: Record<string, string>) => Child} renderControl  Receives the attributes that label the control.
 */
export function renderSettingRow({ id, title, summary, query, changed, source, tooltip, note }, renderControl) {
  return h(
    'div',
    { class: `setting-row ${changed ? 'edited' : ''}`, key: id },
    h(
      'div',
      { class: 'setting-text', title: tooltip },
      h('label', { for: id }, highlightMatches(title, query)),
      source && [' ', h('span', { class: 'setting-source' }, source)],
      h('p', { id: `${id}-summary`, class: 'small muted' }, highlightMatches(summary, query)),
    ),
    h('div', { class: 'setting-control' }, renderControl({ id, 'aria-describedby': `${id}-summary` })),
    note,
  )
}

/**
 * Renders a checkbox as an on/off switch.
 * @param {Record<string, unknown>} attributes
 * @param {boolean} on
 * @param {(on: boolean) => void} onChange
 */
export const renderSwitch = (attributes, on, onChange) =>
  h('input', {
    ...attributes,
    type: 'checkbox',
    role: 'switch',
    class: 'toggle',
    '.checked': on,
    onchange: (/** @type {any} */ event) => onChange(event.currentTarget.checked),
  })

/**
 * Renders a search field that reports every change of its text.
 * @param {string} label
 * @param {string} query
 * @param {(query: string) => void} onInput
 */
export const renderSearchField = (label, query, onInput) =>
  h(
    'label',
    { class: 'search-field grow' },
    icon('search'),
    h('input', {
      type: 'search',
      placeholder: label,
      'aria-label': label,
      autocomplete: 'off',
      '.value': query,
      oninput: (/** @type {any} */ event) => onInput(event.currentTarget.value),
      // Enter would submit the surrounding form.
      onkeydown: (/** @type {KeyboardEvent} */ event) => {
        if (event.key === 'Enter') event.preventDefault()
      },
    }),
  )

/**
 * Renders a drop-down list in which `value` is selected.
 * @param {Record<string, string>} attributes
 * @param {Record<string, string>} choices  The label of each value.
 * @param {unknown} value
 * @param {(value: string) => void} onChange
 */
export const renderSelect = (attributes, choices, value, onChange) =>
  h(
    'select',
    { ...attributes, '.value': value, onchange: (/** @type {any} */ event) => onChange(event.currentTarget.value) },
    Object.entries(choices).map(([choice, label]) => h('option', { value: choice }, label)),
  )
