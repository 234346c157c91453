// The fields of the editor's forms. They add the names of the cluster's nodes, and sentences with blanks, to the
// generic fields.

import { FormFields } from '../components/form-fields.js'
import { h } from '../components/vdom.js'
import { capitalize } from '../model/text/format.js'
import { fillBlanks, findBlank, findTemplate, inflect, listValues } from './sentences.js'

/** @import { Offer as Template } from '../model/schema/schema-steps.js' */

/**
 * Renders an option for each template, in groups, with an ellipsis for each blank.
 * @param {Template[]} templates
 */
function renderTemplateOptions(templates) {
  const renderOption = (/** @type {Template} */ { sentence }) =>
    h('option', { value: sentence }, capitalize(inflect(sentence).replace(/<\w+>/g, '…')))
  const groups = new Set(templates.map(({ group }) => group))
  return [...groups].map(label => {
    const members = templates.filter(({ group }) => group === label)
    return h('optgroup', { label, key: label }, members.map(renderOption))
  })
}

export class ScenarioFields extends FormFields {
  /**
   * The template chosen for each value. A value may be incomplete or match several templates.
   * @type {WeakMap<object, ReturnType<typeof findTemplate>>}
   */
  static #choices = new WeakMap()

  /**
   * @param {() => void} refresh
   * @param {boolean} showsErrors
   * @param {number} nodes  The number of nodes in the cluster.
   */
  constructor(refresh, showsErrors, nodes) {
    super(refresh, showsErrors)
    this.nodeNames = Array.from({ length: nodes }, (_, i) => `N-${i + 1}`)
  }

  /**
   * Renders a menu of sentences, followed by the chosen sentence with a control for each blank.
   * @param {string} label
   * @param {Template[]} templates
   * @param {any} object
   * @param {string} key
   * @param {(value: any) => string} describe  Describes a value that no template produces.
   * @param {string[]} [selectors]  The choices for a node besides the nodes' names.
   */
  sentence(label, templates, object, key, describe, selectors = []) {
    const { template, blanks = {} } = ScenarioFields.#choices.get(object) ?? findTemplate(templates, object[key]) ?? {}
    const choose = (/** @type {Template} */ template) => {
      ScenarioFields.#choices.set(object, { template, blanks })
      object[key] = fillBlanks(template.pattern, blanks)
    }

    const placeholder =
      !template && h('option', { value: '', key: 'none' }, object[key] ? describe(object[key]) : 'Choose…')
    const options = [placeholder, renderTemplateOptions(templates)]
    const onchange = this.handle(({ value }) => templates.filter(({ sentence }) => sentence === value).forEach(choose))
    const error = !object[key] && 'Choose one.'
    const menu = this.control(label, 'select', { '.value': template?.sentence ?? '', onchange }, error, options)
    if (!template) return [menu]

    // Splitting at a capturing group puts the names of the blanks at the odd indexes.
    const parts = inflect(template.sentence, blanks).split(/<(\w+)>/)
    const nodes = [...this.nodeNames, ...selectors]
    const content = parts.map((part, i) => (i % 2 ? this.#blank(part, blanks, nodes, () => choose(template)) : part))
    return [menu, parts.length > 1 && h('p', { class: 'step-sentence', key: template.sentence }, content)]
  }

  /**
   * Renders the control for one blank, which stores its value in `blanks` and then calls `onChange`.
   * @param {string} name
   * @param {Record<string, string>} blanks
   * @param {string[]} nodes  The choices for a node.
   * @param {() => void} onChange
   */
  #blank(name, blanks, nodes, onChange) {
    const { kind, label, choices, default: initial } = findBlank(name)
    const setValue = (/** @type {string} */ text) => {
      blanks[name] = text
      onChange()
    }
    if (kind === 'nodes') return this.#nodeList(label, nodes, listValues(name, blanks), list => setValue(list.join()))

    const value = blanks[name] ?? initial
    const props = { 'aria-label': label, '.value': value, oninput: this.handle(control => setValue(control.value)) }
    const offered = kind === 'node' ? nodes : choices
    if (!offered) return h('input', { type: kind === 'number' ? 'number' : 'text', min: 0, ...props })

    const options = [...new Set([...offered, value])].map(choice => h('option', { value: choice }, choice))
    return h('select', props, options)
  }

  /**
   * Renders a menu for each node of a list, followed by a menu that adds a node.
   * @param {string} label
   * @param {string[]} choices
   * @param {string[]} list
   * @param {(list: string[]) => void} change
   */
  #nodeList(label, choices, list, change) {
    const unused = choices.filter(name => !list.includes(name))
    /**
     * @param {string} value  A node of the list, or '' for the last menu.
     * @param {number} i
     */
    const renderMenu = (value, i) => {
      const oninput = this.handle(control => change(list.toSpliced(i, 1, control.value).filter(Boolean)))
      const names = [...new Set([...choices, value])].filter(name => name === value || unused.includes(name))
      const options = names.filter(Boolean).map(name => h('option', { value: name, key: name }, name))

      // The empty value means that the menu has no node. The only node of a list cannot be removed.
      const placeholder = !value && h('option', { value: '', key: '' }, '+')
      const removeOption = value && list.length > 1 && h('option', { value: '', key: '' }, 'Remove')

      const numberedLabel = i > 0 ? `${label} ${i + 1}` : label
      const menuLabel = value ? numberedLabel : `Add ${label.toLowerCase()}`
      return h('select', { 'aria-label': menuLabel, '.value': value, oninput }, placeholder, options, removeOption)
    }
    return h('span', { class: 'node-list' }, [...list, ''].map(renderMenu))
  }
}
