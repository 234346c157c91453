import assert from 'node:assert/strict'
import { EventEmitter, once } from 'node:events'
import { test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { PROTOCOL_VERSION } from '../../static/js/model/schema/schema.js'
import { LiveConnection } from '../../static/js/net/live.js'

/** A fake WebSocket whose server side is controlled by the test. */
class FakeSocket {
  CONNECTING = 0
  readyState = 1
  acceptsGzip = false
  /** @type {any[]} */
  sent = []
  /** @param {string} text */
  send(text) {
    this.sent.push(JSON.parse(text))
  }
  /** @param {number} code */
  close(code) {
    this.drop(code)
  }
  /** @param {number} code */
  drop(code) {
    this.onclose?.({ code, reason: '' })
  }
  /** @param {unknown} frame */
  receive(frame) {
    this.onmessage?.({ data: JSON.stringify(frame) })
  }
  /** @param {Uint8Array} bytes */
  receiveBinary(bytes) {
    this.onmessage?.({ data: new Uint8Array(bytes).buffer })
  }
  /** @type {(() => void)|undefined} */
  onopen
  /** @type {((message: {data: string|ArrayBuffer}) => void)|undefined} */
  onmessage
  /** @type {((close: {code: number, reason: string}) => void)|undefined} */
  onclose
}

/**
 * Starts a live connection with fake sockets and timers, and records its status changes and frames.
 * @param {number} [random] The jitter for the reconnect backoff, from 0 to 1.
 */
function connect(random = 0.5) {
  /** @type {FakeSocket[]} */
  const sockets = []
  /** @type {{run: () => void, ms: number}[]} */
  const timers = []
  /** @type {string[]} */
  const statuses = []
  /** @type {any[]} */
  const frames = []
  let eventCount = 0
  const changes = new EventEmitter()
  const live = new LiveConnection({
    url: 'ws://x/live',
    key: 'secret',
    eventCounts: () => ({ 1: eventCount }),
    onFrame: frame => frames.push(frame),
    onChange: (connection, why) => {
      statuses.push(why ? `${connection}: ${why}` : connection)
      changes.emit(connection)
    },
    open: (_url, acceptsGzip) => {
      sockets.push(Object.assign(new FakeSocket(), { acceptsGzip }))
      return /** @type {any} */ (sockets[sockets.length - 1])
    },
    clock: { set: (run, ms) => timers.push({ run, ms }), clear: () => {}, random: () => random },
  })
  live.start()
  return {
    live,
    sockets,
    changes,
    waits: timers,
    news: statuses,
    frames,
    hold: (/** @type {number} */ n) => (eventCount = n),
  }
}

const WELCOME = { type: 'welcome', version: PROTOCOL_VERSION, branches: [] }

test('the first frame is a hello with the key and the event counts', () => {
  const { sockets, news: statuses } = connect()
  sockets[0].onopen?.()
  assert.deepEqual(sockets[0].sent, [{ do: 'hello', version: PROTOCOL_VERSION, key: 'secret', have: { 1: 0 }, id: 1 }])
  sockets[0].receive(WELCOME)
  assert.deepEqual(statuses, ['connecting', 'open'])
})

test('a page never reconnects to a server with another protocol version', () => {
  const { live, sockets, waits, news: statuses } = connect()
  sockets[0].receive({ type: 'goodbye', message: 'reload the page', version: PROTOCOL_VERSION + 1 })
  sockets[0].drop(4002)
  live.reconnectNow()
  assert.deepEqual(statuses, ['connecting', 'outdated: reload the page'])
  assert.deepEqual([sockets.length, waits.length], [1, 0])
})

test('a reply settles only the request with the same id', async () => {
  const { live, sockets } = connect()
  sockets[0].onopen?.()
  sockets[0].receive(WELCOME)
  const first = live.request({ do: 'act' })
  const second = live.request({ do: 'act' })
  sockets[0].receive({ type: 'rejected', id: 3, message: 'N-1 is down: restart it first', code: 'refused' })
  sockets[0].receive({ type: 'done', id: 2, branch: 1, length: 5 })
  assert.equal((await first).length, 5)
  await assert.rejects(second, { message: 'N-1 is down: restart it first', code: 'refused' })
})

test('stopping while connecting closes the socket once it opens, without sending anything', () => {
  const { live, sockets } = connect()
  /** @type {number[]} */
  const closed = []
  sockets[0].readyState = sockets[0].CONNECTING
  sockets[0].close = code => closed.push(code)
  live.stop()
  assert.deepEqual(closed, [])
  sockets[0].onopen?.()
  assert.deepEqual(closed, [1000])
  assert.deepEqual(sockets[0].sent, [])
})

test('requests are rejected before the welcome frame', async () => {
  const { live, sockets } = connect()
  sockets[0].onopen?.()
  await assert.rejects(live.request({ do: 'act' }), { code: 'offline' })
  assert.equal(sockets[0].sent.length, 1)
})

test('a lost connection reconnects with exponential backoff and sends its current event counts', async () => {
  const { live, sockets, waits: timers, news: statuses, hold: setEventCount } = connect()
  sockets[0].onopen?.()
  sockets[0].receive(WELCOME)
  const request = live.request({ do: 'act' })
  setEventCount(7)
  sockets[0].drop(1006)
  await assert.rejects(request, { code: 'offline' })
  timers[0].run()
  sockets[1].drop(1006)
  timers[1].run()
  assert.deepEqual(
    timers.map(wait => wait.ms),
    [250, 500],
  )
  sockets[2].onopen?.()
  assert.deepEqual(sockets[2].sent[0].have, { 1: 7 })
  sockets[2].receive(WELCOME)
  assert.deepEqual(statuses, ['connecting', 'open', 'reconnecting', 'reconnecting', 'open'])
})

test('the reconnect delay has random jitter', () => {
  const timers = [0, 1].map(random => {
    const { sockets, waits: timers } = connect(random)
    sockets[0].drop(1006)
    return timers[0].ms
  })
  assert.deepEqual(timers, [250 * 0.75, 250 * 1.25])
})

test('frames are ignored after the connection is stopped', () => {
  const { live, sockets, frames } = connect()
  live.stop()
  sockets[0].receive({ type: 'events', branch: 1, from: 0, events: [] })
  assert.deepEqual(frames, [])
})

test('a late close event from an old socket does not affect the new connection', async () => {
  const { live, sockets, waits: timers, news: statuses, frames } = connect()
  sockets[0].close = () => {} // As in a browser, the close event arrives later.
  live.stop()
  live.start()
  sockets[1].onopen?.()
  sockets[1].receive(WELCOME)
  const request = live.request({ do: 'act' })
  sockets[0].receive({ type: 'events', branch: 1, from: 0, events: [] })
  sockets[0].drop(1006)
  assert.deepEqual([timers.length, frames], [0, [WELCOME]])
  assert.deepEqual(statuses, ['connecting', 'connecting', 'open'])
  sockets[1].receive({ type: 'done', id: 2, branch: 1, length: 5 })
  assert.equal((await request).length, 5)
})

test('retry opens a new socket only if there is none', () => {
  const { live, sockets } = connect()
  live.reconnectNow()
  assert.equal(sockets.length, 1)
  sockets[0].drop(1006)
  live.reconnectNow()
  live.reconnectNow()
  assert.equal(sockets.length, 2)
})

test('retry replaces an open connection that may be dead', async () => {
  const { live, sockets, news: statuses } = connect()
  sockets[0].close = () => {} // The server never acknowledges the close.
  sockets[0].onopen?.()
  sockets[0].receive(WELCOME)
  const lost = assert.rejects(live.request({ do: 'act' }), /connection was lost/)
  live.reconnectNow()
  await lost
  assert.equal(sockets.length, 2)
  sockets[1].onopen?.()
  sockets[1].receive(WELCOME)
  assert.deepEqual(statuses, ['connecting', 'open', 'reconnecting', 'open'])
})

test('a terminal close code ends the connection with an explanation', () => {
  for (const [code, pattern] of /** @type {const} */ ([
    [4002, /has ended/],
    [4003, /does not grant access/],
    [4004, /does not exist/],
  ])) {
    const { sockets, waits: timers, news: statuses } = connect()
    sockets[0].drop(code)
    assert.equal(timers.length, 0)
    assert.match(statuses[1], /^ended: /)
    assert.match(statuses[1], pattern)
  }
})

test('the server’s goodbye message takes precedence over the default close reason', () => {
  const { sockets, news: statuses } = connect()
  sockets[0].receive({ type: 'goodbye', message: 'Its teacher closed it.' })
  sockets[0].drop(4002)
  assert.equal(statuses[1], 'ended: Its teacher closed it.')
})

/** @param {unknown} frame */
const compress = frame => gzipSync(JSON.stringify(frame))

/** @param {number} from */
const eventsFrom = from => ({ type: 'events', branch: 1, from, events: [] })

test('compressed frames, text frames and the close event stay in order', async () => {
  const { sockets, frames, changes, news: statuses } = connect()
  const large = { ...WELCOME, note: 'é'.repeat(500_000) }
  const goodbye = { type: 'goodbye', message: 'Its teacher closed it.' }
  sockets[0].receiveBinary(compress(large))
  sockets[0].receive(eventsFrom(0))
  sockets[0].receiveBinary(compress(eventsFrom(1)))
  sockets[0].receive(goodbye)
  sockets[0].drop(4002)
  await once(changes, 'ended')
  assert.deepEqual(frames, [large, eventsFrom(0), eventsFrom(1), goodbye])
  assert.deepEqual(statuses, ['connecting', 'open', 'ended: Its teacher closed it.'])
})

for (const [fault, bytes] of Object.entries({
  'is not gzip': Buffer.from('{}'),
  'is empty': Buffer.alloc(0),
  'is truncated': compress(eventsFrom(1)).subarray(0, -12),
  'is not JSON': gzipSync('{'),
})) {
  test(`a compressed frame that ${fault} causes a reconnect without compression, and no gap`, async () => {
    const { sockets, frames, changes, waits: timers } = connect()
    sockets[0].receive(WELCOME)
    sockets[0].receiveBinary(compress(eventsFrom(0)))
    sockets[0].receiveBinary(bytes)
    sockets[0].receive(eventsFrom(2))
    await once(changes, 'reconnecting')
    timers[0].run()
    await new Promise(setImmediate)
    assert.deepEqual(frames, [WELCOME, eventsFrom(0)])
    assert.deepEqual([sockets[0].acceptsGzip, sockets[1].acceptsGzip], [true, false])
    assert.equal(timers.length, 1)
  })
}
