// Tests which captions a viewer sees while a run plays. The runs are played frame by frame, at the page's own pace.
import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import { computePace } from '../../static/js/app/playback/pace.js'
import { linkStatus } from '../../static/js/model/journal/state.js'
import { listPendingMessages } from '../../static/js/model/messages/pending.js'
import { CANDIDATE, FOLLOWER, HELD, LEADER } from '../../static/js/model/journal/types.js'
import { CaptionThrottle, SpeechThrottle } from '../../static/js/playground/caption-throttle.js'
import { playScenario, randomJournals } from './journals.js'
import { IS_SAMPLE } from './sample.js'

/** @import { Journal } from '../../static/js/model/journal/journal.js' */
/** @import { Event, NodeState, State } from '../../static/js/model/journal/types.js' */

/** @typedef {{cursor: number, seq: number, text: string}} Frame */

const FRAME_MS = 50

let realTime = 0
const setTimer = mock.fn((/** @type {() => void} */ _refresh, /** @type {number} */ _ms) => 0)

/**
 * Defines a test in which the time is `realTime`. The clock is restored afterward, because test files share a process.
 * @param {string} name @param {(t: import('node:test').TestContext) => void | Promise<void>} body
 */
function testWithClock(name, body) {
  test(name, async t => {
    const { window } = globalThis
    t.after(() => Object.assign(globalThis, { window }))
    Object.assign(globalThis, { window: { setTimeout: setTimer } })
    t.mock.method(performance, 'now', () => realTime)
    await body(t)
  })
}

/** @param {Journal} journal @param {number} speed  A multiple of the default speed. @returns {Frame[]} */
function play(journal, speed) {
  const throttle = new CaptionThrottle(() => {})
  const frames = []
  for (let cursor = journal.initialNodeCount, now = 0; cursor < journal.length; realTime += FRAME_MS) {
    for (let seconds = FRAME_MS / 1000; cursor < journal.length; cursor++) {
      const due = journal.event(cursor + 1).time ?? 0
      const pace = due > now ? speed * computePace(journal, journal.at(cursor), due) : 1
      const reached = Math.min(due, now + seconds * pace)
      seconds -= (reached - now) / pace
      now = reached
      if (now < due) break
    }
    const { seq, text } = throttle.captionToShow(journal, cursor, true) ?? assert.fail(`no caption at event ${cursor}`)
    frames.push({ cursor, seq, text })
  }
  return frames
}

const COMMANDS = '{repeat: {count: 5, steps: [{request: {node: leader, command: add x 1}}, {wait: 130}]}}'

/** Plays an election, five commands, a failover and five more commands. @param {string} keys */
async function playFailover(keys) {
  const steps = `{wait: 700}, ${COMMANDS}, {crash: leader}, {wait: 1200}, ${COMMANDS}, {wait: 100}`
  return (await playScenario(`title: A failover\ntimers: {mode: running}\n${keys}\nsteps: [${steps}]`)).journal
}

const FAILOVERS = await Promise.all(
  [3, 5, 9].flatMap(nodes => [1, 2, 3].map(seed => playFailover(`nodes: ${nodes}\nseed: ${seed}`))),
)

/**
 * Returns the time in milliseconds for which the caption of each matching event is on screen.
 * @param {Journal[]} journals
 * @param {number} speed
 * @param {(event: Event) => unknown} matches
 */
const measureDisplay = (journals, speed, matches) =>
  journals.flatMap(journal => {
    const frames = play(journal, speed)
    const events = journal.events().filter(matches)
    return events.map(event => FRAME_MS * frames.filter(({ seq }) => seq === event.seq).length)
  })

/** @param {string} name @returns {(event: Event) => unknown} */
const hasNote = name => event => event.notes?.some(note => note[0] === name)

for (const speed of [1, 4]) {
  testWithClock(`at ${speed}×, every commit and every winner of an election has a caption for at least a second`, t => {
    for (const name of ['committed', 'elected']) {
      const times = measureDisplay(FAILOVERS, speed, hasNote(name))
      const readable = times.filter(ms => ms >= 1000).length
      t.diagnostic(`${name}: ${readable} of ${times.length}`)
      assert.ok(times.length >= 2 * FAILOVERS.length)
      assert.equal(readable, times.length, name)
    }
  })
}

testWithClock('even at the highest speed, every winner of an election is named', () => {
  assert.ok(!measureDisplay(FAILOVERS, 20, hasNote('elected')).includes(0))
})

testWithClock('the commits and the leaders of another implementation have captions', async () => {
  const journal = await playFailover('nodes: 5\nimplementation: etcd')
  /** @param {Event} event */
  const leaderChanges = event =>
    event.changes?.some(([field]) => field === 'commitIndex' || field === 'role') &&
    journal.at(event.seq).nodes[event.node ?? 0].role === LEADER
  const times = measureDisplay([journal], 1, leaderChanges)
  assert.ok(times.length >= 12 && times.every(ms => ms >= 1000), String(times))
})

/**
 * Returns the captions that are spoken while a run plays, and for a minute after its last event.
 * @param {Journal} journal
 * @param {number} speed
 */
function listen(journal, speed) {
  const cursors = play(journal, speed).map(({ cursor }) => cursor)
  const throttle = new SpeechThrottle(() => {})
  /** @type {(Frame & {time: number})[]} */
  const spoken = []
  for (const cursor of [...cursors, ...Array(60_000 / FRAME_MS).fill(journal.length)]) {
    realTime += FRAME_MS
    const caption = throttle.captionToSpeak(journal, cursor, true)
    if (caption && caption.seq !== spoken.at(-1)?.seq) spoken.push({ ...caption, cursor, time: realTime })
  }
  return spoken
}

for (const speed of [1, 20]) {
  testWithClock(`at ${speed}×, speech does not pile up, and names only a leader that still leads`, () => {
    const MS_PER_WORD = 60_000 / 200
    for (const journal of FAILOVERS) {
      const spoken = listen(journal, speed)
      spoken.slice(1).forEach(({ time }, i) => {
        const previous = spoken[i]
        assert.ok(time - previous.time >= previous.text.split(' ').length * MS_PER_WORD, previous.text)
      })

      const wins = spoken.filter(({ seq }) => hasNote('elected')(journal.event(seq)))
      assert.equal(wins.at(-1)?.seq, journal.events().findLast(hasNote('elected'))?.seq)
      for (const { seq, cursor, text } of wins) {
        const { up, role } = journal.at(cursor).nodes[journal.event(seq).node ?? 0]
        assert.ok(up && role === LEADER, text)
      }
    }
  })
}

testWithClock('the user’s action has a caption at once', () => {
  const frames = play(FAILOVERS[3], 1)
  const actions = FAILOVERS[3].events().filter(event => event.kind === 'client-request' || event.kind === 'crash')
  assert.equal(actions.length, 11)
  for (const { seq } of actions) assert.equal(frames.find(({ cursor }) => cursor >= seq)?.seq, seq)
})

testWithClock('a caption that has to wait appears even if no further event happens', () => {
  const [journal] = FAILOVERS
  const commit = journal.events().findLast(hasNote('committed'))?.seq ?? 0
  const throttle = new CaptionThrottle(() => {})
  throttle.captionToShow(journal, commit - 1, true)
  assert.equal(throttle.captionToShow(journal, journal.length, true)?.seq, commit)
  realTime += setTimer.mock.calls.at(-1)?.arguments[1] ?? 0
  assert.ok((throttle.captionToShow(journal, journal.length, true)?.seq ?? 0) > commit)
})

/** @param {number} set */
const countNodes = set => set.toString(2).replaceAll('0', '').length

/**
 * What a caption says about the picture. A claim gets the caption's node, the numbers that the pattern captures, the
 * state on screen and the captioned event. It does not use the code that decides when a caption is outdated.
 * @type {[RegExp, (node: NodeState, numbers: number[], state: State, event: Event) => unknown][]}
 */
const PICTURE_CLAIMS = [
  [/There is no leader yet/, (_node, _numbers, { nodes }) => nodes.every(({ role }) => role === FOLLOWER)],
  [
    /becomes a candidate and requests votes for term (\d+)/,
    (node, [term]) => node.role === CANDIDATE && node.term === term,
  ],
  [/starts a new election in term (\d+)/, (node, [term]) => node.role === CANDIDATE && node.term === term],
  [/^N-\d+ votes for N-(\d+) in term (\d+)/, (node, [vote, term]) => node.votedFor === vote && node.term === term],
  [/vote and (?:now|still) has (\d+) of \d+[,.]/, (node, [votes]) => countNodes(node.granted & node.voters) === votes],
  [/becomes leader of term (\d+)/, (node, [term]) => node.up && node.role === LEADER && node.term === term],
  [
    /recognizes N-(\d+) as leader of term (\d+)/,
    (node, [leader, term]) => node.leader === leader && node.term === term,
  ],
  [/^N-(\d+) (?:sees that .* and )?steps down/, (_node, [id], { nodes }) => nodes[id].role !== LEADER],
  [/^N-(\d+) commits entry (\d+)/, (_node, [id, index], { nodes }) => nodes[id].commitIndex >= index],
  [/(?:stores|appends) (?:“[^”]*” as )?entry (\d+)/, (node, [index]) => node.log.lastIndex >= index],
  [
    /entry (\d+)(?: and replicates it\. It needs|\. That makes .* short of)/,
    (node, [index]) => node.commitIndex < index,
  ],
  [/entry (\d+), but .* cannot commit it yet/, (node, [index]) => node.commitIndex < index],
  [/is missing the preceding entry, (\d+)/, (node, [index]) => node.log.lastIndex < index],
  [/does not know of a leader/, node => !node.leader],
  [/held until the write is durable/, node => node.unflushedWrites > 0],
  [/^N-\d+ crashes/, node => !node.up],
  [
    /and restarts as a follower in term (\d+)/,
    (node, [term]) => node.up && node.role === FOLLOWER && node.term === term,
  ],
  [/^N-\d+ is paused/, node => node.paused],
  [
    /^N-\d+ is isolated,/,
    ({ id }, _numbers, state) =>
      state.nodes.every(other => [0, id].includes(other.id) || linkStatus(state, id, other.id)),
  ],
  [/^The link from N-(\d+) to N-(\d+) is cut/, (_node, [from, to], state) => linkStatus(state, from, to)],
  [
    / is delayed until it is released/,
    (_node, _numbers, state, event) =>
      listPendingMessages(state).some(({ message, hold }) => message.id === event.messageId && hold === HELD),
  ],
]

testWithClock('a caption on screen is never false, whether the run plays or is paused', async t => {
  const reached = new Set()
  const contradictions = new Map()
  let count = 0
  /** @param {Journal} journal @param {Frame} frame */
  const check = (journal, { cursor, seq, text }) => {
    const [state, event] = [journal.at(cursor), journal.event(seq)]
    count++
    if (event.kind === 'section') return
    for (const [pattern, holds] of PICTURE_CLAIMS) {
      const numbers = pattern.exec(text)?.slice(1).map(Number)
      if (!numbers) continue
      reached.add(pattern)
      if (!holds(state.nodes[event.node ?? 0], numbers, state, event))
        contradictions.set(event, `at event ${cursor}, the caption of event ${seq}: ${text}`)
    }
  }
  for (const journal of FAILOVERS) for (const frame of play(journal, 1)) check(journal, frame)
  t.diagnostic(`false captions in the failovers: ${contradictions.size}`)
  // Events follow each other every 100 ms here, so most captions are still on screen when the state changes.
  for (const journal of await randomJournals('-runs', '40')) {
    const views = [true, false].map(playing => ({ playing, throttle: new CaptionThrottle(() => {}) }))
    for (let cursor = journal.initialNodeCount; cursor <= journal.length; cursor++, realTime += 100) {
      for (const { playing, throttle } of views) {
        const caption = throttle.captionToShow(journal, cursor, playing)
        if (caption) check(journal, { cursor, ...caption })
      }
    }
  }
  t.diagnostic(`false captions in all ${count} frames: ${contradictions.size}`)
  assert.deepEqual([...contradictions.values()].slice(0, 10), [])
  if (IS_SAMPLE) return
  assert.deepEqual(
    PICTURE_CLAIMS.map(([pattern]) => pattern).filter(pattern => !reached.has(pattern)),
    [],
  )
})

testWithClock('the late arrival of a delayed message is captioned', async () => {
  const newTerm = '{timeout: N-2}, {wait: 300}'
  const write = '{request: {node: N-1, command: set x 1}}, {deliver: {to: N-1, type: ClientRequest}}'
  // The events of the next command compete for the caption.
  const release = '{release: {all: true}}, {wait: 10}, {request: {node: leader, command: set y 1}}'
  const lateArrivals = [
    `${write}, {delay: {type: AppendEntries, to: N-3, all: true}}, ${newTerm}, ${release}`,
    `{heartbeat: N-1}, {delay: {type: AppendEntries, to: N-3, all: true}}, ${newTerm}, ${release}`,
    `{timeout: N-3}, {delay: {type: RequestVote, to: N-1}}, {wait: 100}, ${newTerm}, ${release}`,
    `${write}, {deliver: {to: N-3}}, {delay: {from: N-3}}, ${newTerm}, ${release}`,
    `${write}, {delay: {type: AppendEntries, to: N-3, all: true, ms: 400}}, ${newTerm}`,
  ]
  for (const steps of lateArrivals) {
    const { journal } = await playScenario(
      `title: A delay\nsteps: [{timeout: N-1}, drain, {timers: running}, ${steps}, {wait: 300}]`,
    )
    const { messageId = 0 } = journal.events().findLast(({ kind }) => kind === 'delay') ?? assert.fail(steps)
    const { endedSeq } = journal.message(messageId)
    const isShown = play(journal, 1).some(({ seq }) => seq === endedSeq)
    assert.ok(isShown, steps)
  }
})
