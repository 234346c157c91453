// The dialog for sending a client command to a node, optionally holding the request or response
// until the user delivers it.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { getTaskStatus } from '../app/teaching/goal-status.js'
import { newestLeader } from '../model/quorum/membership.js'
import { nodeName } from '../model/text/names.js'
import { CLIENT, clientIds } from '../model/journal/types.js'

const EXAMPLE_COMMANDS = ['set x 1', 'add x 1', 'get x', 'delete x']
const HOLD_LABELS = { '': 'Nothing', request: 'The request', response: 'The response', both: 'Both' }

/**
 * CommandDialog takes the optional arguments `node` (the target node) and `client` (the sending client). In a task, it
 * suggests the task's commands, and the task decides which client sends each one and what is held.
 */
class CommandDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch')

  #task = getTaskStatus(this.app.store)?.task
  command = this.#task ? '' : 'add x 1'
  hold = ''
  client = ''
  /** The node that the user chose, or '' to send the command to the current leader. */
  node = ''

  connectedCallback() {
    this.client = String(this.args.client ?? CLIENT)
    this.node = String(this.args.node ?? '')
    super.connectedCallback()
  }

  get #target() {
    const { state } = this.app.store
    const leader = state && newestLeader(state)
    return Number(this.node) || leader?.id || 1
  }

  get heading() {
    return this.#task && this.args.node ? `Send a command to ${nodeName(this.#target)}` : 'Send a command'
  }

  get submitLabel() {
    return 'Send'
  }

  get disabledReason() {
    if (this.command.trim()) return ''
    return this.#task ? 'Choose or enter a command' : 'Enter a command'
  }

  renderBody() {
    const clients = clientIds(this.state.config.clients?.count ?? 1)
    const { state } = this.app.store
    const nodes = state?.nodes.slice(1).map(node => node.id) ?? []
    const leader = state && newestLeader(state)?.id
    const task = this.#task
    const examples = task?.requests?.map(({ command = '' }) => command) ?? EXAMPLE_COMMANDS
    const asksForNode = !task || !this.args.node
    return [
      labeledField(
        'Command',
        h('input', {
          type: 'text',
          autofocus: !task, // A phone's keyboard would cover the suggestions.
          autocomplete: 'off',
          spellcheck: 'false',
          '.value': this.command,
          oninput: this.bindField('command'),
        }),
      ),
      h(
        'div',
        { class: 'row command-examples', role: 'group', 'aria-label': 'Examples' },
        examples.map((example, i) =>
          h(
            'button',
            {
              class: 'btn',
              autofocus: Boolean(task) && i === 0,
              onclick: () => {
                this.command = example
                this.refresh()
                if (task) return /** @type {HTMLElement|null} */ (this.querySelector('.btn.primary'))?.focus()
                const input = this.querySelector('input')
                input?.focus()
                input?.select()
              },
            },
            h('samp', null, example),
          ),
        ),
      ),
      asksForNode &&
        h(
          'div',
          { class: 'grid' },
          !task &&
            clients.length > 1 &&
            this.#renderSelect(
              'client',
              'From',
              this.client,
              clients.map(id => [id, nodeName(id)]),
            ),
          this.#renderSelect(
            'node',
            'To',
            this.#target,
            nodes.map(id => [id, id === leader ? `${nodeName(id)} (leader)` : nodeName(id)]),
          ),
          !task && this.#renderSelect('hold', 'Wait for me to deliver', this.hold, Object.entries(HOLD_LABELS)),
        ),
    ]
  }

  /**
   * @param {'client'|'node'|'hold'} field
   * @param {string} label
   * @param {string|number} selected
   * @param {[value: string|number, label: string][]} options
   */
  #renderSelect(field, label, selected, options) {
    return labeledField(
      label,
      h(
        'select',
        { '.value': String(selected), onchange: this.bindField(field) },
        options.map(([value, text]) => h('option', { value: String(value) }, text)),
      ),
    )
  }

  submit() {
    const command = this.command.trim()
    const suggested = this.#task?.requests?.find(request => request.command === command)
    const hold = suggested?.hold ?? this.hold
    const client = Number(this.args.client ?? suggested?.client ?? this.client)
    const action = {
      do: 'request',
      node: this.#target,
      command,
      ...(hold ? { hold } : {}),
      ...(client === CLIENT ? {} : { client }),
    }
    return this.app.act(action).then(done => done !== null)
  }
}
defineComponent('rp-command-dialog', CommandDialog)
