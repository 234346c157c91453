// The caption, which describes the event at the cursor in one sentence.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { CaptionThrottle } from './caption-throttle.js'
import { findStepNumber } from '../app/diagnosis/finding.js'
import { isStalled } from '../app/diagnosis/hints.js'
import { noWrapNames } from '../components/nowrap.js'
import { whyCaptionButton } from '../inspector/why.js'

/** @import { Caption as EventCaption } from '../model/captions/captions.js' */
/** @import { Journal } from '../model/journal/journal.js' */

class Caption extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'branches', 'playing', 'captions', 'comparedBranch')

  #throttle = new CaptionThrottle(() => this.refresh())
  /**
   * The caption on screen, and its cursor.
   * @type {{caption: EventCaption|null, cursor: number}|null}
   */
  #shown = null

  constructor() {
    super()
    // During play, the link moves with each caption, so pointing at it holds time (see overlay-hold.js).
    // A link that moves under a resting pointer gets neither of these events.
    for (const type of ['pointermove', 'pointerdown']) {
      this.addEventListener(type, ({ target }) => {
        if (this.state.playing && target instanceof HTMLButtonElement) target.setAttribute('data-pointed-at', '')
      })
    }
    this.addEventListener('pointerout', () => {
      this.#pointedLink?.removeAttribute('data-pointed-at')
      this.refresh()
    })
  }

  get #pointedLink() {
    return this.querySelector('[data-pointed-at]')
  }

  /**
   * Keeps waiting captions from moving the link while it holds time.
   * @param {Journal} journal
   */
  #chooseCaption(journal) {
    const { cursor, playing } = this.state
    if (!playing) this.#pointedLink?.removeAttribute('data-pointed-at')
    if (this.#pointedLink && this.#shown?.cursor === cursor) return this.#shown.caption
    const caption = this.#throttle.captionToShow(journal, cursor, playing, this.app.store.describesRoutine)
    this.#shown = { caption, cursor }
    return caption
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#throttle.stop()
  }

  render() {
    const { branch } = this.app.store
    const { captions } = this.state
    if (!branch || this.app.store.isComparing || captions === 'off') return []

    const caption = this.#chooseCaption(branch.journal)
    if (!caption) return [h('p', { class: 'caption-body muted' }, 'Nothing has happened yet.')]

    const event = branch.journal.event(caption.seq)
    if (event.kind === 'section') {
      const why = isStalled(this.app.store) && [' ', whyCaptionButton(this.app, caption.seq)]
      return [h('p', { class: 'caption-body' }, h('b', null, event.text), why)]
    }

    const showsDetails = captions === 'full' && caption.details
    const step = findStepNumber(this.app.store, caption.seq)
    return [
      h(
        'p',
        { class: 'caption-body' },
        step > 0 && h('b', null, `Step ${step}: `),
        h('span', { class: 'caption-text' }, noWrapNames(caption.text)),
        showsDetails && h('span', { class: 'caption-details' }, noWrapNames(` ${caption.details}`)),
        ' ',
        caption.section && h('span', { class: 'caption-section' }, `${caption.section} `),
        whyCaptionButton(this.app, caption.seq),
      ),
    ]
  }
}
defineComponent('rp-caption', Caption)
