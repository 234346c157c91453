// Applies the sequence diagram's filter, and lists the commands that filter by a node, client or message.

import { messageTerm } from '../../model/text/format.js'
import { getRequestType, updateFilter } from '../../model/journal/run-filter.js'
import { MESSAGES } from '../../model/schema/schema.js'
import { nameInSentence } from '../../model/text/subject-text.js'

/** @import { RunFilter } from '../../model/journal/run-filter.js' */
/** @import { MenuCommand } from './menu-commands.js' */
/** @import { Store } from '../store.js' */

/**
 * Changes some conditions of the filter. The large cluster view and the key events ignore the filter, so it also
 * switches from those views to the full sequence diagram.
 * @param {Store} store
 * @param {RunFilter} change
 */
export function applyFilter(store, change) {
  const { filter, viewMode } = store.view
  store.set({
    filter: updateFilter(filter, change),
    keyEvents: null,
    viewMode: viewMode === 'cluster' ? 'both' : viewMode,
  })
}

/** Reports whether the screen offers the filter. @param {Store} store */
export const canFilter = ({ view, isRecording }) =>
  view.sessionScreen === 'playground' && !view.presenting && !isRecording

/**
 * Returns the command that sets one condition of the filter, or that removes the condition if it is already set.
 * @param {Store} store
 * @param {keyof RunFilter} name
 * @param {RunFilter[keyof RunFilter]} value
 * @param {string} selected  A phrase for the events that pass the condition, such as "term 3".
 * @returns {MenuCommand}
 */
function toggleCondition({ view }, name, value, selected) {
  const isSet = view.filter?.[name] === value
  const label = isSet ? `Show all ${name === 'type' ? 'message type' : name}s` : `Show only ${selected}`
  return { label, key: '', disabledReason: '', filter: { [name]: isSet ? undefined : value } }
}

/** @param {Store} store @param {number} id  The ID of a node or client. */
export const nodeFilterCommand = (store, id) => toggleCondition(store, 'node', id, `${nameInSentence(id)}’s events`)

/** @param {Store} store @param {import('../../model/schema/schema.js').Message} m @returns {MenuCommand[]} */
export function messageFilterCommands(store, m) {
  const [type, term] = [getRequestType(m.y), messageTerm(m)]
  return [
    { ...nodeFilterCommand(store, m.o), separatorBefore: true },
    toggleCondition(store, 'type', type, `${MESSAGES[type].name} messages`),
    ...(term < 0 ? [] : [toggleCondition(store, 'term', term, `term ${term}`)]),
  ]
}
