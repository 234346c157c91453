// Dialogs for renaming a branch and for choosing a second branch to compare with the current branch.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent } from '../components/component.js'
import { describeMoment } from '../model/captions/captions.js'
import { findFirstDifference } from '../model/comparison/divergence.js'
import { listComparableBranches } from '../app/teaching/script-branches.js'

/** @import { Branch } from '../app/session/branches.js' */

class RenameDialog extends Dialog {
  name = ''

  connectedCallback() {
    this.name = this.state.branches?.get(this.args.branch)?.info.name ?? ''
    super.connectedCallback()
  }

  get heading() {
    return 'Rename branch'
  }

  get submitLabel() {
    return 'Rename'
  }

  get disabledReason() {
    const { length } = this.name.trim()
    return length >= 1 && length <= 60 ? '' : 'Enter a name of 1 to 60 characters'
  }

  renderBody() {
    return [
      labeledField(
        'Name',
        h('input', {
          type: 'text',
          autofocus: true,
          autocomplete: 'off',
          '.value': this.name,
          oninput: this.bindField('name'),
        }),
      ),
    ]
  }

  async submit() {
    const request = { do: 'name', branch: this.args.branch, name: this.name.trim() }
    await this.app.enqueue('rename', () => this.app.request(request))
    return true
  }
}
defineComponent('rp-rename-dialog', RenameDialog)

class CompareDialog extends Dialog {
  get heading() {
    return 'Compare with another branch'
  }

  renderBody() {
    const choices = listComparableBranches(this.state).map(other => h('li', null, this.#renderChoice(other)))
    return [h('ul', { class: 'choices' }, choices)]
  }

  /**
   * Renders the button that compares the current branch with another.
   * @param {Branch} other
   */
  #renderChoice({ info, journal }) {
    const { branch } = this.app.store
    const differingSeq = branch ? findFirstDifference(branch.journal, journal) : 0
    const difference = differingSeq
      ? `first difference ${describeMoment(journal, differingSeq - 1)}`
      : 'no differences so far'

    const compare = () => {
      this.app.comparison.open(info.id)
      this.close()
    }
    return h(
      'button',
      { class: 'btn choice', onclick: compare },
      h('strong', null, info.name),
      h('span', { class: 'small muted' }, `${journal.length} events, ${difference}`),
    )
  }
}
defineComponent('rp-compare-dialog', CompareDialog)
