// The components of the embed page: the title bar, and the recorded run with its captions or its load error.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { renderDivergenceNotice } from './divergence-notice.js'
import { formatRoute, parseEmbed } from '../app/route.js'
import { toSentence } from '../model/format.js'
import { currentSection, getSectionStatuses } from '../app/scenario-progress.js'
import { CaptionThrottle } from './caption-throttle.js'
import { renderInline } from './markdown.js'
import '../cluster/cluster.js'
import '../diagram/diagram.js'

class EmbeddedRun extends Component {
  static watchedKeys = stateKeys(
    'branches',
    'revision',
    'cursor',
    'linkError',
    'dismissedNotices',
    'virtualNow',
    'viewMode',
    'captions',
    'playing',
  )

  #throttle = new CaptionThrottle(() => this.refresh())

  connectedCallback() {
    super.connectedCallback()
    this.addEventListener('rp-seek', event => this.app.seek(/** @type {CustomEvent} */ (event).detail.seq))
    for (const name of ['rp-open-menu', 'rp-action'])
      this.addEventListener(name, () => this.app.showToast(this.app.store.disabledReason))
  }

  render() {
    const { cursor, config, linkError, viewMode } = this.state
    const { branch } = this.app.store
    if (linkError)
      return [
        h(
          'div',
          { class: 'embed-message', role: 'alert' },
          h('h2', null, 'Could not load this run'),
          h('p', null, toSentence(linkError)),
          h('p', null, h('a', { href: '/', target: '_blank', rel: 'noopener' }, 'Open Raftplay')),
        ),
      ]
    if (!branch)
      return [h('div', { class: 'embed-message', role: 'status' }, h('p', { class: 'muted' }, 'Loading the run…'))]
    const { journal, info } = branch
    /** @type {import('../diagram/diagram.js').DiagramModel} */
    const model = {
      journal,
      cursor,
      config,
      access: 'look',
      virtualNow: this.state.virtualNow,
      clock: this.state.clock,
      live: cursor >= journal.length,
      violations: info.violations ?? [],
      warnings: info.warnings ?? [],
    }
    return [
      renderDivergenceNotice(this.app, branch),
      this.state.captions !== 'off' && this.#renderCaptions(branch),
      h(
        'div',
        { class: `embed-views ${viewMode}`, key: 'views' },
        viewMode !== 'diagram' && h('rp-cluster', { key: 'cluster', id: 'cluster', '.model': model }),
        viewMode !== 'cluster' && h('rp-diagram', { key: 'diagram', id: 'diagram', '.model': model }),
      ),
    ]
  }

  /**
   * Renders the current section's text and the caption of the current event.
   * @param {import('../app/branches.js').Branch} branch
   */
  #renderCaptions({ journal }) {
    const { cursor, playing, captions } = this.state
    const section = currentSection(getSectionStatuses(this.app.store), cursor)
    const caption = this.#throttle.captionToShow(journal, cursor, playing)
    const prose = section?.first ? section.section.prose : ''
    const captionEvent = caption && journal.event(caption.seq)
    return (
      (prose || caption) &&
      h(
        'div',
        { class: 'embed-narration', key: 'narration' },
        prose && h('p', { class: 'small' }, renderInline(prose, this.state.scenario)),
        caption &&
          h(
            'p',
            { class: 'embed-caption' },
            captionEvent?.k === 'section' ? h('strong', null, captionEvent.text) : caption.text,
            captions === 'full' && caption.details && h('span', { class: 'muted' }, ` ${caption.details}`),
          ),
      )
    )
  }
}
defineComponent('rp-embedded-run', EmbeddedRun)

class EmbedBar extends Component {
  static watchedKeys = stateKeys('branches', 'toasts')

  get #title() {
    const { scenario, config } = this.state
    return scenario?.title ?? `A run with ${config.nodes ?? 3} nodes`
  }

  refresh() {
    super.refresh()
    if (this.state.branches) document.title = `${this.#title} · Raftplay`
  }

  render() {
    const { branches, toasts } = this.state
    const source = parseEmbed(location.hash)
    const fragment = formatRoute(
      'run' in source ? { page: 'run', id: source.run } : { page: 'link', payload: source.link },
    )
    return [
      h(
        'h1',
        { class: `embed-title ${toasts.length > 0 ? 'visually-hidden' : ''}` },
        branches ? this.#title : 'Raftplay',
      ),
      h('p', { class: 'embed-status grow', role: 'status' }, toasts.at(-1)?.text),
      branches &&
        h(
          'a',
          { class: 'btn ghost embed-open', href: `/${fragment}`, target: '_blank', rel: 'noopener' },
          'Open in Raftplay',
        ),
    ]
  }
}
defineComponent('rp-embed-bar', EmbedBar)
