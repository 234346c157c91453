// Replays the current branch with rules changed.

import { isWaitingFor } from '../app/store.js'
import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'

/** @import { App } from '../app/app.js' */

/**
 * Replays the current branch's actions with some rules changed, and switches to the resulting branch. Only the task of
 * an input may call it.
 * @param {App} app
 * @param {Record<string, boolean>} rules
 */
export async function replayWithRules(app, rules) {
  app.playback.pause()
  const response = await app.request({ do: 'replay', branch: app.store.view.branch, rules })
  if (response?.branch) app.switchBranch(response.branch)
}

/**
 * Renders a button that replays with one rule turned on, or returns false if the user cannot change the session. The
 * text beside the button must name the rule.
 * @param {App} app
 * @param {string} rule
 */
export function replayButton(app, rule) {
  if (app.store.disabledReason) return false
  const onclick = () => app.enqueue('replay', () => replayWithRules(app, { [rule]: true }))
  const isWaiting = isWaitingFor(app.store.view, { name: 'replay' })
  return h(
    'button',
    { class: 'btn', ...markWaiting(isWaiting), onclick: isWaiting ? null : onclick },
    'Replay with the rule on',
  )
}
