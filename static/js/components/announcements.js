// Announces formatted content to screen readers. Such content cannot be in a live region itself, because Orca reads
// each heading, paragraph and emphasized phrase separately, in an arbitrary order. Instead, its text is copied to one
// hidden live region as a single paragraph.

/** @import { Child, VNode } from './vdom.js' */

/** How long changes are collected, in milliseconds. Only the text that remains at the end is announced. */
const BATCH_MS = 200
/** How long an announcement stays in the page, in milliseconds. A screen reader copies it before it starts to speak. */
const RETENTION_MS = 7000

const BLOCK_TAG = /^(p|h\d|li|div|section|pre|td|th|br)$/

/**
 * The latest content of the elements that have been rendered since the last announcement.
 * @type {Map<Element, Child>}
 */
const pendingContent = new Map()

/**
 * The lines of text that each element had at the last announcement.
 * @type {WeakMap<Element, string[]>}
 */
const knownLines = new WeakMap()

/** @type {HTMLElement|undefined} */
let liveRegion

/**
 * Returns a copy of `node` that announces each block of its text when that block appears or changes. An element with
 * aria-atomic counts as one block, and the text of a custom element is left out. Nothing is announced while `node` is
 * not displayed or a modal dialog is open, so a dialog needs a live region of its own.
 * @param {VNode} node
 * @param {Child} [content]  What to announce instead of the node's text.
 * @returns {VNode}
 */
export function announceChanges(node, content = node) {
  const onpatch = (/** @type {Element} */ element) => setSpokenContent(element, content)
  return { ...node, props: { ...node.props, onpatch } }
}

/**
 * Does the work of `announceChanges` for an element that is not rendered from a virtual node.
 * @param {Element} element
 * @param {Child} content  All of the element's current content, of which only the new blocks are announced.
 */
export function setSpokenContent(element, content) {
  // Some screen readers ignore a live region that appears together with its text.
  liveRegion ??= createLiveRegion()

  if (pendingContent.size === 0) setTimeout(announcePendingContent, BATCH_MS)
  pendingContent.set(element, content)
}

function createLiveRegion() {
  const region = document.createElement('div')
  region.id = 'announcements'
  region.className = 'visually-hidden'
  region.setAttribute('aria-live', 'polite')
  return document.body.appendChild(region)
}

/** Announces the new lines of all displayed elements together, in document order. */
function announcePendingContent() {
  // A modal dialog hides the live region from screen readers.
  if (document.querySelector('dialog:modal')) return void setTimeout(announcePendingContent, BATCH_MS)

  const changes = []
  for (const [element, content] of pendingContent) {
    const lines = splitIntoLines(content)
    const newLines = lines.filter(line => !knownLines.get(element)?.includes(line))
    knownLines.set(element, lines)
    if (newLines.length === 0) continue

    const isDisplayed = element.getClientRects().length > 0
    if (isDisplayed) changes.push({ element, newLines })
    else knownLines.delete(element) // Its text is still new when it is displayed.
  }
  pendingContent.clear()
  if (changes.length === 0) return

  changes.sort((a, b) => (a.element.compareDocumentPosition(b.element) & Node.DOCUMENT_POSITION_FOLLOWING ? -1 : 1))
  const paragraph = document.createElement('p')
  paragraph.textContent = changes.flatMap(({ newLines }) => newLines).join(' ')
  liveRegion?.append(paragraph)
  setTimeout(() => paragraph.remove(), RETENTION_MS)
}

/**
 * Returns the text of each block. Each line ends in punctuation, at which a screen reader pauses.
 * @param {Child} content
 */
function splitIntoLines(content) {
  return extractText(content)
    .split('\n')
    .map(line => line.trim())
    .filter(Boolean)
    .map(line => (/[.?!:…]["”)]?$/.test(line) ? line : `${line}.`))
}

/**
 * Returns the text that a screen reader would find in `content`, with line breaks around each block.
 * @param {Child} content
 * @returns {string}
 */
function extractText(content) {
  if (Array.isArray(content)) return content.map(extractText).join('')
  if (typeof content === 'string' || typeof content === 'number') return String(content).replace(/\s+/g, ' ')
  if (!content || content === true) return ''

  const { tag, props, children } = content
  const isCollapsed = tag === 'details' && !props.open
  if (isCollapsed || props['aria-hidden'] === 'true') return ''

  if (props['aria-atomic'] === 'true') return `\n${splitIntoLines(children).join(' ')}\n`

  const text = extractText(children)
  const isLabeledButton = text !== '' && /\bbtn\b/.test(String(props.class))
  if (isLabeledButton) return `\nButton: ${text}\n`
  return BLOCK_TAG.test(tag) ? `\n${text}\n` : text
}
