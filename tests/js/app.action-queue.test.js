import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ActionQueue } from '../../static/js/app/session/action-queue.js'
import { Branches } from '../../static/js/app/session/branches.js'
import { Store } from '../../static/js/app/store.js'

/** @import { DoneFrame } from '../../static/js/net/wire.js' */

/** @param {number} from @param {number} to @returns {import('../../static/js/model/journal/types.js').Event[]} */
const events = (from, to) =>
  Array.from({ length: to - from }, (_, i) => ({ seq: from + i + 1, time: from + i, kind: 'clock', action: 1 }))

/**
 * Creates a store whose cursor is at the end of a five-event run, with an action queue whose server replies are
 * controlled by the test.
 */
function setUp() {
  const store = new Store()
  const branches = new Branches(3)
  branches.update({ id: 1, name: 'main', parent: 0, forkPoint: 0, length: 5 })
  branches.append(1, 0, events(0, 5))
  store.set({ branches, branch: 1, cursor: 5, followEnd: true })
  /** @type {Record<string, any>[]} */
  const sent = []
  /** @type {((done: DoneFrame|null) => void)[]} */
  const replies = []
  let navigationCount = 0
  const queue = new ActionQueue(
    store,
    frame => {
      sent.push(frame)
      return new Promise(reply => replies.push(reply))
    },
    () => navigationCount,
  )
  return {
    store,
    acting: queue,
    sent,
    /** Delivers events from the server up to sequence number `to`. @param {number} to */
    receiveEvents(to) {
      branches.append(1, store.length, events(store.length, to))
      if (store.view.followEnd) store.set({ cursor: store.length })
    },
    /**
     * Replies to the oldest request and waits until the queue has handled the reply.
     * @param {Partial<DoneFrame>|null} done
     */
    async replies(done) {
      replies.shift()?.(done && { type: 'done', id: 1, ...done })
      await flushPromises()
    },
    /** Moves the cursor as the user would. @param {number} cursor */
    seek(cursor) {
      navigationCount++
      store.set({ cursor, followEnd: cursor >= store.length })
    },
  }
}

const flushPromises = () => new Promise(next => setImmediate(next))

test('a second action waits for the reply to the first and applies to its result', async () => {
  const p = setUp()
  void p.acting.act({ do: 'timeout', node: 1 })
  void p.acting.act({ do: 'timeout', node: 2 })
  await flushPromises()
  assert.deepEqual(p.sent, [{ do: 'act', branch: 1, at: 5, fork: false, action: { do: 'timeout', node: 1 } }])
  p.receiveEvents(9)
  await p.replies({ branch: 1, length: 9 })
  assert.deepEqual(p.sent[1], { do: 'act', branch: 1, at: 9, fork: false, action: { do: 'timeout', node: 2 } })
})

test('after an action forks a branch, the next queued action continues on that branch', async () => {
  const p = setUp()
  p.seek(2)
  void p.acting.act({ do: 'timeout', node: 1 })
  void p.acting.act({ do: 'timeout', node: 2 })
  await flushPromises()
  assert.deepEqual([p.sent[0].at, p.sent[0].fork], [2, true])
  p.store.view.branches?.update({ id: 2, name: 'branch 2', parent: 1, forkPoint: 2, length: 4 })
  p.store.view.branches?.append(2, 2, events(2, 4))
  await p.replies({ branch: 2, length: 4 })
  assert.deepEqual([p.sent[1].branch, p.sent[1].at, p.sent[1].fork], [2, 4, false])
  assert.equal(p.store.view.branch, 2)
})

test('seeking back while a request is in flight keeps the cursor there, and the next action forks there', async () => {
  const p = setUp()
  void p.acting.act({ do: 'run', policy: 'drain' })
  await flushPromises()
  p.receiveEvents(9)
  p.seek(3)
  void p.acting.act({ do: 'timeout', node: 2 })
  await p.replies({ branch: 1, length: 9 })
  assert.equal(p.store.view.cursor, 3)
  assert.deepEqual([p.sent[1].at, p.sent[1].fork], [3, true])
})

test('an action queued at the end of the run applies at the end even if the user seeks away', async () => {
  const p = setUp()
  void p.acting.act({ do: 'run', policy: 'drain' })
  void p.acting.act({ do: 'heartbeat', node: 1 })
  await flushPromises()
  p.receiveEvents(9)
  p.seek(1)
  await p.replies({ branch: 1, length: 9 })
  assert.deepEqual([p.sent[1].at, p.sent[1].fork], [9, false])
  p.receiveEvents(12)
  await p.replies({ branch: 1, length: 12 })
  assert.equal(p.store.view.cursor, 1)
})

test('a rejected or failed request does not block the next request', async () => {
  const p = setUp()
  void p.acting.advanceScript('end')
  const second = p.acting.act({ do: 'timeout', node: 1 })
  await flushPromises()
  await p.replies(null)
  assert.equal(p.sent.length, 2)
  await p.replies({ branch: 1, length: 5 })
  assert.equal((await second)?.length, 5)

  const broken = new ActionQueue(
    p.store,
    async () => {
      throw new Error('send failed')
    },
    () => 0,
  )
  await assert.rejects(broken.act({ do: 'timeout', node: 1 }), /send failed/)
  await assert.rejects(broken.advanceScript('end'), /send failed/)
})
