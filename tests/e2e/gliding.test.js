// Tests the messages that the browser moves between two frames of playback. Each test advances the page's clock explicitly.

import assert from 'node:assert/strict'
import { tieAnimationsToClock } from './glide-clock.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { AppPage } from './app-page.js' */
/** @import { Component } from '../../static/js/components/component.js' */
/** @typedef {Parameters<Parameters<typeof chromiumTest>[1]>} TestArguments */

/** Each message takes 1.25 real seconds. @type {import('../../static/js/net/wire.js').Config} */
const CONFIG = { nodes: 3, timers: { mode: 'running' }, network: { latency: [10, 10] } }
const MESSAGES = '.diagram-dots > i, .cluster-pill:not([inert])'
const FRAME_MS = 16
const REQUEST_FOR_N3 = 2

/** @param {AppPage} app */
const readView = app =>
  app.page.locator('rp-screen').evaluate((/** @type {Component} */ { state }) => {
    const { virtualNow, motion, cursor } = state
    return { now: virtualNow ?? 0, glides: motion !== null, cursor }
  })

/** Returns the center of each dot and pill. @param {AppPage} app */
const locateMessages = (app, selector = MESSAGES) =>
  app.page.locator(selector).evaluateAll(elements =>
    elements.map(element => {
      const { x, y, width, height } = element.getBoundingClientRect()
      return { x: x + width / 2, y: y + height / 2 }
    }),
  )

/** Returns how far each message has moved, in pixels. @param {AppPage} app @param {{x: number, y: number}[]} before */
async function measureMoves(app, before) {
  const after = await locateMessages(app)
  assert.equal(after.length, 4, 'two messages should each have a dot and a pill')
  return after.map(({ x, y }, i) => Math.hypot(x - before[i].x, y - before[i].y))
}

/** Advances the page's clock to the first frame that meets a condition. @param {AppPage} app @param {(view: Awaited<ReturnType<typeof readView>>) => boolean} isDone */
async function advanceUntil(app, isDone) {
  for (let frames = 0; !isDone(await readView(app)); frames++) {
    assert.ok(frames < 5000, `${isDone} should become true`)
    await app.page.clock.runFor(FRAME_MS)
  }
}

/** Plays an election until `time`, when its two requests are in flight. @param {TestArguments} args @param {object} [options] */
async function playElection([openPage, server], options = {}, time = 5) {
  const address = await createSession(server, { config: CONFIG })
  const app = await openPage({ reducedMotion: 'no-preference', ...options }, address, async page => {
    await page.clock.install({ time: 0 })
    await page.addInitScript(tieAnimationsToClock)
  })
  await app.nodeHeader(1).waitFor()
  await app.page.locator('rp-screen').evaluate(async (/** @type {Component} */ { app }) => {
    await app.act({ do: 'timeout', node: 1 })
  })
  await app.page.locator('.cluster-pill').first().waitFor()
  await app.page.clock.pauseAt(3_600_000)
  await app.page.clock.runFor(FRAME_MS - ((await app.page.evaluate(() => performance.now())) % FRAME_MS))
  await app.page.locator('rp-cluster').evaluate(ring => {
    for (const animation of ring.getAnimations({ subtree: true }))
      if (!(animation instanceof CSSAnimation)) animation.finish()
  })
  await app.button('Play').dispatchEvent('click')
  await advanceUntil(app, ({ now }) => now >= time)
  return app
}

chromiumTest('messages move between the frames of playback, and a pause leaves them in place', async (...args) => {
  const app = await playElection(args)
  const [view, start] = [await readView(app), await locateMessages(app)]
  await app.page.clock.runFor(5 * FRAME_MS)
  assert.deepEqual(await readView(app), view, 'playback should be asleep')
  for (const distance of await measureMoves(app, start)) assert.ok(distance > 1, `a message moved only ${distance} px`)

  const drawn = await locateMessages(app)
  await app.button('Pause').dispatchEvent('click')
  await advanceUntil(app, ({ cursor }) => cursor > view.cursor) // The pause is an event.
  await app.page.clock.runFor(500)
  for (const distance of await measureMoves(app, drawn)) assert.ok(distance < 1, `a message jumped ${distance} px`)
})

chromiumTest('a change of speed does not make gliding messages jump', async (...args) => {
  const app = await playElection(args)
  await app.page.clock.runFor(5 * FRAME_MS)
  const drawn = await locateMessages(app)
  await app.page.locator('rp-screen').evaluate((/** @type {Component} */ { app }) => app.store.set({ speed: 0.1 }))
  await app.page.clock.runFor(200)
  for (const distance of await measureMoves(app, drawn)) assert.ok(distance < 1, `a message jumped ${distance} px`)
})

/** Finds the request for N-3 while playback sleeps. @param {AppPage} app @param {string} selector */
async function aimAt(app, selector) {
  await app.page.clock.runFor(5 * FRAME_MS)
  const [, target] = await locateMessages(app, selector)
  return target
}

chromiumTest('pointing at a gliding pill holds time in the next frame, and a click delivers it', async (...args) => {
  const app = await playElection(args)
  const { x, y } = await aimAt(app, '.cluster-pill')
  await app.page.mouse.move(x, y)
  await app.page.clock.runFor(FRAME_MS)
  assert.equal((await readView(app)).glides, false)
  await app.page.mouse.click(x, y)
  await app.eventually(async () => {
    const deliveries = (await app.events()).filter((/** @type {any} */ e) => e.kind === 'handle')
    assert.deepEqual(
      deliveries.map((/** @type {any} */ e) => e.messageId),
      [REQUEST_FOR_N3],
    )
  })
})

for (const [name, selector] of Object.entries({ dot: '.diagram-dots > i', pill: '.cluster-pill' }))
  chromiumTest(`a tap on a gliding ${name} opens its menu, and leaves it under the finger`, async (...args) => {
    const app = await playElection(args, { hasTouch: true })
    const { x, y } = await aimAt(app, selector)
    await app.page.touchscreen.tap(x, y)
    const stopped = await aimAt(app, selector)
    await app.page.locator(`.cluster-pill[data-message="${REQUEST_FOR_N3}"][data-actions-open]`).waitFor()
    assert.ok(Math.hypot(stopped.x - x, stopped.y - y) < 8)
  })

for (const [place, time, lateMs] of /** @type {[string, number, number][]} */ ([
  ['on the tag of its sender', 0.5, 0],
  ['above the now line', 3, 0],
  ['that has moved on', 6, 200],
]))
  chromiumTest(`a click on a dot ${place} only opens its menu`, async (...args) => {
    const app = await playElection(args, {}, time)
    const { x, y } = await aimAt(app, '.diagram-dots > i')
    await app.page.clock.runFor(lateMs)
    const { cursor } = await readView(app)
    await app.page.mouse.click(x, y)
    await app.page.clock.runFor(5 * FRAME_MS)
    await app.page.locator(`.cluster-pill[data-message="${REQUEST_FOR_N3}"][data-actions-open]`).waitFor()
    assert.ok((await readView(app)).cursor >= cursor, 'the click should not rewind the run')
    const screen = app.page.locator('rp-screen')
    assert.equal(await screen.evaluate((/** @type {Component} */ { state }) => state.selection), null)
  })

chromiumTest('messages do not glide in an enlarged ring or with reduced motion', async (...args) => {
  const app = await playElection(args)
  const { page } = app
  /** @param {boolean} expected */
  const assertGlides = async expected => {
    await page.clock.runFor(10 * FRAME_MS)
    assert.equal((await readView(app)).glides, expected)
  }
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await assertGlides(false)
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await assertGlides(true)
  await app.button('Enlarge the cluster').dispatchEvent('click')
  await assertGlides(false)
})
