// The share dialog. It copies a self-contained link to the run as soon as it opens, and lists the other ways to share
// below the link.

import { isLocalhost } from '../../app/share-urls.js'
import { copyToClipboard } from '../../app/clipboard.js'
import { describeRetention } from '../../app/retention.js'
import { Sharing } from '../../app/sharing.js'
import { h } from '../vdom.js'
import { Dialog } from '../dialog.js'
import { defineComponent } from '../component.js'
import { segmentedControl } from '../segmented-control.js'
import { qrCode, shortLinkText } from '../short-link.js'
import { toSentence } from '../../model/format.js'
import {
  renderClassSection,
  embedOptions,
  renderFileSection,
  renderLinkSection,
  renderCopySection,
  renderShortLinkSection,
} from './share-sections.js'

/** @typedef {import('../../app/sharing.js').ShareMethod} ShareMethod */

/** @type {Record<import('../../app/sharing.js').StartPosition, string>} */
const START_POSITION_LABELS = { start: 'the start', here: 'this event', end: 'the end' }

const COPIED_MESSAGES = {
  link: 'Link copied.',
  short: 'Short link copied.',
  embed: 'Embed code copied.',
  watch: 'View-only link copied.',
  act: 'Edit link copied.',
}

export class ShareDialog extends Dialog {
  length = this.app.store.length
  sharing = new Sharing(
    this.state,
    { start: this.app.store.branch?.landmarks.start ?? 0, end: this.length },
    location.origin,
  )
  /** The sharing option whose text was copied last. @type {ShareMethod|''} */
  copied = ''
  /**
   * The sharing option that the user must copy manually, because the browser blocked clipboard access.
   * @type {ShareMethod|''}
   */
  manualCopy = ''
  /** Whether the dialog shows only the short link and its QR code, sized for a projector. */
  fullScreen = false

  get heading() {
    return this.fullScreen ? 'Open this run' : 'Share this run'
  }

  get sizeCssClass() {
    return this.fullScreen ? 'fullscreen' : 'large'
  }

  connectedCallback() {
    super.connectedCallback()
    void this.copy('link', this.#createLink(false))
  }

  /** @param {boolean} short @returns {Promise<string>} the new link */
  async #createLink(short) {
    try {
      const creation = this.sharing.createLink(short)
      this.refresh()
      await creation
      return this.sharing.text(short ? 'short' : 'link')
    } finally {
      this.refresh()
    }
  }

  /** @param {ShareMethod} method @param {string|Promise<string>} text */
  async copy(method, text) {
    const done = await copyToClipboard(text)
    this.copied = done ? method : ''
    this.manualCopy = done || this.sharing.error ? '' : method
    this.refresh()
    if (this.manualCopy)
      /** @type {HTMLInputElement|null} */ (this.querySelector(`[data-share-method="${method}"]`))?.select()
  }

  renderBody() {
    const { access } = this.state
    const short = this.sharing.text('short')
    if (this.fullScreen)
      return [
        h(
          'div',
          { class: 'short-link-fullscreen' },
          qrCode(short),
          shortLinkText(short),
          h('button', { class: 'btn', onclick: () => this.setFullScreen(false) }, 'Back'),
        ),
      ]
    return [
      h('p', { class: 'share-status', role: 'status' }, this.#renderStatus()),
      isLocalhost(location.hostname) &&
        h(
          'p',
          { class: 'note small' },
          'You are on localhost. The link works only for people running their own Raftplay at the same address, and the other links work only on this machine.',
        ),
      h(
        'div',
        { class: 'row' },
        h('span', null, 'Open at'),
        segmentedControl(
          'Where the link opens',
          START_POSITION_LABELS,
          this.sharing.startPosition,
          opens => void this.setStartPosition(opens),
        ),
      ),
      renderLinkSection(this),
      renderShortLinkSection(this, short),
      renderCopySection(
        this,
        'embed',
        'Embed',
        'A read-only iframe with the diagram and playback controls, for example for a course page.',
        embedOptions(this),
      ),
      renderClassSection(this),
      renderFileSection(this),
      renderCopySection(
        this,
        'watch',
        'Watch live',
        `Others can watch this run live but cannot change it. The session is stored ${describeRetention(this.state.limits.kept ?? 0)}.`,
      ),
      access === 'act' &&
        renderCopySection(
          this,
          'act',
          'Collaborate (edit link)',
          'Anyone with this link can change this run and pass the link on. You cannot revoke it.',
        ),
    ]
  }

  #renderStatus() {
    const { error, loading } = this.sharing
    if (error) return h('span', { class: 'warn' }, toSentence(error))
    if (this.manualCopy)
      return 'The browser blocked clipboard access. The text is selected below, so press Ctrl+C or ⌘C to copy it.'
    if (this.copied) return [h('span', { class: 'success', 'aria-hidden': 'true' }, '✓ '), COPIED_MESSAGES[this.copied]]
    return loading ? 'Creating the link…' : ''
  }

  /**
   * Creates a link, copies it, and focuses its copy button unless the user has moved the focus in the meantime.
   * @param {'link'|'short'} method
   */
  async #createAndCopy(method) {
    const focused = document.activeElement
    await this.copy(method, this.#createLink(method === 'short'))
    if (!this.manualCopy && [focused, document.body].includes(document.activeElement))
      document.getElementById(`copy-${method}`)?.focus()
  }

  async retry() {
    await this.#createAndCopy('link')
  }

  /**
   * Regenerates the links so that they open at a different event.
   * @param {import('../../app/sharing.js').StartPosition} opens
   */
  async setStartPosition(opens) {
    const short = this.sharing.runId !== ''
    this.sharing.startPosition = opens
    await this.copy(
      'link',
      this.#createLink(short).then(() => this.sharing.text('link')),
    )
  }

  async createShortLink() {
    if (this.sharing.loading) return
    this.copied = ''
    await this.#createAndCopy('short')
  }

  /** @param {boolean} large */
  setFullScreen(large) {
    this.fullScreen = large
    this.refresh()
    ;/** @type {HTMLElement|null} */ (
      this.querySelector(large ? '.short-link-fullscreen .btn' : '#copy-short')
    )?.focus()
  }
}
defineComponent('rp-share-dialog', ShareDialog)
