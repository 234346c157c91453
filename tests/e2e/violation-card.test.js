// Tests the violation card in live runs, shared links and recordings.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { EMBED_PAGE } from './server.js'
import { chromiumTest, createSession, crossBrowserTest, fetchFromServer } from './harness.js'

/** @import { AppPage } from './app-page.js' */
/** @import { TestServer } from './harness.js' */

const LAPTOP = { width: 1366, height: 657 }

/** Locates the card of a violation. @param {AppPage} app @param {string} invariant */
const cardOf = (app, invariant) => app.page.getByRole('article', { name: new RegExp(`^${invariant} is violated`) })

/** Returns the URL of a shared link to the last event of a scenario. @param {TestServer} server @param {string} name */
async function linkToScenario({ url }, name) {
  const { link } = await fetchFromServer(`api/scenarios/${name}/run`)
  return `${url}/#/r/${link}`
}

/** Asserts that an element is completely inside the window. @param {import('playwright-core').Locator} locator */
async function assertInView(locator) {
  const visible = await locator.evaluate(element => {
    const { left, top, right, bottom } = element.getBoundingClientRect()
    const x = (left + right) / 2
    return [top + 2, bottom - 2].every(y => element.contains(document.elementFromPoint(x, y)))
  })
  assert.ok(visible, `${locator} should be visible without scrolling`)
}

crossBrowserTest(
  'a violation in a live run opens the card, and the replay with the rule on is safe',
  async (openPage, server) => {
    const config = { rules: { electionNeedsMajority: false } }
    const app = await openPage({ viewport: LAPTOP }, await createSession(server, { config }))
    await app.chooseNodeAction(1, 'Time out')
    await app.waitForRole(1, 'leader', 1)
    await app.nodeHeader(2).press('t')
    const card = cardOf(app, 'Election Safety')
    await card.locator('.finding-header').getByText('At most one leader can be elected in a given term.').waitFor()
    await card.getByText('Raft paper, §5.2').waitFor()
    assert.match(
      await card.innerText(),
      /Evidence[^]*N-2 also becomes leader of term 1[^]*Root cause[^]*Require a majority to win an election[^]*Off/,
    )
    assert.equal(
      await card.getByRole('link', { name: 'Open the lesson' }).getAttribute('href'),
      '#/scenario/first-election',
    )
    await assertAccessible(app, 'violation card')

    await app.button('Replay with the rule on').press('Enter')
    await app.button('Invariants hold').waitFor()
    const [broken, fixed] = [0, 1].map(i => app.page.locator('.compare-pane').nth(i))
    await app.page.locator('#verdict', { hasText: 'Election Safety' }).waitFor()
    await app.eventually(async () =>
      assert.equal(await broken.getByRole('button', { name: /^N-\d, leader, term 1/ }).count(), 2),
    )
    await fixed.getByRole('button', { name: 'N-2, candidate, term 1' }).waitFor()
    await assertAccessible(app, 'the comparison with a replay')
    await app.button('Keep this change').click()
    await app.waitForRole(2, 'candidate', 1)
    assert.equal(await card.count(), 0)
  },
)

for (const [device, viewport] of Object.entries({ laptop: LAPTOP, phone: { width: 393, height: 659 } }))
  chromiumTest(`a shared violation shows its logs and key events on a ${device}`, async (openPage, server) => {
    const app = await openPage({ viewport }, await linkToScenario(server, 'commitsOwnTermOnly'))
    const card = cardOf(app, 'Leader Completeness')
    const column = app.diagram.getByRole('list', { name: 'Steps' })
    // A phone opens on one column, and shows the card beside the other views.
    if (device === 'phone') {
      await column.waitFor()
      await app.eventually(() => assertInView(app.button('Replay with the rule on')))
      await app.button('All steps').click()
      await app.eventually(async () => {
        const [diagram, main] = await Promise.all([app.diagram.boundingBox(), app.page.locator('main').boundingBox()])
        assert.ok(diagram && main && diagram.height > main.height / 2, `the diagram is ${diagram?.height} px high`)
      })
    }
    await card
      .getByRole('row', {
        name: /^N-1 .* term 1 no-op ?, committed term 1 set x 1 ?, committed ?, part of a violation term 3 no-op/,
      })
      .waitFor()
    await card
      .getByRole('row', { name: /^N-5 .* term 2 no-op ?, not committed ?, part of a violation none$/ })
      .waitFor()
    if (device === 'phone') await app.button('Replay with the rule on').scrollIntoViewIfNeeded()
    await assertInView(app.button('Replay with the rule on'))
    if (device === 'laptop') await assertInView(card.locator('.violation-rule'))
    else await assertAccessible(app, 'violation card on a phone')

    const keyEventCount = () => app.diagram.evaluate(diagram => /** @type {any} */ (diagram).model.keyEvents?.length)
    if (device === 'phone') await app.button('Key events').click()
    assert.equal(await keyEventCount(), 5)
    await app.button('All steps').click()
    assert.equal(await keyEventCount(), undefined)
    await app.button('Key events').click()
    assert.equal(await keyEventCount(), 5)

    if (device === 'laptop') await card.getByText('What happened, in 5 key events').click()
    await (device === 'laptop' ? card : column)
      .getByRole('button', { name: /^3 N-1, the leader of term 3, commits/ })
      .click()
    await app.waitForRole(1, 'leader', 3)
    await app.button('Close the violation card').click()
    await app.button('Key events').waitFor({ state: 'detached' })
    assert.equal(await keyEventCount(), undefined)
  })

chromiumTest(
  'a wiped disk is a cause without a rule, and each violation of a run has its own card',
  async (openPage, server) => {
    const steps = `timeout: N-1, drain, isolate: N-3, request: {node: N-1, command: set x 1}, drain, crash: N-1,
      crash: N-2, wipe: N-2, restart: N-2, heal, timeout: N-3, drain`
    const app = await openPage({}, await createSession(server, { source: `title: Wipe\nsteps: [${steps}]\n` }))
    await app.skipAll()
    const first = cardOf(app, 'Leader Completeness')
    await first.getByText(/Raft assumes that a disk never loses data/).waitFor()
    assert.equal(await first.getByText(/The rule that|Replay with/).count(), 0)
    await first.getByRole('button', { name: 'State Machine Safety' }).click()
    await cardOf(app, 'State Machine Safety').getByRole('button', { name: 'Rewind to before the cause' }).click()
    await app.waitForRole(2, 'down', 1)
    assert.equal(await app.page.getByRole('article').count(), 0)
  },
)

chromiumTest(
  'an exported HTML file opens the card without the buttons that need a server',
  async (openPage, server) => {
    const live = await openPage({}, await linkToScenario(server, 'votesOncePerTerm'))
    await cardOf(live, 'Election Safety').waitFor()
    const body = await live.export('html')
    const app = await openPage({}, `${server.url}/handout.html`, async page => {
      await page.route('**/handout.html', route => route.fulfill({ body, contentType: 'text/html' }))
    })
    await app.button('Play').waitFor()
    await app.page.keyboard.press('End')
    const card = cardOf(app, 'Election Safety')
    await card.getByText('Vote once per term').waitFor()
    assert.equal(await card.getByText(/Replay with|Open the lesson/).count(), 0)
  },
)

chromiumTest('a violation that needs two rules names both, and replays with both', async (openPage, server) => {
  const steps = `timeout: N-1, timeout: N-2, deliver: {from: N-1, to: N-3}, deliver: {from: N-3, to: N-1}, crash: N-3,
    restart: N-3, deliver: {from: N-2, to: N-3}, deliver: {from: N-3, to: N-2}`
  const source = `title: Two rules\nrules: {persistsVote: false, persistsTerm: false}\nsteps: [${steps}]\n`
  const app = await openPage({}, await createSession(server, { source }))
  await app.skipAll()
  await cardOf(app, 'Terms Never Go Back').getByRole('button', { name: 'Election Safety' }).click()
  const card = cardOf(app, 'Election Safety')
  await card.getByRole('heading', { name: 'The rules to change' }).waitFor()
  assert.equal(await card.locator('.violation-rule').count(), 2)
  await app.button('Replay with 2 changes').click()
  await card.waitFor({ state: 'detached' })
})

chromiumTest('the changed rules leave room for a long title on a laptop', async (openPage, server) => {
  const source = `
    title: Why did our cluster elect two leaders in the same term after the upgrade?
    rules: {electionNeedsMajority: false, commitsOwnTermOnly: false, checkQuorum: true}
    steps: [timeout: N-1, timeout: N-2]`
  const sender = await openPage({}, await createSession(server, { source }))
  await sender.skipAll()
  const app = await openPage({ viewport: LAPTOP }, await sender.share())
  await cardOf(app, 'Election Safety').waitFor()
  await app.page.locator('rp-changed-rules').getByRole('button').waitFor()

  const isClipped = await app.page
    .locator('.playground-title')
    .evaluate(title => title.scrollWidth > title.clientWidth || title.scrollHeight > title.clientHeight + 2)
  assert.ok(!isClipped, 'the whole title should be visible')
})

chromiumTest('a laptop shows the whole root cause', async (openPage, server) => {
  for (const name of ['commitsOwnTermOnly', 'needsBothMajorities']) {
    const app = await openPage({ viewport: LAPTOP }, await linkToScenario(server, name))
    const cause = cardOf(app, 'Leader Completeness').locator('h3:has-text("Root cause") + p', { hasText: 'from term' })
    await app.eventually(() => assertInView(cause))
  }
})

/**
 * Asserts, in windows of several sizes, that the card does not overlap the diagram, and that the diagram has room for
 * events and shows every node's lane.
 * @param {AppPage} app @param {string} screen
 */
async function assertCardBesideEvents(app, screen) {
  const card = cardOf(app, 'Election Safety')
  await card.getByRole('heading', { name: /^Root cause/ }).waitFor()
  for (const [width, height] of [
    [1366, 657],
    [900, 700],
    [560, 600],
    [393, 659],
  ]) {
    await app.page.setViewportSize({ width, height })
    await app.eventually(async () => {
      const where = `${screen} at ${width}×${height}`
      const [a, b] = await Promise.all([card.boundingBox(), app.diagram.boundingBox()])
      assert.ok(
        a && b && b.width >= 300 && b.height >= 150,
        `the diagram of ${where} is too small: ${JSON.stringify(b)}`,
      )
      const overlapX = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
      const overlapY = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
      assert.ok(overlapX < 1 || overlapY < 1, `the card covers the diagram of ${where}`)
      for (const node of [1, 2, 3]) await assertInView(app.nodeHeader(node))
    })
  }
}

chromiumTest('the card never covers the diagram in a challenge', async (openPage, { url }) => {
  const app = await openPage({ viewport: LAPTOP }, `${url}/#/scenario/two-leaders-one-term`)
  /** @param {number} from @param {number} to */
  const deliver = (from, to) =>
    app.page
      .locator('rp-cluster')
      .getByRole('button', { name: new RegExp(`from N-${from} to N-${to}`) })
      .click()
  for (const candidate of [1, 3]) {
    await app.chooseNodeAction(candidate, 'Time out')
    if (candidate === 3) {
      await app.waitForStep() // N-2 offers Restart only after the server has confirmed its crash.
      await app.chooseNodeAction(2, 'Restart')
      await app.waitForStep() // No message can be delivered to N-2 until it is up.
    }
    await deliver(candidate, 2)
    await deliver(2, candidate)
    if (candidate === 1) await app.chooseNodeAction(2, 'Crash')
  }
  await app.page.locator('.player-text button.link').click()
  await app.button('Key events').waitFor()
  await app.eventually(async () => {
    const parts = [app.page.locator('.story-strip'), app.button('Key events')]
    const [strip, button] = await Promise.all(parts.map(part => part.boundingBox()))
    assert.ok(strip && button && button.y >= strip.y + strip.height, 'the switch covers the strip of moments')
  })
  await assertCardBesideEvents(app, 'a challenge')
  await app.button('Close the violation card').click()
  await app.page.locator('.challenge-solved').waitFor()
})

chromiumTest('the card never covers the diagram in the playground or an embed', async (openPage, server) => {
  const { link } = await fetchFromServer('api/scenarios/persistsVote/run')
  await assertCardBesideEvents(await openPage({}, `${server.url}/#/r/${link}`), 'the playground')
  await assertCardBesideEvents(await openPage({}, `${server.url}/${EMBED_PAGE}#${link}`), 'an embed')
})
