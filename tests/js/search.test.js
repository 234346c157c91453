import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { INVARIANTS } from '../../static/js/model/schema/schema-rules.js'
import { GOALS } from '../../static/js/model/schema/schema-search.js'
import { streamSearch } from '../../static/js/net/search.js'
import {
  describeResult,
  computeLogScaleBarWidths,
  getPresetBudgets,
  parseCommands,
  listGoalsForNode,
  formatStats,
  describeGoal,
  describeProgress,
  getScenarioBugSearch,
} from '../../static/js/search/search-text.js'
import { makeCluster, makeLog } from './states.js'

const originalFetch = globalThis.fetch
afterEach(() => void (globalThis.fetch = originalFetch))

const progress = {
  depth: 8,
  states: 31_175,
  transitions: 90_408,
  newStatesByDepth: [6, 22, 16_158],
  millis: 1600,
  bytes: 70 * 2 ** 20,
}
/** @param {number} moves @returns {import('../../static/js/net/search.js').Counterexample} */
const traceOfLength = moves => ({
  goal: '',
  steps: moves,
  phases: [],
  stepEnds: [],
  reasons: [],
  actions: [],
  goalEvent: 0,
  link: '',
})

test('goal placeholders are filled in from the selected node', () => {
  const goals = listGoalsForNode(makeCluster(3, { 3: { term: 2, log: makeLog(1, 1, 2) } }), 3)
  const says = goals.map(({ label: says }) => says)
  for (const expectedText of ['N-3 leads term 2', 'N-3 has voted for N-1', 'N-3 knows that entry 3 is committed'])
    assert.ok(says.includes(expectedText), expectedText)
  assert.equal(goals[0].text, '', 'the first goal must be a violation of any invariant')
  assert.ok(goals.every(({ text }) => !text.includes('<')))
})

test('selecting a log entry adds goals about that entry', () => {
  const says = listGoalsForNode(makeCluster(3, { 3: { term: 2, log: makeLog(1, 1, 2) } }), 3, 2).map(
    ({ label: says }) => says,
  )
  assert.ok(
    says.includes('entry 2 of N-3 is removed') && says.includes('N-3 knows that entry 2 is committed'),
    `${says}`,
  )
})

test('only a liveness check that holds is presented as complete', () => {
  const outcomes = /** @type {const} */ (['holds', 'violated', 'unknown']).map(verdict => {
    const liveness = { verdict, heading: 'Heading', detail: 'Detail.' }
    const { outcome, heading, text } = describeResult(
      { ...progress, truncated: false, summary: '', liveness },
      GOALS[0],
    )
    assert.deepEqual([heading, text], ['Heading', 'Detail.'])
    return outcome
  })
  assert.deepEqual(outcomes, ['exhausted', 'violated', 'inconclusive'])
})

test('a goal that is out of reach shows the reason and the fix instead of "not found"', () => {
  const describe = (/** @type {{reason: string, fix?: string}} */ obstacle) =>
    Object.values(describeResult({ ...progress, truncated: false, summary: '', obstacle }, GOALS[0])).join(': ')
  assert.equal(describe({ reason: 'Why.', fix: 'Fix.' }), 'inconclusive: Not possible with these settings: Why. Fix.')
  assert.equal(describe({ reason: 'Why.' }), 'exhausted: Impossible with any bounds: Why.')
})

test('a random trace is called a shortest one only if every shorter trace was checked', () => {
  const describe = (/** @type {number} */ depth) =>
    describeResult(
      { ...progress, depth, truncated: false, summary: '', stopReason: 'time', trace: traceOfLength(9) },
      GOALS[0],
    ).text
  assert.match(describe(8), /^No shorter trace exists/)
  assert.match(describe(7), /may exist, but not within 7 steps\.$/)
  assert.match(describe(0), /may exist\.$/)
})

test('a running search reports its depth and goal', () => {
  assert.match(describeProgress(progress), /Not found within 8 steps. Still searching/)
  assert.match(describeProgress({ ...progress, random: true }), /random search/)
  assert.equal(
    describeGoal({ group: '', label: 'an invariant breaks', text: '' }),
    'Looking for: a violation of any of the 10 invariants.',
  )
  assert.equal(describeGoal({ group: '', label: 'N-3 leads', text: '{leaders: N-3}' }), 'Looking for: N-3 leads.')
})

test('a scenario with a bug provides the goal and budgets that reproduce it', () => {
  const scenario = { name: '', title: '', description: '', nodes: 3, profile: '', sections: [] }
  const { moves: budget, bounds } = getPresetBudgets('small')
  const search = { budget, bounds, goal: 'Log Matching' }
  const bugSearch = getScenarioBugSearch({ ...scenario, search })
  assert.equal(bugSearch?.goal.label, 'two logs contain the same entry but differ before it')
  assert.deepEqual(bugSearch?.budgets, getPresetBudgets('small'))
  assert.notEqual(bugSearch?.budgets.moves, budget, 'editing the budgets must not modify the scenario')
  assert.equal(getScenarioBugSearch(scenario), null)
})

test('a result has a heading followed by the bounds it covers', () => {
  const goal = { group: 'Events', label: 'a leader is elected', text: 'a leader is elected' }
  const headings = [
    { ...progress, trace: traceOfLength(9) },
    { ...progress, trace: traceOfLength(1) },
    { ...progress, trace: traceOfLength(0) },
    progress,
    { ...progress, stopReason: /** @type {const} */ ('time') },
    { ...progress, stopReason: /** @type {const} */ ('memory'), trace: traceOfLength(14), random: true },
  ].map(answer => describeResult({ truncated: false, summary: '', ...answer }, goal))
  assert.deepEqual(
    headings.map(({ outcome, heading }) => `${outcome}: ${heading}`),
    [
      'reachable: This can happen in 9 steps',
      'reachable: This can happen in 1 step',
      'reachable: This is already true',
      'exhausted: Not found within these bounds',
      'inconclusive: Not found within 8 steps',
      'reachable: This can happen in 14 steps',
    ],
  )
  assert.match(headings[0].text, /Every trace of up to 8 steps was checked/)
  assert.match(headings[4].text, /Time limit reached/)
  assert.match(headings[5].text, /Random search.* none of its steps can be removed.* not within 8 steps/)
  assert.equal(formatStats(progress).join(', '), '31,175 states, 90,408 transitions, 1.6 s, 19,484 new states/s, 70 MB')
})

test('a counterexample is a violation that names its invariant, whichever goal found it', () => {
  for (const { name } of INVARIANTS) {
    const goal = GOALS.find(({ text }) => text === name)
    assert.ok(goal, name)
    const answer = { ...progress, truncated: false, summary: '', trace: { ...traceOfLength(6), goal: goal.label } }
    for (const asked of [GOALS[0], goal]) {
      const { outcome, heading } = describeResult(answer, asked)
      assert.deepEqual([outcome, heading], ['violated', `${name} is violated in 6 steps`])
    }
  }
})

test('bar widths are logarithmic', () => {
  const widths = computeLogScaleBarWidths([1, 10, 100, 1000, 10_000])
  assert.equal(widths.at(-1), 100)
  const steps = widths.slice(1).map((width, i) => width - widths[i])
  assert.ok(Math.max(...steps) - Math.min(...steps) < 8, `${widths}`)
  assert.deepEqual(computeLogScaleBarWidths([]), [])
})

test('client commands are parsed from a semicolon-separated list', () => {
  assert.deepEqual(parseCommands(' set x 1;; add x 2 ; '), ['set x 1', 'add x 2'])
})

/** Stubs fetch with a response whose body arrives in the given chunks. @param {...string} pieces */
function stubResponse(...pieces) {
  const body = new ReadableStream({
    start(stream) {
      for (const piece of pieces) stream.enqueue(new TextEncoder().encode(piece))
      stream.close()
    },
  })
  globalThis.fetch = async () => new Response(body)
}

const { moves: budget, bounds } = getPresetBudgets('small')
const question = { branch: 1, at: 0, goal: '', budget, bounds, inOrder: false }
/** @param {(depth: number) => void} [onProgress] */
const runSearch = (onProgress = () => {}) =>
  streamSearch('S', 'K', question, new AbortController().signal, ({ depth }) => void onProgress(depth))

test('progress lines are parsed correctly when they are split across chunks', async () => {
  stubResponse('{"progress":{"depth":1}}\n{"prog', 'ress":{"depth":2}}\n{"result":{"summary', '":"No."}}\n')
  /** @type {number[]} */
  const depths = []
  assert.equal((await runSearch(depth => depths.push(depth))).summary, 'No.')
  assert.deepEqual(depths, [1, 2])
})

test('a search fails if the server reports an error or the stream ends early', async () => {
  stubResponse('{"progress":{}}\n{"error":{"code":"limit","message":"the server restarts"}}\n')
  await assert.rejects(runSearch(), /the server restarts/)
  stubResponse('{"progress":{}}\n')
  await assert.rejects(runSearch(), /connection was lost/)
})
