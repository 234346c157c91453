// Runs in which the timers keep firing while a fault lasts, so that one pattern of events repeats.
import { DEFAULT_SPEED } from '../../static/js/app/store.js'
import { playScenario } from './journals.js'

const COMMAND = 'request: {node: N-1, command: set x 1}'
const SNAPSHOT = ['crash: N-2', COMMAND, 'wait: 50', 'compact: N-1']

/** The scenario keys and the steps that start each pattern, once N-1 leads. @type {Record<string, [string, ...string[]]>} */
export const PATTERNS = {
  'no fault': [''],
  'a crashed follower': ['', 'crash: N-2', COMMAND],
  'a crashed follower without new entries': ['', 'crash: N-2'],
  'a crashed leader': ['', 'crash: N-1'],
  'a crashed follower in the production profile': ['profile: production', 'crash: N-2', COMMAND],
  'a paused follower': ['', 'pause: N-2', COMMAND],
  'a snapshot for a crashed follower': ['', ...SNAPSHOT],
  'an isolated candidate': ['', 'isolate: N-2', COMMAND],
  'an isolated candidate whose messages are held': ['', 'isolate: {node: N-2, mode: hold}', COMMAND],
  'an isolated pre-candidate': ['rules: {preVote: true}', 'isolate: N-2', COMMAND],
  'a pre-candidate that cannot hear the leader': ['rules: {preVote: true}', 'cut: {from: N-1, to: N-2}'],
  'a follower whose replies are lost': ['', 'cut: {from: N-2, to: N-1}', COMMAND],
  'a lossy link': ['', 'network: {from: N-2, to: N-1, lossPercent: 40}', COMMAND],
  'a network that duplicates messages': ['', 'network: {duplicatePercent: 20}', COMMAND],
  'an isolated leader': ['', 'isolate: N-1', COMMAND],
  'a leader in each partition': ['', 'partition: [N-1, N-2]', COMMAND],
  'a minority without a leader': ['', 'partition: [MINORITY]'],
  'a client that retries without a leader': ['clients: {timeout: 100}', 'crash: N-1', 'partition: [MINORITY]', COMMAND],
  'a client that retries at paused nodes': ['clients: {timeout: 100}', 'pause: EVERY', COMMAND],
  'a crashed follower of etcd': ['implementation: etcd', 'crash: N-2', COMMAND],
  'an isolated candidate of etcd': ['implementation: etcd', 'isolate: N-2', COMMAND],
  'an isolated pre-candidate of etcd': ['implementation: etcd-prevote', 'isolate: N-2', COMMAND],
}

/**
 * Plays a pattern in many short waits, as playback does. In its steps, MINORITY stands for the largest minority
 * without N-1, and a step with EVERY applies to each node.
 * @param {string} pattern  A key of PATTERNS.
 * @param {number} nodes
 * @param {number} seconds  The real duration of the playback at the default speed.
 * @returns {Promise<{journal: import('../../static/js/model/journal/journal.js').Journal, start: number}>} the run, and the
 *   number of events before the fault
 */
export async function playPattern(pattern, nodes, seconds) {
  const [keys, ...fault] = PATTERNS[pattern]
  const names = Array.from({ length: nodes }, (_, i) => `N-${i + 1}`)
  const steps = [
    'timeout: N-1',
    'drain',
    'timers: running',
    'wait: 120',
    ...fault.flatMap(step =>
      step.includes('EVERY')
        ? names.map(name => step.replace('EVERY', name))
        : step.replace('MINORITY', names.slice(1, (nodes + 1) / 2).join()),
    ),
    `repeat: {count: 100, steps: [{wait: ${(seconds * DEFAULT_SPEED) / 100}}]}`,
  ]
  const { journal } = await playScenario(
    `title: A pattern\nnodes: ${nodes}\n${keys}\nsteps:\n${steps.map(step => `  - ${step}\n`).join('')}`,
  )
  const startTime = (journal.events().find(event => event.kind === 'clock')?.time ?? 0) + 120
  return { journal, start: journal.events().findIndex(event => (event.time ?? 0) >= startTime) }
}
