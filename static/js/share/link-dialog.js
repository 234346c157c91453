// The dialog that shares an address, such as that of a puzzle or an experiment.

import { copyLink } from '../app/sharing/clipboard.js'
import { shareBase } from '../app/sharing/share-urls.js'
import { h } from '../components/vdom.js'
import { defineComponent } from '../components/component.js'
import { Dialog } from '../components/dialog.js'
import { labeledField } from '../components/labeled-field.js'
import { renderLocalFileNote } from './local-file-note.js'

/**
 * Its arguments are the `subject` of its heading, the `label` of the link, and the link's URL `fragment`. An optional
 * `variant` has the `label` of a checkbox, the `fragment` that it selects, and its initial state, `isChecked`.
 */
class LinkDialog extends Dialog {
  #copied = { url: '', status: '' }

  get heading() {
    return `Share this ${this.args.subject}`
  }

  renderBody() {
    const { label, fragment, variant } = this.args
    const url = shareBase() + (variant?.isChecked ? variant.fragment : fragment)
    const onchange = () => {
      variant.isChecked = !variant.isChecked
      this.refresh()
    }
    const checkbox = h('input', { type: 'checkbox', '.checked': variant?.isChecked, onchange })
    const copy = async () => {
      this.#copied = { url, status: await copyLink(url) }
      this.refresh()
    }
    return [
      labeledField(label, h('input', { type: 'text', readonly: true, '.value': url })),
      renderLocalFileNote(),
      variant && h('label', { class: 'check' }, checkbox, variant.label),
      h(
        'div',
        { class: 'row' },
        h('button', { class: 'btn primary', autofocus: true, onclick: copy }, 'Copy the link'),
        h('span', { class: 'small muted', role: 'status' }, url === this.#copied.url && this.#copied.status),
      ),
    ]
  }
}
defineComponent('rp-link-dialog', LinkDialog)
