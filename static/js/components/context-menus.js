// Opens the context menus of nodes, clients and messages, and runs their commands.

import { openMenu } from './menu.js'
import { openDialog } from './lazy.js'
import { findCommandByKey, messageCommands, nodeCommands, clientCommands } from '../app/menu-commands.js'
import { getChallengeRestriction } from '../app/challenge-status.js'
import { nonVoterStatus } from '../model/membership.js'
import { listPendingMessages } from '../model/pending.js'
import { listClientRequests } from '../model/requests.js'
import { nodeName } from '../model/names.js'
import { isClient } from '../model/types.js'
import { describePendingMessage, describeNodeState } from '../model/format.js'

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('../app/menu-commands.js').MenuCommand} MenuCommand */
/** @typedef {import('../model/requests.js').ClientRequest} ClientRequest */
/** @typedef {{node: number}|{client: number}|{message: number}} CommandTarget */

/**
 * Returns the requests that a client has sent up to the cursor.
 * @param {App} app
 * @param {number} client
 * @returns {ClientRequest[]}
 */
export function clientRequests(app, client) {
  const { branch, view } = app.store
  const retriesOnTimeout = Boolean(view.config.clients?.patience)
  return branch
    ? listClientRequests(branch.journal, Math.min(view.cursor, app.store.length), client, retriesOnTimeout)
    : []
}

/**
 * Returns the menu commands for a node or client, and the target that they apply to.
 * @param {App} app
 * @param {number} id
 * @returns {{commands: MenuCommand[], target: CommandTarget}}
 */
function getMenuCommands(app, id) {
  const { state } = app.store
  if (!state) return { commands: [], target: { node: id } }
  const { limits, config } = app.store.view
  return isClient(id)
    ? {
        commands: clientCommands(state, clientRequests(app, id), id, Math.min(15, limits.nodes || 15)),
        target: { client: id },
      }
    : { commands: nodeCommands(state, id, config.disk?.steps), target: { node: id } }
}

/**
 * @param {App} app
 * @param {number} id  The id of a node or client.
 * @param {HTMLElement} opener
 * @param {DOMRect} [anchor]
 */
export function openNodeMenu(app, id, opener, anchor = opener.getBoundingClientRect()) {
  const { state, branch } = app.store
  const node = state?.nodes[id]
  const title =
    node && branch
      ? `${nodeName(id)}, ${describeNodeState(node, nonVoterStatus(branch.journal, state, node))}`
      : nodeName(id)
  const { commands: choices, target: about } = getMenuCommands(app, id)
  openMenu({ title, anchor, opener, items: toMenuItems(app, choices, about) })
}

/**
 * Runs the command whose keyboard shortcut was pressed on the header of a node or client.
 * @param {App} app
 * @param {HTMLElement} header
 * @param {string} key
 * @returns {boolean} Whether the key is the shortcut of a command.
 */
export function handleHeaderKey(app, header, key) {
  const { commands: choices, target: about } = getMenuCommands(app, Number(header.dataset.node))
  const command = findCommandByKey(choices, key)
  if (command) activateCommand(app, command, about, header)
  return Boolean(command)
}

/**
 * Runs a command, or opens its submenu next to `opener`.
 * @param {App} app
 * @param {MenuCommand} command
 * @param {CommandTarget} target
 * @param {HTMLElement} opener
 */
export function activateCommand(app, command, target, opener) {
  if (command.submenu && !command.disabledReason) {
    const anchor = opener.getBoundingClientRect()
    openMenu({ title: command.label, anchor, opener, items: toMenuItems(app, command.submenu, target) })
  } else runCommand(app, command, target)
}

/** @param {App} app @param {number} id @param {HTMLElement} opener @param {DOMRect} [anchor] */
export function openMessageMenu(app, id, opener, anchor = opener.getBoundingClientRect()) {
  const all = app.store.state ? listPendingMessages(app.store.state) : []
  const pendingMessage = all.find(packet => packet.m.id === id)
  if (!pendingMessage) {
    app.select({ kind: 'message', id })
    return
  }
  openMenu({
    title: describePendingMessage(pendingMessage),
    anchor,
    opener,
    items: toMenuItems(app, messageCommands(pendingMessage, all), { message: id }),
  })
}

/**
 * @param {App} app
 * @param {MenuCommand[]} commands
 * @param {CommandTarget} target
 * @returns {import('./menu.js').MenuItem[]}
 */
function toMenuItems(app, commands, target) {
  return commands.map(command => ({
    label: command.label,
    key: command.key,
    separatorBefore: command.separatorBefore,
    note: command.note,
    disabledReason: getDisabledReason(app, command),
    items: command.submenu && toMenuItems(app, command.submenu, target),
    run: () => runCommand(app, command, target),
  }))
}

/**
 * Maps a dialog's name to the kind of action that the dialog submits. Dialogs that are named after their action are
 * omitted.
 * @type {Record<string, string>}
 */
const DIALOG_ACTIONS = {
  command: 'ask',
  members: 'ask',
  own: 'set',
}

/**
 * Returns the reason why a command is unavailable right now, or '' if it is available.
 * @param {App} app
 * @param {MenuCommand} choice
 * @returns {string}
 */
function getDisabledReason(app, { opens, submenu, disabledReason, action, dialog }) {
  const { store } = app
  if (opens) return ''
  if (submenu && !disabledReason) {
    const reasons = submenu.map(item => getDisabledReason(app, item))
    return store.disabledReason || !reasons.every(Boolean) ? '' : reasons[0] // A submenu is disabled only if all of its items are disabled.
  }
  return (
    disabledReason ||
    store.disabledReason ||
    getChallengeRestriction(store, action?.do ?? DIALOG_ACTIONS[dialog ?? ''] ?? dialog ?? '')
  )
}

/**
 * Runs a command, or shows a toast with the reason why it is unavailable.
 * @param {App} app
 * @param {MenuCommand} command
 * @param {CommandTarget} target
 */
export function runCommand(app, command, target) {
  const disabledReason = getDisabledReason(app, command)
  if (disabledReason) app.showToast(`${command.label.replace('…', '')}: ${disabledReason}`, 'warn')
  else if (command.action) void app.act(command.action)
  else if (command.dialog) openDialog(`rp-${command.dialog}-dialog`, target)
  else if ('message' in target) showInPanel(app, 'message', target.message)
  else showInPanel(app, 'node', 'node' in target ? target.node : target.client)
}

/** @param {App} app @param {'node'|'message'} kind @param {number} id */
export function showInPanel(app, kind, id) {
  app.select({ kind, id })
  app.showPanel('inspector')
}
