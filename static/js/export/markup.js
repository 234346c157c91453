/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/**
 * Builds a plain element tree and serializes it as standalone SVG. All text is escaped, so user input can never
 * become markup.
 *
 * @typedef {{
 *   name: string,
 *   classes?: string[],
 *   attributes: Record<string, string | number>,
 *   children: (SvgNode | string)[],
 * }} SvgNode
 */

/**
 * Reports whether an attribute is exported. Classes and data attributes are only used by the live page.
 * @param {string} key
 */
const isExportedAttribute = key => key !== 'class' && !key.startsWith('data-')

/** @type {ElementFactory<SvgNode>} */
export const element = (name, attributes = {}, ...children) => ({
  name,
  classes: String(attributes.class ?? '').split(' '),
  attributes: Object.fromEntries(Object.entries(attributes).filter(([key]) => isExportedAttribute(key))),
  children,
})

/**
 * Reports whether a child is visible. Unfilled rectangles exist only as click targets on the live page.
 * @param {SvgNode | string} e
 */
function isVisible(e) {
  if (typeof e === 'string') return true
  if (e.name === 'text') return e.children.some(Boolean)
  return e.name !== 'rect' || e.attributes.fill !== 'none'
}

/**
 * Returns the markup of a node and its visible descendants.
 * @param {SvgNode | string} e
 * @param {Record<string, string>} colors  The theme's colors, which replace attribute values such as "--text".
 * @returns {string}
 */
export function serializeSvg(e, colors) {
  if (typeof e === 'string') return escapeXml(e)
  const attributes = Object.entries(e.attributes)
    .map(([key, value]) => ` ${key}="${escapeXml(colors[value] ?? String(value))}"`)
    .join('')
  const content = e.children
    .filter(isVisible)
    .map(child => serializeSvg(child, colors))
    .join('')

  // A group needs its tags only if it gives its content attributes or a tooltip.
  const affectsContent = content && (attributes || content.startsWith('<title>'))
  if (e.name === 'g' && !affectsContent) return content

  if (!content) return `<${e.name}${attributes}/>\n`
  const lineEnd = e.name === 'svg' ? '' : '\n'
  return `<${e.name}${attributes}>${content}</${e.name}>${lineEnd}`
}

const XML_ENTITIES = /** @type {Record<string, string>} */ ({
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  "'": '&#39;',
})

/**
 * Escapes markup characters and replaces characters that are invalid in XML.
 * @param {string} text
 */
function escapeXml(text) {
  return text
    .replace(/\n/g, ' ')
    .replace(/[\u0000-\u001f\u007f-\u009f\ufffe\uffff\p{Cs}]/gu, '\ufffd')
    .replace(/[&<>"']/g, char => XML_ENTITIES[char])
}
