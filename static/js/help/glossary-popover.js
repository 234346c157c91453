// The popover that shows a glossary definition next to its term. It closes on Escape, on an outside click, or on a
// second click on the term.

import { h, patch } from '../components/vdom.js'

/** @import { GlossaryEntry } from '../model/text/glossary.js' */

/** The id of the popover element. */
export const GLOSSARY_POPOVER_ID = 'glossary-popover'

/** The minimum distance between the popover and the term or the window's edge, in pixels. */
const POPOVER_GAP = 6

const popover = document.createElement('div')
popover.id = GLOSSARY_POPOVER_ID
popover.className = 'glossary-popover'
popover.popover = 'auto'
popover.tabIndex = -1
popover.setAttribute('role', 'dialog')
popover.addEventListener('keydown', event => {
  if (event.key !== 'Escape') return
  event.preventDefault() // This keeps Escape from also closing the panel that contains the term.
  popover.hidePopover()
})
document.body.append(popover)

// Before version 18.3, Safari on iOS does not close a popover when the user taps outside it.
document.addEventListener(
  'pointerdown',
  ({ target }) => {
    const ownElements = `#${GLOSSARY_POPOVER_ID}, [popovertarget="${GLOSSARY_POPOVER_ID}"]`
    const isOwn = target instanceof Element && target.closest(ownElements)
    if (!isOwn && popover.matches(':popover-open')) popover.hidePopover()
  },
  true,
)

/**
 * Fills the popover with a term's definition, and positions it once the browser has opened it.
 * @param {GlossaryEntry} term
 * @param {HTMLElement} anchor
 */
export function showDefinition({ name, definition, section }, anchor) {
  popover.setAttribute('aria-label', name)
  patch(popover, [
    h('p', null, h('strong', null, name), ' ', h('span', { class: 'small muted' }, section)),
    h('p', null, definition),
  ])
  requestAnimationFrame(() => {
    if (!popover.matches(':popover-open')) return
    positionPopover(anchor)
    popover.focus({ preventScroll: true })
  })
}

/**
 * Positions the popover beside the term's paragraph so that the text stays readable. If there is no space, it goes
 * below or above the term.
 * @param {HTMLElement} anchor
 */
function positionPopover(anchor) {
  const { width, height } = popover.getBoundingClientRect()
  const anchorBox = anchor.getBoundingClientRect()
  const text = (anchor.closest('p, dl, ul, ol') ?? anchor).getBoundingClientRect()
  const requiredWidth = width + 2 * POPOVER_GAP

  let left
  let top = anchorBox.top - POPOVER_GAP
  if (innerWidth - text.right > requiredWidth) {
    left = text.right + POPOVER_GAP
  } else if (text.left > requiredWidth) {
    left = text.left - width - POPOVER_GAP
  }
  if (!left) {
    const spaceBelow = innerHeight - anchorBox.bottom
    const goesAbove = spaceBelow < height + 2 * POPOVER_GAP && anchorBox.top > spaceBelow
    top = goesAbove ? top - height : anchorBox.bottom + POPOVER_GAP
    left = Math.max(POPOVER_GAP, Math.min(anchorBox.left, innerWidth - requiredWidth + POPOVER_GAP))
  }

  popover.style.left = `${left}px`
  popover.style.top = `${Math.max(POPOVER_GAP, Math.min(top, innerHeight - height - POPOVER_GAP))}px`
}
