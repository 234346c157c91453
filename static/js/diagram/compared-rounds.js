/**
 * Chooses the heartbeat rounds that two compared diagrams draw in full. On its own, a diagram folds every round that
 * changes nothing, but beside a run that draws the same round, the heartbeat would seem to be missing.
 */
import { getRepeatIndex } from '../model/history/repeats.js'
import { listPendingMessages } from '../model/messages/pending.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Event } from '../model/journal/types.js' */

/**
 * @typedef {object} HeartbeatIndex
 * @property {number} length  The number of events that are indexed.
 * @property {Map<string, number>} rounds  The event that starts each round, by the result of `identifyRound`.
 * @property {Set<number>} eventful  The rounds in which something is drawn because it is not a repeat.
 */

/** The number of rounds that messages in flight can unfold. A partition or a paused node can hold up thousands. */
const MAX_PENDING_ROUNDS = 2

/** @type {WeakMap<Journal, HeartbeatIndex>} */
const indexes = new WeakMap()

/**
 * Returns a key that a round has in both runs.
 * @param {Event} heartbeat
 */
const identifyRound = ({ node, time }) => `${node} ${time}`

/**
 * @param {Journal} journal
 * @returns {HeartbeatIndex} the journal's cached index, brought up to date
 */
function getHeartbeatIndex(journal) {
  const index = indexes.get(journal) ?? { length: 0, rounds: new Map(), eventful: new Set() }
  indexes.set(journal, index)

  const repeats = getRepeatIndex(journal)
  while (index.length < journal.length) {
    index.length++
    const event = journal.event(index.length)
    if (event.kind === 'heartbeat') index.rounds.set(identifyRound(event), event.seq)
    // The folded messages that a crash or a cut loses or holds have no marks.
    if (repeats.has(event.seq) || event.kind === 'lose' || event.kind === 'hold-at-link') continue
    index.eventful.add(event.kind === 'heartbeat' ? event.seq : repeats.roundOf(event.seq))
  }
  return index
}

/**
 * Returns the round of the current event, and the latest rounds with messages in flight.
 * @param {Journal} journal
 * @param {number} cursor
 */
function listRoundsInProgress(journal, cursor) {
  const repeats = getRepeatIndex(journal)
  const rounds = listPendingMessages(journal.at(cursor)).map(({ message }) =>
    repeats.roundOf(journal.message(message.id).createdSeq),
  )
  const latest = [...new Set(rounds)].sort((a, b) => b - a).slice(0, MAX_PENDING_ROUNDS)

  let current = cursor
  while (journal.event(current).kind === 'clock') current-- // The passing of time has no mark.
  return [repeats.roundOf(current), ...latest]
}

/**
 * Returns the heartbeat rounds of which either diagram would otherwise draw at least a part.
 * @param {{journal: Journal, divergence?: number, cursor?: number}[]} sides  `divergence` is the run's first
 *   difference. Omit `cursor` during playback, or else the diagrams would unfold and fold again with every heartbeat.
 * @returns {number[][]} for each side, the events that start those rounds, in ascending order
 */
export function listUnfoldedRounds(sides) {
  const heartbeats = sides.flatMap(({ journal, divergence = 0, cursor }) => {
    const repeats = getRepeatIndex(journal)
    const inProgress = cursor ? listRoundsInProgress(journal, cursor) : []
    const rounds = [...getHeartbeatIndex(journal).eventful, repeats.roundOf(divergence), ...inProgress].filter(Boolean)
    return rounds.map(seq => journal.event(seq)).filter(event => event.kind === 'heartbeat')
  })

  // A round has different event numbers in the two runs, so it is matched by its node and time.
  const keys = [...new Set(heartbeats.map(identifyRound))]
  return sides.map(({ journal }) => {
    const { rounds } = getHeartbeatIndex(journal)
    return keys.flatMap(key => rounds.get(key) ?? []).sort((a, b) => a - b)
  })
}
