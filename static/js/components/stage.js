// The middle of the page: the run between the scenario and the panels, under its caption; or the gallery, or the editor.

import { h } from './vdom.js'
import { Part, define, watching } from './part.js'
import { differenceNotice } from './difference-notice.js'
import { fetched } from './lazy.js'
import { opening } from './link-status.js'
import { inspect, openMessageMenu, openNodeMenu, pressed } from './context-menus.js'
import { openDialog } from './open-dialog.js'
import { pickedBy, questionAt } from '../app/questions.js'
import { sentence } from '../model/words.js'
import { savedScenario } from '../app/saved-scenario.js'
import { savedNotice, unplayable } from './saved-notice.js'
import { edge } from './edge.js'
import { viewSwitch, views } from './views.js'
import './caption.js'
import './side-panel.js'

/** The places that are one part, by its name. @type {Partial<Record<import('../app/store.js').View['place'], string>>} */
const WHOLE = { gallery: 'gallery', write: 'editor', opening: 'opening', class: 'class' }

class Stage extends Part {
  /** The explanation that the diagram has been scrolled to. @type {import('../app/store.js').Why|null} */
  #shownWhy = null
  /** A message that was chosen is shown in its panel, unless its menu opens. */
  #inspecting = 0

  static watches = watching(
    'place',
    'branches',
    'branch',
    'revision',
    'cursor',
    'selection',
    'why',
    'compare',
    'may',
    'connection',
    'connectionWhy',
    'virtualNow',
    'playing',
    'width',
    'shows',
    'lecture',
    'scenario',
    'config',
    'linkWhy',
    'shelf',
    'closedNotices',
  )

  connectedCallback() {
    super.connectedCallback()
    /** @param {string} name @param {(detail: any) => void} then */
    const on = (name, then) =>
      this.addEventListener(name, event => {
        const beside = /** @type {Element} */ (event.target).closest('#other')
        if (beside && name !== 'rp-seek')
          this.app.say('This branch is only shown beside the other: switch to it in the branch list to act on it.')
        else if (!this.#answers(/** @type {CustomEvent} */ (event).detail))
          then(/** @type {CustomEvent} */ (event).detail)
      })
    on('rp-act', detail => {
      if (detail.action.do === 'delay' && !this.app.store.whyNot)
        openDialog('rp-delay-dialog', { message: detail.action.message })
      else void this.app.act(detail.action)
    })
    on('rp-seek', detail => this.app.seek(detail.seq))
    on('rp-select', detail => {
      this.app.select({ kind: detail.kind, id: detail.id })
      if (detail.kind === 'message') this.#inspecting = window.setTimeout(() => inspect(this.app, 'message', detail.id))
    })
    on('rp-why', detail => this.app.explain(detail.target, detail.title))
    on('rp-menu', detail => {
      clearTimeout(this.#inspecting)
      if (detail.kind === 'node') openNodeMenu(this.app, detail.id, detail.element, detail.anchor)
      else openMessageMenu(this.app, detail.id, detail.element, detail.anchor)
    })
    this.addEventListener('keydown', event => this.#letter(event))
  }

  /** A question that asks for a node or a message is answered by a click on one. @param {any} click @returns {boolean} whether it was one */
  #answers(click) {
    const open = questionAt(this.app.store)
    const picked = open && pickedBy(open, click)
    if (picked) this.app.store.set({ picked })
    return Boolean(picked)
  }

  /** A letter on a header does what its menu says. @param {KeyboardEvent} event */
  #letter(event) {
    const header = /** @type {Element} */ (event.target).closest('.dg-headers [data-node]')
    if (!(header instanceof HTMLElement) || header.closest('#other')) return
    if (event.ctrlKey || event.metaKey || event.altKey) return
    if (pressed(this.app, header, event.key)) event.preventDefault()
  }

  refresh() {
    super.refresh()
    const { why } = this.state
    if (why && why !== this.#shownWhy)
      // The explanation takes some of the diagram's room first.
      requestAnimationFrame(() =>
        /** @type {import('../diagram/diagram.js').Diagram|null} */ (this.querySelector('#diagram'))?.reveal(
          Math.min(...why.events),
          Math.max(...why.events),
        ),
      )
    this.#shownWhy = why
  }

  draw() {
    const { place, width, scenario, compare } = this.state
    const whole = WHOLE[place]
    if (whole) {
      void fetched(`rp-${whole}`)
      return [h(`rp-${whole}`, { key: whole, class: whole })]
    }
    if (place === 'link') {
      const saved = savedScenario(this.app.store)
      return [saved?.mistakes.length ? unplayable(saved) : opening(this.state.linkWhy)]
    }
    const { branch } = this.app.store
    if (!branch) return [this.#waiting()]
    const { lecture } = this.state
    if (scenario?.challenge) void fetched('rp-challenge')
    const wide = width === 'wide' && scenario && !compare && !lecture
    return [
      lecture && h('rp-lecture-bar', { class: 'lecture-bar', key: 'lecture' }),
      h('rp-caption', { class: 'caption', key: 'caption' }),
      wide &&
        h(
          'aside',
          { class: 'left', key: 'left', 'aria-label': 'Scenario' },
          h(scenario.challenge ? 'rp-challenge' : 'rp-scenario', { class: 'left-body' }),
          edge('left', 'Width of the scenario', 1),
        ),
      h(
        'div',
        { class: 'centre', key: 'centre' },
        width === 'phone' && !lecture && !compare && viewSwitch(this.app),
        views(this.app, branch),
        differenceNotice(this.app, branch, id => this.app.switchTo(id)),
        savedNotice(this.app.store),
        h('rp-stuck', { key: 'stuck', role: 'status' }),
      ),
      scenario &&
        h(
          'div',
          { class: 'question-place', key: 'question', 'aria-live': 'polite' },
          h(scenario.challenge ? 'rp-solved' : 'rp-question', { key: scenario.name }),
        ),
      !lecture && h('rp-side', { class: 'right', key: 'right' }),
    ]
  }

  #waiting() {
    const { connection, connectionWhy } = this.state
    return h(
      'div',
      { class: 'empty', key: 'empty' },
      connection === 'ended'
        ? [
            h('h2', null, 'There is nothing to see here'),
            h('p', null, sentence(connectionWhy)),
            h(
              'div',
              { class: 'row' },
              h('a', { class: 'btn primary', href: '#/new' }, 'Start a cluster'),
              h('a', { class: 'btn', href: '#/gallery' }, 'Gallery'),
            ),
          ]
        : h('p', { class: 'muted' }, 'Connecting…'),
    )
  }
}
define('rp-stage', Stage)
