// Checkboxes for turning protocol rules on and off, grouped by kind, each with a description.

import { h } from '../vdom.js'
import { ruleLabel } from '../rules.js'
import { RULE_KINDS, RULES } from '../../model/schema-rules.js'

/**
 * Renders one fieldset of checkboxes for each kind of rule.
 * @param {Record<string, boolean>} defaults  the default value of each rule
 * @param {Record<string, boolean>} changed  the rules that differ from their defaults, which are highlighted
 * @param {(name: string, on: boolean) => void} toggle
 */
export function renderRuleSwitches(defaults, changed, toggle) {
  return Object.entries(RULE_KINDS).map(([kind, kindDescription]) =>
    h(
      'fieldset',
      { class: 'unstyled' },
      h('legend', { class: 'small muted' }, kindDescription),
      RULES.filter(rule => rule.kind === kind).map(rule => {
        const on = changed[rule.name] ?? defaults[rule.name] ?? false
        return h(
          'label',
          { class: 'check multiline', title: `If turned off: ${rule.without}` },
          h('input', {
            type: 'checkbox',
            '.checked': on,
            onchange: (/** @type {any} */ event) => toggle(rule.name, event.currentTarget.checked),
          }),
          h(
            'span',
            null,
            h('strong', { class: rule.name in changed ? 'changed' : '' }, ruleLabel(rule.name)),
            ' ',
            h('span', { class: 'small muted' }, `${rule.section} · ${on ? rule.does : `Off: ${rule.without}`}`),
          ),
        )
      }),
    ),
  )
}

/**
 * Returns a copy of `changed` with the named rule set to `on`. A rule that is back at its default is removed from the
 * result.
 * @param {Record<string, boolean>} defaults
 * @param {Record<string, boolean>} changed
 * @param {string} name
 * @param {boolean} on
 * @returns {Record<string, boolean>}
 */
export function withRuleChange(defaults, changed, name, on) {
  const { [name]: _, ...others } = changed
  return (defaults[name] ?? false) === on ? others : { ...others, [name]: on }
}
