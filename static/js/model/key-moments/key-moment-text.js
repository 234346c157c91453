// Describes a key moment with a label of a few words, for its chip.

import { commandOf } from '../journal/entries.js'
import { describeEvent } from '../text/event-text.js'
import { capitalize, isForcedElection } from '../text/format.js'
import { isHidden, unlessHidden } from '../teaching/hidden.js'
import { tallyQuorums } from '../quorum/majorities.js'
import { nodeName, nodeNames } from '../text/names.js'
import { partitionGroups } from '../text/network-text.js'
import { changedValue, linkStatus } from '../journal/state.js'
import { FOLLOWER, PRE_CANDIDATE } from '../journal/types.js'
import { findLostEntries } from '../history/lost-entries.js'
import { findSplitVote } from '../history/split-votes.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Event, State } from '../journal/types.js' */
/** @import { Kind } from '../schema/schema.js' */
/** @import { KeyMoment } from './key-moments.js' */

/**
 * The labels of the events that need no state to describe them. {at} is the node's name.
 * @type {Partial<Record<Kind, string>>}
 */
const EVENT_LABELS = {
  crash: '{at} crashes',
  fault: '{at} fails',
  restart: '{at} restarts',
  wipe: '{at}’s disk is wiped',
  pause: '{at} is paused',
  resume: '{at} resumes',
  stepdown: '{at} is told to step down',
  edit: '{at} is edited',
  delay: 'A message is delayed',
  duplicate: 'A message is duplicated',
  release: 'A message is released',
  timeout: '{at} times out',
  heartbeat: '{at} sends a heartbeat',
  compact: '{at} is told to take a snapshot',
  transfer: '{at} is told to hand over',
  flush: '{at} flushes a write',
  'add-node': '{at} starts',
}

/** The longest command that a label quotes, in characters. */
const MAX_COMMAND_LENGTH = 20

/**
 * Returns a label for an event, or undefined if its kind has none.
 * @param {Event} event
 */
export function labelEvent(event) {
  const label =
    event.kind === 'timeout' && isForcedElection(event) ? '{at} is told to campaign' : EVENT_LABELS[event.kind]
  return label?.replace('{at}', nodeName(event.node ?? 0))
}

/**
 * Returns a label such as "N-2 wins term 3". It gives no reasons, so it can be shown beside a question.
 * @param {Journal} journal
 * @param {KeyMoment} moment
 * @returns {string}
 */
export function labelKeyMoment(journal, moment) {
  const { kind, node, seq, count } = moment
  const event = journal.event(seq)
  switch (kind) {
    case 'crash':
    case 'restart':
    case 'interference':
      if (count > 1) return `${count} messages are ${event.kind === 'delay' ? 'delayed' : 'duplicated'}`
      return labelEvent(event) ?? describeEvent(event, journal)
    case 'timeout': {
      // An election can also start without a timeout, as in a leadership transfer.
      const label = event.kind === 'timeout' ? labelEvent(event) : undefined
      return label ?? `${nodeName(node)} starts an election`
    }
    case 'partition':
      return labelPartition(journal.at(seq))
    case 'heal':
      return listCutLinks(journal.at(seq)).length > 0 ? 'The network partly heals' : 'The network heals'
    case 'loss': {
      const { length } = listDropped(journal, moment)
      return length > 1 ? `${length} messages are lost` : 'A message is lost'
    }
    case 'win': {
      const prize = unlessHidden('terms', `term ${journal.at(seq).nodes[node].term}`, 'the election')
      return `${nodeName(node)} wins ${prize}`
    }
    case 'defeat':
      return labelDefeat(journal, moment)
    case 'commit':
      return labelCommit(journal, moment)
    case 'campaigns':
      return labelCampaigns(moment)
    case 'split':
      if (count > 1) return `${count} split votes`
      return 'Split vote' + unlessHidden('terms', ` in term ${findSplitVote(journal, seq)?.term}`)
    case 'deletion':
      return `${nodeName(node)} loses ${nameLostEntries(event, journal)}`
    case 'snapshot':
      if (count > 1) return `${nodeName(node)} installs ${count} snapshots`
      return `${nodeName(node)} installs a snapshot`
  }
}

/** @param {KeyMoment} moment */
function labelCampaigns({ candidates, count }) {
  const names = candidates.length > 2 ? `${candidates.length} nodes` : nodeNames(candidates.toSorted((a, b) => a - b))
  return `${names} ${candidates.length > 1 ? 'campaign' : 'campaigns'} ${count} times`
}

/**
 * @param {Event} event
 * @param {Journal} journal
 */
function nameLostEntries(event, journal) {
  const { indexes, commands } = findLostEntries(event, journal)
  if (commands.length > 1) return `${commands.length} commands`
  if (commands[0]?.length <= MAX_COMMAND_LENGTH) return `“${commands[0]}”`
  return indexes.length > 1 ? `${indexes.length} entries` : `entry ${indexes[0]}`
}

/**
 * @param {State} state
 * @returns {number[][]} the sender and the receiver of each link that is cut
 */
function listCutLinks(state) {
  const ids = state.nodes.slice(1).map(({ id }) => id)
  return ids.flatMap(from => ids.filter(to => linkStatus(state, from, to)).map(to => [from, to]))
}

/**
 * Labels a network with cut links. It names the nodes only for a minority of one or two, or for a single pair.
 * @param {State} state
 */
function labelPartition(state) {
  const groups = partitionGroups(state).sort((a, b) => a.length - b.length)
  if (groups.length > 1) {
    const [smaller, larger] = groups
    const hasMinority = groups.length === 2 && smaller.length < larger.length
    if (!hasMinority || smaller.length > 2) return 'The network splits'
    return `${nodeNames(smaller)} ${smaller.length > 1 ? 'are' : 'is'} cut off`
  }

  const links = listCutLinks(state)
  if (new Set(links.flat()).size > 2) return 'Several links are cut'
  const arrow = links.length > 1 ? ' ⇄ ' : ' → '
  return `${links[0].map(nodeName).join(arrow)} is cut`
}

/**
 * Returns the messages that a loss drops.
 * @param {Journal} journal
 * @param {KeyMoment} loss
 */
export const listDropped = (journal, { first, seq }) =>
  journal
    .events(first - 1, seq)
    .flatMap(({ kind, messageId = 0 }) => (kind === 'drop' ? [journal.message(messageId).message] : []))

/**
 * Returns the state of a candidate at its defeat. If it became a follower in that event, its votes are
 * those that it had before.
 * @param {Journal} journal
 * @param {KeyMoment} defeat
 */
export function analyzeDefeat(journal, { node, seq }) {
  const event = journal.event(seq)
  const givesUp = event.node === node && changedValue(event, 'role') === FOLLOWER
  const candidate = journal.at(givesUp ? seq - 1 : seq).nodes[node]

  const tallies = tallyQuorums(candidate, candidate.granted, candidate.rejected)
  // The candidate is rejected if too few voters remain for a majority, even if all of them grant their votes.
  const isRejected = tallies.some(
    ({ voters, needed }) => voters.filter(({ status }) => status !== 'no').length < needed,
  )
  const isPreVote = candidate.role === PRE_CANDIDATE
  const contest = isPreVote ? 'its pre-vote' : unlessHidden('terms', `term ${candidate.term}`, 'the election')
  return { givesUp, isRejected, isPreVote, tallies, contest, votes: isPreVote ? 'pre-votes' : 'votes' }
}

/**
 * @param {Journal} journal
 * @param {KeyMoment} defeat
 */
function labelDefeat(journal, defeat) {
  const name = nodeName(defeat.node)
  const { givesUp, isRejected, tallies, contest, votes } = analyzeDefeat(journal, defeat)
  if (givesUp || isRejected) return `${name} loses ${contest}`
  if (tallies.length !== 1) return `${name} has not won ${contest}`
  return `${name} gets ${tallies[0].count} of ${tallies[0].voters.length} ${votes}`
}

/**
 * Returns a label such as "Entry 3 commits". If the scenario hides commits, the label speaks of applying instead.
 * @param {Journal} journal
 * @param {KeyMoment} commit
 */
function labelCommit(journal, { node, seq, indexes: { first, last } = { first: 0, last: 0 } }) {
  const range = first < last ? `entries ${first}–${last}` : `entry ${last}`
  if (!isHidden('commits')) return `${capitalize(range)} ${first < last ? 'commit' : 'commits'}`

  const { log, lastApplied } = journal.at(seq).nodes[node]
  const entry = first === last ? log.at(last) : undefined
  const command = entry && commandOf(entry)
  const verb = lastApplied >= last ? 'applies' : 'may apply'
  const object = command ? `“${command}”` : range
  return `${nodeName(node)} ${verb} ${object}`
}
