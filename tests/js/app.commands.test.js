// Tests the command registry against the simulator's list of actions, and the search that the palette performs on it.

import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { test } from 'node:test'
import { Branches } from '../../static/js/app/session/branches.js'
import { listCommands, searchCommands } from '../../static/js/app/commands/commands.js'
import { listShortcuts } from '../../static/js/app/commands/shortcuts.js'
import { CONFIG_SETTINGS } from '../../static/js/app/settings/settings.js'
import { Store } from '../../static/js/app/store.js'
import { RULES } from '../../static/js/model/schema/schema-rules.js'
import { splitAtMatches } from '../../static/js/model/text/text-search.js'
import { playScenario } from './journals.js'

const ROOT = new URL('../../', import.meta.url)

/** The actions that only scenario files and the API can perform. */
const SCRIPT_ONLY_VERBS = ['campaign', 'send', 'section', 'join', 'leave']

const { journal, config } = await playScenario(`title: Every kind of state
disk: buffered
steps:
  - timeout: N-1
  - drain
  - request: {node: N-1, command: set x 1}
  - drain
  - heartbeat: N-1
  - heartbeat: N-1
  - delay: {from: N-1, to: N-2}
  - request: {node: N-1, command: set x 2}
  - pause: N-2
  - isolate: N-2
  - crash: N-3
`)

const { journal: foreignJournal } = await playScenario(
  'title: Another implementation\nimplementation: etcd\nsteps: [{timeout: N-1}]',
)

/** The scenarios of the catalog in these tests. @type {any[]} */
const SCENARIOS = [{ name: 'first-election', title: 'Leader election', lessonNumber: 2 }]

/**
 * Returns the commands at an event of the run, and a list that records what they do.
 * @param {Partial<import('../../static/js/app/store.js').View>} view
 * @param {string} [query]
 */
function getCommands(view, query, run = journal) {
  const branches = new Branches(3)
  branches.update({ id: 1, name: 'main', parent: 0, forkPoint: 0, length: run.length })
  branches.append(1, 0, run.events(0, run.length))
  const store = new Store()
  store.set({ page: 'session', sessionScreen: 'playground', connection: 'open', branches, config, ...view })
  /** @type {[method: string, ...args: any[]][]} */
  const calls = []
  const record =
    (/** @type {string} */ method) =>
    (/** @type {any[]} */ ...args) =>
      void calls.push([method, ...args])
  const app = new Proxy(/** @type {any} */ ({ store, listClassShortcuts: null }), {
    get: (fields, name) => (Object.hasOwn(fields, name) ? fields[name] : record(String(name))),
  })
  return { app, store, calls, commands: listCommands(app, record('openDialog'), SCENARIOS, query) }
}

const electedAt =
  Array.from({ length: journal.length }, (_, n) => n).find(n => journal.at(n).nodes[1].commitIndex > 0) ?? 0

/** Returns the results of a search, best first. @param {string} query @param {number} [cursor] */
const search = (query, cursor = electedAt) =>
  searchCommands(getCommands({ cursor }, query).commands, query).flatMap(({ commands }) => commands)

const moduleSources = readdirSync(new URL('static/js/', ROOT), { recursive: true, encoding: 'utf8' })
  .filter(file => file.endsWith('.js'))
  .map(file => readFileSync(new URL(`static/js/${file}`, ROOT), 'utf8'))

/** Returns the verbs in the module that defines a dialog. @param {string} element */
function findDialogVerbs(element) {
  const source = moduleSources.find(text => text.includes(`defineComponent('${element}'`))
  assert.ok(source, `no module defines ${element}`)
  return [...source.matchAll(/\bdo: ([^,}]*)/g)].flatMap(([, value]) => value.match(/(?<=')\w+(?=')/g) ?? [])
}

test('the palette reaches every action of the simulator', () => {
  const declarations = readFileSync(new URL('raft/sim/action.go', ROOT), 'utf8').matchAll(/ Verb = "(\w+)"/g)
  const verbs = [...declarations].map(([, verb]) => verb)
  assert.ok(verbs.length > 30)
  const reached = new Set(SCRIPT_ONLY_VERBS)
  const ownMoments = Array.from({ length: journal.length - 2 }, (_, i) => getCommands({ cursor: i + 3 }))
  for (const { commands, calls } of [...ownMoments, getCommands({ cursor: 3 }, '', foreignJournal)]) {
    for (const { group, label, disabledReason, run } of commands)
      if (!disabledReason && /^(Actions|Messages|Network) | (Deliver all|Play or pause)/.test(`${group} ${label}`))
        run()
    for (const [method, argument] of calls) {
      if (method === 'act') reached.add(argument.do)
      if (method === 'deliverAll') reached.add('run')
      if (method === 'togglePlay') reached.add('timers')
      if (method === 'openDialog') for (const verb of findDialogVerbs(argument)) reached.add(verb)
    }
  }
  assert.deepEqual(
    verbs.filter(verb => !reached.has(verb)),
    [],
  )
})

test('every command is distinct, and is the first result for its own label', () => {
  const { commands } = getCommands({ cursor: journal.length })
  const keys = commands.map(({ group, label, id }) => `${group} ${label} ${id}`)
  assert.deepEqual(
    keys.filter((key, i) => keys.indexOf(key) !== i),
    [],
  )
  for (const { label } of commands) assert.equal(searchCommands(commands, label)[0].commands[0].label, label)
})

test('every rule, setting and shortcut has a command', () => {
  const { app, commands } = getCommands({ cursor: electedAt })
  const labels = commands.map(({ label }) => label.toLowerCase())
  /** @param {{title: string}} setting */
  const hasCommand = ({ title }) => labels.some(label => label.includes(title.toLowerCase()))
  for (const setting of CONFIG_SETTINGS) assert.ok(hasCommand(setting), setting.title)
  // The rules of the raftengine profile are offered only while they are in use.
  for (const rule of RULES) assert.equal(hasCommand(rule), rule.kind !== 'dialect', rule.title)
  const active = listShortcuts(app, () => {}).filter(({ hidden, shortcut }) => !hidden && shortcut !== 'Ctrl K')
  assert.deepEqual(
    commands.flatMap(({ shortcut }) => shortcut ?? []),
    [...new Set(active.map(({ shortcut }) => shortcut))],
  )
})

test('a short query finds the command that the user means', () => {
  for (const [query, label] of [
    ['crash 2', 'Crash N-2'],
    ['n2 CRASH', 'Crash N-2'],
    ['timeout 3', 'Time out N-3'],
    ['leader', 'Crash the leader'],
    ['isolate 2', 'Isolate N-2 and hold'],
    ['isolate the leader', 'Isolate the leader and hold'],
    ['transfer 3', 'N-1: Transfer leadership to N-3'],
    ['prevote rule', 'Hold a pre-vote before an election'],
    ['dark', 'Theme: Dark'],
    ['export', 'Export…'],
    ['csv', 'Export…'],
    ['handout', 'Export…'],
    ['event 7', 'Go to event 7'],
    ['lesson 2', 'Leader election'],
  ])
    assert.equal(search(query)[0]?.label, label, query)
  assert.match(search('drop', journal.length)[0].label, /^Drop .* from N-1 to N-\d$/)
  assert.match(search('N-1 cut the link to N-2')[0].detail ?? '', /^holds its messages/)
  assert.deepEqual(search('crash 12'), [])
})

test('an unavailable command gives its reason and ranks below the available ones', () => {
  const results = search('time out').filter(({ label }) => label.startsWith('Time out'))
  assert.deepEqual(
    results.map(({ label, disabledReason }) => [label, disabledReason]),
    [
      ['Time out N-2', ''],
      ['Time out N-3', ''],
      ['Time out N-1', 'a leader does not start elections'],
    ],
  )
  const { commands } = getCommands({ cursor: electedAt, readOnlyReason: 'This link is read-only.' })
  assert.equal(commands.find(({ label }) => label === 'Crash N-2')?.disabledReason, 'This link is read-only.')
})

test('without a run, only the commands that need none are listed', () => {
  const { commands } = getCommands({ page: 'home' })
  assert.deepEqual([...new Set(commands.map(({ group }) => group))].sort(), ['Go to', 'Help', 'Learn', 'Settings'])
})

test('a lesson offers no actions, and opens the playground for a command that needs it', () => {
  const scenario = /** @type {any} */ ({ sections: [] })
  const { commands, calls } = getCommands({ cursor: electedAt, sessionScreen: 'player', scenario })
  assert.ok(!commands.some(({ group }) => group === 'Actions'))
  commands.find(({ label }) => label === 'Rename this branch…')?.run()
  assert.deepEqual(calls, [
    ['showSessionScreen', 'playground'],
    ['openDialog', 'rp-rename-dialog', { branch: 1 }],
  ])
})

test('the preview of a lesson postpones every command that needs a session or the playground', () => {
  const scenario = /** @type {any} */ ({ sections: [] })
  const { commands, calls, store } = getCommands({
    cursor: electedAt,
    sessionScreen: 'player',
    scenario,
    preview: 'shown',
  })
  const independent = ['Playback', 'View', 'Presentation', 'Settings', 'Go to', 'Help', 'Learn']
  const postponed = commands.filter(({ group }) => !independent.includes(group))
  for (const { run } of postponed) run()
  assert.deepEqual(
    calls.map(([method]) => method),
    postponed.map(() => 'afterPreview'),
  )

  const [, resume] = calls[postponed.findIndex(({ label }) => label === 'Open the model checker')]
  calls.length = 0
  store.set({ preview: '' })
  resume()
  assert.deepEqual(calls, [
    ['showSessionScreen', 'playground'],
    ['showPanel', 'search'],
  ])
})

test('highlighting keeps the text intact for any query', () => {
  assert.deepEqual(splitAtMatches('Crash N-2 of 12', '2 cra'), ['', 'Cra', 'sh N-', '2', ' of 12'])
  for (const query of ['', '(', '\\', '[a', '5.4.*', '$1', 'İ'])
    assert.equal(splitAtMatches('Rule (§5.4.2) $1', query).join(''), 'Rule (§5.4.2) $1')
})
