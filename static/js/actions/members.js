// The dialog for requesting a membership change from the leader.

import { h } from '../components/vdom.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { getVoterSets, newestLeader } from '../model/quorum/membership.js'
import { nodeName, nodeIdsInSet } from '../model/text/names.js'
import { getMaxNodes } from '../app/commands/command-availability.js'

class MembersDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch')

  /**
   * The node IDs that the user selected for the new configuration.
   * @type {number[]}
   */
  selected = []

  connectedCallback() {
    this.selected = this.#members
    super.connectedCallback()
  }

  /** The leader that receives the request. */
  get #leader() {
    const { state } = this.app.store
    return state && newestLeader(state)
  }

  /** The node IDs in the leader's latest configuration. */
  get #members() {
    return this.#leader ? nodeIdsInSet(getVoterSets(this.#leader).at(-1) ?? 0) : []
  }

  get heading() {
    return 'Change members'
  }

  get submitLabel() {
    return this.#leader ? `Send to ${nodeName(this.#leader.id)}` : 'Send'
  }

  get disabledReason() {
    if (!this.#leader) return 'A membership change needs a leader'
    if (this.selected.length === 0) return 'Select at least one node'
    return this.selected.join() === this.#members.join() ? 'No changes yet' : ''
  }

  renderBody() {
    const usesJointConsensus = this.app.store.config.rules?.jointConsensus !== false
    const help = usesJointConsensus
      ? 'You can add and remove several nodes at once. Until the change commits, decisions need a majority of both the old and the new configuration (§6).'
      : 'Joint consensus is off, so you can add or remove only one node at a time (dissertation §4.1).'

    // Node IDs start at 1 and index `nodes`, so its length is the ID that a new node would get.
    const newId = this.app.store.state?.nodes.length ?? 1
    const lastId = Math.min(newId, getMaxNodes(this.state.limits))
    const ids = Array.from({ length: lastId }, (_, i) => i + 1)
    const choices = ids.map(id => this.#renderChoice(id, id === newId))

    return [h('p', { class: 'small muted' }, help), h('div', { class: 'node-choices' }, choices)]
  }

  /**
   * Renders the checkbox that includes a node in the new configuration.
   * @param {number} id
   * @param {boolean} isNew  Whether the node does not exist yet.
   */
  #renderChoice(id, isNew) {
    const learnerIds = nodeIdsInSet(this.#leader?.learners ?? 0)
    let label = nodeName(id)
    if (isNew) label += ' (new)'
    else if (learnerIds.includes(id)) label += ' (learner)'

    const checkbox = h('input', {
      type: 'checkbox',
      autofocus: id === 1,
      '.checked': this.selected.includes(id),
      onchange: () => this.#toggle(id),
    })
    return h('label', null, checkbox, label)
  }

  /** @param {number} id */
  #toggle(id) {
    const others = this.selected.filter(other => other !== id)
    this.selected = others.length < this.selected.length ? others : [...others, id].sort((a, b) => a - b)
    this.refresh()
  }

  submit() {
    const command = `members ${this.selected.map(nodeName).join(' ')}`
    return this.app.act({ do: 'request', node: this.#leader?.id, command }).then(done => done !== null)
  }
}

defineComponent('rp-members-dialog', MembersDialog)
