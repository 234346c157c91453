// Performs the actions of a lesson's task as a student does, with the mouse or by touch.

import { CLIENT } from '../../static/js/model/journal/types.js'

/** @import { Locator } from 'playwright-core' */
/** @import { Action } from '../../static/js/model/journal/types.js' */
/** @import { AppPage } from './app-page.js' */

/** The labels of the commands that differ from their action's name. @type {Record<string, string>} */
const LABELS = {
  timeout: 'Time out',
  campaign: 'Start an election',
  heartbeat: 'Send heartbeat',
  request: 'Send a command…',
  compact: 'Take a snapshot',
  flush: 'Flush to disk',
  rejoin: 'Reconnect',
  stepdown: 'Step down',
  wipe: 'Wipe disk',
  send: 'Send its messages',
  transfer: 'Transfer leadership to',
  reorder: 'Move behind next message',
  run: 'Deliver all',
}

/**
 * @param {AppPage} app
 * @param {Action} action
 * @param {{touch: boolean, clickDelivers: boolean}} input  `clickDelivers` says that the task has no other action on messages.
 */
export async function performByPointer(app, action, { touch, clickDelivers }) {
  const { page, popover, dialog } = app
  const { do: verb, node = 0, to, message, keep } = action
  /** @param {Locator} target */
  const press = target => (touch ? target.tap() : target.click())
  /** @param {Locator} parent @param {string} name */
  const pressButton = (parent, name) => press(parent.getByRole('button', { name, exact: true }))
  /** @param {...string} path */
  const chooseMore = async (...path) => {
    await pressButton(popover, 'More actions')
    for (const name of path) await press(app.menuItem(name))
  }
  const label = LABELS[verb] ?? verb[0].toUpperCase() + verb.slice(1)

  if (message) {
    const target = page.locator(
      `.player-view :is([data-pending-message="${message}"], [data-merged-messages~="${message}"])`,
    )
    const isMerged = (await target.getAttribute('data-merged-messages')) !== null
    await press(target)
    if (isMerged) await press(popover.locator(`input[value="${message}"]`))
    if (isMerged || touch || !clickDelivers) await pressButton(popover, label)
  } else if (verb === 'retry' || verb === 'abandon') {
    await press(app.nodeButton(action.client ?? CLIENT))
    await pressButton(popover, label)
    if (node) await press(app.menuItem(`to N-${node}`))
  } else if (node) {
    await press(app.nodeButton(node))
    if (verb === 'heartbeat' && to) await chooseMore('Send heartbeat to', `N-${to}`)
    else if (verb === 'isolate' && !keep) await pressButton(popover, `${label} and drop messages`)
    else if (verb === 'isolate') await pressButton(popover, `${label} and hold`)
    else if (verb === 'rejoin' && !keep) await chooseMore(`${label} and drop messages`)
    else await pressButton(popover, label)
    if (verb === 'transfer') await press(app.menuItem(`N-${to}`))
    if (verb !== 'request') return
    await pressButton(dialog, action.command ?? '')
    await pressButton(dialog, 'Send')
  } else {
    await pressButton(page.getByRole('region', { name: 'Task' }), label)
    if (!action.groups) return
    const { groups } = action
    await dialog.waitFor()
    for (let id = 1, count = await dialog.getByRole('radio', { name: 'in group A' }).count(); id <= count; id++) {
      const group = groups.findIndex(members => members.includes(id))
      const radio = dialog.getByLabel(`N-${id} in group ${'ABC'[group < 0 ? groups.length : group]}`)
      if (!(await radio.isChecked())) await press(radio)
    }
    await pressButton(dialog, 'Partition')
  }
}
