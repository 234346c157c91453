/**
 * Filters a run by node, message type and term.
 *
 * @typedef {object} RunFilter  The conditions that an event or message must all meet. An absent condition always holds.
 * @property {number} [node]  The ID of a node or client.
 * @property {import('../schema/schema.js').MessageType} [type]  A request type, which also matches its replies.
 * @property {number} [term]
 */
import { messageTerm } from '../text/format.js'
import { nodeName } from '../text/names.js'
import { MESSAGES } from '../schema/schema.js'

/** @import { Message } from '../schema/schema.js' */
/** @import { Event } from './types.js' */

const MESSAGE_TYPES = /** @type {import('../schema/schema.js').MessageType[]} */ (Object.keys(MESSAGES))

/** The message types that a filter can select. */
export const REQUEST_TYPES = MESSAGE_TYPES.filter(type => !MESSAGES[type].reply)

/**
 * Returns `type` for a request, and the type of its request for a reply. The schema lists each reply directly after
 * its request.
 * @param {import('../schema/schema.js').MessageType} type
 */
export const getRequestType = type => (MESSAGES[type].reply ? MESSAGE_TYPES[MESSAGE_TYPES.indexOf(type) - 1] : type)

/**
 * @param {RunFilter | null | undefined} filter
 * @param {RunFilter} change  The conditions to replace. An undefined value removes its condition.
 * @returns {RunFilter | null} the changed filter, or null if it has no conditions left
 */
export function updateFilter(filter, change) {
  const conditions = Object.entries({ ...filter, ...change }).filter(([, value]) => value !== undefined)
  return conditions.length ? Object.fromEntries(conditions) : null
}

/**
 * @param {RunFilter} filter
 * @param {Message} m
 * @param {number} defaultTerm  The term to assume if the message has none, such as a client request.
 */
export function matchesMessage({ node, type, term }, m, defaultTerm) {
  if (node !== undefined && m.f !== node && m.o !== node) return false
  if (type !== undefined && getRequestType(m.y) !== type) return false
  return term === undefined || term === (messageTerm(m) < 0 ? defaultTerm : messageTerm(m))
}

/**
 * Reports whether an event passes the filter. An event passes if it sends or affects a matching message. Unless the
 * filter selects a message type, the event also passes if it happens at the selected node in the selected term. An
 * event that belongs to no node, such as a partition, concerns every node.
 * @param {RunFilter} filter
 * @param {Event} e
 * @param {import('./journal.js').Journal} journal
 * @param {number} term  The term of the event's node after the event, or the highest term if the event has no node.
 */
export function matchesEvent(filter, e, journal, term) {
  if (e.m && matchesMessage(filter, journal.message(e.m).message, term)) return true
  if (e.new?.some(m => matchesMessage(filter, m, term))) return true
  if (e.m && e.k !== 'handle') return false // The event concerns only its message, such as a message that is lost.
  if (filter.type !== undefined) return false
  const matchesNode = filter.node === undefined || !e.at || e.at === filter.node
  const matchesTerm = filter.term === undefined || filter.term === term
  return matchesNode && matchesTerm
}

/** @param {RunFilter} filter @returns {string} a summary such as "N-2, AppendEntries, term 3" */
export const describeFilter = ({ node, type, term }) =>
  [node && nodeName(node), type && MESSAGES[type].name, term !== undefined && `term ${term}`].filter(Boolean).join(', ')
