// Tests the text that describes partitions and cut links.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { newState } from '../../static/js/model/journal/state.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { describeNetwork } from '../../static/js/model/text/network-text.js'
import { eventSentence } from '../../static/js/model/text/event-text.js'
import { CUT, HOLDING } from '../../static/js/model/journal/types.js'

/**
 * Returns a state in which the given links are cut or holding.
 * @param {number} nodes
 * @param {...[from: number, to: number, link: number]} links
 */
function network(nodes, ...links) {
  const state = newState(nodes)
  for (const [from, to, link] of links) state.links[16 * from + to] = link
  return state
}

/**
 * Returns every directed link between different groups, each in state `link`.
 * @param {number} link
 * @param {...number[]} groups
 * @returns {[number, number, number][]}
 */
const linksBetween = (link, ...groups) =>
  groups.flatMap(a => groups.filter(b => b !== a).flatMap(b => a.flatMap(x => b.map(y => tuple(x, y, link)))))

/** @param {number} from @param {number} to @param {number} link @returns {[number, number, number]} */
const tuple = (from, to, link) => [from, to, link]

test('a fully connected network has an empty description', () => {
  assert.equal(describeNetwork(network(3)), '')
})

test('a partition is described by its groups', () => {
  const state = network(5, ...linksBetween(HOLDING, [1, 2], [3, 4, 5]))
  assert.equal(
    describeNetwork(state),
    'partitioned into {N-1, N-2} and {N-3, N-4, N-5}; messages on cut links are held',
  )
})

test('links cut inside a group are listed after the groups', () => {
  const state = network(
    5,
    ...linksBetween(CUT, [5], [1, 2, 3, 4]),
    ...linksBetween(CUT, [1], [3]),
    ...linksBetween(CUT, [1], [4]),
  )
  assert.equal(
    describeNetwork(state),
    'partitioned into {N-1, N-2, N-3, N-4} and {N-5}; cut between N-1 and N-3, between N-1 and N-4; messages on cut links are dropped',
  )
})

test('individual links are described with their direction', () => {
  const state = network(3, [1, 2, CUT], [2, 3, CUT], [3, 2, CUT])
  assert.equal(describeNetwork(state), 'cut from N-1 to N-2, between N-2 and N-3; messages on cut links are dropped')
})

test('a group’s nodes are listed in order, however they are connected', () => {
  const state = network(4, ...linksBetween(CUT, [4], [1, 2, 3]), ...linksBetween(CUT, [1], [2]))
  assert.match(describeNetwork(state), /^partitioned into \{N-1, N-2, N-3\} and \{N-4\}; cut between N-1 and N-2;/)
})

test('a single cut link is described', () => {
  assert.equal(describeNetwork(network(3, [1, 2, CUT])), 'cut from N-1 to N-2; messages on cut links are dropped')
})

test('the description says which links hold messages and which drop them', () => {
  const state = network(3, [1, 2, HOLDING], ...linksBetween(CUT, [3], [1, 2]))
  assert.match(describeNetwork(state), /; messages are held from N-1 to N-2 and dropped on the other cut links$/)
})

test('merging two of three groups is not described as healing the network', () => {
  const journal = new Journal(3)
  journal.append([
    { seq: 1, kind: 'network', links: linksBetween(CUT, [1], [2], [3]) },
    { seq: 2, kind: 'network', links: linksBetween(0, [1], [2]) },
    { seq: 3, kind: 'network', links: linksBetween(0, [1, 2], [3]) },
  ])
  assert.deepEqual(
    journal.events().map(event => eventSentence(event, journal)),
    [
      'The network is partitioned into {N-1}, {N-2} and {N-3}; messages on cut links are dropped',
      'The network is partitioned into {N-1, N-2} and {N-3}; messages on cut links are dropped',
      'The network is healed',
    ],
  )
})
