// The inspector's view of an event: the pseudocode of its handler, or else the fields of its message or node. It
// follows the cursor, so the user can step through a run and read each handler.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { noWrapNames } from '../components/nowrap.js'
import { renderPanelHeading } from '../components/side-panel.js'
import { findPseudocode, renderNote, renderPseudocode } from './event-reasons.js'
import { renderMessageDetails } from './message.js'
import { renderNodeDetails } from './node.js'
import { endsWithPause } from '../model/history/changes.js'
import { describeEvent } from '../model/text/event-text.js'
import { capitalize, formatEventTime, noteTexts } from '../model/text/format.js'
import { nodeName } from '../model/text/names.js'
import { findHandler } from '../model/pseudocode/pseudocode.js'

/** @import { Branch } from '../app/session/branches.js' */
/** @import { NodeDetailsView } from './node.js' */
/** @import { Pseudocode } from '../model/pseudocode/pseudocode.js' */
/** @import { Event } from '../model/journal/types.js' */

class EventDetails extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'selection', 'config', 'access', 'playing')

  #showsFields = false
  /** @type {NodeDetailsView} */
  #nodeView = { expanded: false }
  /** @type {Event|undefined} */
  #event
  /** @type {Pseudocode|null} */
  #pseudocode = null

  /** Finds the inspected event, tells the other views which entries and message it is about, and renders it. */
  refresh() {
    // During playback the pseudocode would change too quickly to read, so show the cluster view instead.
    if (this.state.playing) return this.app.showPanel('cluster')

    const { branch } = this.app.store
    const event = branch ? this.#findEvent(branch) : undefined
    if (event && event !== this.#event) {
      this.#pseudocode = findPseudocode(this.app.store, event)
      this.#showsFields = false
    }
    this.#event = event

    const inspectedMessage = event?.kind === 'handle' ? (event.messageId ?? 0) : 0
    this.app.store.set({ highlightedEntries: this.#pseudocode?.compared ?? null, inspectedMessage })
    super.refresh()
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    this.app.store.set({ highlightedEntries: null, inspectedMessage: 0 })
  }

  /**
   * Returns the selected event while the cursor is on it. Otherwise it returns the main event of the step at the
   * cursor, which is the first event that has a handler. The step's last event is usually just a message being sent.
   * @param {Branch} branch
   */
  #findEvent({ journal, landmarks }) {
    let cursor = Math.min(this.state.cursor, journal.length)
    if (cursor === journal.length && endsWithPause(journal)) cursor--

    const step = journal.events(landmarks.previousStepBoundary(cursor), cursor)
    const last = cursor > 0 ? journal.event(cursor) : undefined
    if (this.state.selection?.id === cursor && last?.kind !== 'send') return last
    return step.find(event => findHandler(journal, event)) ?? step[0] ?? last
  }

  render() {
    const { branch } = this.app.store
    const event = this.#event
    if (!branch || !event) return []

    const code = this.#showsFields ? null : this.#pseudocode
    const title = code?.question ?? capitalize(describeEvent(event, branch.journal))
    const subtitle = code?.subtitle ?? `Event${formatEventTime(event)}`
    return [
      h('p', { class: 'event-subtitle', key: 'subtitle' }, noWrapNames(subtitle)),
      renderPanelHeading(this.app, noWrapNames(title)),
      code ? renderPseudocode(code, event) : noteTexts(event).map(renderNote),
      this.#pseudocode && this.#renderFooter(),
      !code && h('div', { class: 'event-fields', key: 'fields' }, this.#renderFields(event)),
    ]
  }

  /** Renders the button that switches between the pseudocode and the fields. */
  #renderFooter() {
    const onclick = () => {
      this.#showsFields = !this.#showsFields
      this.refresh()
    }
    return h(
      'div',
      { class: 'event-footer small', key: 'footer' },
      h('span', { class: 'muted' }, !this.#showsFields && 'Values are from just before each line ran.'),
      h('button', { class: 'link', onclick }, this.#showsFields ? 'Pseudocode' : 'All fields'),
    )
  }

  /**
   * Renders the fields of an event's message, and those of its node unless the event only moves the message.
   * @param {Event} event
   */
  #renderFields({ kind, messageId = 0, node = 0 }) {
    const updateView = (/** @type {Partial<NodeDetailsView>} */ change) => {
      Object.assign(this.#nodeView, change)
      this.refresh()
    }

    const hasMessage = messageId > 0
    const nodeExists = node > 0 && this.app.store.state?.nodes[node]
    const showsNode = nodeExists && (!hasMessage || kind === 'handle')
    const nodeHeading =
      hasMessage && h('h3', { class: 'event-node', key: 'node' }, noWrapNames(`${nodeName(node)} after the event`))
    return [
      hasMessage && renderMessageDetails(this.app, messageId),
      showsNode && [nodeHeading, renderNodeDetails(this.app, node, this.#nodeView, updateView)],
    ]
  }
}

defineComponent('rp-event-details', EventDetails)
