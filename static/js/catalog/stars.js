// Renders the star rating of a challenge solution.

import { h } from '../components/vdom.js'

/**
 * Renders three stars, of which `count` are earned, with a text for screen readers.
 * @param {number} count  From 0 to 3.
 */
export const starRating = count =>
  h(
    'span',
    { class: 'stars' },
    h('span', { 'aria-hidden': 'true' }, '★'.repeat(count), h('span', { class: 'unearned' }, '★'.repeat(3 - count))),
    h('span', { class: 'visually-hidden' }, `${count} of 3 stars`),
  )
