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
