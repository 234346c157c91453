// Tests how the player asks questions, keeps its place, runs challenges and ends a scenario.

import assert from 'node:assert/strict'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession } from './harness.js'

/** @import { Component } from '../../static/js/components/component.js' */
/** @import { AppPage } from './app-page.js' */

/** @param {AppPage} app @param {string} name */
const waitForHeading = (app, name) => app.page.getByRole('heading', { name, exact: true }).waitFor()

/** Leaves each step until one has the given title. @param {AppPage} app @param {string} title */
async function advanceTo(app, title) {
  await app.waitForStep()
  while ((await app.page.locator('h1').textContent()) !== title) await app.leaveStep()
  await app.skipCaptions()
}

/** Returns the stage's cursor and the number of events that it has. @param {AppPage} app */
const stagePosition = app =>
  app.page.locator('.player-view > *').evaluate(stage => {
    const { model } = /** @type {import('../../static/js/cluster/stage.js').Stage} */ (stage)
    return { at: model?.cursor ?? 0, of: model?.journal.length ?? 0 }
  })

/** Delivers a message by clicking it in the ring. @param {AppPage} app @param {number} from @param {number} to */
const deliver = (app, from, to) =>
  app.page
    .locator('rp-cluster')
    .getByRole('button', { name: `from N-${from} to N-${to}` })
    .click()

/** Elects `node` with the vote of `voter`. @param {AppPage} app @param {number} node @param {number} voter */
async function electWithOneVote(app, node, voter) {
  await app.chooseNodeAction(node, 'Time out')
  await deliver(app, node, voter)
  await deliver(app, voter, node)
}

/** @param {AppPage} app @param {string} name */
const readProgress = (app, name) =>
  app.page.evaluate(name => JSON.parse(localStorage.getItem('raftplay.progress') ?? '{}')[name], name)

chromiumTest(
  'a wrong answer can be retried, and the student advances the explanation, which Back and Replay show again',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/scenario/first-election`)
    await advanceTo(app, 'A rival in the same term')
    const asked = await stagePosition(app)
    assert.equal(await app.primaryButton.isDisabled(), true)
    await app.page.locator('.quorum-outline.none').first().waitFor()
    assert.equal(await app.quorumVerdicts.count(), 0)
    await app.waitForText('N-3 sent AppendEntries to N-1 and N-2.')
    await assertAccessible(app, 'a question')
    await app.page.keyboard.press('End')
    await app.page.keyboard.press('ArrowRight')
    await app.page.keyboard.press('g')
    await app.pressChoiceLetter('Yes, N-2 can vote a second time')
    assert.deepEqual(await stagePosition(app), asked, 'no shortcut should pass the question')
    await app.page.keyboard.press('Enter')
    await app.waitForText('Not quite.')
    await assertAccessible(app, 'a wrong answer')
    assert.equal(await app.page.locator('.answer.correct').or(app.quorumVerdicts).count(), 0)
    assert.deepEqual(await stagePosition(app), asked, 'a wrong answer should not play the outcome')
    await app.button('Try again').click()
    assert.equal(await app.page.getByRole('radio', { checked: true }).count(), 0)
    await app.pressChoiceLetter('No, any majority')
    await app.button('Check answer').click()
    await app.waitForText('Correct.')
    assert.deepEqual((await readProgress(app, 'first-election')).answers, { 1: false }, 'the first answer should count')

    await app.waitForText(/^1 of \d+$/)
    const first = await stagePosition(app)
    await app.button('Next').click()
    await app.waitForText(/^2 of \d+$/)
    await app.skipCaptions()
    await app.page.locator('.quorum-label', { hasText: 'not a majority' }).waitFor()
    assert.equal(await app.quorumVerdicts.count(), 2)
    await assertAccessible(app, 'an explanation')
    const outcome = await stagePosition(app)
    assert.ok(asked.at < first.at && first.at < outcome.at)

    await app.button('Replay').click()
    assert.deepEqual(await stagePosition(app), first)
    await app.page.keyboard.press('End')
    await app.button('Continue').click()
    await app.button('Back').click()
    await app.waitForText('Correct.')
    await app.eventually(async () => assert.equal((await stagePosition(app)).at, outcome.at))
  },
)

chromiumTest(
  'a step conceals the answer to the next step’s question until it is answered',
  async (openPage, server) => {
    const source = `title: A majority
show: [quorums]
sections:
  - {title: A candidate, stage: cluster, text: N-1 times out., steps: [timeout: N-1]}
  - title: The votes
    stage: cluster
    text: N-1 needs votes.
    steps:
      - question:
          prompt: How many more does it need?
          choices:
            - {correct: One vote, explanation: Two nodes are a majority.}
            - {incorrect: Two votes, explanation: It has its own vote.}
      - drain
`
    const app = await openPage({}, await createSession(server, { source, section: 1, step: 1 }))
    await app.button('Back to the lesson').click()
    await waitForHeading(app, 'A candidate')
    await app.page.locator('.quorum-outline.none').waitFor()
    assert.equal(await app.quorumVerdicts.count(), 0)
    await advanceTo(app, 'The votes')
    await app.pressChoiceLetter('One vote')
    await app.button('Check answer').click()
    await app.waitForText('Correct.')
    await app.button('Back').click()
    await waitForHeading(app, 'A candidate')
    await app.page.locator('.quorum-label', { hasText: 'needs 1 more' }).waitFor()
  },
)

chromiumTest(
  'a lesson takes messages and nodes as answers, and ends with its takeaway and the next lesson',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/scenario/first-election`)
    await advanceTo(app, 'Two messages in flight')
    const asked = await stagePosition(app)
    assert.equal(await app.page.locator('.diagram-handle.hint').count(), 0, 'a hint could mark the answer')
    await app.diagram.getByRole('button', { name: 'from N-2 to N-1' }).press('Enter')
    await app.waitForText(/^Your answer: .* from N-2 to N-1$/)
    assert.deepEqual(await stagePosition(app), asked, 'picking a message should not deliver it')
    await app.primaryButton.click()
    await app.waitForText('Correct.')

    await advanceTo(app, 'The takeaway')
    const { answers, done } = await readProgress(app, 'first-election')
    assert.deepEqual([answers[3], done], [true, true])
    await app.waitForText(`${Object.values(answers).filter(Boolean).length} of 3 first answers correct`)
    await app.runCommand('Open the model checker')
    await app.page.locator('rp-search form').waitFor()
    await app.button('Back to the lesson').click()
    await app.button('Next lesson').click()
    await waitForHeading(app, 'An election without a winner')
    await advanceTo(app, 'Randomized timeouts')
    await app.nodeButton(3).click()
    await app.primaryButton.click()
    await app.button('Show the answer and full explanation').click()
    assert.match(await app.page.locator('.answer.correct').innerText(), /N-4/)
  },
)

chromiumTest('a lesson that takes two visits shows no score for the second visit alone', async (openPage, { url }) => {
  const address = `${url}/#/scenario/first-election`
  const app = await openPage({}, address)
  await advanceTo(app, 'Two messages in flight')
  await app.page.goto('about:blank')
  await app.page.goto(address)
  await advanceTo(app, 'The takeaway')
  await app.waitForText(/^Lesson complete/)
  assert.equal(await app.page.getByText('first answers correct').count(), 0)
})

chromiumTest(
  'a reload, the playground and the browser’s Back button keep the step and the answers',
  async (openPage, { url }) => {
    const address = `${url}/#/scenario/stale-leader`
    const app = await openPage({}, address)
    await advanceTo(app, 'A stale leader with a majority')
    await app.pressChoiceLetter('Yes, N-5 will store the third copy')
    await app.button('Check answer').click()
    await app.button('Show the answer and full explanation').click()
    await advanceTo(app, 'A late acknowledgment')
    const asked = await stagePosition(app)
    const assertAtQuestion = async () => {
      await waitForHeading(app, 'A late acknowledgment')
      await app.waitForStep()
      assert.deepEqual(await stagePosition(app), asked)
      assert.equal(app.page.url().replace(/\?part=\d+$/, ''), address)
    }
    await app.page.reload()
    await assertAtQuestion()

    await app.openInPlayground()
    assert.equal((await app.position()).at, asked.at)
    await app.skipAll()
    await app.page.goBack()
    await assertAtQuestion()
    await app.page.goForward()
    await app.page.reload()
    await app.button('Back to the lesson').click()
    await assertAtQuestion()

    await app.page.getByRole('link', { name: 'All lessons' }).click()
    await app.page.locator('rp-catalog').waitFor()
    await app.page.goBack()
    await assertAtQuestion()

    await app.page.evaluate(() => history.replaceState({ player: { ...history.state.player, session: 'expired' } }, ''))
    await app.page.reload()
    await assertAtQuestion()
    await app.button('Back').click()
    await waitForHeading(app, 'A stale leader with a majority')
    await app.page.locator('.answer.incorrect').waitFor()
  },
)

chromiumTest(
  'a link to a session opens the playground, and its lesson continues at the cursor',
  async (openPage, server) => {
    const app = await openPage({}, await createSession(server, { scenario: 'first-election', section: 4, step: 1 }))
    await app.button('Back to the lesson').click()
    await waitForHeading(app, 'A rival in the same term')
    await app.page.reload()
    await app.button('Check answer').waitFor()
  },
)

chromiumTest(
  'a challenge counts moves, undoes them, survives a reload and lets a host replace its navigation',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/scenario/elect-n2`)
    await app.waitForStep() // The nodes appear before the setup has loaded.
    await app.button('Hint 1 of 3').click()
    await app.chooseNodeAction(1, 'Time out')
    await app.waitForText('1 move used')
    await app.button('Undo').click()
    await app.waitForText('0 moves used')
    await app.chooseNodeAction(3, 'Time out')
    await deliver(app, 3, 1)
    await app.waitForText('2 moves used')
    await app.page.reload()
    await app.waitForText('2 moves used')
    await app.waitForText('Hint 1.')
    await assertAccessible(app, 'a challenge')
    await app.button('Start over').click()

    await app.page.locator('rp-player').evaluate(player => {
      const log = (/** @type {string} */ text) =>
        (document.body.dataset.log = `${document.body.dataset.log ?? ''}${text};`)
      ;/** @type {Component} */ (player).app.playerHost = {
        back: { label: 'Back to class', run: () => log('back') },
        next: ({ name }) => ({ label: 'Next assignment', run: () => log(`after ${name}`) }),
      }
    })
    await electWithOneVote(app, 2, 1)
    await app.page.getByRole('heading', { name: 'Solved in 3 moves 3 of 3 stars' }).waitFor()
    await assertAccessible(app, 'a solved challenge')
    assert.equal((await readProgress(app, 'elect-n2')).stars, 3)
    await app.button('Next assignment').click()
    await app.button('Back to class').click()
    assert.equal(await app.page.locator('body').getAttribute('data-log'), 'after elect-n2;back;')
  },
)

chromiumTest('the model checker’s solution to a challenge is not the student’s', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/two-leaders`)
  await app.waitForStep() // The nodes appear before the setup has loaded.
  await electWithOneVote(app, 3, 2)
  await app.waitForText('Solved in 3 moves')
  await app.replayModelCheckerSolution()
  await waitForHeading(app, 'The model checker’s solution has 3 moves')
  await app.button('Start over').click()
  await app.waitForText('0 moves used')

  // An action before the start of the challenge leaves the attempt, and Start over returns to it.
  await app.page.keyboard.press('Home')
  await app.chooseNodeAction(2, 'Time out')
  await app.page.locator('rp-cluster [data-pending-message]').first().waitFor()
  await app.button('Start over').click()
  await app.chooseNodeAction(2, 'Time out')
  await app.waitForText('1 move used')
})

chromiumTest(
  'a bug ends with its violation card, which replays the run with the rule on',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/#/scenario/stepsDown`)
    await advanceTo(app, 'Two leaders in term 2')
    assert.equal(await app.page.locator('rp-violation').count(), 0)
    await app.leaveStep()
    await waitForHeading(app, 'Election Safety')
    const [card, toggle] = await Promise.all(
      ['rp-violation', 'rp-key-events-switch'].map(name => app.page.locator(name).boundingBox()),
    )
    assert.ok(card && toggle && toggle.x >= card.x + card.width, 'the switch should not cover the card')
    await assertAccessible(app, 'the end of a bug')
    await app.button('Replay with the rule on').click()
    await app.page.locator('#verdict', { hasText: 'With this change, no violation is found.' }).waitFor()
    await app.button('Back to the scenario').last().click()
    await waitForHeading(app, 'Election Safety')
    await app.button('Back').click()
    await waitForHeading(app, 'Two leaders in term 2')
  },
)

chromiumTest(
  'another session can replace a finished lesson while the model checker’s panel is open',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/scenario/first-election`)
    await app.waitForStep()
    await app.runCommand('Open the model checker')
    await app.page.locator('rp-search form').waitFor()
    await app.skipAll()
    await app.page.goto(await app.createSession({ scenario: 'log-replication' }))
    await app.waitForText('Log replication')
    await app.runCommand('Open the model checker')
    await app.page.locator('rp-search form').waitFor()
  },
)

chromiumTest(
  'a task can go back to a step of a "Why?" answer, although that hides the later steps',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/#/scenario/one-node`)
    await app.waitForStep()
    while (
      !(await app.page.locator('rp-screen').evaluate(screen => /** @type {any} */ (screen).app.store.view.openTask))
    )
      await app.leaveStep()
    await app.page.getByRole('gridcell', { name: /^N-1, entry 1/ }).click()
    const { of: length } = await stagePosition(app)
    await app.page.locator('.explanation-step').first().click()
    await app.eventually(async () => assert.ok((await stagePosition(app)).of < length))
    await app.page.evaluate(() => new Promise(requestAnimationFrame)) // The harness reports an error in the next draw.
  },
)
