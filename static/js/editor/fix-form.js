/**
 * The editor's form for the fix of a section: the rules that it changes, its text, what holds in its replay, and what its runs draw.
 *
 * @typedef {object} FixDraft  A fix as the form edits it.
 * @property {{name: string, value: string}[]} rules
 * @property {string} text
 * @property {import('./expectation-form.js').ExpectationDraft} expect
 * @property {import('./display-form.js').DisplayDraft} display
 */
import { h } from '../components/vdom.js'
import { RULES } from '../model/schema/schema-rules.js'
import { draftDisplay, finishDisplay, renderFixDisplayFields } from './display-form.js'
import { draftExpectation, finishExpectation, renderExpectationFields } from './expectation-form.js'

/** @import { ScenarioFields } from './scenario-fields.js' */

const RULE_TITLES = Object.fromEntries(RULES.map(({ name, title }) => [name, title]))
const SETTINGS = { true: 'On', false: 'Off' }

/** Converts a section's fix, which may be absent or malformed, for the form. @param {any} fix @returns {FixDraft} */
export function draftFix(fix) {
  const rules = Object.entries(fix?.rules ?? { '': 'true' }).map(([name, value]) => ({ name, value: String(value) }))
  return {
    rules,
    text: fix?.text ?? '',
    expect: draftExpectation(fix?.expect),
    display: draftDisplay({ ...fix, hide: undefined }),
  }
}

/** Converts a draft to the value of a section's `fix`. @param {FixDraft} draft */
export const finishFix = ({ rules, text, expect, display }) => ({
  rules: Object.fromEntries(rules.map(({ name, value }) => [name, value])),
  text,
  expect: finishExpectation(expect),
  ...finishDisplay(display),
})

/** @param {ScenarioFields} fields @param {FixDraft} draft */
export function renderFixFields(fields, draft) {
  return [
    h('p', { class: 'small muted' }, 'Students see the steps so far beside a replay with these rules.'),
    renderRuleChanges(fields, draft.rules, 'Setting in the replay', 1),
    fields.text('What the fix changes', draft, 'text'),
    renderExpectationFields(fields, 'What holds only with the fix', draft.expect),
    renderFixDisplayFields(fields, draft.display),
  ]
}

/**
 * Renders a list of rules, each with the value that it changes to.
 * @param {ScenarioFields} fields @param {FixDraft['rules']} rules @param {string} label  The label of each value.
 * @param {number} minCount  The number of changes that cannot be removed.
 */
export function renderRuleChanges(fields, rules, label, minCount) {
  return [
    rules.map((rule, i) =>
      fields.group(
        `Change ${i + 1}`,
        rules.findIndex(({ name }) => name === rule.name) < i && 'Another change already sets this rule.',
        fields.select('Rule', RULE_TITLES, rule.name, name => (rule.name = name)),
        fields.select(label, SETTINGS, rule.value, value => (rule.value = value)),
        rules.length > minCount && fields.button('Remove', () => rules.splice(i, 1), `Remove change ${i + 1}`),
      ),
    ),
    h(
      'div',
      { key: 'add rule' },
      fields.button(rules.length > 0 ? 'Change another rule' : 'Change a rule', () =>
        rules.push({ name: '', value: 'true' }),
      ),
    ),
  ]
}
