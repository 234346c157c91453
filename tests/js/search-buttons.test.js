import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { SearchState } from '../../static/js/search/search-state.js'
import { renderSearchButtons } from '../../static/js/search/search-buttons.js'

const originalFetch = globalThis.fetch
afterEach(() => void (globalThis.fetch = originalFetch))

/** Stubs fetch with a streaming search response, and returns a function that writes one JSON line to the stream. */
function stubServer() {
  const lines = new TransformStream()
  const writer = lines.writable.getWriter()
  const sendLine = (/** @type {object} */ line) => writer.write(new TextEncoder().encode(`${JSON.stringify(line)}\n`))
  globalThis.fetch = async () => new Response(lines.readable)
  return sendLine
}

/** Creates a SearchState on a fake app. */
function newSearchState() {
  const view = { session: 'S', key: 'K', branch: 1, cursor: 0 }
  const withSavedRun = async (/** @type {string} */ _name, /** @type {() => unknown} */ read) => read()
  return new SearchState(/** @type {any} */ ({ store: { view, subscribe: () => () => {} }, withSavedRun }))
}

/** Resolves on the next change of the search state. @param {SearchState} searchState */
const nextChange = searchState =>
  new Promise((/** @type {(done?: undefined) => void} */ done) => {
    const listener = () => {
      searchState.listeners.delete(listener)
      done()
    }
    searchState.listeners.add(listener)
  })

/** Returns the props of the rendered buttons, keyed by button key. @param {SearchState} searchState */
const renderedButtons = searchState =>
  new Map(renderSearchButtons(searchState).flatMap(button => (button ? [[button.key, button.props]] : [])))

test('clicking Cancel just as a search ends does not start a new search', async () => {
  const sendLine = stubServer()
  const searchState = newSearchState()
  const finished = searchState.search()
  const changed = nextChange(searchState)
  void sendLine({
    progress: { id: 'x', depth: 3, states: 9, transitions: 9, newStatesByDepth: [], millis: 1, bytes: 1 },
  })
  await changed
  const cancel = renderedButtons(searchState).get('cancel')
  assert.equal(cancel?.type, 'button', 'Cancel must not submit the form')
  assert.equal(renderedButtons(searchState).get('search')?.['aria-disabled'], 'true')

  void sendLine({
    result: {
      depth: 4,
      states: 10,
      transitions: 10,
      newStatesByDepth: [],
      millis: 1,
      bytes: 1,
      truncated: false,
      summary: 'None.',
    },
  })
  await finished
  assert.deepEqual([...renderedButtons(searchState).keys()], ['search'], 'no other button may take the place of Cancel')
  globalThis.fetch = () => assert.fail('a new search was started')
  const press = /** @type {() => void} */ (cancel?.onclick)
  press()
  assert.ok(!searchState.running && searchState.result, 'the result must be preserved')
})

test('changing the options cancels the running search', async () => {
  const sendLine = stubServer()
  const searchState = newSearchState()
  const finished = searchState.search()
  searchState.selectPreset('large')
  assert.ok(!searchState.running)
  void sendLine({
    result: {
      depth: 4,
      states: 10,
      transitions: 10,
      newStatesByDepth: [],
      millis: 1,
      bytes: 1,
      truncated: false,
      summary: 'None.',
    },
  })
  await finished
  assert.equal(searchState.result, null)
})
