// Renders a list of pending messages, each with a button that opens a menu of its commands.

import { h } from '../components/vdom.js'
import { openCommandMenu, getSubject } from '../actions/context-menus.js'
import { icon } from '../components/icons.js'
import { nodeName } from '../model/text/names.js'
import { describePendingMessage, messageText, describeDeliveryStatus } from '../model/text/format.js'

/** @import { App } from '../app/app.js' */
/** @import { PendingMessage } from '../model/messages/pending.js' */

const MAX_LISTED_MESSAGES = 50

/**
 * Renders the first messages of a list, and counts the rest.
 * @param {App} app
 * @param {PendingMessage[]} list
 * @param {string} emptyText The text to show if the list is empty.
 */
export function renderPendingList(app, list, emptyText) {
  if (list.length === 0) return h('p', { class: 'small muted' }, emptyText)

  const items = list.slice(0, MAX_LISTED_MESSAGES).map(pending => renderPendingItem(app, pending))
  const omitted = list.length - items.length
  const remainder = omitted > 0 && h('li', { class: 'small muted' }, `and ${omitted} more`)
  return h('ul', { class: 'pending-list' }, items, remainder)
}

/**
 * Renders a button that selects a message, and one that opens the menu of its commands.
 * @param {App} app
 * @param {PendingMessage} pending
 */
function renderPendingItem(app, pending) {
  const { id, from, to } = pending.message
  const selectButton = h(
    'button',
    { class: 'pending-name', onclick: () => app.select({ kind: 'message', id }) },
    h('span', null, messageText(pending.message)),
    h('span', { class: 'small muted' }, `${nodeName(from)} → ${nodeName(to)} · ${describeDeliveryStatus(pending)}`),
  )

  const listCommands = () => getSubject(app, { kind: 'message', id })?.commands ?? []
  const openMenu = (/** @type {MouseEvent} */ event) => {
    const opener = /** @type {HTMLElement} */ (event.currentTarget)
    openCommandMenu(app, opener, describePendingMessage(pending), { message: id }, listCommands)
  }
  const label = `Actions: ${describePendingMessage(pending)}`
  const menuButton = h(
    'button',
    { class: 'btn ghost icon', 'aria-haspopup': 'menu', 'aria-label': label, onclick: openMenu },
    icon('more'),
  )

  return h('li', { key: id, class: 'row' }, selectButton, menuButton)
}
