// Tests verdicts that were once false or misleading, mostly because a reason applied to another term, reply or entry.
// At full size, model.what-if-claims.test.js also changes every other message of the scenarios in testdata/verdicts.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { checkVerdict, observeRuns } from '../claims/verdicts.js'
import { Replayer } from './replays.js'

const replayer = new Replayer()
after(() => replayer.close())

const OLD_ENTRY_RULE = 'and a leader does not commit an entry of an earlier term by counting its copies (§5.4.2).'
const APPLIED_TWICE = 'The client retries, so “add x 5” is in the log twice.'

/**
 * Each case has a test's name, a scenario, a change and the verdict. A change is a verb and the IDs of its messages, or
 * the name of a rule to toggle. A scenario with a folder is from the library.
 * @type {[name: string, scenario: string, change: [string, ...number[]]|string, text: string][]}
 */
const CASES = [
  [
    'a leader does not reject the reply that deposes it',
    'deposed-leader',
    ['drop', 20],
    'N-2 stays leader of term 2. Other messages carry the term too, so N-1 learns of term 2 from N-3.',
  ],
  [
    'a request that deposes its receiver is not dismissed as rejected anyway',
    'lagging-candidate',
    ['drop', 14],
    'N-1 still steps down. Even without this change, N-3 has only 1 of the 2 votes that it needs.',
  ],
  [
    'an unrelated step-down is not tied to the changed message',
    'lessons/stale-leader',
    ['delay', 17, 18, 19, 20],
    'N-1 steps down only later, in both runs. When its delayed message arrives, N-2 learns that entry 1 is committed.',
  ],
  [
    'in Figure 8, the leader has enough copies, and the commit rule holds the entry back',
    'figure-8',
    ['drop', 90],
    `N-1 stays leader of term 4 until it crashes. Entry 2 is from term 2, ${OLD_ENTRY_RULE}`,
  ],
  [
    'a tally of an earlier leadership does not explain a reply to a later one',
    'old-entry-on-majority',
    ['drop', 19],
    `N-1 stays leader of term 2. Entry 1 is from term 1, ${OLD_ENTRY_RULE}`,
  ],
  [
    'copies alone do not commit an entry of an earlier term',
    'inherited-entry',
    ['drop', 23],
    '“set x 1” still commits. Timers are off, so N-2 does not ask again on its own.',
  ],
  [
    'a commit after a new election is not put down to a retry',
    'reelected-leader',
    ['drop', 12],
    '“set x 1” still commits. Timers are off, so N-1 does not ask again on its own.',
  ],
  [
    'the reply that completes a majority need not be the next one',
    'repaired-follower',
    ['drop', 19],
    'Entry 3 still commits. N-2 initially lacks a majority, but a leader keeps asking, and a later reply from N-3 completes one.',
  ],
  [
    'a join that stops halfway does not commit',
    'join',
    ['drop', 18, 19],
    '“join N-4” commits only its joint configuration. Timers are off, so no node retries on its own.',
  ],
  [
    'a node does not stop following a leader that it has never heard from',
    'crash-during-join',
    ['drop', 14],
    'N-1 stays leader of term 1 until it crashes.',
  ],
  [
    'a reply that confirms a read is not needless',
    'follower-read',
    ['drop', 13],
    'N-1 stays leader of term 1. Timers are off, so N-1 does not ask again on its own.',
  ],
  [
    'being a follower is no cause if a follower serves the read in the other run',
    'follower-read',
    ['drop', 6],
    'The client gets no result for “get x”. Timers are off, so no node retries on its own.',
  ],
  [
    'the rejection of a pre-vote is not stale because its term is lower',
    'pre-vote-with-higher-term',
    ['drop', 13],
    'N-1 stays leader of term 1. This reply is a rejection, and only granted pre-votes count toward N-3’s majority.',
  ],
  [
    'an earlier heartbeat that arrives late is not the next one',
    'earlier-heartbeat',
    ['drop', 15],
    'N-1 stays leader of term 1. Timers are off, so N-2 does not time out, and N-1 does not retry on its own.',
  ],
  [
    'a vote of an earlier term is not a vote in this one',
    'old-vote',
    ['delay', 28],
    'N-1 still wins term 3. It needs only 2 votes, counting its own, and N-2’s vote completes that majority. The delayed message reaches N-3 later.',
  ],
  [
    'a leader whose term changes does not stay leader of the old term',
    'leader-ignores-higher-term',
    ['drop', 16],
    'N-1 stays leader. This reply is a rejection, and only granted votes count toward N-3’s majority.',
  ],
  [
    'a command that succeeds in both runs is not lost for want of a session',
    'repeated-command',
    'sessions',
    'N-1 wins term 1 in both runs. “add x 1” succeeds in both runs.',
  ],
  [
    'a delayed request that arrives after its retry is in the log twice',
    'redirected-request',
    ['delay', 19],
    `“add x 5” still succeeds, 216 ms later. When the delayed message arrives, N-2 appends the command as entry 3. ${APPLIED_TWICE}`,
  ],
  [
    'a violation of linearizability names the retry, even if a message between nodes causes it',
    'retry-without-sessions',
    ['drop', 20],
    `Linearizability is violated. “add x 5” returns “x = 10” instead of “x = 5”. ${APPLIED_TWICE}`,
  ],
  [
    'a stale leader stays because the changed message loses the election',
    'isolated-leader',
    ['drop', 11],
    'Now N-1 stays leader of term 1. N-2 does not win term 2. N-2 has only 1 of the 2 votes that it needs. Timers are off, so no node retries on its own.',
  ],
  [
    'the reply to a duplicate does not answer a retry',
    'duplicated-entry',
    ['drop', 13],
    '“set x 1” still commits. Timers are off, so N-1 does not ask again on its own.',
  ],
  [
    'an entry that an earlier leader has committed is not said to commit still',
    'committed-before-crash',
    ['drop', 20],
    'N-2 stays leader of term 2. Timers are off, so N-2 does not ask again on its own.',
  ],
  [
    'a reply that follows the confirmation of a read is needless',
    'follower-read',
    ['drop', 14],
    'N-1 stays leader of term 1. N-1 already knows that N-3 has entry 1, so it does not need this reply.',
  ],
  [
    'a retry that the nodes detect does not seem to be applied twice',
    'retry-with-exactly-once',
    ['delay', 19],
    '“add x 5” still succeeds, 216 ms later. When the delayed message arrives, N-2 appends the command as entry 3.',
  ],
  [
    'a retry that is rejected for an expired session does not seem to be applied twice',
    'retry-after-session-expiry',
    ['drop', 34],
    '“add x 5” commits, but the client never learns that. The client sends the request again.',
  ],
  [
    'a retry that both runs make is no cause',
    'lessons/client-asks-again',
    ['drop', 9],
    'Now no violation is found. “add x 5” returns “x = 5” instead of “x = 10”. Without this change, the client retries, so “add x 5” is in the log twice.',
  ],
  [
    'no tally leaves out a copy that is in the leader’s log but not on its disk',
    'examples/parallel-writes',
    ['delay', 16, 17],
    '“set x 2” is lost before it commits, which Raft allows. The next leader, N-2, lacks entry 3 of term 1. N-2 rejects its delayed message, because it is in term 2, not the message’s term 1.',
  ],
]

/** Replays a scenario with a change, and asserts that the verdict passes its claims. @param {string} name @param {typeof CASES[0][2]} change */
async function judge(name, change) {
  const path = name.includes('/') ? `../../scenarios/${name}.yaml` : `testdata/verdicts/${name}.yaml`
  const run = await replayer.play({ scenario: readFileSync(new URL(path, import.meta.url), 'utf8') })
  const [verb, ...messages] = Array.isArray(change) ? change : ['']
  const replay = await (verb ? replayer.whatIf(run, verb, messages) : replayer.toggleRule(run, String(change)))

  const failures = checkVerdict(replay, observeRuns(replay)).filter(claim => !claim.isTrue || claim.isSharedCause)
  assert.deepEqual(failures, [])
  return replay.verdict
}

for (const [name, scenario, change, text] of CASES)
  test(name, async () => assert.equal((await judge(scenario, change)).text, text))

test('a what-if does not take credit for a delay that the user makes in both runs', async () => {
  const { change } = await judge('delayed-sibling', ['delay', 1])
  assert.equal(change?.question, 'What if the RequestVote from N-1 to N-2 is delayed too?')
})

test('a note counts only the requests that one run has more of', async () => {
  const { notes } = await judge('repeated-command', 'sessions')
  assert.equal(notes.at(-1), 'An extra “add x 1” is sent in only one run.')
})
