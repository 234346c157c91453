/**
 * Tracks which folds the user has expanded or collapsed, and refolds the diagram's rows as the run and the selection
 * change.
 *
 * @typedef {import('./diagram.js').DiagramModel} DiagramModel
 * @typedef {import('./scene.js').PlacedFold} PlacedFold
 */
import { FoldedRows } from './folded-rows.js'

export class FoldState {
  /** @type {Set<number>} */
  #opened = new Set()
  /**
   * The units that the user collapsed despite a required event. The set is cleared when the required events change.
   * @type {Set<number>}
   */
  #collapsed = new Set()
  /** A key that identifies the most recent set of required events. */
  #requiredKey = ''
  /** A key that identifies the inputs of the last refold. */
  #key = ''
  /** The event up to which rows may be folded. */
  #seq = 0
  /** Whether heartbeats held by a partition are listed individually. */
  showHeldHeartbeats = false

  /** @param {number} nodes */
  constructor(nodes) {
    this.rows = new FoldedRows(nodes)
  }

  /** Expands a collapsed fold or collapses an expanded one. @param {PlacedFold} fold */
  toggle({ units, open }) {
    if (!units.length) this.showHeldHeartbeats = !open
    for (const unit of units) {
      if (open) this.#opened.delete(unit)
      else this.#opened.add(unit)
      if (open) this.#collapsed.add(unit)
      else this.#collapsed.delete(unit)
    }
    this.#key = ''
  }

  /**
   * @param {DiagramModel} model @param {number | null} seq  The current event, or null to stop new rows from
   *   folding while the user is scrolled away.
   * @param {number} top  The fractional row number at the top of the viewport.
   * @returns {number | null} the new fractional row number of the content at `top`, or null if it did not move
   */
  update({ journal, cursor, explanation, selection, violations }, seq, top) {
    const { rows } = this
    const hasNewRows = rows.update(journal)
    const lifecycle = selection?.kind === 'message' ? journal.message(selection.id) : undefined
    const selectedEvents = lifecycle ? [lifecycle.created, lifecycle.sent, lifecycle.heldAt, lifecycle.ended] : []
    const required = [
      ...(explanation ?? []),
      ...selectedEvents,
      ...(violations ?? []).map(violation => violation.event),
    ].filter(event => event > 0)
    const requiredKey = required.join()
    if (requiredKey !== this.#requiredKey) this.#collapsed.clear()
    this.#requiredKey = requiredKey
    this.#seq = Math.min(seq ?? this.#seq, cursor)
    const key = `${this.#seq} ${requiredKey}`
    if (key === this.#key && !hasNewRows) return null
    this.#key = key
    const row = Math.floor(top)
    const event = row < rows.length && row > 0 ? rows.firstEvent(row) : 0
    rows.refold({ seq: this.#seq, opened: this.#opened, collapsed: this.#collapsed, required })
    const newRow = rows.rowOf(event)
    return event && newRow !== row ? newRow + top - row : null
  }
}
