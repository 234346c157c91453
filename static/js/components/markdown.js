// Renders Markdown from the trees that the server has parsed (see package raft/export/markdown). The page has no
// Markdown parser, and text only ever becomes text nodes, so an author cannot inject HTML.

import { findSyntaxTree, renderInlineNodes } from './inline-markdown.js'
import { noWrapNames } from './nowrap.js'
import { h } from './vdom.js'

/** @import { MarkdownNode } from '../net/wire.js' */
/** @import { Child, Props } from './vdom.js' */

/** @import { TextRenderer } from './inline-markdown.js' */

/** @typedef {import('./inline-markdown.js').MarkdownSource} MarkdownSource */

export { renderInline } from './inline-markdown.js'

const MAX_HEADING_LEVEL = 4

/**
 * Renders a text as paragraphs, lists and other blocks.
 * @param {string} text
 * @param {MarkdownSource} owner
 * @param {TextRenderer} [renderText]
 * @returns {Child[]}
 */
export const renderMarkdown = (text, owner, renderText) => renderBlocks(findSyntaxTree(text, owner), renderText)

/**
 * Renders block nodes.
 * @param {MarkdownNode[]} blocks
 * @param {TextRenderer} [renderText]
 * @param {number} [minHeadingLevel]  the most prominent HTML heading level to use; the default fits under an `h2`
 * @returns {Child[]}
 */
export function renderBlocks(blocks, renderText = noWrapNames, minHeadingLevel = 3) {
  const renderNested = (/** @type {MarkdownNode[]} */ nested) => renderBlocks(nested, renderText, minHeadingLevel)
  return blocks.map(({ kind, text, level = 1, start = 0, children = [] }) => {
    switch (kind) {
      case 'heading': {
        const htmlLevel = Math.min(Math.max(level + 1, minHeadingLevel), MAX_HEADING_LEVEL)
        return h(`h${htmlLevel}`, { class: 'markdown-heading' }, renderInlineNodes(children, noWrapNames))
      }
      case 'codeBlock':
        return h('pre', { class: 'markdown-code', tabindex: 0 }, h('code', null, text))
      case 'quote':
        return h('blockquote', { class: 'markdown-quote' }, renderNested(children))
      case 'bulletList':
        return h('ul', { class: 'bullet-list' }, renderNested(children))
      case 'orderedList':
        return h('ol', { class: 'numbered-list', start: start !== 1 && start }, renderNested(children))
      case 'item': {
        // The first paragraph of a list item is not wrapped in <p>, which keeps lists compact.
        const [first, ...rest] = children
        if (first?.kind !== 'paragraph') return h('li', null, renderNested(children))
        return h('li', null, renderInlineNodes(first.children ?? [], renderText), renderNested(rest))
      }
      case 'divider':
        return h('hr')
      case 'table':
        return renderTable(children, renderText)
      default:
        return h('p', null, renderInlineNodes(children, renderText))
    }
  })
}

/**
 * Renders a table whose first row is its header.
 * @param {MarkdownNode[]} rows
 * @param {TextRenderer} renderText
 * @returns {Child}
 */
function renderTable([header, ...body], renderText) {
  /**
   * @param {MarkdownNode} row
   * @param {string} tag
   * @param {Props|null} props
   */
  const renderRow = (row, tag, props) => {
    const cells = row.children?.map(cell => h(tag, props, renderInlineNodes(cell.children ?? [], renderText)))
    return h('tr', null, cells)
  }

  const headerRow = renderRow(header, 'th', { scope: 'col' })
  const bodyRows = body.map(row => renderRow(row, 'td', null))
  return h('table', { class: 'small markdown-table' }, h('thead', null, headerRow), h('tbody', null, bodyRows))
}
