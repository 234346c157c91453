// Runs the compiled WebAssembly module in Node.js and talks to it as worker.js does.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { EventEmitter, on, once } from 'node:events'
import { mkdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { after, test } from 'node:test'
import { gunzipSync } from 'node:zlib'
import { PROTOCOL_VERSION } from '../../static/js/model/schema/schema.js'

/** The limits on the downloads. A new dependency or a use of text/template can add a megabyte. */
const MAX_GZIPPED_BYTES = { worker: 5_330_000, etcd: 1_950_000 }

const directory = 'node_modules/.cache/raftplay/wasm-test'
mkdirSync(directory, { recursive: true })
execFileSync('go', ['run', './cmd/genwasm', directory], { stdio: 'pipe' })
/** Returns a module as a site publishes it. @param {string} name */
const readGzipped = name => readFileSync(`${directory}/${name}.wasm.gz`)
const goRoot = execFileSync('go', ['env', 'GOROOT'], { encoding: 'utf8' }).trim()
createRequire(import.meta.url)(`${goRoot}/lib/wasm/wasm_exec.js`)

/** Emits each message from the worker under its ID, or under its type if it is not about a request or connection. */
const messages = new EventEmitter()
const globals = /** @type {any} */ (globalThis)
// Like postMessage, both directions go through the event loop, which a busy worker must let run.
globals.raftplayWorker = {
  database: 'test',
  post: (/** @type {any} */ m) =>
    setImmediate(() => messages.emit(m.type === 'needFile' ? m.type : String(m.id ?? m.type), m)),
}
const send = (/** @type {object} */ m) => setImmediate(() => globals.raftplayWorker.receive(m))

/** @param {Uint8Array<ArrayBuffer>} wasm */
async function instantiate(wasm) {
  const go = new globals.Go()
  return { go, instance: (await WebAssembly.instantiate(wasm, go.importObject)).instance }
}

/** @type {any[]} */
const programs = []

/** @param {string} name */
async function startModule(name) {
  const { go, instance } = await instantiate(gunzipSync(readGzipped(name)))
  programs.push(go)
  void go.run(instance)
}

messages.on('needFile', async ({ id, name }) => {
  await startModule(name)
  send({ type: 'file', id })
})
await startModule('worker')
const [ready] = await once(messages, 'ready')

// The worker never exits, and its timers would keep Node.js running.
after(() => {
  for (const go of programs) for (const timer of go._scheduledTimeouts.values()) clearTimeout(timer)
})

let lastId = 0

/**
 * Sends a request. The lines of its JSON response arrive one chunk at a time.
 * @param {string} method @param {string} path @param {object} [body] @param {string} [key]
 */
function request(method, path, body, key = '') {
  const id = ++lastId
  const replies = on(messages, String(id))
  const headers = { 'Content-Type': 'application/json', Authorization: `Bearer ${key}` }
  send({ type: 'request', id, method, path, headers, body: JSON.stringify(body) })
  async function* readLines() {
    for await (const [m] of replies) {
      if (m.type === 'end') return
      if (m.type === 'chunk') yield JSON.parse(Buffer.from(m.bytes).toString())
    }
  }
  return { id, lines: readLines() }
}

test('the downloads stay within their size limits', () => {
  for (const [name, limit] of Object.entries(MAX_GZIPPED_BYTES)) {
    const size = readGzipped(name).length
    assert.ok(size <= limit, `the ${name} module has ${size} bytes when gzipped`)
  }
})

test('merging the data segments leaves the initial memory unchanged', async () => {
  execFileSync('go', ['build', '-trimpath', '-buildvcs=false', '-ldflags=-s -w', '-o', directory, './cmd/wasm/...'], {
    env: { ...process.env, GOOS: 'js', GOARCH: 'wasm' },
  })
  const readMemory = async (/** @type {Uint8Array<ArrayBuffer>} */ wasm) =>
    Buffer.from(/** @type {WebAssembly.Memory} */ ((await instantiate(wasm)).instance.exports.mem).buffer)
  for (const [name, program] of Object.entries({ worker: 'wasm', etcd: 'etcd' })) {
    const [linked, merged] = [readFileSync(`${directory}/${program}`), gunzipSync(readGzipped(name))]
    assert.ok(!merged.equals(linked) && (await readMemory(merged)).equals(await readMemory(linked)), name)
  }
})

test('only a run of etcd loads etcd’s module', async () => {
  await request('POST', 'api/sessions', {}).lines.next()
  assert.equal(programs.length, 1)
  for (const implementation of ['etcd', 'etcd-prevote']) {
    const { value } = await request('POST', 'api/sessions', { config: { implementation } }).lines.next()
    assert.ok(value.session, implementation)
    assert.equal(programs.length, 2)
  }
})

test('the worker reports that IndexedDB is missing and keeps sessions in memory', async () => {
  assert.match(ready.storageError, /store data/)
  const { value: keys } = await request('POST', 'api/sessions', { config: { implementation: 'etcd' } }).lines.next()
  const id = ++lastId
  const replies = on(messages, String(id))
  send({ type: 'connect', id, path: `api/sessions/${keys.session}/live` })
  const seen = []
  for await (const [m] of replies) {
    seen.push(m.type === 'message' ? JSON.parse(m.text).type : m.type)
    if (m.type === 'open')
      send({ type: 'send', id, text: JSON.stringify({ do: 'hello', version: PROTOCOL_VERSION, key: keys.key }) })
    if (seen.at(-1) === 'events') send({ type: 'close', id })
    if (m.type === 'closed') break
  }
  assert.deepEqual([...seen.slice(0, 3), seen.at(-1)], ['open', 'welcome', 'events', 'closed'])
})

test('a running search can be canceled', async () => {
  const { value: keys } = await request('POST', 'api/sessions', {}).lines.next()
  const endless = { branch: 1, budget: { timeouts: 9, crashes: 9, heartbeats: 9 }, goal: 'Log Matching' }
  const search = request('POST', `api/sessions/${keys.session}/search`, endless, keys.key)
  const phases = ['started']
  for await (const { progress, error } of search.lines) {
    const phase = error ? 'canceled' : !progress ? 'finished' : 'running'
    if (phase === phases.at(-1)) continue
    phases.push(phase)
    if (phase === 'running') send({ type: 'cancel', id: search.id })
  }
  assert.deepEqual(phases, ['started', 'running', 'canceled'])
})
