// Checks the question and every sentence of a what-if's verdict against both journals, in random runs. The checks read
// only the text and the states, and share no code with the verdict.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { judgeWhatIf } from '../../static/js/model/comparison/what-if-verdict.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { LEADER } from '../../static/js/model/journal/types.js'
import { streamParityRuns } from './journals.js'
import { IS_SAMPLE } from './sample.js'

/** @import { NodeState } from '../../static/js/model/journal/types.js' */
/** @typedef {{original: Journal, changed: Journal, instead: {do: string, message: number, ms?: number}[], seed: number}} Case */

/** The number of random runs. Each has up to eight what-ifs. */
const RUNS = 60

/** @returns {Promise<Case[]>} */
async function loadCases() {
  /** @type {Journal[]} */
  const journals = []
  /** @type {Case[]} */
  const cases = []
  await streamParityRuns(['-what-ifs', '-runs', String(RUNS)], ({ nodes, event, instead }) => {
    if (nodes) journals.push(new Journal(nodes))
    else if (event) journals[journals.length - 1].append([event])
    else if (instead) {
      const changed = journals.pop() ?? assert.fail()
      cases.push({ original: journals[journals.length - 1], changed, instead, seed: journals.length - 1 })
    }
  })
  return cases
}

/** @param {Journal} journal */
const endOf = journal => journal.event(journal.length).t ?? 0

/** @param {string} text  Such as "1,200 ms" or "1.5 s". */
const parseTime = text => Math.round(parseFloat(text.replace(/,/g, '')) * (text.endsWith(' ms') ? 1 : 1000))

/** @typedef {{clause: string, id: number, time: number, result?: string}} Happening  `id` tells equal commands apart. */

/** @type {Map<Journal, Happening[]>} */
const happenings = new Map()

/** Lists a run's wins, commits and responses, as clauses with the verb in its base form. @param {Journal} journal */
function listHappenings(journal) {
  const list = happenings.get(journal) ?? []
  if (happenings.has(journal)) return list
  happenings.set(journal, list)
  /** @param {Happening} happening */
  const add = happening =>
    list.some(({ clause, id }) => clause === happening.clause && id === happening.id) || list.push(happening)
  for (const { n, k, m = 0, at = 0, t: time = 0, c } of journal.events()) {
    const { st, s: id = 0, x: result = '' } = k === 'handle' ? journal.message(m).message : {}
    const request = journal.events(0, st === 'result' ? n : 0).find(e => e.k === 'ask' && e.new?.[0].s === id)
    if (request) add({ clause: `the client get the response to “${request.new?.[0].x}”`, id, time, result })
    const node = c && journal.at(n).nodes[at]
    if (!node || !node.up) continue
    if (node.role === LEADER) add({ clause: `n-${at} win term ${node.term}`, id: 0, time })
    node.log.slice(node.log.firstIndex, node.commit).forEach(([term, id = 0, command, kind], i) => {
      const subject = command && !kind ? `“${command}”` : `entry ${node.log.firstIndex + i} of term ${term}`
      add({ clause: `${subject} commit`, id: command && !kind ? id : 0, time })
    })
  }
  return list
}

/** Returns the occurrences of a clause such as "N-2 get entry 3". @param {Journal} journal @param {string} clause @param {Case} c @returns {Happening[]} */
function findOccurrences(journal, clause, { original, changed, instead }) {
  const [, id, verb, index] =
    clause.match(/^N-(\d+) (get entry|learn that entry) (\d+)/)?.map(x => Number(x) || x) ?? []
  if (!verb) return listHappenings(journal).filter(other => other.clause.toLowerCase() === clause.toLowerCase())
  const delivered = instead[0].do === 'deliver' ? changed : original
  const { ended, created } = delivered.message(instead[0].message)
  const term = delivered.at(ended).nodes[Number(id)].log.term(Number(index))
  /** @param {NodeState} node */
  const holds = ({ log, commit }) =>
    verb === 'get entry'
      ? log.snapshotIndex >= Number(index) || log.at(Number(index))?.[0] === term
      : commit >= Number(index)
  const event = journal.events(created).find(({ at, n }) => at === id && holds(journal.at(n).nodes[at ?? 0]))
  return event ? [{ clause, id: 0, time: event.t ?? 0 }] : []
}

/** Returns the occurrences of a clause that `here` has and `there` lacks. @param {Journal} here @param {Journal} there @param {string} clause @param {Case} c */
const findOnlyIn = (here, there, clause, c) =>
  findOccurrences(here, clause, c).filter(({ id }) => !findOccurrences(there, clause, c).some(other => other.id === id))

/** Returns the pairs of equal occurrences in the original and the changed run. @param {string} clause @param {Case} c */
const findPairs = (clause, c) =>
  findOccurrences(c.original, clause, c).flatMap(old =>
    findOccurrences(c.changed, clause, c).flatMap(other => (other.id === old.id ? [[old, other]] : [])),
  )

/** Reports whether the runs agree on the happenings that `matches` selects, up to a time. @param {Case} c @param {RegExp} matches @param {string} [limit] */
function agree({ original, changed }, matches, limit) {
  const isTimed = original.at(original.length).run
  const end = limit ? parseTime(limit) : isTimed ? endOf(original) : Infinity
  const [old, other] = [original, changed].map(journal =>
    listHappenings(journal)
      .filter(({ clause, time }) => time <= end && matches.test(clause))
      .map(({ clause, id, time, result }) => [clause, id, result, isTimed ? time : 0].join())
      .sort(),
  )
  return old.join() === other.join()
}

/** @param {Journal} journal @param {string} kind @param {number} node @returns {boolean[]} whether each such action hit a leader */
const listHits = (journal, kind, node) =>
  journal
    .events()
    .filter(({ k, at, v }) => k === kind && at === node && !v)
    .map(({ n }) => journal.at(n - 1).nodes[node])
    .map(({ up, role }) => Boolean(up) && role === LEADER)

/** @param {Journal} journal */
const listTimeouts = journal => journal.events().flatMap(({ c = [] }) => c.filter(([field]) => field === 'electionDue'))

const VERB = '(win|commit|get|learn)'

/** Each form of sentence, and the test of its claim. @type {[RegExp, (c: Case, ...groups: string[]) => unknown][]} */
const CLAIMS = [
  [
    new RegExp(`^(.+) does not ${VERB}(.*) before the run ends\\.$`),
    (c, who, verb, what) => findOnlyIn(c.original, c.changed, `${who} ${verb}${what}`, c).length,
  ],
  [
    /^(N-\d+) does not (win term \d+)\. (N-\d+) wins (term \d+) instead\.$/,
    (c, loser, lost, winner, term) =>
      findOnlyIn(c.original, c.changed, `${loser} ${lost}`, c).length &&
      findOnlyIn(c.changed, c.original, `${winner} win ${term}`, c).length,
  ],
  [
    new RegExp(`^Now (.+?) ${VERB}s(.*)\\.$`),
    (c, who, verb, what) => findOnlyIn(c.changed, c.original, `${who} ${verb}${what}`, c).length,
  ],
  [
    new RegExp(`^(.+) still ${VERB}s(.*), but (.+) (later|sooner)\\.$`),
    (c, who, verb, what, ms, direction) =>
      findPairs(`${who} ${verb}${what}`, c).some(
        ([old, other]) => other.time - old.time === parseTime(ms) * (direction === 'later' ? 1 : -1),
      ),
  ],
  [new RegExp(`^(.+) still ${VERB}s([^,]*)\\.$`), (c, who, verb, what) => findPairs(`${who} ${verb}${what}`, c).length],
  [
    /^The client gets (.+), but it is “(.*)” instead of “(.*)”\.$/,
    (c, what, result, oldResult) =>
      result !== oldResult &&
      findPairs(`the client get ${what}`, c).some(
        ([old, other]) => old.result === oldResult && other.result === result,
      ),
  ],
  [/^Leaders and commits do not change(?: in the first (.+))?\.$/, (c, limit) => agree(c, /./, limit)],
  [/^The responses to clients do not change(?: in the first (.+))?\.$/, (c, limit) => agree(c, /response/, limit)],
  [
    /^With this change, (N-\d+) wins (term \d+)\. The original run ends before that time\.$/,
    (c, who, term) => findOnlyIn(c.changed, c.original, `${who} win ${term}`, c)[0]?.time > endOf(c.original),
  ],
  [
    /^After that, the random timeouts differ\.$/,
    c => !agree(c, / win /) && listTimeouts(c.original).some((due, i) => due[1] !== listTimeouts(c.changed)[i]?.[1]),
  ],
  [
    /^At the time of the (crash|isolation|command) (?:of|“.+” to) N-(\d+), that node is no longer the leader\.$/,
    ({ original, changed }, action, node) => {
      const kind = { isolation: 'network', command: 'ask' }[action] ?? action
      const [old, other] = [original, changed].map(journal => listHits(journal, kind, Number(node)))
      return old.some((hit, i) => hit && other[i] === false)
    },
  ],
  [
    /^(\d+) delayed messages? (?:is|are) then lost\.$/,
    ({ changed, instead }, count) =>
      changed.events().filter(({ k, m }) => k === 'lose' && instead.some(({ message }) => message === m)).length ===
      Number(count),
  ],
  [
    /^Later messages on the same link wait behind it\.$|^Later messages on the same links wait behind them\.$/,
    ({ changed, instead }) =>
      instead.every(({ message: id }) => {
        const { message, ended } = changed.message(id)
        const delay = changed.events().findLast(({ k, m }) => k === 'delay' && m === id)?.n ?? 0
        const later = changed
          .events(delay, ended || changed.length)
          .flatMap(event => event.new ?? [])
          .filter(({ f, o }) => f === message.f && o === message.o)
          .map(other => changed.message(other.id))
        if (changed.message(id).outcome === 'lose') return false
        return later.length > 0 && later.every(other => other.outcome !== 'handle' || other.ended > (ended || Infinity))
      }),
  ],
]

const cases = await loadCases()

/** @param {Case} c */
const describeCase = ({ seed, instead }) =>
  `run ${seed} with ${JSON.stringify(instead)}. Print it with: go run ./tests/parity -what-ifs -runs ${seed + 1}`

test('the question of a what-if names the messages that were changed, and how', () => {
  for (const c of cases) {
    const { question, messages } =
      judgeWhatIf(c.original, c.changed) ?? assert.fail(`no verdict for ${describeCase(c)}`)
    const [{ do: verb, ms, message }] = c.instead
    const outcome =
      { drop: '(is|are) dropped', deliver: 'not dropped' }[verb] ?? (ms ? `delayed by ${ms} ms` : 'held back')
    const { f: sender } = c.original.message(message).message
    const expected = c.instead.map(change => change.message)
    assert.deepEqual(messages, expected, describeCase(c))
    assert.match(question, new RegExp(`from (N-${sender}|the client) .*${outcome}\\?$`), describeCase(c))
  }
})

test('every sentence of a verdict is true of both journals, and every form of sentence occurs', () => {
  const unused = new Set(CLAIMS.map(([form]) => form))
  /** @type {string[]} */
  const untrue = []
  for (const c of cases) {
    for (const { text } of judgeWhatIf(c.original, c.changed)?.sentences ?? []) {
      const [form, isTrue] = CLAIMS.find(([form]) => form.test(text)) ?? assert.fail(`no check for “${text}”`)
      unused.delete(form)
      if (!isTrue(c, ...(text.match(form) ?? []).slice(1))) untrue.push(`“${text}” in ${describeCase(c)}`)
    }
  }
  assert.deepEqual(untrue, [])
  if (!IS_SAMPLE) assert.deepEqual([...unused], [])
})
