// The fields from which forms are built. A field edits one key of an object in place, so a form keeps the keys that it
// has no field for.

import { h } from './vdom.js'

/** @import { Child } from './vdom.js' */
/**
 * @typedef {{maxLength?: number, isSingleLine?: boolean}} TextFormat  In a single-line field, Enter submits the form.
 */

export class FormFields {
  #errorCount = 0

  /**
   * @param {() => void} refresh
   * @param {boolean} showsErrors
   */
  constructor(refresh, showsErrors) {
    this.refresh = refresh
    this.showsErrors = showsErrors
  }

  /**
   * Returns an event handler that passes the control to `change` and renders again.
   * @param {(control: any) => unknown} change
   */
  handle = change => (/** @type {Event} */ event) => {
    change(event.currentTarget)
    this.refresh()
  }

  /**
   * Returns the attributes of a control that has the given error, and the message.
   * @param {string|false|undefined} text
   */
  #describeError(text) {
    if (!text || !this.showsErrors) return { attributes: {}, message: null }
    const id = `form-error-${++this.#errorCount}`
    const message = h('p', { class: 'small warn', id, key: 'error' }, text)
    return { attributes: { 'aria-invalid': 'true', 'aria-describedby': id }, message }
  }

  /**
   * Renders a control with its label and its error message.
   * @param {string} label
   * @param {string} tag
   * @param {Record<string, unknown>} props
   * @param {string|false} error
   * @param {Child} [content]
   */
  control(label, tag, props, error, content) {
    const { attributes, message } = this.#describeError(error)
    const control = h(tag, { ...props, ...attributes }, content)
    return h('div', { key: label }, h('label', { class: 'field' }, h('span', null, label), control), message)
  }

  /**
   * Renders a text field, which is required unless its label says otherwise.
   * @param {string} label
   * @param {any} object
   * @param {string|number} key
   * @param {TextFormat} [format]
   */
  text(label, object, key, { maxLength = 1000, isSingleLine = false } = {}) {
    const isOptional = label.endsWith('(optional)')
    const value = typeof object[key] === 'string' ? object[key] : ''
    const oninput = this.handle(control => {
      const isOmitted = isOptional && !control.value.trim()
      object[key] = isOmitted ? undefined : control.value
    })

    const error = !isOptional && !value.trim() && 'Fill in this field.'
    const props = { maxlength: maxLength, '.value': value, oninput }
    if (isSingleLine) return this.control(label, 'input', { type: 'text', ...props }, error)
    return this.control(label, 'textarea', { rows: 1, ...props }, error)
  }

  /**
   * Renders a field for a whole number from `min` to 200.
   * @param {string} label
   * @param {any} object
   * @param {string|number} key
   * @param {number} min
   */
  number(label, object, key, min) {
    const oninput = this.handle(({ value }) => (object[key] = value))
    const isValid = /^\d+$/.test(object[key]) && object[key] >= min && object[key] <= 200
    const error = !isValid && `Enter a number from ${min} to 200.`
    return this.control(label, 'input', { type: 'number', min, max: 200, '.value': object[key], oninput }, error)
  }

  /**
   * @param {string} label
   * @param {Record<string, string>} options  Labels by value.
   * @param {string} value
   * @param {(value: any) => unknown} change
   */
  select(label, options, value, change) {
    const props = { '.value': value, onchange: this.handle(({ value }) => change(value)) }
    const content = Object.entries(options).map(([value, text]) => h('option', { value }, text))
    return this.control(label, 'select', props, !(value in options) && 'Choose one.', content)
  }

  /**
   * @param {string} label
   * @param {boolean} checked
   * @param {(checked: boolean) => unknown} change
   * @param {Record<string, string>} [props]
   */
  check(label, checked, change, props) {
    const onchange = this.handle(({ checked }) => change(checked))
    const input = h('input', { type: 'checkbox', '.checked': checked, onchange, ...props })
    return h('label', { class: 'check' }, input, label)
  }

  /**
   * Renders a button. If the click removes it, the focus moves to its group.
   * @param {string} label
   * @param {() => unknown} run
   * @param {string} [name]  The accessible name, if it differs from the label.
   */
  button(label, run, name) {
    const onclick = (/** @type {any} */ { currentTarget: button }) => {
      // The groups must be found before the button is removed. The click may remove the inner one too.
      const innerGroup = button.closest('fieldset')
      const groups = [innerGroup, innerGroup?.parentElement.closest('fieldset')]
      run()
      this.refresh()
      if (!button.isConnected) groups.find(group => group?.isConnected)?.focus()
    }
    return h('button', { class: 'btn small', key: label, 'aria-label': name, onclick }, label)
  }

  /**
   * @param {string} legend
   * @param {string|false|undefined} error
   * @param {...Child} content
   */
  group(legend, error, ...content) {
    const { attributes, message } = this.#describeError(error)
    const props = { class: 'field-group', key: legend, tabindex: -1, ...attributes }
    return h('fieldset', props, h('legend', null, legend), message, content)
  }
}
