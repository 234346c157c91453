// Test helpers that run the Go simulator and load its output as journals.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { Journal } from '../../static/js/model/journal/journal.js'
import { STRIDE } from './sample.js'

const root = new URL('../..', import.meta.url)

/** Returns the path of a Go binary that `npm test` builds before running the tests. @param {string} name */
export const binaryPath = name => fileURLToPath(new URL(`node_modules/.cache/raftplay/${name}`, root))

/**
 * @typedef {{Title: string, First: number, Nodes: number, Rows: {Event: number, Node: number, Op: string, Roles: string[], Deltas: string[]}[]}} GoTable
 * @typedef {{nodes?: number, clients?: number, rules?: Record<string, boolean>, event?: import('../../static/js/model/journal/types.js').Event, sha?: string,
 *   tables?: GoTable[]}} ParityLine
 * @param {string[]} flags  flags for tests/parity; "-tags probe" rebuilds it with a test-only message type
 * @param {(line: ParityLine) => void} onLine  called with each line of the program's JSON output
 */
export async function streamParityRuns(flags, onLine) {
  const probe = flags.indexOf('-tags')
  const [command, ...args] =
    probe < 0 ? [binaryPath('parity')] : ['go', 'run', ...flags.splice(probe, 2), './tests/parity']
  const go = spawn(command, [...args, `-stride=${STRIDE}`, ...flags], {
    cwd: root,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const ended = once(go, 'close')
  for await (const line of createInterface({ input: go.stdout })) onLine(JSON.parse(line))
  const [status] = await ended
  if (status !== 0) throw new Error(`tests/parity exited with status ${status}`)
}

/** @param {...string} flags @returns {Promise<{journal: Journal, clients: number}[]>} */
export async function randomRuns(...flags) {
  /** @type {{journal: Journal, clients: number}[]} */
  const all = []
  await streamParityRuns(flags, ({ nodes, clients = 1, event }) => {
    if (nodes) all.push({ journal: new Journal(nodes), clients })
    else if (event) all[all.length - 1].journal.append([event])
  })
  return all
}

/** The simulator's output by source. Many test files play the whole library. @type {Map<string, Promise<string>>} */
const playedScenarios = new Map()

/** Returns the JSON output of `raftplay run`. @param {string} source @param {string[]} flags */
async function runSimulator(source, ...flags) {
  const go = spawn(binaryPath('raftplay'), ['run', '--format', 'json', ...flags, '-'])
  go.stdin.end(source)
  // Many tests provoke warnings and violations, which would look like failures in the test's output.
  const [output, errors] = await Promise.all([text(go.stdout), text(go.stderr)])
  if (!output) throw new Error(`raftplay run failed: ${errors}`)
  return output
}

/**
 * Plays a scenario and returns its journal, its configuration and the checker's violations.
 * @param {string} source the scenario's YAML
 * @returns {Promise<{journal: Journal, config: import('../../static/js/net/wire.js').Config,
 *   violations: import('../../static/js/net/wire.js').Violation[]}>}
 */
export async function playScenario(source) {
  const output = playedScenarios.get(source) ?? runSimulator(source)
  playedScenarios.set(source, output)
  return parseRun(await output)
}

/** Counts a scenario's runs: the first, and one for each section that starts over. @param {string} source */
export const countRuns = source => 1 + (source.match(/^ +startOver:/gm)?.length ?? 0)

/** Plays a scenario and returns all of its runs. @param {string} source */
export async function playRuns(source) {
  const runs = []
  for (let run = 1; run <= countRuns(source); run++)
    runs.push(parseRun(await runSimulator(source, '--run', String(run))))
  return runs
}

/** @param {string} output  The JSON output of `raftplay run`. @returns {Awaited<ReturnType<typeof playScenario>>} */
function parseRun(output) {
  const { config, events, violations } = JSON.parse(output)
  const journal = new Journal(config.nodes)
  journal.append(events)
  return { journal, config, violations }
}

/** @param {...string} flags @returns {Promise<Journal[]>} */
export const randomJournals = async (...flags) => (await randomRuns(...flags)).map(run => run.journal)
