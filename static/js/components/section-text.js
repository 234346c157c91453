// Shows a section's text in the caption bar when the scenario panel is hidden. The text appears at the start of the
// section in presentation mode, and at its end on a phone.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { renderInline } from './markdown.js'
import { currentSection, getSectionStatuses } from '../app/scenario-progress.js'

class SectionText extends Component {
  static watchedKeys = stateKeys('scenario', 'cursor', 'revision', 'branch', 'playing', 'presenting', 'breakpoint')

  render() {
    const { cursor, playing, scenario, presenting, breakpoint } = this.state
    const script = this.app.store.branch?.info.script
    if (!script || !scenario || scenario.challenge) return []
    const { first, last, section } = currentSection(getSectionStatuses(this.app.store), cursor)
    const prose = section.prose && renderInline(section.prose, scenario)
    if (presenting) return cursor === first ? [h('span', { class: 'caption-details' }, ' ', prose)] : []
    const finished = script.done && cursor === script.seq
    if (breakpoint !== 'phone' || playing || last !== cursor || (script.done && !finished)) return []
    return [
      h('br'),
      h('span', { class: 'small' }, prose),
      finished &&
        scenario.next && [
          h('br'),
          h('a', { class: 'btn primary small', href: `#/scenario/${scenario.next}` }, 'Next lesson'),
        ],
    ]
  }
}
defineComponent('rp-section-text', SectionText)
