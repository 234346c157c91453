/**
 * Reconstructs the clients' requests and their outcomes from the journal.
 *
 * @typedef {object} ClientRequest
 * @property {number} serial
 * @property {string} command
 * @property {number} node  the node to which the request was last sent
 * @property {number[]} sentSeqs  the events in which the request was sent, including retries
 * @property {number} endedSeq  the event in which the client received a response or abandoned the request, or 0 while
 *   it is still waiting
 * @property {string} response  the text of the response, or '' if there is none. Unless the response is a result, the
 *   text says whether the request was not applied or its outcome is unknown.
 * @property {boolean} mayBeApplied  whether the command may have been applied, or may be later, as
 *   far as the client knows
 * @property {boolean} succeeded  whether the response is a result, as opposed to a redirect, retry or rejection
 */
import { isClient } from '../journal/types.js'
import { parseNodeOverrides } from '../rules/node-config.js'
import { messageText } from '../text/format.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { State } from '../journal/types.js' */
/** @import { Message } from '../schema/schema.js' */

/** @param {Message['status']} status  the status of a response */
const asksForRetry = status => status === 'redirect' || status === 'retry'

/**
 * Returns the message that event `seq` concerns.
 * @param {Journal} journal
 * @param {number} seq
 */
const messageAt = (journal, seq) => journal.message(journal.event(seq).messageId ?? 0).message

/**
 * Returns a request that is waiting for its response.
 * @param {Message} message  the latest attempt
 * @param {number[]} sentSeqs
 * @returns {ClientRequest}
 */
const newRequest = ({ serial = 0, to, text = '' }, sentSeqs) => ({
  serial,
  command: text,
  node: to,
  sentSeqs,
  endedSeq: 0,
  response: '',
  succeeded: false,
  mayBeApplied: true,
})

/**
 * Ends a request with the response that its client handles in event `seq`.
 * @param {ClientRequest} request
 * @param {Journal} journal
 * @param {number} seq
 */
function endRequest(request, journal, seq) {
  const response = messageAt(journal, seq)
  request.endedSeq = seq
  request.succeeded = response.status === 'result'

  // A late response to an earlier attempt says nothing about a retry that the client has sent since.
  const { resent } = messageAt(journal, request.sentSeqs[request.sentSeqs.length - 1])
  request.response = messageText(resent ? { ...response, notApplied: undefined } : response)
  request.mayBeApplied = Boolean(resent) || !response.notApplied
}

/** Makes `listClientRequests` list the requests of every client. */
export const ALL_CLIENTS = 0

/**
 * Lists the clients' requests with their outcomes. Sending a request again reopens it.
 * @param {Journal} journal
 * @param {number} upTo  the last event to include
 * @param {number} client  the client's ID, or ALL_CLIENTS
 * @param {boolean} autoRetry  whether clients retry automatically, so that a redirect or a retry response does not
 *   end the request
 * @returns {ClientRequest[]} the requests in the order in which they were first sent
 */
export function listClientRequests(journal, upTo, client, autoRetry) {
  /** @type {Map<number, ClientRequest>} */
  const bySerial = new Map()
  for (let seq = 1; seq <= upTo; seq++) {
    const event = journal.event(seq)
    if (event.kind === 'client-request') {
      const message = messageAt(journal, seq)
      const { from, serial = 0 } = message
      if (client && from !== client) continue
      const earlierSeqs = bySerial.get(serial)?.sentSeqs ?? []
      bySerial.set(serial, newRequest(message, [...earlierSeqs, seq]))
    } else if (event.kind === 'abandon') {
      const { serial = 0 } = messageAt(journal, event.causeSeq ?? 0)
      const request = bySerial.get(serial)
      if (request) request.endedSeq = seq
    } else if (event.kind === 'handle' && isClient(event.node ?? 0)) {
      const { serial = 0, status } = messageAt(journal, seq)
      const request = bySerial.get(serial)
      const willRetry = autoRetry && asksForRetry(status)
      if (request && !request.endedSeq && !willRetry) endRequest(request, journal, seq)
    }
  }
  return [...bySerial.values()]
}

/**
 * Reports whether a command changes the state machine.
 * @param {string} command
 */
export const isWrite = command => /^(set|add|delete) /.test(command)

/**
 * Explains how a retry could apply a write twice. It returns '' if the write was not applied or every node detects
 * duplicates. Until the client has a result, only "Why not?" judges a particular retry, by trying it (see
 * raft/why/checklist/harm.go).
 * @param {ClientRequest} request
 * @param {Record<string, boolean>|undefined} clusterRules
 * @param {State} state
 * @returns {string} a sentence, or '' if a retry is safe
 */
export function describeRetryRisk({ command, mayBeApplied, succeeded }, clusterRules, state) {
  if (!mayBeApplied || !isWrite(command)) return ''
  const overridden = state.nodes
    .slice(1)
    .map(({ overrides }) => ({ ...clusterRules, ...parseNodeOverrides(overrides).rules }))
  // Use the rules from the start of the run, because a rule that is turned on later has no record of earlier requests.
  const detectsDuplicates = [clusterRules, ...overridden].every(rules => rules?.exactlyOnce || rules?.sessions)
  if (detectsDuplicates) return ''
  if (succeeded) return `A retry can apply “${command}” twice, because exactlyOnce is off.`
  return `With exactlyOnce off, a retry repeats “${command}” only if an earlier attempt also commits.`
}
