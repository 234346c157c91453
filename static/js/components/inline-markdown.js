// Renders Markdown on one line. It is separate from markdown.js so that an embed loads no code for blocks.

import { noWrapNames } from './nowrap.js'
import { h } from './vdom.js'

/** @import { MarkdownNode, MarkdownTrees } from '../net/wire.js' */
/** @import { Child } from './vdom.js' */

/**
 * An object with Markdown text, such as a scenario, catalog card or class question. Its `markdown` field maps each
 * of its texts to the parsed syntax tree.
 * @typedef {{markdown?: MarkdownTrees}|null|undefined} MarkdownSource
 */
/**
 * Renders a run of plain text, for example by linking its glossary terms.
 * @typedef {(text: string) => Child[]} TextRenderer
 */

/**
 * Matches the URL schemes that are safe to link to. The server already filters links, and this second check keeps a
 * server bug from producing a `javascript:` link.
 */
const SAFE_URL = /^(https?:\/\/|mailto:)/i

/**
 * Renders a text for use inside a heading, button or paragraph. Blocks are joined into one line.
 * @param {string} text
 * @param {MarkdownSource} owner
 * @returns {Child[]}
 */
export const renderInline = (text, owner) => renderInlineNodes(flattenBlocks(findSyntaxTree(text, owner)), noWrapNames)

/**
 * Returns the parsed Markdown blocks of a text. If the server sent no syntax tree, the text is a single paragraph
 * without markup.
 * @param {string} text
 * @param {MarkdownSource} owner
 * @returns {MarkdownNode[]}
 */
export function findSyntaxTree(text, owner) {
  const trees = owner?.markdown ?? {}
  if (Object.hasOwn(trees, text)) return trees[text]
  const plain = text.trim().replace(/\s+/g, ' ')
  return plain ? [{ kind: 'paragraph', children: [{ kind: 'text', text: plain }] }] : []
}

/**
 * Returns the inline nodes of all blocks, with a space between blocks, and punctuation between
 * a table's rows and cells.
 * @param {MarkdownNode[]} blocks
 * @returns {MarkdownNode[]}
 */
function flattenBlocks(blocks) {
  return blocks.flatMap(({ kind, text, children = [] }, i) => {
    const punctuation = { cell: ' | ', row: '; ' }[kind] ?? ' '
    /** @type {MarkdownNode[]} */
    const separator = i > 0 ? [{ kind: 'text', text: punctuation }] : []
    if (kind === 'codeBlock') return [...separator, { kind: 'code', text }]

    const hasInlineChildren = ['paragraph', 'heading', 'cell'].includes(kind)
    const content = hasInlineChildren ? children : flattenBlocks(children)
    return [...separator, ...content]
  })
}

/**
 * Renders the text, code, emphasis and links within a block.
 * @param {MarkdownNode[]} nodes
 * @param {TextRenderer} renderText
 * @returns {Child[]}
 */
export function renderInlineNodes(nodes, renderText) {
  return nodes.flatMap(({ kind, text = '', url = '', children = [] }) => {
    switch (kind) {
      case 'code':
        return h('code', null, text)
      case 'emphasis':
        return h('em', null, renderInlineNodes(children, renderText))
      case 'strong':
        return h('strong', null, renderInlineNodes(children, renderText))
      case 'link': {
        // A glossary term is a button, which must not be nested in a link.
        const label = renderInlineNodes(children, noWrapNames)
        if (!SAFE_URL.test(url) || !URL.canParse(url)) return label
        // The author chooses the label, so the destination follows it. The parsed host has no
        // user name and is in ASCII.
        const { host, pathname } = new URL(url)
        return [
          h('a', { href: url, target: '_blank', rel: 'noreferrer noopener' }, label),
          h('span', { class: 'link-host', translate: 'no' }, ` (${host || pathname})`),
        ]
      }
      case 'lineBreak':
        return h('br')
      default:
        return renderText(text)
    }
  })
}
