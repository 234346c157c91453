/**
 * Finds the election, entry or request that a sentence of a verdict is about. Many sentences leave it unnamed, and the
 * reader takes it from the changed message or from the verdict's other sentences.
 */

/** @import { Message } from '../../static/js/model/schema/schema.js' */
/** @import { ObservedRun } from './observed-run.js' */
/** @import { Context } from './verdicts.js' */

/** The words that tell the requests for a repeated command apart. */
export const OCCURRENCES = ['the first', 'the second', 'the third', 'the fourth', 'the fifth', 'a later']

/** Returns the ID of a message, or that of the message that it duplicates. @param {Message} message */
export const originalIdOf = ({ id, duplicateOf }) => duplicateOf ?? id

/** Returns the request that a reply answers, if its sender has handled one. @param {ObservedRun} run @param {Message} reply */
export function findAnsweredRequest(run, reply) {
  const { createdSeq } = run.journal.message(originalIdOf(reply))
  return run
    .listArrivals(reply.from, reply.type.replace(/Reply$/, ''))
    .findLast(({ seq, handled }) => seq <= createdSeq && handled.from === reply.to)?.handled
}

/** Returns the election or pre-vote that the changed message belongs to, if any. @param {Context} c */
export function findCampaign({ run, message }) {
  if (!/Vote(Reply)?$/.test(message?.type)) return undefined
  const request = message.type.endsWith('Reply') ? findAnsweredRequest(run, message) : message
  return request && { node: request.from, term: request.term, noun: request.type === 'PreVote' ? 'pre-vote' : 'vote' }
}

/** Lists the terms that the verdict names, and that a node wins in only one of the runs. @param {Context} c @param {number} node */
export function listContestedTerms({ run, other, text }, node) {
  return [...run.wins, ...other.wins]
    .filter(({ id }) => id === node)
    .map(({ after }) => after.term)
    .filter(term => !run.findWin(node, term) || !other.findWin(node, term))
    .filter(term => new RegExp(`term ${term}\\b`).test(text))
}

/** Returns the entry that a node first appends for a request. @param {ObservedRun} run @param {number|undefined} serial */
function findProposal(run, serial) {
  const step = run.steps.find(({ event }) => event.entries?.some(entry => entry.serial === serial))
  if (!serial || !step) return undefined
  const { entries = [] } = step.event
  const position = entries.findIndex(entry => entry.serial === serial)
  return { index: step.after.log.lastIndex - entries.length + position + 1, term: entries[position].term }
}

/** Returns the last entry that the changed message carries, acknowledges or proposes. @param {Context} c */
export function findCarriedEntry({ run, message, from }) {
  const { type, to, serial, prevLogIndex = 0, matchIndex = 0, entries = [] } = message
  if (type === 'ClientRequest') return findProposal(run, serial)
  if (type === 'AppendEntriesReply') {
    return { index: matchIndex, term: run.journal.at(from - 1).nodes[to].log.term(matchIndex) }
  }
  return entries.length > 0 ? { index: prevLogIndex + entries.length, term: entries.at(-1)?.term } : undefined
}

/** Lists the requests whose outcome the verdict reports. @param {Context} c */
export function listReportedRequests({ run, text }) {
  return run.requests.filter(request => {
    const { command = '' } = request
    if (text.includes(`${command.replace(/^join /, '')} does not join`)) return true

    const ordinals = OCCURRENCES.filter(words => text.toLowerCase().includes(`${words} “${command.toLowerCase()}”`))
    const position = Math.min(run.listRequests(command).indexOf(request), OCCURRENCES.length - 1)
    return ordinals.length > 0 ? ordinals.includes(OCCURRENCES[position]) : text.includes(`“${command}”`)
  })
}

/** Lists the entries whose outcome the verdict reports, by their index or by their command. @param {Context} c */
export function listReportedEntries(c) {
  const [, index, term] = /Entry (\d+) of term (\d+) never commits/.exec(c.text) ?? []
  if (index) return [{ index: Number(index), term: Number(term) }]
  return listReportedRequests(c).flatMap(({ serial }) => findProposal(c.run, serial) ?? [])
}

/**
 * Pairs each request with the same one in the other run. A command that the runs do not send equally often has no
 * certain pairs, so its requests are returned as `uneven`, with one list for each run.
 * @param {Pick<Context, 'run'|'other'>} c
 */
export function matchRequests({ run, other }) {
  // A replay can aim a membership change at another node.
  const keyOf = ({ command = '' }) => command.replace(/N-\d+/g, '')
  const keys = new Set([...run.requests, ...other.requests].map(keyOf))
  const groups = [...keys].map(key => [run, other].map(side => side.requests.filter(request => keyOf(request) === key)))
  return {
    pairs: groups.flatMap(([own, twins]) => (own.length === twins.length ? own.map((r, i) => [r, twins[i]]) : [])),
    uneven: groups.filter(([own, twins]) => own.length !== twins.length),
  }
}
