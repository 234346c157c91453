// Reads the captions of a playing run to screen readers. The visible caption changes faster than speech, so it cannot
// be the live region. While the run is paused, the diagram or the screen announces each event.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { SpeechThrottle } from './caption-throttle.js'

class SpokenCaption extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'branches', 'playing', 'captions')

  #throttle = new SpeechThrottle(() => this.refresh())

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#throttle.stop()
  }

  render() {
    const { branch } = this.app.store
    if (!branch) return []

    const { cursor, playing, captions } = this.state
    const caption = this.#throttle.captionToSpeak(branch.journal, cursor, playing && captions !== 'off')
    // Each caption has a new element, because some screen readers speak only the part of a text that has changed.
    return [caption && h('p', { key: caption.seq }, caption.text)]
  }
}
defineComponent('rp-spoken-caption', SpokenCaption)

/** Renders the live region that speaks during playback. */
export const renderSpokenCaption = () =>
  h('rp-spoken-caption', { class: 'visually-hidden', key: 'speech', 'aria-live': 'polite' })
