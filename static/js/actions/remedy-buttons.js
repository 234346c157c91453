// Renders the buttons that apply a remedy, for the stall notice and the checklist.

import { isWaitingFor } from '../app/store.js'
import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { replayButton } from './replay-button.js'

/** @import { App } from '../app/app.js' */
/** @import { ServerHint } from '../net/wire.js' */

/**
 * Renders buttons that apply the remedy's actions and turn on its rule. A read-only user gets no buttons.
 * @param {App} app
 * @param {Pick<ServerHint, 'fix'|'rule'>} remedy
 */
export function renderRemedyButtons(app, { fix, rule }) {
  if (app.store.disabledReason) return null
  const applyRemedy = async () => {
    for (const action of fix?.actions ?? []) {
      const done = await app.applyAction(action)
      if (!done) return
    }
  }
  // The button disappears with the stall, so a second click must not apply the remedy again.
  const isWaiting = isWaitingFor(app.store.view, { name: 'remedy' })
  const onclick = () => isWaiting || app.enqueue('remedy', applyRemedy)
  const props = { class: 'btn', ...markWaiting(isWaiting), onclick }
  return [fix && h('button', props, fix.label), rule && replayButton(app, rule)]
}
