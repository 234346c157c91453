// "Why?" is answered by the events that made a thing so, in order.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { captionOf } from '../../static/js/model/captions.js'
import { why } from '../../static/js/model/causes.js'
import { Journal } from '../../static/js/model/journal.js'
import { nodeName } from '../../static/js/model/names.js'
import { spokenName } from '../../static/js/model/words.js'
import { journals, scenario } from './journals.js'

// N-1 is elected by N-2, appends entry 2 for the client, and N-2 stores both.
const journal = new Journal(3)
journal.append([
  { n: 1, k: 'start', at: 1, c: [['up', 1]] },
  { n: 2, k: 'start', at: 2, c: [['up', 1]] },
  { n: 3, k: 'start', at: 3, c: [['up', 1]] },
  {
    n: 4,
    k: 'timeout',
    at: 1,
    a: 1,
    c: [
      ['role', 2],
      ['term', 1],
      ['vote', 1],
      ['granted', 2],
    ],
    new: [
      { id: 1, y: 'rv', f: 1, o: 2, t: 1 },
      { id: 2, y: 'rv', f: 1, o: 3, t: 1 },
    ],
  },
  { n: 5, k: 'send', at: 1, m: 1, a: 1, by: 4 },
  { n: 6, k: 'send', at: 1, m: 2, a: 1, by: 4 },
  {
    n: 7,
    k: 'handle',
    at: 2,
    m: 1,
    a: 2,
    by: 5,
    c: [
      ['term', 1],
      ['vote', 1],
    ],
    new: [{ id: 3, y: 'rvr', f: 2, o: 1, t: 1, ok: 1 }],
  },
  { n: 8, k: 'send', at: 2, m: 3, a: 2, by: 7 },
  {
    n: 9,
    k: 'handle',
    at: 1,
    m: 3,
    a: 3,
    by: 8,
    c: [
      ['role', 3],
      ['granted', 6],
      ['match', 1, 1],
    ],
    log: [[1]],
  },
  { n: 10, k: 'ask', at: 1, m: 4, a: 4, new: [{ id: 4, y: 'cq', f: 16, o: 1, s: 1, x: 'set x 1' }] },
  {
    n: 11,
    k: 'handle',
    at: 1,
    m: 4,
    a: 4,
    by: 10,
    log: [[1, 1, 'set x 1']],
    c: [['match', 2, 1]],
    new: [{ id: 5, y: 'ae', f: 1, o: 2, t: 1, e: [[1], [1, 1, 'set x 1']] }],
  },
  { n: 12, k: 'send', at: 1, m: 5, a: 4, by: 11 },
  { n: 13, k: 'drop', at: 3, m: 2, a: 5, by: 6, c: [['match', 2, 2]] }, // what N-3 knows is nothing to N-1
  {
    n: 14,
    k: 'handle',
    at: 2,
    m: 5,
    a: 6,
    by: 12,
    log: [[1], [1, 1, 'set x 1']],
    new: [{ id: 6, y: 'aer', f: 2, o: 1, t: 1, ok: 1, mi: 2 }],
  },
  { n: 15, k: 'send', at: 2, m: 6, a: 6, by: 14 },
  {
    n: 16,
    k: 'handle',
    at: 1,
    m: 6,
    a: 7,
    by: 15,
    c: [
      ['commit', 2],
      ['match', 2, 2],
    ],
    new: [{ id: 7, y: 'ae', f: 1, o: 2, t: 1, lc: 2 }],
  },
  { n: 17, k: 'send', at: 1, m: 7, a: 7, by: 16 },
  { n: 18, k: 'handle', at: 2, m: 7, a: 8, by: 17, c: [['commit', 2]] },
])
const ELECTION = [4, 5, 7, 8, 9]

test('an event: what led to it, back to what came from outside', () => {
  assert.deepEqual(why(journal, { event: 9 }).events, ELECTION)
})

test('a leader, as soon as it is elected', () => {
  assert.deepEqual(why(journal.prefix(9), { role: 1 }).events, ELECTION)
})

test('a vote: the request that it answers', () => {
  assert.deepEqual(why(journal, { vote: 2 }).events, [4, 5, 7])
})

test('a leader: the votes that elected it', () => {
  assert.deepEqual(why(journal, { role: 1 }).events, ELECTION)
})

test('a commit at the leader: the acknowledgements of a majority, the proposal and the election', () => {
  assert.deepEqual(why(journal, { commit: 1, index: 2 }).events, [...ELECTION, 10, 11, 12, 14, 15, 16])
})

test('a commit at a follower: also how it learned of it', () => {
  assert.deepEqual(why(journal, { commit: 2, index: 2 }).events, [...ELECTION, 10, 11, 12, 14, 15, 16, 17, 18])
})

test('an entry at a follower: the leader that had it, and the client that asked', () => {
  assert.deepEqual(why(journal, { entry: 2, index: 2 }).events, [...ELECTION, 10, 11, 12, 14])
})

test('the steps are given in words, without the mere sending', () => {
  const { steps } = why(journal, { vote: 2 })
  assert.deepEqual(
    steps.map(s => s.seq),
    [4, 7],
  )
  assert.match(steps[1].text, /^N-2 handles the vote request from N-1/)
})

test('where nothing has happened there is nothing to explain', () => {
  for (const target of [{ vote: 3 }, { role: 3 }, { commit: 3, index: 1 }, { entry: 3, index: 1 }])
    assert.deepEqual(why(journal, target).events, [])
})

/** A run of nine nodes. @param {...string} steps */
const nine = async (...steps) =>
  (await scenario(`title: Nine\nnodes: 9\nsteps:\n${steps.map(s => `  - ${s}\n`).join('')}`)).journal

/** What a node handled of all that made a thing so. @param {Journal} run @param {number} node @param {import('../../static/js/model/causes.js').Target} target */
function handled(run, node, target) {
  const own = why(run, target)
    .events.map(seq => run.event(seq))
    .filter(e => e.k === 'handle' && e.at === node)
  return own.map(({ m = 0 }) => `${spokenName(run.message(m).message)} of ${nodeName(run.message(m).message.f)}`)
}

test('of nine nodes, those that made up the majority are named, and neither later ones nor an earlier attempt', async () => {
  const run = await nine(
    'partition: [[N-2, N-7]]',
    'timeout: N-2',
    'drain',
    'heal',
    'timeout: N-2',
    'drain: {nodes: [N-1, N-3]}', // so that their votes arrive one right after the other
    'drain',
    'ask: {node: N-2, command: set x 1}',
    'drain',
  )
  const elected = ['vote reply of N-1', 'vote reply of N-3', 'vote reply of N-4', 'vote reply of N-5']
  assert.deepEqual(handled(run, 2, { role: 2 }), elected)
  const stored = ['append reply of N-1', 'append reply of N-3', 'append reply of N-4', 'append reply of N-5']
  assert.deepEqual(handled(run, 2, { commit: 2, index: 2 }), [...elected, 'client request of client', ...stored])
})

test('an acknowledgement of entries that were lost since does not count', async () => {
  const run = await nine(
    'timeout: N-1',
    'drain',
    'partition: [[N-1, N-2]]',
    'ask: {node: N-1, command: set x 1}',
    'drain',
    'crash: N-2',
    'wipe: N-2',
    'restart: N-2',
    'heartbeat: N-1',
    'drain',
    'heal',
    'heartbeat: N-1',
    'drain',
  )
  const stored = run
    .events()
    .filter(e => e.at === 1 && e.c?.some(([field, index, peer]) => field === 'match' && index === 2 && peer === 2))
  const { events } = why(run, { commit: 1, index: 2 })
  assert.deepEqual(
    stored.map(e => events.includes(e.n)),
    [false, true],
  )
})

test('what is asked as of an earlier event knows nothing later', () => {
  assert.deepEqual(why(journal, { commit: 1, index: 2 }, { upTo: 15 }).events, [])
})

test('every answer is closed: each event is there with its cause', async () => {
  for (const run of await journals('-runs', '60')) {
    const state = run.at(run.length)
    for (const n of state.nodes.slice(1)) {
      for (const target of [
        { role: n.id },
        { vote: n.id },
        { commit: n.id, index: n.commit },
        { entry: n.id, index: n.log.lastIndex },
      ]) {
        const { events } = why(run, target)
        for (const seq of events) {
          const { by } = run.event(seq)
          assert.ok(!by || events.includes(by), `${JSON.stringify(target)}: event ${seq} without its cause ${by}`)
        }
      }
    }
  }
})

/** A run of the library. @param {string} name */
const library = async name =>
  (await scenario(readFileSync(new URL(`../../scenarios/lessons/${name}.yaml`, import.meta.url), 'utf8'))).journal

test('the conclusion comes first: one sentence with the numbers and the rule', async () => {
  const run = await library('leader-crash')
  /** @param {import('../../static/js/model/causes.js').Target} target @param {number} [upTo] */
  const because = (target, upTo) => why(run, target, { upTo }).because
  const store = 'N-1 and N-2, 2 of 3, store it, and it is of the current term, §5.4.2.'
  assert.equal(because({ commit: 1, index: 2 }, 42), `Because ${store}`)
  assert.equal(because({ commit: 3, index: 2 }, 42), `Because N-1, the leader of term 1, has committed it: ${store}`)
  assert.equal(because({ role: 2 }), 'Because N-2 and N-3, 2 of 3, voted for it in term 2, §5.2.')
  const empty = 'Because N-1 asked first in term 1, and its log is not behind: both are empty, §5.4.1.'
  assert.equal(because({ vote: 3 }, 42), empty)
  assert.equal(because({ entry: 2, index: 4 }), 'Because a client asked N-2 for it, the leader of term 2, §5.3.')
  assert.match(because({ term: 1 }), /^Because N-2 is in term 2, and a server enters the latest term/)
  const other = 'Because N-2, the leader of term 2, has another entry there, and a follower gives up what differs'
  assert.ok(because({ event: 78 }).startsWith(other))
})

test('an event is asked about for what it decided, with all that this rests on', async () => {
  const run = await library('commit-rule')
  const at = run.events().findLast(e => e.why?.some(([name]) => name === 'committed'))?.n ?? 0
  const event = why(run, { event: at })
  assert.deepEqual(event.events, why(run, { commit: 5, index: 3 }, { upTo: at }).events)
  assert.match(event.because, /^Because N-2, N-3 and N-5, 3 of 5, store it/)
  const older = why(run, { commit: 5, index: 2 }, { upTo: at }).because
  assert.match(older, /store entry 3 of the current term, and with it all before it is committed, §5\.4\.2\.$/)
  const split = await library('split-vote')
  const rejected = split.events().find(e => e.why?.some(([name]) => name === 'vote-taken'))?.n ?? 0
  assert.match(why(split, { event: rejected }).because, /^Because in term 1 it has voted for N-\d, §5\.2\.$/)
})

test('whatever a caption tells, the answer to its why is another sentence', async () => {
  for (const one of await journals('-runs', '20')) {
    for (const e of one.events()) {
      const caption = e.k === 'section' ? null : captionOf(e, one)
      if (!caption) continue
      const { because } = why(one, caption.target)
      assert.match(because, /^Because .*\.$/, caption.text)
      assert.doesNotMatch(because, /undefined|[{}]/)
    }
  }
})
