// Tests the quorum outlines in the player and in the playground.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

const lesson = `title: Overlap
nodes: 5
show: [quorums]
sections:
  - title: Two majorities
    stage: cluster
    highlight: [{node: N-2, index: 2}]
    steps:
      - timeout: N-1
      - drain
      - request: {node: N-1, command: set x 1}
      - drop: {to: N-3}
      - drop: {to: N-4}
      - drain
      - crash: N-1
      - timeout: N-2
      - drop: {to: N-5}
      - drain: {until: elected}
      - question:
          prompt: Do the groups overlap?
          choices: [{correct: They do, explanation: N-2 is in both.}, {incorrect: They do not, explanation: Look again.}]
`

chromiumTest('the outlines give their verdicts only after the question is answered', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: lesson }))
  const { page } = app
  await page
    .getByRole('button', { name: /^Back to the/ })
    .first()
    .click()
  await app.waitForStep()
  await app.skipCaptions()
  const answer = page.getByRole('radio', { name: /They do$/ })
  await answer.waitFor()
  await page.locator('.quorum-label', { hasText: /^Voted for N-2 in term 23 of 5 voters$/ }).waitFor()
  assert.equal(await page.locator('.quorum-outline.none').count(), 2)
  assert.equal(await page.locator('.quorum-tag, .quorum-halo, .log-shared').count(), 0)

  await answer.press(' ')
  await app.button('Check answer').click()
  await page.locator('.log-shared[data-row="2"]').waitFor()
  assert.equal(await page.locator('.log-shared').count(), 1)
  assert.equal(await page.locator('.quorum-outline.majority').count(), 2)
  assert.equal(await page.locator('.quorum-tag').textContent(), 'In both')
  assert.equal(
    await page.locator('.quorum-text').textContent(),
    'Stores entry 2: N-1, N-2 and N-5; a majority. Voted for N-2 in term 2: N-2, N-3 and N-4; a majority. In both: N-2.',
  )
  await assertAccessible(app, 'two quorum outlines')
})

chromiumTest(
  'the playground outlines a selected leader, and an entry with the pointer or the focus',
  async (openPage, server) => {
    const steps = 'timeout: N-1, drop: {to: N-5}, drain, request: {node: N-1, command: set x 1}, deliver: {to: N-3}'
    const source = `title: A write\nnodes: 5\nsteps: [${steps}]\n`
    const app = await openPage({ viewport: { width: 1366, height: 657 } }, await createSession(server, { source }))
    const { page } = app
    /** @param {string} text */
    const waitForOutlines = text =>
      app.eventually(async () => assert.equal(await page.locator('.quorum-text').textContent(), text))
    await app.skipAll()
    await page.locator('.log-entry[title^="N-3, entry 2,"]').hover()
    await waitForOutlines('Stores entry 2: N-1 and N-3; needs 1 more.')
    await page.mouse.move(0, 0)
    await waitForOutlines('')
    await page.locator('.log-entry[title^="N-3, entry 1,"]').focus()
    await waitForOutlines('Stores entry 1: N-1, N-2, N-3, N-4 and N-5; a majority.')
    await page.locator('.cluster-node[data-node="1"]').click()
    await waitForOutlines('Voted for N-1 in term 1: N-1, N-2, N-3 and N-4; a majority.')
    await page.locator('.quorum-outline').first().waitFor()
  },
)

const SPLIT_BRAIN = `title: Two configurations
rules: {jointConsensus: false, oneChangeAtATime: false}
show: [quorums]
steps: [{timeout: N-1}, drain, {partition: [[N-1], [N-2, N-3]]}, {request: {node: N-1, command: leave N-2}},
  {request: {node: N-1, command: leave N-3}}, {timeout: N-2}]
sections:
  - title: Both commit
    stage: cluster
    steps: [drain, {expect: {violations: State Machine Safety}}]
`

chromiumTest('a violation’s marks do not cover the label of a partition', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: SPLIT_BRAIN }))
  await app.page
    .getByRole('button', { name: /^Back to the/ })
    .first()
    .click()
  await app.waitForStep()
  await app.skipCaptions()
  await app.page.locator('rp-stage .log-divided .log-tinted').first().waitFor()
  // The stage replaces the label after each resize, so it must be found and tested in one step.
  await app.page.waitForFunction(() => {
    const label = document.querySelector('.stage-divider span')
    if (!(label instanceof HTMLElement)) return false
    label.style.pointerEvents = 'auto' // Hit testing skips the label otherwise.
    const { x, y, width, height } = label.getBoundingClientRect()
    return [0.1, 0.5, 0.9].every(share => document.elementFromPoint(x + share * width, y + height / 2) === label)
  })
})
