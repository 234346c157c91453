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

/** The longest time that a field accepts, in milliseconds. */
const MAX_DURATION_MS = 60_000

/** The bounds of the settings that are shown as percentages, and their values for 100%. */
const PERCENT_RANGES = {
  clockSpeed: { min: 0.1, max: 10, scale: 1 },
  clockDrift: { min: 0, max: 900, scale: 1000 },
}

/** The keys of a node's overrides, apart from its rules. */
const SETTING_NAMES = /** @type {const} */ ([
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

/** The simulator's default durations, in milliseconds. */
const DEFAULT_TIMING = { electionTimeout: [150, 300], heartbeatInterval: 50, diskLatency: [1, 10] }

/**
 * Returns the cluster-wide values that apply to a node without overrides.
 * @param {Config} config
 */
function clusterDefaults(config) {
  const profile = findProfile(config.profile)
  const configuredSizes = SIZES.filter(({ name }) => config[name] !== undefined).map(({ name }) => [name, config[name]])
  return {
    electionTimeout: config.timers?.electionTimeout ?? DEFAULT_TIMING.electionTimeout,
    heartbeatInterval: config.timers?.heartbeatInterval ?? DEFAULT_TIMING.heartbeatInterval,
    clockSpeed: 1,
    disk: { latency: config.disk?.latency ?? DEFAULT_TIMING.diskLatency },
    ...profile.sizes,
    .../** @type {Partial<typeof profile.sizes>} */ (Object.fromEntries(configuredSizes)),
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
  /** @param {Partial<NodeOverrides>} values */
  const set = values => onChange(withoutDefaults({ ...overrides, ...values }, config))
  const timingFields = renderTimingFields(overrides, config, set)

  const hasRules = (config.implementation ?? OWN_IMPLEMENTATION) === OWN_IMPLEMENTATION
  if (!hasRules) {
    return [
      h('div', { class: 'grid' }, timingFields),
      h('p', { class: 'small muted' }, 'Only Raftplay’s own implementation has rules and parameters to override.'),
    ]
  }

  const baseline = resolveRules(config)
  /** @type {RuleListModel} */
  const ruleList = { rules: { ...baseline, ...overrides.rules }, baseline, onChange: rules => set({ rules }), ...offer }
  return [
    h('div', { class: 'grid' }, timingFields, renderParameterFields(overrides, config, set)),
    h('rp-rule-list', { '.model': ruleList }),
  ]
}

/**
 * Renders the fields for a node's timers and clock, and for its disk if the cluster simulates disk latency.
 * @param {NodeOverrides} overrides
 * @param {Config} config
 * @param {(values: Partial<NodeOverrides>) => void} set
 */
function renderTimingFields(overrides, config, set) {
  const defaults = clusterDefaults(config)
  const electionFields = renderRangeFields('election timeout', {
    range: overrides.electionTimeout,
    defaultRange: defaults.electionTimeout,
    lowest: 1,
    onChange: electionTimeout => set({ electionTimeout }),
  })

  const hasDiskLatency = config.disk?.mode === 'buffered'
  const diskFields = renderRangeFields('disk latency', {
    range: overrides.disk?.latency,
    defaultRange: defaults.disk.latency,
    lowest: 0,
    onChange: latency => set({ disk: { latency } }),
  })

  const heartbeatField = renderNumberField(
    'Heartbeat interval (ms)',
    overrides.heartbeatInterval,
    { min: 1, max: MAX_DURATION_MS, placeholder: defaults.heartbeatInterval },
    heartbeatInterval => set({ heartbeatInterval }),
  )

  const clockField = renderPercentField('Clock speed (%)', 'clockSpeed', overrides, defaults, set)
  return [electionFields, hasDiskLatency && diskFields, heartbeatField, clockField]
}

/**
 * Renders the fields for the numeric parameters of Raftplay's own implementation.
 * @param {NodeOverrides} overrides
 * @param {Config} config
 * @param {(values: Partial<NodeOverrides>) => void} set
 */
function renderParameterFields(overrides, config, set) {
  const defaults = clusterDefaults(config)
  /**
   * @param {string} label
   * @param {'maxEntries'|'snapshotAfter'|'retainEntries'|'chunkSize'} name
   * @param {{min: number, max: number}} bounds
   */
  const renderCount = (label, name, bounds) => {
    const attributes = { ...bounds, placeholder: defaults[name] }
    return renderNumberField(label, overrides[name], attributes, value => set({ [name]: value }))
  }

  return [
    renderCount('Max entries per AppendEntries', 'maxEntries', { min: 1, max: 1000 }),
    renderCount('Snapshot threshold (entries)', 'snapshotAfter', { min: 0, max: 10000 }),
    renderCount('Entries retained behind a snapshot', 'retainEntries', { min: 0, max: 10000 }),
    renderCount('Snapshot chunk size (keys)', 'chunkSize', { min: 1, max: 1000 }),
    renderPercentField('Max clock drift for leases (%)', 'clockDrift', overrides, defaults, set),
  ]
}

/**
 * Renders a field for an optional number. An empty field stands for undefined.
 * @param {string} label
 * @param {number|undefined} value
 * @param {{min: number, max: number, placeholder: number}} attributes
 * @param {(value: number|undefined) => void} onChange
 */
function renderNumberField(label, value, attributes, onChange) {
  const onchange = (/** @type {any} */ event) => {
    const input = event.currentTarget
    onChange(input.value ? input.valueAsNumber : undefined)
  }
  const text = value === undefined ? '' : String(value)
  return labeledField(label, h('input', { type: 'number', ...attributes, '.value': text, onchange }))
}

/**
 * Renders the field for an override that is shown as a percentage. Clearing the field removes the override.
 * @param {string} label
 * @param {keyof typeof PERCENT_RANGES} name
 * @param {NodeOverrides} overrides
 * @param {ReturnType<typeof clusterDefaults>} defaults
 * @param {(values: Partial<NodeOverrides>) => void} set
 */
function renderPercentField(label, name, overrides, defaults, set) {
  const attributes = { ...PERCENT_RANGES[name], placeholder: defaults[name] }
  const onChange = (/** @type {number} */ value) => set({ [name]: Number.isNaN(value) ? undefined : value })
  return labeledField(label, percentInput(overrides[name], attributes, onChange))
}

/**
 * Renders the two bounds of a range of milliseconds. Moving one bound past the other moves both.
 * @param {string} label
 * @param {object} field
 * @param {[number, number]|undefined} field.range
 * @param {number[]} field.defaultRange  The bounds that empty fields stand for.
 * @param {number} field.lowest  The lowest valid value.
 * @param {(range: [number, number]) => void} field.onChange
 */
function renderRangeFields(label, { range, defaultRange, lowest, onChange }) {
  const [min, max] = range ?? []
  const [defaultMin, defaultMax] = defaultRange
  const setMin = (value = defaultMin) => onChange([value, Math.max(value, max ?? defaultMax)])
  const setMax = (value = defaultMax) => onChange([Math.min(value, min ?? defaultMin), value])

  const limits = { min: lowest, max: MAX_DURATION_MS }
  return [
    renderNumberField(`Min ${label} (ms)`, min, { ...limits, placeholder: defaultMin }, setMin),
    renderNumberField(`Max ${label} (ms)`, max, { ...limits, placeholder: defaultMax }, setMax),
  ]
}

/**
 * Renders the "Per-node overrides" section, which has a node selector and the selected node's override fields.
 * @param {Draft} draft
 * @param {string} chosen  the name of the selected node
 * @param {(values: {selectedNode: string}|{overrides: Record<string, NodeOverrides>}) => void} onChange
 * @param {(rule: string) => void} onMeetNeeds  changes the other settings that a rule's scenario needs
 */
export function renderNodeOverridesSection(draft, chosen, onChange, onMeetNeeds) {
  const config = buildConfig(draft)
  const names = Array.from({ length: config.nodes || 0 }, (_, i) => nodeName(i + 1))
  const selected = names.includes(chosen) ? chosen : names[0] // The cluster may have shrunk.

  const overriddenNames = names.filter(name => config.overrides?.[name])
  const summary = h(
    'summary',
    null,
    icon('on'),
    h('span', { class: 'grow' }, 'Per-node overrides'),
    h('span', { class: 'small muted' }, overriddenNames.join(', ') || 'None'),
  )

  const nodeOptions = names.map(name => h('option', { value: name }, name))
  const selectNode = (/** @type {any} */ event) => onChange({ selectedNode: event.currentTarget.value })

  const { [selected]: selectedOverrides = {}, ...otherOverrides } = config.overrides ?? {}
  const setOverrides = (/** @type {NodeOverrides} */ updated) => {
    const isEmpty = Object.keys(updated).length === 0
    onChange({ overrides: isEmpty ? otherOverrides : { ...otherOverrides, [selected]: updated } })
  }

  const help = 'Each node can have its own rules, timeouts and clock speed. Empty fields use the cluster’s settings.'
  const body = h(
    'div',
    { class: 'stack' },
    h('p', { class: 'small muted' }, help),
    labeledField('Node', h('select', { '.value': selected, onchange: selectNode }, nodeOptions)),
    renderNodeConfigForm(selectedOverrides, config, setOverrides, { draft, onMeetNeeds }),
  )
  return h('details', { class: 'setting-group', key: 'overrides' }, summary, body)
}

/**
 * Returns the overrides without the values that equal the cluster's settings.
 * @param {NodeOverrides} overrides
 * @param {Config} config
 * @returns {NodeOverrides}
 */
function withoutDefaults(overrides, config) {
  const entries = []

  const baseline = resolveRules(config)
  const changedRules = diffRules(baseline, { ...baseline, ...overrides.rules })
  if (Object.keys(changedRules).length > 0) entries.push(['rules', changedRules])

  // Some values are arrays or objects, so they are compared as JSON.
  const defaults = clusterDefaults(config)
  for (const name of SETTING_NAMES) {
    const value = overrides[name]
    const isDefault = value === undefined || JSON.stringify(value) === JSON.stringify(defaults[name])
    if (!isDefault) entries.push([name, value])
  }
  return Object.fromEntries(entries)
}
