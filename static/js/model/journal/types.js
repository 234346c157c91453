/**
 * Types and constants for the journal's compact JSON format, which raft/trace/json.go writes and the page uses
 * without conversion. Keys with a zero value are omitted.
 *
 * @typedef {number} NodeId  The ID of a node (1 to 15) or a client (16 and above). Zero means none.
 *
 * @typedef {[number] | [number, number, string] | [number, number, string, string]} Entry
 *   A log entry. [term] is a no-op, [term, requestId, command] is a client command, and [term, requestId, text,
 *   kind] is any other kind of entry, such as a configuration.
 *
 * @typedef {[Field, number] | [Field, number, NodeId]} Change  A state change: the field, its new value and, for
 *   `next` and `match`, the peer.
 *
 * @typedef {[string, ...(number | string)[]]} Note  A decision that a node recorded: the note's name followed by
 *   its arguments.
 *
 * @typedef {object} Event
 * @property {number} n  the event's sequence number, starting at 1
 * @property {number} [t]  the virtual time, in ms
 * @property {Kind} k  the kind of event
 * @property {NodeId} [at]  the node or client at which the event happened
 * @property {number} [m]  the ID of the message that the event concerns
 * @property {number} [by]  the sequence number of the event that caused this one
 * @property {number} [a]  the number of the action that produced the event, starting at 1
 * @property {number} [v]  the number of the step that produced the event when messages are delivered automatically,
 *   starting at 1; absent for manual actions
 * @property {number} [q]  1 if the event is hidden from the trace table
 * @property {Change[]} [c]  the fields that the event changed
 * @property {Entry[]} [log]  the entries appended to the node's log
 * @property {([string, string] | [string])[]} [kv]  writes to the node's state machine; a key without a value is
 *   deleted
 * @property {([number, string] | [number])[]} [done]  changes to the node's saved client responses; a request ID
 *   without a result is deleted
 * @property {Message[]} [new]  the messages that the event created
 * @property {[NodeId, NodeId, number][]} [net]  link changes as [from, to, state], where the state is 0 (open), CUT
 *   or HOLDING
 * @property {Note[]} [why]  the notes that explain the node's decisions
 * @property {string[]} [debug]  the lines that another implementation printed during the event
 * @property {string} [text]  text whose meaning depends on the event's kind, such as the title of a section event
 *
 * @typedef {object} Packet  A pending message with its delivery state.
 * @property {Message} m
 * @property {number} due  the arrival time in virtual ms, or 0 while the message is in an outbox
 * @property {number} hold  FREE, HELD (delayed manually) or HELD_AT_LINK (held on a cut link)
 *
 * @typedef {object} NodeCollections
 * @property {NodeId} id
 * @property {number[]} next  nextIndex for each node ID
 * @property {number[]} match  matchIndex for each node ID
 * @property {import('./log.js').Log} log
 * @property {[string, string][]} kv  the state machine's key-value pairs, sorted by key
 * @property {[number, string][]} done  the saved client responses, sorted by request ID
 * @property {string} own  the node's per-node overrides as text, or '' if it has none
 * @property {[NodeId, string][]} linkOverrides  the receiver and the description of each outgoing link that has its own
 *   settings, sorted by receiver
 * @property {Packet[]} out  the outbox, which holds messages that have not been sent yet
 * @property {Packet[]} in  the inbox, which holds messages that have been sent but not yet handled
 *
 * @typedef {import('../schema/schema.js').NodeFields & NodeCollections} NodeState
 *
 * @typedef {object} State  The cluster's complete visible state after an event.
 * @property {number} n  the sequence number of the last applied event
 * @property {number} t  the virtual time, in ms
 * @property {number} run  1 if the timers are running, otherwise 0
 * @property {NodeState[]} nodes  the nodes, indexed by ID; element 0 is an unused placeholder
 * @property {Packet[]} client  the responses that are in flight to clients
 * @property {Uint8Array} links  the state of each directed link at index 16 * from + to: 0 (open), CUT or HOLDING
 *
 * @typedef {Record<string, any> & {do: string}} Action  An action in the format of the server's API.
 */

/** @import { Field, Kind, Message } from '../schema/schema.js' */

/** The ID of the first client. Additional clients have consecutive IDs. */
export const CLIENT = 16

/** @param {number} id @returns {boolean} */
export const isClient = id => id >= CLIENT

/** @param {number} count @returns {number[]} the IDs of the first `count` clients */
export const clientIds = count => Array.from({ length: count }, (_, i) => CLIENT + i)

/**
 * The value of a node's `paused` field when both the node and its clock are stopped. A paused node whose clock keeps
 * running has the value 1.
 */
export const CLOCK_FROZEN = 2

// Node roles.
export const FOLLOWER = 0
export const PRE_CANDIDATE = 1
export const CANDIDATE = 2
export const LEADER = 3

// The values of Packet.hold. A pending message is deliverable (FREE), delayed manually (HELD), or held on a cut link
// (HELD_AT_LINK).
export const FREE = 0
export const HELD = 1
export const HELD_AT_LINK = 2

// States of a link that is not open. A CUT link drops messages, and a HOLDING link holds them until it is restored.
export const CUT = 1
export const HOLDING = 2
