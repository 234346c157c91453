/**
 * Determines how an event changed the logs and which log entries decided its outcome.
 *
 * @typedef {{node: number, index: number}} LogPosition
 * @typedef {{node: number, added: number, oldCommit: number, newCommit: number, before: Log}} LogChange
 *   A change to one node's log. `added` is the first new index, and `oldCommit` and `newCommit` are the commit
 *   index before and after the event.
 */
import { findNoteArgs } from '../model/journal/notes.js'
import { MAJORITY_COMMIT_NOTES } from '../model/quorum/majorities.js'
import { changedValue } from '../model/journal/state.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Log } from '../model/journal/log.js' */
/** @import { Event } from '../model/journal/types.js' */

/**
 * Maps a note (a node's recorded reason for a decision) to the arguments that hold the relevant log indexes. The
 * first number selects the index in the node's own log, and the second selects the index in the sender's log.
 * @internal
 * @type {Record<string, [own: number, sender?: number]>}
 */
export const DECISIVE_INDEX_ARGS = {
  'vote-log-behind': [2, 0],
  'pre-vote-log-behind': [2, 0],
  'prev-missing': [0, 0],
  'prev-conflict': [0, 0],
  conflict: [0, 0],
  'conflict-ignored': [0, 0],
  'conflict-replaced': [0, 0],
  'log-truncated': [0],
  appended: [0],
  'commit-old-term': [0],
}

/**
 * Finds the log entries that an event's notes refer to, in the logs of the node and of the message's sender.
 * @param {Event} event
 * @param {Journal} journal
 * @returns {LogPosition[]} the log positions that decided the event's outcome, including positions with a missing entry
 */
export function findDecisiveEntries(event, journal) {
  const node = event.node ?? 0
  const sender = event.messageId ? journal.message(event.messageId).message.from : 0

  const positions = (event.notes ?? []).flatMap(([name, ...args]) => {
    if (MAJORITY_COMMIT_NOTES.includes(name)) {
      const [committedIndex] = args
      return findReplicatedPositions(journal, event.seq, node, Number(committedIndex))
    }

    // The table says which of the note's arguments holds the index in each log. Index 0 stands for none.
    const [nodeArg, senderArg] = DECISIVE_INDEX_ARGS[name] ?? []
    return [
      { node, index: nodeArg === undefined ? 0 : Number(args[nodeArg]) },
      { node: sender, index: senderArg === undefined ? 0 : Number(args[senderArg]) },
    ]
  })
  return positions.filter(position => position.index > 0)
}

/**
 * Returns the log positions to highlight in the answer to a "Why?" question. These are the entries that `events`
 * stored and the entries that determined their outcomes.
 * @param {Iterable<number>} events
 * @param {Journal} journal
 * @returns {(LogPosition & {seq: number})[]} the positions,
 *   each with the sequence number of its event
 */
export function findExplanationEntries(events, journal) {
  return [...events].flatMap(seq => {
    const event = journal.event(seq)
    const [, lastStoredIndex] = findNoteArgs(event, 'stored') ?? []
    const positions = findDecisiveEntries(event, journal)
    if (lastStoredIndex !== undefined) positions.push({ node: event.node ?? 0, index: lastStoredIndex })
    return positions.map(position => ({ ...position, seq }))
  })
}

/**
 * Returns the log positions of the voters that have stored the entry at `index`, as far as the leader knows.
 * @param {Journal} journal
 * @param {number} seq
 * @param {number} leader
 * @param {number} index
 * @returns {LogPosition[]}
 */
function findReplicatedPositions(journal, seq, leader, index) {
  const { matchIndex, voters, oldVoters, unflushedWrites, diskLastIndex } = journal.at(seq).nodes[leader]
  /** @param {number} node */
  const hasEntry = node => (node === leader ? !unflushedWrites || diskLastIndex >= index : matchIndex[node] >= index)
  /** @param {number} node */
  const isVoter = node => (voters | oldVoters) & (1 << node)
  return matchIndex.flatMap((_, node) => (isVoter(node) && hasEntry(node) ? [{ node, index }] : []))
}

/**
 * Compares a node's log before and after its event. In the result, `added` is the first new index.
 * @param {Event} event
 * @param {Journal} journal
 * @returns {LogChange | null} the change, or null if the event changed no log or commit index
 */
export function computeLogChange(event, journal) {
  const commit = changedValue(event, 'commitIndex')
  const hasChange = event.entries || commit || changedValue(event, 'logTruncatedTo') !== undefined
  if (!event.node || !hasChange) return null

  const before = journal.at(event.seq - 1).nodes[event.node]
  const { log } = journal.at(event.seq).nodes[event.node]
  if (!before) return null
  return {
    node: event.node,
    added: log.lastIndex - (event.entries?.length ?? 0) + 1,
    oldCommit: before.commitIndex,
    newCommit: commit ?? before.commitIndex,
    before: before.log,
  }
}
