// The rules panel. It shows whether each invariant and lemma holds at the cursor, and which protocol rules are
// enabled.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { counterexampleButton } from './counterexample-button.js'
import { openDialog } from './lazy.js'
import { whyViolatedButton } from './why.js'
import { INVARIANTS, LEMMAS, PROFILES, RULE_KINDS, RULES } from '../model/schema-rules.js'

/** @typedef {(typeof RULES)[number]} RuleInfo */
/** @typedef {import('../net/wire.js').Finding} Finding */

class RulesPanel extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'config')

  render() {
    const { cursor } = this.state
    const { config } = this.app.store
    const { violations = [], warnings = [] } = this.app.store.branch?.info ?? {}
    const broken = violations.filter(finding => finding.event <= cursor)
    const warned = warnings.filter(finding => finding.event <= cursor)
    return [
      h('h3', null, `invariants after ${cursor} events`),
      h(
        'ul',
        { class: 'invariants' },
        INVARIANTS.map(property =>
          this.#renderProperty(
            property,
            'violated',
            broken.find(violation => violation.invariant === property.name),
          ),
        ),
      ),
      h('h3', null, 'supporting lemmas'),
      h(
        'ul',
        { class: 'invariants' },
        LEMMAS.map(property =>
          this.#renderProperty(
            property,
            'warning',
            warned.find(warning => warning.lemma === property.name),
          ),
        ),
      ),
      h(
        'div',
        { class: 'row panel-header' },
        h('span', { class: 'grow' }, 'Profile ', h('strong', null, config.profile || 'custom')),
        h('button', { class: 'btn', onclick: () => openDialog('rp-new-cluster-dialog', { config }) }, 'Change rules…'),
      ),
      h(
        'p',
        { class: 'small muted' },
        'Changing the rules starts a new run with the same settings. To see their effect on this run instead: ',
        h('button', { class: 'link', onclick: () => openDialog('rp-replay-dialog') }, 'Replay with other rules…'),
      ),
      RULES.some(({ name, kind }) => kind === 'safety' && !isRuleEnabled(name, config)) &&
        h(
          'p',
          { class: 'note row small', key: 'violated' },
          'A safety rule is disabled.',
          counterexampleButton(this.app),
        ),
      Object.entries(RULE_KINDS).map(([kind, heading]) => [
        h('h3', null, heading),
        h(
          'ul',
          { class: 'rules' },
          RULES.filter(rule => rule.kind === kind).map(rule =>
            this.#renderRule(rule, isRuleEnabled(rule.name, config)),
          ),
        ),
      ]),
    ]
  }

  /**
   * Renders an invariant or lemma, with the event at which it first failed.
   * @param {(typeof INVARIANTS)[number]} property @param {'violated'|'warning'} failedStatus  The status to show if it has failed. @param {Finding} [finding]
   */
  #renderProperty(property, failedStatus, finding) {
    const [sign, statusText] = failedStatus === 'violated' ? ['✗', ', violated'] : ['!', ', warning']
    return h(
      'li',
      { class: finding ? failedStatus : '', key: property.name },
      h('span', { class: finding ? 'warn' : 'success', 'aria-hidden': 'true' }, finding ? sign : '✓'),
      h(
        'div',
        null,
        h('span', { title: property.statement }, property.name),
        ' ',
        h('span', { class: 'muted small' }, property.section),
        h('span', { class: 'visually-hidden' }, finding ? statusText : ', holds'),
        finding &&
          h(
            'p',
            { class: 'small' },
            this.#renderEventLink(finding.event, 'At '),
            ': ',
            finding.text,
            failedStatus === 'violated'
              ? [' ', whyViolatedButton(this.app, property.name)]
              : this.#renderPrecedingEdit(finding),
          ),
      ),
    )
  }

  /**
   * Renders a link to the manual edit or disk wipe that preceded a warning, or returns null if there was none.
   * @param {Finding} found
   */
  #renderPrecedingEdit({ edit }) {
    return edit ? [' · preceded by a manual edit or disk wipe at ', this.#renderEventLink(edit)] : null
  }

  /** @param {number} seq @param {string} [before] */
  #renderEventLink(seq, before = '') {
    return h('button', { class: 'link', onclick: () => this.app.seek(seq) }, `${before}event ${seq}`)
  }

  /** @param {RuleInfo} rule @param {boolean} on */
  #renderRule(rule, on) {
    const off = rule.kind === 'safety' && !on
    return h(
      'li',
      { key: rule.name },
      h(
        'details',
        null,
        h(
          'summary',
          null,
          h('span', { class: `switch ${on ? 'on' : ''}` }, on ? 'on' : 'off'),
          h('span', { class: off ? 'warn' : '' }, ruleLabel(rule.name)),
          h('span', { class: 'muted small' }, rule.section),
        ),
        h('p', { class: 'small' }, rule.does),
        h('p', { class: 'small muted' }, h('strong', null, 'Without it: '), rule.without),
      ),
    )
  }
}
defineComponent('rp-rules', RulesPanel)

/**
 * Reports whether a rule is enabled in a configuration, falling back to the profile's default.
 * @param {string} name
 * @param {import('../net/wire.js').Config} config
 */
export function isRuleEnabled(name, config) {
  const profile = PROFILES.find(candidate => candidate.name === config.profile) ?? PROFILES[0]
  return config.rules?.[name] ?? profile.rules[name] ?? false
}

/** Converts a camelCase rule name to words, such as "preVote" to "pre vote". @param {string} name */
export function ruleLabel(name) {
  return name.replace(/[A-Z]/g, letter => ` ${letter.toLowerCase()}`)
}
