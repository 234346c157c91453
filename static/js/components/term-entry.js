// One entry of the glossary, beside the word that it explains. Escape closes it, and a click elsewhere or on the word again.

import { h, patch } from './vdom.js'

/** The id of the element that shows an entry. */
export const ENTRY = 'term-entry'

/** Between the word and its entry, and at least to the edge of the window, px. */
const GAP = 6

const entry = document.createElement('div')
entry.id = ENTRY
entry.className = 'term-entry'
entry.popover = 'auto'
entry.tabIndex = -1
entry.setAttribute('role', 'dialog')
entry.addEventListener('keydown', event => {
  if (event.key !== 'Escape') return
  event.preventDefault() // it closes nothing else: not the sheet in which the word stands
  entry.hidePopover()
})
document.body.append(entry)

/** Fills the element that a word is about to show. @param {import('../model/glossary.js').Term} term @param {HTMLElement} word */
export function openEntry({ name, says, section }, word) {
  entry.setAttribute('aria-label', name)
  patch(entry, [
    h('p', null, h('strong', null, name), ' ', h('span', { class: 'small muted' }, section)),
    h('p', null, says),
  ])
  requestAnimationFrame(() => {
    if (!entry.matches(':popover-open')) return
    place(word)
    entry.focus({ preventScroll: true })
  })
}

/** Puts it beside the text in which the word stands, so that this can be read on; where there is no room, under the word or above it. @param {HTMLElement} word */
function place(word) {
  const { width, height } = entry.getBoundingClientRect()
  const at = word.getBoundingClientRect()
  const text = (word.closest('p, dl, ul, ol') ?? word).getBoundingClientRect()
  const room = width + 2 * GAP
  const beside = innerWidth - text.right > room ? text.right + GAP : text.left > room ? text.left - width - GAP : 0
  const above = innerHeight - at.bottom < height + 2 * GAP && at.top > innerHeight - at.bottom
  const top = beside ? at.top - GAP : above ? at.top - GAP - height : at.bottom + GAP
  entry.style.left = `${beside || Math.max(GAP, Math.min(at.left, innerWidth - room + GAP))}px`
  entry.style.top = `${Math.max(GAP, Math.min(top, innerHeight - height - GAP))}px`
}
