/**
 * Defines the SVG presentation attributes of the diagram's shapes, for both the page and exported images. A value
 * that starts with "--" names a theme color.
 *
 * @typedef {Record<string, string | number>} Style
 * @typedef {Tag['style']} TagStyle
 */
import { termColor } from '../model/text/format.js'

/** @import { Arrow } from './scene.js' */
/** @import { Tag } from './tags.js' */

/**
 * @param {number} term
 * @returns {string}
 */
export const termColorVar = term => `--term-${termColor(term)}`

const NO_FILL = { fill: 'none' }

/**
 * @param {string} color
 * @param {number} width
 * @returns {Style}
 */
export const strokeStyle = (color, width) => ({
  ...NO_FILL,
  stroke: color,
  'stroke-width': Math.round(width * 10) / 10,
})

const DASH_PATTERNS = { sent: '', reply: '4 2.5', copy: '1.5 3' }

/**
 * @param {Arrow['family']} family
 * @param {boolean} [isRejection]
 * @returns {string} the color of a message
 */
export const messageColor = (family, isRejection) => (isRejection ? '--warn' : `--${family}`)

/**
 * Returns the style of an arrow's line.
 * @param {Arrow} arrow
 * @param {number} scale
 * @returns {Style}
 */
export function arrowStyle({ family, stroke, status, isRejection, isFaded }, scale) {
  const isThin = stroke === 'reply' || status === 'lost'
  const style = strokeStyle(messageColor(family, isRejection), (isThin ? 1 : 1.4) * scale)
  if (DASH_PATTERNS[stroke]) style['stroke-dasharray'] = DASH_PATTERNS[stroke]
  if (status === 'lost') style['stroke-opacity'] = 0.55
  if (isFaded) style['stroke-opacity'] = 0.15
  return style
}

/**
 * Returns a hollow, solid or open arrowhead style, so that vote, replication and client messages can be
 * distinguished without color.
 * @param {Arrow} arrow
 * @returns {Style}
 */
export const arrowheadStyle = ({ family, isRejection }) =>
  family === 'append'
    ? { fill: messageColor(family, isRejection) }
    : { fill: family === 'vote' ? '--bg' : 'none', stroke: messageColor(family, isRejection), 'stroke-width': 1.2 }

/**
 * @param {string} color
 * @param {Style} [more]
 * @returns {{rect: Style, text: Style}}
 */
const outlined = (color, more) => ({
  rect: { fill: '--panel', stroke: color, ...more },
  text: { fill: color, 'font-weight': 600 },
})

/**
 * @param {string} color
 * @param {Style} [more]
 * @returns {{rect: Style, text: Style}}
 */
const solid = (color, more) => ({ rect: { fill: color, ...more }, text: { fill: '--on-term', 'font-weight': 600 } })

/**
 * Returns the styles of a tag's box and text.
 * @param {TagStyle} style
 * @param {number} term
 * @returns {{rect: Style, text: Style}}
 */
export function tagStyle(style, term) {
  switch (style) {
    case 'plain':
      return outlined('--muted')
    case 'term':
    case 'candidate':
      return outlined(termColorVar(term))
    case 'leader':
      return solid(termColorVar(term))
    case 'vote':
      return solid('--vote')
    // Entries are square and outlined until they are committed, as in the logs.
    case 'entry':
      return outlined(termColorVar(term), { rx: 4 })
    case 'commit':
      return solid(termColorVar(term), { rx: 4 })
    case 'value':
      return outlined('--text', { fill: '--surface', stroke: 'none', rx: 4 })
    case 'reject':
    case 'warn':
    case 'lemma':
      return outlined('--warn', { fill: '--warn-soft' })
    case 'edit':
      return outlined('--text', { 'stroke-dasharray': '1 2', 'stroke-width': 1.5 })
    case 'cut':
    case 'violation':
      return solid('--warn')
  }
}

/**
 * Returns the style of a chip filled with the term's color.
 * @param {number} term
 */
export const termStyle = term => solid(termColorVar(term))

/** The outline color of the deviation icon, which is the same in every theme. */
const BLACK = '#1d2129'
export const DEVIATION_ICON_TRIANGLE_STYLE = { fill: '--highlight', stroke: BLACK, 'stroke-width': 1.2 }
/** The style of the exclamation mark inside the deviation icon's warning triangle. */
export const DEVIATION_ICON_MARK_STYLE = { ...NO_FILL, stroke: BLACK, 'stroke-width': 1.8, 'stroke-linecap': 'round' }
export const EXPLANATION_HIGHLIGHT = {
  ...NO_FILL,
  stroke: '--highlight',
  'stroke-width': 14,
  'stroke-opacity': 0.55,
  'stroke-linecap': 'round',
}
export const NOW_LINE_STYLE = { ...NO_FILL, stroke: '--accent', 'stroke-width': 1.6 }
export const PENDING_LIFELINE_STYLE = {
  ...NO_FILL,
  stroke: '--border-strong',
  'stroke-opacity': 0.5,
  'stroke-width': 1.5,
  'stroke-dasharray': '1 5',
  'stroke-linecap': 'round',
}

/**
 * @param {{kind: string}[]} captions
 * @returns {string} the background color of a key event's band
 */
export const keyBandColor = captions =>
  captions.some(({ kind }) => kind === 'violation') ? '--warn-soft' : '--highlight-soft'

/**
 * @param {string} kind
 * @returns {{circle: Style, text: Style}} the style of a key event's number
 */
export const keyNumberStyle = kind =>
  kind === 'violation'
    ? { circle: { fill: '--warn' }, text: { fill: '--panel' } }
    : { circle: { fill: '--highlight' }, text: { fill: BLACK } }
