// The playback bar, with the step and play buttons, the scrubber, and the timer, delivery order, speed and caption
// settings.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { icon } from './icons.js'
import { getChallengeRestriction } from '../app/challenge-status.js'
import { toSentence } from '../model/format.js'
import { countDeliverable } from '../app/store.js'
import { segmentedControl } from './segmented-control.js'
import { setPreference } from '../app/prefs.js'
import './scrubber.js'

const DELIVERY_ORDER_LABELS = {
  timed: 'by arrival time',
  drain: 'one node at a time',
  bounce: 'round robin',
  random: 'random (seeded)',
}
const CAPTION_MODE_LABELS = { short: 'short', full: 'full', off: 'off' }
const PLAYBACK_SPEEDS = [10, 20, 50, 100, 200, 500, 1000]

class PlaybackBar extends Component {
  static watchedKeys = stateKeys(
    'cursor',
    'revision',
    'branch',
    'playing',
    'speed',
    'policy',
    'access',
    'connection',
    'breakpoint',
    'page',
    'captions',
  )

  connectedCallback() {
    super.connectedCallback()
    const settings = () => /** @type {HTMLDetailsElement|null} */ (this.querySelector('.settings[open]'))
    document.addEventListener('pointerdown', event => {
      const open = settings()
      if (open && !open.contains(/** @type {Node} */ (event.target))) open.open = false
    })
    this.addEventListener('keydown', event => {
      const open = settings()
      if (event.key !== 'Escape' || !open) return
      event.stopPropagation()
      open.open = false
      open.querySelector('summary')?.focus()
    })
  }

  render() {
    const { store } = this.app
    const { cursor, breakpoint, page } = this.state
    const { isRecording } = store
    if ((page !== 'session' && !isRecording) || !store.branch) return []
    const { length } = store
    const { start } = store.branch.landmarks
    return [
      h(
        'div',
        { class: 'playback-buttons', role: 'group', 'aria-label': 'Playback controls' },
        this.#renderStepButton('first', 'Go to start', cursor <= start, () => this.app.seek(0)),
        this.#renderStepButton('back', 'Step back', cursor <= start, () => this.app.step(-1)),
        this.#renderPlayButton(),
        this.#renderStepButton('on', 'Step forward', store.atEnd, () => this.app.step(1)),
        this.#renderStepButton('last', 'Go to end', store.atEnd, () => this.app.seek(length)),
      ),
      !isRecording && this.#renderDeliverAllButton(),
      h('rp-scrubber', { class: 'scrubber' }),
      h('p', { class: 'position tabular-nums small', 'aria-live': 'off' }, `event ${cursor} of ${length}`),
      isRecording || breakpoint === 'phone'
        ? h(
            'details',
            { class: 'settings' },
            h(
              'summary',
              { class: 'btn icon', 'aria-label': isRecording ? 'Speed and captions' : 'Playback settings' },
              '⋯',
            ),
            h(
              'div',
              { class: 'settings-body' },
              !isRecording && this.#renderSimulationSettings(),
              this.#renderDisplaySettings(isRecording),
            ),
          )
        : h('div', { class: 'settings-row' }, this.#renderSimulationSettings(), this.#renderDisplaySettings(false)),
    ]
  }

  /**
   * @param {'first'|'back'|'on'|'last'} name
   * @param {string} label
   * @param {boolean} disabled
   * @param {() => void} onClick
   */
  #renderStepButton(name, label, disabled, onClick) {
    return h(
      'button',
      {
        class: `btn icon step-${name}`,
        'aria-label': label,
        title: label,
        'aria-disabled': disabled ? 'true' : null,
        onclick: () => !disabled && onClick(),
      },
      icon(name),
    )
  }

  #renderPlayButton() {
    const { playing } = this.state
    return h(
      'button',
      {
        class: 'btn primary play',
        title: this.#playTitle(),
        onclick: () => this.app.togglePlay(),
        'aria-keyshortcuts': 'Space',
      },
      icon(playing ? 'pause' : 'play'),
      playing ? 'Pause' : 'Play',
    )
  }

  #playTitle() {
    const { store } = this.app
    if (!store.atEnd) return 'Replay the run from here'
    if (store.isRecording) return 'Replay the run from the start'
    return store.followsScript ? 'Play to the end of this section' : 'Run the simulation'
  }

  #renderDeliverAllButton() {
    const { store } = this.app
    const count = store.state ? countDeliverable(store.state) : 0
    const reason =
      store.disabledReason ||
      (count === 0 ? 'No messages can be delivered' : toSentence(getChallengeRestriction(store, 'run')))
    const timed = store.state?.run
    return h(
      'button',
      {
        class: 'btn deliver-all',
        'aria-disabled': reason ? 'true' : null,
        title:
          reason ||
          (timed
            ? 'Deliver the pending messages in order of arrival'
            : 'Deliver messages, including replies, until none are pending'),
        onclick: () =>
          reason
            ? this.app.showToast(reason, 'warn')
            : void this.app.act({ do: 'run', policy: this.state.policy, ...(timed ? { count } : {}) }),
      },
      icon('forward'),
      'Deliver all',
    )
  }

  /** Renders the settings that affect the simulation: the timer mode and the delivery order. */
  #renderSimulationSettings() {
    const { store } = this.app
    const running = Boolean(store.state?.run)
    const reason = store.disabledReason
    return [
      h(
        'div',
        { class: 'setting' },
        h('span', null, 'Timers'),
        h(
          'div',
          { class: 'segmented-control', role: 'group', 'aria-label': 'Timers' },
          [false, true].map(on =>
            h(
              'button',
              {
                class: 'btn',
                'aria-pressed': String(on === running),
                'aria-disabled': reason ? 'true' : null,
                title:
                  reason ||
                  (on
                    ? 'Time advances during playback and timers fire automatically'
                    : 'Timers fire only when you trigger them'),
                onclick: () => on !== running && void this.app.act({ do: 'timers', running: on }),
              },
              on ? 'running' : 'manual',
            ),
          ),
        ),
      ),
      h(
        'label',
        { class: 'setting' },
        h('span', null, 'Order'),
        h(
          'select',
          {
            '.value': this.state.policy,
            'aria-label': 'Delivery order',
            title: 'The order in which Play and Deliver all deliver messages',
            onchange: (/** @type {any} */ event) => store.set({ policy: event.currentTarget.value }),
          },
          Object.entries(DELIVERY_ORDER_LABELS).map(([name, label]) => h('option', { value: name }, label)),
        ),
      ),
    ]
  }

  /**
   * Renders the playback speed and caption settings.
   * @param {boolean} isRecording  Whether the run is a read-only recording, such as an embed. If so, the caption
   *   setting is not saved as a preference.
   */
  #renderDisplaySettings(isRecording) {
    const { store } = this.app
    return [
      h(
        'label',
        { class: 'setting' },
        h('span', null, 'Speed'),
        h(
          'select',
          {
            '.value': String(this.state.speed),
            'aria-label': 'Playback speed',
            title: 'Simulated milliseconds per second',
            onchange: (/** @type {any} */ event) => store.set({ speed: Number(event.currentTarget.value) }),
          },
          PLAYBACK_SPEEDS.map(speed => h('option', { value: String(speed) }, `${speed} ms/s`)),
        ),
      ),
      h(
        'div',
        { class: 'setting' },
        h('span', null, 'Captions'),
        segmentedControl('Captions', CAPTION_MODE_LABELS, this.state.captions, captions =>
          isRecording ? store.set({ captions }) : setPreference(store, 'captions', captions),
        ),
      ),
    ]
  }
}
defineComponent('rp-playback-bar', PlaybackBar)
