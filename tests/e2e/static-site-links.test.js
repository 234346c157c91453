// Tests the address bar and the links of the static site, and how it treats features that need a server.

import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { pathToFileURL } from 'node:url'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession, serverTest } from './harness.js'
import { ScenarioEditor } from './scenario-editor.js'
import { buildSite, serveDirectory, sharedSite, startSite } from './site.js'

/** @import { AppPage } from './app-page.js' */

const site = await startSite()
const directory = await mkdtemp(join(tmpdir(), 'site-links-'))
after(async () => {
  await site.stop()
  await rm(directory, { recursive: true })
})

/** Stops the hosts, which must outlive the pages that use them. @type {(() => unknown)[]} */
const cleanups = []
after(() => Promise.all(cleanups.map(cleanup => cleanup())))

/** Waits until the address bar holds the link that the Share dialog offers, and returns it. @param {AppPage} app */
async function waitForAddress(app) {
  const link = await app.share()
  await app.eventually(async () => assert.equal(app.page.url(), link))
  return link
}

/** @param {AppPage} app @param {Awaited<ReturnType<AppPage['stableSnapshot']>>} expected */
const waitForSnapshot = (app, { position, marks }) =>
  app.eventually(async () => {
    const actual = await app.stableSnapshot()
    assert.deepEqual({ position: actual.position, marks: actual.marks }, { position, marks })
  })

/** @param {AppPage} app */
async function stepBack(app) {
  await app.page.evaluate(() => /** @type {HTMLElement|null} */ (document.activeElement)?.blur())
  await app.page.keyboard.press('ArrowLeft')
}

/** @param {AppPage} app */
const countHistoryEntries = app => app.page.evaluate(() => history.length)

/** @param {AppPage} app */
const listShareTabs = app => app.page.getByRole('dialog').getByRole('tab').allInnerTexts()

/** Waits until the playground shows a run without the branch menu, which appears with the second branch. @param {AppPage} app */
const waitForOneBranch = app => app.page.locator('rp-playground:has(#diagram):not(:has(.branch-button))').waitFor()

chromiumTest('the address follows actions, branches and the cursor, and a reload keeps the session', async openPage => {
  const app = await openPage({}, `${site.url}/#/playground`)
  await app.elect(1)
  const entries = await countHistoryEntries(app)
  const addresses = [await waitForAddress(app)]
  await stepBack(app)
  addresses.push(await waitForAddress(app))
  await app.chooseNodeAction(3, 'Crash')
  await app.waitForText('Created a new branch')
  addresses.push(await waitForAddress(app))
  await stepBack(app)
  addresses.push(await waitForAddress(app))
  assert.equal(new Set(addresses).size, addresses.length)
  assert.equal(await countHistoryEntries(app), entries)
  const expected = await app.stableSnapshot()
  await waitForSnapshot(await openPage({}, app.page.url()), expected)

  await app.page.reload()
  await app.button(/, 2 total$/).waitFor()
  await waitForSnapshot(app, expected)
  await app.page.getByRole('link', { name: 'Raftplay' }).click()
  await app.waitForText('See how Raft works,')
  await app.page.goBack()
  await app.button(/, 2 total$/).waitFor()
  await waitForSnapshot(app, expected)

  // If the browser no longer has the session, the link still opens its run.
  await app.page.evaluate(() => history.replaceState({ run: { ...history.state.run, session: 'DELETED' } }, ''))
  await app.page.reload()
  await waitForSnapshot(app, expected)
  await waitForOneBranch(app)
})

/** Starts a host with a function that reloads a page, and changes that page's address before the host responds. */
async function startSlowHost() {
  /** @type {Promise<unknown>|undefined} */
  let addressChange
  const host = await serveDirectory(await sharedSite(), async name => {
    if (name === 'index.html') await addressChange
  })
  cleanups.push(host.stop)
  /** @param {import('playwright-core').Page} page */
  async function reloadWhileSteppingBack(page) {
    // The old page keeps running until the host responds, as it does during playback.
    let release = () => {}
    addressChange = new Promise(resolve => (release = () => resolve(undefined)))
    await page.exposeFunction('reportAddressChange', release)
    await page.evaluate(() => {
      const { navigation, reportAddressChange } = /** @type {any} */ (window)
      const before = location.hash
      navigation.addEventListener('currententrychange', () => location.hash !== before && reportAddressChange())
      const leftArrow = new KeyboardEvent('keydown', { key: 'ArrowLeft', bubbles: true })
      addEventListener('beforeunload', () => setTimeout(() => document.body.dispatchEvent(leftArrow)))
    })
    await page.reload()
  }
  return { url: host.url, reloadWhileSteppingBack }
}

chromiumTest('a reload keeps the session if the address changes while the page is being fetched', async openPage => {
  const host = await startSlowHost()
  const app = await openPage({}, `${host.url}/#/playground`)
  await app.elect(1)
  await stepBack(app)
  await app.chooseNodeAction(3, 'Crash')
  await app.waitForText('Created a new branch')
  await waitForAddress(app)
  await host.reloadWhileSteppingBack(app.page)
  await app.button(/, 2 total$/).waitFor()
})

chromiumTest('a lesson from a link keeps its answers if the address changes during a reload', async openPage => {
  const choices = '[{correct: N-1, explanation: It asks first.}, {incorrect: Nobody, explanation: Votes are free.}]'
  const source = `{title: A, sections: [{title: B, steps: [timeout: N-1, question: {prompt: Who wins, choices: ${choices}}, drain]}]}`
  const host = await startSlowHost()
  const app = await openPage({}, `${host.url}/#/write`)
  const editor = new ScenarioEditor(app)
  await editor.waitForStatus(/expectations passed/)
  await editor.showYaml()
  await editor.textarea.fill(source)
  await editor.waitForStatus(/^(?!.*expectations passed)\d+ events/)
  await app.button('Try as a student').click()
  await app.page.getByRole('radio', { name: 'N-1' }).check()
  await app.button('Check answer').click()
  await app.skipCaptions()
  await app.page.waitForFunction(() => history.state?.run?.cursor === 0 && history.state.run.length > 10)
  await host.reloadWhileSteppingBack(app.page)
  await app.waitForText('It asks first.')
})

chromiumTest('Back and Forward switch between two sessions that have the same link', async openPage => {
  const app = await openPage({}, `${site.url}/#/playground`)
  const first = await waitForAddress(app)
  await app.elect(1)
  await app.page.keyboard.press('Home')
  await app.chooseNodeAction(3, 'Crash')
  await app.waitForText('Created a new branch')
  const link = await waitForAddress(app)
  await app.page.evaluate(url => location.assign(url), first)
  await waitForOneBranch(app)
  await app.chooseNodeAction(3, 'Crash')
  await app.waitForRole(3, 'down', 0)
  assert.equal(await waitForAddress(app), link)
  await app.page.goBack()
  await app.button(/, 2 total$/).waitFor()
  await app.page.goForward()
  await waitForOneBranch(app)
})

chromiumTest('a lesson keeps its address until it opens in the playground', async openPage => {
  const lesson = `${site.url}/#/scenario/first-election`
  const app = await openPage({}, lesson)
  await app.button('Continue').click()
  await app.waitForStep()
  assert.equal(app.page.url(), `${lesson}?part=2`)
  await app.openInPlayground()
  await waitForAddress(app)
  await app.button('Back to the lesson').click()
  await app.page.locator('rp-player').waitFor()
  assert.equal(app.page.url(), `${lesson}?part=2`)
})

serverTest('links are interchangeable between the site and a server', async (openPage, server) => {
  const source = 'title: Mine\ndescription: My own words.\nsteps: [timeout: N-2, drain]\n'
  const onServer = await openPage({}, await createSession(server, { source }))
  await onServer.page.locator('rp-playground main').waitFor()
  const onSite = await openPage({}, `${site.url}/${new URL(await onServer.share()).hash}?view=player`)
  await onSite.page.locator('rp-player').getByText('My own words.').waitFor()
  await onSite.page.waitForURL(/#\/r\/[\w-]+\?view=player$/)
  await onSite.skipAll()
  await onSite.chooseNodeAction(2, 'Crash')
  await onSite.waitForRole(2, 'down', 1)
  await onSite.button('Share').click()
  await onSite.button('this event').click() // By default, Share links to the start of a user's lesson.
  const field = onSite.page.getByRole('textbox', { name: 'Link', exact: true })
  await onSite.eventually(async () => assert.equal((await field.inputValue()).split('?')[0], onSite.page.url()))
  await onSite.page.keyboard.press('Escape')
  const { hash } = new URL(onSite.page.url())
  const back = await openPage({}, `${server.url}/${hash}`)
  await back.page.getByRole('heading', { level: 1, name: 'Mine' }).waitFor()
  await back.button('Continue this run').click()
  await waitForSnapshot(back, await onSite.stableSnapshot())
})

chromiumTest('features that need a server are hidden, and their links get an explanation', async openPage => {
  const app = await openPage({}, `${site.url}/`)
  const { page } = app
  const classLinks = page.getByRole('link', { name: /^(Create|Join) a class/ })
  await app.waitForText('See how Raft works,')
  assert.equal(await classLinks.count(), 0)
  for (const [route, title] of [
    ['k/abcdefgh', 'Short links need a server'],
    ['c/ABCDEF', 'Classes need a server'],
    ['s/ANOTHER/BROWSER', 'This run is not in this browser'],
    ['class/new', 'Run a class'],
    ['debug', 'Debug your Raft'],
  ]) {
    await page.goto(`${site.url}/#/${route}`)
    await page.getByRole('heading', { name: title }).waitFor()
    assert.equal(await classLinks.count(), 0)
    if (route.startsWith('k/')) await assertAccessible(app, title)
  }
  await page.goto(`${site.url}/#/playground`)
  await app.button('Share').click()
  await page.getByRole('textbox', { name: 'Link', exact: true }).waitFor()
  assert.deepEqual(await listShareTabs(app), ['Link', 'Embed', 'Export'])
  assert.equal(await app.button('Create a short link').count(), 0)
})

serverTest('features that need a server lead to the configured one', async (openPage, server) => {
  await buildSite(join(directory, 'site'), '--server', server.url)
  const linked = await serveDirectory(join(directory, 'site'))
  try {
    const app = await openPage({}, `${linked.url}/#/c/ABCDEF`)
    /** @param {string} name @param {string|RegExp} hash */
    const assertLeadsToServer = (name, hash) =>
      app.eventually(async () => {
        const url = new URL((await app.page.getByRole('link', { name }).getAttribute('href')) ?? '')
        assert.equal(url.origin, server.url)
        assert.match(url.hash, RegExp(hash))
      })
    await assertLeadsToServer('Open on', '^#/c/ABCDEF$')
    await assertLeadsToServer('Join a class', '^#/class$')
    await app.page.getByRole('link', { name: 'Teach' }).click()
    await assertLeadsToServer('Create a class on', '^#/class/new$')
    await app.page.goto(`${linked.url}/#/c/GHIJKL`)
    await assertLeadsToServer('Open on', '^#/c/GHIJKL$')
    await app.page.goto(`${linked.url}/#/playground`)
    await app.button('Share').click()
    await app.page.getByRole('tab', { name: 'Live' }).click()
    await assertLeadsToServer('Open on the server', '^#/r/3')
    await assertLeadsToServer('Create a class', /^#\/class\/new\?link=3/)
  } finally {
    await linked.stop()
  }
})

chromiumTest(
  'the single file offers no embeds, and says that links to a local file open only on this computer',
  async openPage => {
    const file = join(directory, 'raftplay.html')
    await buildSite(file, '--single-file')
    const app = await openPage({}, `${pathToFileURL(file)}#/playground`)
    await app.elect(1)
    await waitForAddress(app)
    await app.button('Share').click()
    await app.waitForText('This link points to a file on your computer')
    assert.deepEqual(await listShareTabs(app), ['Link', 'Export'])

    // The file has no guides, so it must not link to them.
    await app.page.keyboard.press('Escape')
    await app.page.goto(`${pathToFileURL(file)}#/debug`)
    await app.waitForText('Write a node that speaks Raftplay’s JSON protocol')
    assert.equal(await app.page.locator('a[href*="docs/"]').count(), 0)

    // A learning management system serves the file over HTTP, without an embed page.
    const host = await serveDirectory(directory)
    cleanups.push(host.stop)
    const hosted = await openPage({}, `${host.url}/raftplay.html#/playground`)
    await hosted.button('Share').click()
    await hosted.page.getByRole('textbox', { name: 'Link', exact: true }).waitFor()
    assert.deepEqual(await listShareTabs(hosted), ['Link', 'Export'])

    // A mail program opens an attachment at a blob: URL.
    await writeFile(
      join(directory, 'mail.html'),
      `<script type="module">
      const file = await (await fetch('raftplay.html')).blob()
      document.body.append(Object.assign(document.createElement('a'), {
        href: URL.createObjectURL(file) + '#/playground', target: '_blank', textContent: 'Attachment',
      }))
    </script>`,
    )
    await hosted.page.goto(`${host.url}/mail.html`)
    const [tab] = await Promise.all([hosted.page.context().waitForEvent('page'), hosted.page.getByRole('link').click()])
    await tab.getByRole('button', { name: 'Share', exact: true }).click()
    await tab.getByText('This link points to a file on your computer').waitFor()
  },
)
