// The cluster on the home page. It plays a recording in a loop, so it needs no session on the server.

import { h } from '../components/vdom.js'
import { Component, defineComponent } from '../components/component.js'
import { waitForFrame } from '../diagram/frames.js'
import { icon } from '../components/icons.js'
import { noWrapNames } from '../components/nowrap.js'
import { Journal } from '../model/journal/journal.js'
import { fetchScenarioRun } from '../net/api.js'
import { planPlayback, sampleFrames } from './home-playback.js'
import '../cluster/cluster.js'
import '../cluster/tally-view.js'

/** @import { ClusterView } from '../cluster/cluster.js' */
/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { Config } from '../net/wire.js' */
/** @import { Frame } from './home-playback.js' */

/** The most time that one animation frame can advance, in milliseconds, so that a hidden tab resumes where it was. */
const MAX_FRAME_MS = 500

class HomeCluster extends Component {
  /** @type {{journal: Journal, config: Config, frames: Frame[]}|null} */
  #recording = null
  #failed = false
  /** The position in the loop, in real milliseconds. */
  #elapsedMs = 0
  /** Whether the user wants the cluster to play. It advances only while it is also in view. */
  #isPlaying = !matchMedia('(prefers-reduced-motion: reduce)').matches
  #isInView = true
  #isAnimating = false
  #viewObserver = new IntersectionObserver(entries => {
    this.#isInView = entries[entries.length - 1].isIntersecting
    void this.#animate()
  })

  connectedCallback() {
    super.connectedCallback()
    this.#viewObserver.observe(this)
    void this.#load()
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#viewObserver.disconnect()
  }

  /** Fetches the recording and starts it. A paused cluster instead shows the first moment with a replicated value. */
  async #load() {
    try {
      const { config, events } = await fetchScenarioRun('opening')
      const journal = new Journal(config.nodes ?? 5)
      journal.append(events)
      const frames = planPlayback(journal)
      this.#recording = { journal, config, frames }
      if (!this.#isPlaying) this.#elapsedMs = frames.find(frame => frame.isReplicated)?.startMs ?? 0
      void this.#animate()
    } catch {
      this.#failed = true
    }
    this.refresh()
  }

  /**
   * Advances the recording in every frame, until it is paused or out of view. It does nothing if it is already running.
   */
  async #animate() {
    if (this.#isAnimating || !this.#recording) return
    this.#isAnimating = true
    let previous = performance.now()
    await waitForFrame()
    while (this.#isPlaying && this.#isInView && this.isConnected) {
      const now = performance.now()
      this.#advance(this.#recording.frames, Math.min(now - previous, MAX_FRAME_MS))
      previous = now
      await waitForFrame()
    }
    this.#isAnimating = false
  }

  /**
   * Advances the playback. Within a frame, it only updates the ring's time, which is cheaper than rendering.
   * @param {Frame[]} frames
   * @param {number} ms  The real time that has passed.
   */
  #advance(frames, ms) {
    const shown = sampleFrames(frames, this.#elapsedMs).frame
    this.#elapsedMs += ms
    const { frame, virtualNow } = sampleFrames(frames, this.#elapsedMs)
    const ring = /** @type {ClusterView} */ (this.querySelector('rp-cluster'))
    if (frame === shown) ring.showTime({ virtualNow })
    else this.refresh()
  }

  #togglePlay() {
    this.#isPlaying = !this.#isPlaying
    void this.#animate()
    this.refresh()
  }

  render() {
    if (this.#failed) return [h('p', { class: 'muted' }, 'The live cluster could not be loaded.')]
    if (!this.#recording) return []

    const { journal, config, frames } = this.#recording
    const { frame, virtualNow } = sampleFrames(frames, this.#elapsedMs)
    /** @type {DiagramModel} */
    const model = { journal, config, cursor: frame.cursor, virtualNow, access: 'look' }

    const description = 'Five Raft nodes that elect a leader and replicate the value of x'
    const ring = h(
      'div',
      { class: 'home-ring', role: 'img', 'aria-label': description },
      h('rp-cluster', { inert: true, '.model': model }),
    )

    // The narration is not a live region, because it would interrupt a screen reader for as long as the page is open.
    const narration = h(
      'div',
      { class: 'home-narration' },
      h('rp-tally', { compact: true, '.model': model }),
      h('p', null, h('b', null, noWrapNames(frame.headline)), ' ', h('span', null, frame.detail)),
      this.#renderPlayButton(),
    )
    return [ring, narration]
  }

  #renderPlayButton() {
    const label = this.#isPlaying ? 'Pause the cluster' : 'Play the cluster'
    return h(
      'button',
      { class: 'btn ghost icon muted', 'aria-label': label, onclick: () => this.#togglePlay() },
      icon(this.#isPlaying ? 'pause' : 'play'),
    )
  }
}
defineComponent('rp-home-cluster', HomeCluster)
