// Runs test files in parallel worker processes. Usage: node tests/run-parallel.js WORKERS FILE...
//
// The files assigned to a worker share one server and one browser, because starting them for each file would take a
// third of the total time. If WORKERS is 0, the files run in the current process. If RAFTPLAY_JUNIT_DIR is set, each
// worker also writes a JUnit report there, from which ./check counts the tests.

import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { test } from 'node:test'
import { fileURLToPath, pathToFileURL } from 'node:url'

const [workerCount, ...files] = process.argv.slice(2)

/** Runs the test files sequentially in this process. @param {string[]} files */
async function runInProcess(files) {
  // The test runner calls the `after` hooks, which close the browser, as soon as it has no test left. This test keeps
  // it waiting for a file that is slow to load, such as one that builds the static site.
  let finishLoading = () => {}
  const loaded = new Promise(done => (finishLoading = () => done(null)))
  /** @type {string[]} */
  const failed = []
  void test('every test file loads', () => loaded.then(() => assert.deepEqual(failed, [])))
  for (const file of files) {
    try {
      await import(pathToFileURL(resolve(file)).href)
    } catch (error) {
      // A name pattern can skip the test above, so the failure is reported here too.
      console.error(`run-parallel: could not load ${file}:`, error)
      process.exitCode = 1
      failed.push(file)
    }
  }
  finishLoading()
}

/** A test that starts a static site takes this many times as long as others, because each page loads the simulator. */
const STATIC_SITE_WEIGHT = 2.5

/** Estimates how long a test file runs, in arbitrary units. @param {string} file */
async function estimateCost(file) {
  const source = await readFile(file, 'utf8')
  return source.length * (source.includes("from './site.js'") ? STATIC_SITE_WEIGHT : 1)
}

/**
 * Distributes files among workers by assigning each file, costliest first, to the least loaded worker.
 * @param {string[]} files
 * @param {number} workerCount
 */
async function distributeFiles(files, workerCount) {
  const estimates = await Promise.all(files.map(async file => ({ file, cost: await estimateCost(file) })))
  estimates.sort((a, b) => b.cost - a.cost)
  const groups = Array.from({ length: workerCount }, () => ({ files: /** @type {string[]} */ ([]), cost: 0 }))
  for (const { file, cost } of estimates) {
    const lightest = groups.reduce((lightest, group) => (group.cost < lightest.cost ? group : lightest))
    lightest.files.push(file)
    lightest.cost += cost
  }
  return groups.map(group => group.files).filter(files => files.length > 0)
}

/** Returns the flags that select a worker's reporters. @param {string[]} files */
function listReporterFlags(files) {
  // Unit tests are quick and numerous, so they get a line for each file instead of each test.
  const areUnitTests = files.every(file => basename(dirname(file)) === 'js')
  const reporter = areUnitTests ? new URL('file-reporter.js', import.meta.url).href : 'spec'
  const flags = [`--test-reporter=${reporter}`, '--test-reporter-destination=stdout']
  const directory = process.env.RAFTPLAY_JUNIT_DIR
  if (!directory) return flags
  return [...flags, '--test-reporter=junit', `--test-reporter-destination=${join(directory, basename(files[0]))}.xml`]
}

/** @param {string[]} files @returns {Promise<number>} the worker's exit code */
async function runWorker(files) {
  // Node.js 20 has a WebSocket client only with this flag.
  const args = ['--experimental-websocket', ...listReporterFlags(files), fileURLToPath(import.meta.url), '0', ...files]
  const worker = spawn(process.execPath, args, { stdio: 'inherit' })
  const [code] = await once(worker, 'exit')
  if (code !== 0)
    console.error(`run-parallel: tests failed in the worker that ran ${files.map(file => basename(file)).join(', ')}`)
  return code ?? 1
}

if (workerCount === '0') await runInProcess(files)
else {
  // Each file in tests/browsers selects the browser and the tests for its whole process, so it needs a dedicated worker.
  const browserFiles = files.filter(file => basename(dirname(file)) === 'browsers')
  const groups = await distributeFiles(
    files.filter(file => !browserFiles.includes(file)),
    Math.max(1, Number(workerCount) - browserFiles.length),
  )
  const codes = await Promise.all([...browserFiles.map(file => [file]), ...groups].map(runWorker))
  process.exitCode = Math.max(...codes)
}
