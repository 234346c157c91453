// The dialog for starting a new cluster with a custom configuration. Every setting has a working default.

import { h } from '../vdom.js'
import { labeledField } from '../labeled-field.js'
import { Dialog } from '../dialog.js'
import { defineComponent } from '../component.js'
import { isRuleEnabled } from '../rules.js'
import { PROFILES, RULES } from '../../model/schema-rules.js'
import { renderNodeOverridesSection } from './node-config-form.js'
import { percentInput } from './percent.js'
import { renderRuleSwitches, withRuleChange } from './rule-switches.js'
import { changedParams, renderParamFields } from './param-fields.js'

/** @typedef {import('../../net/wire.js').Config} Config */
/** @typedef {import('../../model/node-config.js').NodeOverrides} NodeOverrides */
/** @typedef {import('../../model/node-config.js').ParamName} ParamName */

/** @type {[field: keyof NewClusterDialog & string, label: string, min: number, max: number][]} */
const TIMING_FIELDS = [
  ['electionMin', 'Min election timeout (ms)', 1, 60000],
  ['electionMax', 'Max election timeout (ms)', 1, 60000],
  ['heartbeat', 'Heartbeat interval (ms)', 1, 60000],
  ['latencyMin', 'Min latency (ms)', 0, 60000],
  ['latencyMax', 'Max latency (ms)', 0, 60000],
  ['loss', 'Packet loss (%)', 0, 1000],
  ['duplicate', 'Duplication (%)', 0, 1000],
  ['clients', 'Clients', 1, 5],
  ['patience', 'Client retry timeout (ms, 0 = never retry)', 0, 60000],
]

/** The fields that hold thousandths and are displayed as percentages. */
const PERCENT_FIELDS = new Set(['loss', 'duplicate'])

/** @type {typeof TIMING_FIELDS} */
const FSYNC_FIELDS = [
  ['flushMin', 'Min fsync latency (ms)', 0, 60000],
  ['flushMax', 'Max fsync latency (ms)', 0, 60000],
]

class NewClusterDialog extends Dialog {
  nodes = 3
  profile = 'paper'
  /** The rules that differ from the selected profile. @type {Record<string, boolean>} */
  renderRules = {}
  /** The numeric parameters that differ from the selected profile. @type {Partial<Record<ParamName, number>>} */
  sizes = {}
  autoTimers = false
  electionMin = 150
  electionMax = 300
  heartbeat = 50
  latencyMin = 5
  latencyMax = 15
  loss = 0
  duplicate = 0
  reorder = false
  holdOutgoing = false
  seed = 1
  clients = 1
  patience = 0
  slowDisks = false
  flushMin = 1
  flushMax = 10
  /** Per-node overrides, keyed by node name. @type {Record<string, NodeOverrides>} */
  each = {}
  /** The name of the node whose overrides are being edited. */
  selectedNode = 'N-1'

  connectedCallback() {
    const config = /** @type {Config|undefined} */ (this.args.config)
    if (config) this.#loadConfig(config)
    super.connectedCallback()
  }

  get heading() {
    return this.args.config ? 'New run with these rules' : 'New cluster'
  }

  get submitLabel() {
    return 'Start'
  }

  get sizeCssClass() {
    return 'large'
  }

  /** @param {Config} config */
  #loadConfig(config) {
    const { timers, links } = config
    this.nodes = config.nodes ?? this.nodes
    this.profile = config.profile || this.profile
    this.sizes = changedParams(this.#profile.sizes, config)
    this.autoTimers = timers?.running ?? false
    ;[this.electionMin, this.electionMax] = timers?.election ?? [150, 300]
    this.heartbeat = timers?.heartbeat ?? 50
    ;[this.latencyMin, this.latencyMax] = links?.latency ?? [5, 15]
    this.loss = links?.loss ?? 0
    this.duplicate = links?.duplicate ?? 0
    this.reorder = links?.reorder ?? false
    this.holdOutgoing = config.sending === 'held'
    this.seed = config.seed ?? 1
    this.clients = config.clients?.count ?? 1
    this.patience = config.clients?.patience ?? 0
    this.slowDisks = config.disk?.steps ?? false
    ;[this.flushMin, this.flushMax] = config.disk?.latency ?? [1, 10]
    this.each = config.each ?? {}
    this.selectedNode = Object.keys(this.each)[0] ?? this.selectedNode
    for (const { name } of RULES) this.#setRule(name, isRuleEnabled(name, config))
  }

  get #profile() {
    return PROFILES.find(profile => profile.name === this.profile) ?? PROFILES[0]
  }

  /** @param {string} name @param {boolean} on */
  #setRule(name, on) {
    this.renderRules = withRuleChange(this.#profile.rules, this.renderRules, name, on)
  }

  renderBody() {
    return [
      h(
        'div',
        { class: 'grid' },
        this.#renderNumberField('nodes', 'Nodes', 1, Math.min(9, this.state.limits.nodes || 9)),
        labeledField(
          'Profile',
          h(
            'select',
            { '.value': this.profile, onchange: this.bindField('profile') },
            PROFILES.map(profile => h('option', { value: profile.name }, profile.name)),
          ),
        ),
        labeledField(
          'Timers',
          h(
            'select',
            {
              '.value': this.autoTimers ? '1' : '',
              onchange: (/** @type {any} */ event) =>
                this.#updateFields({ autoTimers: event.currentTarget.value === '1' }),
            },
            h('option', { value: '' }, 'manual'),
            h('option', { value: '1' }, 'automatic'),
          ),
        ),
        this.#renderNumberField('seed', 'Seed', 0, Number.MAX_SAFE_INTEGER),
      ),
      h('p', { class: 'small muted' }, this.#profile?.about),
      this.#renderRules(),
      h(
        'details',
        null,
        h('summary', null, 'Timers, network, clients and disks'),
        h(
          'div',
          { class: 'grid' },
          TIMING_FIELDS.map(field => this.#renderNumberField(...field)),
          this.slowDisks && FSYNC_FIELDS.map(field => this.#renderNumberField(...field)),
        ),
        this.#renderCheckbox('slowDisks', 'Simulate disk latency (fsync)'),
        this.#renderCheckbox('reorder', 'Allow messages on a link to arrive out of order'),
        this.#renderCheckbox('holdOutgoing', 'Hold messages in the sender’s outbox until they are sent manually'),
      ),
      renderNodeOverridesSection(this.#buildConfig(), this.selectedNode, values => this.#updateFields(values)),
      !this.args.config &&
        h(
          'p',
          { class: 'small' },
          'Or ',
          h('a', { href: '#/write', onclick: () => this.close() }, 'write a scenario'),
          '.',
        ),
    ]
  }

  #renderRules() {
    const changed = Object.keys(this.renderRules).length + Object.keys(this.sizes).length
    return h(
      'details',
      null,
      h('summary', null, `Protocol rules${changed ? ` (${changed} changed)` : ''}`),
      renderRuleSwitches(this.#profile.rules, this.renderRules, (name, on) => {
        this.#setRule(name, on)
        this.refresh()
      }),
      renderParamFields(this.#profile.sizes, this.sizes, this.state.limits.entries, sizes =>
        this.#updateFields({ sizes }),
      ),
    )
  }

  /** @param {Partial<NewClusterDialog>} values */
  #updateFields(values) {
    Object.assign(this, values)
    this.refresh()
  }

  /** @param {keyof NewClusterDialog & string} field @param {string} label @param {number} min @param {number} max */
  #renderNumberField(field, label, min, max) {
    if (PERCENT_FIELDS.has(field))
      return labeledField(
        label,
        percentInput(Number(this[field]), { min, max, required: true }, value =>
          this.#updateFields({ [field]: value }),
        ),
      )
    return labeledField(
      label,
      h('input', {
        type: 'number',
        min,
        max,
        required: true,
        '.value': String(this[field]),
        onchange: this.bindField(field),
      }),
    )
  }

  /** @param {'reorder'|'holdOutgoing'|'slowDisks'} field @param {string} label */
  #renderCheckbox(field, label) {
    return h(
      'label',
      { class: 'check' },
      h('input', { type: 'checkbox', '.checked': this[field], onchange: this.bindField(field) }),
      label,
    )
  }

  /** @returns {Config} */
  #buildConfig() {
    const overrides = Object.entries(this.each).filter(([name]) => Number(name.slice(2)) <= this.nodes)
    return {
      nodes: this.nodes,
      profile: this.profile,
      rules: this.renderRules,
      seed: this.seed,
      sending: this.holdOutgoing ? 'held' : 'immediate',
      timers: { running: this.autoTimers, election: [this.electionMin, this.electionMax], heartbeat: this.heartbeat },
      links: {
        latency: [this.latencyMin, this.latencyMax],
        loss: this.loss,
        duplicate: this.duplicate,
        reorder: this.reorder,
      },
      clients: { count: this.clients, patience: this.patience },
      disk: { steps: this.slowDisks, latency: [this.flushMin, this.flushMax] },
      each: Object.fromEntries(overrides),
      ...this.sizes,
    }
  }

  submit() {
    return this.app.startSession({ config: this.#buildConfig() })
  }
}
defineComponent('rp-new-cluster-dialog', NewClusterDialog)
