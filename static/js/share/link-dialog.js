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

    const copy = async () => {
      const status = await copyLink(url)
      this.#copied = { url, status }
      this.refresh()
    }
    // The status is about the link that was copied, so it disappears when the checkbox selects the other one.
    const copyStatus = url === this.#copied.url && this.#copied.status

    return [
      labeledField(label, h('input', { type: 'text', readonly: true, '.value': url })),
      renderLocalFileNote(),
      variant && this.#renderVariantCheckbox(variant),
      h(
        'div',
        { class: 'row' },
        h('button', { class: 'btn primary', autofocus: true, onclick: copy }, 'Copy the link'),
        h('span', { class: 'small muted', role: 'status' }, copyStatus),
      ),
    ]
  }

  /**
   * Renders the checkbox that selects the other link. It keeps its state in `variant`.
   * @param {{label: string, isChecked: boolean}} variant
   */
  #renderVariantCheckbox(variant) {
    const onchange = () => {
      variant.isChecked = !variant.isChecked
      this.refresh()
    }
    const checkbox = h('input', { type: 'checkbox', '.checked': variant.isChecked, onchange })
    return h('label', { class: 'check' }, checkbox, variant.label)
  }
}
defineComponent('rp-link-dialog', LinkDialog)
