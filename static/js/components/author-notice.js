// The notice on a scenario that is not in the catalog. Anyone can write one and give it the title of a built-in lesson.

import { isInCatalog } from '../app/teaching/progress.js'
import { hasProse } from '../app/teaching/scenario-kind.js'
import { AUTHOR_NOTICE } from '../app/store.js'
import { h } from './vdom.js'

/** @import { Store } from '../app/store.js' */

/**
 * Renders the notice, or returns null if the scenario has no prose, it is in the catalog, or the notice was dismissed.
 * The caller must watch `scenario`, `localScenarios` and `dismissedNotices`.
 * @param {Store} store
 */
export function renderAuthorNotice(store) {
  const { dismissedNotices, page, scenario } = store.view
  if (!scenario || !hasProse(scenario)) return null
  // A handout is a file from its author, so it has no site to be mistaken for.
  if (isInCatalog(store.view) || page === 'handout' || dismissedNotices.includes(AUTHOR_NOTICE)) return null

  let kind = 'lesson'
  if (store.isFinding) kind = 'report'
  else if (store.challenge) kind = 'challenge'
  const origin = h('strong', null, `This ${kind} comes from someone else,`)

  const onclick = () => store.set({ dismissedNotices: [...dismissedNotices, AUTHOR_NOTICE] })
  return h(
    'section',
    { class: 'notice author-notice', key: 'author', 'aria-label': 'Author' },
    h('p', null, origin, ' not from this site. Be careful with its links.'),
    h('button', { class: 'btn ghost icon', 'aria-label': 'Hide the notice about the author', onclick }, '✕'),
  )
}
