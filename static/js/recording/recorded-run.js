// Shows a recorded run in an embed or a handout: its captions, the cluster, the sequence diagram and the open panel.

import { h } from '../components/vdom.js'
import { renderAuthorNotice } from '../components/author-notice.js'
import { renderInferredNotice } from '../components/inferred-notice.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { CaptionThrottle } from '../playground/caption-throttle.js'
import { renderSpokenCaption } from '../playground/spoken-caption.js'
import { renderDivergenceNotice } from '../playground/divergence-notice.js'
import { loadComponent } from '../components/lazy.js'
import { renderInline } from '../components/inline-markdown.js'
import { noWrapNames } from '../components/nowrap.js'
import { segmentedControl } from '../components/segmented-control.js'
import { renderPanel } from '../components/side-panel.js'
import { VIEW_MODEL_KEYS, buildViewModel, passTimeToViews } from '../playground/view-model.js'
import { currentSection, getGoalAtCursor, getSectionStatuses } from '../app/teaching/scenario-progress.js'
import { toSentence } from '../model/text/format.js'
import { listScriptBranches, showRun } from '../app/teaching/script-branches.js'
import '../cluster/tally-view.js'

/** @import { Branch } from '../app/session/branches.js' */
/** @import { Store, View } from '../app/store.js' */
/** @import { DiagramModel } from '../diagram/diagram.js' */

class RecordedRun extends Component {
  static watchedKeys = stateKeys(...VIEW_MODEL_KEYS, 'linkError', 'dismissedNotices', 'viewMode', 'panel')

  #throttle = new CaptionThrottle(() => this.refresh())

  constructor() {
    super()
    this.addEventListener('rp-seek', event => this.app.seek(/** @type {CustomEvent} */ (event).detail.seq))
    for (const name of ['rp-open-menu', 'rp-action']) {
      this.addEventListener(name, () => this.app.showToast(this.app.store.disabledReason))
    }
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#throttle.stop()
  }

  /** @param {Set<keyof View>} changed */
  updateInPlace(changed) {
    return passTimeToViews(this, changed)
  }

  /** Renders the run below its notices, or the link's status until the run has loaded. */
  render() {
    const { linkError, captions, keyEvents, cursor, viewMode } = this.state
    const { branch } = this.app.store
    if (linkError) return [renderLinkError(linkError)]
    if (!branch) {
      return [h('div', { class: 'embed-message', role: 'status' }, h('p', { class: 'muted' }, 'Loading the run…'))]
    }

    const model = buildViewModel(this.app, branch, cursor, true)
    return [
      renderAuthorNotice(this.app.store),
      renderInferredNotice(branch.journal),
      renderDivergenceNotice(this.app, branch),
      renderSpokenCaption(),
      this.#renderRunSwitch(),
      this.#renderViews(model),
      // The key events have their own captions.
      !keyEvents &&
        h(
          'div',
          { class: 'recorded-footer', key: 'footer' },
          captions !== 'off' && this.#renderCaptions(branch),
          viewMode === 'diagram' && h('rp-tally', { key: 'tally', '.model': model }),
        ),
    ]
  }

  /** Renders a button for each run of a scenario that starts over. */
  #renderRunSwitch() {
    const runs = listScriptBranches(this.state).map(({ info }) => [String(info.id), `Run ${info.id}`])
    const select = (/** @type {string} */ id) => void showRun(this.app, Number(id))
    return (
      runs.length > 1 &&
      h(
        'div',
        { class: 'recorded-runs', key: 'runs' },
        segmentedControl('Run', Object.fromEntries(runs), String(this.state.branch), select),
      )
    )
  }

  /**
   * Renders the stage or the diagram, with the open panel or the cluster beside it.
   * @param {DiagramModel} model
   */
  #renderViews(model) {
    const { viewMode, keyEvents } = this.state
    const panel = renderPanel(this.app)

    // The stage loads on demand, and the cluster is left out until then.
    const isStageDefined = customElements.get('rp-stage')
    if (viewMode !== 'diagram' && !isStageDefined) {
      void loadComponent('rp-stage').then(loaded => {
        if (loaded) this.refresh()
      })
    }

    let mainView
    if (viewMode === 'cluster' && !keyEvents) {
      mainView = isStageDefined && h('rp-stage', { key: 'stage', id: 'cluster', '.model': model })
    } else {
      mainView = h(
        'div',
        { class: 'recorded-diagram', key: 'diagram' },
        panel && h('rp-key-events-switch', { key: 'switch' }),
        h('rp-diagram', { key: 'diagram', id: 'diagram', '.model': { ...model, isAlone: viewMode !== 'both' } }),
      )
    }

    const showsSideCluster = viewMode === 'both' && isStageDefined
    const sideView = panel || (showsSideCluster && this.#renderSideCluster(model))
    return h('div', { class: 'recorded-views', key: 'views' }, mainView, sideView)
  }

  /**
   * Renders the cluster beside the diagram.
   * @param {DiagramModel} model
   */
  #renderSideCluster(model) {
    const showsLogs = this.state.page === 'handout' || model.show?.some(item => item !== 'quorums')
    return h(
      'div',
      { class: 'recorded-cluster', key: 'cluster' },
      h('rp-cluster', { id: 'cluster', '.model': model }),
      showsLogs && h('rp-logs', { id: 'logs', '.model': model }),
    )
  }

  /**
   * Renders the current section's text, a challenge's goal and the caption of the current event.
   * @param {Branch} branch
   */
  #renderCaptions({ journal }) {
    const { cursor, playing, scenario, page, heading } = this.state
    const section = currentSection(getSectionStatuses(this.app.store), cursor)
    const caption = this.#throttle.captionToShow(journal, cursor, playing)

    const sectionText = section?.first && section.section.text
    const prose = sectionText || (page === 'handout' && scenario?.description)
    // The text stays for the whole section, so without a label it would seem to describe the current event.
    const proseLabel = sectionText ? h('strong', null, 'Introduction to this section: ') : null
    const goal = getGoalAtCursor(this.app.store)

    return h(
      'div',
      { class: 'recorded-narration', key: 'narration', role: 'group', 'aria-label': 'Narration', tabindex: 0 },
      // Only a handout has the code that answers "Why?".
      page === 'handout' ? h('rp-caption', { class: 'caption' }) : this.#renderPlainCaption(journal, caption),
      heading?.note && h('p', { class: 'small' }, heading.note),
      goal && h('p', { class: 'small' }, h('strong', null, 'Goal: '), renderInline(goal, scenario)),
      prose && h('p', { class: 'small muted' }, proseLabel, renderInline(prose, scenario)),
    )
  }

  /**
   * Renders a caption without a "Why?" link.
   * @param {Branch['journal']} journal
   * @param {ReturnType<CaptionThrottle['captionToShow']>} caption
   */
  #renderPlainCaption(journal, caption) {
    const event = caption && journal.event(caption.seq)
    const text = caption?.text ?? 'Nothing has happened yet.'
    const body = event?.kind === 'section' ? h('strong', null, event.text) : noWrapNames(text)
    const details = this.state.captions === 'full' && caption?.details
    return h(
      'p',
      { class: 'embed-caption' },
      body,
      details && h('span', { class: 'muted' }, noWrapNames(` ${details}`)),
    )
  }
}
defineComponent('rp-recorded-run', RecordedRun)

/** @param {string} error  Why the run could not be loaded. */
function renderLinkError(error) {
  return h(
    'div',
    { class: 'embed-message' },
    h('h2', null, 'Could not load this run'),
    h('p', { role: 'alert' }, toSentence(error)),
    h('p', null, h('a', { href: './', target: '_blank', rel: 'noopener' }, 'Open Raftplay')),
  )
}

/**
 * Renders the buttons that select the views of a recording.
 * @param {Store} store
 */
export function renderViewSwitch(store) {
  const { breakpoint, viewMode } = store.view
  const offersBoth = breakpoint !== 'phone' || viewMode === 'both'
  const views = { diagram: 'Diagram', ...(offersBoth && { both: 'Both' }), cluster: 'Cluster' }
  return segmentedControl('View', views, viewMode, choice =>
    store.set({ viewMode: /** @type {typeof viewMode} */ (choice) }),
  )
}
