// Tests the playground and shared links of a static site while its simulator loads, and the playground in a frame.

import assert from 'node:assert/strict'
import { after } from 'node:test'
import { assertAccessible } from './axe.js'
import { chromiumTest } from './harness.js'
import { BLOCKED, NO_CACHE, WASM_URL, holdDownload, notice, progressBar } from './module-download.js'
import { startSite } from './site.js'
import { installWorkerProbe, requestFromWorker } from './worker-probe.js'

/** @import { Component } from '../../static/js/components/component.js' */
/** @import { Event } from '../../static/js/model/journal/types.js' */
/** @import { AppPage } from './app-page.js' */

const site = await startSite()
after(site.stop)

const PLAYGROUND = `${site.url}/#/playground`
const MOVING = /** @type {const} */ ({ ...NO_CACHE, reducedMotion: 'no-preference' })

/** @param {AppPage} app */
const readEvents = async app => /** @type {Event[]} */ (await app.events())

/** @param {AppPage} app */
const readView = app =>
  app.page.locator('rp-screen').evaluate(screen => {
    const { playing, cursor, clock, branch } = /** @type {Component} */ (screen).state
    return { playing, cursor, clock, branch }
  })

/** @param {AppPage} app */
const waitForQueuedAction = app => notice(app).getByText('Your action will run').waitFor()

/** @typedef {Parameters<Parameters<typeof chromiumTest>[1]>[0]} OpenPage */

/** Opens the playground without its simulator. @param {OpenPage} openPage @param {Parameters<OpenPage>[0]} options */
async function openPreview(openPage, options) {
  const { hold, release } = holdDownload()
  const app = await openPage(options, PLAYGROUND, async page => {
    await page.addInitScript(installWorkerProbe)
    await hold(page)
  })
  return { app, release }
}

/** Opens the playground without its simulator, and lets it play until it has a leader. @param {OpenPage} openPage */
async function openElectedPreview(openPage) {
  const { app, release } = await openPreview(openPage, MOVING)
  await app.page.locator('.playback-select > select').selectOption({ label: '4×' })
  await app.waitForRole(3, 'leader', 1)
  return { app, release }
}

/** Pauses the run, and checks that the simulator has exactly the events on screen. @param {AppPage} app */
async function assertSessionMatchesPage(app) {
  if ((await readView(app)).playing) await app.button('Pause').click()
  const { session, key } = await app.session()
  const path = `api/sessions/${session}/export?format=json&branch=1`
  await app.eventually(async () => {
    const { text } = await requestFromWorker(app.page, {
      method: 'GET',
      path,
      headers: { Authorization: `Bearer ${key}` },
    })
    assert.deepEqual(JSON.parse(text).events, await readEvents(app))
  })
}

chromiumTest(
  'the first election plays without the simulator, which continues the run where the recording ends',
  async openPage => {
    const { app, release } = await openElectedPreview(openPage)
    assert.match((await progressBar(app).getAttribute('aria-valuetext')) ?? '', /^0\.0 of \d\.\d MB$/)
    await app.button('Pause').click()
    await app.page.locator('.playback-select > select').selectOption({ label: '20×' })
    await app.button('Play').click()
    await app.page.waitForFunction(
      () => /** @type {Component} */ (document.querySelector('rp-screen')).app.store.length >= 300,
    )
    assert.doesNotMatch((await notice(app).textContent()) ?? '', /Your action/)
    const recorded = await readEvents(app)
    release()
    await app.eventually(async () => assert.ok((await readEvents(app)).length > recorded.length + 100))
    assert.equal(await notice(app).textContent(), '')
    await assertSessionMatchesPage(app)
    assert.deepEqual((await readEvents(app)).slice(0, recorded.length), recorded)
  },
  BLOCKED,
)

chromiumTest(
  'early actions run in order at the moment on screen, and the run then goes on playing',
  async openPage => {
    const { app, release } = await openElectedPreview(openPage)
    await app.button('Send set x 1').click()
    await waitForQueuedAction(app)
    await app.chooseNodeAction(3, 'Crash')
    const [seen, { clock }] = [await readEvents(app), await readView(app)]
    release()
    await app.waitForRole(3, 'down', 1)
    assert.ok((await readView(app)).playing)
    await assertSessionMatchesPage(app)
    const events = await readEvents(app)
    assert.deepEqual(events.slice(0, seen.length), seen)
    const actions = events.slice(seen.length).filter(({ kind }) => kind === 'client-request' || kind === 'crash')
    assert.deepEqual(
      actions.map(({ kind, time }) => [kind, time]),
      [
        ['client-request', clock],
        ['crash', clock],
      ],
    )
  },
  BLOCKED,
)

chromiumTest(
  'an early action stays at its moment if the user looks back while it waits',
  async openPage => {
    const { app, release } = await openElectedPreview(openPage)
    await app.chooseNodeAction(3, 'Crash')
    await waitForQueuedAction(app)
    const seen = await readEvents(app)
    await app.page.locator('.timeline-input').press('Home')
    release()
    await app.eventually(async () => assert.equal((await readEvents(app)).at(-1)?.kind, 'crash'))
    assert.deepEqual((await readEvents(app)).slice(0, seen.length), seen)
  },
  BLOCKED,
)

chromiumTest(
  'an early what-if opens its comparison when the simulator arrives',
  async openPage => {
    const { app, release } = await openElectedPreview(openPage)
    await app.button('Pause').click()
    await app.stableSnapshot()
    const { x, y } = await app.diagram.locator('.arrow[data-message="1"] .line').evaluate(element => {
      const line = /** @type {SVGGeometryElement} */ (element)
      const { x, y } = line.getPointAtLength(0.8 * line.getTotalLength()).matrixTransform(line.getScreenCTM() ?? {})
      return { x, y }
    })
    await app.page.mouse.click(x, y)
    await app.button('Drop instead').click()
    await waitForQueuedAction(app)
    release()
    await app.page.getByRole('region', { name: 'What if the RequestVote from N-3 to N-1 is dropped?' }).waitFor()
  },
  BLOCKED,
)

chromiumTest(
  'an early Share links to the moment on screen, and the link shows its title and note before the simulator',
  async openPage => {
    const { app, release } = await openElectedPreview(openPage)
    await app.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
    await app.button('Share').click()
    await waitForQueuedAction(app)
    await app.button('Share').click()
    const { clock } = await readView(app)
    release()
    await app.dialog.getByText('Link copied.').waitFor()
    assert.equal(await app.page.locator('rp-share-dialog').count(), 1)
    assert.equal((await readEvents(app)).at(-1)?.time, clock)
    await app.dialog.getByLabel('Title').fill('Who leads? ✓')
    await app.dialog.getByLabel('What does this run show?').fill('Watch <b>N-3</b>.')
    await app.page.keyboard.press('Tab')
    await app.page.keyboard.press('Escape')
    await app.dialog.waitFor({ state: 'detached' })

    const download = holdDownload()
    const reader = await openPage(NO_CACHE, await app.share(), download.hold)
    await reader.page.getByRole('heading', { name: 'Who leads? ✓' }).waitFor()
    await reader.waitForText('Watch <b>N-3</b>.')
    await progressBar(reader).waitFor()
    await assertAccessible(reader, 'a link that waits for the simulator')
    download.release()
    await reader.waitForRole(3, 'leader', 1)
  },
  BLOCKED,
)

chromiumTest(
  'an early new cluster replaces the recorded one',
  async openPage => {
    const { app, release } = await openElectedPreview(openPage)
    await app.button('New').click()
    await app.button('More settings').click()
    await app.changeSettings({ Nodes: 7 })
    await app.dialog.getByRole('button', { name: 'Start', exact: true }).click()
    release()
    await app.nodeHeader(7).waitFor()
    await app.button('Pause').waitFor()
  },
  BLOCKED,
)

chromiumTest(
  'leaving the playground discards a waiting action, and the next cluster plays',
  async openPage => {
    const { app, release } = await openElectedPreview(openPage)
    await app.chooseNodeAction(3, 'Crash')
    await waitForQueuedAction(app)
    await app.page.goto(`${site.url}/#/learn`)
    await progressBar(app).waitFor({ state: 'detached' })
    await app.page.goto(PLAYGROUND)
    await app.waitForRole(3, 'leader', 1)
    release()
    await app.waitForConnection()
    await assertSessionMatchesPage(app)
    assert.ok((await readEvents(app)).every(({ kind }) => kind !== 'crash'))
    assert.equal(await app.page.locator('rp-toasts').textContent(), '')
  },
  BLOCKED,
)

chromiumTest(
  'with reduced motion, the recording waits for Play, and a reload returns to the continued run',
  async openPage => {
    const { app, release } = await openPreview(openPage, NO_CACHE)
    await app.button('Time out N-1 to start an election').waitFor()
    await app.button('Play').click()
    await app.page.locator('.playback-select > select').selectOption({ label: '4×' })
    await app.waitForRole(3, 'leader', 1)
    await app.button('Pause').click()
    const { clock } = await readView(app)
    release()
    await app.waitForConnection()
    await assertSessionMatchesPage(app)
    const events = await readEvents(app)
    assert.equal(events.at(-1)?.time, clock)
    await app.page.reload()
    await app.eventually(async () => assert.deepEqual(await readEvents(app), events))
  },
  BLOCKED,
)

chromiumTest(
  'a stalled download can be restarted, and keeps the waiting action',
  async openPage => {
    let requested = Promise.resolve({})
    const app = await openPage(NO_CACHE, PLAYGROUND, async page => {
      await page.clock.install()
      requested = page.waitForRequest(WASM_URL)
      await page.route(WASM_URL, () => {}, { times: 1 })
    })
    await requested
    await app.chooseNodeAction(1, 'Time out')
    await app.page.clock.fastForward(15_000)
    await notice(app).getByText('The download has stalled.').waitFor()
    await assertAccessible(app, 'a stalled download')
    await app.button('Retry').click()
    await app.waitForRole(1, 'candidate', 1)
  },
  BLOCKED,
)

chromiumTest(
  'the playground works in a frame of 800 by 580 pixels, where blocked storage causes no warning',
  async openPage => {
    const app = await openPage(NO_CACHE, `${site.url}/course-page.html`, async page => {
      const body = `<!doctype html><iframe src="${PLAYGROUND}" title="Raftplay" width="800" height="580"></iframe>`
      await page.route(/course-page/, route => route.fulfill({ contentType: 'text/html', body }))
      await page.route(/\/worker-.*\.js/, async route => {
        const block = 'indexedDB.open = () => { throw new DOMException("Access is denied", "SecurityError") };'
        await route.fulfill({ body: block + (await (await route.fetch()).text()) })
      })
    })
    const frame = app.page.frameLocator('iframe')
    await frame.getByRole('button', { name: 'Time out N-1 to start an election' }).click()
    await frame.getByRole('button', { name: /^N-1, candidate/ }).waitFor()
    assert.equal(await frame.getByRole('status', { name: 'Simulator' }).textContent(), '')
    const overflows = (/** @type {Element} */ root) => root.scrollWidth > 800 || root.scrollHeight > 580
    assert.equal(await frame.locator('html').evaluate(overflows), false)
  },
  BLOCKED,
)
