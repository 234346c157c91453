// Tests the marks, labels and arrows that the diagram draws for each kind of event.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { drawScene } from '../../static/js/diagram/draw-scene.js'
import { createShape } from '../../static/js/diagram/elements.js'
import { layoutModel, listTexts } from './diagrams.js'
import { playScenario } from './journals.js'

/** @import { DiagramModel } from '../../static/js/diagram/diagram.js' */

const ELECT = ['timeout: N-1', 'drain']
const COMMAND = 'request: {node: N-1, command: set x 1}'

/**
 * Plays steps in a cluster of three nodes, and lays out the result.
 * @param {string[]} steps
 * @param {Partial<DiagramModel> & {keys?: string, width?: number, namesMessages?: boolean}} [options]  `keys` are added to the scenario.
 */
async function draw(steps, { keys = '', width = 1000, ...model } = {}) {
  const { journal } = await playScenario(
    `title: Marks\n${keys}\nsteps:\n${steps.map(step => `  - ${step}\n`).join('')}`,
  )
  const layout = layoutModel({ journal, cursor: journal.length, ...model }, width)
  return { ...layout, journal, texts: listTexts(layout.scene) }
}

test('a broadcast has one label, and only its first receiver spells out the outcome', async () => {
  const { texts, scene } = await draw([...ELECT, COMMAND, 'drain'])
  assert.deepEqual(texts, [
    ...['Candidate, term 1', 'RequestVote', 'Votes for N-1'],
    ...['Leader, term 1', 'Sends AppendEntries #1', 'Stores #1 (no-op)', '#1', 'Commits #1'],
    ...['set x 1', '#2', 'AppendEntries #2', 'Stores #2 (set x 1)', '#2', 'Commits #2', 'x = 1'],
  ])
  assert.equal(scene.marks.filter(({ tag }) => tag?.style === 'vote').length, 2)
})

test('a leader that brings a follower up to date does not name each request again', async () => {
  const missed = [COMMAND, 'drain', COMMAND, 'drain']
  const { texts } = await draw([...ELECT, 'crash: N-3', ...missed, 'restart: N-3', 'timeout: N-2', 'drain'])
  assert.ok(texts.some(text => text.startsWith('nextIndex')))
  assert.deepEqual(
    texts.filter(text => text.startsWith('Sends')),
    ['Sends AppendEntries #1', 'Sends AppendEntries #4'],
  )
})

test('the silence before an election is marked from the last heartbeat, unless the user fires the timer', async () => {
  const keys = 'timers: {mode: running}'
  const { journal, scene, texts, view } = await draw(['timeout: N-1', 'wait: 120', 'crash: N-1', 'wait: 300'], { keys })
  const timeout = journal.events().find(event => event.kind === 'timeout' && event.node !== 1) ?? assert.fail()
  const heard =
    journal.events(0, timeout.seq).findLast(event => event.kind === 'handle' && event.node === timeout.node) ??
    assert.fail()
  assert.equal(
    texts.find(text => text.startsWith('No heartbeat')),
    `No heartbeat for ${(timeout.time ?? 0) - (heard.time ?? 0)} ms`,
  )
  assert.equal(scene.silences[0].from, view.heights.yOf(heard.seq))
  assert.deepEqual((await draw(['wait: 100', 'timeout: N-1'], { keys })).scene.silences, [])
})

test('a rejected heartbeat from a stale leader does not shorten the silence before an election', async () => {
  const deposed = ['timeout: N-1', 'wait: 60', 'isolate: N-1', 'timeout: N-2', 'wait: 60', 'crash: N-2', 'wait: 60']
  const { journal, texts } = await draw([...deposed, 'heal', 'heartbeat: N-1', 'wait: 300'], {
    keys: 'timers: {mode: running}',
  })
  const timeout = journal.events().find(event => event.kind === 'timeout' && event.node === 3) ?? assert.fail()
  const handled = journal.events(0, timeout.seq).filter(event => event.kind === 'handle' && event.node === 3)
  const senderOf = (/** @type {(typeof handled)[number]} */ event) => journal.message(event.messageId ?? 0).message.from
  assert.equal(senderOf(handled[handled.length - 1]), 1)
  const heard = handled.findLast(event => senderOf(event) === 2) ?? assert.fail()
  assert.ok(texts.includes(`No heartbeat for ${(timeout.time ?? 0) - (heard.time ?? 0)} ms`), texts.join(', '))
})

test('no silence is marked if a vote or a restart has set the timer since the last heartbeat', async () => {
  const start = ['timeout: N-1', 'wait: 100', 'crash: N-1', 'wait: 50']
  for (const steps of [
    ['timeout: N-2', 'deliver: {from: N-2, to: N-3}'],
    ['crash: N-3', 'restart: N-3'],
  ]) {
    const { texts } = await draw([...start, ...steps, 'crash: N-2', 'wait: 300'], { keys: 'timers: {mode: running}' })
    assert.doesNotMatch(texts.join(), /No heartbeat/)
  }
})

test('a candidate’s next election says how long the failed one lasted', async () => {
  const { journal, texts } = await draw(['timeout: [N-1, N-2, N-3]', 'wait: 380'], { keys: 'timers: {mode: running}' })
  const retry = journal.events().find(event => event.kind === 'timeout' && event.time) ?? assert.fail()
  assert.ok(texts.includes(`Not elected after ${retry.time} ms`), texts.join(', '))
})

test('a replaced entry is named by its content, because its replacement has the same index', async () => {
  const replace = ['drop: {all: true}', 'timeout: N-2', 'drain']
  const long = 'request: {node: N-1, command: set temperature 1234567890}'
  const cases = {
    'Replaces #2: set x 1 → no-op': [...ELECT, COMMAND],
    'Replaces #2: set temperature… → no-op': [...ELECT, long],
    'Replaces #2–3: set x 1 and 1 more → no-op': [...ELECT, COMMAND, COMMAND],
    'Replaces #1: no-op t1 → no-op t2': ['timeout: N-1', 'deliver: {to: N-2}', 'deliver: {from: N-2}'],
  }
  for (const [expected, steps] of Object.entries(cases)) {
    const { texts } = await draw([...steps, ...replace])
    assert.ok(
      texts.some(text => text.startsWith(expected)),
      texts.join(),
    )
  }
})

test('a leader that steps down and replaces an entry says both at every width', async () => {
  const steps = [...ELECT, COMMAND, 'drop: {all: true}', 'timeout: N-2', 'drop: {to: N-1}', 'drain']
  for (const width of [320, 393, 700, 1400]) {
    const { texts } = await draw(steps, { width, keys: 'nodes: 5' })
    assert.match(texts.find(text => text.includes('Steps down')) ?? '', /Replaces #2/)
  }
})

test('a stored entry is named by its content only if its lane has room', async () => {
  assert.ok((await draw(ELECT)).texts.includes('Stores #1 (no-op)'))
  assert.ok((await draw(ELECT, { width: 420 })).texts.includes('Stores #1'))
})

test('a leader that removes itself commits first, and then steps down', async () => {
  const steps = [...ELECT, 'request: {node: N-1, command: leave N-1}', 'drain']
  assert.match((await draw(steps)).texts.join(), /Commits #3 · Steps down/)
  assert.match((await draw(steps, { width: 393 })).texts.join(), /Steps down/)
})

test('only an arrow that passes a partition is faint within it', async () => {
  const { journal, scene, metrics } = await draw(['isolate: N-2', ...ELECT])
  const arrows = drawScene(createShape, scene, metrics)
    .flatMap(layer => layer.children)
    .filter(shape => typeof shape !== 'string')
    .filter(({ attributes }) => attributes['data-message'])
  assert.equal(arrows.length, 6)
  for (const { attributes, children } of arrows) {
    const { to } = journal.message(Number(attributes['data-message'])).message
    const isFaint = children.some(part => typeof part !== 'string' && Number(part.attributes['stroke-opacity']) < 0.3)
    assert.equal(isFaint, to !== 2)
  }
})

test('the name of a new leader’s requests stays below the reply that elected it', async () => {
  const { scene } = await draw(ELECT, { width: 700 })
  const tag = scene.marks.find(({ text }) => text === 'Leader, term 1') ?? assert.fail()
  const label = scene.labels.find(({ seq }) => seq === tag.seq) ?? assert.fail()
  assert.ok(label.x > tag.x && label.y - label.height / 2 > tag.y)
})

test('a second vote for the same candidate is tagged', async () => {
  const deliver = 'deliver: {from: N-1, to: N-2, type: RequestVote}'
  const { texts } = await draw(['timeout: N-1', deliver, 'timeout: N-1', deliver])
  assert.equal(texts.filter(text => text === 'Votes for N-1').length, 2)
})

test('a delayed heartbeat starts above the crash of its sender, and says how old it is', async () => {
  const link = '{from: N-1, to: N-2}'
  const steps = [...ELECT, 'heartbeat: N-1', `delay: ${link}`, 'crash: N-1', 'wait: 100', `release: ${link}`, 'drain']
  const { scene, texts } = await draw(steps, { keys: 'timers: {mode: running}' })
  const [arrow, ...others] = scene.arrows.filter(({ isDelayed }) => isDelayed)
  const crash = scene.marks.find(({ text }) => text === 'Crashes') ?? assert.fail()
  assert.deepEqual(others, [])
  assert.ok(arrow.points[0].y < crash.y - crash.height / 2 && arrow.points[1].y > crash.y)
  assert.match(texts.join(), /Heartbeat, 1\d\d ms old/)
})

test('a duplicate starts where the original did, and is named', async () => {
  const { scene, texts } = await draw(['timeout: N-1', 'duplicate: {from: N-1, to: N-2}', 'drain'])
  const copy = scene.arrows.find(({ stroke }) => stroke === 'copy') ?? assert.fail()
  assert.deepEqual(copy.points[0], scene.arrows[0].points[0])
  assert.ok(texts.includes('RequestVote, duplicate'))
})

test('a lost message is crossed out in transit, at a partition or at a node that is down', async () => {
  /** @type {[string[], number][]} The steps, and the lane of the cross. */
  const cases = [
    [['timeout: N-1', 'drop: {from: N-1, to: N-3}'], 2.5],
    [['isolate: N-1', 'timeout: N-1', 'drain'], 1.5],
    [['crash: N-3', 'timeout: N-1', 'drain'], 3],
  ]
  for (const [steps, lane] of cases) {
    const { scene, metrics } = await draw(steps)
    const cross = scene.marks.find(({ shape }) => shape === 'cross') ?? assert.fail(steps.join())
    assert.equal(cross.x, metrics.x(lane), steps.join())
    assert.equal(scene.arrows.find(({ id }) => id === cross.message)?.status, 'lost')
  }
})

test('a message that a partition holds waits at its edge until the network heals', async () => {
  const steps = [
    'isolate: {node: N-1, mode: hold}',
    'timeout: N-1',
    'drain',
    'rejoin: {node: N-1, mode: deliver}',
    'drain',
  ]
  const { scene, metrics } = await draw(steps)
  const [, held, released] = scene.arrows[0].points
  assert.deepEqual([held.x, released.x], [metrics.x(1.5), metrics.x(1.5)])
  assert.ok(released.y >= scene.partitions[0].to)
})

test('a rejection has a red arrow, and gives its reason at the last node of a phone', async () => {
  const steps = ['timeout: N-1', 'timeout: N-3', 'deliver: {from: N-1, to: N-3}']
  const { scene, texts, metrics } = await draw(steps, { width: 393, keys: 'nodes: 3' })
  assert.match(texts.at(-1) ?? '', /Rejects: already voted/)
  assert.equal(scene.arrows.filter(({ isRejection }) => isRejection).length, 1)
  assert.equal(scene.marks.at(-1)?.anchorX, metrics.x(3), 'a tag that covers another lifeline points at its own')
})

test('snapshots, reads, disks and membership changes have their own marks', async () => {
  /** @type {[string, string[], RegExp][]} */
  const cases = [
    ['', ['compact: N-1'], /Snapshot up to #1/],
    ['rules: {readIndex: true}', ['request: {node: N-1, command: get x}'], /Read awaits a quorum/],
    ['disk: {mode: buffered}', [COMMAND, 'drain'], /Flushes/],
    ['', ['request: {node: N-1, command: leave N-3}', 'drain'], /Members: N-1, N-2/],
    ['implementation: etcd', ['crash: N-2'], /Leader, term/],
  ]
  for (const [keys, steps, pattern] of cases)
    assert.match((await draw([...ELECT, ...steps], { keys })).texts.join(), pattern)
})

test('no other label hides a change of role at any width', async () => {
  const shortLog = [...ELECT, COMMAND, 'drop: {to: N-3}', 'drain', 'timeout: N-3', 'drain']
  for (const [steps, pattern] of /** @type {[string[], RegExp][]} */ ([
    [shortLog, /Steps down[^|]* · Rejects/],
    [['timeout: N-1', 'timeout: N-2', 'drain'], /Follower/],
  ])) {
    const { journal } = await draw(steps, { keys: 'nodes: 5' })
    for (const width of [393, 700, 1000])
      assert.match(listTexts(layoutModel({ journal, cursor: journal.length }, width).scene).join('|'), pattern)
  }
})

test('a leader that advances nextIndex before the reply names the entry that it retries', async () => {
  const missed = ['crash: N-3', COMMAND, 'drain', COMMAND, 'drain', 'restart: N-3', 'heartbeat: N-1', 'drain']
  const { texts } = await draw([...ELECT, ...missed], { keys: 'profile: raftengine' })
  assert.match(texts.join(), /Retries from #2/)
})

test('an image can name every message', async () => {
  const { scene } = await draw([...ELECT, COMMAND, 'drain'], { namesMessages: true })
  for (const { id } of scene.arrows) assert.ok(scene.labels.some(({ message }) => message === id))
})

test('a deviation from Raft is marked beside the event', async () => {
  const steps = ['timeout: N-1', 'timeout: N-3', 'deliver: {from: N-1, to: N-2}', 'deliver: {from: N-3, to: N-2}']
  const { scene } = await draw(steps, { keys: 'rules: {votesOncePerTerm: false}' })
  const [mark, ...others] = scene.marks.filter(({ shape }) => shape === 'deviation')
  assert.deepEqual(others, [])
  assert.match(mark.description ?? '', /^votesOncePerTerm is off: Raft would have rejected the request/)
})

test('a mark lists every violation of its step, and is highlighted if it explains an outcome', async () => {
  const violations = [
    { invariant: 'Leader Completeness', event: 4 },
    { invariant: 'Log Matching', event: 5 },
  ]
  const { scene, texts } = await draw(ELECT, { violations, explanation: new Set([4]) })
  assert.ok(texts.includes('Violates Leader Completeness and Log Matching'))
  const flagged = scene.marks.filter(mark => mark.hasViolation || mark.highlighted)
  assert.deepEqual(
    flagged.map(mark => [mark.seq, mark.hasViolation, mark.highlighted]),
    [[4, true, true]],
  )
})

test('pausing a node splits its lifeline into segments', async () => {
  const { scene } = await draw(['pause: N-2', 'resume: N-2'])
  assert.deepEqual(
    scene.lifelines.filter(({ node }) => node === 2).map(({ isPaused }) => isPaused),
    [false, true, false],
  )
})

test('each client has a lane to the left of the nodes', async () => {
  const { scene, metrics } = await draw(['request: {node: N-1, client: C-2, command: get x}'], {
    keys: 'clients: {count: 2}',
  })
  assert.ok(
    metrics.x(metrics.clients[0]) < metrics.x(metrics.clients[1]) && metrics.x(metrics.clients[1]) < metrics.x(1),
  )
  assert.equal(scene.marks[0].x, metrics.x(metrics.clients[1]))
})

test('a node that stores an entry and applies it shows its new value', async () => {
  const steps = [...ELECT, 'crash: N-3', COMMAND, 'drain', 'restart: N-3', 'heartbeat: N-1', 'drain']
  const { texts } = await draw(steps, { isAlone: true })
  assert.match(texts.join(), /Stores #2 \(set x 1\) · x = 1/)
  assert.match((await draw(steps, { isAlone: true, width: 600 })).texts.join(), /Stores #2 · x = 1/)
})

test('a tag that the edge of a phone pushes toward another lifeline names its node', async () => {
  const steps = ['timeout: N-1', 'timeout: N-5', 'deliver: {from: N-1, to: N-5}']
  const { texts } = await draw(steps, { width: 393, keys: 'nodes: 5' })
  assert.match(texts.at(-1) ?? '', /^N-5 · Rejects: already voted/)
})

/** @param {number} from @param {number} to */
const cut = (from, to) => `cut: {from: N-${from}, to: N-${to}}`

test('a cut link is named at each arrow that it stops, unless a band shows a true partition', async () => {
  const cases = [
    { faults: [cut(1, 3), cut(3, 1)], links: ['N-1 → N-3'], bands: [] },
    { faults: [cut(1, 2), cut(1, 3)], links: ['N-1 → N-2', 'N-1 → N-3'], bands: [] },
    { faults: [cut(2, 1), cut(3, 1)], links: ['N-2 → N-1', 'N-3 → N-1'], bands: [] },
    { faults: [cut(1, 2), cut(2, 3), cut(3, 1)], links: ['N-1 → N-2', 'N-3 → N-1'], bands: [] },
    { faults: ['isolate: N-3'], links: [], bands: ['3–3'] },
    { faults: [cut(1, 2), 'isolate: N-3'], links: ['N-1 → N-2'], bands: ['1–2', '3–3'] },
    { faults: ['crash: N-3'], links: [], bands: [] },
  ]
  for (const { faults, links, bands } of cases) {
    for (const width of [1000, 360]) {
      const { scene, texts } = await draw([...ELECT, ...faults, COMMAND, 'drain'], { width })
      const drawn = {
        links: texts.flatMap(text => text.match(/^(.*) is cut$/)?.[1] ?? []),
        bands: scene.partitions.map(({ first, last }) => `${first}–${last}`),
      }
      assert.deepEqual(drawn, { links, bands }, faults.join())
    }
  }
})

test('a fold names the cut link whose arrows it hides', async () => {
  for (const width of [1000, 393]) {
    const steps = ['timeout: N-1', 'wait: 100', cut(3, 1), 'wait: 1000']
    const { scene } = await draw(steps, { keys: 'timers: {mode: running}', width })
    assert.match(scene.folds.at(-1)?.text ?? '', /heartbeat rounds.*N-3 → N-1 is cut/)
  }
})

test('a response that does not reach its client is named', async () => {
  const request = 'request: {node: N-1, command: set x 1, hold: both}'
  const commit = [request, 'deliver: {from: client}', 'deliver: {to: N-2}', 'deliver: {from: N-2}']
  for (const width of [1000, 360]) {
    const { texts } = await draw([...ELECT, ...commit, 'drop: {to: client}'], { width })
    assert.ok(texts.includes('Response lost: x = 1'), texts.join())
  }
})

test('the reply to a ReadIndex request is named', async () => {
  const steps = [...ELECT, 'request: {node: N-2, command: get x}', 'drain']
  const { texts } = await draw(steps, { keys: 'rules: {readIndex: true, followerReads: true}' })
  assert.ok(texts.includes('Read at index 1'), texts.join())
})
