// The chips that name the safety rules that are off, and the other rules that differ from the profile. Their labels
// lead to the rules' switches, and the cross turns the safety rules back on. If only the profile turns safety rules
// off, the chip names the profile instead.

import {
  couldRevealAnswer,
  findDeviatingProfile,
  getRuleTitle,
  restoreRules,
  summarizeRules,
} from '../app/settings/restore-rules.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { icon } from '../components/icons.js'
import { openDialog } from '../components/lazy.js'
import { openMenu } from '../components/menu.js'
import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { listDisabledRules } from '../model/rules/disabled-rules.js'
import { PROFILES, RULES } from '../model/schema/schema-rules.js'
import { listShownChanges } from './disabled-rules-slot.js'
import { isWaitingFor } from '../app/store.js'

/** @import { ChangedRule } from '../model/rules/disabled-rules.js' */
/** @import { Child } from '../components/vdom.js' */

class RulesChip extends Component {
  static watchedKeys = stateKeys(
    'waitingInputs',
    'answers',
    'askedInClass',
    'atChallenge',
    'branch',
    'connection',
    'cursor',
    'holdReason',
    'readOnlyReason',
    'revision',
  )

  /** A challenge's rules are part of the challenge, and a presentation shows no settings. */
  get canChangeRules() {
    const { store } = this.app
    if (store.disabledReason || store.challenge) return false
    return this.state.sessionScreen === 'playground' && !this.state.presenting
  }

  /**
   * Renders the label that names the rules.
   * @param {ChangedRule[]} rules
   * @param {string} menuTitle  The title of the menu that lists several rules.
   * @param {Child} [symbol]
   */
  renderLabel(rules, menuTitle, symbol) {
    const nodeCount = (this.app.store.state?.nodes.length ?? 1) - 1 // Node IDs start at 1.
    const titles = formatRuleTitles(rules)
    const text = [h('b', null, `${summarizeRules(rules, nodeCount)}:`), ` ${titles}`]
    if (!this.canChangeRules) return renderStaticLabel(text, titles, symbol)

    return h(
      'button',
      {
        class: 'disabled-rules-label',
        title: titles,
        'aria-haspopup': rules.length > 1 ? 'menu' : 'dialog',
        onclick: (/** @type {any} */ event) => openRules(rules, nodeCount, menuTitle, event.currentTarget),
      },
      symbol,
      h('span', null, text),
    )
  }
}

class ChangedRulesChip extends RulesChip {
  render() {
    const rules = listShownChanges(this.app.store)
    return rules.length > 0 ? [this.renderLabel(rules, 'Rules that differ from the profile')] : []
  }
}
defineComponent('rp-changed-rules', ChangedRulesChip)

class DisabledRulesChip extends RulesChip {
  render() {
    const { branch, config, state } = this.app.store
    const rules = state ? listDisabledRules(config.rules ?? {}, state) : []
    if (!state || rules.length === 0) return []

    // If only the profile turns the rules off, the chip names the profile instead.
    const profile = findDeviatingProfile(rules, config.rules, branch?.info.changedRules)
    if (profile) return [this.#renderProfile(profile)]

    if (couldRevealAnswer(rules, this.state)) {
      const tooltip = 'The rule is named once you have answered the questions.'
      return [renderStaticLabel('A safety rule is off', tooltip, icon('deviation'))]
    }

    return [
      this.renderLabel(rules, 'Safety rules that are off', icon('deviation')),
      this.canChangeRules && this.#renderRestoreButton(rules),
    ]
  }

  /** @param {ChangedRule[]} rules */
  #renderRestoreButton(rules) {
    const label = rules.length > 1 ? `Turn the ${rules.length} rules back on` : 'Turn the rule back on'
    const isWaiting = isWaitingFor(this.state, { name: 'restore-rules' })
    const onclick = () => isWaiting || restoreRules(this.app, rules) // A double click must not create two branches.
    return h(
      'button',
      { class: 'disabled-rules-restore', 'aria-label': label, title: label, ...markWaiting(isWaiting), onclick },
      icon('close'),
    )
  }

  /**
   * Renders the profile's name. If the user can change rules, it opens a menu of the differences from the paper.
   * @param {(typeof PROFILES)[number]} profile
   */
  #renderProfile({ name, description }) {
    const attributes = { class: 'disabled-rules-label profile-label', title: description }
    const text = h('span', null, `Profile: ${name}`)
    if (!this.canChangeRules) return h('span', attributes, text)
    const onclick = (/** @type {any} */ event) =>
      openDifferences(this.app.store.config.rules ?? {}, event.currentTarget)
    return h('button', { ...attributes, 'aria-haspopup': 'menu', onclick }, text)
  }
}
defineComponent('rp-disabled-rules', DisabledRulesChip)

/**
 * Joins the titles of rules. If some are on and others are off, each title says which.
 * @param {ChangedRule[]} rules
 */
function formatRuleTitles(rules) {
  const isMixed = rules.some(rule => rule.isOn !== rules[0].isOn)
  const titles = rules.map(({ name, isOn }) => {
    const title = getRuleTitle(name)
    const status = isOn ? 'on' : 'off'
    return isMixed ? `${title} (${status})` : title
  })
  return titles.join(', ')
}

/**
 * @param {Child} text
 * @param {string} title
 * @param {Child} symbol
 */
function renderStaticLabel(text, title, symbol) {
  return h('span', { class: 'disabled-rules-label', title }, symbol, h('span', null, text))
}

/**
 * Opens the switch of the only rule, or a menu of the rules.
 * @param {ChangedRule[]} rules
 * @param {number} nodeCount
 * @param {string} title
 * @param {HTMLElement} opener
 */
function openRules(rules, nodeCount, title, opener) {
  if (rules.length === 1) return openSwitch(rules[0])
  const items = rules.map(rule => ({
    label: getRuleTitle(rule.name),
    note: summarizeRules([rule], nodeCount),
    run: () => openSwitch(rule),
  }))
  openMenu({ title, opener, items })
}

/**
 * Opens a menu of the cluster's rules that differ from the paper, with the safety rules first.
 * @param {Record<string, boolean>} clusterRules
 * @param {HTMLElement} opener
 */
function openDifferences(clusterRules, opener) {
  const [paper] = PROFILES
  const differences = RULES.filter(({ name }) => clusterRules[name] !== paper.rules[name])
  const safetyRules = differences.filter(({ kind }) => kind === 'safety')
  const otherRules = differences.filter(({ kind }) => kind !== 'safety')

  const items = [...safetyRules, ...otherRules].map(({ name, title }) => ({
    label: title,
    note: clusterRules[name] ? 'On' : 'Off',
    run: () => void openDialog('rp-settings', { query: title }),
  }))
  openMenu({ title: 'Rules that differ from the Raft paper', opener, items })
}

/**
 * Opens Settings, or the overrides of the first node that changes the rule.
 * @param {ChangedRule} rule
 */
function openSwitch({ name, nodes, isClusterWide }) {
  if (isClusterWide) void openDialog('rp-settings', { query: getRuleTitle(name) })
  else void openDialog('rp-node-config-dialog', { node: nodes[0] })
}
