// The top bar, with the page title, the branch menu, and the commands that apply to the whole run.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { icon } from './icons.js'
import { openDialog } from './lazy.js'
import { toSentence } from '../model/format.js'
import { openBranchMenu, openExportMenu, openMoreMenu, openThemeMenu } from './topbar-menus.js'
import { renderBrand } from './site-header.js'
import { networkLabel, describeNetwork, linkOverridesLabel } from '../model/network-text.js'

/** @typedef {typeof openMoreMenu} OpenMenu  A function that opens one of the top bar's menus. */

class Topbar extends Component {
  static watchedKeys = stateKeys(
    'page',
    'scenario',
    'branches',
    'branch',
    'revision',
    'cursor',
    'breakpoint',
    'theme',
    'access',
    'viewers',
    'connection',
    'viewKey',
    'key',
    'comparedBranch',
    'viewMode',
  )

  render() {
    const { page, breakpoint, viewers, access } = this.state
    const phone = breakpoint === 'phone'
    const live = page === 'session' && Boolean(this.app.store.branch)
    return [
      renderBrand(),
      !phone && h('p', { class: 'run-title' }, this.state.scenario?.title ?? 'Playground'),
      access === 'watch' && live && h('span', { class: 'chip', title: this.app.store.disabledReason }, 'read-only'),
      viewers > 1 && live && !phone && h('span', { class: 'chip' }, `${viewers} viewers`),
      h('span', { class: 'grow' }),
      live && this.#renderBranchButton(breakpoint),
      live && !phone && this.#renderNetworkButton(),
      h('button', { class: 'btn ghost', onclick: () => this.app.showPanel('settings') }, icon('settings'), 'Settings'),
      live && !phone && this.#renderMenuButton('Export', openExportMenu),
      live && this.#renderShareButton(),
      !phone &&
        h(
          'button',
          {
            key: 'theme',
            class: 'btn icon ghost',
            'aria-label': `Theme: ${this.state.theme}`,
            'aria-haspopup': 'menu',
            title: 'Theme',
            onclick: (/** @type {any} */ event) => openThemeMenu(this.app, event.currentTarget),
          },
          icon('theme'),
        ),
      phone
        ? this.#renderMenuButton('More', openMoreMenu, '☰')
        : h(
            'button',
            {
              key: 'help',
              class: 'btn icon ghost',
              'aria-label': 'Help and shortcuts',
              title: 'Help and shortcuts (?)',
              onclick: () => openDialog('rp-help-dialog'),
            },
            '?',
          ),
    ]
  }

  /** @param {string} label @param {OpenMenu} open @param {string} [symbol] */
  #renderMenuButton(label, open, symbol) {
    return h(
      'button',
      {
        class: 'btn',
        'aria-haspopup': 'menu',
        'aria-label': symbol ? label : null,
        onclick: (/** @type {any} */ event) => open(this.app, event.currentTarget),
      },
      symbol ?? label,
      !symbol && icon('down'),
    )
  }

  /** @param {import('../app/store.js').Breakpoint} breakpoint */
  #renderBranchButton(breakpoint) {
    const { branches, branch } = this.state
    const list = branches?.list() ?? []
    const name = branches?.get(branch)?.info.name ?? ''
    return h(
      'button',
      {
        class: 'btn ghost branch-button',
        'aria-haspopup': 'menu',
        onclick: (/** @type {any} */ event) => openBranchMenu(this.app, event.currentTarget),
      },
      !/^branch /i.test(name) && h('span', { class: breakpoint === 'wide' ? 'muted' : 'visually-hidden' }, 'branch '),
      h('strong', { class: 'branch-name' }, name),
      h('span', { class: 'visually-hidden' }, `, ${list.length} total`),
      icon('down'),
    )
  }

  #renderNetworkButton() {
    const { state } = this.app.store
    const summary = state ? describeNetwork(state) || linkOverridesLabel(state) : ''
    const wide = this.state.breakpoint === 'wide'
    const label = (state && wide && networkLabel(state)) || summary
    return h(
      'button',
      {
        class: `btn ${summary ? 'warn' : ''}`,
        'aria-label': `Network: ${label || 'all links are up'}`, // The label includes the visible text so that voice control users can say it.
        title: summary ? toSentence(summary) : 'All links are up',
        onclick: () => openDialog('rp-network-dialog'),
      },
      icon('network'),
      wide && h('span', { class: 'network-label' }, label || 'Network'),
    )
  }

  #renderShareButton() {
    const reason = this.state.viewKey ? '' : 'The session is not connected yet'
    return h(
      'button',
      {
        class: 'btn primary',
        'aria-disabled': reason ? 'true' : null,
        title: reason || 'Copy a link to this run',
        onclick: () => (reason ? this.app.showToast(reason, 'warn') : openDialog('rp-share-dialog')),
      },
      'Share',
    )
  }
}
defineComponent('rp-topbar', Topbar)
