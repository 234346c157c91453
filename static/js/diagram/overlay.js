/**
 * Renders the HTML controls on top of the diagram: the now line's label and buttons, the current section title
 * and the "show more" button.
 */
import { createDeliverAllButton } from './deliver-all.js'
import { emit, html, setText } from './elements.js'
import { findEventRange, toPixels } from './coordinates.js'
import { formatNowLabel } from './pending-targets.js'
import { pluralize } from '../model/text/names.js'

/** @import { View } from './coordinates.js' */
/** @import { Scene } from './scene.js' */

/** The width in pixels below which the now line has shorter texts. */
const NARROW_WIDTH = 600

export class Overlay {
  #nowLabel = html('span', { class: 'diagram-now' })
  #earlierStateHint = html('span', { class: 'diagram-past-hint' })
  #jumpToEndButton = html('button', { class: 'diagram-later-events', type: 'button' })
  #deliverAllButton = createDeliverAllButton()
  #nowLine = html(
    'div',
    { class: 'diagram-now-line' },
    this.#nowLabel,
    this.#earlierStateHint,
    this.#jumpToEndButton,
    this.#deliverAllButton,
  )
  #moreButton = html('button', { class: 'diagram-more', type: 'button' })
  #sectionTitle = html('div', { class: 'diagram-section', 'aria-hidden': 'true' })
  /** The button that scrolls back to the current event and resumes auto-scrolling. */
  followButton = html('button', { class: 'diagram-follow', type: 'button' }, '↓ Jump to latest')
  #divergenceMarker = html('div', { class: 'diagram-divergence' }, html('span', {}, 'First difference'))
  /** @type {View | null} */
  #view = null

  /** @param {HTMLElement} body */
  constructor(body) {
    this.followButton.addEventListener('click', () => emit(this.followButton, 'rp-follow-latest', {}))
    this.#moreButton.addEventListener('click', () => emit(this.#moreButton, 'rp-expand-pending', {}))
    this.#jumpToEndButton.addEventListener('click', () =>
      emit(this.#jumpToEndButton, 'rp-seek', { seq: this.#view?.heights.index.journal.length ?? 0 }),
    )
    // Hide the controls until the first update gives them text and a position.
    for (const part of [this.#nowLine, this.#moreButton, this.#divergenceMarker, this.followButton]) part.hidden = true
    body.prepend(this.#divergenceMarker) // The drawing covers it.
    body.append(this.#nowLine, this.#moreButton)
    this.body = body
  }

  /**
   * Positions the controls for a scene, and shows those that apply.
   * @param {Scene} scene
   * @param {View} view
   * @param {{isHeld: boolean, isWatching: boolean, offersDeliverAll: boolean, divergence: number, top: number,
   *   readOnly: boolean, suspended: boolean}} state
   */
  update(scene, view, { isHeld, isWatching, offersDeliverAll, divergence, top, readOnly, suspended }) {
    this.#view = view
    const { heights, cursor, metrics } = view

    this.#nowLine.hidden = false
    this.#nowLine.style.transform = `translateY(${scene.nowY}px)`
    setText(this.#nowLabel, isHeld ? 'Time is held' : formatNowLabel(scene.pendingCount, 0, metrics))
    this.#nowLabel.classList.toggle('time-held', isHeld)
    this.#deliverAllButton.hidden = !offersDeliverAll
    this.#showLaterEvents(view, isWatching, readOnly)
    this.followButton.hidden = !suspended

    this.#moreButton.hidden = !scene.omittedCount
    setText(this.#moreButton, `+${scene.omittedCount} more`)
    setText(this.#moreButton, `Show ${scene.omittedCount} more pending messages`, 'aria-label')
    const moreButtonLift = 16
    this.#moreButton.style.transform = `translateY(${scene.omittedY - moreButtonLift}px)`

    this.#divergenceMarker.hidden = !divergence || divergence > cursor
    if (!this.#divergenceMarker.hidden) {
      const textIndent = 10
      this.#divergenceMarker.style.transform = `translateY(${toPixels(view, heights.yOf(divergence))}px)`
      this.#divergenceMarker.style.paddingLeft = `${metrics.gutter + textIndent}px`
    }

    if (!this.#sectionTitle.isConnected) this.body.before(this.#sectionTitle)
    this.updateSectionTitle(top)
  }

  /**
   * Says on the now line that the cursor is in the past, if it is, and offers to jump to the end.
   * @param {View} view
   * @param {boolean} isWatching  Whether the user only watches or reads the run.
   * @param {boolean} readOnly
   */
  #showLaterEvents({ heights, cursor, metrics }, isWatching, readOnly) {
    const count = heights.index.journal.length - cursor
    const isPast = count > 0
    const isNarrow = metrics.width < NARROW_WIDTH
    this.#nowLine.classList.toggle('past', isPast)

    const branchHint = isNarrow ? 'Actions create a branch' : 'Earlier state. Any action here creates a branch.'
    const hint = readOnly ? 'Earlier state' : branchHint
    // The hint covers arrows, and a user who only watches or reads the run has not gone back to change it.
    setText(this.#earlierStateHint, count && !isWatching ? hint : '')

    const countText = pluralize(count, 'later event')
    this.#jumpToEndButton.hidden = !count
    setText(this.#jumpToEndButton, `${isNarrow ? count : countText} ⇥`)
    setText(this.#jumpToEndButton, `${countText}, jump to the end`, 'aria-label')
  }

  /**
   * Shows the title of the section at the top of the viewport, once its own heading has scrolled away.
   * @param {number} top  The scroll position, in pixels.
   */
  updateSectionTitle(top) {
    const view = this.#view
    if (!view) return

    const { index } = view.heights
    const { from } = findEventRange(view, top, top)
    const section = index.sectionAt(from)
    const headingIsAbove = section && !view.keyBands?.length && section.seq < from
    this.#sectionTitle.hidden = !headingIsAbove
    if (headingIsAbove) setText(this.#sectionTitle, `${section.number} · ${index.journal.event(section.seq).text}`)
  }
}
