// Renders the legend, which pairs each symbol in the views with its meaning, in a short and a full version.

import { h } from './vdom.js'
import { MEANINGS } from '../cluster/meanings.js'
import { measure } from '../diagram/elements.js'
import { toSentence } from '../model/format.js'
import { drawLegendSymbols } from './legend-symbols.js'

/** @typedef {import('../cluster/meanings.js').Sign} Sign */

/** The symbols that are needed to follow an election. @type {Sign[]} */
const SHORT_LEGEND_SYMBOLS = ['leader', 'timer', 'asks vote', 'reply', 'term', 'majority']

/** All symbols, grouped by where they appear. @internal @type {[title: string, signs: Sign[]][]} */
export const LEGEND_SECTIONS = [
  [
    'Nodes',
    [
      'leader',
      'candidate',
      'follower',
      'outside',
      'paused',
      'down',
      'client',
      'term',
      'timer',
      'heartbeat',
      'own',
      'disk',
      'about',
    ],
  ],
  ['Messages', ['asks vote', 'asks append', 'asks client', 'reply', 'held', 'wall', 'cut']],
  ['Votes and replicas', ['vote yes', 'vote comes', 'vote waits', 'vote declines', 'vote no', 'majority']],
  ['Logs', ['committed', 'open', 'unsaved', 'snapshot', 'match', 'next', 'changed', 'decided', 'gone']],
  [
    'Diagram',
    [
      'head vote',
      'head append',
      'head client',
      'handle',
      'copy',
      'fold',
      'band',
      'mark cross',
      'mark pause',
      'mark down',
      'mark departs',
      'tag term',
      'tag candidate',
      'tag commit',
      'tag warn',
      'tag edit',
      'tag doubt',
      'tag bad',
    ],
  ],
]

/**
 * Caches the result of `compute`. The virtual DOM skips a node that it has already rendered, so a cached legend
 * costs nothing during animations.
 * @template T @param {() => T} compute @returns {() => T}
 */
function memoize(compute) {
  /** @type {T | undefined} */
  let cached
  return () => (cached ??= compute())
}

const pictures = memoize(() => drawLegendSymbols(measure))

/** @param {Sign[]} signs @param {string} className  The CSS classes of the list. */
function renderLegendList(signs, className) {
  return h(
    'dl',
    { class: className },
    signs.map(sign => {
      const [name, details] = MEANINGS[sign]
      return [
        h('dt', null, pictures()[sign]),
        h('dd', null, h('strong', null, toSentence(name)), details && ` ${details}`),
      ]
    }),
  )
}

/** Renders the short legend shown in the intro. */
export const shortLegend = memoize(() => renderLegendList(SHORT_LEGEND_SYMBOLS, 'legend'))

/** Renders the legend of every symbol that the views draw. */
export const fullLegend = memoize(() =>
  LEGEND_SECTIONS.map(([title, signs]) =>
    h('section', null, h('h3', null, title), renderLegendList(signs, 'legend all')),
  ),
)
