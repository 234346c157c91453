// Remembers which actions of a session the user can undo.

/** @import { Event } from '../../model/journal/types.js' */
/** @import { Store } from '../store.js' */
/** @import { Branch } from './branches.js' */

export class UndoHistory {
  /**
   * The first event of each action that can be undone. Branches share these objects.
   * @type {Event[]}
   */
  #firstEvents = []

  /**
   * Lets the user undo an action, unless it has added no events.
   * @param {Branch} branch  The branch that received the action.
   * @param {number} cursor  The cursor when the action was sent. An event that records elapsed playback time can
   *   lie between the cursor and the action.
   * @param {number} length  The length of the branch after the action.
   */
  addAction({ journal, info }, cursor, length) {
    // A branch that starts at the cursor also gets the remaining events of the cursor's step.
    const newEvents = journal.events(Math.max(cursor, info.forkPoint), length)
    const first = newEvents.find(({ action }) => action === newEvents.at(-1)?.action)
    if (first) this.#firstEvents.push(first)
  }

  /**
   * Lets the user undo the change with which a what-if begins.
   * @param {Branch} whatIf
   */
  addWhatIf({ journal, info }) {
    const first = journal.event(info.forkPoint + 1)
    if (first) this.#firstEvents.push(first)
  }

  /**
   * Returns the first event of the last undoable action that led to the cursor.
   * @param {Store} store
   * @returns {Event|undefined}
   */
  findLast({ branch, view }) {
    return this.#firstEvents.findLast(event => event.seq <= view.cursor && branch?.journal.event(event.seq) === event)
  }
}
