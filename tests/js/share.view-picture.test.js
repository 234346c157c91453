// Tests that the image of a view has the view's moment, marks and answer, and both sides of a comparison.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { createClusterDraft } from '../../static/js/app/settings/new-cluster.js'
import { buildConfig } from '../../static/js/app/settings/settings.js'
import { captionAt } from '../../static/js/model/captions/captions.js'
import { PROFILES } from '../../static/js/model/schema/schema-rules.js'
import { buildSummary } from '../../static/js/model/summary/summary.js'
import { listSettingChips } from '../../static/js/share/changed-settings.js'
import { drawRequestedImage } from '../../static/js/share/command-line-picture.js'
import { drawView, expandToWholeRun } from '../../static/js/share/view-picture.js'
import { playScenario } from './journals.js'
import { assertNoOverlaps, parseAndValidate } from './pictures.js'

/** @import { Journal } from '../../static/js/model/journal/journal.js' */

const WRITE = '{timeout: N-1}, drain, {crash: N-3}, {request: {node: N-1, command: set x 1}}, drain'
const { journal: written } = await playScenario(`title: A write\nsteps: [${WRITE}]`)

/** @param {Journal} journal @param {unknown} view @param {any} [request] */
function draw(journal, view, request) {
  const base = { branches: [{ id: 1, config: {} }], page: JSON.stringify(view), style: {} }
  return parse(drawRequestedImage(journal, { ...base, ...request }).svg, view)
}

/** Draws the range "On screen". @param {Journal} journal @param {any} view */
const drawTrace = (journal, view, cursor = journal.length) =>
  parse(drawView({ runs: [{ ...createRun({}), journal }], cursor, view }, {}), view)

/** @param {string} svg @param {unknown} view */
function parse(svg, view) {
  const elements = parseAndValidate(svg)
  assertNoOverlaps(elements, JSON.stringify(view))
  const texts = elements.filter(({ name }) => name === 'text')
  return { elements: texts, texts: texts.map(({ text }) => text), shapes: elements }
}

/** @param {import('../../static/js/net/wire.js').Config} config @returns {any} a run with the events of `written` */
const createRun = config => ({ journal: written, config, violations: [], branch: { info: { id: 1 } } })

test('a profile is one chip, and its deviations are explained unless a lesson conceals them', async () => {
  const { journal, config } = await playScenario('title: Profile\nprofile: raftengine\nsteps: [{campaign: N-1}, drain]')
  const shown = { runs: [{ ...createRun(config), journal }], cursor: journal.length, view: {} }
  const svg = drawView(shown, {})
  assert.deepEqual(svg.match(/>(Profile|Rule off): \w+</g), ['>Profile: raftengine<'])
  assert.doesNotMatch(svg, /Rule off/)
  assert.match(svg, />Deviation at event \d+\. sendsLastEntryTerm is off/)
  assert.doesNotMatch(drawView({ ...shown, concealedRules: { disabled: true, changed: false } }, {}), /Deviation at/)
})

test('the settings of a new cluster or of a profile are not listed as changes', () => {
  /** @param {any} config */
  const listChanges = config =>
    listSettingChips(createRun(config), 0)
      .map(({ text }) => text)
      .filter(text => !text.startsWith('Profile: '))
  for (const { name: profile } of PROFILES) {
    const store = { shownSession: 'id', config: { profile }, view: { implementations: [], limits: {} } }
    assert.deepEqual(listChanges(buildConfig(createClusterDraft(/** @type {any} */ (store)))), [], profile)
    assert.deepEqual(listChanges({ profile }), [], profile)
  }
  assert.deepEqual(listChanges({ maxEntries: 3 }), ['Batch size: 3'])
})

/** @param {string} steps */
const play = async steps => (await playScenario(`title: A run\nsteps: [${steps}]`)).journal
/** @param {number} x */
const write = x => `{request: {node: N-1, command: set x ${x}}}, {wait: 120}`
const STABLE_LEADER = `{timers: running}, {timeout: N-1}, {wait: 60}, ${write(1)}, ${write(2)}`

/** Draws the end of a run, of which the screen shows `pane`. @param {Journal} journal @param {{from: number, to?: number}} pane */
const drawScreen = (journal, pane) =>
  drawView({ runs: [{ ...createRun({}), journal }], cursor: journal.length, view: {}, panes: [pane] }, {})
/** @param {string} svg */
const readStart = svg => Number(/events (\d+) to/.exec(svg)?.[1])

test('the default image is the summary, with the same numbers in its description and the settings at the start', async () => {
  const { journal, config } = await playScenario(`title: A run
network: {latency: 7}
steps: [${STABLE_LEADER}, {network: {latency: 9}}, {crash: N-1}, {wait: 400}]`)
  const { steps, outcome } = buildSummary(journal) ?? assert.fail()
  for (const width of [undefined, 600]) {
    const { texts, shapes } = draw(journal, {}, { branches: [{ id: 1, config }], style: { width } })
    const description = shapes.find(({ name }) => name === 'desc')?.text ?? ''
    for (const [i, { text }] of steps.entries()) {
      assert.ok(texts.join(' ').includes(`${i + 1} ${text}`), text)
      assert.ok(description.includes(`${i + 1}. ${text}`), text)
    }
    assert.ok(texts.join(' ').includes(outcome.join(' ')))
    assert.match(description, /^[\w ]*atency: 7 ms\./)
  }
})

test('an image is the trace if it asks for every message or a section, or if the run is too busy', async () => {
  /** @param {Journal} journal @param {object} [request] */
  const isSummary = (journal, request) => draw(journal, {}, request).texts.some(text => text.startsWith('At the end'))
  assert.ok(isSummary(written))
  for (const request of [{ style: { allHeartbeats: true } }, { style: { nameMessages: true } }, { section: 1 }])
    assert.ok(!isSummary(written, request))
  assert.ok(!isSummary(await play(`${WRITE}, ${Array(20).fill('{restart: N-3}, {crash: N-3}')}`)))
})

test('a summary does not draw a commit again for a new leader that did not know of it', async () => {
  const journal = await play(`${WRITE}, {restart: N-3}, {timeout: N-2}, drain`)
  assert.match(drawTrace(journal, {}).texts.join(), /Commits #2–3/)
  assert.match(draw(journal, {}).texts.join(), /Commits #3/)
})

test('an image of the screen has exactly its events', async () => {
  const long = await play([1, 2, 3, 2, 1, 3, 1, 2, 1, 3].map(id => `{timeout: N-${id}}, drain`).join())
  assert.equal(readStart(drawScreen(long, { from: 150 })), 150)
  assert.match(drawScreen(written, { from: 7, to: 12 }), /events 7 to 12 of (\d+) · logs after event \1</)
})

test('the node headers show the state at the top, and the legend has no terms', async () => {
  const journal = await play(`${STABLE_LEADER}, {pause: N-1}, {wait: 400}`)
  const svg = drawScreen(journal, { from: journal.events().find(({ kind }) => kind === 'pause')?.seq ?? 0 })
  assert.match(svg, /Leader, term 2/)
  assert.deepEqual(svg.match(/>term \d</g), Array(3).fill('>term 1<'))
})

test('the lane of a node that joins later has a name', async () => {
  const journal = await play('{timeout: N-1}, drain, {request: {node: N-1, command: join N-4}}, drain')
  assert.ok(draw(journal, { viewMode: 'diagram' }).texts.includes('N-4'))
})

test('an image has the ring only if it is enlarged or shows a partition or a selected quorum', async () => {
  /** @param {Journal} journal @param {unknown} view */
  const countNames = (journal, view) => drawTrace(journal, view).texts.filter(text => text === 'N-2').length
  assert.equal(countNames(written, { panel: 'cluster' }), 2, 'the header and the log')
  assert.equal(countNames(written, { viewMode: 'cluster' }), 2, 'the ring and the log')
  assert.equal(countNames(written, { panel: 'cluster', selection: { kind: 'node', id: 1 } }), 3)
  assert.equal(countNames(await play(`${WRITE}, {isolate: N-1}`), { panel: 'cluster' }), 3)
})

test('an image has no story strip, and compares logs only for a selected message', () => {
  const { seq: at, messageId: id } = written.events().find(({ kind }) => kind === 'handle') ?? assert.fail()
  /** @param {unknown} view */
  const hasComparison = view => drawTrace(written, view, at).texts.some(text => text.endsWith('from N-1'))
  assert.ok(!hasComparison({}))
  assert.ok(hasComparison({ panel: 'inspector', selection: { kind: 'message', id } }))
  assert.ok(!draw(written, { viewMode: 'cluster' }).texts.includes('So far'))
})

test('an image of the end of a stalled run has the stall notice', () => {
  const branches = [{ id: 1, config: {}, hint: { stall: ['N-3 is down.'], text: 'Restart it, then press Play.' } }]
  const notice = 'N-3 is down. Restart it.'
  assert.ok(draw(written, {}, { branches }).texts.includes(notice))
  assert.ok(!draw(written, {}, { branches, at: 10 }).texts.includes(notice))
})

test('an image has a caption only if it is about one moment', () => {
  /** @param {Partial<import('../../static/js/share/view-picture.js').ShownView>} changes */
  const hasCaption = changes => {
    const shown = { runs: [createRun({})], cursor: written.length, view: {}, hasCaption: true, ...changes }
    return drawView(shown, {}).includes(captionAt(written, shown.cursor)?.text ?? assert.fail())
  }
  assert.ok(!hasCaption({}))
  assert.ok(hasCaption({ cursor: written.length - 1 }))
  assert.ok(hasCaption({ view: { selection: { kind: 'node', id: 1 } } }))
  assert.ok(hasCaption({ view: { viewMode: 'cluster' } }))
  assert.ok(hasCaption({ lesson: {} }))
})

test('an image of the end of a run leaves out pending messages only if they are routine', async () => {
  const split = `${STABLE_LEADER}, {isolate: N-3}, {wait: 30}`
  const journal = await play(split)
  assert.match(drawTrace(journal, { selection: { kind: 'node', id: 1 } }).texts.join(), /in flight/)
  assert.doesNotMatch(drawTrace(journal, {}).texts.join(), /in flight|Success/)
  for (const steps of ['{request: {node: N-1, command: set x 3}}', '{pause: N-2}, {wait: 60}', '{timeout: N-2}'])
    assert.match(drawScreen(await play(`${split}, ${steps}`), { from: 1 }), /in flight/, steps)
})

test('an image states the settings that a node overrides', async () => {
  const run = await playScenario(`title: A slow disk
disk: {mode: buffered, latency: 1}
overrides: {N-2: {disk: {latency: 175}, rules: {preVote: true}}}
steps: [{timeout: N-1}]`)
  assert.deepEqual(
    listSettingChips({ ...createRun({}), ...run }, run.journal.length).map(({ text }) => text),
    ['N-2: disk latency 175 ms', 'Simulate disk latency: on', 'Disk latency elsewhere: 1 ms'],
  )
})

test('both diagrams of a comparison have a band at the first difference, once they reach it', async () => {
  const other = await playScenario(`title: A write\nsteps: [${WRITE.replace('crash: N-3', 'crash: N-2')}]`)
  const branches = [
    { id: 2, parent: 1, config: {} },
    { id: 1, parent: 0, config: {} },
  ]
  const crash = written.events().find(({ kind }) => kind === 'crash')?.seq ?? assert.fail()
  const counts = [crash - 1, crash].map(at => {
    const { shapes, texts } = draw(written, {}, { at, branches, comparedEvents: other.journal.events() })
    const bands = shapes.filter(({ attributes }) => attributes.fill === '#f4c744' && Number(attributes.width) > 400)
    return [bands.length, texts.includes('first difference')]
  })
  assert.deepEqual(counts, [
    [0, false],
    [2, true],
  ])
})

test('an image shows the logs at the cursor, with matchIndex and nextIndex while a node’s details are open', () => {
  const at = written.events().find(({ kind }) => kind === 'crash')?.seq
  const { texts } = draw(written, { panel: 'inspector', selection: { kind: 'node', id: 1 } }, { at })
  assert.ok(texts.includes('matchIndex') && texts.includes('nextIndex'))
  assert.ok(!texts.includes('set x 1'))
  assert.ok(!draw(written, { panel: 'cluster' }, { at }).texts.includes('nextIndex'))
})

test('an image has the answer to "Why?", and dims the events that are not causes', () => {
  const { texts, elements } = draw(written, { panel: 'why', why: { commit: 1, index: 2 }, askedAt: written.length })
  assert.ok(texts.includes('Why is entry 2 committed on N-1?'))
  /** @param {string} label */
  const isDimmed = label =>
    'fill-opacity' in (elements.find(({ text }) => text === label) ?? assert.fail(label)).attributes
  assert.deepEqual([isDimmed('Crashes'), isDimmed('Commits #2')], [true, false])
})

test('an image has only the enlarged part of the playground', () => {
  const parts = ['both', 'cluster', 'diagram'].map(viewMode => {
    const { texts } = drawTrace(written, { viewMode })
    return [texts.some(text => text.startsWith('Commits #2')), texts.some(text => text.startsWith('Logs'))]
  })
  assert.deepEqual(parts, [
    [true, true],
    [false, true],
    [true, false],
  ])
})

test('the parts of a view that do not fit the run are ignored', () => {
  const plain = draw(written, {}).texts
  for (const view of [7, 'text', [], { selection: { kind: 'message', id: 999 } }])
    assert.deepEqual(draw(written, view).texts, plain)
  for (const view of [
    { panel: 'why', why: { vote: 9 }, askedAt: 1e9 },
    { panel: 'violation', invariant: 'Mine' },
  ])
    assert.ok(draw(written, view).texts.includes('Commits #2'))
})

test('an image of a comparison has each run’s rules and one verdict, with the older run on the left', async () => {
  const rejoin =
    'nodes: 5\nseed: 3\ntimers: {mode: running}\nsteps: [{wait: 700}, {isolate: N-1}, {wait: 1500}, heal, {wait: 200}]'
  const rules = { preVote: true }
  const older = await playScenario(`title: Rejoin\n${rejoin}`)
  const newer = await playScenario(`title: Rejoin\nrules: ${JSON.stringify(rules)}\n${rejoin}`)
  const branches = [
    { id: 2, parent: 1, config: { rules }, changedRules: rules },
    { id: 1, parent: 0, config: {} },
  ]
  const { elements } = draw(newer.journal, {}, { branches, comparedEvents: older.journal.events() })
  /** @param {RegExp} pattern */
  const findSides = pattern =>
    elements.filter(({ text }) => pattern.test(text)).map(({ at }) => (at.x < 500 ? 'left' : 'right'))
  const patterns = [/^Standard Raft/, /^Rule on: Hold a pre-vote/, /^Logs$/, /^Client$/]
  assert.deepEqual(patterns.map(findSides), [['left'], ['right'], ['left', 'right'], ['left', 'right']])
  assert.equal(findSides(/N-3 .*(leader|step).*\./).length, 1)
})

test('an image of a lesson’s fix has the logs of both runs, and its whole run also has their diagrams', () => {
  const runs = [1, 2].map(id => ({ ...createRun({}), shifts: [], branch: { info: { id } } }))
  const shown = { runs, cursor: written.length, isFix: true, view: { viewMode: /** @type {const} */ ('cluster') } }
  const svg = drawView(shown, {})
  assert.match(svg, /The logs of two runs.*Left: Without the fix.*Right: With the fix/)
  assert.match(drawView(expandToWholeRun(shown), {}), /The sequence diagrams and logs of two runs/)
})

test('the legend names every kind of request that shares an arrow', async () => {
  for (const [steps, name] of [
    ['{transfer: {node: N-1, to: N-2}}, drain', 'RequestVote or TimeoutNow'],
    ['{compact: N-1}, {restart: N-3}, {heartbeat: N-1}, drain', 'AppendEntries or InstallSnapshot'],
  ])
    assert.ok(draw(await play(`${WRITE}, ${steps}`), {}).texts.includes(name), name)
})

test('the legend does not call a leadership transfer a fault', async () => {
  const { texts } = draw(await play('{timeout: N-1}, drain, {transfer: {node: N-1, to: N-2}}, drain'), {})
  assert.ok(texts.includes('Transfers leadership'))
  assert.ok(!texts.includes('fault or deletion'))
})

test('the logs below a diagram say that they show a later state than its headers', () => {
  assert.ok(draw(written, { panel: 'cluster' }).texts.includes('Logs afterward'))
  assert.ok(draw(written, { viewMode: 'cluster' }).texts.includes('Logs'))
})

test('an image keeps a pending heartbeat that announces a commit', async () => {
  const commit = '{request: {node: N-1, command: set x 3}}, drain'
  const journal = await play(`{timeout: N-1}, drain, ${commit}, {timers: running}, {wait: 52}`)
  const [, leader, ...followers] = journal.at(journal.length).nodes
  assert.ok(followers.some(({ commitIndex }) => commitIndex < leader.commitIndex))
  assert.match(drawScreen(journal, { from: 1 }), /in flight/)
})

test('an image says that a pre-candidate keeps its term, and does not call it a candidate', async () => {
  const { journal } = await playScenario('title: Pre-vote\nrules: {preVote: true}\nsteps: [{timeout: N-2}]')
  const { texts } = draw(journal, {})
  assert.ok(texts.includes('Starts a pre-vote, still term 0'))
  assert.ok(texts.includes('candidate or pre-candidate'))
})

test('each step of a remedy has its own line in an image', () => {
  const hint = { stall: ['No majority is running.'], text: 'Take these steps.\n(1) Restart N-2.\n(2) Restart N-3.' }
  const { texts, shapes } = draw(written, {}, { branches: [{ id: 1, config: {}, hint }] })
  assert.ok(texts.includes('(1) Restart N-2.'), texts.join('|'))
  assert.ok(!shapes.some(({ text }) => text.includes('\ufffd')))
})
