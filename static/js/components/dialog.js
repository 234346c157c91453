// The base class of all dialogs. It wraps a native modal <dialog> with a title and an optional form, and restores
// focus when it closes.

import { h, patch } from './vdom.js'
import { markWaiting } from './waiting.js'
import { Component } from './component.js'
import { icon } from './icons.js'

/** @import { Child } from './vdom.js' */

/**
 * Matches the control that gets the initial focus when no element has `autofocus`. If nothing matches, the dialog's
 * title gets the focus.
 */
const INITIAL_FOCUS_SELECTOR = '.dialog-body :is(.choice, select, textarea, input:not([type="checkbox"], [readonly]))'

/** The number of dialogs so far. Dialogs can be stacked, so each title needs its own ID. */
let dialogCount = 0

/** A modal dialog. `openDialog` adds it to the document, and it removes itself when it closes. */
export class Dialog extends Component {
  /**
   * The arguments that were passed to `openDialog`.
   * @type {Record<string, any>}
   */
  args = {}
  /** @type {Element|null} */
  #opener = document.activeElement

  #titleId = `dialog-title-${++dialogCount}`
  #isSubmitting = false
  /** Until the user has changed a field, `disabledReason` is an instruction and not an error. */
  #hasInput = false

  /** The dialog's title. */
  get heading() {
    return ''
  }

  /** The label of the submit button, or '' for a dialog without a form. */
  get submitLabel() {
    return ''
  }

  /** An additional CSS class for a dialog that needs more space. */
  get sizeCssClass() {
    return ''
  }

  /** The reason why the form cannot be submitted, or '' if it is valid. */
  get disabledReason() {
    return ''
  }

  /**
   * Returns the content of the dialog.
   * @returns {Child[]}
   */
  renderBody() {
    return []
  }

  /**
   * Performs the dialog's action and returns whether the dialog should close.
   * @returns {boolean|Promise<boolean>}
   */
  submit() {
    return true
  }

  /** Renders the dialog, opens it as a modal, and focuses its first control or else its title. */
  connectedCallback() {
    this.#closeWithSession()
    super.connectedCallback()

    const dialog = this.dialog
    dialog.addEventListener('close', () => this.#handleClose())
    // A dialog that has just closed can keep the focus for another frame, and must not swallow the page's shortcuts.
    dialog.addEventListener('keydown', event => {
      if (dialog.open) event.stopPropagation()
    })
    dialog.addEventListener('input', () => (this.#hasInput = true), { capture: true })

    dialog.showModal()
    const control = dialog.querySelector('[autofocus]') ?? dialog.querySelector(INITIAL_FOCUS_SELECTOR)
    const first = /** @type {HTMLElement} */ (control ?? dialog.querySelector('h2'))
    first.focus()
    if (first instanceof HTMLInputElement) first.select() // Typing replaces a prefilled value.
  }

  /**
   * Closes the dialog when the page leaves the run that the dialog refers to, such as with the browser's Back button.
   * This listener precedes the component's own, so that the dialog never renders without its run.
   */
  #closeWithSession() {
    const { store } = this.app
    const session = store.shownSession
    if (!session) return
    const unsubscribe = store.subscribe(() => {
      if (this.isConnected && store.shownSession === session) return
      unsubscribe()
      this.close()
      this.remove()
    })
  }

  get dialog() {
    return /** @type {HTMLDialogElement} */ (this.querySelector('dialog'))
  }

  close() {
    this.dialog.close()
  }

  /**
   * @param {keyof this & string} field
   * @returns {(event: any) => void} An event handler that copies an input's value to the property `field` and
   *   renders again.
   */
  bindField(field) {
    return event => {
      const input = event.currentTarget
      let { value } = input
      if (input.type === 'checkbox') value = input.checked
      else if (input.type === 'number') value = input.valueAsNumber
      Object.assign(this, { [field]: value })
      this.refresh()
    }
  }

  render() {
    const reason = this.disabledReason
    const header = h(
      'header',
      { class: 'dialog-header' },
      h('h2', { id: this.#titleId, tabindex: -1 }, this.heading),
      h('button', { class: 'btn ghost icon', 'aria-label': 'Close', onclick: () => this.close() }, icon('close')),
    )
    const body = h('div', { class: 'dialog-body' }, this.renderBody())

    // A dialog without a submit button uses a div, so that its body can contain forms.
    const isForm = Boolean(this.submitLabel)
    const onsubmit = isForm ? this.#handleSubmit.bind(this) : null
    const footer = isForm && this.#renderFooter(reason)
    const frame = h(isForm ? 'form' : 'div', { class: 'dialog-frame', onsubmit }, header, body, footer)

    return [h('dialog', { class: `dialog ${this.sizeCssClass}`, 'aria-labelledby': this.#titleId }, frame)]
  }

  /** @param {string} reason  Why the form cannot be submitted, or '' if it can. */
  #renderFooter(reason) {
    const state = { 'aria-disabled': reason ? 'true' : null, ...markWaiting(this.#isSubmitting) }
    return h(
      'footer',
      { class: 'dialog-footer' },
      h('p', { class: `small grow ${this.#hasInput ? 'warn' : 'muted'}`, role: 'status' }, reason),
      h('button', { class: 'btn', onclick: () => this.close() }, 'Cancel'),
      h('button', { type: 'submit', class: 'btn primary', ...state }, this.submitLabel),
    )
  }

  /** @param {SubmitEvent} event */
  async #handleSubmit(event) {
    event.preventDefault()
    if (this.disabledReason || this.#isSubmitting || !this.dialog.open) return
    this.#isSubmitting = true // A double click must not send the request twice.
    this.refresh()
    try {
      const shouldClose = await this.submit()
      if (shouldClose) this.close()
    } finally {
      this.#isSubmitting = false
      if (this.dialog.open) this.refresh()
    }
  }

  #handleClose() {
    this.remove()
    // The close event fires a frame late, so the user may already have moved the focus elsewhere.
    if (document.activeElement !== document.body) return
    const opener = this.#opener
    if (opener instanceof HTMLElement && opener.isConnected) opener.focus()
  }

  refresh() {
    patch(this, this.render())
  }
}
