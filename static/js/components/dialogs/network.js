// Dialogs for network faults: partitioning the cluster, cutting or slowing individual links, and isolating or
// reconnecting a node.

import { h } from '../vdom.js'
import { labeledField } from '../labeled-field.js'
import { Dialog } from '../dialog.js'
import { defineComponent } from '../component.js'
import { linkStatus } from '../../model/state.js'
import { partitionGroups, describeNetwork, listLinkOverrides } from '../../model/network-text.js'
import { CUT, HOLDING } from '../../model/types.js'
import { nodeName } from '../../model/names.js'
import { toSentence } from '../../model/format.js'
import { percentInput } from './percent.js'

/**
 * Converts group assignments to one bitmask of nodes per non-empty group. Bit i is set if the node with ID i is in
 * the group.
 * @param {number[]} groups  the group number (1 to 3) of each node, in node order
 * @returns {number[]}
 */
function toGroupBitmasks(groups) {
  return [1, 2, 3]
    .map(group => groups.reduce((set, assigned, i) => (assigned === group ? set | (1 << (i + 1)) : set), 0))
    .filter(set => set > 0)
}

/**
 * Returns the initial group number of each node. It reflects the current partition if that has two or three groups,
 * and otherwise splits the cluster in half.
 * @param {import('../../model/types.js').State|undefined} state
 * @returns {number[]}
 */
function initialGroups(state) {
  if (!state) return []
  const groups = partitionGroups(state)
  const isPartitioned = groups.length === 2 || groups.length === 3
  return state.nodes
    .slice(1)
    .map(({ id }, i, all) =>
      isPartitioned ? 1 + groups.findIndex(group => group.includes(id)) : i < all.length / 2 ? 1 : 2,
    )
}

/**
 * Renders the radio buttons that choose whether blocked messages are held or dropped.
 * @param {Dialog & {keep: boolean}} dialog
 * @param {string} holdLabel
 * @param {string} dropLabel
 */
function renderHoldOrDropChoice(dialog, holdLabel, dropLabel) {
  return h(
    'fieldset',
    { class: 'unstyled' },
    h('legend', { class: 'small muted' }, 'Blocked messages'),
    [true, false].map(keep =>
      h(
        'label',
        { class: 'check' },
        h('input', {
          type: 'radio',
          name: 'keep',
          '.checked': dialog.keep === keep,
          onchange: () => {
            dialog.keep = keep
            dialog.refresh()
          },
        }),
        keep ? holdLabel : dropLabel,
      ),
    ),
  )
}

class IsolateDialog extends Dialog {
  keep = true

  get heading() {
    return `Isolate ${nodeName(this.args.node)}`
  }

  get submitLabel() {
    return 'Isolate'
  }

  renderBody() {
    return [renderHoldOrDropChoice(this, 'Hold them until the node reconnects', 'Drop them')]
  }

  submit() {
    return this.app
      .act({ do: 'isolate', node: this.args.node, ...(this.keep ? { keep: true } : {}) })
      .then(done => done !== null)
  }
}
defineComponent('rp-isolate-dialog', IsolateDialog)

class RejoinDialog extends Dialog {
  keep = true

  get heading() {
    return `Reconnect ${nodeName(this.args.node)}`
  }

  get submitLabel() {
    return 'Reconnect'
  }

  renderBody() {
    return [renderHoldOrDropChoice(this, 'Release them for delivery', 'Drop them')]
  }

  submit() {
    return this.app
      .act({ do: 'rejoin', node: this.args.node, ...(this.keep ? { keep: true } : {}) })
      .then(done => done !== null)
  }
}
defineComponent('rp-rejoin-dialog', RejoinDialog)

const LINK_LABELS = { open: 'up', holding: 'held', cut: 'cut' }

class NetworkDialog extends Dialog {
  static watchedKeys = /** @type {(keyof import('../../app/store.js').View)[]} */ (['cursor', 'revision', 'branch'])
  keep = true
  /** The group number (1 to 3) of each node, in node order. @type {number[]} */
  groups = initialGroups(this.app.store.state)
  /** The link whose settings the form changes. */
  from = 1
  to = 2
  /** The form's latency in milliseconds and loss in thousandths. NaN means that the field is empty. */
  minLatency = NaN
  maxLatency = NaN
  loss = NaN

  get heading() {
    return 'Network'
  }

  get sizeCssClass() {
    return 'large'
  }

  renderBody() {
    const { state } = this.app.store
    if (!state) return []
    const faults = describeNetwork(state)
    const blockedReason = this.app.store.disabledReason
    /** @param {string} label @param {import('../../model/types.js').Action} action @param {string} [disabledReason] */
    const button = (label, action, disabledReason = blockedReason) =>
      h(
        'button',
        {
          class: 'btn',
          'aria-disabled': disabledReason ? 'true' : null,
          title: disabledReason || null,
          onclick: () =>
            disabledReason ? this.app.showToast(toSentence(disabledReason), 'warn') : void this.app.act(action),
        },
        label,
      )
    return [
      h('p', { role: 'status' }, faults ? toSentence(faults) : 'All links are up.'),
      h(
        'div',
        { class: 'row' },
        button(
          'Heal and deliver held messages',
          { do: 'heal', keep: true },
          blockedReason || (faults ? '' : 'all links are already up'),
        ),
        button(
          'Heal and drop held messages',
          { do: 'heal' },
          blockedReason || (faults ? '' : 'all links are already up'),
        ),
      ),
      h('h3', null, 'Partition the network'),
      h(
        'div',
        { class: 'groups' },
        this.groups.map((group, i) =>
          labeledField(
            nodeName(i + 1),
            h(
              'select',
              {
                '.value': String(group),
                onchange: (/** @type {any} */ event) => {
                  this.groups[i] = Number(event.currentTarget.value)
                  this.refresh()
                },
              },
              [1, 2, 3].map(choice => h('option', { value: String(choice) }, `group ${'ABC'[choice - 1]}`)),
            ),
          ),
        ),
      ),
      renderHoldOrDropChoice(this, 'Hold them until the partition heals', 'Drop them'),
      h(
        'div',
        { class: 'row' },
        button(
          'Partition',
          { do: 'partition', groups: toGroupBitmasks(this.groups), ...(this.keep ? { keep: true } : {}) },
          blockedReason || (new Set(this.groups).size < 2 ? 'all nodes are in the same group' : ''),
        ),
      ),
      h('h3', null, 'Individual links (one direction each)'),
      h(
        'div',
        { class: 'table-scroll', tabindex: '0', role: 'region', 'aria-label': 'Links' },
        this.#renderLinkMatrix(state, blockedReason),
      ),
      h('h3', null, 'Latency and loss of one link'),
      listLinkOverrides(state).map(({ from, to, text }) =>
        h(
          'div',
          { class: 'row', key: `${from}-${to}`, role: 'group', 'aria-label': text },
          h('span', { class: 'grow' }, text),
          button('Restore defaults', { do: 'links', node: from, to, link: {} }),
        ),
      ),
      this.#renderLinkFields(state),
      h(
        'div',
        { class: 'row' },
        button(
          'Apply to link',
          { do: 'links', node: this.from, to: this.to, link: this.#link },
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
      ...(Number.isNaN(this.loss) ? {} : { loss: this.loss }),
    }
  }

  /** The reason why the link form cannot be applied, or '' if it is complete. */
  get #linkProblem() {
    if (this.from === this.to) return 'choose two different nodes'
    return Object.keys(this.#link).length > 0 ? '' : 'enter a latency or a loss rate'
  }

  /** @param {import('../../model/types.js').State} state */
  #renderLinkFields(state) {
    /** @param {string} label @param {'from'|'to'} field */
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
    /** @param {string} label @param {'minLatency'|'maxLatency'} field */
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
        percentInput(this.loss, { min: 0, max: 1000 }, loss => {
          this.loss = loss
          this.refresh()
        }),
      ),
    )
  }

  /** @param {import('../../model/types.js').State} state @param {string} blockedReason */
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
              /** @type {import('../../model/types.js').Action} */
              const action = { do: linkState ? 'mend' : 'cut', node: from, to, ...(this.keep ? { keep: true } : {}) }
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
defineComponent('rp-network-dialog', NetworkDialog)
