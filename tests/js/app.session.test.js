import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Session } from '../../static/js/app/session/session.js'
import { Store } from '../../static/js/app/store.js'
import { Viewer } from '../../static/js/app/viewer.js'

Object.assign(globalThis, { window: globalThis, location: new URL('http://127.0.0.1:1/') })

/**
 * Returns the events `first` through `last` of a run in which three nodes start and then only the clock advances.
 * @param {number} first
 * @param {number} last
 * @returns {any[]}
 */
const events = (first, last) =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i).map(n =>
    n <= 3
      ? { seq: n, action: 1, move: n, kind: 'start', node: n }
      : { seq: n, action: n, move: 1, kind: 'clock', node: 1 },
  )

/** Creates a session of nine events that was opened from a link to event `cursor`. @param {number} cursor */
function openSessionAt(cursor) {
  const store = new Store()
  const session = new Session(store, 's', 'k', { showToast() {}, discardInputs: () => false }, cursor)
  session.receive(
    /** @type {any} */ ({
      type: 'welcome',
      v: 1,
      permission: 'act',
      config: { nodes: 3 },
      viewers: 1,
      branches: [{ id: 1, name: 'main', parent: 0, forkPoint: 0, length: 9 }],
    }),
  )
  return { store, session }
}

test('the cursor moves to a link’s event as the events arrive, and stays there', () => {
  const { store, session } = openSessionAt(6)
  session.receive({ type: 'events', branch: 1, from: 0, events: events(1, 5) })
  session.receive({ type: 'events', branch: 1, from: 5, events: events(6, 9) })
  assert.equal(store.view.cursor, 6)
  assert.equal(store.atEnd, false)
  session.receive({ type: 'branch', branch: { id: 1, name: 'main', parent: 0, forkPoint: 0, length: 10 } })
  session.receive({ type: 'events', branch: 1, from: 9, events: events(10, 10) })
  assert.equal(store.view.cursor, 6, 'later events should not move the cursor')
})

test('a link to the last event keeps following the end of the run', () => {
  const { store, session } = openSessionAt(9)
  session.receive({ type: 'events', branch: 1, from: 0, events: events(1, 9) })
  assert.equal(store.view.cursor, 9)
  session.receive({ type: 'branch', branch: { id: 1, name: 'main', parent: 0, forkPoint: 0, length: 10 } })
  session.receive({ type: 'events', branch: 1, from: 9, events: events(10, 10) })
  assert.equal(store.view.cursor, 10)
})

test('a link to an event during startup shows the cluster after startup', () => {
  const { store, session } = openSessionAt(1)
  session.receive({ type: 'events', branch: 1, from: 0, events: events(1, 9) })
  assert.equal(store.view.cursor, 3)
})

test('the store has no branch between the welcome frame and the first events', () => {
  const { store, session } = openSessionAt(0)
  assert.equal(store.branch, undefined)
  session.receive({ type: 'events', branch: 1, from: 0, events: events(1, 9) })
  assert.equal(store.state?.nodes.length, 4)
})

test('a backlog is reported from when it has taken a while until all branches have loaded', t => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const { store, session } = openSessionAt(0)
  session.receive({ type: 'branch', branch: { id: 2, name: '', parent: 1, forkPoint: 7, length: 8 } })
  session.receive({ type: 'events', branch: 1, from: 0, events: events(1, 5) })
  assert.equal(store.view.isCatchingUp, false)
  t.mock.timers.tick(1000)
  assert.equal(store.view.isCatchingUp, true)
  session.receive({ type: 'events', branch: 1, from: 5, events: events(6, 9) })
  assert.equal(store.view.isCatchingUp, true)
  session.receive({ type: 'events', branch: 2, from: 7, events: events(8, 8) })
  assert.equal(store.view.isCatchingUp, false)

  // The events of an action precede the branch's new length.
  session.receive({ type: 'events', branch: 1, from: 9, events: events(10, 11) })
  t.mock.timers.tick(1000)
  assert.equal(store.view.isCatchingUp, true)
  session.receive({ type: 'branch', branch: { id: 1, name: 'main', parent: 0, forkPoint: 0, length: 11 } })
  assert.equal(store.view.isCatchingUp, false)
})

test('a backlog is not reported if it loads quickly or the user leaves', t => {
  t.mock.timers.enable({ apis: ['setTimeout'] })
  const [loaded, left] = [openSessionAt(0), openSessionAt(0)]
  loaded.session.receive({ type: 'events', branch: 1, from: 0, events: events(1, 9) })
  left.session.stop()
  t.mock.timers.tick(1000)
  assert.deepEqual([loaded.store.view.isCatchingUp, left.store.view.isCatchingUp], [false, false])
})

test('a recording is read-only, and Play restarts it from the end', () => {
  const { store, session } = openSessionAt(0)
  session.receive({ type: 'events', branch: 1, from: 0, events: events(1, 9) })
  store.set({ page: 'embed', connection: 'open' })
  const viewer = new Viewer(store)
  assert.match(store.disabledReason, /^This is a recording/)
  assert.equal(store.view.cursor, 9)
  viewer.togglePlay()
  assert.equal(store.view.playing, true)
  assert.ok(store.view.cursor < 9)
  viewer.playback.pause()
})

test('the page discards its events and branches after the server loses changes', t => {
  /** @type {any[]} */
  const sockets = []
  const { WebSocket, document } = globalThis
  t.after(() => Object.assign(globalThis, { WebSocket, document }))
  Object.assign(globalThis, {
    document: Object.assign(new EventTarget(), { baseURI: 'http://localhost/' }),
    WebSocket: class {
      /** @param {string} url */
      constructor(url) {
        sockets.push(Object.assign(this, { url, send: t.mock.fn(), close() {}, addEventListener() {} }))
      }
    },
  })
  /** @param {object} frame */
  const receive = frame => sockets.at(-1).onmessage({ data: JSON.stringify(frame) })
  /** @param {number} code */
  const reconnect = code => {
    sockets.at(-1).onclose({ code })
    session.live.reconnectNow()
    sockets.at(-1).onopen()
    const { url, send } = sockets.at(-1)
    return [new URL(url).search, JSON.parse(send.mock.calls[0].arguments[0]).have]
  }
  const main = { id: 1, name: 'main', parent: 0, forkPoint: 0, length: 5 }
  const welcome = { type: 'welcome', permission: 'act', config: { nodes: 3 }, branches: [main] }
  const store = new Store()
  /** @type {string[]} */
  const toasts = []
  const session = new Session(store, 's', 'k', { showToast: text => toasts.push(text), discardInputs: () => false })
  t.after(() => session.stop())
  session.live.start()
  receive(welcome)
  receive({ type: 'history', history: '2-ab' })
  receive({ type: 'events', branch: 1, from: 0, events: events(1, 5) })
  receive({ type: 'branch', branch: { id: 2, name: 'lost', parent: 1, forkPoint: 4, length: 4 } })
  store.set({ branch: 2 })
  assert.deepEqual(reconnect(4005), ['?history=2-ab&gzip=1', { 1: 5, 2: 4 }])

  receive({ type: 'goodbye', message: 'changes were lost' })
  assert.deepEqual(reconnect(4006), ['?history=&gzip=1', {}])
  receive(welcome) // The new history has as many events as the lost one.
  assert.deepEqual(store.view.branches?.eventCounts(), { 1: 0 })
  assert.equal(store.view.branch, 1)
  assert.deepEqual(toasts, ['changes were lost'])
})

test('every toast is a sentence', t => {
  t.mock.method(globalThis, 'setTimeout', () => 0)
  const store = new Store()
  const viewer = new Viewer(store)
  for (const [message, sentence] of [
    ['the server is full', 'The server is full.'],
    ['Result copied.', 'Result copied.'],
    ['choose “Why?”', 'Choose “Why?”'],
    ['my-lesson.yaml was saved', 'my-lesson.yaml was saved.'],
  ]) {
    viewer.showToast(message)
    assert.equal(store.view.toasts.at(-1)?.text, sentence)
  }
})
