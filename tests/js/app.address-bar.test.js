import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pauseAfterUpdate, syncAddressBar } from '../../static/js/app/navigation/address-bar.js'
import { setTransport, transport } from '../../static/js/net/transport.js'

/**
 * Replaces the transport until the test ends, because other test files share this process.
 * @param {import('node:test').TestContext} t @param {() => Promise<Response>} fetch
 */
function stubTransport(t, fetch) {
  const original = transport
  t.after(() => setTransport(original))
  setTransport({ ...original, fetch })
}

test('a busy worker does not delay the next address of a short run', () => {
  assert.equal(pauseAfterUpdate(5000, 100), pauseAfterUpdate(1, 100))
})

test('a long run spends at most a tenth of the time on its address', () => {
  assert.ok(pauseAfterUpdate(500, 100_000) >= 5000)
})

test('a cursor at the end is saved as the end, even if events arrive while the link is created', async t => {
  const branch = { journal: { length: 3 }, info: { length: 3 }, storedLength: 3 }
  const branches = new Map([[1, branch]])
  const view = {
    page: 'session',
    connection: 'open',
    session: 'S',
    key: 'K',
    branch: 1,
    comparedBranch: 2,
    heading: null,
    cursor: 3,
    branches,
  }
  const fetch = async () => {
    branch.journal.length = branch.storedLength = branch.info.length = view.cursor = 6
    return Response.json({ link: 'L' })
  }
  stubTransport(t, fetch)
  const { run } = await new Promise(replaceState => {
    Object.assign(globalThis, { location: { hash: '#/s/S/K' }, history: { replaceState }, addEventListener() {} })
    syncAddressBar(/** @type {any} */ ({ view, branch, length: 3, subscribe() {} }), () => {})
  })
  assert.deepEqual(run, { session: 'S', key: 'K', branch: 1, comparedBranch: 2, heading: null, cursor: 0, length: 6 })
})

test('the history entry leaves a discarded what-if without waiting for a link', t => {
  const branch = { journal: { length: 3 }, info: { length: 3 }, storedLength: 3 }
  const branchIds = new Set([1, 2])
  const branches = { info: (/** @type {number} */ id) => branchIds.has(id) }
  const view = { page: 'session', connection: 'open', session: 'S', key: 'K', branch: 1, comparedBranch: 0, branches }
  const whatIf = { session: 'S', key: 'K', branch: 2, comparedBranch: 1, cursor: 7, length: 9 }
  const history = {
    state: { run: whatIf },
    replaceState: (/** @type {any} */ state) => void (history.state = state),
  }
  Object.assign(globalThis, { location: { hash: '#/r/L' }, history, addEventListener() {} })
  stubTransport(t, () => new Promise(() => {}))
  let notify = (/** @type {Set<string>} */ _changed) => {}
  const subscribe = (/** @type {typeof notify} */ listener) => (notify = listener)
  syncAddressBar(/** @type {any} */ ({ view, branch, length: 3, subscribe }), () => {})

  notify(new Set(['branch']))
  assert.deepEqual(history.state.run, whatIf, 'an entry whose branch exists should keep matching its link')
  branchIds.delete(2)
  notify(new Set(['revision']))
  assert.deepEqual(history.state.run, { session: 'S', key: 'K', branch: 1, comparedBranch: 0, cursor: 0, length: 3 })
})
