/**
 * <rp-source-editor> is the YAML editor, a plain textarea that grows with its text. A layer behind it draws
 * line numbers, syntax highlighting and error markers for the visible lines. A changed line is highlighted once
 * the server has parsed it.
 *
 * It dispatches rp-input with {text} and rp-caret-move with the 1-based {line}.
 */
import { h, patch } from '../components/vdom.js'
import { hasModifier } from '../model/input/modifier-keys.js'
import { mapToParsedLines } from './outline.js'

/** @import { ParseError } from '../net/wire.js' */
/** @import { LineHighlights } from './outline.js' */

/** The number of extra lines drawn above and below the visible lines. */
const OVERSCAN_LINES = 30

export class SourceEditor extends HTMLElement {
  #textarea = /** @type {HTMLTextAreaElement} */ (document.createElement('textarea'))
  #highlightLayer = document.createElement('div')
  /** @type {string[]} */
  #lines = ['']
  /** @type {ParseError[]} */
  #errors = []
  /** Whether Escape was just pressed, so that Tab moves the focus instead of indenting. */
  #tabMovesFocus = false
  #caretLine = 1
  /**
   * The positions of keys and comments in the last parsed text, keyed by line number.
   * @type {Map<number, LineHighlights>}
   */
  #highlights = new Map()
  /** @type {string[]} */
  #parsedLines = []
  /** @type {(line: number) => number} */
  #toParsedLine = line => line
  #resizeObserver = new ResizeObserver(() => this.#draw())

  connectedCallback() {
    const area = this.#textarea
    area.className = 'source-input'
    area.wrap = 'off'
    area.spellcheck = false
    area.autocapitalize = 'off'
    area.setAttribute('autocorrect', 'off')
    area.setAttribute('aria-label', 'Scenario YAML')
    area.setAttribute('aria-describedby', 'editor-shortcuts editor-errors')

    this.#highlightLayer.className = 'source-highlights'
    this.#highlightLayer.translate = false
    this.#highlightLayer.ariaHidden = 'true'
    this.append(this.#highlightLayer, area)

    area.addEventListener('input', () => this.#onInput())
    area.addEventListener('keydown', event => this.#onKeyDown(event))
    area.addEventListener('blur', () => (this.#tabMovesFocus = false))
    document.addEventListener('selectionchange', this.#onSelectionChange)
    this.addEventListener('scroll', () => this.#draw(), { passive: true })
    this.#resizeObserver.observe(this)
  }

  disconnectedCallback() {
    this.#resizeObserver.disconnect()
    document.removeEventListener('selectionchange', this.#onSelectionChange)
  }

  /**
   * @param {{text: string, errors: ParseError[], lines: string[], highlights: Map<number, LineHighlights>}} model  the
   *   text and errors to display; `highlights` refers to `lines`, the version of the text that the server last
   *   parsed
   */
  set model({ text, errors, lines, highlights }) {
    if (text !== this.#textarea.value) this.#textarea.value = text
    this.#parsedLines = lines
    this.#highlights = highlights
    this.#setLines(text)
    this.#errors = errors
    this.#textarea.ariaInvalid = String(errors.length > 0)
    this.#draw()
  }

  /**
   * Focuses the editor and moves the caret to a position.
   * @param {number} line  a 1-based line number
   * @param {number} column  a 1-based column, in characters
   */
  goTo(line, column) {
    const at = Math.min(line, this.#lines.length) - 1
    const before = this.#lines.slice(0, at).reduce((sum, item) => sum + item.length + 1, 0)
    const place = before + columnToOffset(this.#lines[at], column)
    this.#textarea.focus({ preventScroll: true })
    this.#textarea.setSelectionRange(place, place)
    this.reveal(at + 1)
  }

  /**
   * Scrolls a line into view.
   * @param {number} line  a 1-based line number
   */
  reveal(line) {
    this.scrollTo({ top: (line - 1) * this.#lineHeight - this.clientHeight / 3, left: 0 })
  }

  get #lineHeight() {
    return parseFloat(getComputedStyle(this.#textarea).lineHeight) || 20
  }

  /** @param {string} text */
  #setLines(text) {
    this.#lines = text.split('\n')
    this.#toParsedLine = mapToParsedLines(this.#lines, this.#parsedLines)
  }

  #onInput() {
    this.#setLines(this.#textarea.value)
    this.#draw()
    this.dispatchEvent(new CustomEvent('rp-input', { bubbles: true, detail: { text: this.#textarea.value } }))
  }

  #onSelectionChange = () => {
    if (document.activeElement !== this.#textarea) return
    const line = this.#textarea.value.slice(0, this.#textarea.selectionStart).split('\n').length
    if (line === this.#caretLine) return
    this.#caretLine = line
    this.#draw()
    this.dispatchEvent(new CustomEvent('rp-caret-move', { bubbles: true, detail: { line } }))
  }

  /**
   * Handles editing keys. Tab indents, Shift+Tab outdents and Enter keeps the indentation. After Escape, Tab moves
   * the focus out of the editor.
   * @param {KeyboardEvent} event
   */
  #onKeyDown(event) {
    if (event.isComposing || hasModifier(event)) return
    if (event.key === 'Escape') {
      this.#tabMovesFocus = true
    } else if (event.key === 'Tab' && !this.#tabMovesFocus) {
      event.preventDefault()
      this.#indent(event.shiftKey)
    } else if (event.key === 'Enter' && !event.shiftKey) {
      const { value, selectionStart: at } = this.#textarea
      const line = value.slice(value.lastIndexOf('\n', at - 1) + 1, at)
      event.preventDefault()
      const indentation = /^ */.exec(line)?.[0] ?? ''
      insertAtCaret(`\n${indentation}`)
    }

    // Shift must not cancel an Escape, because it is the first half of Shift+Tab.
    if (!['Escape', 'Tab', 'Shift'].includes(event.key)) this.#tabMovesFocus = false
  }

  /**
   * Indents or outdents the selected lines. Without a selection, indenting inserts two spaces.
   * @param {boolean} outdent
   */
  #indent(outdent) {
    const area = this.#textarea
    const { value, selectionStart, selectionEnd } = area
    if (!outdent && selectionStart === selectionEnd) {
      insertAtCaret('  ')
      return
    }

    // Extend the selection to whole lines. One that ends at the start of a line does not include that line.
    const from = value.lastIndexOf('\n', selectionStart - 1) + 1
    const to = value.indexOf('\n', Math.max(selectionStart, selectionEnd - 1))
    const lines = value.slice(from, to < 0 ? value.length : to)
    const changed = outdent ? lines.replace(/^ {1,2}/gm, '') : lines.replace(/^(?=.)/gm, '  ')
    if (changed === lines) return

    // Replacing a selection, unlike setting the value, preserves the browser's undo history.
    area.setSelectionRange(from, from + lines.length)
    insertAtCaret(changed)

    // A caret moves with its text, and a selection covers the changed lines.
    const at = Math.max(from, selectionStart + changed.length - lines.length)
    if (selectionStart === selectionEnd) area.setSelectionRange(at, at)
    else area.setSelectionRange(from, from + changed.length)
  }

  /** Sizes the textarea to its text, and draws the highlights of the lines in and near the viewport. */
  #draw() {
    if (!this.isConnected) return
    const height = this.#lineHeight

    // A character outside printable ASCII may be twice as wide, so it counts as two columns.
    const countColumns = (/** @type {string} */ line) => line.length + (line.match(/[^ -~]/g)?.length ?? 0)
    const columns = this.#lines.reduce((most, line) => Math.max(most, countColumns(line)), 0)
    const spareHeight = 40
    const spareColumns = 4
    this.#textarea.style.height = `${this.#lines.length * height + spareHeight}px`
    this.#textarea.style.width = `calc(${columns + spareColumns}ch + 4em)`

    const first = Math.max(0, Math.floor(this.scrollTop / height) - OVERSCAN_LINES)
    const last = Math.min(this.#lines.length, Math.ceil((this.scrollTop + this.clientHeight) / height) + OVERSCAN_LINES)
    this.#highlightLayer.style.top = `${first * height}px`
    const rows = this.#lines.slice(first, last).map((line, i) => this.#renderLine(line, first + i))
    patch(this.#highlightLayer, rows)
  }

  /**
   * Renders a line of the highlight layer, with its number.
   * @param {string} text
   * @param {number} at  the 0-based line index
   */
  #renderLine(text, at) {
    const line = at + 1
    const errorOffsets = this.#errors.filter(item => item.line === line).map(item => columnToOffset(text, item.column))
    const highlights = this.#highlights.get(this.#toParsedLine(line))

    const classes = ['source-line']
    if (errorOffsets.length > 0) classes.push('invalid')
    if (line === this.#caretLine) classes.push('current')

    const number = h('span', { class: 'source-line-number' }, line)
    const code = h('span', { class: 'source-code' }, highlightLine(text, errorOffsets, highlights))
    return h('div', { class: classes.join(' ') }, number, code)
  }
}
/**
 * Inserts text at the caret in a way that preserves the browser's undo history.
 * @param {string} text
 */
function insertAtCaret(text) {
  document.execCommand('insertText', false, text)
}

/**
 * Converts a column to an offset in UTF-16 code units.
 * @param {string} line
 * @param {number} column  a 1-based column, in characters
 */
const columnToOffset = (line, column) => [...line].slice(0, column - 1).join('').length

/**
 * Splits a line into spans that highlight its keys, its comment and its errors.
 * @param {string} line
 * @param {number[]} errorOffsets  the offsets at which errors start
 * @param {LineHighlights} [highlights]
 */
function highlightLine(line, errorOffsets, highlights = { keys: [], comment: 0 }) {
  const keys = highlights.keys.map(([from, to]) => ({
    at: columnToOffset(line, from),
    end: columnToOffset(line, to + 1),
  }))
  const commentStart = highlights.comment ? columnToOffset(line, highlights.comment) : line.length
  const errors = errorOffsets.map(at => {
    const wordLength = /^[\p{L}\p{N}_-]*/u.exec(line.slice(at))?.[0].length ?? 1
    return { at, end: at + Math.max(1, wordLength) }
  })

  // The ranges can overlap, so cut the line wherever one starts or ends.
  const rangeEdges = [...keys, ...errors].flatMap(range => [range.at, range.end])
  const cuts = [...new Set([0, commentStart, line.length, ...rangeEdges])]
    .filter(at => at <= line.length)
    .sort((a, b) => a - b)
  const spans = cuts.slice(1).map((end, i) => {
    const start = cuts[i]
    const coversSpan = (/** @type {{at: number, end: number}} */ range) => start >= range.at && start < range.end
    const classes = []
    if (start >= commentStart) classes.push('source-comment')
    else if (keys.some(coversSpan)) classes.push('source-key')
    if (errors.some(coversSpan)) classes.push('source-error')
    return h('span', { class: classes.join(' ') || null }, line.slice(start, end))
  })

  const hasErrorAtEnd = errors.some(error => error.at >= line.length)
  if (hasErrorAtEnd) spans.push(h('span', { class: 'source-error' }, ' '))
  return spans
}

customElements.define('rp-source-editor', SourceEditor)
