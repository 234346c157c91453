/**
 * Describes the sequence diagram to screen readers. It lists recent events and announces the latest caption,
 * debounced so that announcements do not pile up.
 */
import { captionAt } from '../model/captions/captions.js'
import { eventSentence } from '../model/text/event-text.js'
import { html, setText } from './elements.js'

/** @import { Journal } from '../model/journal/journal.js' */

const MAX_LISTED_EVENTS = 30
const DEBOUNCE_MS = 350

export class Announcer {
  #list = html('ol', { 'aria-label': 'Recent events', tabindex: -1 })
  #live = html('div', { 'aria-live': 'polite' })
  #timer = 0
  /** @type {{journal: Journal, cursor: number, isSilent: boolean} | null} */
  #announced = null

  root = html('div', { class: 'diagram-announcer' }, this.#list, this.#live)

  /**
   * Schedules an announcement of the state at the cursor, in place of any that is still waiting. The first is silent.
   * @param {Journal} journal
   * @param {number} cursor
   * @param {boolean} isSilent  Whether to update only the list.
   * @param {boolean} [describesRoutine]  Whether to announce routine steps, such as heartbeats.
   */
  update(journal, cursor, isSilent, describesRoutine = false) {
    const last = this.#announced
    if (last?.journal === journal && last.cursor === cursor && last.isSilent === isSilent) return

    const isFirstUpdate = !last
    this.#announced = { journal, cursor, isSilent }
    clearTimeout(this.#timer)
    this.#timer = window.setTimeout(
      () => this.#announce(journal, cursor, isFirstUpdate || isSilent, describesRoutine),
      isFirstUpdate ? 0 : DEBOUNCE_MS,
    )
  }

  /**
   * Lists the recent events and, unless `isSilent` is set, announces the caption.
   * @param {Journal} journal
   * @param {number} cursor
   * @param {boolean} isSilent
   * @param {boolean} describesRoutine
   */
  #announce(journal, cursor, isSilent, describesRoutine) {
    const events = journal.events(Math.max(0, cursor - MAX_LISTED_EVENTS), Math.min(cursor, journal.length))
    const listed = events.filter(event => event.kind !== 'send')
    this.#list.replaceChildren(...listed.map(event => html('li', { value: event.seq }, eventSentence(event, journal))))

    const caption = captionAt(journal, cursor, describesRoutine)
    const announcement = caption && !isSilent && `Event ${caption.seq}. ${caption.text}`
    // The editor creates a new journal after each pause in typing, so skip announcements that have not changed.
    if (announcement) setText(this.#live, announcement)
  }
}
