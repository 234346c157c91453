// The tabbed side panel. It collapses to a vertical strip of tabs, and opens as a sheet over the run on a phone.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { loadComponent } from './lazy.js'
import { splitter } from './splitter.js'
import { icon } from './icons.js'
import { setPanelOpen } from '../app/prefs.js'

/** @typedef {import('../app/store.js').Panel} Panel */

const TAB_LABELS = {
  scenario: 'Scenario',
  node: 'Node',
  message: 'Message',
  table: 'Table',
  rules: 'Rules',
  search: 'Checker',
}

class SidePanel extends Component {
  static watchedKeys = stateKeys(
    'panel',
    'panelOpen',
    'breakpoint',
    'scenario',
    'explanation',
    'cursor',
    'revision',
    'branch',
  )

  /** @returns {Panel[]} */
  get #panels() {
    const { breakpoint, scenario, limits } = this.state
    const all = /** @type {Panel[]} */ (Object.keys(TAB_LABELS))
    return all.filter(name =>
      name === 'scenario'
        ? scenario && breakpoint !== 'wide'
        : name !== 'search' || (limits.search && !scenario?.challenge),
    )
  }

  render() {
    const { breakpoint, panelOpen: open, explanation } = this.state
    const panels = this.#panels
    const panel = panels.includes(this.state.panel) ? this.state.panel : panels[0]
    const element = panel === 'scenario' && this.state.scenario?.challenge ? 'rp-challenge' : `rp-${panel}`
    if (open) void loadComponent(element)
    const phone = breakpoint === 'phone'
    const expanded = open || phone || explanation !== null
    const violationCount = this.app.store.branch?.info.violations?.length ?? 0
    return [
      expanded && !phone && splitter('right', 'Resize the side panel', -1),
      h(
        'div',
        { class: expanded ? 'tab-bar' : 'tab-bar rail', key: 'tabs' },
        h(
          'div',
          {
            class: 'tabs',
            role: 'tablist',
            'aria-label': 'Panels',
            'aria-orientation': expanded ? null : 'vertical',
            onkeydown: (/** @type {KeyboardEvent} */ event) => this.#handleKey(event),
          },
          panels.map(name =>
            h(
              'button',
              {
                role: 'tab',
                class: 'tab',
                id: `tab-${name}`,
                key: name,
                'aria-selected': String(open && name === panel),
                'aria-controls': open ? 'panel' : null,
                tabindex: name === panel ? 0 : -1,
                onclick: () => this.#selectTab(name, open && name === panel),
              },
              TAB_LABELS[name],
              name === 'rules' &&
                violationCount > 0 &&
                h(
                  'span',
                  { class: 'badge' },
                  violationCount,
                  h('span', { class: 'visually-hidden' }, ' violated invariants'),
                ),
            ),
          ),
        ),
        open &&
          h(
            'button',
            {
              class: 'btn ghost icon sheet-close',
              'aria-label': 'Close the panel',
              title: 'Close the panel',
              onclick: () => setPanelOpen(this.app.store, false),
            },
            phone ? '✕' : icon('fold'),
          ),
      ),
      open &&
        h(
          'div',
          {
            class: 'panel',
            id: 'panel',
            key: panel,
            role: 'tabpanel',
            tabindex: '0',
            'aria-labelledby': `tab-${panel}`,
          },
          h('h2', { class: 'visually-hidden', key: 'heading' }, TAB_LABELS[panel]),
          h(element, { key: element }),
        ),
      explanation && h('rp-explanation', { key: 'why' }),
    ]
  }

  refresh() {
    const focused = this.state.explanation && !this.querySelector('rp-explanation') ? document.activeElement : null
    super.refresh()
    if (this.contains(focused)) focused?.scrollIntoView({ block: 'nearest' }) // Opening an explanation shrinks the panel, which could hide the focused element.
  }

  /** @param {Panel} name @param {boolean} isOpen */
  #selectTab(name, isOpen) {
    this.app.store.set({ panel: name })
    setPanelOpen(this.app.store, !isOpen || this.state.breakpoint !== 'phone')
  }

  /** @param {KeyboardEvent} event */
  #handleKey(event) {
    const panels = this.#panels
    const at = panels.indexOf(this.state.panel)
    const to = {
      ArrowRight: at + 1,
      ArrowDown: at + 1,
      ArrowLeft: at - 1,
      ArrowUp: at - 1,
      Home: 0,
      End: panels.length - 1,
    }[event.key]
    if (to === undefined) return
    event.preventDefault()
    event.stopPropagation()
    const name = panels[(to + panels.length) % panels.length]
    this.app.store.set({ panel: name })
    this.app.store.flush()
    document.getElementById(`tab-${name}`)?.focus()
  }
}
defineComponent('rp-side-panel', SidePanel)
