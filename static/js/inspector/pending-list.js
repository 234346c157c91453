// Renders a list of pending messages, each with a button that opens a menu of its commands.

import { h } from '../components/vdom.js'
import { openCommandMenu, getSubject } from '../actions/context-menus.js'
import { icon } from '../components/icons.js'
import { nodeName } from '../model/text/names.js'
import { describePendingMessage, messageText, describeDeliveryStatus } from '../model/text/format.js'

/** @import { App } from '../app/app.js' */
/** @import { PendingMessage } from '../model/messages/pending.js' */

/**
 * @param {App} app
 * @param {PendingMessage[]} list
 * @param {string} emptyText The text to show if the list is empty.
 */
export function renderPendingList(app, list, emptyText) {
  if (list.length === 0) return h('p', { class: 'small muted' }, emptyText)
  return h(
    'ul',
    { class: 'pending-list' },
    list.slice(0, 50).map(packet =>
      h(
        'li',
        { key: packet.message.id, class: 'row' },
        h(
          'button',
          { class: 'pending-name', onclick: () => app.select({ kind: 'message', id: packet.message.id }) },
          h('span', null, messageText(packet.message)),
          h(
            'span',
            { class: 'small muted' },
            `${nodeName(packet.message.from)} → ${nodeName(packet.message.to)} · ${describeDeliveryStatus(packet)}`,
          ),
        ),
        h(
          'button',
          {
            class: 'btn ghost icon',
            'aria-haspopup': 'menu',
            'aria-label': `Actions: ${describePendingMessage(packet)}`,
            onclick: (/** @type {MouseEvent} */ event) =>
              openCommandMenu(
                app,
                /** @type {HTMLElement} */ (event.currentTarget),
                describePendingMessage(packet),
                { message: packet.message.id },
                () => getSubject(app, { kind: 'message', id: packet.message.id })?.commands ?? [],
              ),
          },
          icon('more'),
        ),
      ),
    ),
    list.length > 50 && h('li', { class: 'small muted' }, `and ${list.length - 50} more`),
  )
}
