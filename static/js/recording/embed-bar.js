// The title bar of the embed page.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { renderViewSwitch } from './recorded-run.js'
import { formatRoute, parseEmbed } from '../app/navigation/route.js'

class EmbedBar extends Component {
  static watchedKeys = stateKeys('branches', 'breakpoint', 'toasts', 'viewMode')

  get #title() {
    return this.app.store.title || `A run with ${this.state.config.nodes ?? 3} nodes`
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
    const linkProps = { class: 'btn ghost embed-open', href: `./${fragment}`, target: '_blank', rel: 'noopener' }

    // A toast takes the title's place. There are no branches until the run has loaded.
    const titleClass = `embed-title ${toasts.length > 0 ? 'visually-hidden' : ''}`
    return [
      h('h1', { class: titleClass }, branches ? this.#title : 'Raftplay'),
      h('p', { class: 'embed-status grow', role: 'status' }, toasts.at(-1)?.text),
      branches && renderViewSwitch(this.app.store),
      branches && h('a', linkProps, 'Open in Raftplay'),
    ]
  }
}
defineComponent('rp-embed-bar', EmbedBar)
