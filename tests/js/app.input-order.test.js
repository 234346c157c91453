// Checks that the result of the user's inputs does not depend on when the server's replies arrive. RANDOM_SEED selects
// a single run.

import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { test } from 'node:test'
import { findCommandByKey } from '../../static/js/app/commands/menu-commands.js'
import { listShortcuts } from '../../static/js/app/commands/shortcuts.js'
import { advancePresentation } from '../../static/js/app/playback/presentation.js'
import { getQuestionAtCursor } from '../../static/js/app/teaching/questions.js'
import { captionAt } from '../../static/js/model/captions/captions.js'
import { listPendingMessages } from '../../static/js/model/messages/pending.js'
import { IS_SAMPLE } from './sample.js'
import { setUpSlowPages } from './slow-page.js'

/** @import { Selection } from '../../static/js/app/store.js' */
/** @import { VNode } from '../../static/js/components/vdom.js' */
/** @import { Action } from '../../static/js/model/journal/types.js' */
/** @import { WhyTarget } from '../../static/js/model/why/causes.js' */
/** @import { SessionRequest } from '../../static/js/net/wire.js' */
/** @import { SlowPage } from './slow-page.js' */

/**
 * An input that can be made on any page. A user can make it only once `isOnScreen` reports true.
 * @typedef {{label: string, make: (page: SlowPage) => unknown, isOnScreen?: (page: SlowPage) => boolean}} Input
 */
/** @typedef {(limit: number) => number} Random  Returns an integer from 0 to `limit` - 1. */
/** @typedef {typeof import('../../static/js/actions/context-menus.js')} Menus */

const SEEDS = process.env.RANDOM_SEED
  ? [process.env.RANDOM_SEED]
  : Array.from({ length: IS_SAMPLE ? 12 : 120 }, (_, i) => String(i + 1))
const INPUTS_PER_RUN = 25

/** @type {SessionRequest[]} */
const SESSIONS = [
  { config: { nodes: 3, seed: 1, timers: { mode: 'manual' } } },
  { config: { nodes: 3, seed: 2, timers: { mode: 'running' } } },
  { scenario: 'first-election' },
  { scenario: 'elect-n2' },
]
const SHORTCUTS = ['G', 'G', '.', 'Ctrl Z', 'Ctrl Z', '←', '→', '→', 'Shift ←', 'Shift →', 'End']

/** @param {string} seed @returns {Random} */
function createRandom(seed) {
  let draws = 0
  return limit => createHash('sha256').update(`${seed} ${draws++}`).digest().readUInt32BE() % limit
}

/** @param {string} seed */
const describeReplay = seed => `RANDOM_SEED=${seed} npm run test:files -- tests/js/app.input-order.test.js`

/** @param {string} key @returns {Input} */
const pressShortcut = key => ({
  label: key,
  make: ({ app }) =>
    listShortcuts(app, () => {})
      .find(({ shortcut, hidden }) => shortcut === key && !hidden)
      ?.run(),
})

/** Presses the key of a command of a node or a message. @param {Menus} menus @param {Selection} selection @param {string} key @returns {Input} */
const pressCommandKey = (menus, selection, key) => ({
  label: `${key} on ${selection.kind} ${selection.id}`,
  make({ app }) {
    const subject = menus.getSubject(app, selection)
    const command = subject && findCommandByKey(subject.commands, key)
    if (command) menus.runCommand(app, command, subject.target)
  },
})

/**
 * Chooses an input for the screen of a patient user.
 * @param {Menus} menus @param {SlowPage} page @param {Random} random @returns {Input}
 */
function chooseInput(menus, { store, app }, random) {
  /** @type {<T>(choices: T[]) => T} */
  const pick = choices => choices[random(choices.length)]
  const kind = random(20)
  if (kind < 5) return pressCommandKey(menus, { kind: 'node', id: 1 + random(3) }, pick(['t', 't', 't', 'x', 'i']))

  if (kind < 11) {
    // A key on a past message starts a what-if.
    const pending = store.state ? listPendingMessages(store.state).map(({ message }) => message.id) : []
    const id = kind < 9 && pending.length > 0 ? pick(pending) : 1 + random(6)
    const describe = (/** @type {SlowPage['app']} */ app) => {
      const keys = menus.getSubject(app, { kind: 'message', id })?.commands.map(({ key, instead }) => [key, !instead])
      const { message, createdSeq = 0 } = app.store.branch?.journal.message(id) ?? {}
      return JSON.stringify([createdSeq <= app.store.view.cursor && message, keys])
    }
    const seen = describe(app)
    const input = pressCommandKey(menus, { kind: 'message', id }, pick(['d', 'x', 'l']))
    const isOffered = (menus.getSubject(app, { kind: 'message', id })?.commands.length ?? 0) > 0
    /** @param {SlowPage} page */
    const isOnScreen = ({ app }) =>
      describe(app) === seen && (menus.getSubject(app, { kind: 'message', id })?.commands.length ?? 0) > 0
    if (isOffered) return { ...input, isOnScreen }
  }

  if (kind === 11) {
    const seq = random(store.length + 1)
    return { label: `drag to ${seq}`, make: page => page.app.seek(seq), isOnScreen: page => seq <= page.store.length }
  }
  return pressShortcut(pick(SHORTCUTS))
}

/** Returns what must not depend on the network. @param {SlowPage} page */
async function describeResult(page) {
  await page.receive()
  const { branch, cursor, comparedBranch, branches } = page.store.view
  return {
    position: { branch, cursor, comparedBranch },
    warnings: page.warnings,
    journals: branches?.list().map(({ journal }) => journal.events()),
    link: await page.createLink(),
  }
}

test('hasty inputs give the same journal, cursor and link as patient ones', async t => {
  const openPage = await setUpSlowPages(t)
  const menus = await import('../../static/js/actions/context-menus.js')

  for (const seed of SEEDS) {
    const random = createRandom(seed)
    const request = SESSIONS[Number(seed) % SESSIONS.length]
    const patient = await openPage(request)
    /** @type {Input[]} */
    const inputs = []
    while (inputs.length < INPUTS_PER_RUN) {
      const input = chooseInput(menus, patient, random)
      inputs.push(input)
      input.make(patient)
      await patient.receive()
    }

    const hasty = await openPage(request)
    for (const { make, isOnScreen = () => true } of inputs) {
      await hasty.receiveUntil(() => isOnScreen(hasty) || hasty.store.view.pendingRequests === 0)
      make(hasty)
      await hasty.receive(random(3) === 0 ? random(4) : 0)
    }

    const story = `${inputs.map(({ label }) => label).join(', ')}\nTo replay: ${describeReplay(seed)}`
    const [actual, expected] = [await describeResult(hasty), await describeResult(patient)]
    for (const key of /** @type {const} */ (['position', 'warnings', 'journals', 'link'])) {
      const difference = key === 'journals' ? '' : JSON.stringify({ hasty: actual[key], patient: expected[key] })
      assert.deepEqual(actual[key], expected[key], `different ${key} ${difference} after ${story}`)
    }
    for (const { app } of [patient, hasty]) app.closeSession()
  }
})

/** What can happen while a playing run is being saved. */
const MISHAPS = /** @type {const} */ (['nothing', 'nothing', 'a save is refused', 'another page acts'])

test('an action in a playing run takes one round trip, and applies at the moment on screen or not at all', async t => {
  const openPage = await setUpSlowPages(t)

  for (const seed of SEEDS) {
    const random = createRandom(seed)
    const mishap = MISHAPS[Number(seed) % MISHAPS.length]
    const context = `when ${mishap === 'nothing' ? 'all goes well' : mishap}. To replay: ${describeReplay(seed)}`
    const page = await openPage(SESSIONS[1])
    const { app, store } = page
    const other = await openPage(page) // With a second viewer, saves are frequent.

    app.togglePlay()
    for (let frames = 30 + random(30); frames > 0; frames--) {
      await page.drawFrame()
      await page.receive()
    }

    // From here on, no reply arrives before the user acts.
    if (mishap === 'another page acts') {
      await other.receiveUntil(() => other.store.length === store.branch?.storedLength && other.isLoaded)
      void other.app.act({ do: 'pause', node: 3 })
      await other.receive()
    }
    let savesToPass = mishap === 'a save is refused' ? 0 : Infinity
    page.tamper = request => (request.action?.do === 'run' && savesToPass-- === 0 ? { ...request, at: 1 } : request)
    const savedTime = store.view.clock
    for (let frames = random(15); frames > 0 || store.view.clock === savedTime; frames--) await page.drawFrame()

    const shown = { events: page.listEvents(), time: store.view.clock }
    const results = [app.act({ do: 'crash', node: 1 }), app.act({ do: 'crash', node: 2 })]
    await page.receive(0)
    assert.equal(page.requests.at(-1)?.action?.do, 'crash', `the action should be sent at once ${context}`)

    await page.receive()
    const crashes = page.listEvents().filter(({ kind }) => kind === 'crash')
    const appliedCount = (await Promise.all(results)).filter(Boolean).length
    assert.equal(crashes.length, appliedCount, context)
    if (mishap === 'nothing') {
      assert.deepEqual([appliedCount, page.warnings, store.view.playing], [2, [], true], context)
      assert.deepEqual(page.listEvents().slice(0, shown.events.length), shown.events, context)
      assert.deepEqual([crashes[0].time, crashes[1].time], [shown.time, shown.time], context)

      // Undo keeps the time that passed before the action.
      void app.undo()
      void app.undo()
      await page.receive()
      assert.deepEqual([store.view.cursor, store.state?.time], [crashes[0].seq - 1, shown.time], context)
    } else {
      assert.equal(appliedCount, 0, context)
      assert.match(page.warnings.at(-1) ?? '', /^Your action was not applied/, context)
    }
    for (const closed of [page, other]) closed.app.closeSession()
  }
})

test('a jump shows at once and stays on screen while earlier inputs finish', async t => {
  const page = await (await setUpSlowPages(t))(SESSIONS[0])
  const { app, store } = page
  void app.act({ do: 'timeout', node: 1 })
  await page.receive()

  void app.act({ do: 'timeout', node: 2 })
  void app.deliverAll()
  await page.receive(0)
  app.seek(4)
  await page.receiveUntil(() => {
    assert.equal(store.view.cursor, 4)
    return store.view.pendingRequests === 0
  })
  assert.deepEqual(listPendingMessages(store.branch?.journal.at(store.length) ?? assert.fail()), [])
})

test('a pause and a question are not undone by the inputs before them', async t => {
  const page = await (await setUpSlowPages(t))(SESSIONS[0])
  const { app, store } = page
  void app.act({ do: 'timeout', node: 1 })
  await page.receive(0)
  app.explain({ role: 1 })
  await page.receive()
  assert.notEqual(store.view.explanation, null)

  void app.act({ do: 'timeout', node: 2 })
  app.togglePlay()
  await page.receive(0)
  app.select({ kind: 'event', id: 1 })
  await page.receive()
  assert.equal(store.view.playing, false)
})

/**
 * Questions, and the inputs before them that do away with their subject. Each starts after N-1 has won term 1.
 * @type {Record<string, {ask: (lastSeq: number) => WhyTarget, earlier: Action[]}>}
 */
const OUTDATED_QUESTIONS = {
  'an event that the branch lacks': { ask: event => ({ event }), earlier: [{ do: 'crash', node: 3 }] },
  'an event whose number another event has taken': {
    ask: event => ({ event }),
    earlier: [
      { do: 'timeout', node: 2 },
      { do: 'run', policy: 'drain' },
      { do: 'crash', node: 3 },
    ],
  },
  'a vote that was not cast': { ask: () => ({ vote: 2 }), earlier: [] },
  'an entry that is not committed': { ask: () => ({ commit: 1, index: 1 }), earlier: [] },
}

test('a question is not answered if the inputs before it have done away with its subject', async t => {
  const openPage = await setUpSlowPages(t)
  for (const [subject, { ask, earlier }] of Object.entries(OUTDATED_QUESTIONS)) {
    await t.test(subject, async t => {
      const page = await openPage(SESSIONS[0])
      const { app, store } = page
      const showToast = t.mock.method(app, 'showToast')
      void app.act({ do: 'timeout', node: 1 })
      void app.act({ do: 'run', policy: 'drain' })
      await page.receive()

      void app.act({ do: 'crash', node: 3 })
      for (let count = 0; count < 3; count++) void app.undo()
      for (const action of earlier) void app.act(action)
      app.explain(ask(store.length))
      await page.receive()
      assert.equal(store.view.explanation, null)
      assert.match(showToast.mock.calls.at(-1)?.arguments[0] ?? '', /^Your question no longer applies/)
      app.closeSession()
    })
  }
})

test('a "Why?" button asks about the screen that the inputs before it leave', async t => {
  const openPage = await setUpSlowPages(t)
  const { whyButton, whyCaptionButton } = await import('../../static/js/inspector/why.js')
  /** @type {((page: SlowPage) => VNode)[]} */
  const buttons = [
    ({ app }) => whyButton(app, { term: 1 }),
    ({ app }) => whyButton(app, { role: 1 }),
    ({ app, store }) =>
      whyCaptionButton(app, (store.branch && captionAt(store.branch.journal, store.length))?.seq ?? 0),
  ]

  for (const renderButton of buttons) {
    /** @param {number} frameCount  The number of frames that arrive before the click. */
    const askAfter = async frameCount => {
      const page = await openPage(SESSIONS[0])
      void page.app.act({ do: 'timeout', node: 2 })
      await page.receive()
      void page.app.act({ do: 'timeout', node: 1 })
      await page.receive(frameCount)

      const click = /** @type {() => void} */ (renderButton(page).props.onclick)
      click()
      await page.receive()
      page.app.closeSession()
      return page.store.view.explanation ?? assert.fail('the question has no answer')
    }
    assert.deepEqual(await askAfter(0), await askAfter(Infinity))
  }
})

test('an input that throws does not block later inputs', async t => {
  const page = await (await setUpSlowPages(t))(SESSIONS[0])
  const { app } = page
  void app.act({ do: 'timeout', node: 1 })
  const failure = assert.rejects(
    app.enqueue('broken', () => assert.fail('a bug')),
    /a bug/,
  )
  void app.act({ do: 'crash', node: 2 })
  await page.receive()
  await failure
  assert.equal(page.store.state?.nodes[2].up, 0)
})

test('a download that hangs does not block later inputs for long', async t => {
  const page = await (await setUpSlowPages(t))(SESSIONS[0])
  const { app } = page
  const setTimer = t.mock.method(globalThis, 'setTimeout', () => 0)
  void app.withSavedRun('export', () => new Promise(() => {}))
  void app.act({ do: 'timeout', node: 1 })
  await page.receive(0)
  assert.equal(page.requests.at(-1)?.do, 'hello')

  const [endWait] = setTimer.mock.calls[0].arguments
  setTimer.mock.restore()
  endWait?.()
  await page.receive()
  assert.equal(page.requests.at(-1)?.do, 'act')
})

test('a message is marked until its reply arrives, and a second click on it does nothing', async t => {
  const page = await (await setUpSlowPages(t))(SESSIONS[0])
  const { app, store } = page
  void app.act({ do: 'timeout', node: 1 })
  await page.receive()

  const { length } = page.requests
  void app.act({ do: 'deliver', message: 1 })
  void app.act({ do: 'deliver', message: 1 })
  await page.receive(0)
  assert.equal(store.view.waitingInputs[0].message, 1)
  await page.receive()
  assert.deepEqual([page.requests.length - length, page.warnings, store.view.waitingInputs], [1, [], []])
})

test('an input is not applied to another message that has taken the ID of the chosen one', async t => {
  const page = await (await setUpSlowPages(t))(SESSIONS[0])
  const { app } = page
  void app.act({ do: 'timeout', node: 1 })
  await page.receive()

  void app.act({ do: 'crash', node: 3 })
  void app.undo()
  void app.undo()
  void app.act({ do: 'timeout', node: 2 })
  void app.act({ do: 'drop', message: 1 })
  await page.receive()
  assert.ok(page.listEvents().every(({ kind }) => kind !== 'drop'))
})

test('a link waits for the earlier inputs, and fails if one of them is lost', async t => {
  const page = await (await setUpSlowPages(t))(SESSIONS[0])
  const { app, store } = page
  const share = () => app.withSavedRun('share', () => page.createLink())
  void app.act({ do: 'timeout', node: 1 })
  void app.deliverAll()
  const link = share()
  await page.receive()
  assert.equal(await link, await page.createLink())

  const { cursor } = store.view
  void app.act({ do: 'crash', node: 1 })
  void app.undo()
  const failure = assert.rejects(share(), /could not be saved/)
  await page.receive(0)
  page.disconnect()
  await failure
  assert.equal(store.view.cursor, cursor, 'Undo should not take back an earlier action instead of the lost one')
  assert.match(page.warnings[0], /may or may not have been applied\. Your later inputs were ignored/)
})

test('an input that would pause the run does so even if the action before it is lost', async t => {
  const openPage = await setUpSlowPages(t)
  for (const key of ['Space', '←', '→', 'Shift ←', 'Ctrl Z']) {
    const page = await openPage(SESSIONS[1])
    const { app, store } = page
    app.togglePlay()
    await page.drawFrame()
    await page.receive()

    void app.act({ do: 'crash', node: 1 })
    await page.receive(0)
    pressShortcut(key).make(page)
    page.disconnect()
    await page.receive()
    assert.equal(store.view.playing, false, key)
    app.closeSession()
  }
})

test('quick presses of a presentation remote step as far through a run as patient ones', async t => {
  const openPage = await setUpSlowPages(t)
  /** @param {number} frameCount  The number of frames that arrive after each press. */
  const pressSixTimes = async frameCount => {
    const page = await openPage(SESSIONS[1])
    page.store.set({ presenting: true })
    for (let presses = 0; presses < 6; presses++) {
      advancePresentation(page.app)
      await page.receive(frameCount)
    }
    await page.receive()
    page.app.closeSession()
    return page.store.view.cursor
  }
  assert.equal(await pressSixTimes(0), await pressSixTimes(Infinity))
})

test('presses of a presentation remote that wait behind another input do not reveal a question', async t => {
  const page = await (await setUpSlowPages(t))({ scenario: 'first-election' })
  const { app, store } = page
  store.set({ presenting: true })
  for (let presses = 0; presses < 40; presses++) advancePresentation(app)
  await page.receiveUntil(() => store.view.waitingInputs.length === 0)
  assert.ok(getQuestionAtCursor(store), 'the presses should stop at the first question')
  assert.equal(store.view.answers.size, 0)

  advancePresentation(app)
  await page.receive()
  assert.equal(store.view.answers.size, 1)
  app.closeSession()
})

test('Next change stops where a follower redirects a client, in a live run and in its recording', async t => {
  const page = await (await setUpSlowPages(t))(SESSIONS[0])
  const { app, store } = page
  void app.act({ do: 'timeout', node: 1 })
  void app.deliverAll()
  void app.act({ do: 'timers', running: true })
  void app.act({ do: 'run', policy: 'timed', until: { when: 'elapsed', ms: 200 } })
  void app.act({ do: 'request', node: 2, command: 'set x 1' })
  await page.receive()

  const start = store.view.cursor
  for (const run of ['live', 'recorded']) {
    app.seek(start)
    void app.skipToNextChange()
    await page.receive()
    const caption = store.branch && captionAt(store.branch.journal, store.view.cursor)
    assert.match(caption?.text ?? '', /^N-2 .*redirects/, run)
    void app.skipToNextChange()
    await page.receive()
  }
})
