// Tests the texts for runs of other Raft implementations.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { nodeCommands } from '../../static/js/app/commands/menu-commands.js'
import { EventIndex } from '../../static/js/diagram/event-index.js'
import { buildEventTags } from '../../static/js/diagram/tags.js'
import { captionSentence } from '../../static/js/model/captions/captions.js'
import { explainCause } from '../../static/js/model/why/causes.js'
import { alignCursor } from '../../static/js/model/comparison/alignment.js'
import { describeChanges } from '../../static/js/model/text/event-text.js'
import { describeNodeState, messageText } from '../../static/js/model/text/format.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { messageFields } from '../../static/js/model/text/message-format.js'
import { MESSAGE_FIELD_NUMBERS } from '../../static/js/model/schema/schema.js'
import { describeInferredParts, isInferred, isUnknown } from '../../static/js/model/journal/reported-state.js'
import { Checker } from '../claims/checker.js'
import { playScenario, randomJournals } from './journals.js'
import { assertCoverage } from './sample.js'

/** @import { Message } from '../../static/js/model/schema/schema.js' */

/** @param {Journal} journal */
const listEvents = journal => Array.from({ length: journal.length }, (_, i) => journal.event(i + 1))

const STEPS = 'title: Election\nsteps: [{timeout: N-1}, drain, {heartbeat: N-1}, drain]'
const { journal: etcd } = await playScenario(`implementation: etcd\n${STEPS}`)

test('captions and explanations state only what a node was seen to do', () => {
  const steps = listEvents(etcd).filter(({ kind }) => kind === 'handle' || kind === 'timeout')
  assert.deepEqual(
    steps.slice(0, 2).map(event => captionSentence(event, etcd)),
    [
      'N-1’s election timer expires. It moves to term 1, becomes a candidate, votes for itself and sends MsgVote to N-2 and N-3.',
      'N-2 handles MsgVote from N-1. It moves to term 1, votes for N-1 and sends MsgVoteResp to N-1.',
    ],
  )
  for (const { seq } of steps) assert.doesNotMatch(explainCause(etcd, { event: seq }).reason, /because|§|undefined/i)
})

test('unknown message fields are not shown as zero or as a rejection', () => {
  const unknown = (/** @type {string[]} */ ...keys) =>
    keys.reduce((sum, key) => sum + 2 ** MESSAGE_FIELD_NUMBERS[key], 0)
  /** @type {Message} */
  const reply = {
    id: 1,
    type: 'AppendEntriesReply',
    from: 2,
    to: 1,
    foreignName: 'Ack{t}',
    unknownFields: unknown('term', 'ok', 'prevLogIndex', 'matchIndex', 'lastLogIndex'),
  }
  assert.equal(messageText(reply), 'Ack{t}')
  assert.deepEqual(new Set(messageFields(reply).map(([, value]) => value)), new Set(['unknown']))
  assert.equal(
    messageText({ ...reply, term: 2, unknownFields: unknown('prevLogIndex', 'matchIndex', 'lastLogIndex') }),
    'Ack{t} (rejected) t2',
  )
})

test('unknown state, guesses and faults are described as such', () => {
  const journal = new Journal(1)
  // prettier-ignore
  journal.append([
    { seq: 1, kind: 'start', node: 1, changes: [['up', 1], ['foreign', 1], ['unknown', 1 + 2], ['inferred', 4]] },
    { seq: 2, kind: 'timeout', node: 1, changes: [['votedFor', 1]] },
    { seq: 3, kind: 'fault', node: 1, causeSeq: 2, text: 'deadlock', changes: [['up', 0]] },
  ])
  assert.equal(describeNodeState(journal.at(1).nodes[1]), 'role unknown, term ?')
  assert.match(captionSentence(journal.event(2), journal), /It votes for itself\.$/)
  assert.match(describeInferredParts(journal), /possibly wrong: votes\.$/)
  journal.append([{ seq: 4, kind: 'restart', node: 1, changes: [['inferred', 32]] }])
  assert.match(describeInferredParts(journal), /possibly wrong: votes, logs\.$/)
  journal.append([{ seq: 5, kind: 'crash', node: 1, changes: [['up', 0], ['inferred', 2 + 32]] }]) // prettier-ignore
  assert.match(describeInferredParts(journal), /possibly wrong: terms of stopped nodes, votes, logs\.$/)
  assert.equal(describeInferredParts(etcd), '')
  assert.equal(captionSentence(journal.event(3), journal), 'N-1 stops because its code deadlocks.')
  const index = new EventIndex(journal)
  assert.equal(buildEventTags(journal.event(3), index.nodeAt(3), index.contextAt(3))[0].texts[0], 'Stops: deadlock')
})

test('etcd’s panic after a wipe is quoted, and its explanation names the wipe', async () => {
  const steps = '{timeout: N-1}, drain, {crash: N-3}, {wipe: N-3}, {restart: N-3}, {heartbeat: N-1}, drain'
  const { journal } = await playScenario(`implementation: etcd\ntitle: Wipe\nsteps: [${steps}]`)
  const [wipe, fault] = listEvents(journal).filter(({ kind }) => kind === 'wipe' || kind === 'fault')
  assert.equal(
    captionSentence(fault, journal),
    'N-3 stops because its code panics with “tocommit(1) is out of range [lastIndex(0)]. ' +
      `Was the raft log corrupted, truncated, or lost?” Its disk was wiped earlier.`,
  )
  assert.ok(explainCause(journal, { event: fault.seq }).events.includes(wipe.seq))
})

test('a leader whose code fails is not said to step down', () => {
  const journal = new Journal(1)
  // prettier-ignore
  journal.append([
    { seq: 1, kind: 'start', node: 1, changes: [['up', 1], ['foreign', 1], ['role', 3]] },
    { seq: 2, kind: 'heartbeat', node: 1, changes: [['role', 0]] },
    { seq: 3, kind: 'fault', node: 1, causeSeq: 2, text: 'panic', changes: [['up', 0]] },
  ])
  assert.doesNotMatch(captionSentence(journal.event(2), journal), /follower/)
})

test('runs of different implementations are aligned by action and by move', async () => {
  const { journal: own } = await playScenario(STEPS)
  const align = (/** @type {number} */ seq) =>
    alignCursor({ journal: own, shifts: [] }, seq, { journal: etcd, shifts: [] })
  for (let seq = 1; seq <= own.length; seq++) {
    const [here, there] = [own.event(seq), etcd.event(align(seq))]
    assert.equal(there.action, here.action)
    if (seq < own.length && own.event(seq + 1).action === here.action) assert.ok((there.move ?? 0) <= (here.move ?? 0))
  }
  assert.equal(align(own.length), etcd.length)
})

test('runs stay aligned if the replay skips an action or stops early', async () => {
  const steps = ['timeout: N-1', 'crash: N-3', 'timeout: N-2', 'restart: N-3']
  const play = async (/** @type {string[]} */ list) =>
    (await playScenario(`title: T\nsteps: [${list.join(', ')}]`)).journal
  const original = { journal: await play(steps), shifts: [] }
  /** @type {import('../../static/js/model/comparison/alignment.js').ComparedRun} */
  const replay = { journal: await play([steps[0], steps[2]]), shifts: [[[2, 1]]] }
  const endOf = (/** @type {Journal} */ journal, /** @type {number} */ action) =>
    listEvents(journal).findLast(({ action: a }) => a === action)?.seq ?? 0
  assert.deepEqual(
    [1, 2, 3, 4].map(action => alignCursor(original, endOf(original.journal, action), replay)),
    [1, 1, 2, 2].map(action => endOf(replay.journal, action)),
  )
  assert.equal(alignCursor(replay, endOf(replay.journal, 1), original), endOf(original.journal, 1))
  assert.equal(alignCursor(replay, replay.journal.length, original), original.journal.length, 'no time has passed')
})

const journals = await randomJournals('-foreign', '-runs', '24')

test('every caption and explanation of another implementation is true', () => {
  const checker = new Checker()
  for (const [seed, journal] of journals.entries())
    checker.checkRun({
      name: `run ${seed} of go run ./tests/parity -foreign`,
      nodes: 3,
      rules: {},
      events: listEvents(journal),
    })
  assert.deepEqual(
    [...checker.failures].map(([claim, { example }]) => `${claim}\n${example}`),
    [],
  )
  assertCoverage(checker.statements > 5000, `only ${checker.statements} statements were checked`)
})

test('tags and event lists omit unknown values and leave the inferred ones to the run’s notice', () => {
  /** @type {[import('../../static/js/model/journal/reported-state.js').StatePart, RegExp][]} */
  const subjects = [
    ['role', /^(candidate|follower)/i],
    ['vote', /^votes for/i],
    ['log', /^(appends|stores|deletes|snapshot|log truncated)|appended/i],
    ['commit', /^(commit|learns #)/i],
    ['progress', /^(next|match)Index/],
  ]
  const marked = new Set()
  for (const journal of journals) {
    const index = new EventIndex(journal)
    for (const event of listEvents(journal)) {
      const node = journal.at(event.seq).nodes[event.node ?? 0]
      const tags = buildEventTags(event, index.nodeAt(event.seq), index.contextAt(event.seq)).map(
        ({ texts }) => texts[0],
      )
      for (const text of [...tags, ...describeChanges(event, journal)]) {
        const [part] = subjects.find(([, pattern]) => pattern.test(text)) ?? []
        if (!part) continue
        // A reply that grants a vote proves it, whatever is known about votedFor.
        const isProven =
          part === 'vote' && event.newMessages?.some(message => message.type === 'RequestVoteReply' && message.ok)
        if (isProven && tags.includes(text)) continue
        assert.ok(!isUnknown(node, part), text)
        assert.doesNotMatch(text, /inferred|~/)
        if (!isInferred(node, part)) continue
        assert.ok(describeInferredParts(journal).includes(part), `the notice does not cover “${text}”`)
        marked.add(part)
      }
    }
  }
  assertCoverage(marked.size >= 3, `only ${[...marked]} were inferred`)
})

test('the notice names exactly the parts that are inferred somewhere in the run', () => {
  for (const journal of journals) {
    const nodes = listEvents(journal).flatMap(({ seq }) => journal.at(seq).nodes)
    for (const part of /** @type {const} */ (['role', 'term', 'vote', 'commit', 'log', 'progress']))
      assert.equal(
        describeInferredParts(journal).includes(part),
        nodes.some(node => isInferred(node, part)),
        part,
      )
  }
})

test('a node whose log is unknown can take a snapshot once it has applied an entry', () => {
  const journal = new Journal(1)
  // prettier-ignore
  journal.append([{ seq: 1, kind: 'start', node: 1, changes: [['up', 1], ['foreign', 1], ['unknown', 32], ['lastApplied', 2]] }])
  assert.equal(nodeCommands(journal.at(1), 1).find(({ label }) => label === 'Take a snapshot')?.disabledReason, '')
})
