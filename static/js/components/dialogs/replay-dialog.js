// The dialog that replays the current branch's actions under different rules and compares the result with the
// original.

import { h } from '../vdom.js'
import { Dialog } from '../dialog.js'
import { defineComponent } from '../component.js'
import { isRuleEnabled, ruleLabel } from '../rules.js'
import { findFirstDifference } from '../../model/compare.js'
import { RULES } from '../../model/schema-rules.js'
import { renderRuleSwitches, withRuleChange } from './rule-switches.js'

class ReplayDialog extends Dialog {
  /** The ID of the branch to replay. */
  branch = 0
  /** The rule settings of the original branch. @type {Record<string, boolean>} */
  originalRules = {}
  /** The rules that differ in the replay, with their new values. @type {Record<string, boolean>} */
  changedRules = {}

  connectedCallback() {
    const { config, view } = this.app.store
    this.branch = view.branch
    this.originalRules = Object.fromEntries(RULES.map(({ name }) => [name, isRuleEnabled(name, config)]))
    // If safety rules were turned off, propose turning them back on, so that the user compares the bug with correct
    // Raft.
    if (!config.profile)
      this.changedRules = Object.fromEntries(
        RULES.filter(({ name, kind }) => kind === 'safety' && !this.originalRules[name]).map(({ name }) => [
          name,
          true,
        ]),
      )
    super.connectedCallback()
  }

  get heading() {
    return 'Replay with other rules'
  }

  get submitLabel() {
    return 'Replay'
  }

  get sizeCssClass() {
    return 'large'
  }

  get disabledReason() {
    return (
      this.app.store.disabledReason || (Object.keys(this.changedRules).length > 0 ? '' : 'Change at least one rule')
    )
  }

  renderBody() {
    const changes = Object.entries(this.changedRules).map(([name, on]) => `${ruleLabel(name)} ${on ? 'on' : 'off'}`)
    const name = this.state.branches?.get(this.branch)?.info.name
    return [
      h(
        'p',
        null,
        `All actions on “${name}” are replayed on a new branch, and the two branches are shown side by side.`,
      ),
      h(
        'p',
        { role: 'status' },
        'Changes: ',
        h('strong', { class: 'changed' }, changes.length > 0 ? changes.join(', ') : 'none yet'),
      ),
      renderRuleSwitches(this.originalRules, this.changedRules, (rule, on) => {
        this.changedRules = withRuleChange(this.originalRules, this.changedRules, rule, on)
        this.refresh()
      }),
    ]
  }

  async submit() {
    this.app.playback.pause()
    const response = await this.app.request({ do: 'replay', branch: this.branch, rules: this.changedRules })
    if (!response?.branch) return false
    const { branches } = this.state
    const [original, replayed] = [branches?.get(this.branch), branches?.get(response.branch)]
    if (!original || !replayed) return true
    this.app.switchBranch(response.branch)
    this.app.compareWith(this.branch)
    const difference = findFirstDifference(original.journal, replayed.journal)
    if (difference > 0) this.app.seek(difference)
    this.app.showToast(
      difference > 0
        ? `“${replayed.info.name}” first differs at event ${difference}.`
        : `“${replayed.info.name}” is identical to the original. These rules do not affect this run.`,
    )
    return true
  }
}
defineComponent('rp-replay-dialog', ReplayDialog)
