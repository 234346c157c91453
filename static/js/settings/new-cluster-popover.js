// The New popover, which starts a cluster from a few choices. "More settings" continues in the Settings drawer.

import {
  applyPlaygroundProfile,
  createClusterDraft,
  describeMajority,
  explainTooFewNodes,
  getNodeBounds,
} from '../app/settings/new-cluster.js'
import { buildConfig, hasRules, listImplementations } from '../app/settings/settings.js'
import { pluralize } from '../model/text/names.js'
import { STARTING_POINTS } from '../model/schema/schema-start.js'
import { h } from '../components/vdom.js'
import { defineComponent } from '../components/component.js'
import { Dialog } from '../components/dialog.js'
import { icon } from '../components/icons.js'
import { openDialog } from '../components/lazy.js'
import { segmentedControl } from '../components/segmented-control.js'
import { renderSelect, renderSettingRow } from '../components/setting-row.js'
import { renderStartingPointPicture } from './starting-point-picture.js'

/** @import { SettingValue } from '../app/settings/settings.js' */

/**
 * Returns the labels of the two common profiles, and of the open run's profile if that is another one.
 * @param {string} current
 * @returns {Record<string, string>}
 */
function listProfiles(current) {
  const common = { paper: 'Paper', production: 'Production' }
  return current in common ? common : { ...common, [current]: current }
}

/** The popover takes the optional argument `nodes`, which is the size of the cluster. */
class NewClusterPopover extends Dialog {
  #draft = createClusterDraft(this.app.store)
  #profiles = listProfiles(this.#draft.profile)
  #chosenPoint = STARTING_POINTS[0]
  #isStarting = false

  connectedCallback() {
    this.app.playback.pause()
    this.#draft = createClusterDraft(this.app.store, this.args.nodes)
    const anchor = document.querySelector('.new-cluster-button')?.getBoundingClientRect()
    if (anchor?.width) {
      this.style.setProperty('--anchor-left', `${anchor.left}px`)
      this.style.setProperty('--anchor-bottom', `${anchor.bottom}px`)
    }
    super.connectedCallback()
  }

  /** The starting point that the user chose, or the default one if the cluster has too few nodes for that choice. */
  get #point() {
    return explainTooFewNodes(this.#draft, this.#chosenPoint) ? STARTING_POINTS[0] : this.#chosenPoint
  }

  /**
   * @param {string} path
   * @param {SettingValue} value
   */
  #set(path, value) {
    this.#draft = { ...this.#draft, values: { ...this.#draft.values, [path]: value } }
    this.refresh()
  }

  render() {
    const { implementation } = this.#draft.values
    return [
      h(
        'dialog',
        {
          class: 'new-cluster',
          'aria-labelledby': 'new-cluster-title',
          onmousedown: (/** @type {MouseEvent} */ event) => event.target === this.dialog && this.close(),
        },
        h(
          'form',
          { onsubmit: (/** @type {SubmitEvent} */ event) => this.#start(event) },
          h(
            'div',
            { class: 'new-cluster-header' },
            h('h2', { id: 'new-cluster-title', tabindex: -1 }, 'New cluster'),
            h(
              'button',
              { class: 'btn ghost icon muted', 'aria-label': 'Close', onclick: () => this.close() },
              icon('close'),
            ),
          ),
          h(
            'div',
            { class: 'new-cluster-body' },
            this.#renderNodes(),
            this.#renderProfile(),
            renderSettingRow(
              {
                id: 'new-implementation',
                title: 'Implementation',
                summary: 'The Raft code that the nodes run.',
                query: '',
              },
              attributes =>
                renderSelect(attributes, listImplementations(this.state.implementations), implementation, name =>
                  this.#set('implementation', name),
                ),
            ),
            h(
              'fieldset',
              { class: 'starting-points' },
              h('legend', null, 'Starting point'),
              STARTING_POINTS.map(point => this.#renderPoint(point)),
            ),
          ),
          h(
            'div',
            { class: 'new-cluster-footer' },
            h(
              'button',
              { class: 'btn ghost muted', onclick: () => this.#showMore() },
              icon('settings'),
              'More settings',
            ),
            h(
              'button',
              { type: 'submit', class: 'btn primary', 'aria-disabled': this.#isStarting ? 'true' : null },
              'Start',
            ),
          ),
        ),
      ),
    ]
  }

  #renderNodes() {
    const nodes = Number(this.#draft.values.nodes)
    const [min, max] = getNodeBounds(this.app.store)
    const isAllowed = (/** @type {number} */ count) => Number.isInteger(count) && count >= min && count <= max
    const set = (/** @type {number} */ count) => isAllowed(count) && this.#set('nodes', count)
    /**
     * @param {'minus'|'plus'} name
     * @param {string} label
     * @param {number} count
     */
    const renderStep = (name, label, count) =>
      h(
        'button',
        {
          class: 'btn ghost icon',
          'aria-label': label,
          'aria-disabled': isAllowed(count) ? null : 'true',
          onclick: () => set(count),
        },
        icon(name),
      )
    const note = h(
      'p',
      { class: 'visually-hidden', role: 'status' },
      `${pluralize(nodes, 'node')}. ${describeMajority(nodes)}`,
    )
    return renderSettingRow(
      { id: 'new-nodes', title: 'Nodes', summary: describeMajority(nodes), query: '', note },
      attributes =>
        h(
          'div',
          { class: 'stepper' },
          renderStep('minus', 'Fewer nodes', nodes - 1),
          h('input', {
            ...attributes,
            type: 'number',
            min,
            max,
            // Focusing the field would open a touch screen's keyboard.
            autofocus: !matchMedia('(pointer: coarse)').matches,
            '.value': String(nodes),
            oninput: (/** @type {any} */ event) => set(event.currentTarget.valueAsNumber),
            onblur: () => this.refresh(), // This replaces an invalid number with the last valid one.
          }),
          renderStep('plus', 'More nodes', nodes + 1),
        ),
    )
  }

  #renderProfile() {
    const isOwn = hasRules(this.#draft)
    const summary = isOwn
      ? 'Production adds pre-vote, snapshots and more.'
      : 'Only Raftplay’s own implementation has profiles.'
    const select = (/** @type {string} */ name) => {
      this.#draft = applyPlaygroundProfile(this.#draft, name, this.state.limits)
      this.refresh()
    }
    return renderSettingRow({ id: 'new-profile', title: 'Profile', summary, query: '' }, () =>
      h(
        'fieldset',
        { role: 'none', disabled: !isOwn },
        segmentedControl('Profile', this.#profiles, isOwn ? this.#draft.profile : '', select),
      ),
    )
  }

  /** @param {(typeof STARTING_POINTS)[number]} point */
  #renderPoint(point) {
    const { name, title, description } = point
    const disabledReason = explainTooFewNodes(this.#draft, point)
    return h(
      'label',
      { class: 'starting-point', key: name },
      h('input', {
        type: 'radio',
        name: 'starting-point',
        disabled: Boolean(disabledReason),
        'aria-labelledby': `start-${name}`,
        'aria-describedby': `start-${name}-description`,
        '.checked': point === this.#point,
        onclick: () => {
          this.#chosenPoint = point
          this.refresh()
        },
      }),
      renderStartingPointPicture(name, Number(this.#draft.values.nodes)),
      h(
        'span',
        null,
        h('strong', { id: `start-${name}` }, title),
        h('span', { id: `start-${name}-description`, class: 'small muted' }, disabledReason || description),
      ),
    )
  }

  #showMore() {
    this.close()
    this.remove()
    void openDialog('rp-settings', { newCluster: { draft: this.#draft, point: this.#point } })
  }

  /** @param {SubmitEvent} event */
  async #start(event) {
    event.preventDefault()
    if (this.#isStarting) return
    this.#isStarting = true
    this.refresh()
    if (await this.app.startCluster(buildConfig(this.#draft), this.#point.name)) return this.close()
    this.#isStarting = false
    this.refresh()
  }
}
defineComponent('rp-new-cluster-dialog', NewClusterPopover)
