/**
 * Renders the text of a diagram that is read as one column: paragraphs above and below the figure, and each step's
 * sentence above its row. The text is HTML, so that browsers translate it and screen readers find it.
 *
 * @typedef {{kind: string, text: string}} Paragraph  `kind` is its CSS class.
 *
 * @typedef {object} ArticleText
 * @property {Paragraph[]} lead
 * @property {KeyEvent[]} steps  One for each key event or step of the summary, in the same order.
 *   `seq` is the event that choosing it goes to.
 * @property {Paragraph[]} tail
 */
import { splitAtLiterals } from '../model/text/literals.js'
import { html } from './elements.js'

/** @import { KeyEvent } from './key-events.js' */
/** @import { Scene } from './scene.js' */

/** @param {string} text */
const renderWords = text =>
  splitAtLiterals(text).map((part, i) => (i % 2 ? html('span', { class: 'nowrap' }, part) : part))

/** @param {Paragraph} paragraph */
const renderParagraph = ({ kind, text }) => html('p', { class: kind }, ...renderWords(text))

/**
 * @param {ArticleText['steps'][number]} step
 * @param {number} index
 */
function renderStep({ seq, text, kind, isSelected }, index) {
  const number = html('span', { class: `event-number ${kind}` }, String(index + 1))
  const wordsClass = isSelected ? 'step-words selected' : 'step-words'
  const words = html('span', {}, html('span', { class: wordsClass }, ...renderWords(text)))
  const button = html('button', { type: 'button', 'data-seq': seq }, number, ' ', words)
  return html('li', { class: kind }, button)
}

export class Article {
  lead = html('div', { class: 'diagram-text', hidden: '' })
  steps = html('ol', { class: 'diagram-steps', 'aria-label': 'Steps', hidden: '' })
  tail = html('div', { class: 'diagram-text', hidden: '' })
  /**
   * The text that is rendered, as JSON. Rendering it again would discard a browser's translation.
   * @type {string|undefined}
   */
  #key
  #resizeObserver

  /** @param {() => void} onResize  Called when the height of a sentence changes, as it does in a translation. */
  constructor(onResize) {
    this.#resizeObserver = new ResizeObserver(onResize)
  }

  get #items() {
    return /** @type {HTMLElement[]} */ ([...this.steps.children])
  }

  /**
   * Renders the article's text if it has changed, and watches the sizes of its steps.
   * @param {ArticleText} [text]  If it is absent, the diagram has no text.
   */
  update(text) {
    const key = JSON.stringify(text)
    if (key === this.#key) return
    this.#key = key

    for (const part of [this.lead, this.steps, this.tail]) part.hidden = !text
    this.lead.replaceChildren(...(text?.lead.map(renderParagraph) ?? []))
    this.steps.replaceChildren(...(text?.steps.map(renderStep) ?? []))
    this.tail.replaceChildren(...(text?.tail.map(renderParagraph) ?? []))

    this.#resizeObserver.disconnect()
    for (const item of this.#items) this.#resizeObserver.observe(item)
  }

  /** Returns the height of each step's sentence, in pixels. */
  measure() {
    return this.#items.map(({ offsetHeight }) => offsetHeight)
  }

  /**
   * Moves each sentence to the top of its band.
   * @param {Scene['keyBands']} bands
   */
  place(bands) {
    const items = this.#items
    if (items.length === 0) return

    for (const { captions, top } of bands) {
      let y = top
      for (const { number, height = 0 } of captions) {
        items[number - 1].style.top = `${y}px`
        y += height
      }
    }
  }
}
