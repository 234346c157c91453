// The grouped, searchable list of protocol rules, which appears wherever the user chooses rules.

import { explainNeeds, listUnmetNeeds } from '../app/settings/bug-settings.js'
import { createDraft, listOfferedRules } from '../app/settings/settings.js'
import { h } from '../components/vdom.js'
import { Component, defineComponent } from '../components/component.js'
import { icon } from '../components/icons.js'
import { renderSearchField, renderSettingRow, renderSwitch } from '../components/setting-row.js'
import { PROFILES, RULE_GROUPS, RULES } from '../model/schema/schema-rules.js'
import { scoreMatch } from '../model/text/text-search.js'

/** @import { Draft } from '../app/settings/settings.js' */

/** @typedef {(typeof RULES)[number]} Rule */
/**
 * @typedef {object} RuleListModel
 * @property {Record<string, boolean>} rules  Whether each rule is on.
 * @property {Record<string, boolean>} baseline  The values before the user's changes.
 * @property {(rules: Record<string, boolean>) => void} onChange
 * @property {Draft} draft  The configuration that the rules are part of.
 * @property {(rule: string) => void} onMeetNeeds  Changes the other settings that a rule's scenario needs.
 * @property {string} [query]  The search query. Without it, the list has a search field of its own.
 */

/**
 * Returns the rules of a list that match a search query.
 * @param {RuleListModel} model
 * @param {string} query
 */
export const searchRules = ({ draft, rules, baseline }, query) =>
  listOfferedRules(draft.profile, [rules, baseline]).filter(({ title, summary, name, group, section }) =>
    scoreMatch(query, title, `${summary} ${name} ${group} ${section} rules`),
  )

/**
 * @param {Rule} rule
 * @param {boolean} on
 */
const isUnsafe = ({ kind }, on) => kind === 'safety' && !on

/** The number of lists created so far, which keeps their element IDs distinct. */
let listCount = 0

class RuleList extends Component {
  /** @type {RuleListModel} */
  #model = { rules: {}, baseline: {}, onChange: () => {}, draft: createDraft({}), onMeetNeeds: () => {} }
  #id = `rules-${++listCount}`
  #ownQuery = ''
  /**
   * The groups that are expanded when the user is not searching.
   * @type {Set<string>}
   */
  #expanded = new Set()

  /** @param {RuleListModel} model */
  set model(model) {
    this.#model = model
    if (this.isConnected) this.refresh()
  }

  connectedCallback() {
    const { rules, baseline } = this.#model
    for (const rule of RULES) {
      if (rules[rule.name] !== baseline[rule.name] || isUnsafe(rule, rules[rule.name])) this.#expanded.add(rule.group)
    }
    super.connectedCallback()
  }

  render() {
    const { query = this.#ownQuery } = this.#model
    const found = searchRules(this.#model, query)
    const search = (/** @type {string} */ text) => {
      this.#ownQuery = text
      this.refresh()
    }
    return [
      this.#model.query === undefined && [
        renderSearchField('Search rules', query, search),
        h('p', { class: 'small muted', role: 'status' }, found.length === 0 && 'No rules match.'),
      ],
      RULE_GROUPS.map(group => {
        const rules = found.filter(rule => rule.group === group)
        return rules.length > 0 && this.#renderGroup(group, rules, query)
      }),
    ]
  }

  /**
   * @param {string} group
   * @param {Rule[]} rules
   * @param {string} query
   */
  #renderGroup(group, rules, query) {
    const searching = query.trim() !== ''
    const remember = (/** @type {any} */ event) =>
      event.currentTarget.open ? this.#expanded.add(group) : this.#expanded.delete(group)
    return h(
      'details',
      {
        class: 'setting-group',
        key: `${group} ${searching}`,
        open: searching || this.#expanded.has(group),
        ontoggle: searching ? null : remember,
      },
      h('summary', null, icon('on'), h('span', { class: 'grow' }, group), this.#renderGroupStatus(group)),
      rules.map(rule => this.#renderRule(rule, query)),
    )
  }

  /** @param {string} group */
  #renderGroupStatus(group) {
    const { rules } = this.#model
    const members = searchRules(this.#model, '').filter(rule => rule.group === group)
    const unsafe = members.some(rule => isUnsafe(rule, rules[rule.name]))
    const on = members.filter(({ name }) => rules[name]).length
    const text = on === members.length ? 'All on' : on === 0 ? 'All off' : `${on} of ${members.length} on`
    return h('span', { class: `small ${unsafe ? 'warn' : 'muted'}` }, unsafe ? `${members.length - on} off` : text)
  }

  /**
   * @param {Rule} rule
   * @param {string} query
   */
  #renderRule(rule, query) {
    const { rules, baseline, onChange } = this.#model
    const { name, title, summary, section, description, whenOff } = rule
    const on = rules[name]
    const changed = on !== baseline[name]
    const unsafe = isUnsafe(rule, on)
    const note =
      (changed || on !== PROFILES[0].rules[name]) &&
      h(
        'div',
        { class: `setting-note ${unsafe ? 'unsafe' : ''}` },
        h('p', null, on ? description : whenOff),
        unsafe && this.#renderOffer(name),
      )
    const tooltip = `${name}: ${description}\nWithout it: ${whenOff}`
    return renderSettingRow(
      { id: `${this.#id}-${name}`, title, summary, query, changed, source: section, tooltip, note },
      attributes => renderSwitch(attributes, on, value => onChange({ ...rules, [name]: value })),
    )
  }

  /**
   * Offers the scenario of a disabled safety rule, and the other settings that it needs.
   * @param {string} name
   */
  #renderOffer(name) {
    const { draft, onMeetNeeds } = this.#model
    const unmet = listUnmetNeeds(name, draft)
    const status = explainNeeds(name, draft)
    const accept = () => {
      document.getElementById(`${this.#id}-${name}`)?.focus() // The button is about to disappear.
      onMeetNeeds(name)
    }
    return [
      status && h('p', { role: 'status' }, status),
      h(
        'div',
        { class: 'setting-offer' },
        unmet.length > 0 &&
          h(
            'button',
            { class: 'btn', key: 'meet', onclick: accept },
            `Change ${unmet.length > 1 ? 'these settings' : 'this setting'} too`,
          ),
        // Every safety rule has a scenario of the same name. It opens in another tab, so that the draft is not lost.
        h('a', { key: 'scenario', href: `#/scenario/${name}`, target: '_blank' }, 'Open the scenario'),
      ),
    ]
  }
}
defineComponent('rp-rule-list', RuleList)
