// Renders the buttons that apply a remedy, for the stall notice and the checklist.

import { h } from '../components/vdom.js'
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
  const onclick = () => fix?.actions.forEach(action => void app.act(action))
  return [fix && h('button', { class: 'btn', onclick }, fix.label), rule && replayButton(app, rule)]
}
