import assert from 'node:assert/strict'
import { test } from 'node:test'
import { findSplitVote } from '../../static/js/model/history/split-votes.js'
import { playScenario } from './journals.js'

test('a vote that the only candidate has kept from an earlier term does not split the vote', async () => {
  const steps = ['timeout: N-1', 'drain', 'crash: N-1', 'timeout: N-2', 'drain']
  const { journal } = await playScenario(
    `title: Old vote\nnodes: 3\nrules: {keepsOldVote: true}\nsteps:\n${steps.map(step => `  - ${step}\n`).join('')}`,
  )
  const [, , candidate, voter] = journal.at(journal.length).nodes
  assert.deepEqual([candidate.term, candidate.votedFor, voter.term, voter.votedFor], [2, 1, 2, 2])
  for (const { seq } of journal.events()) assert.equal(findSplitVote(journal, seq), undefined, `after event ${seq}`)
})

const RACE = 'timeout: N-2, timeout: N-3'
const TIE = `${RACE}, deliver: {from: N-2, to: N-1}, deliver: {from: N-3, to: N-4}`
const HALVES = 'partition: [[N-1, N-2], [N-3, N-4]]'

/**
 * Reports whether the vote is split after any event of a run.
 * @param {number} nodes
 * @param {string} steps
 */
async function hasSplitVote(nodes, steps) {
  const { journal } = await playScenario(`title: Rivals\nnodes: ${nodes}\nsteps: [${steps}, drain]`)
  return journal.events().some(({ seq }) => findSplitVote(journal, seq))
}

test('a vote is not split if no candidate would have won without rivals', async () => {
  const removal = 'timeout: N-1, drain, crash: N-2, request: {node: N-1, command: leave N-2}, drain, restart: N-2'
  /** @type {[number, string][]} */
  const runs = [
    [4, `${HALVES}, ${TIE}, drain, heal`],
    [5, `${TIE}, ${HALVES}, crash: N-5`],
    [4, `${RACE}, crash: N-1, crash: N-4`],
    [3, `crash: N-1, cut: {from: N-2, to: N-3}, ${RACE}`],
    [3, 'crash: N-1, timeout: N-2, pause: N-2, timeout: N-3'],
    [3, `crash: N-1, network: {lossPercent: 100}, timeout: N-2, drain, timeout: N-3`],
    [3, `crash: N-1, network: {from: N-2, to: N-3, lossPercent: 100}, timeout: N-2, drain, timeout: N-3`],
    [3, `${removal}, crash: N-1, ${RACE}`],
  ]
  for (const [nodes, steps] of runs) assert.equal(await hasSplitVote(nodes, steps), false, steps)
})

test('a vote is split if a rival takes a vote from the only candidate that can reach a majority', async () => {
  assert.ok(await hasSplitVote(4, `cut: {from: N-3, to: N-1}, cut: {from: N-3, to: N-2}, ${TIE}`))
})
