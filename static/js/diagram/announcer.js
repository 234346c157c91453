/**
 * The diagram in words, for screen readers: the last events as a list, and the caption
 * of the newest announced, not more often than one can follow.
 *
 * @typedef {import('../model/journal.js').Journal} Journal
 */
import { captionAt } from '../model/captions.js'
import { eventSentence } from '../model/sentences.js'
import { html } from './elements.js'

const LISTED = 30
const QUIET_MS = 350

export class Announcer {
  #list = html('ol', { 'aria-label': 'Last events', tabindex: -1 })
  #live = html('div', { 'aria-live': 'polite' })
  #timer = 0
  /** @type {{journal: Journal, cursor: number} | null} */
  #announced = null

  root = html('div', { class: 'dg-announcer' }, this.#list, this.#live)

  /** @param {Journal} journal @param {number} cursor */
  update(journal, cursor) {
    if (this.#announced?.journal === journal && this.#announced.cursor === cursor) return
    const first = !this.#announced
    this.#announced = { journal, cursor }
    clearTimeout(this.#timer)
    this.#timer = window.setTimeout(() => this.#announce(journal, cursor, first), first ? 0 : QUIET_MS)
  }

  /** @param {Journal} journal @param {number} cursor @param {boolean} first */
  #announce(journal, cursor, first) {
    const events = journal.events(Math.max(0, cursor - LISTED), Math.min(cursor, journal.length))
    const listed = events.filter(e => e.k !== 'send')
    this.#list.replaceChildren(...listed.map(e => html('li', { value: e.n }, eventSentence(e, journal))))
    const caption = captionAt(journal, cursor)
    const words = caption && !first && `Event ${caption.seq}. ${caption.text}`
    // In the editor every pause in typing brings another journal, mostly with the same end.
    if (words && words !== this.#live.textContent) this.#live.textContent = words
  }
}
