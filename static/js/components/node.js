// The node panel. It shows the selected node's state, log, state machine and pending messages at the cursor, and
// highlights the changes from the last step.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { loadComponent } from './lazy.js'
import { renderLogCells } from './log-cells.js'
import { renderNodeFields } from './node-fields.js'
import { linkGlossaryTerms } from './glossary-links.js'
import { renderPendingList } from './pending-list.js'
import { openNodeMenu } from './context-menus.js'
import { clientIds } from '../model/types.js'
import { nonVoterStatus } from '../model/membership.js'
import { nodeName, requestName } from '../model/names.js'
import { roleName, termColor, formatOverrides } from '../model/format.js'
import { listPendingMessages } from '../model/pending.js'

/** @typedef {import('../model/types.js').NodeState} NodeState */

class NodePanel extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'selection', 'config', 'access', 'connection', 'clock')

  /** The first log index to show, or 0 for the last page. */
  logFrom = 0

  render() {
    const { store } = this.app
    const { state, branch } = store
    if (!state || !branch) return []
    const { selection, cursor } = this.state
    const clients = clientIds(this.state.config.clients?.count ?? 1)
    const selectedId = selection?.kind === 'node' ? selection.id : 1
    const ids = state.nodes.slice(1).map(node => node.id)
    if (clients.includes(selectedId)) {
      void loadComponent('rp-client')
      const clientSelector = clients.length > 1 && this.#renderSelector(clients, selectedId, 'Client')
      return [this.#renderSelector(ids, selectedId), clientSelector, h('rp-client', { key: 'client' })]
    }
    const id = state.nodes[selectedId] ? selectedId : 1
    const node = state.nodes[id]
    const last = branch.landmarks.previousStepBoundary(cursor)
    const before = last > 0 ? (branch.journal.at(last).nodes[id] ?? node) : node
    const entryCount = node.log.lastIndex - node.log.snapshotIndex
    return [
      this.#renderSelector(ids, id),
      this.#renderHeader(node),
      node.own && h('p', { class: 'note small' }, `Custom settings: ${formatOverrides(node.own)}.`),
      node.linkOverrides.map(([to, settings]) =>
        h('p', { class: 'note small' }, `Link to ${nodeName(to)}: ${settings}.`),
      ),
      nonVoterStatus(branch.journal, state, node) === 'left the cluster' &&
        ((node.voters | node.oldVoters | node.learners) & (1 << id)) !== 0 &&
        h(
          'p',
          { class: 'note small' },
          'This node does not know that it was removed. Its own log still lists it as a member.',
        ),
      h('rp-quorum', { key: 'quorum' }),
      h('dl', { class: 'fields' }, renderNodeFields(this.app, node, before)),
      h('h3', null, `log, ${entryCount === 1 ? '1 entry' : `${entryCount} entries`}`),
      renderLogCells(this.app, state.nodes, node, this.logFrom, from => {
        this.logFrom = from
        this.refresh()
      }),
      h('h3', null, linkGlossaryTerms('state machine')),
      node.kv.length > 0
        ? h(
            'dl',
            { class: 'fields mono' },
            node.kv.map(([key, value]) => [h('dt', null, key), h('dd', null, value)]),
          )
        : h('p', { class: 'small muted' }, 'empty: no commands applied yet'),
      node.done.length > 0 && [
        h('h3', null, 'completed requests'),
        h(
          'dl',
          { class: 'fields mono' },
          node.done.map(([serial, result]) => [h('dt', null, requestName(serial)), h('dd', null, result)]),
        ),
      ],
      h('h3', null, `pending messages to ${nodeName(id)}`),
      renderPendingList(
        this.app,
        listPendingMessages(state).filter(packet => packet.m.o === id && !packet.outbox),
        'none',
      ),
      h('h3', null, `pending messages from ${nodeName(id)}`),
      renderPendingList(
        this.app,
        listPendingMessages(state).filter(packet => packet.m.f === id),
        'none',
      ),
    ]
  }

  /** @param {number[]} ids @param {number} id @param {string} [label] */
  #renderSelector(ids, id, label = 'Node') {
    return h(
      'div',
      { class: 'segmented-control nodes', role: 'group', 'aria-label': label, key: label },
      ids.map(option =>
        h(
          'button',
          {
            class: 'btn',
            'aria-pressed': String(option === id),
            onclick: () => this.app.select({ kind: 'node', id: option }),
          },
          nodeName(option),
        ),
      ),
    )
  }

  /** @param {NodeState} node */
  #renderHeader(node) {
    const name = nodeName(node.id)
    const { branch, state } = this.app.store
    const membershipStatus = branch && state && nonVoterStatus(branch.journal, state, node)
    return h(
      'div',
      { class: 'row panel-header' },
      h(
        'span',
        { class: 'chip term', style: { '--chip-color': `var(--term-${termColor(node.term)})` } },
        `term ${node.term}`,
      ),
      h(
        'strong',
        { class: 'grow' },
        node.up ? membershipStatus || roleName(node.role) : 'down',
        node.paused > 0 && ', paused',
      ),
      h(
        'button',
        {
          class: 'btn',
          'aria-haspopup': 'menu',
          onclick: (/** @type {MouseEvent} */ event) =>
            openNodeMenu(this.app, node.id, /** @type {HTMLElement} */ (event.currentTarget)),
        },
        'Actions…',
        h('span', { class: 'visually-hidden' }, ` for ${name}`),
      ),
    )
  }
}

defineComponent('rp-node', NodePanel)
