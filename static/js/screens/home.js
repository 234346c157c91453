// The home page.

import { h } from '../components/vdom.js'
import { Component, defineComponent } from '../components/component.js'
import { renderSiteHeader } from '../components/site-header.js'
import '../components/intro.js'

class Home extends Component {
  render() {
    return [
      renderSiteHeader(),
      h('main', null, h('h1', { class: 'visually-hidden' }, 'Raftplay'), h('rp-intro', { class: 'intro' })),
    ]
  }
}
defineComponent('rp-home', Home)
