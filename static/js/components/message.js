// The message panel. It shows the selected message's fields, named as in the Raft paper, along with its history and
// the available actions.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { runCommand } from './context-menus.js'
import { whyButton } from './why.js'
import { messageCommands } from '../app/menu-commands.js'
import { formatEntry } from '../model/entries.js'
import { listPendingMessages } from '../model/pending.js'
import { nodeName } from '../model/names.js'
import { messageFields } from '../model/message-format.js'
import { messageName, describeDeliveryStatus } from '../model/format.js'

/** @typedef {import('../model/types.js').Message} Message */
/** @typedef {import('../model/journal.js').MessageLifecycle} MessageLifecycle */
/** @typedef {import('./vdom.js').Child} Child */

class MessagePanel extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'selection', 'access', 'connection')

  render() {
    const { store } = this.app
    const { selection, cursor } = this.state
    const lifecycle = selection?.kind === 'message' ? store.branch?.journal.message(selection.id) : undefined
    if (!lifecycle || !store.state || lifecycle.created > cursor) {
      return [
        h(
          'p',
          { class: 'muted' },
          'Select a message in the diagram to see its fields. Click the label of a delivered message, or press I on the round handle of a pending one.',
        ),
      ]
    }
    const { message } = lifecycle
    const all = listPendingMessages(store.state)
    const pendingMessage = all.find(packet => packet.m.id === message.id)
    return [
      h(
        'div',
        { class: 'panel-header' },
        h('h2', null, messageName(message)),
        h(
          'p',
          { class: 'small muted' },
          `m${message.id} · ${nodeName(message.f)} → ${nodeName(message.o)} · ${pendingMessage ? describeDeliveryStatus(pendingMessage) : deliveryStatus(lifecycle, cursor)}`,
        ),
      ),
      pendingMessage &&
        h(
          'div',
          { class: 'row' },
          messageCommands(pendingMessage, all)
            .filter(command => !command.opens)
            .map(command =>
              h(
                'button',
                {
                  class: `btn ${command.label === 'Deliver' ? 'primary' : ''}`,
                  'aria-disabled': command.disabledReason || store.disabledReason ? 'true' : null,
                  title: command.disabledReason || store.disabledReason || null,
                  onclick: () => runCommand(this.app, command, { message: message.id }),
                },
                command.label,
              ),
            ),
        ),
      h(
        'dl',
        { class: 'fields' },
        messageFields(message).map(([name, value]) => [h('dt', null, name), h('dd', null, value)]),
      ),
      message.e && this.#renderEntries(message),
      h('h3', null, 'history'),
      h('ol', { class: 'message-history' }, this.#renderHistory(lifecycle, cursor)),
      message.of &&
        h(
          'p',
          { class: 'small' },
          'This is a duplicate of ',
          h(
            'button',
            { class: 'link', onclick: () => this.app.select({ kind: 'message', id: message.of ?? 0 }) },
            `m${message.of}`,
          ),
          '.',
        ),
    ]
  }

  /** @param {Message} message */
  #renderEntries(message) {
    const first = (message.pi ?? 0) + 1
    return [
      h('h3', null, 'entries'),
      h(
        'ol',
        { class: 'unstyled small tabular-nums' },
        (message.e ?? []).map((entry, i) =>
          h('li', null, h('span', { class: 'muted' }, `${first + i}/t${entry[0]} `), formatEntry(entry)),
        ),
      ),
    ]
  }

  /** @param {MessageLifecycle} lifecycle @param {number} cursor @returns {Child[]} */
  #renderHistory(lifecycle, cursor) {
    const name = messageName(lifecycle.message)
    const outcome = { handle: 'handled', lose: 'lost', drop: 'dropped', '': '' }[lifecycle.outcome]
    /** @param {number} seq @param {string} verb */
    const historyItem = (seq, verb) =>
      seq > 0 &&
      seq <= cursor &&
      h(
        'li',
        { class: 'row' },
        h('button', { class: 'link', onclick: () => this.app.seek(seq) }, `${verb} at event ${seq}`),
        whyButton(this.app, { event: seq }, `Why was this ${name} ${verb}?`),
      )
    return [
      historyItem(lifecycle.created, 'created'),
      lifecycle.sent !== lifecycle.created && historyItem(lifecycle.sent, 'sent'),
      historyItem(lifecycle.heldAt, 'held by a partition'),
      lifecycle.heldAt < lifecycle.releasedAt && historyItem(lifecycle.releasedAt, 'released'),
      historyItem(lifecycle.ended, outcome),
    ]
  }
}

/** @param {MessageLifecycle} lifecycle @param {number} cursor */
function deliveryStatus(lifecycle, cursor) {
  if (!lifecycle.ended || lifecycle.ended > cursor) return 'in flight'
  return { handle: 'handled', lose: 'lost', drop: 'dropped (by you)', '': '' }[lifecycle.outcome]
}

defineComponent('rp-message', MessagePanel)
