// The branch and theme menus, which open from the playground's top bar and the class bar.

import { openMenu } from '../components/menu.js'
import { openDialog } from '../components/lazy.js'
import { setTheme } from '../app/settings/prefs.js'
import { describeMoment } from '../model/captions/captions.js'
import { listComparableBranches } from '../app/teaching/script-branches.js'

/** @import { App } from '../app/app.js' */
/** @import { MenuItem } from '../components/menu.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { BranchInfo } from '../net/wire.js' */

/**
 * Returns the description of a branch in the branch menu.
 * @param {BranchInfo} info
 * @param {Journal} journal
 * @param {string} [parent] The name of the parent branch.
 */
function describeBranch({ parent: id, forkPoint: at, script, divergence, stopReason }, journal, parent = '') {
  let note = `${journal.length} events`
  if (id) note += `, forked from ${parent} ${describeMoment(journal, at ?? 0)}`
  if (script) note += ', scripted'
  if (stopReason) note += ', stopped at an action that could not be applied'
  if (divergence) note += ', ≠ differs from the original'
  return note
}

/**
 * Opens the menu for switching, renaming, replaying and comparing branches.
 * @param {App} app
 * @param {HTMLElement} opener
 */
export function openBranchMenu(app, opener) {
  openMenu({ title: 'Branches', opener, items: () => listBranchItems(app) })
}

/**
 * Lists a menu item for each branch, followed by the commands that act on the current one.
 * @param {App} app
 * @returns {MenuItem[]}
 */
function listBranchItems(app) {
  const { branches, branch } = app.store.view
  /** @type {MenuItem[]} */
  const items = (branches?.list() ?? []).map(({ info, journal }) => ({
    label: info.name,
    checked: info.id === branch,
    note: describeBranch(info, journal, branches?.get(info.parent)?.info.name),
    run: () => app.switchBranch(info.id),
  }))

  items.push({
    label: 'Rename this branch…',
    separatorBefore: true,
    disabledReason: app.store.sessionDisabledReason,
    run: () => openDialog('rp-rename-dialog', { branch }),
  })
  items.push({
    label: 'Replay with other rules…',
    note: 'runs the same actions and compares the results',
    disabledReason: app.store.sessionDisabledReason,
    run: () => openDialog('rp-settings', { restoreSafetyRules: true }),
  })
  items.push(buildCompareItem(app))
  return items
}

/**
 * Returns the menu item that opens a comparison, or closes the open one.
 * @param {App} app
 * @returns {MenuItem}
 */
function buildCompareItem(app) {
  if (app.store.view.comparedBranch) return { label: 'Close the comparison', run: () => app.comparison.close() }

  const others = listComparableBranches(app.store.view)
  if (others.length === 1) {
    return { label: `Compare with ${others[0].info.name}`, run: () => app.comparison.open(others[0].info.id) }
  }

  const disabledReason =
    others.length === 0 ? 'There is only one branch. Step back and take an action to create another.' : ''
  return { label: 'Compare side by side…', disabledReason, run: () => openDialog('rp-compare-dialog') }
}

/**
 * @param {App} app
 * @param {HTMLElement} opener
 */
export function openThemeMenu(app, opener) {
  const names = { auto: 'System default', light: 'Light', dark: 'Dark' }
  const items = Object.entries(names).map(([theme, label]) => ({
    label,
    checked: theme === app.store.view.theme,
    run: () => setTheme(app.store, /** @type {'auto'|'light'|'dark'} */ (theme)),
  }))
  openMenu({ title: 'Theme', opener, items })
}
