// Tests the transport of a static site with a fake worker and fake files.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { LiveConnection } from '../../static/js/net/live.js'
import { WorkerTransport } from '../../static/js/net/worker-transport.js'

/** @import { WorkerStatus } from '../../static/js/net/worker-transport.js' */

class FakeWorker {
  /** @type {any[]} */
  received = []
  isTerminated = false
  /** @type {any} */
  onmessage = null
  /** @type {any} */
  onerror = null

  /** @param {unknown} message */
  postMessage(message) {
    this.received.push(structuredClone(message))
  }

  terminate() {
    this.isTerminated = true
  }

  /** @param {...object} messages */
  send(...messages) {
    for (const data of messages) this.onmessage({ data })
  }
}

/** Waits until the pending promise callbacks have run. */
const settle = () => new Promise(resolve => setImmediate(resolve))

/** @param {string} text */
const encode = text => new TextEncoder().encode(text)

function setUp() {
  /** @type {Record<string, (init: RequestInit) => Response>} */
  const files = {
    'worker.js': () => new Response('script'),
    'worker.wasm.gz': () => new Response('12345678'),
    'etcd.wasm.gz': () => new Response('1234'),
    'scenarios.json': () => Response.json([{ name: 'a.yaml', text: 'title: A' }]),
    'responses.json': () => Response.json({ 'api/scenarios': 'catalog.json' }),
    'catalog.json': () => Response.json(['catalog']),
    'handout.html': () => new Response('template'),
  }
  /** @type {string[]} */
  const fetched = []
  /** @type {FakeWorker[]} */
  const workers = []
  const clock = { now: 0 }
  const transport = new WorkerTransport({
    files: {
      worker: 'worker.js',
      wasm: 'worker.wasm.gz',
      wasmBytes: 8,
      etcd: 'etcd.wasm.gz',
      etcdBytes: 4,
      wasmRawBytes: 16,
      etcdRawBytes: 8,
      scenarios: 'scenarios.json',
      responses: 'responses.json',
      handout: 'handout.html',
    },
    database: 'runs',
    fetchFile: async (path, init) => {
      fetched.push(path)
      return files[path](init)
    },
    createWorker: () => workers[workers.push(new FakeWorker()) - 1],
    now: () => clock.now,
  })
  /** @param {(status: WorkerStatus) => boolean} predicate */
  const waitFor = async predicate => {
    while (!predicate(transport.status))
      await new Promise(resolve => transport.addEventListener('change', resolve, { once: true }))
  }
  /** Waits for the next worker, and makes it report that it is ready. */
  const becomeReady = async (message = {}) => {
    await waitFor(({ phase }) => phase === 'starting')
    const worker = workers[workers.length - 1]
    worker.send({ type: 'ready', ...message })
    return worker
  }
  return { transport, files, fetched, workers, clock, waitFor, becomeReady }
}

async function setUpRunning() {
  const world = setUp()
  void world.transport.start()
  return { ...world, worker: await world.becomeReady() }
}

const POST = { method: 'POST', headers: { Authorization: 'Bearer k' }, body: '{}' }

test('a precomputed response neither starts the worker nor waits for it', async () => {
  const { transport, fetched } = setUp()
  assert.deepEqual(await (await transport.fetch('api/scenarios')).json(), ['catalog'])
  assert.deepEqual(fetched, ['responses.json', 'catalog.json'])
  assert.equal(transport.status.phase, 'idle')
})

test('the worker answers if a precomputed response cannot be downloaded', async () => {
  const failures = [
    () => new Response('', { status: 404 }),
    () => new Response('<!doctype html>'),
    () => new Response('["cat'),
  ]
  for (const missing of ['responses.json', 'catalog.json']) {
    for (const failure of failures) {
      const { transport, files, becomeReady } = setUp()
      files[missing] = failure
      const response = transport.fetch('api/scenarios')
      const worker = await becomeReady()
      worker.send({ type: 'response', id: 1, status: 201 })
      assert.equal((await response).status, 201)
    }
  }
})

test('a request starts the worker, waits until it is ready, and streams its response', async () => {
  const { transport, workers, waitFor, becomeReady } = setUp()
  const pending = transport.fetch('api/scenarios', POST)
  await waitFor(({ phase }) => phase === 'starting')
  assert.equal(transport.status.isAwaited, true)
  assert.deepEqual(workers[0].received, [
    {
      type: 'start',
      bytes: encode('12345678').buffer,
      scenarios: [{ name: 'a.yaml', text: 'title: A' }],
      noLibrary: false,
      database: 'runs',
    },
  ])
  const worker = await becomeReady()
  assert.equal(transport.status.isAwaited, false)
  assert.deepEqual(worker.received.slice(1), [{ type: 'request', id: 1, path: 'api/scenarios', ...POST }])

  worker.send({ type: 'response', id: 1, status: 201, headers: { 'Content-Type': 'text/plain' } })
  const response = await pending
  assert.deepEqual([response.status, response.headers.get('content-type')], [201, 'text/plain'])
  const reader = /** @type {ReadableStream} */ (response.body).getReader()
  worker.send({ type: 'chunk', id: 1, bytes: encode('first') })
  assert.deepEqual((await reader.read()).value, encode('first'))
  worker.send({ type: 'end', id: 1 })
  assert.equal((await reader.read()).done, true)
})

test('a response with status 204 has no body', async () => {
  const { transport, worker } = await setUpRunning()
  const response = transport.fetch('api/sessions/s', { method: 'DELETE' })
  worker.send({ type: 'response', id: 1, status: 204 }, { type: 'end', id: 1 })
  assert.equal((await response).body, null)
})

test('a download in the background reports its progress and is not awaited', async () => {
  const { transport, files, becomeReady } = setUp()
  const body = new ReadableStream({
    start(controller) {
      for (const part of ['12', '3456', '78']) controller.enqueue(encode(part))
      controller.close()
    },
  })
  files['worker.wasm.gz'] = () => new Response(body)
  const progress = new Set()
  transport.addEventListener('change', () => {
    progress.add(transport.status.progress)
    assert.equal(transport.status.isAwaited, false)
  })
  void transport.start()
  await Promise.all([transport.waitUntilReady(), becomeReady({ storageError: 'blocked' })])
  assert.deepEqual([...progress], [0, 0.25, 0.75, 1])
  assert.equal(transport.status.storageError, 'blocked')
})

test('aborting a request cancels it in the worker and ends its stream', async () => {
  const { transport, worker } = await setUpRunning()
  const abort = new AbortController()
  const pending = transport.fetch('api/search', { ...POST, signal: abort.signal })
  worker.send({ type: 'response', id: 1, status: 200 })
  const text = (await pending).text()
  abort.abort()
  worker.send({ type: 'chunk', id: 1, bytes: encode('late') }, { type: 'end', id: 1 })
  await assert.rejects(text, { name: 'AbortError' })
  assert.deepEqual(worker.received.at(-1), { type: 'cancel', id: 1 })
})

test('the worker never sees a request or a connection that ended before it was ready', async () => {
  const { transport, becomeReady } = setUp()
  const abort = new AbortController()
  const pending = transport.fetch('api/search', { ...POST, signal: abort.signal })
  transport.connect('api/live').close()
  abort.abort()
  await assert.rejects(pending, { name: 'AbortError' })
  assert.equal(transport.status.isAwaited, false)
  assert.equal((await becomeReady()).received.length, 1)
})

test('after any file fails to download, a retry continues the waiting request', async () => {
  const failures = [
    () => new Response('', { status: 404 }),
    () => new Response(new ReadableStream({ pull: controller => controller.error(new Error('reset')) })),
    () => assert.fail('offline'),
  ]
  for (const name of ['worker.js', 'worker.wasm.gz', 'scenarios.json']) {
    for (const failure of failures) {
      const { transport, files, waitFor, becomeReady } = setUp()
      const original = files[name]
      files[name] = failure
      const response = transport.fetch('api/sessions', POST)
      await waitFor(({ phase }) => phase === 'failed')
      assert.match(transport.status.error, /^Could not download the simulator/)
      files[name] = original
      void transport.start()
      ;(await becomeReady()).send({ type: 'response', id: 1, status: 200 })
      assert.equal((await response).status, 200)
    }
  }
})

test('an incomplete module counts as a failed download', async () => {
  const { transport, files, workers } = setUp()
  files['worker.wasm.gz'] = () => new Response('1234567')
  await transport.start()
  assert.match(transport.status.error, /^Could not download the simulator/)
  assert.equal(workers.length, 0)
})

test('waiting requests can be failed with the reason why the worker did not load', async () => {
  const { transport, files, waitFor } = setUp()
  files['worker.js'] = () => assert.fail('offline')
  const response = transport.fetch('api/sessions', POST)
  await waitFor(({ phase }) => phase === 'failed')
  transport.rejectWaitingRequests()
  await assert.rejects(response, /Could not download the simulator/)
  assert.equal(transport.status.isAwaited, false)

  void transport.fetch('api/sessions', POST)
  transport.rejectWaitingRequests()
  assert.equal(transport.status.isAwaited, true, 'a new request should wait for a new attempt')
})

test('a worker that cannot start is not restarted, and a retry downloads it again', async () => {
  const { transport, fetched, workers, waitFor, becomeReady } = setUp()
  void transport.start()
  await waitFor(({ phase }) => phase === 'starting')
  workers[0].send({ type: 'crashed', message: 'RangeError: WebAssembly.instantiate(): Out of memory' })
  assert.match(transport.status.error, /not enough memory/)
  assert.deepEqual([transport.status.phase, workers.length], ['failed', 1])
  void transport.start()
  await becomeReady()
  assert.equal(fetched.filter(path => path === 'worker.wasm.gz').length, 2)
})

test('a crash fails open requests and restarts the worker without a download', async () => {
  const { transport, worker, workers, fetched, becomeReady } = await setUpRunning()
  const unanswered = transport.fetch('api/sessions', POST)
  const streaming = transport.fetch('api/search', POST)
  worker.send({ type: 'response', id: 2, status: 200 })
  const text = (await streaming).text()
  const downloads = fetched.length
  worker.send({ type: 'crashed', message: 'fatal error: out of memory' })
  worker.onerror({ message: 'Go program has already exited' })
  await Promise.all([unanswered, text].map(promise => assert.rejects(promise, /ran out of memory/)))
  assert.deepEqual(transport.status.crash, { message: 'The simulator ran out of memory.' })
  assert.deepEqual((await becomeReady()).received, worker.received.slice(0, 1))
  assert.deepEqual([worker.isTerminated, workers.length, fetched.length], [true, 2, downloads])
})

test('a live connection resumes from its last event after a crash', async () => {
  const { transport, worker, becomeReady } = await setUpRunning()
  /** @type {string[]} */
  const states = []
  let reconnect = () => {}
  const live = new LiveConnection({
    url: 'api/sessions/s/live',
    key: 'k',
    eventCounts: () => ({ 1: 7 }),
    onFrame: () => {},
    onChange: state => states.push(state),
    open: path => transport.connect(path),
    clock: { set: f => (reconnect = f), clear: () => {}, now: () => 0, random: () => 0 },
  })
  live.start()
  worker.send({ type: 'open', id: 1 }, { type: 'message', id: 1, text: '{"type":"welcome"}' })
  worker.onerror({ message: 'RuntimeError: unreachable' })
  reconnect()
  const next = await becomeReady()
  next.send({ type: 'open', id: 2 }, { type: 'message', id: 2, text: '{"type":"welcome"}' })
  assert.equal(next.received[1].path, 'api/sessions/s/live')
  assert.deepEqual(JSON.parse(next.received[2].text).have, { 1: 7 })
  next.send({ type: 'closed', id: 2, code: 4004, reason: '' })
  assert.deepEqual(states, ['connecting', 'open', 'reconnecting', 'open', 'ended'])
})

test('closing a connection tells the worker, and reports the closure once and asynchronously', async () => {
  const { transport, worker } = await setUpRunning()
  const socket = transport.connect('api/live')
  /** @type {number[]} */
  const codes = []
  socket.onclose = ({ code }) => codes.push(code)
  worker.send({ type: 'open', id: 1 })
  socket.close(4000)
  socket.send('late')
  worker.send({ type: 'closed', id: 1, code: 1000, reason: '' })
  assert.equal(codes.length, 0)
  await settle()
  assert.deepEqual(codes, [4000])
  assert.deepEqual(worker.received.at(-1), { type: 'close', id: 1 })
})

test('only the user restarts a worker that has crashed three times in a minute', async () => {
  const { transport, workers, clock, becomeReady } = await setUpRunning()
  const crash = () => workers[workers.length - 1].send({ type: 'crashed', message: 'panic: bug' })
  for (const now of [0, 61_000, 62_000]) {
    clock.now = now
    crash()
    await becomeReady()
  }
  crash()
  transport.connect('api/live')
  await settle()
  assert.deepEqual([transport.status.phase, transport.status.isAwaited, workers.length], ['failed', true, 4])
  assert.match(transport.status.error, /panic: bug.*3 times/)
  void transport.start()
  assert.equal((await becomeReady()).received[1].type, 'connect')
})

test('the page sends the handout template or the reason why it cannot', async () => {
  const { worker, files } = await setUpRunning()
  /** @param {number} id */
  const requestFile = async id => {
    const count = worker.received.length
    worker.send({ type: 'needFile', id, name: 'handout' })
    while (worker.received.length === count) await settle()
    return worker.received[count]
  }
  assert.deepEqual(await requestFile(1), { type: 'file', id: 1, text: 'template' })
  files['handout.html'] = () => assert.fail('offline')
  assert.match((await requestFile(2)).error, /could not download the handout/)
})

test('etcd’s module is downloaded when the worker asks for it, and a retry keeps the worker', async () => {
  const { transport, files, fetched, worker, workers, waitFor } = await setUpRunning()
  assert.ok(!fetched.includes('etcd.wasm.gz'))
  const complete = files['etcd.wasm.gz']
  files['etcd.wasm.gz'] = () => new Response('12')
  worker.send({ type: 'needFile', id: 7, name: 'etcd' })
  assert.equal(transport.status.etcd, 'downloading')
  await waitFor(({ etcd }) => etcd === 'failed')
  files['etcd.wasm.gz'] = complete
  await transport.start()
  assert.deepEqual(worker.received.slice(1), [{ type: 'etcd', id: 7, bytes: encode('1234').buffer }])
  assert.deepEqual([transport.status.phase, transport.status.etcd, workers.length], ['ready', null, 1])
})

/** Returns a response whose body stays open until the request is aborted, and the body's controller. @param {RequestInit} init */
function openResponse({ signal }) {
  /** @type {ReadableStreamDefaultController<Uint8Array>} */
  let body = /** @type {any} */ (null)
  const response = new Response(new ReadableStream({ start: controller => void (body = controller) }))
  signal?.addEventListener('abort', () => body.error(signal.reason))
  return { response, body }
}

test('the progress is right if the host makes the browser decompress the module', async () => {
  const { transport, files, waitFor } = setUp()
  const { response, body } = openResponse({})
  files['worker.wasm.gz'] = () => response
  void transport.start()
  body.enqueue(encode('\0asm'))
  await waitFor(({ progress }) => progress > 0)
  assert.equal(transport.status.progress, 0.25)
  body.enqueue(encode('12345678'))
  body.close()
  await waitFor(({ phase }) => phase !== 'downloading')
  assert.equal(transport.status.phase, 'failed', 'the file is longer than the compressed one, but incomplete')
})

test('restarting a stalled download requests the module again, and reports only the complete file', async () => {
  const { transport, files, waitFor } = setUp()
  /** @type {[string, number][]} */
  const downloaded = []
  transport.onModuleDownloaded = (path, bytes) => downloaded.push([path, bytes.byteLength])
  const complete = files['worker.wasm.gz']
  files['worker.wasm.gz'] = init => {
    const { response, body } = openResponse(init)
    body.enqueue(encode('12'))
    return response
  }
  void transport.start()
  await waitFor(({ progress }) => progress > 0)
  files['worker.wasm.gz'] = complete
  transport.restartDownload()
  await waitFor(({ phase }) => phase !== 'downloading')
  assert.deepEqual([transport.status.phase, downloaded], ['starting', [['worker.wasm.gz', 8]]])
})
