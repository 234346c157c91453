// Tests the pseudocode of particular events. tests/claims/pseudocode.js checks every event of random runs.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { Journal } from '../../static/js/model/journal/journal.js'
import { joinTokens, traceHandler } from '../../static/js/model/pseudocode/pseudocode.js'
import { explainCause } from '../../static/js/model/why/causes.js'
import { playScenario } from './journals.js'

/**
 * Plays a scenario and traces the last event that has the given note.
 * @param {string} source  the scenario's YAML, without a title @param {string} note
 */
async function play(source, note) {
  const { journal, config } = await playScenario(`title: Test\n${source}`)
  const event = journal.events().findLast(event => event.notes?.some(([name]) => name === note))
  assert.ok(event, `the run should have the note ${note}`)
  const rules = config.rules ?? {}
  return { journal, event, rules, result: traceHandler(journal, event, rules) }
}

/** Returns the question, the compared entries and the lines, where * marks a deciding line and - a skipped one. @param {Parameters<typeof play>} args */
async function trace(...args) {
  const { result } = await play(...args)
  assert.ok(typeof result !== 'string', `the event should have pseudocode, but the result is ${result}`)
  const lines = result.lines.map(({ condition, action, isReached, applies, decides }) => {
    const answer = isReached ? ` (${applies ? 'yes' : 'no'})` : ''
    const test = condition.length > 0 ? `if ${joinTokens(condition)}${answer} ` : ''
    return `${decides ? '* ' : isReached ? '' : '- '}${test}${joinTokens(action)}`.trim()
  })
  return { ...result, lines, text: lines.join('\n') }
}

/** Reads a file of the library, without its title. @param {string} name */
const readScenario = name =>
  readFileSync(new URL(`../../scenarios/${name}.yaml`, import.meta.url), 'utf8').replace(/^title: .*$/m, '')

/** N-3 keeps an entry from term 1 at index 2, where the leader of term 3 has one from term 2. */
const DIVERGED = `steps: [timeout: N-3, drain, request: {node: N-3, command: set x 9}, drop: {from: N-3, all: true}, crash: N-3,
  timeout: N-2, drain, timeout: N-1, drain, restart: N-3, heartbeat: N-1, drain]`

test('a rejection shows the values, the deciding branch, the skipped code and the compared entries', async () => {
  const { subtitle, question, lines, compared } = await trace(DIVERGED, 'prev-conflict')
  assert.equal(subtitle, 'N-3 receives AppendEntries from N-1')
  assert.equal(question, 'Why does N-3 reject entry 3?')
  assert.deepEqual(lines, [
    'if term 3 < currentTerm 1 (no) reject',
    'if term 3 > currentTerm 1 (yes) adopt the term',
    'follow N-1 and reset the election timer',
    'if prevLogIndex 2 > last index 2 (no) reject',
    '* if that entry’s term 1 ≠ prevLogTerm 2 (yes)',
    '* reject',
    '- store new entries, replacing any that conflict',
    '- N = min(leaderCommit, last index sent)',
    '- if N > commitIndex raise it to N',
    '- apply committed entries and reply with success',
  ])
  assert.deepEqual(compared, [
    { node: 3, index: 2 },
    { node: 1, index: 2 },
  ])
})

test('a line reads the values that earlier lines have set', async () => {
  const { text } = await trace('steps: [timeout: N-1, drain, timeout: N-2, drain]', 'vote-granted')
  assert.match(text, /term 2 > currentTerm 1 \(yes\)\n.*clear votedFor.*\nif votedFor none is another node \(no\)/)
})

test('the commit rule shows the replicas that the leader counted', async () => {
  const { question, text, compared } = await trace('nodes: 5\nsteps: [timeout: N-1, drain]', 'committed')
  assert.equal(question, 'Why does N-1 commit entry 1?')
  assert.match(
    text,
    /a majority of 1, 1, 1, 0, 0\nif N 1 > commitIndex 0 \(yes\)\n\* if entry N’s term 1 = currentTerm 1/,
  )
  assert.deepEqual(
    compared.map(({ node }) => node),
    [1, 2, 3],
  )
})

for (const { rule, note, line, steps = 'steps: [timeout: N-1, drain]' } of [
  { rule: 'votesOncePerTerm', note: 'vote-granted', line: /if votedFor/ },
  { rule: 'voteComparesLogs', note: 'vote-granted', line: /lastLogIndex/ },
  { rule: 'leaderStickiness', note: 'vote-granted', line: /leader is still active/ },
  { rule: 'preVote', note: 'election-started|pre-vote-started', line: /send PreVote/ },
  { rule: 'checksPrevLog', note: 'stored', line: /prevLogTerm/ },
  { rule: 'commitsOwnTermOnly', note: 'committed', line: /entry N’s term/ },
  { rule: 'fastBackup', note: 'next-index-lowered', line: /skip back/, steps: DIVERGED },
]) {
  test(`the rule ${rule} adds its line`, async () => {
    const [whenOff, whenOn = whenOff] = note.split('|')
    assert.match((await trace(`rules: {${rule}: true}\n${steps}`, whenOn)).text, line)
    assert.doesNotMatch((await trace(`rules: {${rule}: false}\n${steps}`, whenOff)).text, line)
  })
}

test('a node’s own rules take precedence', async () => {
  const source = 'nodes: 2\nsteps: [override: {node: N-2, rules: {voteComparesLogs: false}}, timeout: N-1, drain'
  assert.doesNotMatch((await trace(`${source}]`, 'vote-granted')).text, /lastLogIndex/)
  assert.match((await trace(`${source}, timeout: N-2, drain]`, 'vote-granted')).text, /lastLogIndex/)
})

test('there is no pseudocode unless the notes and the state agree on a described path', async () => {
  const { journal, event, rules } = await play(DIVERGED, 'prev-conflict')
  const [higherTerm] = event.notes ?? []
  /** @param {import('../../static/js/model/journal/types.js').Note} note */
  const withNote = note => traceHandler(journal, { ...event, notes: [higherTerm, note] }, rules)
  assert.equal(withNote(['prev-missing', 2, 2]), 'contradicted')
  assert.equal(withNote(['prev-conflict', 2, 1, 3]), 'contradicted')
  assert.equal(withNote(['request-to-earlier-incarnation', 1]), 'undescribed')
  assert.equal(traceHandler(journal, event, { ...rules, checksPrevLog: false }), 'contradicted')
  assert.equal((await play(DIVERGED, 'crashed')).result, 'no handler')

  const foreign = new Journal(3)
  foreign.append(
    journal
      .events()
      .map(event =>
        event.kind === 'start' ? { ...event, changes: [...(event.changes ?? []), ['foreign', 1]] } : event,
      ),
  )
  assert.equal(traceHandler(foreign, event, rules), 'no handler')
})

const READ = `rules: {readIndex: true}
steps: [timeout: N-1, drain, request: {node: N-1, command: get x}, drain]`

test('the reason for an event answers the question of its pseudocode', async () => {
  const behind = 'timeout: N-1, drain, isolate: N-3, request: {node: N-1, command: set x 1}, drain'
  /** @type {[source: string, note: string, answer: RegExp][]} */
  const cases = [
    [READ, 'read-round', /^Why does N-1 not serve the read yet\? Because a newer leader/],
    ['nodes: 1\nsteps: [timeout: N-1]', 'elected', /^Why does N-1 become leader\? Because N-1’s own vote/],
    ['steps: [campaign: N-1]', 'forced-election', /^Why does N-1 start an election\? Because it was told/],
    [
      'rules: {preVote: true}\nsteps: [timeout: N-1, drain]',
      'pre-vote-won',
      /^Why does N-1 start an election\? Because .* won the pre-vote/,
    ],
    [
      'steps: [timeout: N-1, timeout: N-2, deliver: {from: N-1, to: N-2}, deliver: {from: N-2, to: N-1, type: RequestVoteReply}]',
      'vote-counted',
      /^Why does N-1 not gain a vote\? Because N-2 rejected/,
    ],
    ['steps: [timeout: N-1, drain, heartbeat: N-1]', 'heartbeat', /^Why does N-1 send heartbeats\? Because followers/],
    [
      'steps: [timeout: N-1, drain, heartbeat: N-1, drain, heartbeat: N-1, drain]',
      'heartbeat-received',
      /^Why does N-\d store nothing\? Because a heartbeat carries no entries/,
    ],
    [`steps: [${behind}, heartbeat: N-1]`, 'heartbeat', /^Why does N-1 send entries\? Because .* carried entries/],
    [
      `steps: [${behind}, timeout: N-3, timeout: N-2, drain: {until: {elected: N-2}}, drop: {all: true}, heal,
        heartbeat: N-2, deliver: {from: N-2, to: N-3}]`,
      'prev-missing',
      /^Why does N-3 reject .*\? Because accepting the entries would leave a gap/,
    ],
    [
      readScenario('reference/test_follower_rewrite_1'),
      'log-truncated',
      /^Why does N-1 delete entries 2–3\? .* unchanged/,
    ],
    [readScenario('bugs/truncatesBeforeRejecting'), 'log-truncated', /^Why does N-2 delete entries 1–2\? .* unchanged/],
    [readScenario('bugs/keepsMatchingEntries'), 'log-truncated', /^Why does N-3 delete entries 2–3\? .* kept/],
    [
      `rules: {keepsMatchingEntries: false}
steps: [timeout: N-1, drain, request: {node: N-1, command: set x 1}, deliver: {to: N-2}, deliver: {to: N-3},
  drop: {from: N-3}, drain, heartbeat: N-1, drain]`,
      'log-truncated',
      /^Why does N-3 accept entry 2\?/,
    ],
    [
      readScenario('testdata/regressions/wiped-leader-with-lowered-term'),
      'stays-leader',
      /^Why does N-2 commit entry 3\? Because .* had stored the entry/,
    ],
  ]
  for (const [source, note, answer] of cases) {
    const { journal, event, result } = await play(source, note)
    const question = typeof result === 'string' ? result : result.question
    assert.match(`${question} ${explainCause(journal, { event: event.seq }).reason}`, answer)
  }
})

test('the commit rule does not match the reason for an acknowledgment that only confirms a read', async () => {
  assert.equal((await trace(READ, 'read-confirmed')).matchesReason, false)
  assert.equal((await trace(READ, 'committed')).matchesReason, true)
})
