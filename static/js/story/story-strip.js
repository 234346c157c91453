// The story strip, a row of chips that summarizes a run.

import { h } from '../components/vdom.js'
import { drawIcon } from '../components/viewer-icons.js'
import { termColor } from '../model/text/format.js'
import { VISIBLE_MOMENTS } from '../model/key-moments/key-moments.js'
import { listMomentChips } from './chips.js'

/** @import { App } from '../app/app.js' */
/** @import { Branch } from '../app/session/branches.js' */
/** @import { Chip } from './chips.js' */

const DIAMOND = 'M8 3l5 5-5 5-5-5z'
const CROSS = 'M4 4l8 8M12 4l-8 8'

/** @type {Record<Exclude<Chip['kind'], ''>, string>} */
const ICON_PATHS = {
  crash: CROSS,
  loss: CROSS,
  restart: 'M13 8a5 5 0 1 1-1.6-3.7M12 1.8v3H9',
  partition: 'M9.5 2 6 6.5l4 3L6.5 14',
  heal: 'M2.5 8h11M5 5.5 2.5 8 5 10.5M11 5.5 13.5 8 11 10.5',
  interference: 'M9 1.8 3.5 9H8l-1 5.2L12.5 7H8z',
  timeout: 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2zM8 4.8V8l2.2 1.4',
  win: 'M3 12V5l2.8 3L8 4l2.2 4L13 5v7z',
  defeat: DIAMOND,
  campaigns: DIAMOND,
  split: 'M6.5 3.5 2 8l4.5 4.5zM9.5 3.5 14 8l-4.5 4.5z',
  deletion: 'M3 4.5h10M6.5 2.5h3M4.5 4.5l.6 9h5.8l.6-9',
  snapshot: 'M8 2v7.5M5 6.8l3 3 3-3M3 11v2.5h10V11',
  commit: 'M3.2 8.4l3.2 3.2 6.4-7',
  fork: 'M2 8h5c2 0 1.5-4 6-4M7 8c2 0 1.5 4 6 4',
  violation: 'M8 2.2 14.2 13.2H1.8zM8 6.5v3M8 11.3v.1',
}

/**
 * Renders a strip. Its chips are not tab stops, because the arrow keys and Undo do what a click on one does.
 * @param {object} strip
 * @param {string} strip.title  It is left out if there are no chips.
 * @param {Chip[]} strip.chips
 * @param {number} [strip.current]  The index of the chip that the stage shows, or -1. It defaults to the last one.
 * @param {(chip: Chip) => void} [strip.onSelect]
 */
export function renderStoryStrip({ title, chips, current = chips.length - 1, onSelect }) {
  const props = { class: onSelect ? 'story-strip selectable' : 'story-strip', key: 'story', 'aria-live': 'off' }
  if (chips.length === 0) return h('div', props)

  // The visible chips end with the one after the current chip, or later if that is needed to fill the strip.
  const preferredLast = Math.max(current + 1, VISIBLE_MOMENTS - 1)
  const last = Math.min(preferredLast, chips.length - 1)
  const first = Math.max(0, last + 1 - VISIBLE_MOMENTS)

  const items = []
  if (first > 0) items.push(renderFold('earlier', chips[first - 1], onSelect))
  for (let i = first; i <= last; i++) items.push(renderChip(chips[i], i - current, last - i, onSelect))
  if (last < chips.length - 1) items.push(renderFold('later', chips[last + 1], onSelect))

  // The chips that do not fit are left out at the end that is farther from the current one.
  const keepsLatest = current - first >= last - current
  const list = h('ol', { 'aria-label': title, class: keepsLatest ? 'keeps-latest' : null }, items)
  return h('div', props, h('p', { 'aria-hidden': 'true' }, title), list)
}

/**
 * Renders one chip of a strip.
 * @param {Chip} chip
 * @param {number} offset  The chip's position relative to the current one. It is positive for a later chip.
 * @param {number} age  The number of visible chips after this one.
 * @param {(chip: Chip) => void} [onSelect]
 */
function renderChip(chip, offset, age, onSelect) {
  const { seq, kind, label, term = 0 } = chip
  return h(
    'li',
    {
      class: offset > 0 ? 'story-chip later' : 'story-chip',
      key: `${seq} ${kind}`,
      title: label,
      'aria-current': offset === 0 && 'step',
      style: { '--age': String(age), '--term': `var(--term-${termColor(term)})` },
      onclick: onSelect && (() => onSelect(chip)),
    },
    kind && drawIcon(`story-${kind}`, ICON_PATHS[kind]),
    h('span', null, label),
  )
}

/**
 * Renders the item that stands for the folded chips at one end of a strip.
 * @param {'earlier'|'later'} end
 * @param {Chip} nearest  The nearest folded chip, which a click selects.
 * @param {(chip: Chip) => void} [onSelect]
 */
function renderFold(end, nearest, onSelect) {
  const onclick = onSelect && (() => onSelect(nearest))
  return h('li', { class: end === 'earlier' ? 'story-fold earlier' : 'story-fold', key: end, onclick }, 'More')
}

/**
 * Renders the latest key moments up to the cursor. It takes constant time, however long the run is.
 * @param {App} app
 * @param {Branch} branch
 */
export function renderStorySoFar(app, { journal, landmarks }) {
  return renderStoryStrip({
    title: 'So far',
    chips: listMomentChips(journal, app.store.view.cursor, { limit: VISIBLE_MOMENTS + 1 }),
    onSelect: ({ seq }) => app.seek(landmarks.nextStepBoundary(seq - 1)),
  })
}
