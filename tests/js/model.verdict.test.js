// Tests the verdicts of particular what-ifs and comparisons of rules. model.what-if-claims.test.js tests random ones.

import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, test } from 'node:test'
import { listBroadcast } from '../../static/js/model/messages/broadcasts.js'
import { Replayer } from './replays.js'

/** @import { Message } from '../../static/js/model/schema/schema.js' */
/** @import { PlayedRun } from './replays.js' */

const replayer = new Replayer()
after(() => replayer.close())

/** The cluster of a first visit, in which N-3 wins term 1. */
const FIRST_VISIT = 'nodes: 5\nseed: 3\nrules: {maxEntries: 8}\ntimers: {mode: running}'
const COMMAND = '{wait: 400}, {request: {node: N-3, command: set x 1}}'

/** @param {string} steps @param {string} [settings] */
const play = (steps, settings = FIRST_VISIT) => replayer.play({ scenario: `title: Test\n${settings}\nsteps: [${steps}]` })

/** Returns the ID of the first matching message that arrives. @param {PlayedRun} run @param {(message: Message) => unknown} matches */
const findMessage = ({ journal }, matches) => journal.events().find(({ k, m = 0 }) => k === 'handle' && matches(journal.message(m).message))?.m ?? assert.fail('no such message')

/** @param {PlayedRun} run @param {(message: Message) => unknown} matches */
const drop = (run, matches) => replayer.whatIf(run, 'drop', [findMessage(run, matches)])

/** @param {PlayedRun} run @param {(message: Message) => unknown} matches */
const dropAll = (run, matches) => replayer.whatIf(run, 'drop', listBroadcast(run.journal, findMessage(run, matches)))

/** @param {PlayedRun} run @param {(message: Message) => unknown} matches */
const delay = (run, matches) => replayer.whatIf(run, 'delay', [findMessage(run, matches)])

/** @param {Message} message */
const carriesCommand = ({ e }) => e?.some(entry => entry[2] === 'set x 1')

/** @param {import('./replays.js').Replay} replay @param {string} text */
const assertVerdict = ({ verdict }, text) => assert.equal(verdict.text, text)

test('the button drops one vote after another, until the election fails', async () => {
  const chain = await replayer.followButton(await drop(await play('{wait: 400}'), ({ y }) => y === 'rvr'), 5)
  assert.equal(chain.length, 3)
  assertVerdict(chain[0], '@1')
  assertVerdict(chain[2], '@2')
  const [{ verdict, changed }] = chain
  assert.match(verdict.next?.label ?? '', /^Drop N-\d’s vote too$/)
  assert.deepEqual(verdict.next?.messages, [changed.journal.event(verdict.focus.seq).m])
})

test('the button drops one retry after another, until the follower times out', async () => {
  const chain = await replayer.followButton(await drop(await play(`${COMMAND}, {wait: 200}`), carriesCommand), 8)
  assertVerdict(chain[0], '@3')
  assertVerdict(chain[1], '@4')
  assertVerdict(chain[chain.length - 1], '@5')
})

test('another winner does not seem to lose a command', async () => {
  assertVerdict(await dropAll(await play(`${COMMAND}, {wait: 200}`), ({ y }) => y === 'rv'), '@6')
})

test('pre-vote and sessions do not seem to lose or add a command', async () => {
  const run = await play('{wait: 400}, {crash: N-3}, {wait: 400}, {request: {node: N-1, command: set x 1}}, {wait: 100}')
  assertVerdict(await replayer.toggleRule(run, 'preVote'), '@7')
  assertVerdict(await replayer.toggleRule(run, 'sessions'), '@8')
})

test('a dropped request is a loss even if the run ended before its commit, and a stacked what-if recalls it', async () => {
  const first = await drop(await play(`${COMMAND}, {wait: 20}`), ({ y }) => y === 'cq')
  assertVerdict(first, '@9')
  const second = await drop(first.changed, ({ y, id }) => y === 'ae' && id > first.messages[0])
  assert.deepEqual(second.verdict.notes, ['With all your changes, “set x 1” never commits.'])
})

test('a late message changes nothing once another has overtaken it', async () => {
  const run = await play(`${COMMAND}, {wait: 400}`)
  assertVerdict(await delay(run, message => carriesCommand(message) && message.o === 4), '@10')
  assertVerdict(await delay(run, ({ y, mi }) => y === 'aer' && mi === 2), '@11')
})

test('a lost command is said not to have been committed', async () => {
  const run = await play(`${COMMAND}, {timed: {until: {sent: AppendEntries}}}, {wait: 15}, {crash: N-3}, {wait: 400}, {restart: N-3}, {wait: 300}`)
  assertVerdict(await dropAll(run, carriesCommand), '@12')
})

test('a membership change has its own outcome, and needs both majorities', async () => {
  const steps = '{timeout: N-1}, {wait: 100}, {request: {node: N-1, command: join N-4}}, {wait: 300}, {request: {node: N-1, command: add x 1}}, {wait: 100}'
  const run = await play(steps, 'timers: {mode: running}\nrules: {jointConsensus: true}')
  assertVerdict(await drop(run, ({ y }) => y === 'cq'), '@13')
  assertVerdict(await drop(run, ({ y, mi }) => y === 'aer' && mi === 2), '@14')
})

test('a candidate still wins when every message is delivered by hand', async () => {
  const routes = ['12', '21', '12', '21', '13', '13', '31', '31']
  const run = await play(`{timeout: N-1}, ${routes.map(([from, to]) => `{deliver: {from: N-${from}, to: N-${to}}}`)}`, '')
  assertVerdict(await drop(run, ({ y }) => y === 'rvr'), '@15')
})

test('without timers, the verdict says why nothing recovers', async () => {
  const scenario = readFileSync(new URL('../../scenarios/reference/test_command_2_leaders_2.yaml', import.meta.url), 'utf8')
  assertVerdict(await drop(await replayer.play({ scenario }), ({ y, f, t }) => y === 'rvr' && f === 3 && t === 2), '@16')
})

test('etcd has the same reasons, without its unknown election timer', async () => {
  const run = await play('{wait: 800}', 'implementation: etcd\ntimers: {mode: running}')
  assertVerdict(await drop(run, ({ y }) => y === 'rvr'), '@17')
  assertVerdict(await drop(run, ({ fn }) => fn === 'MsgHeartbeat'), '@18')
})
