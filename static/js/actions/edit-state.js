// The dialog for overwriting a node's term, vote, log or message queues, bypassing the protocol.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { nodeName } from '../model/text/names.js'

/** @import { Action } from '../model/journal/types.js' */

const QUEUE_LABELS = { '': 'no', inbox: 'inbox', outbox: 'outbox', both: 'both' }

class EditStateDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch')

  term = ''
  vote = ''
  truncate = ''
  clear = ''

  get heading() {
    return `Edit ${nodeName(this.args.node)}`
  }

  get submitLabel() {
    return 'Apply'
  }

  get disabledReason() {
    const hasChanges = [this.term, this.vote, this.truncate, this.clear].some(Boolean)
    return hasChanges ? '' : 'No changes yet'
  }

  renderBody() {
    const { state } = this.app.store
    const node = state?.nodes[this.args.node]
    if (!state || !node) return []

    const { firstIndex, lastIndex } = node.log
    const indexRange = lastIndex < firstIndex ? 'none' : `${firstIndex} to ${lastIndex}`

    const voteSelect = h(
      'select',
      { '.value': this.vote, onchange: this.bindField('vote') },
      h('option', { value: '' }, 'unchanged'),
      h('option', { value: '0' }, 'none'),
      state.nodes.slice(1).map(({ id }) => h('option', { value: String(id) }, nodeName(id))),
    )
    const queueSelect = h(
      'select',
      { '.value': this.clear, onchange: this.bindField('clear') },
      Object.entries(QUEUE_LABELS).map(([value, label]) => h('option', { value }, label)),
    )

    return [
      h(
        'p',
        { class: 'note small' },
        'This edit bypasses the Raft protocol. It is marked in the diagram and is mentioned in any resulting invariant violation.',
      ),
      h(
        'div',
        { class: 'grid' },
        labeledField(`currentTerm (now ${node.term})`, this.#renderNumberInput('term')),
        labeledField(`votedFor (now ${nodeName(node.votedFor)})`, voteSelect),
        labeledField(`Truncate the log from index (entries: ${indexRange})`, this.#renderNumberInput('truncate')),
        labeledField('Clear message queues', queueSelect),
      ),
    ]
  }

  /**
   * Renders the input for a whole number, which `field` stores as text. An empty input changes nothing.
   * @param {'term'|'truncate'} field
   */
  #renderNumberInput(field) {
    return h('input', {
      type: 'text',
      inputmode: 'numeric',
      pattern: '[0-9]*',
      '.value': this[field],
      oninput: this.bindField(field),
    })
  }

  /** Sends the fields that the user filled in, and resolves to whether the server accepted them. */
  submit() {
    const edit = {}
    if (this.term) edit.term = Number(this.term)
    if (this.vote) edit.vote = Number(this.vote)
    if (this.truncate) edit.truncateFrom = Number(this.truncate)

    /** @type {Action} */
    const action = { do: 'edit', node: this.args.node }
    if (Object.keys(edit).length > 0) action.edit = edit
    if (this.clear) action.clear = this.clear
    return this.app.act(action).then(done => done !== null)
  }
}
defineComponent('rp-edit-state-dialog', EditStateDialog)
