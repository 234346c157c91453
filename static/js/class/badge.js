// Badges that identify students at a glance. Each badge is a shape in a color, and the first 128 students get
// distinct badges.

import { h } from '../components/vdom.js'

/**
 * The badge shapes, as SVG paths in a 16 × 16 box.
 * @type {[name: string, path: string][]}
 */
const SHAPES = [
  ['circle', 'M8 3a5 5 0 1 1 0 10A5 5 0 0 1 8 3z'],
  ['square', 'M3.5 3.5h9v9h-9z'],
  ['triangle', 'M8 2.6 13.8 13H2.2z'],
  ['diamond', 'M8 1.8 14.2 8 8 14.2 1.8 8z'],
  ['star', 'm8 1.6 1.9 4.2 4.6.5-3.4 3.1.9 4.5L8 11.6l-4 2.3.9-4.5L1.5 6.3l4.6-.5z'],
  ['cross', 'M6 2.5h4V6h3.5v4H10v3.5H6V10H2.5V6H6z'],
  ['moon', 'M10.5 2.5a6 6 0 1 0 0 11 7 7 0 0 1 0-11z'],
  ['heart', 'M8 13.6 2.8 8.2a3.2 3.2 0 0 1 5.2-3.7 3.2 3.2 0 0 1 5.2 3.7z'],
  ['drop', 'M8 1.8c2 3.2 4.2 5 4.2 7.8a4.2 4.2 0 0 1-8.4 0C3.8 6.8 6 5 8 1.8z'],
  ['hexagon', 'M8 1.8 13.4 5v6L8 14.2 2.6 11V5z'],
  ['bolt', 'M9.5 1.5 3.5 9H7l-.8 5.5L12.5 7H9z'],
  ['ring', 'M8 2.5a5.5 5.5 0 1 1 0 11 5.5 5.5 0 0 1 0-11zm0 3a2.5 2.5 0 1 0 0 5 2.5 2.5 0 0 0 0-5z'],
  ['arrow', 'M8 2l5.5 6H10.2v6H5.8V8H2.5z'],
  ['hourglass', 'M3.5 2.5h9L9.2 8l3.3 5.5h-9L6.8 8z'],
  ['flag', 'M4 1.8h1.5v1L13 5.5 5.5 8.5v5.7H4z'],
  ['wave', 'M2 6.5c2-3.5 4-3.5 6 0s4 3.5 6 0v4c-2 3.5-4 3.5-6 0s-4-3.5-6 0z'],
]
const COLORS = ['blue', 'orange', 'teal', 'pink', 'olive', 'violet', 'red', 'green']

/** @typedef {{icon: number, color: number}} BadgeOwner */

/** @param {BadgeOwner} of */
export const describeBadge = ({ icon, color }) => `${COLORS[color % COLORS.length]} ${SHAPES[icon % SHAPES.length][0]}`

/** @param {BadgeOwner} of */
export function renderBadge({ icon, color }) {
  return h(
    'svg',
    { class: `student-badge badge-color-${(color % COLORS.length) + 1}`, viewBox: '0 0 16 16', 'aria-hidden': 'true' },
    h('path', { d: SHAPES[icon % SHAPES.length][1] }),
  )
}

/** Renders the raised-hand icon. */
export const handIcon = () =>
  h(
    'svg',
    { class: 'hand-icon', viewBox: '0 0 16 16', 'aria-hidden': 'true' },
    h('path', {
      d: 'M4.9 8.4V3.7a.95.95 0 0 1 1.9 0v3.4h.3V2.3a.95.95 0 0 1 1.9 0v4.8h.3V3.1a.95.95 0 0 1 1.9 0V8h.3V5.3a.9.9 0 0 1 1.8 0v4.6c0 2.9-1.8 4.8-4.5 4.8-2.2 0-3.3-1-4.4-2.9L2.5 9c-.6-1.1.8-1.9 1.5-1.1z',
    }),
  )
