// Tests how the player plays key moments, and the story strip in the player, the playground and a presentation.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { AppPage } from './app-page.js' */

const SOURCE = `title: A story
description: Leaders come and go. N-2 will win.
intro: false
nodes: 5
steps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}, drain, {crash: N-1}]
sections:
  - title: A new leader
    text: N-2 has taken over.
    steps:
      - {timeout: N-2}
      - drain
      - {restart: N-1}
      - question:
          prompt: Who leads?
          outcome: none
          choices: [{correct: The winner, explanation: It won.}, {incorrect: The old leader, explanation: It crashed.}]
  - title: Another leader
    text: N-1 is down again.
    steps:
      - {heartbeat: N-2}
      - drain
      - {crash: N-1}
      - {crash: N-2}
      - task:
          goal: Elect a leader.
          conditions: [{description: A node leads, expect: {some: A, roles: {A: leader}}}]
          allowed: {timeout: any, drain: any, restart: any}
          solution: [{restart: N-1}, {timeout: N-3}, drain]
`

/** Waits until the strip has a title and chips. The current chip is in brackets. @param {AppPage} app @param {string} title @param {string[]} labels */
const waitForChips = (app, title, labels) =>
  app.eventually(async () => {
    const chips = app.page.getByRole('list', { name: title }).getByRole('listitem')
    const texts = await chips.evaluateAll(all =>
      all.map(li => (li.ariaCurrent ? `[${li.textContent}]` : li.textContent)),
    )
    assert.deepEqual(texts, labels)
  })

/** @param {AppPage} app @param {string} label */
const clickChip = (app, label) => app.page.locator('.story-strip li', { hasText: label }).click()

/** @param {AppPage} app */
async function enterPlayer(app) {
  await app.button('Back to the lesson').click()
  await app.waitForStep()
}

const ROUTINE = ['N-1 wins term 1', 'Entry 2 commits']

chromiumTest('a setup waits at a notable decision, and hides its question until then', async (openPage, server) => {
  const source = SOURCE.replace('- {restart: N-1}\n', '- {compact: N-2}\n      - {restart: N-1}\n')
  const app = await openPage({}, await createSession(server, { source }))
  await enterPlayer(app)
  const text = app.page.locator('.player-text')
  assert.doesNotMatch(await text.innerText(), /taken over|Who leads|will win/)
  assert.match(await text.innerText(), /Leaders come and go\.\s+What happens first[^]*N-2 has 3 of 5 votes/)
  assert.match(
    String(await app.page.locator('.player-caption').textContent()),
    /^1 of 2N-1 crashes\. N-2 wins term 2\./,
  )
  await app.page.keyboard.press('a')
  await assertAccessible(app, 'a setup')
  await app.button('Next').click()
  await app.waitForText('Who leads')
  assert.equal(
    await app.page.getByRole('radio', { checked: true }).count(),
    0,
    'a key should not answer a hidden question',
  )
})

chromiumTest('routine moments play through to the question, and keep their chips', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: SOURCE }))
  await enterPlayer(app)
  const text = app.page.locator('.player-text')
  await waitForChips(app, 'So far', [...ROUTINE, 'N-1 crashes', 'N-2 wins term 2', '[N-1 restarts]'])
  assert.match(await text.innerText(), /taken over[^]*Who leads/)
  await clickChip(app, 'N-1 wins term 1')
  await waitForChips(app, 'So far', [
    '[N-1 wins term 1]',
    'Entry 2 commits',
    'N-1 crashes',
    'N-2 wins term 2',
    'N-1 restarts',
  ])
  assert.match(await text.innerText(), /Who leads/, 'looking back should keep the question')
})

chromiumTest(
  'a click on a move undoes the later ones, and a different solution is replayed',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, { source: SOURCE }))
    await enterPlayer(app)
    await app.leaveStep()
    const card = app.page.getByRole('region', { name: 'Task' })
    await card.waitFor()
    await app.chooseNodeAction(4, 'Time out')
    await app.chooseNodeAction(5, 'Time out')
    await waitForChips(app, 'Your moves', ['Start', 'N-4 times out', '[N-5 times out]'])
    await clickChip(app, 'N-4 times out')
    await card.getByRole('button', { name: 'Deliver all' }).click()
    await waitForChips(app, 'Your moves', ['Start', 'N-4 times out', '[N-4 wins term 3]'])

    await app.button('Continue').click()
    await waitForChips(app, 'The lesson’s solution', ['N-1 restarts', '[N-3 wins term 3]'])
    assert.match(await card.innerText(), /^Done[^]*This is the lesson’s solution/)
    await app.button('Start over').click()
    await app.chooseNodeAction(3, 'Time out')
    await waitForChips(app, 'Your moves', ['Start', '[N-3 times out]'])
    assert.equal(await app.page.locator('.task-replay').count(), 0)
  },
)

chromiumTest('a solution like the lesson’s own continues with the next step', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: SOURCE }))
  await enterPlayer(app)
  await app.leaveStep()
  await app.finishStep()
  await app.button('Continue').click()
  await app.page.getByRole('heading', { name: 'The end' }).waitFor()
})

/** Solves the task by electing a node, and continues. @param {AppPage} app @param {number} node */
async function elect(app, node) {
  await enterPlayer(app)
  await app.leaveStep()
  await app.skipCaptions()
  await app.chooseNodeAction(1, 'Restart')
  await app.chooseNodeAction(node, 'Time out')
  await app.button('Deliver all').click()
  await app.page.getByText('Done', { exact: true }).waitFor()
  await app.button('Continue').click()
}

chromiumTest('one press leaves the lesson’s solution, and Back names it', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: SOURCE }))
  await elect(app, 4)
  await app.waitForText('This is the lesson’s solution')
  await app.button('Continue').click()
  await app.page.getByRole('heading', { name: 'The end' }).waitFor()
  await app.button('Back').click()
  await app.waitForText('Done · The lesson’s solution')
})

chromiumTest(
  'a new run follows a different solution without a replay, and a phone announces it',
  async (openPage, server) => {
    const source = `${SOURCE}  - {title: Afresh, startOver: {}, steps: [{timeout: N-2}]}\n`
    const app = await openPage({}, await createSession(server, { source }))
    await elect(app, 4)
    await app.page.getByRole('heading', { name: 'Afresh' }).waitFor()
    await app.page.setViewportSize({ width: 393, height: 659 })
    await app.page.getByText('A new run', { exact: true }).waitFor()
  },
)

chromiumTest('the only part of a scenario has no number, even if it starts over', async (openPage, server) => {
  const source = `title: One part
steps: [{timeout: N-1}]
sections: [{title: Afresh, startOver: {}, steps: [{timeout: N-2}]}]`
  const app = await openPage({}, await createSession(server, { source }))
  await app.button(/^Back to the/).click()
  await app.page.getByRole('heading', { name: 'Afresh' }).waitFor()
  assert.equal(await app.page.locator('#step-eyebrow').textContent(), 'A new run')
})

chromiumTest('what follows a goal is counted from one, and the task stays done', async (openPage, server) => {
  const source = `${SOURCE}      - {crash: N-4}\n      - {crash: N-5}\n`
  const app = await openPage({}, await createSession(server, { source }))
  await elect(app, 3)
  await app.waitForText('What happens next')
  assert.match(await app.page.locator('.player-caption').innerText(), /^N-4 crashes\.\s+N-5 crashes/)
  assert.match(await app.page.getByRole('region', { name: 'Task' }).innerText(), /^Done\s+Elect a leader\.\s*$/)
})

chromiumTest('a choice takes a click in each of its corners', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: SOURCE }))
  await enterPlayer(app)
  await app.skipCaptions()
  for (const [i, [right, bottom]] of [
    [0, 0],
    [1, 0],
    [0, 1],
    [1, 1],
  ].entries()) {
    const choice = app.page.locator('.answer').nth(i % 2)
    const box = await choice.boundingBox()
    assert.ok(box)
    await app.page.mouse.click(box.x + 5 + right * (box.width - 10), box.y + 5 + bottom * (box.height - 10))
    await choice.getByRole('radio', { checked: true }).waitFor()
  }
})

chromiumTest('the stage passes through routine moments in under a second each', async (openPage, server) => {
  const app = await openPage({ reducedMotion: 'no-preference' }, await createSession(server, { source: SOURCE }))
  await enterPlayer(app)
  await app.waitForStep()
  await app.page.clock.install()
  await app.page.clock.pauseAt(Date.now() + 60_000)
  const stage = app.page.locator('rp-stage')
  const readCursor = () => stage.evaluate(stage => /** @type {any} */ (stage).model.cursor)
  await app.button('Replay').dispatchEvent('click')
  const cursors = new Set()
  for (let ms = 0; ms < 3000; ms += 100) {
    cursors.add(await readCursor())
    await app.page.clock.runFor(100)
  }
  assert.equal(
    cursors.size,
    8,
    'the start, the crash, the timeout, two rounds of requests and replies, and the restart',
  )
  assert.equal(await app.page.locator('.player-stage').getAttribute('aria-busy'), 'false')
})

chromiumTest('a narrow strip leaves out its oldest chips, and never a part of a label', async (openPage, server) => {
  const app = await openPage(
    { viewport: { width: 1200, height: 657 } },
    await createSession(server, { source: SOURCE }),
  )
  await app.skipAll()
  const listVisible = () =>
    app.page.locator('.story-strip ol').evaluate(list => {
      const { top, bottom } = list.getBoundingClientRect()
      const spans = [...list.querySelectorAll('.story-chip > span')]
      const visible = spans.filter(
        span => span.getBoundingClientRect().top < bottom && span.getBoundingClientRect().bottom > top,
      )
      return visible.map(span => (span.scrollWidth > span.clientWidth ? 'truncated' : span.textContent))
    })
  await app.eventually(async () => {
    const visible = await listVisible()
    assert.ok(visible.length > 0 && visible.length < 5, visible.join())
    assert.deepEqual(visible, ['N-1 crashes', 'N-2 crashes', 'N-1 restarts', 'N-3 wins term 3'].slice(-visible.length))
  })
})

chromiumTest('the playground and a presentation have the strip, and a phone does not', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: SOURCE }))
  await app.skipAll()
  const latest = ['More', 'N-1 restarts', 'N-1 crashes', 'N-2 crashes', 'N-1 restarts', '[N-3 wins term 3]']
  await waitForChips(app, 'So far', latest)
  await clickChip(app, 'More')
  await waitForChips(app, 'So far', [...ROUTINE, 'N-1 crashes', '[N-2 wins term 2]'])
  await app.runCommand('Present')
  await app.page.locator('rp-presentation').waitFor()
  await waitForChips(app, 'So far', [...ROUTINE, 'N-1 crashes', '[N-2 wins term 2]'])

  const phone = await openPage({ viewport: { width: 393, height: 659 } }, `${server.url}/#/scenario/stale-leader`)
  await phone.waitForStep()
  assert.equal(await phone.page.locator('.story-strip').count(), 0)
})
