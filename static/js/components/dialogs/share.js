// Sharing: the link that carries the run is copied at once; the other ways to share it stand below it.

import { atHome } from '../../app/addresses.js'
import { copy } from '../../app/clipboard.js'
import { keptWords } from '../../app/kept.js'
import { Sharing } from '../../app/sharing.js'
import { h } from '../vdom.js'
import { Dialog } from '../dialog.js'
import { define } from '../part.js'
import { segments } from '../segments.js'
import { qrCode, spelt } from '../short-link.js'
import { sentence } from '../../model/words.js'
import { classWay } from './class-way.js'
import { embedChoices, fileWay, linkWay, plainWay, shortWay } from './share-ways.js'

/** @typedef {import('../../app/sharing.js').Way} Way */

/** @type {Record<import('../../app/sharing.js').Opens, string>} */
const OPENS = { start: 'the start', here: 'this event', end: 'the end' }

const COPIED = {
  link: 'The link is copied.',
  short: 'The short link is copied.',
  embed: 'The frame is copied.',
  watch: 'The link to watch is copied.',
  act: 'The link to act is copied.',
}

export class ShareDialog extends Dialog {
  length = this.app.store.length
  sharing = new Sharing(
    this.state,
    { start: this.app.store.branch?.landmarks.start ?? 0, end: this.length },
    location.origin,
  )
  /** What was copied last. @type {Way|''} */
  copied = ''
  /** What the browser did not let the page copy. @type {Way|''} */
  byHand = ''
  /** The short link alone, for a projector. */
  large = false

  get heading() {
    return this.large ? 'Open this run' : 'Share this run'
  }

  get size() {
    return this.large ? 'whole' : 'large'
  }

  connectedCallback() {
    super.connectedCallback()
    void this.copy('link', this.#make(false))
  }

  /** @param {boolean} short @returns {Promise<string>} the link */
  async #make(short) {
    try {
      const made = this.sharing.make(short)
      this.refresh()
      await made
      return this.sharing.text(short ? 'short' : 'link')
    } finally {
      this.refresh()
    }
  }

  /** @param {Way} way @param {string|Promise<string>} text */
  async copy(way, text) {
    const done = await copy(text)
    this.copied = done ? way : ''
    this.byHand = done || this.sharing.failure ? '' : way
    this.refresh()
    if (this.byHand) /** @type {HTMLInputElement|null} */ (this.querySelector(`[data-way="${way}"]`))?.select()
  }

  body() {
    const { may } = this.state
    const short = this.sharing.text('short')
    if (this.large)
      return [
        h(
          'div',
          { class: 'projected' },
          qrCode(short),
          spelt(short),
          h('button', { class: 'btn', onclick: () => this.show(false) }, 'Back'),
        ),
      ]
    return [
      h('p', { class: 'share-status', role: 'status' }, this.#status()),
      atHome(location.hostname) &&
        h(
          'p',
          { class: 'note small' },
          'You play on a server of your own, which others cannot reach. The link opens for whoever runs Raftplay, too, at the same address; all other ways work on this machine only.',
        ),
      h(
        'div',
        { class: 'row' },
        h('span', null, 'It opens at'),
        segments('Where it opens', OPENS, this.sharing.opens, opens => void this.open(opens)),
      ),
      linkWay(this),
      shortWay(this, short),
      plainWay(
        this,
        'embed',
        'Embed',
        'A frame for a page of a course: the diagram and its transport. Nothing in it can be acted on.',
        embedChoices(this),
      ),
      classWay(this),
      fileWay(this),
      plainWay(
        this,
        'watch',
        'Watch live',
        `Others see what you do while you do it. They can look, not act. This session is kept ${keptWords(this.state.limits.kept ?? 0)}.`,
      ),
      may === 'act' &&
        plainWay(
          this,
          'act',
          'Act together',
          'Take care: whoever has this link can act in this very run, and share it further. It cannot be taken back.',
        ),
    ]
  }

  #status() {
    const { failure, making } = this.sharing
    if (failure) return h('span', { class: 'warn' }, sentence(failure))
    if (this.byHand) return 'The browser does not let the page copy. The text is selected below: press Ctrl+C or ⌘C.'
    if (this.copied) return [h('span', { class: 'good', 'aria-hidden': 'true' }, '✓ '), COPIED[this.copied]]
    return making ? 'Packing the run…' : ''
  }

  /** Makes a link and copies it. Its button gets the focus, unless one has gone on meanwhile. @param {'link'|'short'} way */
  async #offer(way) {
    const asked = document.activeElement
    await this.copy(way, this.#make(way === 'short'))
    if (!this.byHand && [asked, document.body].includes(document.activeElement))
      document.getElementById(`copy-${way}`)?.focus()
  }

  async again() {
    await this.#offer('link')
  }

  /** Has the links made anew for another event. @param {import('../../app/sharing.js').Opens} opens */
  async open(opens) {
    const short = this.sharing.run !== ''
    this.sharing.opens = opens
    await this.copy(
      'link',
      this.#make(short).then(() => this.sharing.text('link')),
    )
  }

  async shorten() {
    if (this.sharing.making) return
    this.copied = ''
    await this.#offer('short')
  }

  /** @param {boolean} large */
  show(large) {
    this.large = large
    this.refresh()
    ;/** @type {HTMLElement|null} */ (this.querySelector(large ? '.projected .btn' : '#copy-short'))?.focus()
  }
}
define('rp-share-dialog', ShareDialog)
