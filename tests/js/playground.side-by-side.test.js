// Tests what the side-by-side view says about a run that violates an invariant and its replay with standard rules.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { captionSentence } from '../../static/js/model/captions/captions.js'
import { runsTimers } from '../../static/js/model/comparison/alignment.js'
import { nodeName } from '../../static/js/model/text/names.js'
import { compareResponses, judgeSides } from '../../static/js/playground/compared-results.js'
import { findMomentAt, getComparedStory } from '../../static/js/playground/compared-story.js'
import { playBugs } from './bug-runs.js'
import { playScenario } from './journals.js'

/** @param {Awaited<ReturnType<typeof playScenario>>[]} played */
function toRuns(played) {
  const ignoresTime = !played.some(({ journal }) => runsTimers(journal))
  return played.map(run => ({ ...run, shifts: [], ignoresTime }))
}

/** Plays steps with some rules off and then with them on. @param {string} rules  Their names, separated by spaces. @param {string} steps @param {string} [otherRules] @param {string} [settings] */
async function playWithFix(rules, steps, otherRules = '', settings = '') {
  /** @param {boolean} on */
  const formatRules = on =>
    rules
      .split(' ')
      .map(rule => `${rule}: ${on}`)
      .join(', ')
  const sources = [false, true].map(
    on => `title: A\n${settings}\nrules: {${formatRules(on)}, ${otherRules}}\nsteps: [${steps}]`,
  )
  return toRuns(await Promise.all(sources.map(playScenario)))
}

test('in every scenario with a bug, the view opens at the first violation and reports what the checker does', async () => {
  const safe = await playScenario('title: A\nsteps: [{timeout: N-1}, drain]')
  const violating = (await playBugs()).filter(({ violations }) => violations.length > 0)
  assert.ok(violating.length > 20)
  for (const bug of violating)
    for (const side of [0, 1]) {
      const runs = toRuns(side === 0 ? [bug, safe] : [safe, bug])
      const [{ invariant, event, nodes = [] }] = bug.violations
      const story = getComparedStory(runs)
      const { cursors } = story.opening
      const [cause, shown] = [event, cursors[side]].map(seq => bug.journal.event(seq))
      assert.deepEqual([shown.seq >= event, shown.action, shown.move], [true, cause.action, cause.move], bug.name)
      assert.equal(findMomentAt(story, cursors[0]), story.opening, bug.name)

      const verdicts = judgeSides(runs, cursors)
      assert.deepEqual([verdicts[side].title, verdicts[1 - side].title], [`${invariant} is violated`, 'No violation'])
      const named = verdicts[side].detail.match(/N-\d+/g) ?? []
      assert.ok(
        named.every(name => nodes.includes(Number(name.slice(2)))),
        `${bug.name}: ${verdicts[side].detail}`,
      )
      assert.equal(judgeSides(runs, cursors.with(side, event - 1))[side].title, 'No violation yet', bug.name)

      const outlined = compareResponses(runs, cursors)[side].filter(({ isViolated }) => isViolated)
      assert.equal(outlined.length, invariant === 'Linearizability' ? 1 : 0, bug.name)
    }
})

test('the first difference is a decision, and not what a node has on its disk', async () => {
  const runs = await playWithFix(
    'persistsVote',
    `{timeout: N-1}, {timeout: N-3}, {deliver: {from: N-1, to: N-2}}, {crash: N-2}, {restart: N-2},
     {deliver: {from: N-3, to: N-2}}, {deliver: {from: N-2, to: N-1}}, {deliver: {from: N-2, to: N-3}}`,
  )
  const { differences, moments, opening } = getComparedStory(runs)
  assert.match(differences[0].text, /^N-2 votes for N-3/)
  assert.match(differences[1].text, /^N-2 does not vote for N-3 because it has already voted for N-1/)
  for (const [side, { seq, text }] of differences.entries())
    assert.equal(captionSentence(runs[side].journal.event(seq), runs[side].journal), text)
  assert.deepEqual(moments.map(({ kind }) => kind).slice(-3), ['fork', 'win', 'violation'])
  assert.equal(judgeSides(runs, opening.cursors)[0].detail, 'N-1 and N-3 have both won term 1.')
})

test('a vote that only one run sends is the first difference, rather than the election that it decides', async () => {
  const runs = await playWithFix(
    'votesAfterFlush',
    '{cut: {between: [N-1, N-3]}}, {timeout: N-1}, {flush: N-1}, {timeout: N-3}, {flush: N-3}, {deliver: {from: N-1, to: N-2}}, {crash: N-2}, {restart: N-2}, drain',
    '',
    'disk: buffered',
  )
  const [without, withFix] = getComparedStory(runs).differences
  assert.match(without.text, /^N-2 votes for N-1 .* Raft would have flushed/)
  assert.match(withFix.text, /^N-2 votes for N-1 .* held until the write is durable/)
})

test('the other run is shown where the same request gets its response, although that takes more deliveries', async () => {
  const runs = await playWithFix(
    'readsAfterTermCommit leaderNoOp',
    `{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, drain, {crash: N-1}, {timeout: N-2},
     {drain: {until: elected}}, {request: {node: N-2, command: get x}}, drain`,
    'readIndex: true',
  )
  const responses = compareResponses(runs, getComparedStory(runs).opening.cursors)
  assert.deepEqual(
    responses.map(side =>
      side.map(({ client, command, response, isViolated }) => [nodeName(client), command, response, isViolated]),
    ),
    [[['client', 'get x', 'Confirmed: x is not set', true]], [['client', 'get x', 'Confirmed: x = 1', false]]],
  )
})

test('without a violation, the view opens at the end and compares the outcomes', async () => {
  const runs = await playWithFix(
    'preVote',
    `{timeout: N-3}, drain, {isolate: N-1}, {request: {node: N-3, command: set x 1}}, drain, {rejoin: N-1}, {timeout: N-1}, drain`,
  )
  const { cursors } = getComparedStory(runs).opening
  assert.deepEqual(
    cursors,
    runs.map(({ journal }) => journal.length),
  )
  assert.deepEqual(
    judgeSides(runs, cursors).map(({ title }) => title),
    ['N-3 steps down', 'N-3 stays leader of term 1'],
  )
  assert.deepEqual(compareResponses(runs, cursors), [[], []])
})

test('a commit that only one run makes is the first difference, although its caption is about the election', async () => {
  for (const rule of ['commitNeedsMajority', 'appliesCommittedOnly']) {
    const runs = await playWithFix(rule, '{timeout: N-1}, drain, {crash: N-1}, {timeout: N-2}, drain')
    assert.match(
      getComparedStory(runs).differences[0].text,
      /^N-1 .* leader of term 1\. N-1 (commits|applies) .*\. Raft would/,
      rule,
    )
  }
})
