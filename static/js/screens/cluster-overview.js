// The playground's status of the invariants, and its buttons that act on the whole cluster.

import { h } from '../components/vdom.js'
import { runCommand } from '../actions/context-menus.js'
import { icon } from '../components/icons.js'
import { openDialog } from '../components/lazy.js'
import { getDisabledReason, getMembershipCommands } from '../app/commands/command-availability.js'
import { findProblem } from '../app/diagnosis/finding.js'
import { sendToLeaderCommand } from '../app/commands/menu-commands.js'
import { listViolationsThrough } from '../app/diagnosis/violations.js'
import { toSentence } from '../model/text/format.js'
import { describeNetwork, listLinkOverrides } from '../model/text/network-text.js'
import { isForeignRun } from '../model/journal/reported-state.js'
import { pluralize } from '../model/text/names.js'

/** @import { App } from '../app/app.js' */
/** @import { MenuCommand } from '../app/commands/menu-commands.js' */
/** @import { IconName } from '../components/icons.js' */
/** @import { Child } from '../components/vdom.js' */

/**
 * Renders a button that opens the first violation up to the cursor or another problem, or else the model checker.
 * @param {App} app
 */
export function renderInvariantSummary(app) {
  const { branch, view } = app.store
  const violations = branch ? listViolationsThrough(branch, view.cursor) : []
  const warnings = branch?.info.warnings?.filter(({ event }) => event <= view.cursor) ?? []
  const invariant = violations[0]?.invariant
  const problem = invariant
    ? {
        label: violations.length > 1 ? `${violations.length} invariants violated` : `${invariant} violated`,
        show: () => app.explainViolation(invariant),
      }
    : findProblem(app)
  if (problem) {
    return h(
      'button',
      { class: 'btn ghost invariant-summary violated', key: 'status', onclick: problem.show },
      icon('deviation'),
      h('span', null, problem.label),
    )
  }
  // What can be checked for another implementation depends on what its nodes report.
  const isPartial = Boolean(branch && isForeignRun(branch.journal))
  const content = [
    icon('shield'),
    h(
      'span',
      null,
      warnings.length > 0
        ? `${isPartial ? 'No violation' : 'Invariants hold'}, ${pluralize(warnings.length, 'warning')}`
        : isPartial
          ? 'No violation found'
          : 'Invariants hold',
    ),
  ]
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
  const { state, branch } = app.store
  if (!state || !branch) return null
  const command = branch.landmarks.suggestCommand(state.seq)
  const send = sendToLeaderCommand(state, command)
  return renderClusterCommand(app, 'send-button primary', 'arrowRight', send, ' ', h('samp', null, command))
}

/**
 * Renders Send, Partition or Heal, and "Add node". If any link is cut or customized, it adds a button that opens
 * the dialog for those links.
 * @param {App} app
 */
export function renderClusterActions(app) {
  const { state, branch } = app.store
  if (!state || !branch) return null
  const cuts = describeNetwork(state)
  const faults = [cuts, ...listLinkOverrides(state).map(({ text }) => text)].filter(Boolean)
  const [addNode] = getMembershipCommands(app)
  return h(
    'div',
    { class: 'cluster-actions', key: 'actions' },
    renderSendButton(app),
    cuts
      ? renderClusterCommand(app, 'network-button', 'heal', HEAL_COMMAND)
      : h(
          'button',
          { class: 'btn network-button', key: 'network-button', onclick: openNetworkDialog },
          icon('network'),
          'Partition',
        ),
    renderClusterCommand(app, 'add-node-button', 'plus', { ...addNode, label: 'Add node' }),
    faults.length > 0 &&
      h(
        'button',
        {
          class: 'btn edit-network-button',
          key: 'edit-network',
          'aria-haspopup': 'dialog',
          title: faults.map(toSentence).join(' '),
          onclick: () => openDialog(cuts ? 'rp-network-dialog' : 'rp-links-dialog'),
        },
        icon('network'),
        h('span', null, 'Edit network'),
      ),
  )
}

/**
 * Renders a button that runs a command with one click, or says why the command is unavailable.
 * @param {App} app
 * @param {string} classes  The classes of the button, which are also its key.
 * @param {IconName} iconName
 * @param {MenuCommand} command
 * @param {...Child} details  The content after the label.
 */
function renderClusterCommand(app, classes, iconName, command, ...details) {
  const disabledReason = getDisabledReason(app, command)
  return h(
    'button',
    {
      class: `btn ${classes}`,
      key: classes,
      'aria-disabled': disabledReason ? 'true' : null,
      title: toSentence(disabledReason) || null,
      onclick: () => runCommand(app, command, {}),
    },
    icon(iconName),
    command.label,
    details,
  )
}
