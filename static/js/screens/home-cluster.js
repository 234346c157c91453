// The cluster on the home page. It plays a recording in a loop, so it needs no session on the server.

import { h } from '../components/vdom.js'
import { Component, defineComponent } from '../components/component.js'
import { icon } from '../components/icons.js'
import { noWrapNames } from '../components/nowrap.js'
import { Journal } from '../model/journal/journal.js'
import { fetchScenarioRun } from '../net/api.js'
import { planPlayback, sampleFrames } from './home-playback.js'
import '../cluster/cluster.js'
import '../cluster/tally-view.js'

/** The most time that one animation frame can advance, in milliseconds, so that a hidden tab resumes where it was. */
const MAX_FRAME_MS = 500

class HomeCluster extends Component {
  /** @type {{journal: Journal, config: import('../net/wire.js').Config, frames: import('./home-playback.js').Frame[]}|null} */
  #recording = null
  #failed = false
  /** The position in the loop, in real milliseconds. */
  #elapsedMs = 0
  /** The ID of the pending animation frame, or 0 while the cluster is paused. */
  #animation = 0

  connectedCallback() {
    super.connectedCallback()
    void this.#load()
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#pause()
  }

  async #load() {
    try {
      const { config, events } = await fetchScenarioRun('opening')
      const journal = new Journal(config.nodes ?? 5)
      journal.append(events)
      const frames = planPlayback(journal)
      this.#recording = { journal, config, frames }
      if (matchMedia('(prefers-reduced-motion: reduce)').matches)
        this.#elapsedMs = frames.find(frame => frame.isReplicated)?.startMs ?? 0
      else if (this.isConnected) this.#play()
    } catch {
      this.#failed = true
    }
    this.refresh()
  }

  #play() {
    let previous = performance.now()
    const advance = () => {
      const now = performance.now()
      this.#elapsedMs += Math.min(now - previous, MAX_FRAME_MS)
      previous = now
      this.#animation = requestAnimationFrame(advance)
      this.refresh()
    }
    this.#animation = requestAnimationFrame(advance)
  }

  #pause() {
    cancelAnimationFrame(this.#animation)
    this.#animation = 0
  }

  #togglePlay() {
    if (this.#animation) this.#pause()
    else this.#play()
    this.refresh()
  }

  render() {
    if (this.#failed) return [h('p', { class: 'muted' }, 'The live cluster could not be loaded.')]
    if (!this.#recording) return []
    const { journal, config, frames } = this.#recording
    const { frame, virtualNow } = sampleFrames(frames, this.#elapsedMs)
    /** @type {import('../diagram/diagram.js').DiagramModel} */
    const model = { journal, config, cursor: frame.cursor, virtualNow, access: 'look' }
    const playing = this.#animation !== 0
    return [
      h(
        'div',
        {
          class: 'home-ring',
          role: 'img',
          'aria-label': 'Five Raft nodes that elect a leader and replicate the value of x',
        },
        h('rp-cluster', { inert: true, '.model': model }),
      ),
      // The narration is not a live region, because it would interrupt a screen reader for as long as the page is open.
      h(
        'div',
        { class: 'home-narration' },
        h('rp-tally', { compact: true, '.model': model }),
        h('p', null, h('b', null, noWrapNames(frame.headline)), ' ', h('span', null, frame.detail)),
        h(
          'button',
          {
            class: 'btn ghost icon muted',
            'aria-label': playing ? 'Pause the cluster' : 'Play the cluster',
            onclick: () => this.#togglePlay(),
          },
          icon(playing ? 'pause' : 'play'),
        ),
      ),
    ]
  }
}
defineComponent('rp-home-cluster', HomeCluster)
