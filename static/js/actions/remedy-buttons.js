// Renders the buttons that apply a remedy, for the stall notice and the checklist.

import { h } from '../components/vdom.js'
import { replayButton } from './replay-button.js'

/**
 * Renders buttons that apply the remedy's actions and turn on its rule. A read-only user gets no buttons.
 * @param {import('../app/app.js').App} app
 * @param {Pick<import('../net/wire.js').ServerHint, 'fix'|'rule'>} remedy
 */
export function renderRemedyButtons(app, { fix, rule }) {
  if (app.store.disabledReason) return null
  const onclick = () => fix?.actions.forEach(action => void app.act(action))
  return [fix && h('button', { class: 'btn', onclick }, fix.label), rule && replayButton(app, rule)]
}
