// The notice shown when a shared or stored run replays differently from the original, or stops early because one of
// its actions could not be applied.

import { announceChanges } from '../components/announcements.js'
import { h } from '../components/vdom.js'

/** @import { Branch } from '../app/session/branches.js' */
/** @import { Viewer } from '../app/viewer.js' */
/** @import { ReplayDivergence } from '../net/wire.js' */
/** @import { Child } from '../components/vdom.js' */

/**
 * Renders the divergence notice for a branch, or returns null if there is none or it was dismissed.
 * @param {Viewer} app
 * @param {Branch} branch
 * @param {() => unknown} [startCopy] Continues the branch in a new session.
 */
export function renderDivergenceNotice(app, branch, startCopy) {
  const { dismissedNotices, isDiverged } = app.store.view
  const { id, divergence, stopReason } = branch.info
  if (dismissedNotices.includes(id)) return null

  /** @type {Child[]} */
  const content = []
  if (divergence) {
    const seek = () => app.seek(divergence.event)
    content.push(describeDivergence(divergence, branch.info.length, seek), ' ')
  } else if (isDiverged) {
    content.push('Another branch differs from its recording. ')
  }
  if (stopReason) content.push(stopReason, ' ')
  if (isDiverged && startCopy) {
    content.push('This session is now read-only. ', linkButton('Continue with a copy', startCopy))
  }
  if (content.length === 0) return null

  const dismiss = () => app.store.set({ dismissedNotices: [...dismissedNotices, id] })
  const closeLabel = 'Close this notice'
  return h(
    'div',
    { class: 'notice divergence-notice', key: 'notice' },
    h('span', { class: 'notice-icon', 'aria-hidden': 'true' }, '≠'),
    announceChanges(h('p', { class: 'grow' }, content)),
    h('button', { class: 'btn ghost icon', 'aria-label': closeLabel, title: closeLabel, onclick: dismiss }, '✕'),
  )
}

/**
 * Describes where a replay differs from the original run. The description links to the first differing event, or to
 * the end of the run if that event no longer exists.
 * @param {ReplayDivergence} differs
 * @param {number} length The number of events on the branch.
 * @param {() => void} seek
 * @returns {Child[]}
 */
function describeDivergence({ event, last, text }, length, seek) {
  const eventLabel = last > event ? `events ${event} to ${last}` : `event ${event}`
  const [before, ...after] = text.split(eventLabel)
  if (after.length > 0) return [before, linkButton(eventLabel, seek), after.join(eventLabel)]
  return [text, ' ', linkButton(event > length ? 'Go to the end' : `Go to event ${event}`, seek)]
}

/**
 * @param {string} label
 * @param {() => void} run
 */
function linkButton(label, run) {
  return h('button', { class: 'link', onclick: run }, label)
}
