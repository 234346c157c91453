// The title and the note that the sender of a link gave its run.

import { h } from '../components/vdom.js'

/** @import { View } from '../app/store.js' */

/**
 * Renders the note, if there is one.
 * @param {View} view
 */
export const renderNote = ({ heading }) => heading?.note && h('p', { class: 'run-note', key: 'note' }, heading.note)

/**
 * Renders the title and the note as a strip, for a top bar that has no room for them. That bar has the
 * title as a hidden heading.
 * @param {View} view
 * @param {string} [title]
 */
export function renderHeadingStrip(view, title = view.heading?.title) {
  if (!title && !view.heading?.note) return null
  return h(
    'div',
    { class: 'heading-strip', key: 'heading' },
    title && h('strong', { 'aria-hidden': 'true' }, title),
    renderNote(view),
  )
}
