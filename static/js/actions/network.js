// Dialogs for network faults: partitioning the cluster, and cutting or slowing individual links.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { openDialog } from '../components/lazy.js'
import { getGoalRestriction, getTaskStatus } from '../app/teaching/goal-status.js'
import { linkStatus } from '../model/journal/state.js'
import { partitionGroups, describeNetwork, listLinkOverrides } from '../model/text/network-text.js'
import { dropsByDefault } from '../app/commands/menu-commands.js'
import { CUT, HOLDING } from '../model/journal/types.js'
import { nodeName } from '../model/text/names.js'
import { capitalize, toSentence } from '../model/text/format.js'
import { percentInput } from '../settings/percent.js'

/** @import { Store } from '../app/store.js' */
/** @import { Action, State } from '../model/journal/types.js' */

/**
 * Converts group assignments to one list of node IDs per non-empty group.
 * @param {number[]} groups  the group number (1 to 3) of each node, in node order
 * @returns {number[][]}
 */
function listGroupMembers(groups) {
  return [1, 2, 3]
    .map(group => groups.flatMap((assigned, i) => (assigned === group ? i + 1 : [])))
    .filter(members => members.length > 0)
}

/**
 * Returns the initial group number of each node. It reflects the current partition if that has two or three groups,
 * and otherwise splits the cluster in half. In a task, where choosing the split is the exercise, it suggests none.
 * @param {Store} store
 * @returns {number[]}
 */
function initialGroups(store) {
  const { state } = store
  if (!state) return []
  const groups = partitionGroups(state)
  const isPartitioned = groups.length === 2 || groups.length === 3
  const nodes = state.nodes.slice(1)
  if (isPartitioned) return nodes.map(({ id }) => 1 + groups.findIndex(group => group.includes(id)))
  const firstGroupSize = getTaskStatus(store) ? nodes.length : nodes.length / 2
  return nodes.map((_, i) => (i < firstGroupSize ? 1 : 2))
}

/**
 * Reports whether a dialog starts out dropping blocked messages.
 * @param {Store} store
 */
function dropsInitially(store) {
  const task = getTaskStatus(store)?.task
  return task ? !task.holdsMessages : dropsByDefault(store.state)
}

/**
 * Renders the checkbox that chooses whether blocked messages are dropped instead of held.
 * @param {Dialog & {drop: boolean}} dialog
 */
const renderDropChoice = dialog =>
  h(
    'label',
    { class: 'check' },
    h('input', { type: 'checkbox', '.checked': dialog.drop, onchange: dialog.bindField('drop') }),
    'Drop blocked messages instead of holding them',
  )

/** The names of the groups that a node can be assigned to. */
const GROUP_NAMES = ['A', 'B', 'C']

/** NetworkDialog partitions the network into two or three groups, and heals it. */
class NetworkDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'connection')
  drop = dropsInitially(this.app.store)
  /**
   * The group number (1 to 3) that is chosen for each node, in node order.
   * @type {number[]}
   */
  choices = initialGroups(this.app.store)

  /**
   * The group number of each node that exists now. A node that joined after the dialog opened is in the first group.
   */
  get #groups() {
    return this.app.store.state?.nodes.slice(1).map((_, i) => this.choices[i] ?? 1) ?? []
  }

  get heading() {
    return 'Partition the network'
  }

  get submitLabel() {
    return 'Partition'
  }

  get sizeCssClass() {
    return this.#groups.length > 6 ? 'large' : ''
  }

  get disabledReason() {
    const { store } = this.app
    if (this.#groups.length < 2) return 'A partition needs two nodes'
    if (new Set(this.#groups).size < 2) return 'Move a node to another group'
    return store.disabledReason || capitalize(getGoalRestriction(store, 'partition'))
  }

  renderBody() {
    const { state } = this.app.store
    const faults = state && describeNetwork(state)
    const isTask = Boolean(getTaskStatus(this.app.store))
    const openLinks = () => {
      this.close()
      void openDialog('rp-links-dialog')
    }
    return [
      faults && !isTask && this.#renderHealing(faults),
      h('p', { class: 'small muted', key: 'help' }, 'Nodes can reach only the nodes in their own group.'),
      h(
        'div',
        { class: 'partition-groups', key: 'groups' },
        GROUP_NAMES.map((name, i) => this.#renderGroup(name, i + 1)),
      ),
      isTask
        ? h(
            'p',
            { class: 'small muted' },
            `Messages between groups are ${this.drop ? 'lost' : 'held until the network heals'}.`,
          )
        : [
            renderDropChoice(this),
            h('button', { class: 'link small', onclick: openLinks }, 'Cut or slow down individual links…'),
          ],
    ]
  }

  /** @param {string} faults */
  #renderHealing(faults) {
    /** @param {Action} action */
    const heal = action => async () => {
      if (await this.app.act(action)) this.close()
    }
    return h(
      'div',
      { class: 'network-faults', key: 'faults' },
      h('p', null, toSentence(faults)),
      h(
        'div',
        { class: 'row' },
        h('button', { class: 'btn primary', autofocus: true, onclick: heal({ do: 'heal', keep: true }) }, 'Heal'),
        h('button', { class: 'btn', onclick: heal({ do: 'heal' }) }, 'Heal and drop held messages'),
      ),
    )
  }

  /**
   * @param {string} name
   * @param {number} group
   */
  #renderGroup(name, group) {
    return [
      h('span', { class: 'small muted' }, `Group ${name}`),
      h(
        'div',
        { class: 'node-choices' },
        this.#groups.map((assigned, i) =>
          h(
            'label',
            null,
            h('input', {
              type: 'radio',
              name: `node-${i + 1}`,
              'aria-label': `${nodeName(i + 1)} in group ${name}`,
              autofocus: i === 0 && assigned === group,
              '.checked': assigned === group,
              onchange: () => {
                this.choices[i] = group
                this.refresh()
              },
            }),
            nodeName(i + 1),
          ),
        ),
      ),
    ]
  }

  submit() {
    return this.app
      .act({ do: 'partition', groups: listGroupMembers(this.#groups), ...(this.drop ? {} : { keep: true }) })
      .then(done => done !== null)
  }
}
defineComponent('rp-network-dialog', NetworkDialog)

const LINK_LABELS = { open: 'up', holding: 'held', cut: 'cut' }

/** LinksDialog cuts and restores single links, and overrides their latency and loss. */
class LinksDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch')
  drop = dropsInitially(this.app.store)
  /** The link whose settings the form changes. */
  from = 1
  to = 2
  /** The form's latency in milliseconds and loss in percent. NaN means that the field is empty. */
  minLatency = NaN
  maxLatency = NaN
  loss = NaN

  get heading() {
    return 'Individual links'
  }

  get sizeCssClass() {
    return 'large'
  }

  renderBody() {
    const { state } = this.app.store
    if (!state) return []
    const faults = describeNetwork(state)
    const blockedReason = this.app.store.disabledReason
    /**
     * @param {string} label
     * @param {Action} action
     * @param {string} [disabledReason]
     */
    const button = (label, action, disabledReason = blockedReason) =>
      h(
        'button',
        {
          class: 'btn',
          'aria-disabled': disabledReason ? 'true' : null,
          title: disabledReason || null,
          onclick: () => (disabledReason ? this.app.showToast(disabledReason, 'warn') : void this.app.act(action)),
        },
        label,
      )
    return [
      h('p', { role: 'status' }, faults ? toSentence(faults) : 'All links are up.'),
      h('p', { class: 'small muted' }, 'Click a link to cut or restore it in one direction.'),
      h(
        'div',
        { class: 'table-scroll', tabindex: '0', role: 'region', 'aria-label': 'Links' },
        this.#renderLinkMatrix(state, blockedReason),
      ),
      renderDropChoice(this),
      h('h3', null, 'Latency and loss of one link'),
      listLinkOverrides(state).map(({ from, to, text }) =>
        h(
          'div',
          { class: 'row', key: `${from}-${to}`, role: 'group', 'aria-label': text },
          h('span', { class: 'grow' }, text),
          button('Restore defaults', { do: 'network', node: from, to, network: {} }),
        ),
      ),
      this.#renderLinkFields(state),
      h(
        'div',
        { class: 'row' },
        button(
          'Apply to link',
          { do: 'network', node: this.from, to: this.to, network: this.#link },
          blockedReason || this.#linkProblem,
        ),
        h(
          'span',
          { class: 'small muted' },
          'Empty fields use the network’s settings. Latency matters when messages are delivered by arrival time.',
        ),
      ),
    ]
  }

  /** The overrides that the form describes. A single latency bound stands for a fixed latency. */
  get #link() {
    const bounds = [this.minLatency, this.maxLatency].filter(ms => !Number.isNaN(ms))
    return {
      ...(bounds.length > 0 ? { latency: [bounds[0], bounds.at(-1)] } : {}),
      ...(Number.isNaN(this.loss) ? {} : { lossPercent: this.loss }),
    }
  }

  /** The reason why the link form cannot be applied, or '' if it is complete. */
  get #linkProblem() {
    if (this.from === this.to) return 'choose two different nodes'
    return Object.keys(this.#link).length > 0 ? '' : 'enter a latency or a loss rate'
  }

  /** @param {State} state */
  #renderLinkFields(state) {
    /**
     * @param {string} label
     * @param {'from'|'to'} field
     */
    const nodeField = (label, field) =>
      labeledField(
        label,
        h(
          'select',
          {
            '.value': String(this[field]),
            onchange: (/** @type {any} */ event) => {
              this[field] = Number(event.currentTarget.value)
              this.refresh()
            },
          },
          state.nodes.slice(1).map(({ id }) => h('option', { value: String(id) }, nodeName(id))),
        ),
      )
    /**
     * @param {string} label
     * @param {'minLatency'|'maxLatency'} field
     */
    const latencyField = (label, field) =>
      labeledField(label, h('input', { type: 'number', min: 0, max: 60000, oninput: this.bindField(field) }))
    return h(
      'div',
      { class: 'grid' },
      nodeField('From', 'from'),
      nodeField('To', 'to'),
      latencyField('Min latency (ms)', 'minLatency'),
      latencyField('Max latency (ms)', 'maxLatency'),
      labeledField(
        'Loss (%)',
        percentInput(this.loss, { min: 0, max: 100, scale: 100 }, loss => {
          this.loss = loss
          this.refresh()
        }),
      ),
    )
  }

  /**
   * @param {State} state
   * @param {string} blockedReason
   */
  #renderLinkMatrix(state, blockedReason) {
    const ids = state.nodes.slice(1).map(node => node.id)
    return h(
      'table',
      { class: 'matrix' },
      h(
        'thead',
        null,
        h(
          'tr',
          null,
          h('th', { scope: 'col' }, 'from \\ to'),
          ids.map(id => h('th', { scope: 'col' }, nodeName(id))),
        ),
      ),
      h(
        'tbody',
        null,
        ids.map(from =>
          h(
            'tr',
            null,
            h('th', { scope: 'row' }, nodeName(from)),
            ids.map(to => {
              if (from === to) return h('td', { class: 'muted' }, '·')
              const linkState = linkStatus(state, from, to)
              const status = linkState === CUT ? 'cut' : linkState === HOLDING ? 'holding' : 'open'
              /** @type {Action} */
              const action = {
                do: linkState ? 'reconnect' : 'cut',
                node: from,
                to,
                ...(this.drop ? {} : { keep: true }),
              }
              return h(
                'td',
                null,
                h(
                  'button',
                  {
                    class: `btn link-state ${status}`,
                    'aria-label': `Link from ${nodeName(from)} to ${nodeName(to)}: ${LINK_LABELS[status]}`,
                    'aria-disabled': blockedReason ? 'true' : null,
                    onclick: () =>
                      blockedReason ? this.app.showToast(blockedReason, 'warn') : void this.app.act(action),
                  },
                  LINK_LABELS[status],
                ),
              )
            }),
          ),
        ),
      ),
    )
  }
}
defineComponent('rp-links-dialog', LinksDialog)
