// Tests how the views follow the time on screen between two events.

import assert from 'node:assert/strict'
import { chromiumTest, createSession } from './harness.js'

/** @import { AppPage } from './app-page.js' */
/** @import { Component } from '../../static/js/components/component.js' */

const MOVING = /** @type {const} */ ({ reducedMotion: 'no-preference' })

/** Splits the views' markup into tags, so that a failure shows which ones differ. @param {string[]} views */
const listTags = views => views.flatMap(view => view.split(/(?=<)/))

/** Starts an election, so that timers run and messages are in flight, and stays paused. @param {AppPage} app */
async function startElection(app) {
  await app.nodeHeader(1).waitFor()
  await app.page.locator('rp-screen').evaluate(async (/** @type {Component} */ { app }) => {
    await app.act({ do: 'timeout', node: 1 })
  })
  await app.page.locator('.diagram-handle').first().waitFor()
}

/**
 * Shows a time after the current event, and returns the markup of each view before and after the screen renders in full.
 * It runs in the page.
 * @param {Component} screen @param {number | null} ms  The time since the event, or null for the event's own time.
 */
async function drawBothWays(screen, ms) {
  const { store } = screen.app
  const settle = async () => {
    for (const animation of document.getAnimations()) if (!(animation instanceof CSSAnimation)) animation.finish()
    await new Promise(next => requestAnimationFrame(() => requestAnimationFrame(next)))
  }
  const read = () => [...screen.querySelectorAll('.diagram-scroll, rp-cluster')].map(view => view.innerHTML)
  await settle()
  let renders = 0
  screen.refresh = () => void renders++
  const virtualNow = ms === null ? null : (store.state?.time ?? 0) + ms
  store.set({ virtualNow, clock: virtualNow })
  await settle()
  const timeOnly = read()
  Reflect.deleteProperty(screen, 'refresh')
  // The ring keeps its scene unless one of its inputs changes.
  for (const selection of [/** @type {const} */ ({ kind: 'node', id: 2 }), null]) {
    store.set({ selection })
    await settle()
  }
  return { timeOnly, full: read(), renders }
}

for (const name of ['rp-playground', 'rp-presentation'])
  chromiumTest(
    `${name} draws a change of time without rendering, exactly as a full render does`,
    async (openPage, server) => {
      // A slow network lets the ring's messages, which move only a short way in each draw, reach their places at once.
      /** @type {import('../../static/js/net/wire.js').Config} */
      const config = { nodes: 5, timers: { mode: 'running' }, network: { latency: [140, 140] } }
      const app = await openPage(MOVING, await createSession(server, { config }))
      await startElection(app)
      if (name === 'rp-presentation')
        await app.page
          .locator('rp-screen')
          .evaluate((/** @type {Component} */ { app }) => app.store.set({ presenting: true, presentedView: 'both' }))
      const screen = app.page.locator(name)
      await screen.locator('.cluster-pill').first().waitFor()
      const pictures = []
      for (const ms of [2, 4, 6, null]) {
        const { timeOnly, full, renders } = await screen.evaluate(drawBothWays, ms)
        assert.equal(renders, 0)
        assert.deepEqual(listTags(timeOnly), listTags(full))
        assert.equal(await screen.locator('.diagram-dots > i:visible').count(), ms === null ? 0 : 4)
        pictures.push(...timeOnly)
      }
      assert.equal(new Set(pictures).size, 8, 'both views should differ at each time')
    },
  )

chromiumTest('every frame of playback draws the time of that frame', async (openPage, server) => {
  const address = await createSession(server, { config: { nodes: 3, timers: { mode: 'running' } } })
  const app = await openPage({ ...MOVING, viewport: { width: 800, height: 900 } }, address)
  await app.page.getByRole('tab', { name: 'Cluster' }).click() // This ring has room for a clock.
  await app.button('Play').click()
  const frames = await app.page.locator('rp-screen').evaluate(async (/** @type {Component} */ { app }) => {
    const clocks = []
    while (clocks.length < 20) {
      await new Promise(next => requestAnimationFrame(() => setTimeout(next)))
      const drawn = document.querySelector('.cluster-clock')?.textContent ?? ''
      if (app.store.view.clock) clocks.push([Number(drawn.replace(/\D/g, '')), app.store.view.clock])
    }
    return clocks
  })
  for (const [drawn, current] of frames) assert.equal(drawn, current)
})
