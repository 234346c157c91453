// The dialog for changing one node's overrides of rules, timers and clock speed during a run.

import { meetNeeds } from '../app/settings/bug-settings.js'
import { createDraft } from '../app/settings/settings.js'
import { openDialog } from '../components/lazy.js'
import { h } from '../components/vdom.js'
import { Dialog } from '../components/dialog.js'
import { defineComponent } from '../components/component.js'
import { renderNodeConfigForm } from './node-config-form.js'
import { nodeName } from '../model/text/names.js'
import { parseNodeOverrides } from '../model/rules/node-config.js'

/** @import { NodeOverrides } from '../model/rules/node-config.js' */

class NodeConfigDialog extends Dialog {
  /** @type {NodeOverrides} */
  overrides = {}
  /**
   * The node's overrides at the time the dialog was opened.
   * @type {NodeOverrides}
   */
  initialOverrides = {}

  connectedCallback() {
    this.initialOverrides = parseNodeOverrides(this.app.store.state?.nodes[this.args.node].overrides ?? '')
    this.overrides = this.initialOverrides
    super.connectedCallback()
  }

  get heading() {
    return `Overrides for ${nodeName(this.args.node)}`
  }

  get submitLabel() {
    return 'Apply'
  }

  get sizeCssClass() {
    return 'large'
  }

  get disabledReason() {
    return JSON.stringify(this.overrides) === JSON.stringify(this.initialOverrides) ? 'No changes yet' : ''
  }

  renderBody() {
    /** @param {NodeOverrides} overrides */
    const change = overrides => {
      this.overrides = overrides
      this.refresh()
    }
    return [
      h(
        'p',
        { class: 'small muted' },
        'Empty fields use the cluster’s settings. A new timeout takes effect the next time the timer starts.',
      ),
      renderNodeConfigForm(this.overrides, this.app.store.configAtCursor, change, {
        draft: this.#draft,
        onMeetNeeds: rule => this.#continueInSettings(rule),
      }),
      Object.keys(this.overrides).length > 0 &&
        h('button', { class: 'btn', onclick: () => change({}) }, 'Remove all overrides'),
    ]
  }

  /** The configuration of a new run in which the node starts with the overrides in this dialog. */
  get #draft() {
    const draft = createDraft(this.app.store.configAtCursor)
    return { ...draft, overrides: { ...draft.overrides, [nodeName(this.args.node)]: this.overrides } }
  }

  /**
   * Proposes a new run that has the settings that a rule's scenario needs, because they apply to the whole cluster.
   * @param {string} rule
   */
  #continueInSettings(rule) {
    const proposal = meetNeeds(rule, this.#draft)
    this.close()
    this.remove()
    void openDialog('rp-settings', { tab: 'cluster', proposal })
  }

  submit() {
    return this.app.act({ do: 'override', node: this.args.node, overrides: this.overrides }).then(done => done !== null)
  }
}
defineComponent('rp-node-config-dialog', NodeConfigDialog)
