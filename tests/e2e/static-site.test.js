// Tests what `raftplay site` adds to the front end: offline use, redeployment and the single file.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { pathToFileURL } from 'node:url'
import { AppPage } from './app-page.js'
import { chromiumTest } from './harness.js'
import { BINARY } from './server.js'
import { buildSite, serveDirectory, sharedSite, startSite } from './site.js'

const folder = mkdtempSync(join(tmpdir(), 'static-site-'))
after(() => rmSync(folder, { recursive: true }))

/** The browser logs an error when it cannot check for a new service worker. */
const FAILED_UPDATE = /fetching the script/

/** Writes the lesson of `raftplay new` with the given title, and returns its path. @param {string} title */
function writeLesson(title) {
  const file = join(folder, 'week-1.yaml')
  rmSync(file, { force: true })
  execFileSync(BINARY, ['new', 'week-1'], { cwd: folder })
  writeFileSync(file, readFileSync(file, 'utf8').replace(/^title: .*/m, `title: ${title}`))
  return file
}

/** Waits until the service worker of the page's own site and version controls the page. @param {AppPage} app */
async function waitUntilCached(app) {
  await app.eventually(async () => {
    const isCached = await app.page.evaluate(async () => {
      const scope = new URL('.', location.href).href
      const version = document.querySelector('script[data-version]')?.getAttribute('data-version')
      const registration = await navigator.serviceWorker.getRegistration()
      return (
        (await caches.has(`raftplay ${scope} ${version}`)) &&
        registration?.scope === scope &&
        !registration.installing &&
        !registration.waiting &&
        registration.active?.state === 'activated'
      )
    })
    assert.ok(isCached, 'the site should be cached')
  })
}

/** @param {AppPage} app */
const listCaches = app => app.page.evaluate(() => caches.keys())

/** Opens another tab of the same user. @param {AppPage} app @param {string} address @returns {Promise<AppPage>} */
async function openTab(app, address) {
  const tab = new AppPage(await app.page.context().newPage())
  await tab.page.goto(address)
  return tab
}

/** Changes the route without loading the document again. @param {AppPage} app @param {string} hash */
const navigate = (app, hash) => app.page.evaluate(to => void (location.hash = to), hash)

/** Starts an election in the playground, which needs the worker. @param {AppPage} app */
async function startElection(app) {
  await navigate(app, '#/playground')
  await app.page.locator('rp-playground main').waitFor()
  await app.chooseNodeAction(1, 'Time out')
  await app.waitForRole(1, 'candidate', 1)
}

/** Checks an export that the page draws and one that the worker fills in. @param {AppPage} app */
async function assertExportsWork(app) {
  const download = async (/** @type {RegExp} */ name) => {
    const button = app.dialog.getByRole('button', { name })
    const [file] = await Promise.all([app.page.waitForEvent('download'), button.click()])
    const text = readFileSync(await file.path(), 'utf8')
    if (await app.dialog.isVisible()) await app.page.keyboard.press('Escape')
    await app.dialog.waitFor({ state: 'detached' })
    return text
  }
  await app.runCommand('Export an image…')
  await app.dialog.getByRole('img').waitFor()
  assert.match(await download(/^Download$/), /<svg/)
  await app.button('Share').click()
  await app.dialog.getByRole('tab', { name: 'Export' }).click()
  assert.match(await download(/^Handout/), /<rp-handout>/)
}

chromiumTest(
  'after one visit to the home page, the whole site works offline',
  async openPage => {
    const site = await startSite()
    const first = await openPage({}, `${site.url}/`)
    await waitUntilCached(first).finally(site.stop)

    const app = await openTab(first, `${site.url}/?from=course#/scenario/first-election`)
    await app.waitForText('Part 1 of 8')
    await startElection(app)
    await app.page.reload()
    await app.waitForRole(1, 'candidate', 1)
    await assertExportsWork(app)
  },
  { expected: FAILED_UPDATE },
)

chromiumTest(
  'a new deployment replaces the cached one without breaking an open tab or another site',
  async openPage => {
    // The other site's path is a prefix of the course's path, so its service worker sees the course's first visit.
    const root = join(folder, 'host')
    cpSync(await sharedSite(), root, { recursive: true })
    const deploy = (/** @type {string} */ title) => buildSite(join(root, 'course'), '--no-library', writeLesson(title))
    await deploy('First edition')
    const host = await serveDirectory(root)
    after(host.stop)
    const course = `${host.url}/course/`
    const other = await openPage({}, `${host.url}/#/learn`)
    await waitUntilCached(other)
    const oldTab = await openTab(other, `${course}#/playground`)
    await waitUntilCached(oldTab)
    const [otherCache] = await listCaches(other)
    await other.page.close()

    await deploy('Second edition')
    const newTab = await openTab(oldTab, `${course}#/learn`)
    await navigate(newTab, '#/')
    await newTab.page.getByRole('link', { name: 'Browse the lessons' }).click() // The site has no built-in lessons.
    await newTab.page.getByRole('heading', { name: 'Course', exact: true }).waitFor()
    await newTab.waitForText('Second edition')
    await waitUntilCached(newTab)
    await navigate(oldTab, '#/learn') // The old catalog is no longer on the host.
    await oldTab.waitForText('First edition')
    assert.equal((await listCaches(newTab)).length, 3)

    await oldTab.page.close()
    await host.stop()
    await newTab.eventually(async () => {
      await newTab.page.reload()
      await newTab.waitForText('Second edition')
      assert.equal((await listCaches(newTab)).length, 2, 'the first edition should be deleted')
    })
    assert.ok((await listCaches(newTab)).includes(otherCache))
    await navigate(newTab, '#/scenario/week-1')
    await newTab.waitForStep()
    await newTab.page.goto(`${host.url}/#/scenario/first-election`)
    await newTab.waitForStep()
  },
  { expected: FAILED_UPDATE },
)

chromiumTest('the single file works from disk without a network', async openPage => {
  const file = join(folder, 'raftplay.html')
  await buildSite(file, '--single-file', writeLesson('Offline edition'))
  const app = await openPage({ offline: true }, `${pathToFileURL(file)}#/learn`)
  await app.waitForText('Offline edition')
  await navigate(app, '#/scenario/week-1')
  await app.waitForStep()
  await startElection(app)
  await app.page.reload()
  await app.waitForRole(1, 'candidate', 1)
  await assertExportsWork(app)
})
