// An overlay that shows answer counts next to the nodes and messages that a question refers to. The overlay is a
// separate layer, so redrawing the cluster does not disturb it.

import { h, patch } from '../components/vdom.js'

/** @typedef {import('../net/classes.js').ClassQuestion} ClassQuestion */
/** @typedef {import('./class-questions.js').AnswerRow} Row */

/**
 * How long, in milliseconds, the overlay keeps repositioning its answer counts after a change, so that they follow
 * animated nodes and messages.
 */
const SETTLE_MS = 700

export class AnswerOverlay {
  #layer = document.createElement('div')
  #animationFrame = 0
  /** @type {{question: ClassQuestion, rows: Row[]}|null} */
  #displayedResults = null
  #resizeObserver = new ResizeObserver(() => this.#trackTargets())

  /** @param {HTMLElement} container  the element that contains the cluster view and the diagram */
  attach(container) {
    this.#layer.className = 'answer-overlay'
    this.#layer.setAttribute('aria-hidden', 'true') // The class footer has the same information as text.
    container.append(this.#layer)
    this.#resizeObserver.observe(container)
  }

  detach() {
    this.#resizeObserver.disconnect()
    cancelAnimationFrame(this.#animationFrame)
    this.#layer.remove()
  }

  /** @param {ClassQuestion|null} question @param {Row[]} rows */
  show(question, rows) {
    this.#displayedResults = question?.shown ? { question, rows } : null
    this.#trackTargets()
  }

  /**
   * Repositions the answer counts on every animation frame for SETTLE_MS, because the nodes and messages may still be
   * moving.
   */
  #trackTargets() {
    cancelAnimationFrame(this.#animationFrame)
    const end = performance.now() + SETTLE_MS
    const place = () => {
      patch(this.#layer, this.#displayedResults ? this.#renderCards(this.#displayedResults) : [])
      if (this.#displayedResults && performance.now() < end) this.#animationFrame = requestAnimationFrame(place)
    }
    this.#animationFrame = requestAnimationFrame(place)
  }

  /** @param {{question: ClassQuestion, rows: Row[]}} shown */
  #renderCards({ question, rows }) {
    const { find, at } = question
    if (find !== 'choice') {
      const targetKind = find === 'node' ? 'node' : 'message'
      return rows
        .filter(row => row.count > 0 || row.correct)
        .map(row => this.#renderCardAt(`[data-${targetKind}="${row.answer}"]`, [renderBar(row)], row.answer))
    }
    if (at?.node) return [this.#renderCardAt(`[data-node="${at.node}"]`, rows.map(renderBar), 'choice')]
    return at?.message ? [this.#renderCardAt(`[data-message="${at.message}"]`, rows.map(renderBar), 'choice')] : []
  }

  /**
   * Renders a card next to the element that matches `selector`, on the side that has room. Returns null if no element
   * matches.
   * @param {string} selector
   * @param {import('../components/vdom.js').Child[]} lines
   * @param {string|number} key
   */
  #renderCardAt(selector, lines, key) {
    const subject = document.querySelector(`rp-cluster ${selector}, #diagram button${selector}`)
    if (!subject) return null
    const bounds = this.#layer.getBoundingClientRect()
    const { left, right, top, height } = subject.getBoundingClientRect()
    const toRight = right + (lines.length > 1 ? 150 : 100) < bounds.right
    const x = toRight ? right - bounds.left + 10 : left - bounds.left - 10
    return h(
      'ol',
      {
        class: `answer-callout ${toRight ? '' : 'before'} ${lines.length > 1 ? '' : 'single'}`,
        key,
        style: { left: `${Math.round(x)}px`, top: `${Math.round(top - bounds.top + height / 2)}px` },
      },
      lines,
    )
  }
}

/** @param {Row} row */
const renderBar = ({ answer, label, count, share, correct }) =>
  h(
    'li',
    { key: answer, class: correct ? 'correct' : '' },
    label.length === 1 && h('strong', null, label),
    h('i', null, h('b', { style: { width: `${Math.round(share * 100)}%` } })),
    h('span', { class: 'tabular-nums' }, count, correct && ' ✓'),
  )
