// Tests that the player follows a scenario's keys `hide`, `show` and `highlight`, and that the playground does not.

import assert from 'node:assert/strict'
import { chromiumTest, createSession } from './harness.js'

const source = `title: Display
hide: [terms]
show: [commitIndex]
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}]
sections:
  - {title: Ring, stage: cluster, highlight: [N-2, {node: N-1, index: 1}, {to: N-3}]}
  - {title: Diagram, stage: diagram}
  - {title: Revealed, stage: diagram, hide: []}
`

chromiumTest('the player hides, shows and highlights what a scenario asks for', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source }))
  const { page } = app
  const mentionsTerm = async () => /\bterm \d|[ >/]t\d+</.test(await page.locator('main').innerHTML())
  /** @param {string} name */
  const advanceTo = async name => {
    for (await app.waitForStep(); (await page.locator('h1').textContent()) !== name;) await app.leaveStep()
  }
  await app.nodeButton(1).getByText('term').first().waitFor({ state: 'attached' })
  await page
    .getByRole('button', { name: /^Back to the/ })
    .first()
    .click()
  await advanceTo('Ring')
  await page.locator('.cluster-node.highlighted[data-node="2"]').waitFor()
  await page.locator('.cluster-pill.highlighted', { hasText: 'to N-3' }).waitFor()
  await page.locator('.log-decisive[title^="N-1, entry 1,"]').waitFor()
  assert.equal(await page.locator('.log-facts', { hasText: 'commit index' }).count(), 3) // The highlights name every node.
  assert.equal(await mentionsTerm(), false)
  await advanceTo('Diagram')
  await page.locator('.diagram-announcer li').first().waitFor({ state: 'attached' })
  assert.equal(await mentionsTerm(), false)
  await advanceTo('Revealed')
  await page.locator('.diagram-header .chip').first().waitFor()
  assert.equal(await mentionsTerm(), true)
})

const subjects = `title: Subjects
rules: {readIndex: true, confirmsReads: false}
steps: [{timeout: N-1}, drain]
sections:
  - title: Arrows
    stage: diagram
    highlight: [N-3]
    steps: [{override: {node: N-3, rules: {preVote: true}}}, {request: {node: N-1, command: set x 1}}]
  - title: History
    show: [clientHistory]
    steps:
      - drain
      - partition: [[N-1], [N-2, N-3]]
      - timeout: N-2
      - drain
      - request: {node: N-2, command: set x 2}
      - drain
      - request: {node: N-1, command: get x}
      - expect: {violations: Linearizability}
    fix: {rules: {confirmsReads: true}, text: N-1 waits., expect: {violations: none}, show: [commitIndex], highlight: [N-1]}
`

chromiumTest('the diagram, the client history and a fix show their subject on a phone', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: subjects }))
  const { page } = app
  await page
    .getByRole('button', { name: /^Back to the/ })
    .first()
    .click()
  await page.setViewportSize({ width: 393, height: 659 })
  await app.skipCaptions()
  await page.locator('.dimmed > .arrow.highlighted').first().waitFor({ state: 'attached' })
  assert.ok((await page.locator('.dimmed > .arrow:not(.highlighted)').count()) > 0)
  assert.equal(
    await page
      .locator('.diagram-svg')
      .getByText(/Overrides|pre-?vote/i)
      .count(),
    0,
  )

  await app.leaveStep()
  await app.skipCaptions()
  await page.getByRole('group', { name: 'Client history' }).getByText('get x').waitFor()
  assert.equal(await page.locator('.history-stage .operation').count(), 3)

  await app.leaveStep()
  const fixed = page.getByRole('region', { name: 'With the fix', exact: true })
  await fixed.getByText('N-1: commit index').waitFor({ state: 'attached' })
  assert.equal(await fixed.locator('.log-facts').count(), 1)
  assert.equal(await fixed.locator('.compare-fork').count(), 0)
})
