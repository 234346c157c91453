// The main area of the page. It lays out the run with its caption, scenario text and side panel, or shows another
// page such as the catalog or the editor.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { renderDivergenceNotice } from './divergence-notice.js'
import { renderLinkStatus } from './link-status.js'
import { showInPanel, openMessageMenu, openNodeMenu, handleHeaderKey } from './context-menus.js'
import { loadComponent, openDialog } from './lazy.js'
import { answerFromClick, getQuestionAtCursor } from '../app/questions.js'
import { toSentence } from '../model/format.js'
import { currentLocalScenario } from '../app/local-scenarios.js'
import { renderScenarioErrorNotice, renderScenarioErrorPage } from './scenario-errors.js'
import { splitter } from './splitter.js'
import { renderViewSwitch, renderViews } from './views.js'
import './caption.js'
import './side-panel.js'

/**
 * Maps each page that consists of a single component to its element name, without the "rp-" prefix.
 * @type {Partial<Record<import('../app/store.js').View['page'], string>>}
 */
const FULL_PAGE_COMPONENTS = { gallery: 'catalog', write: 'editor', intro: 'intro', class: 'class-page' }

class MainArea extends Component {
  /** The explanation that the diagram last scrolled to. @type {import('../app/store.js').Explanation|null} */
  #shownExplanation = null
  /** The timer that opens the panel of a selected message. It is canceled if the message's menu opens first. */
  #inspectTimer = 0

  static watchedKeys = stateKeys(
    'page',
    'branches',
    'branch',
    'revision',
    'cursor',
    'selection',
    'explanation',
    'comparedBranch',
    'access',
    'connection',
    'connectionError',
    'virtualNow',
    'playing',
    'breakpoint',
    'viewMode',
    'presenting',
    'scenario',
    'config',
    'linkError',
    'localScenarios',
    'dismissedNotices',
  )

  connectedCallback() {
    super.connectedCallback()
    /** @param {string} name @param {(detail: any) => void} handler */
    const on = (name, handler) =>
      this.addEventListener(name, event => {
        const inComparedBranch = /** @type {Element} */ (event.target).closest('#compared-diagram')
        if (inComparedBranch && name !== 'rp-seek')
          this.app.showToast('This branch is shown only for comparison. Switch to it in the branch menu to act on it.')
        else if (!this.#answerQuestion(/** @type {CustomEvent} */ (event).detail))
          handler(/** @type {CustomEvent} */ (event).detail)
      })
    on('rp-action', detail => {
      if (detail.action.do === 'delay' && !this.app.store.disabledReason)
        openDialog('rp-delay-dialog', { message: detail.action.message })
      else void this.app.act(detail.action)
    })
    on('rp-seek', detail => this.app.seek(detail.seq))
    on('rp-select', detail => {
      this.app.select({ kind: detail.kind, id: detail.id })
      if (detail.kind === 'message')
        this.#inspectTimer = window.setTimeout(() => showInPanel(this.app, 'message', detail.id))
    })
    on('rp-explain', detail => this.app.explain(detail.target, detail.title))
    on('rp-open-menu', detail => {
      clearTimeout(this.#inspectTimer)
      if (detail.kind === 'node') openNodeMenu(this.app, detail.id, detail.element, detail.anchor)
      else openMessageMenu(this.app, detail.id, detail.element, detail.anchor)
    })
    this.addEventListener('keydown', event => this.#handleKey(event))
  }

  /**
   * Records a click on a node or message as the answer to the current question, if the question asks for one.
   * @param {any} click
   * @returns {boolean} Whether the click was used as an answer.
   */
  #answerQuestion(click) {
    const open = getQuestionAtCursor(this.app.store)
    const pickedAnswer = open && answerFromClick(open, click)
    if (pickedAnswer) this.app.store.set({ pickedAnswer })
    return Boolean(pickedAnswer)
  }

  /** Handles keyboard shortcuts on the header of a node or client. @param {KeyboardEvent} event */
  #handleKey(event) {
    const header = /** @type {Element} */ (event.target).closest('.diagram-headers [data-node]')
    if (!(header instanceof HTMLElement) || header.closest('#compared-diagram')) return
    if (event.ctrlKey || event.metaKey || event.altKey) return
    if (handleHeaderKey(this.app, header, event.key)) event.preventDefault()
  }

  refresh() {
    super.refresh()
    const { explanation } = this.state
    if (explanation && explanation !== this.#shownExplanation)
      // Wait a frame before scrolling, because opening the explanation changes the diagram's size.
      requestAnimationFrame(() =>
        /** @type {import('../diagram/diagram.js').Diagram|null} */ (this.querySelector('#diagram'))?.reveal(
          Math.min(...explanation.events),
          Math.max(...explanation.events),
        ),
      )
    this.#shownExplanation = explanation
  }

  render() {
    const { page, breakpoint, scenario, comparedBranch } = this.state
    const fullPage = FULL_PAGE_COMPONENTS[page]
    if (fullPage) {
      void loadComponent(`rp-${fullPage}`)
      return [h(`rp-${fullPage}`, { key: fullPage, class: fullPage })]
    }
    if (page === 'link') {
      const saved = currentLocalScenario(this.app.store)
      return [saved?.mistakes.length ? renderScenarioErrorPage(saved) : renderLinkStatus(this.state.linkError)]
    }
    const { branch } = this.app.store
    if (!branch) return [this.#renderConnectionStatus()]
    const { presenting } = this.state
    if (scenario?.challenge) void loadComponent('rp-challenge')
    const wide = breakpoint === 'wide' && scenario && !comparedBranch && !presenting
    return [
      presenting && h('rp-presentation-bar', { class: 'presentation-bar', key: 'presentation' }),
      h('rp-caption', { class: 'caption', key: 'caption' }),
      wide &&
        h(
          'aside',
          { class: 'left-pane', key: 'left', 'aria-label': 'Scenario' },
          h(scenario.challenge ? 'rp-challenge' : 'rp-scenario', { class: 'left-pane-body' }),
          splitter('left', 'Resize the scenario panel', 1),
        ),
      h(
        'div',
        { class: 'center-pane', key: 'center' },
        breakpoint === 'phone' && !presenting && !comparedBranch && renderViewSwitch(this.app),
        renderViews(this.app, branch),
        renderDivergenceNotice(this.app, branch, id => this.app.switchBranch(id)),
        renderScenarioErrorNotice(this.app.store),
        h('rp-stuck-notice', { key: 'stuck', role: 'status' }),
      ),
      scenario &&
        h(
          'div',
          { class: 'question-area', key: 'question', 'aria-live': 'polite' },
          h(scenario.challenge ? 'rp-solved' : 'rp-question', { key: scenario.name }),
        ),
      !presenting && h('rp-side-panel', { class: 'right-pane', key: 'right' }),
    ]
  }

  #renderConnectionStatus() {
    const { connection, connectionError } = this.state
    return h(
      'div',
      { class: 'empty', key: 'empty' },
      connection === 'ended'
        ? [
            h('h2', null, 'This session is not available'),
            h('p', null, toSentence(connectionError)),
            h(
              'div',
              { class: 'row' },
              h('a', { class: 'btn primary', href: '#/new' }, 'Start a cluster'),
              h('a', { class: 'btn', href: '#/gallery' }, 'Catalog'),
            ),
          ]
        : h('p', { class: 'muted' }, 'Connecting…'),
    )
  }
}
defineComponent('rp-main-area', MainArea)
