/**
 * Places a transparent HTML button over each fold in the diagram so that the user can expand
 * and collapse it.
 */
import { createVerticalToolbar, emit, html, setText } from './elements.js'

/** @import { PlacedFold } from './scene.js' */

export class FoldButtons {
  /** @type {HTMLButtonElement[]} */
  buttons = []
  /** @type {PlacedFold[]} */
  #folds = []
  root = createVerticalToolbar('Folded events', { class: 'diagram-folds' })

  constructor() {
    this.root.addEventListener('click', event => {
      const fold = this.#folds[this.buttons.findIndex(button => button === event.target)]
      if (fold) emit(this.root, 'rp-toggle-fold', fold)
    })
  }

  /**
   * Gives each fold a button, reusing the buttons by position.
   * @param {PlacedFold[]} folds
   */
  update(folds) {
    const previous = this.#folds
    this.#folds = folds

    while (this.buttons.length > folds.length) this.buttons.pop()?.remove()
    while (this.buttons.length < folds.length) {
      const button = html('button', { class: 'diagram-fold', type: 'button', tabindex: -1 })
      this.buttons.push(button)
      this.root.append(button)
    }

    folds.forEach(({ fullText, open, range, x, y, width, height }, i) => {
      const button = this.buttons[i]
      button.style.transform = `translate(${(x - width / 2).toFixed(1)}px, ${(y - height / 2).toFixed(1)}px)`
      button.style.width = `${width}px`
      button.style.height = `${height}px`

      // A screen reader would speak the focused fold's name again after every heartbeat round that it gains.
      const isSameFold = range !== null && range.first === previous[i]?.range?.first
      if (!isSameFold || button !== document.activeElement) {
        for (const attribute of ['title', 'aria-label']) setText(button, fullText, attribute)
      }
      button.ariaExpanded = String(open)
    })

    const hasTabStop = this.buttons.some(button => button.tabIndex === 0)
    if (folds.length && !hasTabStop) this.buttons[0].tabIndex = 0
  }
}
