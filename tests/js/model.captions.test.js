// What just happened, in words for somebody who has not read the paper.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { captionAt, captionOf, momentsOf } from '../../static/js/model/captions.js'
import { TELLING } from '../../static/js/model/caption-words.js'
import { Journal } from '../../static/js/model/journal.js'
import { NOTES } from '../../static/js/model/schema.js'
import { CLIENT } from '../../static/js/model/types.js'
import { runs, scenario } from './journals.js'

/** The captions of a scenario, as one reads them. @param {string} source in YAML */
async function captions(source) {
  const { journal } = await scenario(source)
  return journal.events().flatMap(e => captionOf(e, journal) ?? [])
}

const ELECTION = 'title: One\nnodes: 5\nsteps:\n  - timeout: N-3\n  - drain\n'

test('an election is told vote by vote, up to the majority', async () => {
  const all = (await captions(ELECTION)).map(caption => caption.text)
  assert.deepEqual(all.slice(0, 8), [
    '5 nodes start as followers. Nobody leads yet.',
    'N-3’s timer runs out: it has heard from no leader. It asks for votes in term 1.',
    'N-1 votes for N-3 in term 1.',
    'N-2 votes for N-3 in term 1.',
    'N-3 gets N-1’s vote: 2 of 5. One more makes a majority.',
    'N-3 has 3 of 5 votes. That is a majority: it leads term 1.',
    'N-4 votes for N-3 in term 1.',
    'N-4 accepts N-3 as leader of term 1 and stores entry 1.',
  ])
})

test('a caption names its section, its reasons, and what to ask about', async () => {
  const elected = (await captions(ELECTION)).find(caption => /majority: it leads/.test(caption.text))
  assert.equal(elected?.section, '§5.2')
  assert.equal(elected?.weight, 2)
  assert.deepEqual(elected?.target, { event: elected?.seq })
  assert.match(elected?.more ?? '', /^3 of 5 voters have said yes\. Has a majority: leader of term 1\./)
})

test('what is committed is told with all that it brings along, and with both majorities of joint ones', async () => {
  const { journal } = await scenario(
    readFileSync(new URL('../../scenarios/examples/joint-consensus.yaml', import.meta.url), 'utf8'),
  )
  const told = journal.events().flatMap(e => captionOf(e, journal)?.text ?? [])
  assert.ok(told.includes('N-1 commits entry 1: 2 of 3 nodes have it, a majority.'))
  assert.ok(told.includes('N-1 hears that N-4 has entry 2. It counts 1 of 3 old servers and 1 of 3 new servers.'))
  assert.ok(told.includes('Both majorities have agreed: the cluster is N-3, N-4, N-5 from now on.'))
  assert.ok(told.includes('N-4 commits entries 3 and 4: 2 of 3 nodes have the last, a majority.'))
})

/** An event at N-1 that handles a message of N-2. @param {import('../../static/js/model/types.js').Note} note @param {'ae'|'aer'} y */
function noted(note, y) {
  const journal = new Journal(3)
  journal.append([
    { n: 1, k: 'timeout', at: 2, new: [{ id: 1, y, f: 2, o: 1, t: 3 }] },
    { n: 2, k: 'send', at: 2, m: 1 },
    { n: 3, k: 'handle', at: 1, m: 1, why: [note] },
  ])
  return captionOf(journal.event(3), journal)
}

test('every decision has words, which begin with a name or stand alone', () => {
  for (const name of Object.keys(NOTES)) {
    const caption = noted([name, 2, 1, 3, 4], NOTES[name].noEffect ? 'aer' : 'ae')
    assert.match(caption?.text ?? '', /^[A-Z].*[.]$/, name)
    assert.doesNotMatch(caption?.text ?? '', /undefined|NaN|[{}]|N-\d N-\d/, name)
  }
  for (const name of Object.keys(TELLING)) assert.ok(NOTES[name], `${name} is no decision`)
})

test('a rule that is off says what Raft would have done, and is a moment', () => {
  for (const name of Object.keys(NOTES).filter(name => NOTES[name].departs)) {
    const caption = noted([name], 'ae')
    assert.match(caption?.text ?? '', /\. Raft would have [^:]+\.$|: a server votes once in a term\.$/, name)
    assert.equal(caption?.weight, 2)
  }
})

test('what does not matter is silent while messages move by themselves, and told where somebody moved them', () => {
  const journal = new Journal(3)
  journal.append([
    { n: 1, k: 'heartbeat', at: 1, a: 1, why: [['heartbeat', 1]] },
    { n: 2, k: 'heartbeat', at: 1, a: 2, v: 1, why: [['heartbeat', 1]] },
  ])
  assert.equal(captionOf(journal.event(1), journal)?.text, 'N-1 tells the others that it still leads term 1.')
  assert.equal(captionOf(journal.event(2), journal), null)
  assert.equal(captionAt(journal, 2)?.seq, 1, 'the last one stays')
  assert.equal(captionAt(journal, 0), null)
})

test('what a move brings about does not take the word from it', async () => {
  const { journal } = await scenario('title: Cut\nnodes: 3\nsteps:\n  - partition: [[N-3]]\n  - timeout: N-1\n')
  assert.ok(journal.events().some(e => e.k === 'lose' && e.a === journal.event(journal.length).a))
  assert.match(captionAt(journal, journal.length)?.text ?? '', /^N-1’s timer runs out/)
})

test('moments are found from both sides, and go on as events come', async () => {
  const { journal } = await scenario(ELECTION)
  const growing = new Journal(5)
  for (const event of journal.events()) {
    growing.append([event])
    momentsOf(growing)
  }
  const { marks } = momentsOf(journal)
  assert.deepEqual(momentsOf(growing).marks, marks)
  const texts = marks.map(seq => captionOf(journal.event(seq), journal)?.text.replace(/[:.].*/, ''))
  assert.deepEqual(texts, [
    'N-3’s timer runs out',
    'N-3 has 3 of 5 votes',
    'N-4 accepts N-3 as leader of term 1 and stores entry 1',
    'N-3 commits entry 1',
  ])
  assert.equal(momentsOf(journal).after(marks[0]), marks[1])
  assert.equal(momentsOf(journal).before(marks[1]), marks[0])
  assert.equal(momentsOf(journal).before(marks[0]), 0)
  assert.equal(momentsOf(journal).after(marks[3]), 0)
})

test('no caption of any run is unfinished, contradicts the votes that were counted, or is long without a reason', async () => {
  const texts = []
  for (const { journal } of await runs('-runs', '40')) {
    for (const e of journal.events()) {
      const caption = captionOf(e, journal)
      if (!caption) continue
      assert.match(caption.text, /^[A-Z\d(“].*[.?!]$/)
      assert.doesNotMatch(caption.text, /undefined|NaN|[{}]|\.\./)
      const votes = e.why?.find(([name]) => name === 'vote-counted')
      const told = / (\d+) of (\d+)/.exec(caption.text)
      if (votes && told && e.at !== CLIENT) assert.deepEqual(told.slice(1).map(Number), votes.slice(1), caption.text)
      if (e.k !== 'section' && !e.why?.some(([name]) => NOTES[name]?.departs)) texts.push(caption.text)
    }
  }
  const long = texts.filter(text => text.length > 90)
  assert.ok(long.length < texts.length / 20, `${long.length} of ${texts.length} are long`)
})
