// The dialog for forcing a new configuration on the surviving nodes, outside the protocol.

import { h } from '../components/vdom.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { toNodeSet } from '../model/quorum/membership.js'
import { nodeIdsInSet, nodeName } from '../model/text/names.js'

class ForceConfigurationDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch')

  /** The nodes that the user selected as survivors, as a bitset. */
  survivors = 0

  connectedCallback() {
    this.survivors = toNodeSet(this.#nodes.filter(node => node.up))
    super.connectedCallback()
  }

  get #nodes() {
    return this.app.store.state?.nodes.slice(1) ?? []
  }

  get heading() {
    return 'Force a new configuration'
  }

  get submitLabel() {
    return 'Force configuration'
  }

  get disabledReason() {
    return this.survivors ? '' : 'Select at least one node'
  }

  renderBody() {
    const choices = this.#nodes.map(({ id, up }) => {
      const isSurvivor = Boolean(this.survivors & (1 << id))
      const checkbox = h('input', {
        type: 'checkbox',
        autofocus: id === 1,
        '.checked': isSurvivor,
        onchange: () => this.#toggle(id),
      })
      return h('label', null, checkbox, up ? nodeName(id) : `${nodeName(id)} (down)`)
    })

    return [
      h(
        'p',
        { class: 'small muted' },
        'The selected nodes become the only voters, without the agreement of a majority. This is a last resort outside the protocol. Committed entries that they lack are lost, and the other nodes can still elect their own leader.',
      ),
      h('div', { class: 'node-choices' }, choices),
    ]
  }

  /** @param {number} id */
  #toggle(id) {
    this.survivors ^= 1 << id
    this.refresh()
  }

  submit() {
    return this.app.act({ do: 'force', nodes: nodeIdsInSet(this.survivors) }).then(done => done !== null)
  }
}

defineComponent('rp-force-configuration-dialog', ForceConfigurationDialog)
