// The inspector. It shows the actions and the state of the selected node, client or message at the cursor, or
// the handler of the selected event.

import { h } from '../components/vdom.js'
import { renderActionBar } from '../actions/action-bar.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { getSubject } from '../actions/context-menus.js'
import { loadComponent } from '../components/lazy.js'
import { renderMessageDetails } from './message.js'
import { renderNodeDetails } from './node.js'
import { noWrapNames } from '../components/nowrap.js'
import { renderPanelHeading } from '../components/side-panel.js'
import { nodeName } from '../model/text/names.js'
import { isClient } from '../model/journal/types.js'

/** @import { Selection } from '../app/store.js' */
/** @import { NodeDetailsView } from './node.js' */

class Inspector extends Component {
  static watchedKeys = stateKeys(
    'cursor',
    'revision',
    'branch',
    'selection',
    'config',
    'access',
    'connection',
    'clock',
    'waitingInputs',
  )

  /** Called when the user presses the close button. */
  onClose = () => this.app.showPanel('cluster')

  /** @type {NodeDetailsView} */
  #nodeView = { expanded: false }
  /**
   * The subject that is shown.
   * @type {Selection}
   */
  #selection = { kind: 'node', id: 1 }

  render() {
    const selected = this.state.selection
    if (selected?.kind === 'event') {
      void loadComponent('rp-event-details')
      return [h('rp-event-details', { key: 'event' })]
    }

    // When the selection is cleared, the last subject stays on screen.
    if (selected) this.#selection = selected
    return this.#renderSubject()
  }

  /** Renders the heading, the actions and the details of the selected node, client or message. */
  #renderSubject() {
    const { kind, id } = this.#selection
    const subject = getSubject(this.app, this.#selection)
    const closer = { showPanel: () => this.onClose() } // The heading's close button calls showPanel.
    if (!subject) {
      const title = kind === 'node' ? nodeName(id) : 'Message'
      const text = kind === 'node' ? 'This node has not been added yet.' : 'This message has not been sent yet.'
      return [renderPanelHeading(closer, title), h('p', { class: 'muted' }, text)]
    }

    const { title, status, description } = subject
    const actionBar = renderActionBar(this.app, this.#selection, subject)
    if (kind !== 'message') {
      const heading = [noWrapNames(title), ' ', h('span', { class: 'inspector-status' }, status)]
      return [renderPanelHeading(closer, heading), actionBar, this.#renderNodeOrClient(id)]
    }

    const statusChip = h('span', { class: 'chip' }, status)
    return [
      renderPanelHeading(closer, [noWrapNames(title)]),
      h('p', { class: 'inspector-description small muted' }, statusChip, ' ', noWrapNames(description)),
      actionBar,
      this.#renderHandlerButton(id),
      renderMessageDetails(this.app, id),
    ]
  }

  /**
   * Renders the link from a delivered message to the event that handled it.
   * @param {number} id
   */
  #renderHandlerButton(id) {
    const lifecycle = this.app.store.branch?.journal.message(id)
    const isHandled = lifecycle?.outcome === 'handle' && lifecycle.endedSeq <= this.state.cursor
    if (!isHandled || !this.closest('#panel')) return null

    const { message, endedSeq } = lifecycle
    const receiver = isClient(message.to) ? 'the client' : nodeName(message.to)
    return h(
      'button',
      { class: 'link small inspector-handler', key: 'handler', onclick: () => this.app.inspectEvent(endedSeq) },
      noWrapNames(`Show how ${receiver} handled it`),
    )
  }

  /** @param {number} id */
  #renderNodeOrClient(id) {
    if (isClient(id)) {
      void loadComponent('rp-client')
      return h('rp-client', { key: 'client', class: 'inspector-section' })
    }
    return renderNodeDetails(this.app, id, this.#nodeView, change => {
      Object.assign(this.#nodeView, change)
      this.refresh()
    })
  }
}
defineComponent('rp-inspector', Inspector)
