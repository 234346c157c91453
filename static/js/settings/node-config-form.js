// Form fields for per-node overrides of rules, timers, clock speed and limits. An empty field inherits the cluster's
// setting.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { icon } from '../components/icons.js'
import { OWN_IMPLEMENTATION, buildConfig, diffRules, findProfile, resolveRules } from '../app/settings/settings.js'
import { nodeName } from '../model/text/names.js'
import { SIZES } from '../model/schema/schema-rules.js'
import { percentInput } from './percent.js'
import './rule-list.js'

/** @import { Draft } from '../app/settings/settings.js' */
/** @import { NodeOverrides } from '../model/rules/node-config.js' */
/** @import { Config } from '../net/wire.js' */
/** @import { RuleListModel } from './rule-list.js' */

/**
 * Returns the cluster-wide values that apply to a node without overrides.
 * @param {Config} config
 */
function clusterDefaults(config) {
  const profile = findProfile(config.profile)
  return {
    electionTimeout: config.timers?.electionTimeout ?? [150, 300],
    heartbeatInterval: config.timers?.heartbeatInterval ?? 50,
    clockSpeed: 1,
    disk: { latency: config.disk?.latency ?? [1, 10] },
    ...profile.sizes,
    ...Object.fromEntries(SIZES.flatMap(({ name }) => (config[name] === undefined ? [] : [[name, config[name]]]))),
  }
}

/**
 * Renders the override fields for one node. The callback receives only the settings that differ from the cluster's.
 * @param {NodeOverrides} overrides  the node's current overrides
 * @param {Config} config  the cluster's configuration
 * @param {(overrides: NodeOverrides) => void} onChange
 * @param {Pick<RuleListModel, 'draft'|'onMeetNeeds'>} offer  see the rule list
 */
export function renderNodeConfigForm(overrides, config, onChange, offer) {
  const defaults = clusterDefaults(config)
  const baseline = resolveRules(config)
  /** @type {RuleListModel} */
  const ruleList = { rules: { ...baseline, ...overrides.rules }, baseline, onChange: rules => set({ rules }), ...offer }
  /** @param {Partial<NodeOverrides>} values */
  const set = values => onChange(withoutDefaults({ ...overrides, ...values }, config))
  /**
   * @param {string} label
   * @param {number|undefined} value
   * @param {number} defaultValue
   * @param {[number, number]} range
   * @param {(value: number|undefined) => void} setValue
   */
  const numberField = (label, value, defaultValue, [min, max], setValue) =>
    labeledField(
      label,
      h('input', {
        type: 'number',
        min,
        max,
        placeholder: defaultValue,
        '.value': value === undefined ? '' : String(value),
        onchange: (/** @type {any} */ event) =>
          setValue(event.currentTarget.value ? event.currentTarget.valueAsNumber : undefined),
      }),
    )
  /**
   * @param {string} label
   * @param {'clockSpeed'|'clockDrift'} name
   * @param {{min: number, max: number, scale: number}} range
   */
  const percentField = (label, name, range) =>
    labeledField(
      label,
      percentInput(overrides[name], { ...range, placeholder: defaults[name] }, value =>
        set({ [name]: Number.isNaN(value) ? undefined : value }),
      ),
    )
  /**
   * Renders the two bounds of a range of milliseconds. Moving one bound past the other moves both.
   * @param {string} label
   * @param {[number, number]|undefined} range
   * @param {number[]} defaultRange
   * @param {number} least  the lowest valid value
   * @param {(range: [number, number]) => void} setRange
   */
  const rangeFields = (label, range, [defaultMin, defaultMax], least, setRange) => {
    const [min, max] = range ?? []
    return [
      numberField(`Min ${label} (ms)`, min, defaultMin, [least, 60000], (value = defaultMin) =>
        setRange([value, Math.max(value, max ?? defaultMax)]),
      ),
      numberField(`Max ${label} (ms)`, max, defaultMax, [least, 60000], (value = defaultMax) =>
        setRange([Math.min(value, min ?? defaultMin), value]),
      ),
    ]
  }
  const hasRules = (config.implementation ?? OWN_IMPLEMENTATION) === OWN_IMPLEMENTATION
  return [
    h(
      'div',
      { class: 'grid' },
      rangeFields('election timeout', overrides.electionTimeout, defaults.electionTimeout, 1, electionTimeout =>
        set({ electionTimeout }),
      ),
      config.disk?.mode === 'buffered' &&
        rangeFields('disk latency', overrides.disk?.latency, defaults.disk.latency, 0, latency =>
          set({ disk: { latency } }),
        ),
      numberField(
        'Heartbeat interval (ms)',
        overrides.heartbeatInterval,
        defaults.heartbeatInterval,
        [1, 60000],
        heartbeatInterval => set({ heartbeatInterval }),
      ),
      percentField('Clock speed (%)', 'clockSpeed', { min: 0.1, max: 10, scale: 1 }),
      hasRules && [
        numberField('Max entries per AppendEntries', overrides.maxEntries, defaults.maxEntries, [1, 1000], maxEntries =>
          set({ maxEntries }),
        ),
        numberField(
          'Snapshot threshold (entries)',
          overrides.snapshotAfter,
          defaults.snapshotAfter,
          [0, 10000],
          snapshotAfter => set({ snapshotAfter }),
        ),
        numberField(
          'Entries retained behind a snapshot',
          overrides.retainEntries,
          defaults.retainEntries,
          [0, 10000],
          retainEntries => set({ retainEntries }),
        ),
        numberField('Snapshot chunk size (keys)', overrides.chunkSize, defaults.chunkSize, [1, 1000], chunkSize =>
          set({ chunkSize }),
        ),
        percentField('Max clock drift for leases (%)', 'clockDrift', { min: 0, max: 900, scale: 1000 }),
      ],
    ),
    hasRules
      ? h('rp-rule-list', { '.model': ruleList })
      : h('p', { class: 'small muted' }, 'Only Raftplay’s own implementation has rules and parameters to override.'),
  ]
}

/**
 * Renders the "Per-node overrides" section, which has a node selector and the selected node's override fields.
 * @param {Draft} draft
 * @param {string} chosen  the name of the selected node
 * @param {(values: {selectedNode: string}|{overrides: Record<string, NodeOverrides>}) => void} onChange
 * @param {(rule: string) => void} onMeetNeeds
 */
export function renderNodeOverridesSection(draft, chosen, onChange, onMeetNeeds) {
  const config = buildConfig(draft)
  const names = Array.from({ length: config.nodes || 0 }, (_, i) => nodeName(i + 1))
  const selected = names.includes(chosen) ? chosen : names[0]
  const { [selected]: selectedOverrides = {}, ...rest } = config.overrides ?? {}
  const changed = names.filter(name => config.overrides?.[name])
  return h(
    'details',
    { class: 'setting-group', key: 'overrides' },
    h(
      'summary',
      null,
      icon('on'),
      h('span', { class: 'grow' }, 'Per-node overrides'),
      h('span', { class: 'small muted' }, changed.join(', ') || 'None'),
    ),
    h(
      'div',
      { class: 'stack' },
      h(
        'p',
        { class: 'small muted' },
        'Each node can have its own rules, timeouts and clock speed. Empty fields use the cluster’s settings.',
      ),
      labeledField(
        'Node',
        h(
          'select',
          {
            '.value': selected,
            onchange: (/** @type {any} */ event) => onChange({ selectedNode: event.currentTarget.value }),
          },
          names.map(name => h('option', { value: name }, name)),
        ),
      ),
      renderNodeConfigForm(
        selectedOverrides,
        config,
        updated => onChange({ overrides: Object.keys(updated).length ? { ...rest, [selected]: updated } : rest }),
        { draft, onMeetNeeds },
      ),
    ),
  )
}

/**
 * Returns the overrides without the values that equal the cluster's settings.
 * @param {NodeOverrides} overrides
 * @param {Config} config
 * @returns {NodeOverrides}
 */
function withoutDefaults(overrides, config) {
  const defaults = clusterDefaults(config)
  const baseline = resolveRules(config)
  const rules = Object.entries(diffRules(baseline, { ...baseline, ...overrides.rules }))
  const values = /** @type {const} */ ([
    'electionTimeout',
    'heartbeatInterval',
    'clockSpeed',
    'disk',
    'maxEntries',
    'snapshotAfter',
    'retainEntries',
    'chunkSize',
    'clockDrift',
  ])
    .filter(name => overrides[name] !== undefined && JSON.stringify(overrides[name]) !== JSON.stringify(defaults[name]))
    .map(name => [name, overrides[name]])
  return Object.fromEntries([...(rules.length ? [['rules', Object.fromEntries(rules)]] : []), ...values])
}
