// Tests runs that are embedded in an iframe on another site. An embed has playback controls but is read-only.

import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { assertAccessible } from './axe.js'
import { AppPage } from './app-page.js'
import { chromiumTest, createSession, crossBrowserTest, fetchFromServer, serverTest } from './harness.js'
import { EMBED_PAGE, ON_SITE } from './server.js'

/** Returns the HTML of a course page that contains `frame`. @param {string} frame */
const coursePageHtml = frame =>
  `<!doctype html><title>A course</title><link rel="icon" href="data:,"><h1>Raft</h1>${frame}`

/**
 * Serves a course page that contains `frame` from another origin, and calls `callback` with its URL.
 * @param {string} frame
 * @param {(address: string) => Promise<void>} callback
 * @param {Record<string, string>} [headers]
 */
async function withCoursePage(frame, callback, headers = {}) {
  const server = createServer((request, response) => {
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value)
    response.setHeader('Content-Type', request.url === '/' ? 'text/html' : 'image/svg+xml')
    response.end(request.url === '/' ? coursePageHtml(frame) : '')
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  try {
    await callback(`http://localhost:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}/`)
  } finally {
    server.closeAllConnections()
    server.close()
  }
}

/** Matches the cross-origin requests that an embed is expected to make to the Raftplay server. */
const EMBED_REQUESTS = ON_SITE
  ? /^a request to http:\/\/127\.0\.0\.1:\d+\/courses\/raft\//
  : /^a request to http:\/\/127\.0\.0\.1:\d+\/(embed|v\/|favicon\.svg|api\/play)/

/** Returns the page inside the iframe of `outer`. @param {AppPage} outer @returns {Promise<AppPage>} */
async function embeddedPage(outer) {
  const handle = await outer.page.locator('iframe').elementHandle()
  const frame = await handle?.contentFrame()
  assert.ok(frame)
  return new AppPage(/** @type {any} */ (frame))
}

crossBrowserTest(
  'an embed on another site supports playback but no actions',
  async openPage => {
    const app = await openPage()
    await app.elect(1)
    await app.sendCommand(1, 'set x 1')
    await app.button('Deliver all').click()
    await app.waitForPending()
    for (let back = 0; back < 5; back++) await app.page.keyboard.press('ArrowLeft')
    const expected = await app.stableSnapshot()

    await withCoursePage(await app.share('Embed'), async address => {
      const outer = await openPage({}, address)
      /** @type {string[]} */
      const requests = []
      outer.page.on('request', request => {
        if (request.method() !== 'GET') requests.push(new URL(request.url()).pathname)
      })
      outer.page.on('websocket', socket => requests.push(socket.url()))
      const embed = await embeddedPage(outer)
      await embed.waitForCursor(expected.position.at)
      await embed.eventually(async () => assert.deepEqual((await embed.stableSnapshot()).nodes, expected.nodes))
      assert.deepEqual(await embed.pendingMessages(), expected.pending)
      assert.deepEqual(await embed.events(), await app.events())

      await embed.button('Step forward').click()
      await embed.eventually(async () => assert.ok((await embed.position()).at > expected.position.at))
      await outer.page.keyboard.press('Home')
      await embed.waitForCursor(3)
      await outer.page.keyboard.press('End')
      await embed.waitForCursor(expected.position.of)
      await embed.button('Play').click()
      await embed.eventually(async () => assert.ok((await embed.position()).at < expected.position.of))
      await embed.button('Pause').click()

      await outer.page.keyboard.press('Home')
      await embed.button('Step forward').click()
      await embed.messageHandle('RequestVote from N-1 to N-2, pending').press('Enter')
      await embed.page.getByText('This is a recording. Open it in Raftplay to interact with it.').waitFor()
      for (const key of ['d', 'x', 'u', 'g', '?']) await outer.page.keyboard.press(key)
      assert.equal(await embed.diagram.locator('[aria-haspopup]').count(), 0, 'no element should advertise a menu')
      await embed.nodeHeader(1).click()
      for (const key of ['t', 'c', 'x']) await outer.page.keyboard.press(key)
      assert.equal((await embed.page.getByRole('menu').count()) + (await embed.page.getByRole('dialog').count()), 0)
      for (const name of ['Deliver all', 'Share', 'Export', 'New…']) assert.equal(await embed.button(name).count(), 0)
      assert.deepEqual(await embed.events(), await app.events(), 'the run should be unchanged')
      assert.deepEqual(
        requests.filter(path => path !== '/api/play'),
        [],
        'the embed should send no requests other than for playback',
      )

      const [tab] = await Promise.all([
        outer.page.context().waitForEvent('page'),
        embed.page.getByRole('link', { name: 'Open in Raftplay' }).click(),
      ])
      const opened = new AppPage(tab)
      await opened.waitForCursor(expected.position.at)
      assert.ok((await opened.session()).key, 'the run should open in an editable session')
      assert.equal(await tab.evaluate(() => window.opener), null)
    })
  },
  { expected: /^a request to http:\/\/127\.0\.0\.1:\d+\// }, // the test also opens the run in the full app
)

/** The size of the frame in the code that the Share dialog offers. */
const FRAME = { viewport: { width: 800, height: 580 } }

chromiumTest('an embed of 1 to 9 nodes fits its frame and counts the votes', async (openPage, server) => {
  for (const nodes of [1, 5, 9]) {
    const app = await openPage({}, await createSession(server, { config: { nodes } }))
    await app.button('Time out N-1 to start an election').click()
    await app.waitForRole(1, nodes > 1 ? 'candidate' : 'leader', 1)
    const frame = await app.share('Embed')
    assert.match(frame, / width="800" height="580" /)
    const src = /src="([^"]+)"/.exec(frame)?.[1] ?? ''
    for (const view of ['diagram', 'both', 'cluster']) {
      const { page } = await openPage(FRAME, src.replace(/\/embed[^#]*/, `/${EMBED_PAGE}?view=${view}`))
      if (view !== 'diagram')
        await page
          .locator('.cluster-node')
          .nth(nodes - 1)
          .waitFor()
      await page
        .locator(view === 'cluster' ? '.log-node' : '.diagram-header')
        .nth(nodes - 1)
        .waitFor()
      const votes =
        view === 'diagram'
          ? page.getByText(`N-1 has 1 of ${nodes} votes`, { exact: true })
          : page.locator('.quorum-label', { hasText: new RegExp(`^Voted for N-1.*needs ${(nodes - 1) / 2}`) })
      if (nodes > 1) await votes.waitFor()
      const problems = await page.locator('html, body, body *').evaluateAll(all =>
        all
          .filter(element => {
            const { left, right, bottom } = element.getBoundingClientRect()
            const { overflowX, overflowY } = getComputedStyle(element)
            const isPage = element.matches('html, body')
            // The diagram's rows are the only content that may scroll, and only vertically.
            const scrollsDown = (isPage || overflowY === 'auto') && !element.closest('rp-diagram')
            return (
              ((isPage || overflowX === 'auto') && element.scrollWidth > element.clientWidth) ||
              (scrollsDown && element.scrollHeight > element.clientHeight) ||
              (element.matches('.cluster-node, .diagram-header, .tally-pip, .quorum-label, .playback-bar > *') &&
                (left < 0 || right > innerWidth || bottom > innerHeight))
            )
          })
          .map(element => `${element.localName}.${element.className}`),
      )
      assert.deepEqual(problems, [], `${nodes} nodes, ${view}`)
      await page.close()
    }
  }
})

chromiumTest(
  'an embed URL without a view shows both views, or the cluster in a narrow frame',
  async (openPage, { url }) => {
    const { link } = await fetchFromServer('api/scenarios/failover/run')
    for (const [width, diagrams] of [
      [800, 1],
      [759, 0],
    ]) {
      const { page } = await openPage({ viewport: { width, height: 580 } }, `${url}/${EMBED_PAGE}#${link}`)
      await page.locator('.cluster-node').first().waitFor()
      assert.equal(await page.locator('rp-diagram').count(), diagrams, `${width} pixels`)
    }
  },
)

chromiumTest('an embed loads the violation card when the run reaches a violation', async (openPage, { url }) => {
  const { link } = await fetchFromServer('api/scenarios/persistsVote/run')
  const embed = await openPage(FRAME, `${url}/${EMBED_PAGE}#${link}`)
  const card = embed.page.getByRole('article', { name: /^Election Safety is violated/ })
  await card.getByRole('heading', { name: /^Root cause/ }).waitFor()
  await embed.button('All steps').waitFor()
  assert.equal(await card.getByText(/Replay with|Open the lesson/).count(), 0)
  await assertAccessible(embed, 'an embed with a violation')
  await embed.button('Close the violation card').click()
  await embed.button('Cluster').click()
  await embed.page.locator('.cluster-node').first().waitFor()
})

chromiumTest('an embed takes its caption level from the URL, and the reader can change it', async openPage => {
  const app = await openPage()
  await app.elect(1)
  const src = /src="([^"]+)"/.exec(await app.share('Embed'))?.[1] ?? ''
  const embed = await openPage({}, src.replace('#', '&captions=off#'))
  await embed.waitForRole(1, 'leader', 1)
  await embed.page.keyboard.press('Home')
  await embed.page.keyboard.press('Shift+ArrowRight')
  const caption = embed.page.locator('.embed-caption')
  assert.equal(await caption.count(), 0)
  const level = embed.page.getByLabel('Captions')
  await level.selectOption('short')
  await caption.waitFor()
  const short = await caption.innerText()
  assert.match(short, /^N-1/)
  await level.selectOption('full')
  await embed.eventually(async () =>
    assert.ok((await caption.innerText()).startsWith(`${short} `), 'the full caption should extend the short one'),
  )
  assert.equal(
    await embed.page.evaluate(() => localStorage.getItem('raftplay.captions')),
    null,
    'an embed should not store preferences',
  )
})

chromiumTest(
  'an embed works in a local HTML file and in a cross-origin isolated page',
  async openPage => {
    const app = await openPage()
    await app.elect(1)
    const frame = await app.share('Embed')
    const events = await app.events()
    /** @param {string} address */
    const checkEmbed = async address => {
      const outer = await openPage({}, address)
      const embed = await embeddedPage(outer)
      await embed.eventually(async () => assert.deepEqual(await embed.events(), events))
      return outer.page.evaluate(() => crossOriginIsolated)
    }

    const directory = await mkdtemp(join(tmpdir(), 'raftplay-'))
    try {
      await writeFile(join(directory, 'slides.html'), coursePageHtml(frame))
      await checkEmbed(pathToFileURL(join(directory, 'slides.html')).href)
    } finally {
      await rm(directory, { recursive: true })
    }
    if (ON_SITE) return // An isolated page requires response headers that a plain file server does not send.
    const isolationHeaders = {
      'Cross-Origin-Opener-Policy': 'same-origin',
      'Cross-Origin-Embedder-Policy': 'require-corp',
    }
    await withCoursePage(frame, async address => assert.ok(await checkEmbed(address)), isolationHeaders)
  },
  { expected: EMBED_REQUESTS },
)

chromiumTest(
  'a page that is opened from a file: URL explains why it cannot load',
  async openPage => {
    for (const file of ['embed.html', 'index.html']) {
      const app = await openPage({}, new URL(`../../static/${file}`, import.meta.url).href)
      await app.page.getByText('This page does not work when opened as a local file.').waitFor()
      assert.doesNotMatch(await app.page.locator('main').innerText(), /network/)
    }
  },
  { expected: /Access to script at 'file:|Failed to load resource: net::ERR_FAILED/ },
)

serverTest('a page whose scripts have not arrived blames the network, not a local file', async (openPage, { url }) => {
  for (const path of ['', EMBED_PAGE]) {
    const app = await openPage({}, `${url}/${path}`, async page => {
      await page.route('**/*.js', route => route.fulfill({ contentType: 'text/javascript', body: '' }))
    })
    await app.page.evaluate(() => document.getAnimations().forEach(animation => animation.finish()))
    const text = await app.page.locator('main').innerText()
    assert.match(text, /Still loading\? The network may be slow\./)
    assert.doesNotMatch(text, /local file/)
  }
})

serverTest(
  'other sites can frame only the embed page',
  async (openPage, server) => {
    for (const path of ['', '#/learn', 'index.html']) {
      await withCoursePage(`<iframe src="${server.url}/${path}"></iframe>`, async address => {
        const outer = await openPage({}, address)
        await outer.page.waitForLoadState('load')
        assert.match((await embeddedPage(outer)).page.url(), /^chrome-error:/, path)
      })
    }
  },
  { expected: /^a request to|frame-ancestors|Refused to|Framing/ },
)

chromiumTest(
  'an embed that cannot load shows an error in its frame',
  async (openPage, server) => {
    for (const hash of ['', '#nonsense', '#k/aaaaaaaaaaaaaaaa']) {
      await withCoursePage(`<iframe src="${server.url}/${EMBED_PAGE}${hash}"></iframe>`, async address => {
        const embed = await embeddedPage(await openPage({}, address))
        await embed.page.getByRole('heading', { name: 'Could not load this run' }).waitFor()
        assert.equal(await embed.page.getByRole('link', { name: 'Open in Raftplay' }).count(), 0)
      })
    }
  },
  { expected: new RegExp(`${EMBED_REQUESTS.source}|status of 4\\d\\d`) },
)

chromiumTest(
  'an embed works without localStorage and in a phone-sized frame',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/playground?view=diagram`)
    await app.elect(1)
    const frame = (await app.share('Embed')).replace('width="800" height="580"', 'width="320" height="300"')
    await withCoursePage(frame, async address => {
      const outer = await openPage({ viewport: { width: 360, height: 640 } }, address)
      await outer.page.addInitScript(() => {
        Object.defineProperty(window, 'localStorage', {
          get() {
            throw new DOMException('denied', 'SecurityError')
          },
        })
      })
      await outer.page.reload()
      const embed = await embeddedPage(outer)
      await embed.waitForRole(1, 'leader', 1)
      const { width, height } = await embed.page.evaluate(() => ({
        width: document.documentElement.scrollWidth,
        height: document.documentElement.scrollHeight,
      }))
      assert.deepEqual([width, height], [320, 300])
      for (const name of ['Step back', 'Play', 'Step forward']) assert.ok(await embed.button(name).isVisible())
      const [now, frame] = [
        await embed.diagram.locator('.diagram-now').boundingBox(),
        await outer.page.locator('iframe').boundingBox(),
      ]
      assert.ok(now && frame && now.y - frame.y > 180, 'at the end of the run, past events should fill the frame')
      assert.ok(await embed.diagram.locator('.mark.current').isVisible(), 'the current event should be visible')
    })
  },
  { expected: EMBED_REQUESTS },
)

for (const theme of /** @type {const} */ (['light', 'dark'])) {
  chromiumTest(`large and small embeds are accessible, ${theme}`, async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/playground?view=diagram`)
    await app.elect(1)
    const src = /src="([^"]+)"/.exec(await app.share('Embed'))?.[1].replace('#', `&theme=${theme}#`) ?? ''
    const embed = await openPage({ colorScheme: theme === 'light' ? 'dark' : 'light' }, src)
    await embed.waitForRole(1, 'leader', 1)
    const background = await embed.page.evaluate(() => getComputedStyle(document.body).backgroundColor)
    assert.equal(
      background,
      theme === 'light' ? 'rgb(251, 250, 248)' : 'rgb(20, 22, 26)',
      'the embed should use the theme from the URL',
    )
    await assertAccessible(embed, 'an embed')
    await embed.page.keyboard.press('Home')
    await embed.nodeHeader(1).click()
    await assertAccessible(embed, 'an embed at an earlier event')
    // The static site has no short links.
    const shortId = ON_SITE ? '' : new URL(await app.share('Short link')).pathname.replace('/s/', '')
    const smallSrc = shortId ? src.replace(/#.*/, `#k/${shortId}`) : src
    const small = await openPage({ viewport: { width: 320, height: 300 } }, smallSrc)
    await small.waitForRole(1, 'leader', 1)
    await assertAccessible(small, 'a small embed')
  })
}
