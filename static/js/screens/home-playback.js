// Paces and narrates the recording on the home page. Time passes slowly while votes and entries are in flight, and
// quickly while the nodes only wait.

import { commandOf } from '../model/journal/entries.js'
import { replicationTallies, tallyQuorums } from '../model/quorum/majorities.js'
import { nodeName, pluralWord } from '../model/text/names.js'
import { listPendingMessages } from '../model/messages/pending.js'
import { CANDIDATE, LEADER } from '../model/journal/types.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { State } from '../model/journal/types.js' */

/**
 * @typedef {{headline: string, detail: string, isReplicated?: boolean, settled?: boolean}} Narration  `settled` is true
 *   for an outcome, such as a won election, which stays on the screen long enough to read. `isReplicated` is true once
 *   every running node has the client's value.
 */
/**
 * @typedef {Narration & {cursor: number, from: number, to: number, startMs: number, endMs: number}} Frame
 *   The state after event `cursor`. While the real time goes from `startMs` to `endMs`, the simulated time
 *   goes from `from` to `to`.
 */

/** The real milliseconds per simulated millisecond while the cluster works toward a majority. */
const SLOW_SCALE = 55
/** The real milliseconds per simulated millisecond while other messages are in flight. */
const NORMAL_SCALE = 40
/** The real milliseconds per simulated millisecond while no message is in flight. */
const FAST_SCALE = 4
/** The pause at each outcome and at the end of the recording, in real milliseconds. */
const HOLD_MS = 1200

/**
 * Returns one frame for each simulated instant of a recording, and a still frame at each outcome and at the end.
 * @param {Journal} journal
 */
export function planPlayback(journal) {
  /** @type {Frame[]} */
  const frames = []
  let heldHeadline = ''
  for (let cursor = 1; cursor <= journal.length; cursor++) {
    const isLast = cursor === journal.length
    const from = journal.event(cursor).time ?? 0
    const to = isLast ? from : (journal.event(cursor + 1).time ?? 0)
    if (to === from && !isLast) continue // Only the last event of an instant gets a frame.

    const state = journal.at(cursor)
    const narration = narrate(state)
    const pending = listPendingMessages(state)
    const frame = { ...narration, cursor, from, to }

    // After an election, pause only once the late votes have arrived, so that they do not crowd the picture.
    const isNewOutcome = narration.settled && narration.headline !== heldHeadline
    const awaitsVotes = pending.some(({ message }) => message.type === 'RequestVoteReply')
    if (isLast || (isNewOutcome && !awaitsVotes)) {
      appendFrame(frames, { ...frame, to: from }, HOLD_MS)
      heldHeadline = narration.headline
    }

    if (!isLast) appendFrame(frames, frame, (to - from) * chooseTimeScale(narration, pending.length))
  }
  return frames
}

/**
 * Appends a frame that starts when the previous one ends.
 * @param {Frame[]} frames
 * @param {Omit<Frame, 'startMs'|'endMs'>} frame
 * @param {number} durationMs  The frame's length in real time.
 */
function appendFrame(frames, frame, durationMs) {
  const startMs = frames.at(-1)?.endMs ?? 0
  frames.push({ ...frame, startMs, endMs: startMs + durationMs })
}

/**
 * Returns the real milliseconds per simulated millisecond.
 * @param {Narration} narration
 * @param {number} pendingCount  The number of messages in flight.
 */
function chooseTimeScale({ settled }, pendingCount) {
  if (pendingCount === 0) return FAST_SCALE
  return settled ? NORMAL_SCALE : SLOW_SCALE
}

/**
 * Returns the frame and the simulated time to show after `elapsedMs` real milliseconds. The frames repeat forever.
 * @param {Frame[]} frames
 * @param {number} elapsedMs
 */
export function sampleFrames(frames, elapsedMs) {
  const ms = elapsedMs % frames[frames.length - 1].endMs
  const frame = frames.find(({ endMs }) => ms < endMs) ?? frames[0]
  const { from, to, startMs, endMs } = frame
  return { frame, virtualNow: from + ((to - from) * (ms - startMs)) / (endMs - startMs) }
}

const NUMBER_WORDS = ['no', 'one', 'two']

/**
 * Formats a count such as "one more vote".
 * @param {number} n
 * @param {string} one
 * @param {string} many
 */
const formatMissing = (n, one, many) => `${NUMBER_WORDS[n] ?? n} more ${pluralWord(n, one, many)}`

/**
 * Returns the value of x, which is the recording's only key.
 * @param {State['nodes'][number]} node
 */
function valueOf(node) {
  const [, value] = node.stateMachine[0] ?? []
  return value
}

/**
 * Describes what the cluster is doing.
 * @param {State} state
 * @returns {Narration}
 */
function narrate(state) {
  const nodes = state.nodes.slice(1) // Node IDs start at 1.
  const leader = nodes.find(node => node.up && node.role === LEADER)
  if (leader) return narrateLeader(leader, nodes)

  const candidate = nodes.find(node => node.up && node.role === CANDIDATE)
  if (candidate) {
    const [{ needed, count }] = tallyQuorums(candidate, candidate.granted)
    const detail = `It needs ${formatMissing(needed - count, 'vote', 'votes')}.`
    return { headline: `${nodeName(candidate.id)} started an election.`, detail }
  }

  const crashed = nodes.find(node => !node.up)
  return crashed
    ? { headline: `${nodeName(crashed.id)} crashed.`, detail: 'The others stop hearing from it.', settled: true }
    : { headline: 'There is no leader yet.', detail: 'Each node waits for its timer.' }
}

/**
 * Describes how far the value in the leader's last entry has spread, or announces the leader if there is no such value.
 * @param {State['nodes'][number]} leader
 * @param {State['nodes']} nodes
 * @returns {Narration}
 */
function narrateLeader(leader, nodes) {
  const name = nodeName(leader.id)
  const hasCrashedNode = nodes.some(node => !node.up)

  // The value is the last word of a command such as "set x 1".
  const lastEntry = leader.log.at(leader.log.lastIndex)
  const value = lastEntry && commandOf(lastEntry).split(' ').at(-1)
  if (!value) {
    return hasCrashedNode
      ? { headline: `${name} is the new leader.`, detail: `It still has x = ${valueOf(leader)}.`, settled: true }
      : { headline: `${name} is the leader.`, detail: 'A majority voted for it.', settled: true }
  }

  const isReplicated = nodes.every(node => !node.up || valueOf(node) === value)
  if (isReplicated) {
    const subject = hasCrashedNode ? 'Every running node' : 'Every node'
    return { headline: `${subject} has x = ${value}.`, detail: 'The value is replicated.', settled: true, isReplicated }
  }

  const hasLeaderApplied = valueOf(leader) === value
  if (hasLeaderApplied) {
    const detail = `${name} applies it and tells the others.`
    return { headline: `A majority has stored x = ${value}.`, detail, settled: true }
  }

  const [{ needed, count }] = replicationTallies(leader, leader.log.lastIndex)
  const detail = `${name} needs ${formatMissing(needed - count, 'copy', 'copies')}.`
  return { headline: `A client sets x to ${value}.`, detail }
}
