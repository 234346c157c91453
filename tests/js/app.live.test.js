import assert from 'node:assert/strict'
import { EventEmitter, getEventListeners, once } from 'node:events'
import { test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { PROTOCOL_VERSION } from '../../static/js/model/schema/schema.js'
import { LiveConnection } from '../../static/js/net/live.js'
import { site } from '../../static/js/net/site.js'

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
    queueMicrotask(() => this.drop(code)) // A WebSocket never reports its closure during the call.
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

/** A clock that advances only when the test says so. */
class FakeClock {
  time = 0
  /** @type {{run: () => void, ms: number, dueAt: number, hasRun: boolean}[]} All timers that were not cleared. */
  timers = []
  now = () => this.time
  /**
   * @param {() => void} callback
   * @param {number} ms
   */
  set = (callback, ms) => {
    const run = () => {
      timer.hasRun = true
      callback()
    }
    const timer = { run, ms, dueAt: this.time + ms, hasRun: false }
    this.timers.push(timer)
    return timer
  }
  /** @param {unknown} id */
  clear = id => {
    const index = this.timers.findIndex(timer => timer === id && !timer.hasRun)
    if (index >= 0) this.timers.splice(index, 1)
  }
  /** @param {number} ms */
  advance(ms) {
    const end = this.time + ms
    for (;;) {
      const [next] = this.timers.filter(timer => !timer.hasRun && timer.dueAt <= end).sort((a, b) => a.dueAt - b.dueAt)
      if (!next) break
      this.time = Math.max(this.time, next.dueAt)
      next.run()
    }
    this.time = end
  }
  /**
   * Lets time pass without running timers, as in a suspended page.
   * @param {number} ms
   */
  suspend(ms) {
    this.time += ms
  }
}

/**
 * Starts a live connection with fake sockets and timers, and records its status changes and frames.
 * @param {number} [random] The jitter for the reconnect backoff, from 0 to 1.
 */
function connect(random = 0.5) {
  /** @type {FakeSocket[]} */
  const sockets = []
  const clock = new FakeClock()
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
    clock: { ...clock, random: () => random },
  })
  live.start()
  return {
    live,
    sockets,
    changes,
    clock,
    waits: clock.timers,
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
    timers.filter(wait => wait.hasRun).map(wait => wait.ms),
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
  const { live, sockets, clock, news: statuses, frames } = connect()
  sockets[0].close = () => {} // As in a browser, the close event arrives later.
  live.stop()
  live.start()
  sockets[1].onopen?.()
  sockets[1].receive(WELCOME)
  const request = live.request({ do: 'act' })
  sockets[0].receive({ type: 'events', branch: 1, from: 0, events: [] })
  sockets[0].drop(1006)
  clock.advance(10_000)
  assert.deepEqual([sockets.length, frames], [2, [WELCOME]])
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
    const { sockets, frames, changes, waits: timers, news: statuses } = connect()
    sockets[0].receive(WELCOME)
    sockets[0].receiveBinary(compress(eventsFrom(0)))
    sockets[0].receiveBinary(bytes)
    sockets[0].receive(eventsFrom(2))
    await once(changes, 'reconnecting')
    assert.equal(timers.length, 1)
    timers[0].run()
    await new Promise(setImmediate)
    assert.deepEqual(frames, [WELCOME, eventsFrom(0)])
    assert.deepEqual([sockets[0].acceptsGzip, sockets[1].acceptsGzip], [true, false])
    assert.deepEqual(statuses, ['connecting', 'open', 'reconnecting'])
  })
}

const KEEPALIVE = { type: 'keepalive' }

test('a silent connection fails its requests, and is replaced after 20 seconds', async () => {
  const { live, sockets, clock, news: statuses } = connect()
  sockets[0].receive(WELCOME)
  const request = live.request({ do: 'act' })
  clock.advance(19_999)
  assert.deepEqual(statuses, ['connecting', 'open'])
  clock.advance(251)
  assert.deepEqual([statuses, sockets.length], [['connecting', 'open', 'reconnecting'], 2])
  await assert.rejects(request, /connection was lost/)
})

test('any frame is a sign of life, also before the welcome and during a request', () => {
  const { live, sockets, clock, frames, news: statuses } = connect()
  const arrivals = [KEEPALIVE, KEEPALIVE, WELCOME, eventsFrom(0), { type: 'unknown' }, KEEPALIVE, KEEPALIVE]
  for (const frame of arrivals) {
    clock.advance(19_000)
    sockets[0].receive(frame)
    if (frame === WELCOME) void live.request({ do: 'act' })
  }
  clock.advance(19_000)
  sockets[0].receiveBinary(compress(eventsFrom(1)))
  clock.advance(19_000)
  assert.deepEqual(statuses, ['connecting', 'open'])
  assert.deepEqual(frames, [WELCOME, eventsFrom(0), { type: 'unknown' }], 'the caller receives no keepalives')
})

test('connection attempts time out, each after twice as long as the previous one, up to a limit', () => {
  const { sockets, clock, changes } = connect()
  /** @type {number[]} */
  const timeouts = []
  let startedAt = 0
  changes.on('reconnecting', () => timeouts.push((clock.time - startedAt) / 1000))
  for (let seconds = 0; seconds < 500; seconds += 0.25) {
    const attempts = sockets.length
    sockets.at(-2)?.receive(KEEPALIVE) // A frame on an abandoned socket does not count.
    clock.advance(250)
    if (sockets.length > attempts) startedAt = clock.time
  }
  assert.deepEqual(timeouts, [20, 40, 80, 160, 160])
})

for (const [slowFrame, earlierFrames] of /** @type {const} */ ([
  [WELCOME, [KEEPALIVE]],
  [eventsFrom(0), [WELCOME, { type: 'viewers', count: 1 }]],
])) {
  test(`a slow link eventually delivers its ${slowFrame.type} frame, which takes 50 seconds`, () => {
    const { sockets, clock, frames } = connect()
    for (const msUntilNextAttempt of [20_500, 41_000]) {
      for (const frame of earlierFrames) sockets.at(-1)?.receive(frame)
      clock.advance(msUntilNextAttempt)
    }
    for (const frame of earlierFrames) sockets.at(-1)?.receive(frame)
    clock.advance(50_000)
    sockets.at(-1)?.receive(slowFrame)
    assert.deepEqual([sockets.length, frames.at(-1)], [3, slowFrame])
  })
}

test('the timeout returns to 20 seconds once the connection has caught up', () => {
  const { sockets, clock } = connect()
  clock.advance(20_250)
  sockets[1].receive(WELCOME)
  sockets[1].receive(KEEPALIVE)
  clock.advance(20_250)
  assert.equal(sockets.length, 3)
})

test('a suspended page keeps its connection, even if its timers run before its queued frames', () => {
  const { sockets, clock, news: statuses } = connect()
  sockets[0].receive(WELCOME)
  for (let i = 0; i < 10; i++) {
    clock.suspend(60_000)
    clock.advance(0)
    sockets[0].receive(KEEPALIVE)
  }
  assert.deepEqual(statuses, ['connecting', 'open'])
})

for (const { name, hiddenMs, queued, state } of [
  { name: 'replaces a connection that has long been silent', hiddenMs: 60_000, queued: [], state: 'reconnecting' },
  { name: 'keeps a connection that has queued frames', hiddenMs: 60_000, queued: [KEEPALIVE], state: 'open' },
  { name: 'keeps a connection that was recently alive', hiddenMs: 11_000, queued: [], state: 'open' },
]) {
  test(`a tab that becomes visible ${name}`, t => {
    const document = Object.assign(new EventTarget(), { hidden: false })
    Object.assign(globalThis, { document })
    t.after(() => Reflect.deleteProperty(globalThis, 'document'))
    const { live, sockets, clock, news: statuses } = connect()
    sockets[0].receive(WELCOME)
    clock.suspend(hiddenMs)
    document.dispatchEvent(new Event('visibilitychange'))
    for (const frame of queued) sockets[0].receive(frame)
    clock.advance(1000)
    assert.equal(statuses.at(-1), state)

    live.stop()
    assert.deepEqual(getEventListeners(document, 'visibilitychange'), [])
  })
}

test('a stopped connection never times out', () => {
  const { live, sockets, clock, news: statuses } = connect()
  sockets[0].receive(WELCOME)
  live.stop()
  clock.advance(3_600_000)
  assert.deepEqual(statuses, ['connecting', 'open'])
})

test('the connection of a static site never times out', t => {
  Object.assign(site, { static: {} })
  t.after(() => delete site.static)
  const { sockets, clock, news: statuses } = connect()
  clock.advance(3_600_000)
  sockets[0].receive(WELCOME)
  clock.advance(3_600_000)
  assert.deepEqual(statuses, ['connecting', 'open'])
})
