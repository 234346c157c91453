// Decides which commands the user may run, given the session's access level, its limits and the
// current challenge or task.

import { getGoalRestriction, getChallengeStatus, getTaskStatus } from '../teaching/goal-status.js'
import { membershipCommands, splitCommands } from './menu-commands.js'
import { newestLeader } from '../../model/quorum/membership.js'
import { LEADER } from '../../model/journal/types.js'

/** @import { Action, State } from '../../model/journal/types.js' */
/** @import { App } from '../app.js' */
/** @import { MenuCommand } from './menu-commands.js' */

/**
 * Maps a dialog's name to the kind of action that the dialog submits. Dialogs that are named after their action are
 * omitted.
 * @type {Record<string, string>}
 */
const DIALOG_ACTIONS = {
  command: 'request',
  members: 'request',
  'edit-state': 'edit',
  'force-configuration': 'force',
  'node-config': 'override',
}

/** The rank of a command that gets a button only because a challenge allows it. */
const LAST_RANK = Number.MAX_SAFE_INTEGER

/** The most nodes that the simulator supports. It equals raft.MaxNodes. */
const MAX_NODES = 15

/**
 * Returns the kind of action that a command, or the first command of its submenu, performs.
 * @param {MenuCommand} command
 * @returns {string}
 */
function getVerb({ action, instead, dialog, submenu }) {
  if (submenu?.length) return getVerb(submenu[0])
  return dialog ? (DIALOG_ACTIONS[dialog] ?? dialog) : ((action ?? instead?.[0])?.do ?? '')
}

/**
 * Returns the key to look up in `branch.info.unsupported`, which lists the actions that the run's implementation lacks.
 * @param {MenuCommand} command
 * @returns {string}
 */
function getFeature(command) {
  const { action, dialog, submenu } = command
  if (submenu?.length) return submenu.map(getFeature).reduce((a, b) => (a === b ? a : ''))
  if (dialog === 'members' || /^(join|leave|learner|promote|demote) /.test(action?.command ?? '')) return 'membership'
  if (action?.do === 'heartbeat' && action.to) return 'heartbeat-to'
  return action?.freezeClock ? 'freeze' : getVerb(command)
}

/**
 * Returns the reason why a command is unavailable right now, or '' if it is available.
 * @param {App} app
 * @param {MenuCommand} command
 * @returns {string}
 */
export function getDisabledReason(app, command) {
  const { opens, submenu, disabledReason } = command
  const { store } = app
  if (opens) return '' // Opening a panel does not change the run.

  const unsupported = store.branch?.info.unsupported?.[getFeature(command)]
  if (unsupported) return unsupported
  if (disabledReason) return disabledReason
  if (!submenu) return store.disabledReason || getGoalRestriction(store, getVerb(command))

  // A user who cannot act may still open a submenu. Otherwise it is disabled only if all of its items are disabled.
  if (store.disabledReason) return ''
  const reasons = submenu.map(item => getDisabledReason(app, item))
  return reasons.every(Boolean) ? reasons[0] : ''
}

/**
 * Reports whether `command` is the first of `commands` that performs its kind of action.
 * @param {MenuCommand} command
 * @param {MenuCommand[]} commands
 */
const isFirstOfKind = (command, commands) => command === commands.find(other => getVerb(other) === getVerb(command))

/**
 * Splits the commands of a node, client or message into those shown as buttons and those in the "More actions" menu.
 * A challenge offers only the commands that it allows. A task offers only the commands that it allows and
 * that are possible now, with one button for each kind of action.
 * @param {App} app
 * @param {MenuCommand[]} commands
 * @param {number} [limit]  The maximum number of buttons outside a task.
 */
export function chooseButtons(app, commands, limit) {
  if (getTaskStatus(app.store)) {
    const possible = listTaskCommands(app, commands).filter(command => !getDisabledReason(app, command))
    const buttons = possible.filter(command => isFirstOfKind(command, possible))
    return { buttons, more: possible.filter(command => !buttons.includes(command)) }
  }

  const challenge = getChallengeStatus(app.store)
  if (!challenge?.start) return splitCommands(commands, limit)

  // Only a command with a rank can become a button.
  const allowed = listAllowedCommands(commands, challenge.allowed)
  const ranked = allowed.map(command => {
    const deservesButton = isFirstOfKind(command, allowed) && !getDisabledReason(app, command)
    return deservesButton ? { ...command, rank: command.rank ?? LAST_RANK } : command
  })
  const panelCommands = commands.filter(({ opens }) => opens)
  return splitCommands([...ranked, ...panelCommands], limit)
}

/**
 * Returns the commands that change the run, except those that a task or a challenge forbids.
 * @param {App} app
 * @param {MenuCommand[]} commands
 */
export function listOfferedActions(app, commands) {
  if (getTaskStatus(app.store)) return listTaskCommands(app, commands)
  const status = getChallengeStatus(app.store)
  if (!status?.start) return commands.filter(({ opens }) => !opens)
  return commands.filter(command => listAllowedCommands([command], status.allowed).length > 0)
}

/**
 * Returns the commands of the allowed kinds, including advanced ones.
 * @param {MenuCommand[]} commands
 * @param {Pick<Action, 'do'>[]} allowed
 */
function listAllowedCommands(commands, allowed) {
  return commands
    .flatMap(command =>
      command.submenu?.some(item => getVerb(item) !== getVerb(command)) ? command.submenu : [command],
    )
    .filter(command => allowed.some(entry => entry.do === getVerb(command)))
}

/**
 * Returns the commands that the open task allows.
 * @param {App} app
 * @param {MenuCommand[]} commands
 */
export function listTaskCommands({ store }, commands) {
  const task = getTaskStatus(store)?.task
  /** @param {MenuCommand} command */
  const blocksOtherwise = ({ action }) =>
    action?.do === 'isolate' && Boolean(action.keep) !== Boolean(task?.holdsMessages)
  return listAllowedCommands(commands, task?.allowed ?? []).filter(command => !blocksOtherwise(command))
}

/**
 * Returns a node's commands that exist only while a challenge or task allows them. Otherwise only
 * scripts use these actions.
 * @param {App} app
 * @param {State} state
 * @param {number} node
 * @returns {MenuCommand[]}
 */
export function listGoalOnlyCommands({ store }, state, node) {
  const { allowed = [] } = getTaskStatus(store) ?? getChallengeStatus(store) ?? {}
  const { up, role, outbox } = state.nodes[node]
  const leaderId = newestLeader(state)?.id
  const noLeaderReason = leaderId ? '' : 'there is no leader'

  /** @type {{label: string, action: Action, reason: string}[]} */
  const candidates = [
    {
      label: 'Start an election',
      action: { do: 'campaign', node },
      reason: role === LEADER ? 'a leader does not start elections' : '',
    },
    {
      label: 'Send its messages',
      action: { do: 'send', node },
      reason: outbox.length > 0 ? '' : 'its outbox is empty',
    },
    { label: 'Ask to join', action: { do: 'join', node, to: leaderId }, reason: noLeaderReason },
    { label: 'Ask to leave', action: { do: 'leave', node, to: leaderId }, reason: noLeaderReason },
  ]

  return candidates
    .filter(({ action }) => allowed.some(entry => entry.do === action.do))
    .map(({ label, action, reason }) => ({
      label,
      key: '',
      disabledReason: up ? reason : 'this node is down',
      action,
      rank: 1,
    }))
}

/**
 * Returns the number of nodes to which a cluster can grow.
 * @param {Record<string, number>} limits  The server's limits.
 */
export const getMaxNodes = limits => Math.min(MAX_NODES, limits.nodes || MAX_NODES)

/**
 * Returns the commands that change the cluster's membership.
 * @param {App} app
 * @returns {MenuCommand[]}
 */
export function getMembershipCommands({ store: { state, view } }) {
  return state ? membershipCommands(state, getMaxNodes(view.limits)) : []
}
