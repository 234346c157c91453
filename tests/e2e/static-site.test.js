// Tests what `raftplay site` adds to the front end: offline use, redeployment and the single file.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { pathToFileURL } from 'node:url'
import { AppPage } from './app-page.js'
import { chromiumTest, crossBrowserTest } from './harness.js'
import { WASM_URL, progressBar } from './module-download.js'
import { BINARY } from './server.js'
import { buildSite, serveDirectory, sharedSite, startSite } from './site.js'

const folder = mkdtempSync(join(tmpdir(), 'static-site-'))
after(() => rmSync(folder, { recursive: true }))

/** Stops the hosts, which must outlive the pages that use them. @type {(() => unknown)[]} */
const cleanups = []
after(() => Promise.all(cleanups.map(cleanup => cleanup())))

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
      const script = /** @type {HTMLScriptElement} */ (document.querySelector('script[data-version]'))
      const cacheName = `raftplay ${scope} ${script.dataset.version}`
      const isFilled = Boolean(await caches.match(script.src, { cacheName }))
      const registration = await navigator.serviceWorker.getRegistration()
      return (
        isFilled &&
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
  await app.waitForConnection()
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
  await app.dialog.getByLabel('Format').selectOption('svg')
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
    await app.waitForText('Part 1 of 6')
    await startElection(app)
    await app.page.reload()
    await app.waitForRole(1, 'candidate', 1)
    await assertExportsWork(app)
  },
  { expected: FAILED_UPDATE },
)

chromiumTest(
  'the offline copy starts after the module, downloads no module itself, and keeps etcd’s module after its first use',
  async openPage => {
    let release = () => {}
    const held = new Promise(resolve => (release = () => resolve(null)))
    let hasEtcd = false
    const host = await serveDirectory(await sharedSite(), (name, response) => {
      if (name.includes('etcd-') && !hasEtcd) response.body = Buffer.alloc(0)
      return WASM_URL.test(`/${name}`) && held
    })
    cleanups.push(host.stop)
    const count = (/** @type {RegExp} */ pattern) => host.requests.filter(path => pattern.test(path)).length
    const app = await openPage({}, `${host.url}/#/playground`)
    await progressBar(app).waitFor()
    await app.page.waitForLoadState('load')
    await app.button('Help').click()
    await app.dialog.waitFor()
    await app.page.keyboard.press('Escape')
    assert.equal(count(/service-worker/), 0)
    release()
    await waitUntilCached(app)
    assert.deepEqual([count(WASM_URL), count(/etcd-/)], [1, 0])

    const replayOnEtcd = async (/** @type {AppPage} */ tab) => {
      await startElection(tab)
      await tab.openSettings()
      await tab.changeSettings({ Implementation: 'etcd' })
      await tab.button('Replay on etcd').click()
    }
    await replayOnEtcd(app)
    await app.waitForText('etcd’s Raft library, which works offline only after its first use')
    hasEtcd = true
    await app.button('Retry').click()
    await app.page.getByRole('region', { name: 'Branch on etcd' }).waitFor()
    await app.eventually(async () => {
      const paths = await app.page.evaluate(async () =>
        (await (await caches.open((await caches.keys())[0])).keys()).map(request => request.url),
      )
      assert.match(paths.join(), /etcd-/)
    })
    await host.stop()
    const tab = await openTab(app, `${host.url}/`)
    await replayOnEtcd(tab)
    await tab.page.getByRole('region', { name: 'Branch on etcd' }).waitFor()
  },
  { expected: FAILED_UPDATE },
)

chromiumTest(
  'files that arrive incomplete are not kept, even if the host marks them as immutable',
  async openPage => {
    let incomplete = /\.wasm|lesson-player/
    const host = await serveDirectory(await sharedSite(), (name, response) => {
      if (/^(assets|v)\//.test(name)) response.headers['Cache-Control'] = 'max-age=31536000, immutable'
      if (incomplete.test(name)) response.body = response.body.subarray(0, 1000)
      else if (name.endsWith('.gz')) response.headers['Content-Encoding'] = 'gzip'
    })
    cleanups.push(host.stop)
    const app = await openPage({}, `${host.url}/#/playground`)
    await app.waitForText('Could not download the simulator.')
    incomplete = /lesson-player/
    await app.button('Retry').click()
    await app.waitForConnection()
    await app.eventually(async () => {
      const isInstalling = await app.page.evaluate(
        async () => (await navigator.serviceWorker.getRegistration())?.installing,
      )
      assert.ok(host.requests.some(path => path.includes('lesson-player')) && !isInstalling)
    })

    incomplete = /^$/
    await app.page.reload()
    await waitUntilCached(app)
    await host.stop()
    await (await openTab(app, `${host.url}/#/scenario/first-election`)).waitForText('Part 1 of 6')
  },
  { expected: /integrity|Failed to fetch|fetching the script/ },
)

chromiumTest(
  'the site opens without the trailing slash, and does not loop on a host that removes the slash',
  async openPage => {
    const site = await startSite()
    cleanups.push(site.stop)
    const { origin, pathname: base } = new URL(site.url)
    let removesSlash = false
    let redirects = 0
    const host = createServer(async ({ url }, response) => {
      if (removesSlash && url === `${base}/`) {
        redirects++
        return void response.writeHead(302, { Location: base }).end()
      }
      const file = await fetch(origin + (url === base ? `${base}/` : url)).catch(
        () => new Response('', { status: 502 }),
      )
      response.writeHead(file.status, { 'Content-Type': file.headers.get('Content-Type') ?? '' })
      response.end(await file.bytes().catch(() => ''))
    })
    await once(host.listen(0, '127.0.0.1'), 'listening')
    cleanups.push(() => host.close().closeAllConnections())
    const url = `http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (host.address()).port}${base}`

    const app = await openPage({ serviceWorkers: 'block' }, `${url}#/learn`)
    await app.page.getByRole('link', { name: 'Log puzzles' }).waitFor()
    assert.equal(app.page.url(), `${url}/#/learn`)

    removesSlash = true
    await app.page.goto(url)
    await app.waitForText('Check the address')
    assert.equal(redirects, 1)
  },
  // The browser preloads the page's files before the page can correct its address.
  { expected: /status of 404|MIME type|Service Worker registration blocked/ },
)

chromiumTest('a reload continues a lesson’s session unless the lesson has been edited', async openPage => {
  const root = join(folder, 'edited')
  await buildSite(root, '--no-library', writeLesson('First edition'))
  const host = await serveDirectory(root)
  cleanups.push(host.stop)
  const app = await openPage({}, `${host.url}/#/scenario/week-1`)
  await app.button('Start').click()
  await app.page.waitForFunction(() => history.state?.player?.key)
  const session = await app.session()
  await app.page.reload()
  await app.waitForStep()
  assert.deepEqual(await app.session(), session)

  await buildSite(root, '--no-library', writeLesson('Second edition'))
  await app.page.reload()
  await app.waitForText('Second edition')
  await app.waitForText('How many more votes does it need?')
})

chromiumTest(
  'a new deployment replaces the cached one without breaking an open tab or another site',
  async openPage => {
    // The other site's path is a prefix of the course's path, so its service worker sees the course's first visit.
    const root = join(folder, 'host')
    cpSync(await sharedSite(), root, { recursive: true })
    const deploy = (/** @type {string} */ title) => buildSite(join(root, 'course'), '--no-library', writeLesson(title))
    await deploy('First edition')
    const host = await serveDirectory(root)
    cleanups.push(host.stop)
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

chromiumTest(
  'a cached file with the wrong content is neither used nor copied to a new deployment',
  async openPage => {
    const root = join(folder, 'corrupted')
    await buildSite(root, '--no-library', writeLesson('First edition'))
    const host = await serveDirectory(root)
    cleanups.push(host.stop)
    const app = await openPage({}, `${host.url}/#/learn`)
    await waitUntilCached(app)
    await app.page.evaluate(async () => {
      const cache = await caches.open((await caches.keys())[0])
      for (const request of await cache.keys()) await cache.put(request, new Response('corrupted'))
    })

    await buildSite(root, '--no-library', writeLesson('Second edition'))
    await app.page.reload()
    await app.waitForText('Second edition')
    await waitUntilCached(app)
    await host.stop()
    await (await openTab(app, `${host.url}/#/scenario/week-1`)).waitForStep()
  },
  { expected: FAILED_UPDATE },
)

crossBrowserTest('the single file works from disk without a network', async openPage => {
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
