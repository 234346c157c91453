// Dialogs for renaming a branch and for choosing a second branch to compare with the current branch.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent } from '../components/component.js'
import { describeMoment } from '../model/captions/captions.js'
import { findFirstDifference } from '../model/comparison/divergence.js'
import { listComparableBranches } from '../app/teaching/script-branches.js'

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
    await this.app.request({ do: 'name', branch: this.args.branch, name: this.name.trim() })
    return true
  }
}
defineComponent('rp-rename-dialog', RenameDialog)

class CompareDialog extends Dialog {
  get heading() {
    return 'Compare with another branch'
  }

  renderBody() {
    const { branch } = this.app.store
    const others = listComparableBranches(this.state)
    return [
      h(
        'ul',
        { class: 'choices' },
        others.map(other => {
          const difference = branch ? findFirstDifference(branch.journal, other.journal) : 0
          return h(
            'li',
            null,
            h(
              'button',
              {
                class: 'btn choice',
                onclick: () => {
                  this.app.comparison.open(other.info.id)
                  this.close()
                },
              },
              h('strong', null, other.info.name),
              h(
                'span',
                { class: 'small muted' },
                `${other.journal.length} events, ${difference ? `first difference ${describeMoment(other.journal, difference - 1)}` : 'no differences so far'}`,
              ),
            ),
          )
        }),
      ),
    ]
  }
}
defineComponent('rp-compare-dialog', CompareDialog)
