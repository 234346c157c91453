// Tests the index of elections, from which the ring and the inspector take a leader's win.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findWin } from '../../static/js/model/history/election-history.js'
import { LEADER } from '../../static/js/model/journal/types.js'
import { playScenario } from './journals.js'

const ELECT = '{timeout: N-1}, drain'

/** @param {string} steps */
const play = async steps => (await playScenario(`title: Elections\nnodes: 3\nsteps: [${steps}]`)).journal

/** @param {import('../../static/js/model/journal/journal.js').Journal} journal @param {number} seq */
const findWinOfFirstNode = (journal, seq) => findWin(journal, seq, journal.at(seq).nodes[1])

test('findWin returns the event in which a node won its current term', async () => {
  const journal = await play(`${ELECT}, {crash: N-1}, {restart: N-1}, ${ELECT}`)
  const [first, second] = journal.events().filter(event => event.notes?.some(([name]) => name === 'elected'))
  assert.deepEqual(
    [first.seq - 1, first.seq, second.seq - 1, journal.length].map(seq => findWinOfFirstNode(journal, seq)),
    [0, first.seq, 0, second.seq],
  )
})

test('a leader whose term was edited has not won that term', async () => {
  const journal = await play(`${ELECT}, {edit: {node: N-1, term: 5}}`)
  assert.equal(journal.at(journal.length).nodes[1].role, LEADER)
  assert.equal(findWinOfFirstNode(journal, journal.length), 0)
})
