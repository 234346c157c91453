// Turns the menus of nodes, clients and pending messages into commands for the palette, and adds the membership changes
// and the network faults.

import {
  describeNodeState,
  describePendingMessage,
  isReply,
  messageFamily,
  messageName,
} from '../../model/text/format.js'
import { newestLeader } from '../../model/quorum/membership.js'
import { nodeName } from '../../model/text/names.js'
import { describeNetwork } from '../../model/text/network-text.js'
import { listPendingMessages } from '../../model/messages/pending.js'
import { listClientRequests } from '../../model/history/requests.js'
import { CLIENT, clientIds } from '../../model/journal/types.js'
import { getDisabledReason, getMembershipCommands } from './command-availability.js'
import { clientCommands, messageCommands, nodeCommands } from './menu-commands.js'

/** @import { Journal } from '../../model/journal/journal.js' */
/** @import { State } from '../../model/journal/types.js' */
/** @import { Config } from '../../net/wire.js' */
/** @import { App } from '../app.js' */
/** @import { Command, OpenDialog } from './commands.js' */
/** @import { MenuCommand } from './menu-commands.js' */

/**
 * Converts a menu's command to a command of the palette. `target` holds the ID of its node, client or message, if any.
 * @typedef {(group: Command['group'], command: MenuCommand, target: Record<string, number>) => Command} ConvertCommand
 */

/** Matches a menu label that is a verb, so that the name of the target can follow it, as in "Crash N-2". */
const TRANSITIVE_LABEL = /^(\w+|Time out)(…?| and (?:hold|drop))$/

/**
 * Replaces each available submenu with its commands, whose labels then start with the submenu's label. A command
 * without a note gets that of its submenu.
 * @param {MenuCommand[]} menu
 * @returns {MenuCommand[]}
 */
function flattenMenu(menu) {
  return menu.flatMap(command => {
    const { label, note, submenu, disabledReason } = command
    if (!submenu || disabledReason) return [command]
    const prefix = label === 'Advanced' ? '' : `${label} `
    return flattenMenu(submenu).map(item => ({ ...item, label: prefix + item.label, note: item.note || note }))
  })
}

/**
 * Adds the name of a command's target to its label.
 * @param {string} label
 * @param {string} target
 */
const nameTarget = (label, target) =>
  TRANSITIVE_LABEL.test(label) ? label.replace(TRANSITIVE_LABEL, `$1 ${target}$2`) : `${target}: ${label}`

/**
 * Lists the actions that change the run at the cursor.
 * @param {App} app
 * @param {OpenDialog} openDialog
 * @returns {Command[]}
 */
export function listActionCommands(app, openDialog) {
  const { state, branch, config } = app.store
  if (!state || !branch) return []

  /** @type {ConvertCommand} */
  const convert = (group, command, target) => {
    const { label, note, action, dialog, opens, disabledReason } = command
    return {
      group,
      label,
      detail: note,
      keywords: action?.do ?? dialog,
      disabledReason: getDisabledReason(app, { label, key: '', action, dialog, opens, disabledReason }),
      run: () => runMenuCommand(app, openDialog, command, target),
    }
  }

  return [
    ...listLeaderActions(convert, state),
    ...listNodeActions(convert, state, config),
    ...listClientActions(convert, state, config, branch.journal),
    ...listMembershipActions(convert, app),
    ...listMessageActions(convert, state),
    ...listNetworkActions(convert, state, openDialog),
  ]
}

/**
 * Performs a command's action or opens its dialog. A command with neither opens the inspector on its target.
 * @param {App} app
 * @param {OpenDialog} openDialog
 * @param {MenuCommand} command
 * @param {Record<string, number>} target  It has one of the keys `node`, `client` and `message`, or none.
 */
function runMenuCommand(app, openDialog, { action, dialog }, target) {
  if (action) {
    void app.act(action)
  } else if (dialog) {
    openDialog(`rp-${dialog}-dialog`, target)
  } else {
    if ('message' in target) app.select({ kind: 'message', id: target.message })
    else app.select({ kind: 'node', id: target.node ?? target.client })
    app.showPanel('inspector')
  }
}

/**
 * Lists the available commands that can name the leader by its role, such as "Crash the leader".
 * @param {ConvertCommand} convert
 * @param {State} state
 */
function listLeaderActions(convert, state) {
  const leader = newestLeader(state)
  if (!leader) return []

  return flattenMenu(nodeCommands(state, leader.id))
    .filter(({ label, disabledReason }) => TRANSITIVE_LABEL.test(label) && !disabledReason)
    .map(command => ({
      ...convert('Actions', command, { node: leader.id }),
      label: nameTarget(command.label, 'the leader'),
      detail: command.note ? `${nodeName(leader.id)}: ${command.note}` : nodeName(leader.id),
    }))
}

/**
 * Lists the commands of every node. Without a query, the palette shows only the timeouts, and only while there is no
 * leader.
 * @param {ConvertCommand} convert
 * @param {State} state
 * @param {Config} config
 */
function listNodeActions(convert, state, config) {
  const hasLeader = Boolean(newestLeader(state))
  const hasDiskLatency = config.disk?.mode === 'buffered'

  return state.nodes.slice(1).flatMap(node => {
    const commands = flattenMenu(nodeCommands(state, node.id, hasDiskLatency))
    return commands.map(command => ({
      ...convert('Actions', command, { node: node.id }),
      label: nameTarget(command.label, nodeName(node.id)),
      detail: command.note || describeNodeState(node),
      searchOnly: hasLeader || command.action?.do !== 'timeout',
    }))
  })
}

/**
 * Lists the commands of every client. Without a query, the palette shows only those that send a command.
 * @param {ConvertCommand} convert
 * @param {State} state
 * @param {Config} config
 * @param {Journal} journal
 */
function listClientActions(convert, state, config, journal) {
  const retriesOnTimeout = Boolean(config.clients?.timeout)

  return clientIds(config.clients?.count ?? 1).flatMap(client => {
    const name = client === CLIENT ? 'Client' : nodeName(client)
    const requests = listClientRequests(journal, state.seq, client, retriesOnTimeout)
    const commands = flattenMenu(clientCommands(state, requests, config.rules))
    return commands.map(command => ({
      ...convert('Actions', command, { client }),
      label: `${name}: ${command.label}`,
      searchOnly: command.dialog !== 'command',
    }))
  })
}

/**
 * Lists the membership changes. Without a query, the palette shows only the command that opens their dialog.
 * @param {ConvertCommand} convert
 * @param {App} app
 */
function listMembershipActions(convert, app) {
  return flattenMenu(getMembershipCommands(app)).map(command => ({
    ...convert('Actions', command, {}),
    label: `Members: ${command.label}`,
    keywords: 'change membership cluster configuration node server join leave',
    searchOnly: command.dialog !== 'members',
  }))
}

/**
 * Lists the commands of every pending message. Without a query, the palette shows only the deliveries.
 * @param {ConvertCommand} convert
 * @param {State} state
 */
function listMessageActions(convert, state) {
  const allPending = listPendingMessages(state)
  return allPending.flatMap(pending => {
    const { message } = pending
    const [name, status] = describePendingMessage(pending).split(', ')
    const direction = isReply(message) ? 'reply' : 'request'

    const commands = flattenMenu(messageCommands(pending, allPending))
    return commands.map(command => ({
      ...convert('Messages', command, { message: message.id }),
      label: TRANSITIVE_LABEL.test(command.label) ? nameTarget(command.label, name) : `${command.label}: ${name}`,
      id: String(message.id),
      detail: status,
      keywords: `${messageName(message)} ${messageFamily(message)} ${direction}`,
      searchOnly: command.action?.do !== 'deliver',
    }))
  })
}

/**
 * Lists the commands that cause and heal network faults.
 * @param {ConvertCommand} convert
 * @param {State} state
 * @param {OpenDialog} openDialog
 */
function listNetworkActions(convert, state, openDialog) {
  /** @type {(label: string, keywords: string, dialog: string) => Command} */
  const editNetwork = (label, keywords, dialog) => ({
    group: 'Network',
    label,
    keywords,
    run: () => openDialog(dialog),
  })

  const hasFaults = Boolean(describeNetwork(state))
  const disabledReason = hasFaults ? '' : 'all links are already up'
  /** @type {(label: string, action: MenuCommand['action']) => Command} */
  const heal = (label, action) => convert('Network', { label, key: '', disabledReason, action }, {})

  return [
    editNetwork('Partition the network…', 'split', 'rp-network-dialog'),
    editNetwork('Cut, restore or slow a link…', 'reconnect latency loss', 'rp-links-dialog'),
    heal('Heal and deliver held messages', { do: 'heal', keep: true }),
    heal('Heal and drop held messages', { do: 'heal' }),
  ]
}
