// Describes a key moment with a caption. Only the player needs captions, so the home page does not load this module.

import { captionOf, describeSplitVote } from '../captions/captions.js'
import { endpointName, messageNoun } from '../text/event-text.js'
import { unlessHidden } from '../teaching/hidden.js'
import { analyzeDefeat, listDropped } from './key-moment-text.js'
import { findCandidate } from './key-moments.js'
import { formatList, nodeName } from '../text/names.js'
import { describeNetwork } from '../text/network-text.js'
import { changedValue } from '../journal/state.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { KeyMoment } from './key-moments.js' */

/**
 * Returns one or two sentences that describe the cluster at the end of a key moment.
 * @param {Journal} journal
 * @param {KeyMoment} moment
 * @returns {string}
 */
export function captionKeyMoment(journal, moment) {
  const { kind, first, seq } = moment
  const changesSeveralLinks = (kind === 'partition' || kind === 'heal') && first < seq
  if (changesSeveralLinks) return `The network is ${describeNetwork(journal.at(seq)) || 'healed'}.`
  if (kind === 'split') return describeSplitVote(journal.event(seq), journal)
  if (kind === 'loss') return captionLoss(journal, moment)
  if (kind === 'defeat') return captionDefeat(journal, moment)
  return captionOf(journal, seq)?.text ?? ''
}

/**
 * @param {number[]} ids
 * @returns {string} the distinct names, in order
 */
const listNames = ids => formatList([...new Set(ids)].sort((a, b) => a - b).map(endpointName))

/**
 * Says which messages are lost. It names their route only if they share a sender or a receiver.
 * @param {Journal} journal
 * @param {KeyMoment} loss
 */
function captionLoss(journal, loss) {
  const dropped = listDropped(journal, loss)
  const senders = listNames(dropped.map(message => message.from))
  const receivers = listNames(dropped.map(message => message.to))
  const route = `from ${senders} to ${receivers}`
  if (dropped.length === 1) return `The ${messageNoun(dropped[0])} ${route} is lost.`

  const hasOneEnd =
    dropped.every(message => message.from === dropped[0].from) || dropped.every(message => message.to === dropped[0].to)
  const summary = `The network loses ${dropped.length} messages`
  return hasOneEnd ? `${summary} ${route}.` : `${summary}.`
}

/**
 * Says that a candidate gives up, or else how many votes it has and why it has no more.
 * @param {Journal} journal
 * @param {KeyMoment} defeat
 */
function captionDefeat(journal, defeat) {
  const { givesUp, isPreVote, tallies, contest, votes } = analyzeDefeat(journal, defeat)
  const name = nodeName(defeat.node)
  if (givesUp) return `${name} loses ${contest} and becomes a follower.`

  const counts = tallies.map(({ count, voters, group }) => `${count} of ${voters.length} ${group || votes}`)
  const total = formatList(counts) || `no ${votes}`
  const inTerm = isPreVote ? '' : unlessHidden('terms', ` in ${contest}`)
  const sentences = [`${name} has ${total}${inTerm}.`]

  const rejecters = tallies.flatMap(({ voters }) => voters.filter(({ status }) => status === 'no').map(({ id }) => id))
  if (rejecters.length > 0) sentences.push(`${listNames(rejecters)} rejected it.`)

  const unreached = listUnreached(journal, defeat)
  if (unreached.length === 1) sentences.push(`Its request to ${listNames(unreached)} was lost.`)
  if (unreached.length > 1) sentences.push(`Its requests to ${listNames(unreached)} were lost.`)
  return sentences.join(' ')
}

/**
 * Lists the nodes to which a candidate sent its latest request for their votes, but which received no copy of it.
 * @param {Journal} journal
 * @param {KeyMoment} defeat
 */
function listUnreached(journal, { node, seq }) {
  // Collect the requests back to the event in which the candidate started this election or pre-vote.
  const requests = []
  for (let n = seq; n > 0; n--) {
    const event = journal.event(n)
    const { newMessages = [] } = event
    requests.push(...newMessages.filter(message => message.from === node && findCandidate(message) === node))
    const startsRound = event.kind === 'timeout' || changedValue(event, 'role') !== undefined
    if (event.node === node && startsRound) break
  }

  const reached = requests.filter(({ id }) => journal.message(id).outcome === 'handle').map(({ to }) => to)
  const sent = requests.filter(({ id }) => journal.message(id).sentSeq)
  return [...new Set(sent.map(({ to }) => to))].filter(id => !reached.includes(id))
}
