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

/** @import { Action } from '../model/journal/types.js' */

/** @typedef {[value: string|number, label: string]} SelectOption */

const EXAMPLE_COMMANDS = ['set x 1', 'add x 1', 'get x', 'delete x']
const HOLD_LABELS = { '': 'Nothing', request: 'The request', response: 'The response', both: 'Both' }

/**
 * CommandDialog takes the optional arguments `node` (the target node) and `client` (the sending client). In a task, it
 * suggests the task's commands, and the task decides which client sends each one and what is held.
 */
class CommandDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch')

  #task = getTaskStatus(this.app.store)?.task
  command = this.#task ? '' : (this.app.store.branch?.landmarks.suggestCommand(this.app.store.view.cursor) ?? '')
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
    const commandInput = h('input', {
      type: 'text',
      autofocus: !this.#task, // A phone's keyboard would cover the suggestions.
      autocomplete: 'off',
      spellcheck: 'false',
      '.value': this.command,
      oninput: this.bindField('command'),
    })
    const asksForNode = !this.#task || !this.args.node
    return [labeledField('Command', commandInput), this.#renderExamples(), asksForNode && this.#renderDeliveryFields()]
  }

  /** Renders the buttons that fill in a command. A task can replace the examples with its own commands. */
  #renderExamples() {
    const examples = this.#task?.requests?.map(({ command = '' }) => command) ?? EXAMPLE_COMMANDS
    const buttons = examples.map((example, i) => {
      const autofocus = Boolean(this.#task) && i === 0
      const onclick = () => this.#chooseExample(example)
      return h('button', { class: 'btn', autofocus, onclick }, h('samp', null, example))
    })
    return h('div', { class: 'row command-examples', role: 'group', 'aria-label': 'Examples' }, buttons)
  }

  /**
   * Fills in a command. In a task, the focus moves on to Send. Otherwise the text is selected for editing.
   * @param {string} example
   */
  #chooseExample(example) {
    this.command = example
    this.refresh()

    if (this.#task) {
      const sendButton = /** @type {HTMLElement|null} */ (this.querySelector('.btn.primary'))
      sendButton?.focus()
    } else {
      const input = this.querySelector('input')
      input?.focus()
      input?.select()
    }
  }

  /** Renders the choices of the client, the target node and what to hold. A task leaves only the node to the user. */
  #renderDeliveryFields() {
    const clients = clientIds(this.state.config.clients?.count ?? 1)
    /** @type {SelectOption[]} */
    const clientOptions = clients.map(id => [id, nodeName(id)])
    const asksForClient = !this.#task && clients.length > 1

    const { state } = this.app.store
    const nodes = state?.nodes.slice(1) ?? []
    const leaderId = state && newestLeader(state)?.id
    /** @type {SelectOption[]} */
    const nodeOptions = nodes.map(({ id }) => [id, id === leaderId ? `${nodeName(id)} (leader)` : nodeName(id)])

    return h(
      'div',
      { class: 'grid' },
      asksForClient && this.#renderSelect('client', 'From', this.client, clientOptions),
      this.#renderSelect('node', 'To', this.#target, nodeOptions),
      !this.#task && this.#renderSelect('hold', 'Wait for me to deliver', this.hold, Object.entries(HOLD_LABELS)),
    )
  }

  /**
   * Renders a drop-down list that stores the user's choice in `field`.
   * @param {'client'|'node'|'hold'} field
   * @param {string} label
   * @param {string|number} selected
   * @param {SelectOption[]} options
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

  /** Sends the command, and resolves to whether the server accepted the action. */
  submit() {
    const command = this.command.trim()

    // For one of its own commands, a task decides what is held, and names the client unless the dialog's opener did.
    const suggested = this.#task?.requests?.find(request => request.command === command)
    const hold = suggested?.hold ?? this.hold
    const client = Number(this.args.client ?? suggested?.client ?? this.client)

    /** @type {Action} */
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
