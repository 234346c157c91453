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

    // If the parent component supplies the query, it also renders the search field, so this list omits its own.
    const hasOwnSearch = this.#model.query === undefined
    const searchControls = hasOwnSearch && [
      renderSearchField('Search rules', query, search),
      h('p', { class: 'small muted', role: 'status' }, found.length === 0 && 'No rules match.'),
    ]

    const groups = RULE_GROUPS.map(group => {
      const rules = found.filter(rule => rule.group === group)
      return rules.length > 0 && this.#renderGroup(group, rules, query)
    })
    return [searchControls, groups]
  }

  /**
   * Renders a collapsible group of rules. A search expands it, without changing whether it is expanded afterward.
   * @param {string} group
   * @param {Rule[]} rules
   * @param {string} query
   */
  #renderGroup(group, rules, query) {
    const searching = query.trim() !== ''
    const remember = (/** @type {any} */ event) => {
      if (event.currentTarget.open) this.#expanded.add(group)
      else this.#expanded.delete(group)
    }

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

  /**
   * Renders how many of a group's rules are on, whatever the search query. It is a warning if a safety rule is off.
   * @param {string} group
   */
  #renderGroupStatus(group) {
    const { rules } = this.#model
    const members = searchRules(this.#model, '').filter(rule => rule.group === group)
    const onCount = members.filter(({ name }) => rules[name]).length
    const offCount = members.length - onCount

    const hasUnsafeRule = members.some(rule => isUnsafe(rule, rules[rule.name]))
    if (hasUnsafeRule) return h('span', { class: 'small warn' }, `${offCount} off`)

    let text = `${onCount} of ${members.length} on`
    if (offCount === 0) text = 'All on'
    else if (onCount === 0) text = 'All off'
    return h('span', { class: 'small muted' }, text)
  }

  /**
   * Renders a rule's switch. A note explains a value that the user has changed or that differs from the paper.
   * @param {Rule} rule
   * @param {string} query
   */
  #renderRule(rule, query) {
    const { rules, baseline, onChange } = this.#model
    const { name, title, summary, section, description, whenOff } = rule
    const isOn = rules[name]
    const changed = isOn !== baseline[name]

    const [paper] = PROFILES
    const needsNote = changed || isOn !== paper.rules[name]
    const note = needsNote && this.#renderNote(rule, isOn)

    const tooltip = `${name}: ${description}\nWithout it: ${whenOff}`
    const row = { id: `${this.#id}-${name}`, title, summary, query, changed, source: section, tooltip, note }
    const setRule = (/** @type {boolean} */ value) => onChange({ ...rules, [name]: value })
    return renderSettingRow(row, attributes => renderSwitch(attributes, isOn, setRule))
  }

  /**
   * Renders the effect of a rule's current value, and offers its scenario if that value is unsafe.
   * @param {Rule} rule
   * @param {boolean} isOn
   */
  #renderNote(rule, isOn) {
    const unsafe = isUnsafe(rule, isOn)
    return h(
      'div',
      { class: `setting-note ${unsafe ? 'unsafe' : ''}` },
      h('p', null, isOn ? rule.description : rule.whenOff),
      unsafe && this.#renderOffer(rule.name),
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
      const ruleSwitch = document.getElementById(`${this.#id}-${name}`)
      ruleSwitch?.focus() // The button is about to disappear.
      onMeetNeeds(name)
    }
    const acceptLabel = unmet.length > 1 ? 'Change these settings too' : 'Change this setting too'
    const acceptButton = unmet.length > 0 && h('button', { class: 'btn', key: 'meet', onclick: accept }, acceptLabel)

    // Every safety rule has a scenario of the same name. It opens in another tab, so that the draft is not lost.
    const scenarioLink = h('a', { key: 'scenario', href: `#/scenario/${name}`, target: '_blank' }, 'Open the scenario')

    return [
      status && h('p', { role: 'status' }, status),
      h('div', { class: 'setting-offer' }, acceptButton, scenarioLink),
    ]
  }
}
defineComponent('rp-rule-list', RuleList)
