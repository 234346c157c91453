// The playground's status of the invariants, and its buttons that act on the whole cluster.

import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { runCommand } from '../actions/context-menus.js'
import { icon } from '../components/icons.js'
import { openDialog } from '../components/lazy.js'
import { getDisabledReason, getMembershipCommands } from '../app/commands/command-availability.js'
import { findProblem } from '../app/diagnosis/finding.js'
import { sendToLeaderCommand } from '../app/commands/menu-commands.js'
import { listViolationsThrough } from '../app/diagnosis/violations.js'
import { isWaitingFor } from '../app/store.js'
import { toSentence } from '../model/text/format.js'
import { describeNetwork, listLinkOverrides } from '../model/text/network-text.js'
import { isForeignRun } from '../model/journal/reported-state.js'
import { pluralize } from '../model/text/names.js'

/** @import { App } from '../app/app.js' */
/** @import { MenuCommand } from '../app/commands/menu-commands.js' */
/** @import { IconName } from '../components/icons.js' */
/** @import { Child } from '../components/vdom.js' */

/**
 * Returns the label of what is wrong with the run up to the cursor and a function that shows it, or null if nothing is
 * wrong. Violated invariants take precedence over other problems.
 * @param {App} app
 */
function findViolationOrProblem(app) {
  const { branch, view } = app.store
  const violations = branch ? listViolationsThrough(branch, view.cursor) : []
  const invariant = violations[0]?.invariant
  if (!invariant) return findProblem(app)

  return {
    label: violations.length > 1 ? `${violations.length} invariants violated` : `${invariant} violated`,
    show: () => app.explainViolation(invariant),
  }
}

/**
 * Describes a run that has no violation up to the cursor, including its number of warnings.
 * @param {App['store']} store
 */
function describeHealthyRun({ branch, view }) {
  // What can be checked for another implementation depends on what its nodes report.
  const isPartlyChecked = branch && isForeignRun(branch.journal)
  const warnings = branch?.info.warnings?.filter(({ event }) => event <= view.cursor) ?? []
  if (warnings.length === 0) return isPartlyChecked ? 'No violation found' : 'Invariants hold'

  const verdict = isPartlyChecked ? 'No violation' : 'Invariants hold'
  return `${verdict}, ${pluralize(warnings.length, 'warning')}`
}

/**
 * Renders a button that opens the first violation up to the cursor or another problem, or else the model checker.
 * @param {App} app
 */
export function renderInvariantSummary(app) {
  const problem = findViolationOrProblem(app)
  if (problem) {
    return h(
      'button',
      { class: 'btn ghost invariant-summary violated', key: 'status', onclick: problem.show },
      icon('deviation'),
      h('span', null, problem.label),
    )
  }

  const content = [icon('shield'), h('span', null, describeHealthyRun(app.store))]
  // The model checker would give away the solution of a challenge.
  if (app.store.challenge) return h('p', { class: 'invariant-summary', key: 'status' }, content)

  return h(
    'button',
    {
      class: 'btn ghost invariant-summary',
      key: 'status',
      title: 'Open the model checker',
      onclick: () => app.showPanel('search'),
    },
    content,
  )
}

const openNetworkDialog = () => openDialog('rp-network-dialog')

/** @type {MenuCommand} */
const HEAL_COMMAND = { label: 'Heal', key: '', disabledReason: '', action: { do: 'heal', keep: true } }

/**
 * Renders the button that sends a suggested command to the leader.
 * @param {App} app
 */
export function renderSendButton(app) {
  const findSend = () => {
    const { state, branch } = app.store
    return state && branch && sendToLeaderCommand(state, branch.landmarks.suggestCommand(state.seq))
  }
  const { state, branch } = app.store
  const command = state && branch?.landmarks.suggestCommand(state.seq)
  return renderClusterCommand(app, 'send-button primary', 'arrowRight', findSend, ' ', h('samp', null, command))
}

/**
 * Renders Send, Partition or Heal, and "Add node". If any link is cut or customized, it adds a button that opens
 * the dialog for those links.
 * @param {App} app
 */
export function renderClusterActions(app) {
  const { state, branch } = app.store
  if (!state || !branch) return null

  const cutsText = describeNetwork(state) // It is empty if no link is cut.
  const overrideTexts = listLinkOverrides(state).map(({ text }) => text)
  const faults = [cutsText, ...overrideTexts].filter(Boolean)
  const findHeal = () => (app.store.state && describeNetwork(app.store.state) ? HEAL_COMMAND : undefined)
  const findAddNode = () => ({ ...getMembershipCommands(app)[0], label: 'Add node' })

  return h(
    'div',
    { class: 'cluster-actions', key: 'actions' },
    renderSendButton(app),
    cutsText ? renderClusterCommand(app, 'network-button', 'heal', findHeal) : renderPartitionButton(),
    renderClusterCommand(app, 'add-node-button', 'plus', findAddNode),
    faults.length > 0 && renderEditNetworkButton(faults, cutsText ? 'rp-network-dialog' : 'rp-links-dialog'),
  )
}

const renderPartitionButton = () =>
  h(
    'button',
    { class: 'btn network-button', key: 'network-button', onclick: openNetworkDialog },
    icon('network'),
    'Partition',
  )

/**
 * Renders the button that opens `dialog`, with a tooltip that lists the network's faults.
 * @param {string[]} faults
 * @param {'rp-network-dialog'|'rp-links-dialog'} dialog
 */
const renderEditNetworkButton = (faults, dialog) =>
  h(
    'button',
    {
      class: 'btn edit-network-button',
      key: 'edit-network',
      'aria-haspopup': 'dialog',
      title: faults.map(toSentence).join(' '),
      onclick: () => openDialog(dialog),
    },
    icon('network'),
    h('span', null, 'Edit network'),
  )

/**
 * Renders a button that runs a command with one click, or says why the command is unavailable.
 * @param {App} app
 * @param {string} classes  The classes of the button, which are also its key and the name of its input.
 * @param {IconName} iconName
 * @param {() => MenuCommand|undefined} findCommand  Returns the button's command in the current state, if it has one.
 * @param {...Child} details  The content after the label.
 */
function renderClusterCommand(app, classes, iconName, findCommand, ...details) {
  const command = findCommand()
  if (!command) return null
  const press = () => {
    const current = findCommand()
    if (current) runCommand(app, current, {})
  }

  const disabledReason = getDisabledReason(app, command)
  return h(
    'button',
    {
      class: `btn ${classes}`,
      key: classes,
      'aria-disabled': disabledReason ? 'true' : null,
      title: toSentence(disabledReason) || null,
      ...markWaiting(isWaitingFor(app.store.view, { name: classes })),
      onclick: () => app.enqueue(classes, press),
    },
    icon(iconName),
    command.label,
    details,
  )
}
