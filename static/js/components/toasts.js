// Shows toast messages, and a persistent notice when the connection is lost.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { icon } from './icons.js'
import { openDialog } from './lazy.js'
import { toSentence } from '../model/text/format.js'
import { site } from '../net/site.js'

class Toasts extends Component {
  static watchedKeys = stateKeys('toasts', 'connection', 'connectionError', 'limitNotice', 'page')

  connectedCallback() {
    this.setAttribute('role', 'alert')
    this.setAttribute('aria-atomic', 'false') // Otherwise each new toast repeats the earlier ones.
    super.connectedCallback()
  }

  refresh() {
    super.refresh()
    // A modal dialog is in the browser's top layer, so the toasts must become a popover to appear above it.
    const aboveDialog = this.childElementCount > 0 && document.querySelector('dialog:modal') !== null
    this.popover = null
    if (!aboveDialog) return
    this.popover = 'manual'
    this.showPopover()
  }

  render() {
    const { toasts, page } = this.state
    return [
      page === 'session' && [this.#renderReconnectingNotice(), this.#renderEndedNotice(), this.#renderLimitNotice()],
      // Only the newest toast is visible, because a stack of them would cover the run.
      toasts.map(({ id, text, tone }, i) =>
        i < toasts.length - 1
          ? h('div', { class: 'visually-hidden', key: id }, h('p', null, text))
          : h(
              'div',
              { class: `toast transient ${tone === 'warn' ? 'toast-warning' : ''}`, key: id },
              h('p', { class: 'grow' }, text),
              h(
                'button',
                { class: 'btn ghost icon', 'aria-label': 'Dismiss', onclick: () => this.app.store.set({ toasts: [] }) },
                icon('close'),
              ),
            ),
      ),
    ]
  }

  #renderReconnectingNotice() {
    const { connection, connectionError } = this.state
    if (connection !== 'reconnecting') return null
    if (site.static && !connectionError) return null // A static site has its own notice about a crash of the worker.
    return h(
      'div',
      { class: 'toast', key: 'lost' },
      h('p', { class: 'grow' }, toSentence(connectionError || 'the connection was lost'), ' Reconnecting…'),
      h('button', { class: 'btn', onclick: () => this.app.reconnect() }, 'Retry now'),
    )
  }

  #renderEndedNotice() {
    const { connection, connectionError } = this.state
    if (connection !== 'ended' || !this.app.store.branch) return null
    return h(
      'div',
      { class: 'toast', key: 'ended' },
      h('p', { class: 'grow' }, toSentence(connectionError)),
      h('button', { class: 'btn', onclick: () => location.reload() }, 'Try again'),
      h('button', { class: 'btn primary', onclick: () => openDialog('rp-new-cluster-dialog') }, 'New cluster…'),
    )
  }

  #renderLimitNotice() {
    const { limitNotice } = this.state
    if (!limitNotice) return null
    return h(
      'div',
      { class: 'toast', key: 'limit' },
      h('p', { class: 'grow' }, toSentence(limitNotice), ' This run is paused and stays saved.'),
      h('button', { class: 'btn primary', onclick: () => void this.app.continueInNewRun() }, 'Continue in a new run'),
      h(
        'button',
        { class: 'btn ghost icon', 'aria-label': 'Dismiss', onclick: () => this.app.store.set({ limitNotice: '' }) },
        icon('close'),
      ),
    )
  }
}
defineComponent('rp-toasts', Toasts)
