// The dialog for sending a client command to a node, optionally holding the request or response for manual delivery.

import { h } from '../vdom.js'
import { labeledField } from '../labeled-field.js'
import { Dialog } from '../dialog.js'
import { defineComponent } from '../component.js'
import { newestLeader } from '../../model/membership.js'
import { nodeName } from '../../model/names.js'
import { CLIENT, clientIds } from '../../model/types.js'

/**
 * @param {number[]} nodes  the IDs of all nodes
 * @returns {string[]} sample state machine commands and membership commands
 */
const exampleCommands = nodes => [
  'set x 1',
  'add x 1',
  'get x',
  'delete x',
  `join ${nodeName(nodes.length + 1)}`,
  `leave ${nodeName(nodes.length)}`,
  `members ${nodes.slice(0, 2).map(nodeName).join(' ')}`,
]
const HOLD_LABELS = { '': 'Nothing', request: 'Request', answer: 'Response', both: 'Both' }

/** CommandDialog is opened with either `args.node` (the target node) or `args.client` (the sending client). */
class CommandDialog extends Dialog {
  command = 'add x 1'
  hold = ''
  client = ''
  node = ''

  connectedCallback() {
    const { state } = this.app.store
    const leader = state && newestLeader(state)
    this.client = String(this.args.client ?? CLIENT)
    this.node = String(this.args.node ?? leader?.id ?? 1)
    super.connectedCallback()
  }

  get heading() {
    const sender = Number(this.client) === CLIENT ? 'The client' : nodeName(Number(this.client))
    return `${sender} sends a command to ${nodeName(Number(this.node))}`
  }

  get submitLabel() {
    return 'Send'
  }

  get disabledReason() {
    return this.command.trim() ? '' : 'Enter a command'
  }

  renderBody() {
    const clients = clientIds(this.state.config.clients?.count ?? 1)
    const nodes = this.app.store.state?.nodes.slice(1).map(node => node.id) ?? []
    return [
      labeledField(
        'Command',
        h('input', {
          type: 'text',
          autofocus: true,
          autocomplete: 'off',
          spellcheck: 'false',
          '.value': this.command,
          oninput: this.bindField('command'),
        }),
      ),
      h(
        'div',
        { class: 'row', role: 'group', 'aria-label': 'Examples' },
        exampleCommands(nodes).map(example =>
          h(
            'button',
            {
              class: 'btn',
              onclick: () => {
                this.command = example
                this.refresh()
              },
            },
            h('samp', null, example),
          ),
        ),
      ),
      h(
        'div',
        { class: 'grid' },
        clients.length > 1 && this.#renderSelect('client', 'Client', clients),
        this.args.client && this.#renderSelect('node', 'Target node', nodes),
      ),
      h(
        'fieldset',
        { class: 'unstyled' },
        h('legend', { class: 'small muted' }, 'Hold for manual delivery'),
        h(
          'div',
          { class: 'row' },
          Object.entries(HOLD_LABELS).map(([value, label]) =>
            h(
              'label',
              { class: 'check' },
              h('input', {
                type: 'radio',
                name: 'hold',
                value,
                '.checked': this.hold === value,
                onchange: this.bindField('hold'),
              }),
              label,
            ),
          ),
        ),
      ),
    ]
  }

  /** @param {'client'|'node'} field @param {string} label @param {number[]} ids */
  #renderSelect(field, label, ids) {
    return labeledField(
      label,
      h(
        'select',
        { '.value': this[field], onchange: this.bindField(field) },
        ids.map(id => h('option', { value: String(id) }, nodeName(id))),
      ),
    )
  }

  submit() {
    const { command, hold } = this
    const client = Number(this.client)
    const action = {
      do: 'ask',
      node: Number(this.node),
      command: command.trim(),
      ...(hold ? { hold } : {}),
      ...(client === CLIENT ? {} : { client }),
    }
    return this.app.act(action).then(done => done !== null)
  }
}
defineComponent('rp-command-dialog', CommandDialog)
