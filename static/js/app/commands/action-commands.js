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
import { CLIENT } from '../../model/journal/types.js'
import { getDisabledReason, getMembershipCommands } from './command-availability.js'
import { clientCommands, messageCommands, nodeCommands } from './menu-commands.js'

/** @import { App } from '../app.js' */
/** @import { Command, OpenDialog } from './commands.js' */
/** @import { MenuCommand } from './menu-commands.js' */

/** Matches a menu label that is a verb, so that the name of the target can follow it, as in "Crash N-2". */
const TRANSITIVE_LABEL = /^(\w+|Time out)(…?)$/

/**
 * Replaces each available submenu with its commands, whose labels then start with the submenu's label.
 * @param {MenuCommand[]} menu
 * @returns {MenuCommand[]}
 */
function flattenMenu(menu) {
  return menu.flatMap(command => {
    const { label, submenu, disabledReason } = command
    if (!submenu || disabledReason) return [command]
    const prefix = label === 'Advanced' ? '' : `${label} `
    return flattenMenu(submenu).map(item => ({ ...item, label: prefix + item.label }))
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
  const { store } = app
  const { state, branch, config } = store
  if (!state || !branch) return []
  /**
   * @param {Command['group']} group
   * @param {MenuCommand} command
   * @param {Record<string, number>} target
   * @returns {Command}
   */
  const convert = (group, { label, note, action, dialog, opens, disabledReason }, target) => ({
    group,
    label,
    detail: note,
    keywords: action?.do ?? dialog,
    disabledReason: getDisabledReason(app, { label, key: '', action, dialog, opens, disabledReason }),
    run: () => {
      if (action) {
        void app.act(action)
      } else if (dialog) {
        openDialog(`rp-${dialog}-dialog`, target)
      } else {
        app.select(
          'message' in target
            ? { kind: 'message', id: target.message }
            : { kind: 'node', id: target.node ?? target.client },
        )
        app.showPanel('inspector')
      }
    },
  })

  const leader = newestLeader(state)
  const nodeActions = state.nodes.slice(1).flatMap(node => {
    const commands = flattenMenu(nodeCommands(state, node.id, config.disk?.mode === 'buffered')).map(command =>
      convert('Actions', command, { node: node.id }),
    )
    return commands.map(command => ({
      ...command,
      label: nameTarget(command.label, nodeName(node.id)),
      detail: command.detail || describeNodeState(node),
      searchOnly: Boolean(leader) || command.keywords !== 'timeout',
    }))
  })
  const leaderActions = leader
    ? flattenMenu(nodeCommands(state, leader.id))
        .filter(({ label, disabledReason }) => TRANSITIVE_LABEL.test(label) && !disabledReason)
        .map(command => ({
          ...convert('Actions', command, { node: leader.id }),
          label: nameTarget(command.label, 'the leader'),
          detail: nodeName(leader.id),
        }))
    : []

  const clientCount = config.clients?.count ?? 1
  const clientActions = Array.from({ length: clientCount }, (_, i) => CLIENT + i).flatMap(client => {
    const requests = listClientRequests(branch.journal, state.seq, client, Boolean(config.clients?.timeout))
    return flattenMenu(clientCommands(state, requests, config.rules)).map(command => ({
      ...convert('Actions', command, { client }),
      label: `${client === CLIENT ? 'Client' : nodeName(client)}: ${command.label}`,
      searchOnly: command.dialog !== 'command',
    }))
  })

  const membershipActions = flattenMenu(getMembershipCommands(app)).map(command => ({
    ...convert('Actions', command, {}),
    label: `Members: ${command.label}`,
    keywords: 'change membership cluster configuration node server join leave',
    searchOnly: command.dialog !== 'members',
  }))

  const pending = listPendingMessages(state)
  const messageActions = pending.flatMap(message => {
    const [name, status] = describePendingMessage(message).split(', ')
    return flattenMenu(messageCommands(message, pending)).map(command => ({
      ...convert('Messages', command, { message: message.message.id }),
      label: TRANSITIVE_LABEL.test(command.label) ? nameTarget(command.label, name) : `${command.label}: ${name}`,
      id: String(message.message.id),
      detail: status,
      keywords: `${messageName(message.message)} ${messageFamily(message.message)} ${isReply(message.message) ? 'reply' : 'request'}`,
      searchOnly: command.action?.do !== 'deliver',
    }))
  })

  const healReason = describeNetwork(state) ? '' : 'all links are already up'
  /** @type {(label: string, keep: boolean) => Command} */
  const heal = (label, keep) =>
    convert(
      'Network',
      { label, key: '', disabledReason: healReason, action: { do: 'heal', ...(keep && { keep }) } },
      {},
    )
  /** @type {(label: string, keywords: string, dialog: string) => Command} */
  const editNetwork = (label, keywords, dialog) => ({
    group: 'Network',
    label,
    keywords,
    run: () => openDialog(dialog),
  })
  return [
    ...leaderActions,
    ...nodeActions,
    ...clientActions,
    ...membershipActions,
    ...messageActions,
    editNetwork('Partition the network…', 'split', 'rp-network-dialog'),
    editNetwork('Cut, restore or slow a link…', 'reconnect latency loss', 'rp-links-dialog'),
    heal('Heal and deliver held messages', true),
    heal('Heal and drop held messages', false),
  ]
}
