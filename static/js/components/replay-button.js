// The button that replays the current branch with one rule changed.

import { h } from './vdom.js'

/**
 * Renders the button, or returns false if the user cannot change the session.
 * @param {import('../app/app.js').App} app
 * @param {string} rule
 * @param {boolean} enable
 */
export function replayButton(app, rule, enable) {
  const replay = async () => {
    app.playback.pause()
    const response = await app.request({ do: 'replay', branch: app.store.view.branch, rules: { [rule]: enable } })
    if (response?.branch) app.switchBranch(response.branch)
  }
  return (
    !app.store.disabledReason &&
    h('button', { class: 'btn', onclick: replay }, `Replay with ${rule} ${enable ? 'on' : 'off'}`)
  )
}
