// Dims and highlights the shapes of an exported diagram. On the page, css/diagram.css does that through their classes.

/** @import { SvgNode } from './markup.js' */

const DIMMED_OPACITY = 0.3
const HIGHLIGHTED_LINE = { 'stroke-width': 2.6, 'stroke-opacity': 1 }

/**
 * @param {SvgNode} node
 * @returns {SvgNode[]}
 */
const listChildren = node => node.children.filter(child => typeof child !== 'string')

/**
 * @param {SvgNode} node
 * @returns {SvgNode[]} the shapes in a group, or else the node itself
 */
const listShapes = node => (node.name === 'g' ? listChildren(node).flatMap(listShapes) : [node])

/**
 * Dims an arrow, a label or a mark. A mark stays opaque, so that its lifeline does not show through the text.
 * @param {SvgNode} group
 */
function dim(group) {
  const isMark = group.classes?.includes('mark')
  for (const { name, attributes } of listShapes(group)) {
    for (const key of ['fill-opacity', 'stroke-opacity']) {
      attributes[key] = (Number(attributes[key] ?? 1) * DIMMED_OPACITY).toFixed(2)
    }
    if (!isMark) continue
    if (name === 'rect') Object.assign(attributes, { fill: '--bg', 'fill-opacity': 1, stroke: '--border-strong' })
    if (name === 'text') Object.assign(attributes, { fill: '--text', 'fill-opacity': 0.45 })
  }
}

/** @param {SvgNode} group */
function highlight(group) {
  for (const { name, classes, attributes } of listShapes(group)) {
    if (classes?.includes('line')) Object.assign(attributes, HIGHLIGHTED_LINE)
    if (name === 'circle') attributes.fill = '--highlight'
  }
}

/** @param {SvgNode[]} layers  The result of `drawScene`, which is changed in place. */
export function applyEmphasis(layers) {
  for (const layer of layers) {
    for (const group of listChildren(layer)) {
      if (group.classes?.includes('highlighted') || group.classes?.includes('selected')) highlight(group)
      else if (layer.classes?.includes('dimmed')) dim(group)
    }
  }
}
