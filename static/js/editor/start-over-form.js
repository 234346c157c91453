/**
 * The editor's form for a section that starts over: the new cluster's size, its rules, and the steps that set up its position.
 *
 * @typedef {object} StartOverDraft  A section's `startOver` as the form edits it.
 * @property {string} nodes  '' stands for the scenario's own number.
 * @property {{name: string, value: string}[]} rules
 * @property {{step: any}[]} steps
 * @property {Record<string, any>} other  The settings that the form has no field for, and leaves unchanged.
 */
import { h } from '../components/vdom.js'
import { listOf } from './document.js'
import { renderRuleChanges } from './fix-form.js'
import { STEP_TEMPLATES, describeStep } from './sentences.js'

/** @import { ScenarioFields } from './scenario-fields.js' */

const MAX_NODES = 15

const NODE_COUNTS = {
  same: 'As in the first run',
  ...Object.fromEntries(Array.from({ length: MAX_NODES }, (_, i) => [i + 1, String(i + 1)])),
}

/** Converts a section's `startOver`, which may be absent or malformed, for the form. @param {any} start @returns {StartOverDraft} */
export function draftStartOver(start) {
  const { nodes = '', rules, steps, ...other } = typeof start === 'object' ? (start ?? {}) : {}
  const entries = Object.entries(rules ?? {})
  const isSwitch = (/** @type {[string, unknown]} */ [, value]) => !/^\d+$/.test(String(value))
  return {
    nodes,
    rules: entries.filter(isSwitch).map(([name, value]) => ({ name, value: String(value) })),
    steps: listOf(steps).map(step => ({ step })),
    other: { ...other, rules: Object.fromEntries(entries.filter(entry => !isSwitch(entry))) },
  }
}

/** Converts a draft to the value of a section's `startOver`. @param {StartOverDraft} draft */
export function finishStartOver({ nodes, rules: switches, steps, other: { rules: parameters, ...other } }) {
  const rules = { ...Object.fromEntries(switches.map(({ name, value }) => [name, value])), ...parameters }
  return {
    ...(nodes && { nodes }),
    ...(Object.keys(rules).length > 0 && { rules }),
    ...other,
    ...(steps.length > 0 && { steps: steps.map(({ step }) => step) }),
  }
}

/** @param {ScenarioFields} fields @param {StartOverDraft} draft @param {() => void} record  Records further steps. */
export function renderStartOverFields(fields, draft, record) {
  const { steps } = draft
  return [
    h(
      'p',
      { class: 'small muted' },
      'This section begins with a new cluster. Students see only the position after these steps.',
    ),
    fields.select(
      'Number of nodes',
      NODE_COUNTS,
      draft.nodes || 'same',
      count => (draft.nodes = count === 'same' ? '' : count),
    ),
    renderRuleChanges(fields, draft.rules, 'Setting in this run', 0),
    steps.map((item, i) =>
      fields.group(
        `Step ${i + 1}`,
        false,
        fields.sentence('What happens', STEP_TEMPLATES, item, 'step', describeStep, ['leader', 'follower', 'down']),
        fields.button('Remove', () => steps.splice(i, 1), `Remove step ${i + 1}`),
      ),
    ),
    h(
      'div',
      { class: 'row', key: 'add step' },
      fields.button('Add a step from a list', () => steps.push({ step: null })),
      fields.button('Record steps', record),
    ),
  ]
}
