// Tests that the diagram is true, steady and readable in every library scenario and in random runs.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { layoutDiagram } from '../../static/js/diagram/layout.js'
import { describeMark, labelMessage } from '../../static/js/diagram/marks.js'
import { isReply } from '../../static/js/model/text/format.js'
import { pickShape } from '../../static/js/diagram/picking.js'
import { planPendingTargets } from '../../static/js/diagram/pending-targets.js'
import { EventIndex } from '../../static/js/diagram/event-index.js'
import { FoldState } from '../../static/js/diagram/fold-state.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { listPendingMessages } from '../../static/js/model/messages/pending.js'
import { changedValue } from '../../static/js/model/journal/state.js'
import { nodeName } from '../../static/js/model/text/names.js'
import { CANDIDATE, FOLLOWER } from '../../static/js/model/journal/types.js'
import { assertLifelinesMatchState, assertReadable, layoutModel, listTexts } from './diagrams.js'
import { playScenario, randomRuns } from './journals.js'
import { IS_SAMPLE, assertCoverage } from './sample.js'

/** @import { Arrow, Box, Scene } from '../../static/js/diagram/scene.js' */

/** The width of the diagram in the playground on a laptop, and on a phone. */
const [LAPTOP, PHONE] = [836, 393]
const RANDOM_RUNS = 100

// The first runs are the library's scenarios.
const runs = [
  ...(await randomRuns('-runs', String(RANDOM_RUNS), '-actions', '90')),
  ...(await randomRuns('-foreign', '-runs', '6', '-actions', '90')),
].map(({ journal, clients }, i) => ({
  name: `run ${i + 1}`,
  journal,
  model: { journal, cursor: journal.length, config: { clients: { count: clients } } },
}))
assertCoverage(runs.length > RANDOM_RUNS + 100)

for (const width of [PHONE, 600, LAPTOP, 1920])
  test(`nothing overlaps or is clipped at width ${width}`, () => {
    for (const [i, { name, journal, model }] of runs.entries()) {
      const findings = {
        violations: [{ invariant: 'Log Matching', event: Math.ceil(journal.length / 3) }],
        warnings: [{ lemma: 'One Vote Per Term', event: Math.ceil(journal.length / 4) }],
      }
      assertReadable(layoutModel(model, width), name)
      const variant = { cursor: Math.ceil(journal.length / 2), isAlone: i % 2 === 0, namesMessages: i % 3 === 0 }
      assertReadable(layoutModel({ ...model, ...findings, ...variant }, width), `${name}, ${JSON.stringify(variant)}`)
    }
  })

/** The widest gap after a mark across which a label still reads as its continuation, in pixels. */
const MAX_CONTINUATION_GAP = 24
/** The largest fraction of the send labels that may be left out because their row is full. */
const MAX_OMITTED_FRACTION = 0.02

/** @param {{avoidsArrow?: boolean, message?: number}} label */
const isSendLabel = ({ avoidsArrow, message }) => Boolean(avoidsArrow) && message === undefined

/**
 * Reports whether a label starts directly after its event's mark, or nearer to the sender's lifeline than to any other.
 * @param {Scene['labels'][number]} label @param {number} sender @param {import('./diagrams.js').Layout} layout
 */
function startsBeside(label, sender, { scene, metrics }) {
  const start = label.x - label.width / 2
  const mark = scene.marks.find(({ seq }) => seq === label.seq) ?? assert.fail()
  const gap = start - (mark.x + mark.width / 2)
  const crossesLifeline = scene.lifelines.some(({ node }) => start - gap < metrics.x(node) && metrics.x(node) <= start)
  if (gap >= 0 && gap <= MAX_CONTINUATION_GAP && !crossesLifeline) return true
  const distanceTo = (/** @type {number} */ id) => Math.abs(metrics.x(id) - start)
  return scene.lifelines.every(({ node }) => distanceTo(node) >= distanceTo(sender))
}

for (const width of [PHONE, LAPTOP])
  test(`a send label starts beside its sender or names it at width ${width}`, t => {
    const misplaced = []
    let [wanted, drawn, named] = [0, 0, 0]
    for (const [i, { name, journal, model }] of runs.entries()) {
      const layout = layoutModel({ ...model, isAlone: i % 2 === 0 }, width)
      for (const { seq } of layout.scene.stamps) {
        wanted += describeMark(journal.event(seq), layout.view.heights, () => true).labels.filter(isSendLabel).length
      }
      for (const label of layout.scene.labels.filter(isSendLabel)) {
        const { kind, messageId = 0, newMessages = [] } = journal.event(label.seq)
        const { from } = kind === 'send' ? journal.message(messageId).message : newMessages[0]
        const [, signature] = /^(\S+) sends\b/.exec(label.text) ?? []
        const isOwned = signature ? signature === nodeName(from) : startsBeside(label, from, layout)
        if (!isOwned) misplaced.push(`${name}, event ${label.seq}: ${label.text}`)
        drawn++
        if (signature) named++
      }
    }
    t.diagnostic(
      `${drawn} of ${wanted} labels are drawn, ${named} name their sender, ${misplaced.length} are misplaced`,
    )
    const replay = `${IS_SAMPLE ? '' : 'RAFTPLAY_ALL_TESTS=1 '}npm run test:files -- tests/js/diagram.layout.test.js`
    assert.deepEqual(misplaced.slice(0, 10), [], `${misplaced.slice(0, 10).join('\n')}\nReplay with: ${replay}`)
    assert.ok(wanted - drawn <= MAX_OMITTED_FRACTION * wanted, `too many labels are left out. Replay with: ${replay}`)
    assertCoverage(named > 0)
  })

/**
 * Returns the event in which a message, or the original of a duplicate, left its sender. A node that sends at once does
 * so as part of the event that created the message. So does one that sends a reply in the next event, and requests
 * that leave an outbox directly after each other leave together.
 * @param {Journal} journal @param {number} id @returns {number}
 */
function findSendingEvent(journal, id) {
  const { message, sentSeq, createdSeq } = journal.message(id)
  if (message.duplicateOf && sentSeq === createdSeq) return findSendingEvent(journal, message.duplicateOf)
  const { time, action, move: step } = journal.event(createdSeq)
  const since = journal.events(createdSeq, sentSeq)
  const senderOnlySends = since.every(
    event => event.node !== message.from || ['send', 'lose', 'hold-at-link'].includes(event.kind),
  )
  const isAtOnce =
    senderOnlySends && since.every(event => event.time === time && event.action === action && event.move === step)
  if (isAtOnce) return createdSeq
  if (isReply(message)) return sentSeq === createdSeq + 1 && journal.event(sentSeq).time === time ? createdSeq : sentSeq
  /** @param {import('../../static/js/model/journal/types.js').Event} e */
  const concernsSibling = ({ kind, messageId = 0, time }) => {
    if (!['send', 'lose', 'hold-at-link'].includes(kind) || time !== journal.event(sentSeq).time) return false
    const other = journal.message(messageId)
    const [name, otherName] = [message, other.message].map(sibling => JSON.stringify(labelMessage(sibling, {})))
    return other.createdSeq === createdSeq && name === otherName
  }
  const together = since.slice(since.findLastIndex(event => !concernsSibling(event)) + 1)
  return together.find(event => event.kind === 'send')?.seq ?? sentSeq
}

test('each arrow starts on its sender’s lifeline at the event that sent it, and never at a node that is down', () => {
  let outlivingSender = 0
  for (const { name, journal, model } of runs) {
    const { metrics, scene, view } = layoutModel(model, LAPTOP)
    for (const { id, points } of scene.arrows) {
      const { message, endedSeq } = journal.message(id)
      const [{ x, y }] = points
      const sent = findSendingEvent(journal, id)
      const where = `${name}, message ${id}`
      assert.equal(x, metrics.x(message.from), where)
      const sentY = view.heights.yOf(sent)
      const mark = scene.marks.find(box => box.y === sentY && Math.abs(box.x - x) <= box.width / 2)
      assert.ok(sentY <= y && y <= sentY + (mark?.height ?? 0) / 2, `${where} starts at ${y}, but was sent at ${sentY}`)
      const lifeline = scene.lifelines.find(({ node, from, to }) => node === message.from && from <= y && y <= to)
      assert.notEqual(lifeline?.role ?? 'down', 'down', where)
      assert.ok(
        points.every((point, i) => i === 0 || point.y >= points[i - 1].y),
        `${where} runs upward`,
      )
      const later = journal.events(sent, endedSeq || journal.length)
      if (later.some(event => event.node === message.from && changedValue(event, 'up') === 0)) outlivingSender++
    }
  }
  assertCoverage(outlivingSender > 50, `only ${outlivingSender} messages outlived their senders`)
})

/** Reports whether an arrow runs behind a box, away from the box's edge. @param {Arrow} arrow @param {Box} box */
function runsBehind({ points }, { x, y, width, height }) {
  return points.slice(1).some((b, i) => {
    const a = points[i]
    if (b.y < y - height / 2 || a.y > y + height / 2) return false
    const samples = Array.from({ length: 200 }, (_, k) => ({
      x: a.x + ((b.x - a.x) * k) / 200,
      y: a.y + ((b.y - a.y) * k) / 200,
    }))
    return samples.some(point => Math.abs(point.x - x) < width / 2 - 2 && Math.abs(point.y - y) < height / 2 - 1)
  })
}

/** Lists the arrows that run behind the tag of a node that neither sends nor receives them. @param {Journal} journal @param {Scene} scene */
const listRelayed = (journal, { arrows, marks }) =>
  arrows.filter(arrow => {
    const { from, to } = journal.message(arrow.id).message
    return marks.some(mark => {
      if (mark.shape !== 'pill' || mark.y + mark.height < arrow.points[0].y) return false
      const { node = 0, kind } = journal.event(mark.seq ?? 0)
      const isThirdNode = kind !== 'network' && node !== from && node !== to
      return isThirdNode && runsBehind(arrow, mark)
    })
  })

test('arrows pass the tags of other nodes instead of running behind them', async t => {
  for (let seed = 1; seed <= 10; seed++) {
    const { journal } = await playScenario(
      `title: A first visit\nnodes: 5\nseed: ${seed}\ntimers: {mode: running}\nsteps: [{wait: 500}]`,
    )
    const { scene } = layoutModel({ journal, cursor: journal.length }, LAPTOP)
    assert.deepEqual(listRelayed(journal, scene), [], `seed ${seed}`)
  }
  // An arrow that is very long, or that has no way around, stays straight.
  for (const [width, limit] of [
    [LAPTOP, 0.01],
    [PHONE, 0.03],
  ]) {
    const scenes = runs.map(({ journal, model }) => ({ journal, scene: layoutModel(model, width).scene }))
    const share =
      scenes.flatMap(({ journal, scene }) => listRelayed(journal, scene)).length /
      scenes.flatMap(({ scene }) => scene.arrows).length
    t.diagnostic(`${(100 * share).toFixed(1)}% at width ${width}`)
    assert.ok(share < limit, `${share} at width ${width}`)
  }
})

test('the cross of a lost message does not lie on an arrow that was delivered', t => {
  let [crosses, covered] = [0, 0]
  for (const { model } of runs) {
    const { arrows, marks } = layoutModel(model, LAPTOP).scene
    const delivered = arrows.filter(({ status }) => status === 'received')
    for (const cross of marks.filter(({ shape }) => shape === 'cross')) {
      crosses++
      if (delivered.some(arrow => runsBehind(arrow, cross))) covered++
    }
  }
  t.diagnostic(`${covered} of ${crosses}`)
  assert.ok(covered < 0.04 * crosses, `${covered} of ${crosses}`)
})

test('an arrow stays between its two nodes', () => {
  for (const width of [PHONE, LAPTOP, 1200])
    for (const { name, journal, model } of runs) {
      const { scene, metrics } = layoutModel(model, width)
      for (const { id, points } of scene.arrows.filter(({ status }) => status === 'received')) {
        const { from, to } = journal.message(id).message
        const ends = [metrics.x(from), metrics.x(to), points[0].x, points[points.length - 1].x]
        const isBetween = points.every(({ x }) => x >= Math.min(...ends) && x <= Math.max(...ends))
        assert.ok(isBetween, `${name}, message ${id} at width ${width}`)
      }
    }
})

test('arrows leave visibly before the crash of their sender', async () => {
  for (const width of [PHONE, LAPTOP])
    for (const node of ['N-1', 'N-3', 'N-5'])
      for (const rest of ['', ', drain']) {
        const steps = `{timeout: ${node}}, {crash: ${node}}${rest}`
        const { journal } = await playScenario(`title: A crash\nnodes: 5\nsteps: [${steps}]`)
        const { scene } = layoutModel({ journal, cursor: journal.length }, width)
        const crash = scene.marks.find(({ text }) => text === 'Crashes') ?? assert.fail()
        const requests = scene.arrows.filter(({ stroke }) => stroke === 'sent')
        assert.equal(requests.length, 4)
        for (const arrow of requests) {
          assert.ok(arrow.points[0].y < crash.y - crash.height / 2 - 10, steps)
          assert.ok(!runsBehind(arrow, crash), `${steps} at width ${width}`)
        }
      }
})

test('a silence ends in a node’s own timeout, and a follower receives no leader’s request during it', () => {
  let count = 0
  for (const { name, journal, model } of runs) {
    const { scene } = layoutModel(model, LAPTOP)
    const labels = scene.labels.filter(({ text }) => /^(No heartbeat|Not elected)/.test(text))
    assert.equal(scene.silences.length, labels.length, name)
    for (const { seq, text } of labels) {
      const { kind, node = 0, time = 0 } = journal.event(seq)
      const { role, electionDue } = journal.at(seq - 1).nodes[node]
      assert.ok(kind === 'timeout' && electionDue <= time, `${name}, event ${seq}`)
      assert.equal(role, text.startsWith('No heartbeat') ? FOLLOWER : CANDIDATE, `${name}, event ${seq}`)
      const start = time - Number(text.replace(/\D/g, ''))
      if (role === CANDIDATE) {
        const first = journal.events(0, seq).find(event => (event.time ?? 0) > start) ?? assert.fail()
        assert.equal(journal.at(first.seq - 1).nodes[node].role, CANDIDATE, `${name}, event ${seq}`)
        continue
      }
      const received = journal
        .events(0, seq)
        .filter(event => event.kind === 'handle' && event.node === node && (event.time ?? 0) > start)
      assert.ok(
        !received.some(({ messageId = 0 }) =>
          /^(AppendEntries|InstallSnapshot)$/.test(journal.message(messageId).message.type),
        ),
        `${name}, event ${seq}`,
      )
      count++
    }
  }
  assertCoverage(count > 20, `only ${count} silences`)
})

test('lifelines show the actual roles', () => {
  for (const { journal, model } of runs) assertLifelinesMatchState(journal, layoutModel(model, LAPTOP))
})

/** Describes the positions of the shapes in the history. @param {Scene} scene @returns {string[]} */
const listPositions = scene => [
  ...[...scene.marks, ...scene.labels].map(({ seq, x, y, width, text }) => JSON.stringify([seq, x, y, width, text])),
  ...scene.arrows.filter(({ status }) => status !== 'pending').map(({ id, points }) => JSON.stringify([id, points])),
  ...scene.sections.map(({ seq, y }) => JSON.stringify([seq, y])),
]

/** Reports whether the event after `seq` belongs to the same step. @param {Journal} journal @param {number} seq */
function continuesStep(journal, seq) {
  const [event, next] = [journal.event(seq), journal.event(seq + 1)]
  return seq < journal.length && next.action === event.action && next.move === event.move
}

test('a shape that has been drawn never moves or disappears as the run grows', () => {
  for (const { name, journal: whole, model } of runs) {
    const { metrics, scene: last } = layoutModel(model, LAPTOP)
    const finalPositions = new Set(listPositions(last))
    const journal = new Journal(whole.initialNodeCount)
    const foldState = new FoldState(new EventIndex(journal))
    for (let cursor = 1; cursor <= whole.length; cursor += 1 + (cursor >> 3)) {
      // The simulator reports a message together with the event that sends it at once.
      while (continuesStep(whole, cursor)) cursor++
      journal.append(whole.events(journal.length, cursor))
      const heights = foldState.update({ cursor }, metrics)
      const pending = planPendingTargets(foldState.index, cursor, metrics, {})
      const positions = listPositions(layoutDiagram({ heights, cursor, metrics, pending, top: 0, bottom: 1e7 }))
      const moved = positions.filter(position => !finalPositions.has(position))
      assert.deepEqual(moved, [], `${name}, event ${cursor}`)
    }
  }
})

/** Reports whether the pointer picks a message at its mark or anywhere along its arrow. @param {Scene} scene @param {Arrow} arrow */
function canPick(scene, { id, points }) {
  /** @param {import('../../static/js/diagram/scene.js').Point} point */
  const picksMessage = point => pickShape(scene, point, 1)?.message === id
  const fractions = Array.from({ length: 41 }, (_, i) => 1 - i / 40)
  return points.slice(1).some((b, i) => {
    const a = points[i]
    return fractions.some(f => picksMessage({ x: a.x + f * (b.x - a.x), y: a.y + f * (b.y - a.y) }))
  })
}

test('once its fold is expanded, every message can be selected by pointer and by keyboard', () => {
  for (const { name, journal, model, width } of runs.flatMap(run =>
    [PHONE, LAPTOP].map(width => ({ ...run, width })),
  )) {
    const { metrics, view } = layoutModel({ ...model, unfoldsRepeats: true }, width)
    const scene = layoutDiagram({
      ...view,
      pending: planPendingTargets(view.heights.index, view.cursor, metrics, { limit: Infinity, showsSummarized: true }),
    })
    const handleIds = scene.handles.map(handle => handle.message.message.id)
    const pendingIds = listPendingMessages(journal.at(view.cursor)).map(pending => pending.message.id)
    assert.deepEqual(handleIds.toSorted(), pendingIds.toSorted(), name)
    const reachedByKeyboard = new Set(handleIds)
    for (let seq = view.heights.findDrawnNeighbor(0, 1); seq; seq = view.heights.findDrawnNeighbor(seq, 1))
      reachedByKeyboard.add(journal.event(seq).messageId ?? 0)
    for (let id = 1; journal.message(id); id++) {
      assert.ok(reachedByKeyboard.has(id), `${name}: the keyboard cannot reach message ${id}`)
      if (handleIds.includes(id)) continue
      const mark = scene.marks.find(({ message }) => message === id)
      const arrow = scene.arrows.find(arrow => arrow.id === id)
      const isPickable = mark ? pickShape(scene, mark, 1)?.message === id : arrow && canPick(scene, arrow)
      assert.ok(isPickable, `${name}: the pointer cannot reach message ${id}`)
    }
  }
})

test('laying out a range gives the same shapes as laying out the whole run', () => {
  const [top, bottom] = [300, 700]
  /** @param {Scene} scene */
  const listVisible = scene => ({
    boxes: [...scene.marks, ...scene.labels].filter(({ y }) => top <= y && y <= bottom),
    arrows: scene.arrows
      .filter(({ points, status }) => status !== 'pending' && points[0].y < bottom && points[points.length - 1].y > top)
      .sort((a, b) => a.id - b.id),
  })
  for (const { name, model } of runs) {
    const { scene, view } = layoutModel(model, LAPTOP)
    assert.deepEqual(listVisible(layoutDiagram({ ...view, top, bottom })), listVisible(scene), name)
  }
})

test('a five-node election and one command fit in the history that a laptop shows', async t => {
  const HISTORY_HEIGHT = 372
  const { journal } = await playScenario(`
title: An election and a command
nodes: 5
seed: 3
timers: {mode: running}
steps: [{timeout: N-3}, {wait: 45}, {request: {node: N-3, command: set x 1}}, {wait: 45}]`)
  const { scene } = layoutModel({ journal, cursor: journal.length }, LAPTOP)
  const { nowY } = scene
  assert.ok(listTexts(scene).includes('x = 1'))
  t.diagnostic(`${nowY} pixels`)
  assert.ok(nowY <= HISTORY_HEIGHT, `${nowY} pixels`)
})

test('a pending reply uses a shorter name before it gives up its name', async () => {
  const { journal } = await playScenario('title: A vote\nsteps: [{timeout: N-1}, {deliver: {to: N-2}}]')
  const texts = new Set()
  for (let width = 1400; width >= 600; width -= 20) {
    const { handles } = layoutModel({ journal, cursor: journal.length }, width).scene
    texts.add(handles.find(({ message }) => message.message.type === 'RequestVoteReply')?.text)
  }
  assert.deepEqual([...texts], ['N-2: Vote granted', 'N-2: Granted', 'N-2'])
})
