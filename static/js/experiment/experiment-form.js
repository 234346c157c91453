// Renders the fields for the settings of an experiment.

import { h } from '../components/vdom.js'
import { icon } from '../components/icons.js'
import { labeledField } from '../components/labeled-field.js'
import { renderSelect } from '../components/setting-row.js'
import { labelValue, normalizeValue, splitValues } from './experiment-results.js'

/** @import { Setting } from '../net/experiments.js' */
/**
 * @typedef {{texts: Record<string, string>, added: string}} FormState  The text of each setting, and of the field that
 *   adds a value to the list.
 */

/**
 * Moves the text of the field that adds a value to the list of the varied setting.
 * @param {FormState} form
 * @param {Setting} setting
 */
export function addTypedValue(form, setting) {
  const values = splitValues(`${form.texts[setting.name]},${normalizeValue(setting, form.added)}`)
  if (form.added.trim()) form.texts[setting.name] = [...new Set(values)].join()
  form.added = ''
}

/**
 * Renders a field for each setting. The first is the varied setting, which takes several values.
 * @param {Setting[]} settings
 * @param {FormState} form  The fields change it in place, and then call `onChange`.
 * @param {{name?: string, text: string}} problem  The error to show at the field of the named setting.
 * @param {() => void} onChange
 */
export function renderFields(settings, form, problem, onChange) {
  return settings.map((setting, i) => {
    const { name, label, kind, choices } = setting
    const id = `experiment-${name}-error`
    const error = problem.name === name && h('p', { id, class: 'small warn', role: 'alert' }, problem.text)
    /** @type {Record<string, string>} */
    const attributes = error ? { 'aria-invalid': 'true', 'aria-describedby': id } : {}
    const set = (/** @type {string} */ text) => {
      form.texts[name] = text
      onChange()
    }

    const isVaried = i === 0
    if (isVaried) {
      const legend = h('legend', null, label, kind === 'range' && ' ranges')
      const renderValues = choices ? renderChoices : renderList
      const values = renderValues(setting, form, attributes, set)
      return h('fieldset', { class: 'field wide', key: name }, legend, values, error)
    }

    const maxShortLabelLength = 20
    const isWide = label.length > maxShortLabelLength
    const control = renderSingleValue(setting, form, attributes, set)
    return h('div', { class: isWide ? 'field wide' : 'field', key: name }, labeledField(label, control), error)
  })
}

/**
 * Renders a menu if the setting has choices, and otherwise a text field with its unit.
 * @param {Setting} setting
 * @param {FormState} form
 * @param {Record<string, string>} attributes
 * @param {(text: string) => void} set
 */
function renderSingleValue({ name, kind, unit, choices }, form, attributes, set) {
  if (choices) {
    const labels = Object.fromEntries(choices.map(choice => [choice.name, choice.label]))
    return renderSelect(attributes, labels, form.texts[name], set)
  }

  const input = h('input', {
    ...attributes,
    type: 'text',
    inputmode: kind === 'number' && 'numeric',
    oninput: (/** @type {any} */ event) => set(event.target.value),
    '.value': form.texts[name],
  })
  return [input, h('span', { class: 'experiment-unit' }, unit)]
}

/**
 * Renders a checkbox for each choice of the varied setting.
 * @param {Setting} setting
 * @param {FormState} form
 * @param {Record<string, string>} attributes
 * @param {(text: string) => void} set
 */
function renderChoices({ name: setting, choices = [] }, form, attributes, set) {
  const values = splitValues(form.texts[setting])
  return choices.map(({ name, label }) => {
    const toggled = choices.map(choice => choice.name).filter(other => values.includes(other) !== (other === name))
    const box = { type: 'checkbox', '.checked': values.includes(name), onchange: () => set(toggled.join()) }
    return h('label', { class: 'check' }, h('input', { ...attributes, ...box }), label)
  })
}

/**
 * Renders the values of the varied setting, each with a button that removes it, and a field that adds one.
 * @param {Setting} setting
 * @param {FormState} form
 * @param {Record<string, string>} attributes
 * @param {(text: string) => void} set
 */
function renderList(setting, form, attributes, set) {
  const values = splitValues(form.texts[setting.name])
  const renderValue = (/** @type {string} */ value, /** @type {number} */ i) => {
    const label = labelValue(setting, value)
    const onclick = () => set(values.filter((_, j) => j !== i).join())
    const remove = { class: 'btn ghost icon muted', 'aria-label': `Remove ${label}`, onclick }
    return h('span', { class: 'experiment-value' }, label, h('button', remove, icon('close')))
  }
  const input = h('input', {
    ...attributes,
    key: 'add',
    type: 'text',
    'aria-label': 'Add a range',
    placeholder: 'Add a range, such as 100–200',
    '.value': form.added,
    oninput: (/** @type {any} */ event) => void (form.added = event.target.value),
    onkeydown: (/** @type {KeyboardEvent} */ event) => {
      if (event.key !== 'Enter' || !form.added.trim()) return
      event.preventDefault()
      addTypedValue(form, setting)
      set(form.texts[setting.name])
    },
  })
  return h('div', { class: 'experiment-values' }, values.map(renderValue), input)
}
