// The line that precedes an explanation of a run in which a node was edited manually.

import { hasNote } from '../model/journal/notes.js'
import { h } from './vdom.js'
import { EDIT_WARNING } from '../model/schema/schema.js'

/** @import { Journal } from '../model/journal/journal.js' */

/**
 * Renders the warning if a node was edited manually in event `seq` or earlier. It mirrors IsEdited in raft/why/edit.go.
 * @param {Journal} journal
 * @param {number} seq  the last event that the explanation depends on
 */
export function renderEditWarning(journal, seq) {
  const isEdited = journal.events(0, seq).some(event => event.kind === 'edit' && hasNote(event, 'edited'))
  return isEdited && h('p', { class: 'edit-warning', key: 'edit-warning' }, EDIT_WARNING)
}
