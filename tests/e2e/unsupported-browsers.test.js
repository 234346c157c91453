// Tests that an unsupported browser shows the page's requirements instead of a blank page.

import assert from 'node:assert/strict'
import { chromiumTest } from './harness.js'
import { EMBED_PAGE } from './server.js'

const PATHS = ['', `${EMBED_PAGE}#k/aaaaaaaaaaaaaaaa`]

/** The CSS that Chrome 119 and Safari 16, respectively, do not support. */
const MISSING_FEATURES = [':dir(', ':popover-open']

/**
 * Simulates an old browser that supports neither a CSS feature nor the syntax of the page's modules.
 * @param {import('playwright-core').Page} page
 * @param {string} feature
 */
async function simulateOldBrowser(page, feature) {
  await page.route('**/*.css', async route => {
    const original = await route.fetch()
    const sheet = (await original.text()).replaceAll(feature, feature.replace(/\w+/, 'unsupported'))
    await route.fulfill({ response: original, body: sheet })
  })
  await page.route('**/*.js', route =>
    route.fulfill({ contentType: 'text/javascript', body: 'unsupported future syntax' }),
  )
}

chromiumTest(
  'an outdated browser shows the minimum supported versions',
  async (openPage, { url }) => {
    for (const [i, feature] of MISSING_FEATURES.entries()) {
      const path = PATHS[i % PATHS.length]
      const { page } = await openPage({}, `${url}/${path}`, page => simulateOldBrowser(page, feature))
      const notice = page.getByText('Raftplay needs a newer browser: Chrome')
      await notice.waitFor()
      assert.equal(
        (await page.locator('body').innerText()).trim(),
        await notice.innerText(),
        'the notice should be the only visible text',
      )
    }
  },
  { expected: /^error: $/ }, // syntax errors from the replaced modules
)

chromiumTest(
  'a current browser is not called outdated when the page’s files fail to load',
  async (openPage, { url }) => {
    for (const path of PATHS) {
      const { page } = await openPage({}, `${url}/${path}`, async page => {
        await page.route(/\.(css|js)$/, route => route.abort())
      })
      assert.doesNotMatch(await page.locator('body').innerText(), /newer browser/)
    }
  },
  { expected: /net::ERR_FAILED/ },
)

chromiumTest('a browser with JavaScript disabled shows that the page needs it', async (openPage, { url }) => {
  for (const path of PATHS) {
    const { page } = await openPage({ javaScriptEnabled: false }, `${url}/${path}`)
    assert.match(await page.locator('main').innerText(), /^Raftplay needs JavaScript to display/)
  }
})
