import assert from 'node:assert/strict'
import { test } from 'node:test'
import { describeRetention } from '../../static/js/app/sharing/retention.js'
import {
  parseClassRoute,
  parseClassCode,
  parsePastedLink,
  formatClassCode,
  getAddressScope,
} from '../../static/js/class/class-code.js'
import {
  buildAnswerRows,
  questionFromLesson,
  questionFromMessage,
  explainAnswer,
} from '../../static/js/class/class-questions.js'

test('an address is classified by where phones can reach it from', () => {
  const hosts = {
    machine:
      'localhost localhost. a.localhost 127.0.0.1 127.9.9.9 [::1] 0.0.0.0 [::] [::ffff:7f00:1] 169.254.3.4 [fe80::1] host.docker.internal',
    network: '10.0.0.5 192.168.1.5 172.16.0.1 172.31.9.9 100.64.0.1 [fd12::1] laptop laptop.local raft.home.arpa',
    internet: 'raft.example.org localhost.example.org 10.example.org 172.32.0.1 100.128.0.1 8.8.8.8 [2001:db8::1]',
  }
  for (const [scope, names] of Object.entries(hosts))
    for (const name of names.split(' ')) assert.equal(getAddressScope(name), scope, name)
})

test('class codes are parsed regardless of case and separators', () => {
  for (const typed of ['KQMRWF', 'kqm rwf', ' KQM-RWF ']) assert.equal(parseClassCode(typed), 'KQMRWF')
  for (const typed of ['KQMRW', 'KQMRWFF', 'KQMRW1', 'KQMAWF', '']) assert.equal(parseClassCode(typed), '')
  assert.equal(formatClassCode('KQMRWF'), 'KQM RWF')
})

test('a pasted link opens its class on this server, whichever address it has', () => {
  const key = 'ABCDEFGHIJKLMNOPQRSTUVW234'
  const hash = `#/class/KQMRWF/${key}`
  const accepted = [
    `http://192.168.1.5:8080/${hash}`,
    `My link: <https://example.edu/raft/${hash}>.`,
    hash.toLowerCase(),
  ]
  for (const text of accepted) assert.equal(parsePastedLink(text), hash, text)
  for (const text of ['KQMRWF', '#/class/KQMRWF', hash.slice(0, -1), `#/class/KQMAWF/${key}`])
    assert.equal(parsePastedLink(text), '', text)
})

test('class URLs route to the creation form, the join form, the class or the projector view', () => {
  assert.deepEqual(parseClassRoute('#/class/new?link=x'), { to: 'new', code: '', key: '' })
  assert.deepEqual(parseClassRoute('#/c/kqmrwf'), { to: 'join', code: 'KQMRWF', key: '' })
  assert.deepEqual(parseClassRoute('#/class/KQMRWF/secret'), { to: 'class', code: 'KQMRWF', key: 'secret' })
  assert.deepEqual(parseClassRoute('#/class/KQMRWF?projector'), { to: 'projector', code: 'KQMRWF', key: '' })
  assert.equal(parseClassRoute('#/c/oops').to, 'code')
})

test('the join form states how long data is stored', () => {
  assert.equal(describeRetention(2_592_000), 'for 30 days after its last use')
  assert.equal(describeRetention(7200), 'for 2 hours after its last use')
  assert.equal(describeRetention(0), 'until this server stops')
})

test('questions built from lessons and messages point at the right node or message', () => {
  const question = { prompt: 'Who wins?', node: 3, explanation: 'It asked first.', incorrect: { 1: 'It is down.' } }
  const asked = questionFromLesson({ key: '2.4', question, message: 0, number: 1 })
  assert.deepEqual(asked.lesson, { section: 2, step: 4 })
  assert.equal(asked.node, 3)

  const choices = [{ text: 'Yes', correct: true, explanation: '' }]
  /** @param {string} words */
  const targetOf = words =>
    questionFromLesson({ key: '1.1', question: { prompt: words, choices }, message: 0, number: 1 }).at
  assert.deepEqual(targetOf('N-3 asks N-2 for its vote. How will N-2 respond?'), { node: 2 })
  assert.deepEqual(targetOf('N-1 has voted for itself. How many others have to?'), { node: 1 })
  assert.equal(targetOf('Who wins?'), undefined)

  const request = /** @type {any} */ ({ id: 17, type: 'RequestVote', from: 3, to: 2, term: 2 })
  const about = questionFromMessage(request)
  assert.equal(about.prompt, 'N-3 sends N-2 a RequestVote. How will N-2 respond?')
  assert.deepEqual(about.at, { node: 2 })
  assert.deepEqual(questionFromMessage({ ...request, type: 'RequestVoteReply' }).at, { message: 17 })
})

const REVEALED_QUESTION = { id: 3, prompt: '?', answered: 26, counts: { 0: 9, 1: 14 }, correct: 1, revealed: true }

test('answers are tallied per choice or node, relative to the most popular answer', () => {
  const choices = [{ text: 'Yes' }, { text: 'No', explanation: 'Its log is more up to date.' }, { text: 'Nothing' }]
  const rows = buildAnswerRows({ ...REVEALED_QUESTION, answerKind: 'choice', choices }, [], [])
  assert.deepEqual(
    rows.map(({ label: sign, count, correct: right }) => [sign, count, right]),
    [
      ['A', 9, false],
      ['B', 14, true],
      ['C', 0, false],
    ],
  )
  assert.equal(rows[0].share, 9 / 14)
  assert.deepEqual(
    explainAnswer({ ...REVEALED_QUESTION, answerKind: 'choice', choices }, () => 0),
    ['Its log is more up to date.'],
  )
  assert.deepEqual(
    buildAnswerRows({ ...REVEALED_QUESTION, answerKind: 'node' }, [1, 2], []).map(row => row.label),
    ['N-1', 'N-2'],
  )
})

test('a student who picked the wrong node gets feedback followed by the explanation', () => {
  const question = {
    ...REVEALED_QUESTION,
    answerKind: /** @type {const} */ ('node'),
    ownAnswer: 2,
    explanation: 'It asked first.',
    incorrect: { 2: 'It is down.' },
  }
  assert.deepEqual(
    explainAnswer(question, () => 0),
    ['It is down.', 'It asked first.'],
  )
  assert.deepEqual(
    explainAnswer({ ...question, ownAnswer: 1 }, () => 0),
    ['It asked first.'],
  )
  assert.deepEqual(
    explainAnswer({ ...question, correct: undefined }, () => 0),
    [],
  )
})
