// The dialog for taking a snapshot up to a chosen log index.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { nodeName } from '../model/text/names.js'
import { lastCompactableIndex } from '../model/journal/reported-state.js'

class CompactDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch')

  upTo = 0

  connectedCallback() {
    this.upTo = this.#range.last
    super.connectedCallback()
  }

  /** The indexes of the applied entries that the node's current snapshot does not cover. */
  get #range() {
    const node = this.app.store.state?.nodes[this.args.node]
    return node ? { first: node.log.firstIndex, last: lastCompactableIndex(node) } : { first: 1, last: 0 }
  }

  get heading() {
    return `Snapshot of ${nodeName(this.args.node)}`
  }

  get submitLabel() {
    return 'Take snapshot'
  }

  get disabledReason() {
    const { first, last } = this.#range
    return Number.isInteger(this.upTo) && this.upTo >= first && this.upTo <= last
      ? ''
      : `Enter an index from ${first} to ${last}`
  }

  renderBody() {
    const { first, last } = this.#range
    return [
      h(
        'p',
        { class: 'small muted' },
        'The snapshot holds the state machine as it was after this entry. Later entries stay in the log.',
      ),
      labeledField(
        `Last index in the snapshot (${first} to ${last})`,
        h('input', {
          type: 'number',
          min: first,
          max: last,
          '.value': String(this.upTo),
          oninput: this.bindField('upTo'),
        }),
      ),
    ]
  }

  submit() {
    return this.app.act({ do: 'compact', node: this.args.node, upTo: this.upTo }).then(done => done !== null)
  }
}
defineComponent('rp-compact-dialog', CompactDialog)
