// The frame of every dialog: a native <dialog> with a title, a form if there is something to do, and focus that returns.

import { h, patch } from './vdom.js'
import { Part } from './part.js'

/** @typedef {import('./vdom.js').Child} Child */

/** What a dialog begins with, if it names nothing else; or else it begins with its title. */
const FIRST = '.dialog-body :is(.choice, select, textarea, input:not([type="checkbox"], [readonly]))'

/** A dialog is opened by `openDialog`, and goes when it closes. */
export class Dialog extends Part {
  /** What it is about, from who opened it. @type {Record<string, any>} */
  args = {}
  /** @type {Element|null} */
  #opener = document.activeElement

  /** The words above it. */
  get heading() {
    return ''
  }

  /** The words on the button that does it; '' for a dialog that only shows. */
  get verb() {
    return ''
  }

  /** A class for a dialog that needs more room. */
  get size() {
    return ''
  }

  /** Why it cannot be done, '' if it can. */
  get whyNot() {
    return ''
  }

  /** What stands inside. @returns {Child[]} */
  body() {
    return []
  }

  /** Does it. Returns whether the dialog may close. @returns {boolean|Promise<boolean>} */
  submit() {
    return true
  }

  connectedCallback() {
    super.connectedCallback()
    const dialog = this.dialog
    dialog.addEventListener('close', () => this.#closed())
    dialog.addEventListener('keydown', event => event.stopPropagation())
    dialog.showModal()
    const first = dialog.querySelector('[autofocus]') ?? dialog.querySelector(FIRST) ?? dialog.querySelector('h2')
    ;/** @type {HTMLElement} */ (first).focus()
  }

  get dialog() {
    return /** @type {HTMLDialogElement} */ (this.querySelector('dialog'))
  }

  close() {
    this.dialog.close()
  }

  /** @param {keyof this & string} field @returns {(event: any) => void} a handler that keeps an input's value and redraws */
  keeps(field) {
    return event => {
      const input = event.currentTarget
      const value =
        input.type === 'checkbox' ? input.checked : input.type === 'number' ? input.valueAsNumber : input.value
      Object.assign(this, { [field]: value })
      this.refresh()
    }
  }

  draw() {
    const why = this.whyNot
    return [
      h(
        'dialog',
        { class: `dialog ${this.size}`, 'aria-labelledby': 'dialog-title' },
        h(
          this.verb ? 'form' : 'div', // what only shows can have forms of its own
          {
            class: 'dialog-frame',
            onsubmit: this.verb ? (/** @type {SubmitEvent} */ event) => this.#submitted(event) : null,
          },
          h(
            'header',
            { class: 'dialog-head' },
            h('h2', { id: 'dialog-title', tabindex: -1 }, this.heading),
            h('button', { class: 'btn quiet icon', 'aria-label': 'Close', onclick: () => this.close() }, '✕'),
          ),
          h('div', { class: 'dialog-body' }, this.body()),
          this.verb &&
            h(
              'footer',
              { class: 'dialog-foot' },
              h('p', { class: 'small warn grow', role: 'status' }, why),
              h('button', { class: 'btn', onclick: () => this.close() }, 'Cancel'),
              h('button', { type: 'submit', class: 'btn primary', 'aria-disabled': why ? 'true' : null }, this.verb),
            ),
        ),
      ),
    ]
  }

  /** @param {SubmitEvent} event */
  async #submitted(event) {
    event.preventDefault()
    if (this.whyNot) return
    if (await this.submit()) this.close()
  }

  #closed() {
    this.remove()
    // The browser tells of it a frame later: a quick hand may be elsewhere by then.
    if (document.activeElement !== document.body) return
    const opener = this.#opener
    if (opener instanceof HTMLElement && opener.isConnected) opener.focus()
  }

  refresh() {
    patch(this, this.draw())
  }
}
