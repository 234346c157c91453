// Renders the legend, which pairs each symbol in the views with its meaning, in a short and a full version.

import { h } from '../components/vdom.js'
import { LEGEND_TEXT } from '../cluster/legend-text.js'
import { measureText } from '../diagram/elements.js'
import { toSentence } from '../model/text/format.js'
import { drawLegendSymbols } from './legend-symbols.js'

/** @import { LegendSymbol } from '../cluster/legend-text.js' */

/**
 * All symbols, grouped by where they appear.
 * @internal
 * @type {[title: string, signs: LegendSymbol[]][]}
 */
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
      'unknown',
      'client',
      'term',
      'timer',
      'value',
      'overrides',
      'disk',
      'highlight',
    ],
  ],
  [
    'Messages',
    [
      'request vote',
      'request append',
      'request client',
      'entries',
      'reply',
      'success',
      'rejected',
      'held',
      'partition',
      'cut',
    ],
  ],
  [
    'Votes and replicas',
    [
      'vote yes',
      'vote yesInFlight',
      'vote pending',
      'vote noInFlight',
      'vote no',
      'majority',
      'quorum',
      'minority',
      'in both',
    ],
  ],
  [
    'Logs',
    ['committed', 'unaware', 'uncommitted', 'match', 'next', 'unflushed', 'snapshot', 'changed', 'decided', 'gone'],
  ],
  [
    'Diagram',
    [
      'lifeline',
      'arrowhead vote',
      'arrowhead append',
      'arrowhead client',
      'timer bar',
      'handle',
      'copy',
      'delayed',
      'fold',
      'tick',
      'band',
      'mark cross',
      'mark pause',
      'mark deviation',
      'tag vote',
      'tag entry',
      'tag commit',
      'tag value',
      'tag reject',
      'tag warn',
      'tag edit',
      'violation',
    ],
  ],
]

/**
 * Returns a function that calls `compute` once and caches the result. The virtual DOM skips nodes that it has
 * already rendered, so a cached legend costs nothing during animations.
 * @template T
 * @param {() => T} compute
 * @returns {() => T}
 */
function memoize(compute) {
  /** @type {T | undefined} */
  let cached
  return () => (cached ??= compute())
}

const getLegendSymbols = memoize(() => drawLegendSymbols(measureText))

/**
 * Renders each symbol beside its name and description.
 * @param {LegendSymbol[]} signs
 */
function renderLegendList(signs) {
  return h(
    'dl',
    { class: 'legend' },
    signs.map(sign => {
      const [name, details] = LEGEND_TEXT[sign]
      return [
        h('dt', null, getLegendSymbols()[sign]),
        h('dd', null, h('strong', null, toSentence(name)), details && ` ${details}`),
      ]
    }),
  )
}

/** Renders the legend of every symbol that the views draw. */
export const fullLegend = memoize(() =>
  LEGEND_SECTIONS.map(([title, signs]) => h('section', null, h('h3', null, title), renderLegendList(signs))),
)
