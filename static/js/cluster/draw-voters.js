/**
 * Draws the circles of the majority counter as SVG.
 */
import { roundToTenth } from '../diagram/draw-shapes.js'

/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/** @import { Style } from '../diagram/shape-styles.js' */
/** @import { VoterResponse } from './tallies.js' */

const NO_FILL = { fill: 'none' }

/**
 * SVG paths of the icons that show each voter's response in a tally, centered on the origin.
 * @type {Record<VoterResponse, string>}
 */
const VOTER_ICONS = {
  yes: 'M-4 .5l2.8 3L4.2 -3.2',
  yesInFlight: 'M-4 0h7.5m-3 -3.2l3.2 3.2l-3.2 3.2',
  pending: '',
  noInFlight: 'M-4 0h7.5m-3 -3.2l3.2 3.2l-3.2 3.2',
  no: 'M-3.2 -3.2l6.4 6.4m0 -6.4l-6.4 6.4',
}

/**
 * Returns the style of a voter's circle, which is dashed until the voter's response has arrived.
 * @param {VoterResponse} state
 * @param {string} color
 * @returns {Style}
 */
function voterIndicatorStyle(state, color) {
  switch (state) {
    case 'yes':
      return { fill: color, stroke: color }
    case 'pending':
      return { ...NO_FILL, stroke: '--border-strong', 'stroke-dasharray': '1.5 3' }
    case 'yesInFlight':
      return { ...NO_FILL, stroke: color, 'stroke-dasharray': '4 2.5' }
    case 'noInFlight':
      return { ...NO_FILL, stroke: '--warn', 'stroke-dasharray': '4 2.5' }
    default:
      return { ...NO_FILL, stroke: '--warn' }
  }
}

/** The radius of the circle for which the voters' icons are drawn. */
export const VOTER_ICON_RADIUS = 9.5

/**
 * Draws the small circle that shows one voter's response.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {VoterResponse} state
 * @param {string} color
 * @param {number} x
 * @param {number} y
 * @param {number} radius
 * @returns {T[]}
 */
export function drawVoterIndicator(make, state, color, x, y, radius) {
  let iconColor = '--warn'
  if (state === 'yes') iconColor = '--panel'
  else if (state === 'yesInFlight') iconColor = color

  return [
    make('circle', {
      cx: x,
      cy: y,
      r: roundToTenth(radius),
      'stroke-width': 1.8,
      ...voterIndicatorStyle(state, color),
    }),
    make('path', {
      d: VOTER_ICONS[state],
      transform: `translate(${x} ${y}) scale(${(radius / VOTER_ICON_RADIUS).toFixed(2)})`,
      ...NO_FILL,
      stroke: iconColor,
      'stroke-width': 2,
      'stroke-linecap': 'round',
      'stroke-linejoin': 'round',
    }),
  ]
}
