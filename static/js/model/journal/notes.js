// Looks up the notes in which a node recorded its decisions during an event.

/** @import { Event } from './types.js' */

/**
 * @param {Event} event
 * @param {string} name
 */
export const hasNote = (event, name) => event.notes?.some(([other]) => other === name) ?? false

/**
 * @param {Event} event
 * @param {string} name
 * @returns {any[]|undefined} the arguments of the named note, or undefined if the event has no such note
 */
export const findNoteArgs = (event, name) => event.notes?.find(([other]) => other === name)?.slice(1)

/**
 * @param {Event} event
 * @returns {boolean} whether the event forces a configuration on its node
 */
export const isForcedConfiguration = event => hasNote(event, 'configuration-forced')
