import assert from 'node:assert/strict'
import { existsSync } from 'node:fs'
import { test } from 'node:test'
import { branchesFromRecording } from '../../static/js/app/session/branches.js'
import { findProblem, findStepNumber } from '../../static/js/app/diagnosis/finding.js'
import { Store } from '../../static/js/app/store.js'
import { Viewer } from '../../static/js/app/viewer.js'
import { listKeyEvents, watchViolations } from '../../static/js/app/diagnosis/violations.js'
import { INVARIANTS, RULES, TOPICS } from '../../static/js/model/schema/schema-rules.js'
import { findLessonForViolation } from '../../static/js/model/teaching/violation-lessons.js'

/** @import { ViolationExplanation } from '../../static/js/net/wire.js' */

/** Waits for the store's listeners and for the explanations to load. */
const settle = () => new Promise(resolve => setImmediate(resolve))

/** @param {string} invariant @param {number} event @returns {ViolationExplanation} */
const explanationAt = (invariant, event) => ({
  invariant,
  event,
  section: '',
  definition: '',
  evidence: [],
  cause: { kind: 'edit', event: event - 1, summary: '' },
  keyEvents: [event - 2, event - 1, event].map(event => ({ event, node: 1, text: `event ${event}` })),
})

/** Opens a run of 20 events that violates Log Matching at event 10 and Leader Completeness at event 15. */
async function openRun(cursor = 5) {
  const explanations = [explanationAt('Log Matching', 10), explanationAt('Leader Completeness', 15)]
  const violations = explanations.map(({ invariant, event }) => ({ invariant, event, section: '', text: '' }))
  const events = Array.from({ length: 20 }, (_, i) => ({ seq: i + 1, kind: 'section', action: i + 1 }))
  const branches = branchesFromRecording(/** @type {any} */ ({ config: {}, events, violations, explanations }))
  const store = new Store()
  const viewer = new Viewer(store)
  store.set({ branches, cursor, sessionScreen: 'playground' })
  watchViolations(viewer)
  /** @param {Partial<import('../../static/js/app/store.js').View>} values */
  const set = async values => {
    store.set(values)
    await settle()
  }
  await settle()
  return { viewer, view: store.view, branches, violations, set }
}

test('reaching a violation pauses playback, opens the card and numbers the key events', async () => {
  const { view, set } = await openRun()
  await set({ playing: true, cursor: 9 })
  assert.deepEqual([view.panel, view.playing], ['cluster', true])
  await set({ cursor: 10 })
  assert.deepEqual([view.panel, view.playing, view.violation?.invariant], ['violation', false, 'Log Matching'])
  assert.deepEqual(
    view.keyEvents?.map(({ seq, kind }) => `${seq} ${kind}`),
    ['8 step', '9 cause', '10 violation'],
  )
  await set({ playing: true, cursor: 11 })
  assert.deepEqual([view.playing, view.keyEvents], [true, null], 'playback continues in the full diagram')
  await set({ cursor: 15 })
  assert.deepEqual([view.playing, view.violation?.invariant], [false, 'Leader Completeness'])
})

test('a run that opens after several violations shows the first one', async () => {
  const { view } = await openRun(20)
  assert.deepEqual([view.violation?.invariant, view.cursor], ['Log Matching', 20])
})

test('a closed card stays closed while stepping or forking, but playback stops at the violation again', async () => {
  const { view, set, branches, violations } = await openRun(12)
  await set({ panel: 'inspector' })
  assert.deepEqual([view.violation, view.keyEvents], [null, null])
  await set({ cursor: 9 })
  await set({ cursor: 10 })
  branches.update({ id: 2, name: '', parent: 1, forkPoint: 12, length: 12, violations: violations.slice(0, 1) })
  await set({ branch: 2, cursor: 12 })
  assert.equal(view.panel, 'inspector')
  await set({ cursor: 9 })
  await set({ playing: true, cursor: 10 })
  assert.deepEqual([view.panel, view.playing], ['violation', false])
})

test('the card closes on a branch without its violation', async () => {
  const { view, set, branches } = await openRun(12)
  branches.update({ id: 2, name: '', parent: 1, forkPoint: 8, length: 8 })
  await set({ branch: 2, cursor: 8 })
  assert.deepEqual([view.panel, view.violation, view.keyEvents], ['cluster', null, null])
})

test('an explanation that arrives after the card was closed does not reopen it', async () => {
  const { viewer, view, set } = await openRun()
  let respond = () => {}
  viewer.loadExplanations = info => new Promise(resolve => (respond = () => resolve(info.explanations ?? [])))
  await set({ cursor: 10 })
  assert.equal(view.violation?.invariant, 'Log Matching')
  await set({ panel: 'cluster' })
  respond()
  await settle()
  assert.deepEqual([view.panel, view.keyEvents], ['cluster', null])
})

test('the card opens even if its explanation fails to load', async () => {
  const { viewer, view, set } = await openRun()
  viewer.loadExplanations = async () => []
  await set({ cursor: 10 })
  assert.deepEqual([view.panel, view.violation?.explanation, view.keyEvents], ['violation', null, null])
})

test('a long key event loses its least important clauses in the diagram', () => {
  const shortened = {
    'N-1, the leader of term 1, appends entry 2 (set x 1).': 'N-1, the leader of term 1, appends entry 2 (set x 1).',
    'N-5 becomes leader of term 4 with its own vote and the votes of N-2, N-3 and N-4, although it lacks entry 2 from term 1.':
      'N-5 becomes leader, although it lacks entry 2 from term 1.',
    'N-1, the leader of term 3, commits entry 2 from term 1 (set x 1) because a majority stores it.':
      'N-1 commits entry 2 from term 1 (set x 1).',
    'The client receives "x = red because of you" from N-2 in response to "get x".':
      'The client receives "x = red because of you" from N-2 in response to "get x".',
  }
  const keyEvents = Object.keys(shortened).map((text, i) => ({ event: i + 1, node: 1, text }))
  assert.deepEqual(
    listKeyEvents({ ...explanationAt('Log Matching', 4), keyEvents }).map(({ text }) => text),
    Object.values(shortened),
  )
})

test('every invariant and every safety or exactly-once rule has exactly one lesson, which exists', () => {
  const rules = RULES.filter(({ kind }) => kind === 'safety' || kind === 'exactly-once')
  assert.deepEqual(
    TOPICS.flatMap(({ topics }) => topics).sort(),
    [...INVARIANTS, ...rules].map(({ name }) => name).sort(),
  )
  for (const { scenario: name } of TOPICS)
    assert.ok(
      ['lessons', 'examples'].some(dir => existsSync(new URL(`../../scenarios/${dir}/${name}.yaml`, import.meta.url))),
      `there is no scenario named ${name}`,
    )
  assert.equal(findLessonForViolation('Leader Completeness', 'commitsOwnTermOnly'), 'commit-rule')
  assert.equal(findLessonForViolation('Leader Completeness', 'voteComparesCommitIndex'), 'who-may-win')
})

/** @param {object} [finding] @returns {any} */
const findingScenario = finding => ({ tags: ['finding'], finding })

/** @param {number[]} events */
const stepsAt = events => events.map(event => ({ event, text: '' }))

test('a finding that violates no invariant opens the card with the report’s step numbers', async () => {
  const { viewer, view, set } = await openRun()
  await set({ scenario: findingScenario({ warning: true, cause: 2, steps: stepsAt([2, 4, 7]) }) })
  assert.deepEqual([view.panel, findProblem(viewer)?.label], ['cluster', 'Warning in step 3'])
  assert.deepEqual(
    [2, 3, 4, 7, 8].map(seq => findStepNumber(viewer.store, seq)),
    [1, 0, 2, 3, 0],
  )
  await set({ cursor: 7 })
  assert.deepEqual(
    view.keyEvents?.map(({ seq, kind }) => `${seq} ${kind}`),
    ['2 step', '4 cause', '7 violation'],
  )
  await set({ playing: true, cursor: 10 })
  assert.deepEqual(
    view.keyEvents?.map(({ seq }) => seq),
    [8, 9, 10],
    'a later violation has its own key events',
  )
})

test('a violation within a finding keeps the report’s step numbers', async () => {
  const { view, set } = await openRun()
  await set({ scenario: findingScenario({ steps: stepsAt([3, 10]) }), cursor: 10 })
  assert.deepEqual([view.violation?.invariant, view.keyEvents?.map(({ seq }) => seq)], ['Log Matching', [3, 10]])
})

test('a finding is reported for a link without steps, but not for another run', async () => {
  const { viewer, view, set } = await openRun()
  await set({ scenario: findingScenario() })
  findProblem(viewer)?.show()
  await set({})
  assert.equal(view.panel, 'violation')
  await set({ scenario: findingScenario({ steps: stepsAt([3, 21]) }) })
  assert.equal(findProblem(viewer), null, 'the run ends before the finding')
  await set({ scenario: findingScenario({ steps: stepsAt([3]) }) })
  Object.assign(viewer.store.branch?.info ?? {}, { divergence: { event: 2 } })
  assert.equal(findProblem(viewer), null, 'the replay differs')
  Object.assign(viewer.store.branch?.info ?? {}, { parent: 9, forkPoint: 2 })
  assert.equal(findProblem(viewer), null, 'the branch leaves the run before the finding')
})

test('a node’s failure is reported without a finding', async () => {
  const { viewer, set } = await openRun()
  Object.assign(viewer.store.branch?.journal.event(6) ?? {}, { kind: 'fault', node: 2, text: 'deadlock' })
  viewer.store.branch?.landmarks.crashes.push(6)
  assert.equal(findProblem(viewer), null)
  await set({ cursor: 6 })
  assert.equal(findProblem(viewer)?.label, 'N-2 failed (deadlock)')
})

test('the card does not open by itself during a comparison, because it would cover a branch', async () => {
  const { view, set } = await openRun()
  await set({ comparedBranch: 2, sessionScreen: 'playground' })
  await set({ cursor: 10 })
  assert.equal(view.panel, 'cluster')
})
