/**
 * Computes what the step of a fix says below the logs: the responses that differ, and each run's verdict.
 *
 * @typedef {import('./compared-story.js').Run} Run
 * @typedef {{client: number, command: string, response: string, isViolated: boolean}} ShownResponse
 * @typedef {{title: string, detail: string, tone: 'good'|'bad'|''}} SideVerdict
 */
import { capitalize, toSentence } from '../model/text/format.js'
import { nodeName } from '../model/text/names.js'
import { listOutcomes } from '../model/comparison/verdict.js'
import { ALL_CLIENTS, listClientRequests } from '../model/history/requests.js'

/** @import { ClientRequest } from '../model/history/requests.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Violation } from '../model/why/violation-marks.js' */

/** The number of responses that a side lists. These are the latest ones, and any that violates Linearizability. */
const MAX_RESPONSES = 4

/** @param {ClientRequest|undefined} request */
function describeResponse(request) {
  if (!request) return 'Not sent'
  if (request.succeeded) return `Confirmed: ${request.response}`
  const [reason] = request.response.split(' · ') // The rest is advice for the client.
  return capitalize(reason) || (request.endedSeq ? 'No response' : 'No response yet')
}

/**
 * Lists the requests whose responses differ at the cursors, or that have a response that is not linearizable.
 * @param {Run[]} runs
 * @param {number[]} cursors
 * @returns {ShownResponse[][]} the same requests for each run
 */
export function compareResponses(runs, cursors) {
  const requestsByRun = runs.map(({ journal, config }, side) => {
    const autoRetry = Boolean(config.clients?.timeout)
    const requests = listClientRequests(journal, cursors[side], ALL_CLIENTS, autoRetry)
    return new Map(requests.map(request => [`${request.serial} ${request.command}`, request]))
  })

  // A row has one request's response in each run.
  const keys = new Set(requestsByRun.flatMap(requests => [...requests.keys()]))
  const rows = [...keys].map(key => {
    const versions = requestsByRun.map(requests => requests.get(key))
    return buildResponseRow(runs, versions)
  })

  const shown = rows.filter(([a, b]) => a.response !== b.response || a.isViolated || b.isViolated)
  return runs.map((_, side) => shown.map(row => row[side]))
}

/**
 * Describes the response to one request in each run.
 * @param {Run[]} runs
 * @param {(ClientRequest|undefined)[]} versions  The request in each run. At least one run has sent it.
 * @returns {ShownResponse[]}
 */
function buildResponseRow(runs, versions) {
  const sendingSide = versions.findIndex(Boolean)
  const { sentSeqs, command } = /** @type {ClientRequest} */ (versions[sendingSide])
  const { journal } = runs[sendingSide]
  const { messageId = 0 } = journal.event(sentSeqs[0])
  const client = journal.message(messageId).message.from

  return versions.map((request, side) => {
    const violation = runs[side].violations.find(({ invariant }) => invariant === 'Linearizability')
    const isViolated = violation !== undefined && violation.event === request?.endedSeq
    return { client, command, response: describeResponse(request), isViolated }
  })
}

/**
 * Returns the responses that a side lists, and the number of the others.
 * @param {ShownResponse[]} responses
 */
export function limitResponses(responses) {
  const shown = responses.filter(({ isViolated }, i) => isViolated || i >= responses.length - MAX_RESPONSES)
  return { shown, omitted: responses.length - shown.length }
}

/**
 * Describes a violation in one sentence. The checker's own text cites event numbers, which this view does not show.
 * @param {Journal} journal
 * @param {Violation} violation
 */
function describeViolation(journal, { invariant, event, nodes = [], entries = [], text = '' }) {
  const [offender, other] = nodes.map(id => nodeName(id))
  const [cited, earlier] = entries
  const { term, log } = journal.at(event).nodes[nodes[0]]

  if (invariant === 'Election Safety') return `${other} and ${offender} have both won term ${term}.`
  if (invariant === 'Linearizability') return 'No order of the requests explains the responses that clients received.'
  if (invariant === 'Leader Completeness' && log.at(cited.index)?.term !== cited.term) {
    return `${offender} was elected without entry ${cited.index} from term ${cited.term}, which is committed.`
  }
  if (invariant === 'State Machine Safety' && earlier) {
    const subject = other ? `${other} and ${offender} have` : `${offender} has`
    return `${subject} applied different entries at index ${cited.index}.`
  }
  return toSentence(text)
}

/**
 * Returns the verdict of each run at its cursor. If neither run violates an invariant, the verdicts are their outcomes.
 * @param {Run[]} runs
 * @param {number[]} cursors
 * @returns {SideVerdict[]}
 */
export function judgeSides(runs, cursors) {
  if (runs.every(({ violations }) => violations.length === 0)) {
    return listOutcomes(runs).map(({ text, tone }) => ({
      title: text,
      detail: 'This is the outcome of the whole run, in which no check of an invariant fails.',
      tone: tone ?? '',
    }))
  }
  return runs.map(({ journal, violations: [first] }, side) => {
    if (!first) return { title: 'No violation', detail: 'No check fails in this run.', tone: 'good' }
    const { invariant, event } = first
    if (event > cursors[side]) return { title: 'No violation yet', detail: `${invariant} is violated later.`, tone: '' }
    return { title: `${invariant} is violated`, detail: describeViolation(journal, first), tone: 'bad' }
  })
}
