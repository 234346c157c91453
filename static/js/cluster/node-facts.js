/**
 * Describes the parts of each node's state that a scenario's `show` key adds below the node's log.
 *
 * @typedef {{text: string, tone?: 'good'|'warn'}} Fact
 * @typedef {{journal: Journal, state: State, config: DiagramModel['config'], progress: Progress[]}} FactContext
 */
import { computeTimers, remainingTime } from '../model/history/election-timers.js'
import { formatTime } from '../model/text/format.js'
import { isHidden } from '../model/teaching/hidden.js'
import { focusOnNodes } from '../model/teaching/highlights.js'
import { isUpToDate, tallyQuorums } from '../model/quorum/majorities.js'
import { toNodeSet } from '../model/quorum/membership.js'
import { truncate } from '../model/text/message-format.js'
import { formatIndexRange } from '../model/messages/message-notation.js'
import { nodeIdsInSet, nodeName, requestName } from '../model/text/names.js'
import { parseNodeOverrides } from '../model/rules/node-config.js'
import { changedValue } from '../model/journal/state.js'
import { LEADER } from '../model/journal/types.js'

/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { NodeState, State } from '../model/journal/types.js' */
/** @import { Progress } from './log-progress.js' */

/** The maximum number of keys or requests in a fact, and the maximum length of each in characters. */
const [MAX_ITEMS, MAX_ITEM_LENGTH] = [3, 24]

/**
 * @param {string[]} items
 * @returns {string} the last few items
 */
const formatItems = items =>
  [...(items.length > MAX_ITEMS ? ['…'] : []), ...items.slice(-MAX_ITEMS)]
    .map(item => truncate(item, MAX_ITEM_LENGTH))
    .join(', ')

/** @param {number} set */
const formatSet = set => nodeIdsInSet(set).map(nodeName).join(' ')

/**
 * @param {number} term
 * @returns {string[]}
 */
const formatTerm = term => (isHidden('terms') ? [] : [`term ${term}`])

/** @param {number} vote */
const formatVote = vote => (vote ? `voted for ${nodeName(vote)}` : 'no vote')

/**
 * @param {number} first
 * @param {number} last
 */
const formatEntries = (first, last) =>
  last < first ? 'no entries' : `${first < last ? 'entries' : 'entry'} ${formatIndexRange(first, last)}`

/**
 * @param {number} term
 * @param {number} vote
 * @param {number} lastIndex
 * @returns {Fact}
 */
function describeDisk(term, vote, lastIndex) {
  const parts = [...formatTerm(term), formatVote(vote), formatEntries(1, lastIndex)]
  return { text: `disk: ${parts.join(', ')}` }
}

/**
 * The facts of each item of `show`. A crashed node has only what is on its disk.
 * @type {Record<string, (n: NodeState, context: FactContext) => Fact[]>}
 */
const FACTS = {
  commitIndex: node => (node.up ? [{ text: `commit index ${node.commitIndex}` }] : []),
  timers(node, { journal, state, config }) {
    const timer = computeTimers(journal, state, config)[node.id]
    if (timer) return [{ text: `times out in ${formatTime(remainingTime(timer, state.time))}` }]
    return node.up && node.role === LEADER && state.running ? [{ text: 'no election timer' }] : []
  },
  progress: ({ id }, { progress }) =>
    progress.flatMap(({ node, match, next }) =>
      node === id ? [{ text: `matchIndex ${match}` }, { text: `nextIndex ${next}` }] : [],
    ),
  /** Describes what the node has on disk, and what a crash would lose. */
  disk({ unflushedWrites, term, votedFor, log, diskTerm, diskVotedFor, diskLastIndex }) {
    if (!unflushedWrites) return [describeDisk(term, votedFor, log.lastIndex)]

    const hasNewTerm = term !== diskTerm
    const hasNewVote = votedFor && (votedFor !== diskVotedFor || hasNewTerm)
    const volatile = []
    if (hasNewTerm) volatile.push(...formatTerm(term))
    if (hasNewVote) volatile.push(formatVote(votedFor))
    if (log.lastIndex > diskLastIndex) volatile.push(formatEntries(diskLastIndex + 1, log.lastIndex))

    return [
      describeDisk(diskTerm, diskVotedFor, diskLastIndex),
      { text: `memory only: ${volatile.join(', ') || 'a write'}`, tone: 'warn' },
    ]
  },
  /** Says whether the node's log is up to date enough to win an election (§5.4.1). */
  winners(node, { state, config }) {
    const isVoter = (node.voters | node.oldVoters) & (1 << node.id)
    if (!isVoter) return []

    const supporters = state.nodes.slice(1).filter(voter => {
      const rules = { ...config?.rules, ...parseNodeOverrides(voter.overrides).rules }
      return isUpToDate(node.log.lastIndex, node.log.lastTerm, voter, rules)
    })

    // A joint configuration has two tallies, and the node must win both.
    const tallies = tallyQuorums(node, toNodeSet([node, ...supporters]))
    const counts = tallies.map(({ count, voters }) => `${count} of ${voters.length}`)
    const votes = `${counts.join(' and ')} votes`
    const wins = tallies.every(({ count, needed }) => count >= needed)
    return [wins ? { text: `could win: ${votes}`, tone: 'good' } : { text: `cannot win: ${votes}` }]
  },
  sessions({ up, responses }) {
    const rows = responses.map(([id, result]) => `request ${requestName(id)} → ${result}`)
    return up ? [{ text: formatItems(rows) || 'no saved results' }] : []
  },
  /** Describes the contents of the node's snapshot, if it has one. */
  snapshot(node, { journal, state }) {
    const { snapshotIndex, snapshotTerm } = node.log
    if (!snapshotIndex) return []

    const { stateMachine = [], responses = [] } = findSnapshotState(journal, state.seq, node) ?? {}
    const requests = formatItems(responses.map(([id]) => requestName(id)))
    const resultsLabel = responses.length > 1 ? 'results of requests' : 'result of request'
    const parts = [
      `index ${snapshotIndex}`,
      ...formatTerm(snapshotTerm),
      formatItems(stateMachine.map(pair => pair.join(' = '))),
      `members ${formatSet(node.snapshotVoters | node.snapshotOldVoters | node.snapshotLearners)}`,
      responses.length > 0 && `${resultsLabel} ${requests}`,
    ]
    return [{ text: `snapshot: ${parts.filter(Boolean).join('; ')}` }]
  },
}

/**
 * Shortens the text of a fact for a narrow table.
 * @param {string} text
 */
export const abbreviateFact = text =>
  text
    .replace(/N-\d+( N-\d+)+/g, names => names.replaceAll('N-', '').replaceAll(' ', ','))
    .replace(/(?<=commit) index|(?<=match|next)Index| votes$|(?<=disk: .*)d for/g, '')
    .replace(/(\d+) of (\d+)/g, '$1/$2')
    .replace(/(\d+) and (\d+)/, '$1+$2')

/**
 * Returns the node's state when it took or installed its current snapshot, because the journal does not record a
 * snapshot's contents. The result is undefined if the node had already applied later entries at that time.
 * @param {Journal} journal
 * @param {number} seq
 * @param {NodeState} node  The node's state after event `seq`.
 * @returns {NodeState | undefined}
 */
function findSnapshotState(journal, seq, { id, log }) {
  for (; seq > 0; seq--) {
    const event = journal.event(seq)
    if (event.node !== id || changedValue(event, 'snapshotIndex') !== log.snapshotIndex) continue
    const node = journal.at(seq).nodes[id]
    if (node.lastApplied === log.snapshotIndex) return node
  }
  return undefined
}

/**
 * Reports whether a scenario's `show` key asks for any facts.
 * @param {string[]} show
 */
export const showsFacts = show => show.some(item => item in FACTS)

/**
 * Returns the facts that `show` asks for, about the nodes that the highlights select.
 * @param {NodeState[]} nodes
 * @param {Pick<DiagramModel, 'show'|'highlights'>} display
 * @param {FactContext} context
 * @returns {Fact[][]} the facts of each node. Another implementation has none, because its state may
 *   be unknown or guessed.
 */
export function listNodeFacts(nodes, { show = [], highlights = [] }, context) {
  const known = nodes.filter(node => !node.foreign)
  const facts = show.flatMap(item => {
    const all = known.flatMap(node => FACTS[item]?.(node, context).map(fact => ({ id: node.id, fact })) ?? [])
    return focusOnNodes(all, highlights, ({ id }) => id)
  })
  return nodes.map(node => facts.filter(({ id }) => id === node.id).map(({ fact }) => fact))
}
