// The message panel. It shows the selected message's fields under their names in the paper, its history, and the
// available actions.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { runCommand } from './context-menus.js'
import { whyButton } from './why.js'
import { messageCommands } from '../app/menu-commands.js'
import { formatEntry } from '../model/entries.js'
import { listPendingMessages } from '../model/pending.js'
import { nodeName } from '../model/names.js'
import { messageFields } from '../model/message-format.js'
import { messageName, pendingStatus } from '../model/format.js'

/** @typedef {import('../model/types.js').Message} Message */
/** @typedef {import('../model/journal.js').MessageLifecycle} MessageLifecycle */
/** @typedef {import('./vdom.js').Child} Child */

class MessagePanel extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'selection', 'access', 'connection')

  render() {
    const { store } = this.app
    const { selection, cursor } = this.state
    const passage = selection?.kind === 'message' ? store.branch?.journal.message(selection.id) : undefined
    if (!passage || !store.state || passage.created > cursor) {
      return [
        h(
          'p',
          { class: 'muted' },
          'Select a message in the diagram to see its fields. Click the label of a delivered message, or press I on the round handle of a pending one.',
        ),
      ]
    }
    const { message } = passage
    const all = listPendingMessages(store.state)
    const waiting = all.find(packet => packet.m.id === message.id)
    return [
      h(
        'div',
        { class: 'panel-head' },
        h('h2', null, messageName(message)),
        h(
          'p',
          { class: 'small muted' },
          `m${message.id} · ${nodeName(message.f)} → ${nodeName(message.o)} · ${waiting ? pendingStatus(waiting) : deliveryStatus(passage, cursor)}`,
        ),
      ),
      waiting &&
        h(
          'div',
          { class: 'row' },
          messageCommands(waiting, all)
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
      h('ol', { class: 'way' }, this.#renderHistory(passage, cursor)),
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
        { class: 'plain small nums' },
        (message.e ?? []).map((entry, i) =>
          h('li', null, h('span', { class: 'muted' }, `${first + i}/t${entry[0]} `), formatEntry(entry)),
        ),
      ),
    ]
  }

  /** @param {MessageLifecycle} passage @param {number} cursor @returns {Child[]} */
  #renderHistory(passage, cursor) {
    const name = messageName(passage.message)
    const outcome = { handle: 'handled', lose: 'lost', drop: 'dropped', '': '' }[passage.outcome]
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
      historyItem(passage.created, 'created'),
      passage.sent !== passage.created && historyItem(passage.sent, 'sent'),
      historyItem(passage.heldAt, 'held by a partition'),
      passage.heldAt < passage.releasedAt && historyItem(passage.releasedAt, 'released'),
      historyItem(passage.ended, outcome),
    ]
  }
}

/** @param {MessageLifecycle} passage @param {number} cursor */
function deliveryStatus(passage, cursor) {
  if (!passage.ended || passage.ended > cursor) return 'in flight'
  return { handle: 'handled', lose: 'lost', drop: 'dropped (by you)', '': '' }[passage.outcome]
}

defineComponent('rp-message', MessagePanel)
