// Shows a node's row of the log table in the inspector, but only while the table itself is not on screen.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import '../cluster/log-grid.js'

class NodeLog extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'breakpoint', 'viewMode', 'comparedBranch')

  constructor() {
    super()
    this.addEventListener('rp-explain', event => {
      event.stopPropagation()
      this.app.explain(/** @type {CustomEvent} */ (event).detail.target)
    })
  }

  /** Waits for the rest of the screen, which may add or remove its log table in the same update. */
  refresh() {
    queueMicrotask(() => this.isConnected && super.refresh())
  }

  render() {
    const { branch, config, state } = this.app.store
    const id = Number(this.getAttribute('node'))
    const tables = [...document.querySelectorAll('rp-logs')]
    // Safari has no checkVisibility before version 17.4. An element that is not displayed has no boxes.
    const isOnScreen = tables.some(table => !this.contains(table) && table.getClientRects().length > 0)
    if (isOnScreen || !branch || !state?.nodes[id]) return []
    const model = { journal: branch.journal, cursor: state.seq, config, violations: branch.info.violations }
    return [h('rp-logs', { '.onlyNode': id, '.model': model })]
  }
}
defineComponent('rp-node-log', NodeLog)
