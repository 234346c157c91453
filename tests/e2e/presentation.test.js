// Tests presentation mode with scenarios, questions and free runs.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession, crossBrowserTest } from './harness.js'

const PROJECTOR = { viewport: { width: 1920, height: 1080 } }

/** Enters presentation mode once the run is shown. @param {import('./app-page.js').AppPage} app */
async function present(app) {
  await app.nodeButton(1).waitFor()
  await app.page.keyboard.press('p')
  await app.button('Exit').waitFor()
}

/** Asserts that all visible text is at least 24 px high. @param {import('./app-page.js').AppPage} app */
async function assertLargeType({ page }) {
  const small = await page.locator('rp-presentation').evaluate(screen =>
    [...screen.querySelectorAll('*')]
      .filter(element => [...element.childNodes].some(node => node instanceof Text && node.data.trim()))
      .filter(element => element.checkVisibility() && !element.closest('.visually-hidden'))
      .map(element => ({ text: element.textContent, size: parseFloat(getComputedStyle(element).fontSize) }))
      .filter(({ size }) => size < 24),
  )
  assert.deepEqual(small, [])
}

crossBrowserTest('a remote steps through a whole lesson in large type, with two controls', async (openPage, server) => {
  const app = await openPage(PROJECTOR, `${server.url}/#/scenario/stale-leader`)
  const { page } = app
  await present(app)
  await page.getByRole('heading', { name: 'A stale leader' }).waitFor()
  await app.presentUntil(page.locator('.question'))
  await page.getByText('Network partition').waitFor()
  await assertLargeType(app)
  await assertAccessible(app, 'a question in presentation mode')
  await page.keyboard.press('v')
  await app.nodeHeader(1).waitFor()
  await assertLargeType(app)
  const controls = page.locator(
    'rp-presentation button:not([data-node], [data-message], .diagram-history, .cluster-pill)',
  )
  const labels = await controls.evaluateAll(all =>
    all.flatMap(button => (button instanceof HTMLElement && button.checkVisibility() ? button.innerText : [])),
  )
  assert.deepEqual(labels, ['Next\n→', 'Exit\nEsc'])

  await page.keyboard.press('v')
  await page.keyboard.press('v')
  await app.presentUntil(app.button('End'))
  await page.getByRole('heading', { name: 'The takeaway' }).waitFor()
  const hidden = await page.locator('.stage-side').evaluate(side => side.scrollHeight - side.clientHeight)
  assert.ok(hidden <= 1, `${hidden} pixels of the logs are hidden`)
  const length = () => page.locator('rp-stage').evaluate(stage => /** @type {any} */ (stage).model.journal.length)
  const events = await length()
  await page.keyboard.press('PageDown')
  await page.keyboard.press('PageUp')
  await app.button('Next').waitFor()
  assert.equal(await length(), events, 'the run should not continue past the end of the scenario')
  await page.keyboard.press('Escape')
  await app.button('Open in playground').waitFor()
})

chromiumTest(
  'Next checks the picked answer, shows whether there is a majority and continues',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/scenario/stale-leader`)
    const { page } = app
    const question = page.locator('.question')
    await present(app)
    await app.presentUntil(question)
    await page.locator('.quorum-outline.none').first().waitFor()
    assert.equal(await app.quorumVerdicts.count(), 0, 'a verdict on the majority would give away the answer')
    await app.pressChoiceLetter('Yes, N-5 will store the third copy')
    await app.button('Next').click()
    await app.waitForText('Not quite.')
    assert.equal(await page.locator('.answer.correct').count(), 0)
    await app.button('Next').click()
    await app.quorumVerdicts.first().waitFor()
    await page.keyboard.press('ArrowRight')
    await question.waitFor({ state: 'detached' })
  },
)

chromiumTest('a free run pauses at each key event, and a second Next jumps to it', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { config: { seed: 1 } }))
  /** Waits until the run pauses with the nodes in these roles, in any order. @param {...string} roles */
  const waitForPause = (...roles) =>
    app.eventually(async () => {
      const headers = await app.diagram.getByRole('toolbar', { name: 'Nodes' }).ariaSnapshot()
      assert.deepEqual(headers.match(/(?<="N-\d, )\w+, term \d/g)?.sort(), roles)
      assert.equal(
        await app.page.locator('rp-screen').evaluate(screen => /** @type {any} */ (screen).state.playing),
        false,
      )
    })
  await present(app)
  await app.page.keyboard.press('ArrowRight')
  await waitForPause('candidate, term 1', 'follower, term 0', 'follower, term 0')
  await app.page.locator('rp-screen').evaluate(screen => /** @type {any} */ (screen).app.store.set({ speed: 0.01 }))
  await app.page.keyboard.press('ArrowRight')
  await app.page.keyboard.press('ArrowRight')
  await waitForPause('candidate, term 1', 'follower, term 0', 'follower, term 1')
})
