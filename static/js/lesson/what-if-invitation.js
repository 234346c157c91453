// Chooses the what-if that the end of a lesson offers. It depends on neither the DOM nor the store.

import { findCandidate, listKeyMoments } from '../model/key-moments/key-moments.js'
import { listBroadcast, startsStep } from '../model/messages/broadcasts.js'
import { nodeName } from '../model/text/names.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { KeyMoment } from '../model/key-moments/key-moments.js' */

/**
 * Messages without which an election or a commit does not happen, and a question about their loss.
 * @typedef {{messages: number[], question: string}} Loss
 */

/**
 * Returns messages whose loss would prevent an election or a commit, with the branch of their run. It prefers the loss of a
 * single message, and then the latest election or commit of the lesson. It returns undefined if no loss has such an effect.
 * @param {{branch: number, journal: Journal, start: number}[]} runs  In order. The events before `start` are not played in view.
 * @returns {Loss & {branch: number}|undefined}
 */
export function findDecidingLoss(runs) {
  const losses = runs.flatMap(({ branch, journal, start }) =>
    listKeyMoments(journal, journal.length).flatMap(moment => {
      const loss = findLoss(journal, moment)
      return loss?.messages.every(id => journal.message(id).created >= start) ? [{ ...loss, branch }] : []
    }),
  )
  return losses.findLast(({ messages }) => messages.length === 1) ?? losses.at(-1)
}

/** @param {Journal} journal @param {KeyMoment} moment @returns {Loss|undefined} */
function findLoss(journal, moment) {
  const { kind, seq, node, entries } = moment
  const { k, m: reply } = journal.event(seq)
  const isReplaceableDelivery = k === 'handle' && startsStep(journal, seq)
  if (!reply || !isReplaceableDelivery) return undefined
  if (hasSubstitute(journal, moment, reply)) return kind === 'win' ? findLostRequests(journal, node, reply) : undefined
  if (kind === 'win')
    return { messages: [reply], question: `What if the vote that elected ${nodeName(node)} had been lost?` }
  if (kind === 'commit' && entries)
    return { messages: [reply], question: `What if the reply that committed entry ${entries[1]} had been lost?` }
  return undefined
}

/**
 * Reports whether a successful reply that arrives later, or is still to come, could replace message `id`. A vote counts only
 * in its own term, while any later leader can commit an entry.
 * @param {Journal} journal @param {KeyMoment} moment @param {number} id
 */
function hasSubstitute(journal, { kind, seq, node }, id) {
  const reply = journal.message(id).message
  const messages = journal.events().flatMap(event => event.new ?? [])
  return messages.some(other => {
    const { outcome, ended } = journal.message(other.id)
    const arrivesLater = outcome === 'handle' && ended > seq
    const isSuccess = other.y === reply.y && Boolean(other.ok)
    if (kind === 'commit') return isSuccess && arrivesLater
    if (findCandidate(other) !== node || other.t !== reply.t) return false
    // A step that delivers messages until the election is won would go on to those that are still in flight.
    return isSuccess ? arrivesLater || !ended : other.y === 'rv' && !ended
  })
}

/**
 * Returns the loss of all remaining requests of the election in which `vote` was granted.
 * @param {Journal} journal @param {number} winner @param {number} vote @returns {Loss|undefined}
 */
function findLostRequests(journal, winner, vote) {
  const { created, message } = journal.message(vote)
  const { k, m: request } = journal.event(created)
  if (k !== 'handle' || !request) return undefined
  const canArrive = (/** @type {number} */ id) => journal.message(id).outcome === 'handle' || !journal.message(id).ended
  const messages = listBroadcast(journal, request).filter(canArrive)
  const question = `What if the RequestVote messages of ${nodeName(winner)} in term ${message.t} had been lost?`
  return { messages, question }
}
