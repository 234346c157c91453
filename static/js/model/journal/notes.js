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

/** The notes with which a node declines to apply a request's entry. */
const SKIP_NOTES = new Set(['duplicate-request', 'already-acknowledged', 'no-session'])

/**
 * @param {Event} event
 * @param {number|undefined} serial
 * @returns {boolean} whether the event's node declines to apply the request with that serial number
 */
export const skipsRequest = (event, serial) =>
  event.notes?.some(([name, skipped]) => SKIP_NOTES.has(name) && skipped === serial) ?? false
