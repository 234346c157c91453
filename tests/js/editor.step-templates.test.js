// Tests how plain-words descriptions of steps are matched to templates and turned into YAML.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { suggestSteps, stepYaml } from '../../static/js/editor/step-templates.js'

/**
 * Returns the YAML of the best match for a query, followed by "…" if some placeholders are unfilled.
 * @param {string} query
 * @param {number} [nodes]
 */
function bestMatch(query, nodes = 3) {
  const [found] = suggestSteps(query, nodes)
  return typeof found === 'object' ? stepYaml(found.template, found.values) + (found.incomplete ? ' …' : '') : found
}

test('plain-words descriptions produce the matching YAML steps', () => {
  assert.equal(bestMatch('N-1 times out'), 'timeout: N-1')
  assert.equal(bestMatch('deliver all'), 'drain')
  assert.equal(bestMatch('expect a leader'), 'expect: {leaders: one}')
  assert.equal(bestMatch('ask n1 set x 1'), 'request: {node: N-1, command: set x 1}')
  assert.equal(bestMatch('N-2 crashes'), 'crash: N-2')
  assert.equal(bestMatch('wait 300'), 'wait: 300')
  assert.equal(bestMatch('lose the RequestVote from N-1 to N-3'), 'drop: {type: RequestVote, from: N-1, to: N-3}')
  assert.equal(bestMatch('lose message from N-1 to N-3'), 'drop: {from: N-1, to: N-3}')
  assert.equal(bestMatch('expect N-2 to lead'), 'expect: {leaders: N-2}')
})

test('step names and literal YAML steps are accepted', () => {
  assert.equal(bestMatch('timeout: N-3'), 'timeout: N-3')
  assert.equal(bestMatch('isol'), 'isolate: N-1 …')
  assert.equal(bestMatch('expect: {term: 2}'), 'expect: {term: 2}')
  assert.equal(bestMatch('expect: {term: 2, leaders: N-1}'), 'expect: {term: 2, leaders: N-1}')
  assert.equal(
    bestMatch('crash: N-1, N-2'),
    'crash: N-1, N-2',
    'invalid YAML is passed through so that the server reports the error',
  )
})

test('unfilled placeholders get defaults that fit the cluster size', () => {
  assert.equal(bestMatch('crashes'), 'crash: N-1 …')
  assert.equal(bestMatch('deliver requestvote', 1), 'deliver: {type: RequestVote, from: N-1, to: N-1} …')
  assert.equal(bestMatch('join a new node', 5), 'request: {node: N-1, command: join N-6} …')
})

test('an unrelated query matches no template, and an empty query matches all of them', () => {
  assert.deepEqual(suggestSteps('bake a cake', 3), [])
  assert.ok(suggestSteps('', 3).length > 40)
})

test('a misspelled step suggests the right one', () => {
  for (const [query, step] of [
    ['tiemout N-2', 'timeout: N-2'],
    ['crsh N-2', 'crash: N-2'],
    ['draiin', 'drain'],
    ['izolate N-3', 'isolate: N-3'],
  ]) {
    const found = suggestSteps(query, 3).map(
      match => typeof match === 'object' && stepYaml(match.template, match.values),
    )
    assert.equal(found[0], step, query)
  }
})

test('values that are unsafe in a YAML flow mapping are quoted', () => {
  const ask = /** @type {import('../../static/js/editor/step-templates.js').TemplateMatch} */ (
    suggestSteps('client asks', 3)[0]
  )
  assert.equal(
    stepYaml(ask.template, { node: 'N-1', command: 'set x a,b' }),
    'request: {node: N-1, command: "set x a,b"}',
  )
})
