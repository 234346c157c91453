// Dialogs for network faults: partitioning the cluster, and cutting or slowing individual links.

import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { labeledField } from '../components/labeled-field.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { openDialog } from '../components/lazy.js'
import { getGoalRestriction, getTaskStatus } from '../app/teaching/goal-status.js'
import { dropsByDefault, linkStatus } from '../model/journal/state.js'
import { partitionGroups, describeNetwork, listLinkOverrides } from '../model/text/network-text.js'
import { CUT, HOLDING } from '../model/journal/types.js'
import { nodeName } from '../model/text/names.js'
import { capitalize, toSentence } from '../model/text/format.js'
import { percentInput } from '../settings/percent.js'
import { isWaitingFor } from '../app/store.js'

/** @import { Child, Props } from '../components/vdom.js' */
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
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'connection', 'waitingInputs')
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
    const groupRows = GROUP_NAMES.map((name, i) => this.#renderGroup(name, i + 1))

    return [
      faults && !isTask && this.#renderHealing(faults),
      h('p', { class: 'small muted', key: 'help' }, 'Nodes can reach only the nodes in their own group.'),
      h('div', { class: 'partition-groups', key: 'groups' }, groupRows),
      this.#renderOutcome(),
      !isTask && this.#renderOptions(),
    ]
  }

  /** Says what happens to blocked messages. In a task, the user cannot change that. */
  #renderOutcome() {
    const outcome = this.drop ? 'dropped' : 'held until the network heals'
    return h('p', { class: 'small muted' }, `Messages between groups are ${outcome}.`)
  }

  /** Renders the choice for blocked messages, and the button that switches to the dialog for single links. */
  #renderOptions() {
    const openLinks = () => {
      this.close()
      void openDialog('rp-links-dialog')
    }
    return [
      renderDropChoice(this),
      h('button', { class: 'link small', onclick: openLinks }, 'Cut or slow down individual links…'),
    ]
  }

  /**
   * Renders the current faults with the buttons that heal them.
   * @param {string} faults  The description of the faults.
   */
  #renderHealing(faults) {
    /** @type {(label: string, action: Action, props: Props) => Child} */
    const renderButton = (label, action, props) => {
      const heal = async () => {
        if (!this.dialog.open) return // An earlier click has healed the network.
        const done = await this.app.applyAction(action)
        if (done) this.close()
      }
      const onclick = () => this.app.enqueue(label, heal)
      return h('button', { ...props, ...markWaiting(isWaitingFor(this.state, { name: label })), onclick }, label)
    }

    const buttons = h(
      'div',
      { class: 'row' },
      renderButton('Heal', { do: 'heal', keep: true }, { class: 'btn primary', autofocus: true }),
      renderButton('Heal and drop held messages', { do: 'heal' }, { class: 'btn' }),
    )
    return h('div', { class: 'network-faults', key: 'faults' }, h('p', null, toSentence(faults)), buttons)
  }

  /**
   * Renders the row of one group, which has a radio button for each node.
   * @param {string} name
   * @param {number} group  The group's number, starting at 1.
   */
  #renderGroup(name, group) {
    const choices = this.#groups.map((assigned, i) => {
      const id = i + 1
      const isInGroup = assigned === group
      const radio = h('input', {
        type: 'radio',
        name: `node-${id}`, // A node's buttons in all rows share this name, so only one of them is checked.
        'aria-label': `${nodeName(id)} in group ${name}`,
        autofocus: id === 1 && isInGroup,
        '.checked': isInGroup,
        onchange: () => {
          this.choices[i] = group
          this.refresh()
        },
      })
      return h('label', null, radio, nodeName(id))
    })

    return [h('span', { class: 'small muted' }, `Group ${name}`), h('div', { class: 'node-choices' }, choices)]
  }

  submit() {
    return this.app
      .act({ do: 'partition', groups: listGroupMembers(this.#groups), ...(this.drop ? {} : { keep: true }) })
      .then(done => done !== null)
  }
}
defineComponent('rp-network-dialog', NetworkDialog)

/**
 * The CSS class and the label of a link that is not open, by its status.
 * @type {Record<number, {cssClass: string, label: string}|undefined>}
 */
const BLOCKED_LINK_STYLES = {
  [CUT]: { cssClass: 'cut', label: 'cut' },
  [HOLDING]: { cssClass: 'holding', label: 'held' },
}
const OPEN_LINK_STYLE = { cssClass: 'open', label: 'up' }

const MAX_LATENCY_MS = 60_000

/** LinksDialog cuts and restores single links, and overrides their latency and loss. */
class LinksDialog extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'waitingInputs')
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
    const matrix = this.#renderLinkMatrix(state, blockedReason)
    const treatment = this.drop ? 'drops' : 'holds'

    return [
      h('p', { role: 'status' }, faults ? toSentence(faults) : 'All links are up.'),
      h(
        'p',
        { class: 'small muted' },
        `Click a link to cut or restore it in one direction. A new cut ${treatment} its messages.`,
      ),
      h('div', { class: 'table-scroll', tabindex: '0', role: 'region', 'aria-label': 'Links' }, matrix),
      renderDropChoice(this),

      h('h3', null, 'Latency and loss of one link'),
      this.#renderOverrides(state, blockedReason),
      this.#renderLinkFields(state),
      this.#renderApplyRow(blockedReason),
    ]
  }

  /**
   * Renders a row for each link that has settings of its own, with a button that removes them.
   * @param {State} state
   * @param {string} blockedReason  The reason why the user cannot act, or ''.
   */
  #renderOverrides(state, blockedReason) {
    return listLinkOverrides(state).map(({ from, to, text }) => {
      /** @type {Action} */
      const restoreDefaults = { do: 'network', node: from, to, network: {} }
      return h(
        'div',
        { class: 'row', key: `${from}-${to}`, role: 'group', 'aria-label': text },
        h('span', { class: 'grow' }, text),
        this.#renderActionButton('Restore defaults', restoreDefaults, blockedReason),
      )
    })
  }

  /**
   * Renders the button that applies the form to its link.
   * @param {string} blockedReason  The reason why the user cannot act, or ''.
   */
  #renderApplyRow(blockedReason) {
    /** @type {Action} */
    const action = { do: 'network', node: this.from, to: this.to, network: this.#link }
    const button = this.#renderActionButton('Apply to link', action, blockedReason || this.#linkProblem)
    const help = 'Empty fields use the network’s settings. Latency matters when messages are delivered by arrival time.'
    return h('div', { class: 'row' }, button, h('span', { class: 'small muted' }, help))
  }

  /**
   * Renders a button that performs an action. If it is disabled, a click shows the reason instead.
   * @param {string} label
   * @param {Action} action
   * @param {string} disabledReason  It is '' if the action is available.
   */
  #renderActionButton(label, action, disabledReason) {
    const name = `${label} ${action.node} ${action.to}`
    const props = {
      class: 'btn',
      'aria-disabled': disabledReason ? 'true' : null,
      title: disabledReason || null,
      ...markWaiting(isWaitingFor(this.state, { name })),
      onclick: () => this.#actOrWarn(name, () => action, disabledReason),
    }
    return h('button', props, label)
  }

  /**
   * @param {string} name  Identifies the button.
   * @param {() => Action} getAction  Is called when the earlier inputs have finished.
   * @param {string} disabledReason  It is '' if the action is available.
   */
  #actOrWarn(name, getAction, disabledReason) {
    if (disabledReason) this.app.showToast(disabledReason, 'warn')
    else void this.app.enqueue(name, () => this.app.applyAction(getAction()))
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

  /**
   * Renders the form that chooses a link, and its latency and loss.
   * @param {State} state
   */
  #renderLinkFields(state) {
    /** @param {'minLatency'|'maxLatency'} field */
    const latencyInput = field =>
      h('input', { type: 'number', min: 0, max: MAX_LATENCY_MS, oninput: this.bindField(field) })
    const lossInput = percentInput(this.loss, { min: 0, max: 100, scale: 100 }, loss => {
      this.loss = loss
      this.refresh()
    })

    return h(
      'div',
      { class: 'grid' },
      labeledField('From', this.#renderNodeSelect(state, 'from')),
      labeledField('To', this.#renderNodeSelect(state, 'to')),
      labeledField('Min latency (ms)', latencyInput('minLatency')),
      labeledField('Max latency (ms)', latencyInput('maxLatency')),
      labeledField('Loss (%)', lossInput),
    )
  }

  /**
   * Renders the drop-down list that chooses one end of the link.
   * @param {State} state
   * @param {'from'|'to'} field
   */
  #renderNodeSelect(state, field) {
    const onchange = (/** @type {any} */ event) => {
      this[field] = Number(event.currentTarget.value)
      this.refresh()
    }
    const options = state.nodes.slice(1).map(({ id }) => h('option', { value: String(id) }, nodeName(id)))
    return h('select', { '.value': String(this[field]), onchange }, options)
  }

  /**
   * Renders the table of all links, with a row for each sender and a column for each receiver.
   * @param {State} state
   * @param {string} blockedReason  The reason why the user cannot act, or ''.
   */
  #renderLinkMatrix(state, blockedReason) {
    const ids = state.nodes.slice(1).map(node => node.id)
    const columnHeadings = ids.map(id => h('th', { scope: 'col' }, nodeName(id)))
    const headerRow = h('tr', null, h('th', { scope: 'col' }, 'from \\ to'), columnHeadings)

    const rows = ids.map(from => {
      const cells = ids.map(to => this.#renderLinkCell(state, from, to, blockedReason))
      return h('tr', null, h('th', { scope: 'row' }, nodeName(from)), cells)
    })
    return h('table', { class: 'matrix' }, h('thead', null, headerRow), h('tbody', null, rows))
  }

  /**
   * Renders the table cell whose button cuts or restores the link in one direction.
   * @param {State} state
   * @param {number} from
   * @param {number} to
   * @param {string} blockedReason  The reason why the user cannot act, or ''.
   */
  #renderLinkCell(state, from, to, blockedReason) {
    if (from === to) return h('td', { class: 'muted' }, '·')

    const status = linkStatus(state, from, to) // An open link has the status 0.
    const { cssClass, label } = BLOCKED_LINK_STYLES[status] ?? OPEN_LINK_STYLE

    const { drop } = this
    /** @returns {Action} */
    const getToggleAction = () => {
      const isBlocked = linkStatus(this.app.store.state ?? state, from, to) !== 0
      return { do: isBlocked ? 'reconnect' : 'cut', node: from, to, ...(!drop && { keep: true }) }
    }

    const name = `toggle-link ${from} ${to}`
    const buttonProps = {
      class: `btn link-state ${cssClass}`,
      'aria-label': `Link from ${nodeName(from)} to ${nodeName(to)}: ${label}`,
      'aria-disabled': blockedReason ? 'true' : null,
      ...markWaiting(isWaitingFor(this.state, { name })),
      onclick: () => this.#actOrWarn(name, getToggleAction, blockedReason),
    }
    return h('td', null, h('button', buttonProps, label))
  }
}
defineComponent('rp-links-dialog', LinksDialog)
