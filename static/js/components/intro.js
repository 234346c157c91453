// The intro for first-time visitors, a slow-motion leader election that pauses after each section. The section's
// title says what happened, and its text explains why.

import { renderInline } from './markdown.js'
import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { buildViewModel } from './view-model.js'
import { icon } from './icons.js'
import { shortLegend, fullLegend } from './legend-list.js'
import { whyButton } from './why.js'
import { currentSection, getSectionStatuses } from '../app/scenario-progress.js'
import { getQuestionAtCursor } from '../app/questions.js'
import { captionAt } from '../model/captions.js'
import '../cluster/cluster.js'

/** @typedef {import('../app/scenario-progress.js').SectionStatus} SectionStatus */

class Intro extends Component {
  static watchedKeys = stateKeys('branches', 'revision', 'cursor', 'playing', 'virtualNow', 'explanation')

  render() {
    const { branch } = this.app.store
    if (!branch) return [h('p', { class: 'muted intro-loading' }, 'Starting a cluster…')]
    const { cursor, playing } = this.state
    return [
      h(
        'div',
        { class: 'intro-cluster', key: 'ring' },
        h(
          'p',
          { class: 'small muted' },
          playing
            ? `Five nodes, slowed down ${Math.round(1000 / this.state.speed)} times`
            : `Paused at ${this.app.store.state?.t ?? 0} ms`,
        ),
        h('rp-cluster', { id: 'cluster', '.model': buildViewModel(this.app, branch, cursor, true) }),
      ),
      h(
        'aside',
        { class: 'intro-legend', key: 'legend', 'aria-labelledby': 'intro-legend-title' },
        h('h2', { id: 'intro-legend-title' }, 'Legend'),
        shortLegend(),
        h('details', null, h('summary', null, 'Full legend'), fullLegend()),
        h('button', { class: 'btn', onclick: () => void this.app.leaveIntro() }, 'Skip the intro'),
      ),
      this.#renderNarration(branch),
    ]
  }

  /**
   * Renders the bar with the progress dots, the narration and the Continue button.
   * @param {import('../app/branches.js').Branch} branch
   */
  #renderNarration({ journal }) {
    const { cursor, playing, explanation } = this.state
    const { atEnd } = this.app.store
    const sections = getSectionStatuses(this.app.store)
    const section = currentSection(sections, cursor)
    const started = section.first > 0 && cursor >= section.first
    const last = started ? captionAt(journal, cursor) : null
    // A section's title gives away its outcome, so show the previous event's caption instead of the title.
    const caption = last && journal.event(last.seq).k === 'section' ? captionAt(journal, last.seq - 1) : last
    const narrated = playing || !started ? null : section
    if (!playing && getQuestionAtCursor(this.app.store))
      return h('rp-question', { class: 'intro-question', key: 'question' })
    return h(
      'section',
      { class: 'intro-caption', key: 'caption', 'aria-label': 'What just happened', role: 'status' },
      h(
        'span',
        { class: 'intro-progress', 'aria-hidden': 'true' },
        sections.map(dot => h('span', { class: dot === section && started ? 'current' : dot.state })),
      ),
      h(
        'div',
        { class: 'grow' },
        h(
          'h2',
          null,
          narrated
            ? narrated.title
            : (caption?.text ?? 'Five nodes start as followers. Each waits for its own election timeout.'),
        ),
        narrated &&
          h(
            'p',
            { class: 'muted' },
            renderInline(narrated.section.prose ?? '', this.state.scenario),
            ' ',
            caption && explanation?.events.has(caption.seq)
              ? h('strong', null, explanation.because)
              : caption?.target && whyButton(this.app, caption.target, `Why did event ${caption.seq} happen?`),
          ),
      ),
      playing
        ? h('button', { class: 'btn', key: 'pause', onclick: () => this.app.togglePlay() }, 'Pause')
        : atEnd
          ? h(
              'button',
              { class: 'btn primary intro-next', key: 'play', onclick: () => void this.app.leaveIntro() },
              'Try it yourself',
              icon('on'),
            )
          : h(
              'button',
              { class: 'btn primary intro-next', key: 'on', onclick: () => this.#resume() },
              started ? 'Continue' : 'Start',
              icon('on'),
            ),
    )
  }

  #resume() {
    this.app.store.set({ explanation: null })
    this.app.togglePlay()
  }
}
defineComponent('rp-intro', Intro)
