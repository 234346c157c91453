// Tests that listeners cannot recurse through the store or through the objects that belong to a session.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Store } from '../../static/js/app/store.js'
import { getSearchState } from '../../static/js/search/search-state.js'

test('a listener that flushes the store is not called inside itself, and still sees its change', async () => {
  const store = new Store()
  /** @type {string[]} */
  const calls = []
  store.subscribe(() => {
    calls.push(`enter ${store.view.cursor}`)
    store.set({ cursor: 2 })
    store.flush()
    calls.push('leave')
  })
  store.set({ cursor: 1 })
  store.flush()
  await Promise.resolve()
  assert.deepEqual(calls, ['enter 1', 'leave', 'enter 2', 'leave'])
})

test('a listener that an earlier listener removed is not called', () => {
  const store = new Store()
  store.subscribe(() => unsubscribe())
  const unsubscribe = store.subscribe(() => assert.fail('the listener was removed'))
  store.set({ cursor: 1 })
  store.flush()
})

test('a listener of the previous session’s search gets the new session’s search', () => {
  const app = /** @type {any} */ ({ store: new Store() })
  app.store.set({ session: 'first' })
  const first = getSearchState(app)
  const seen = new Set()
  first.listeners.add(() => seen.add(getSearchState(app)))
  app.store.set({ session: 'second' })
  const second = getSearchState(app)
  assert.notEqual(second, first)
  assert.deepEqual([...seen], [second])
})
