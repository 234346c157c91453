// Tests what a static site shows while its simulator loads, and after the download fails or the simulator crashes.

import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after } from 'node:test'
import { PROTOCOL_VERSION } from '../../static/js/model/schema/schema.js'
import { buildLessonPreview } from '../../static/js/app/teaching/lesson-preview.js'
import { listSteps } from '../../static/js/lesson/lesson-steps.js'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession, fetchFromServer, serverTest } from './harness.js'
import {
  BLOCKED,
  NO_CACHE,
  OFFLINE,
  WASM_URL,
  failDownload,
  holdDownload,
  notice,
  progressBar,
} from './module-download.js'
import { buildSite, serveDirectory, startSite } from './site.js'

/** @import { Component } from '../../static/js/components/component.js' */
/** @import { BranchInfo } from '../../static/js/net/wire.js' */
/** @import { AppPage } from './app-page.js' */

const site = await startSite()

/** Stops the hosts, which must outlive the pages that use them, and removes their files. @type {(() => unknown)[]} */
const cleanups = [site.stop]
after(() => Promise.all(cleanups.map(cleanup => cleanup())))

/** Returns the events of the branch that the page shows. @param {AppPage} app */
const pageEvents = app =>
  app.page.locator('rp-screen').evaluate(screen => {
    const store = /** @type {Component} */ (screen).app?.store
    return store?.branch?.journal.events(0, store.length) ?? []
  })

async function listLessonsAndChallenges() {
  /** @type {import('../../static/js/net/wire.js').ScenarioCard[]} */
  const cards = await fetchFromServer('api/scenarios')
  const [lessons, challenges] = [cards.filter(card => card.lessonNumber), cards.filter(card => card.challengeNumber)]
  assert.ok(lessons.length > 5 && challenges.length > 5)
  return [...lessons, ...challenges]
}

chromiumTest(
  'the home page, the catalog and a lesson appear without the simulator, and the lesson continues with it',
  async openPage => {
    const { hold, release } = holdDownload()
    let requested = Promise.resolve({})
    const app = await openPage(NO_CACHE, `${site.url}/`, page => {
      requested = page.waitForRequest(WASM_URL)
      return hold(page)
    })
    await app.button('Play the cluster').waitFor()
    await requested // The simulator loads in the background.
    await app.page.locator('a[href="#/learn"]').first().click()
    await app.page.locator('rp-catalog a[href^="#/scenario/"]').first().click()
    await app.waitForStep()
    assert.equal(await notice(app).textContent(), '', 'the user is not waiting yet')

    const firstTitle = await app.page.locator('h1').textContent()
    await app.leaveStep()
    const title = await app.page.locator('h1').textContent()
    assert.notEqual(title, firstTitle)
    assert.equal(await notice(app).textContent(), '', 'the second step is recorded too')
    await app.primaryButton.focus() // A new player would move the focus to its heading.
    release()
    await app.waitForConnection()
    await app.waitForStep()
    assert.equal(await notice(app).textContent(), '')
    assert.ok(await app.isFocused(app.primaryButton), 'the session should take over without replacing the player')

    assert.equal(await app.page.locator('h1').textContent(), title)
    await app.page.reload()
    await app.waitForStep()
    assert.equal(await app.page.locator('h1').textContent(), title)
  },
  BLOCKED,
)

chromiumTest(
  '"Open in playground" waits for the simulator, and the run has the events of the first step',
  async openPage => {
    const { hold, release } = holdDownload()
    const app = await openPage(NO_CACHE, `${site.url}/#/learn`, hold)
    await app.page.locator('rp-catalog a[href^="#/scenario/"]').first().click()
    await app.waitForStep()
    await app.button('Open in playground').click()
    await progressBar(app).waitFor()
    release()
    await app.page.locator('rp-playground main').waitFor()
    const previewed = await pageEvents(app)
    await app.page.reload()
    await app.eventually(async () => assert.deepEqual(await pageEvents(app), previewed))
  },
  BLOCKED,
)

chromiumTest(
  'a command of the palette that needs a session waits for the simulator',
  async openPage => {
    const { hold, release } = holdDownload()
    const app = await openPage(NO_CACHE, `${site.url}/#/scenario/first-election`, hold)
    await app.waitForStep()
    await app.runCommand('Open the model checker')
    await progressBar(app).waitFor()
    release()
    await app.page.locator('rp-search form').waitFor()
  },
  BLOCKED,
)

chromiumTest(
  'the first step of every lesson and challenge appears without the simulator',
  async openPage => {
    const app = await openPage(NO_CACHE, `${site.url}/`, holdDownload().hold)
    for (const { name, title, lessonNumber } of await listLessonsAndChallenges()) {
      await app.page.goto(`${site.url}/#/scenario/${name}`)
      await app.page.locator('.player-title').getByText(title, { exact: true }).waitFor()
      if (!lessonNumber) {
        await app.page.getByRole('region', { name: 'Goal' }).waitFor()
        continue
      }
      const [first] = listSteps((await fetchFromServer(`api/scenarios/${name}/run`)).scenario)
      if (first.task) {
        // The student can read the task, but acting on it takes the simulator.
        const [task, skipSetup] = [app.page.getByRole('region', { name: 'Task' }), app.button('Skip')]
        await task.or(skipSetup).waitFor()
        if (await skipSetup.isVisible()) await skipSetup.press('Enter')
        await task.waitFor()
        await progressBar(app).waitFor()
        continue
      }
      await app.waitForStep()
      assert.equal(await notice(app).textContent(), '', name)
    }
  },
  BLOCKED,
)

chromiumTest(
  'a question and its outcome play without the simulator, and the session keeps the answer',
  async openPage => {
    const { hold, release } = holdDownload()
    const app = await openPage(NO_CACHE, `${site.url}/#/scenario/why-a-leader`, hold)
    await app.waitForStep()
    const asked = await pageEvents(app)
    await app.page.getByRole('radio').first().press(' ')
    await app.button('Check answer').click()
    await app.page.locator('.answer.explained').waitFor()
    const reveal = app.button('Show the answer and full explanation')
    if (await reveal.isVisible()) await reveal.click()
    await app.skipCaptions()
    const verdict = await app.page.locator('.answer.correct').textContent()
    const events = await pageEvents(app)
    assert.equal(await notice(app).textContent(), '')
    release()
    await app.waitForConnection()
    await app.waitForStep()
    assert.equal(await app.page.locator('.answer.correct').textContent(), verdict)
    assert.deepEqual(await pageEvents(app), events)
    assert.ok(events.length > asked.length)
    assert.deepEqual(events.slice(0, asked.length), asked)
  },
  BLOCKED,
)

chromiumTest(
  'a lesson waits for the simulator only at its task, and then continues to its end',
  async openPage => {
    const steps = listSteps((await fetchFromServer('api/scenarios/old-entries/run')).scenario)
    const taskIndex = steps.findIndex(step => step.task)
    assert.ok(steps.slice(0, taskIndex).some(step => step.question))
    const { hold, release } = holdDownload()
    const app = await openPage(NO_CACHE, `${site.url}/#/scenario/old-entries`, hold)
    const readPosition = () =>
      app.page.locator('rp-screen').evaluate(screen => {
        const { playerStep, cursor, answers, wrongAnswers } = /** @type {Component} */ (screen).state
        return { playerStep, cursor, answers: [...answers], wrongAnswers: [...wrongAnswers] }
      })
    for (let i = 0; i < taskIndex; i++) {
      await app.finishStep()
      assert.equal(await notice(app).textContent(), '')
      await app.primaryButton.press('Enter')
    }
    await progressBar(app).waitFor()
    await app.button('Back').click()
    await progressBar(app).waitFor({ state: 'detached' })
    await app.finishStep()
    await app.primaryButton.press('Enter')
    await progressBar(app).waitFor()
    await assertAccessible(app, 'a task that waits for the simulator')
    const position = await readPosition()
    assert.ok(position.playerStep === taskIndex && position.answers.length > 0)

    release()
    await app.waitForConnection()
    await app.waitForStep()
    assert.equal(await notice(app).textContent(), '')
    assert.deepEqual(await readPosition(), position)
    for (let i = taskIndex; i < steps.length - 1; i++) await app.leaveStep()
    assert.equal((await readPosition()).playerStep, steps.length - 1)
  },
  BLOCKED,
)

const SCENARIO_WITH_FIX = `title: Two votes
rules: {votesOncePerTerm: false}
sections:
  - title: Two candidates
    steps:
      - timeout: N-1
      - timeout: N-3
      - drain: {order: [N-2]}
      - deliver: {from: N-2, to: N-1}
      - deliver: {from: N-2, to: N-3}
      - expect: {violations: Election Safety}
    fix: {rules: {votesOncePerTerm: true}, text: N-2 votes once., expect: {leaders: N-1}}
`

chromiumTest(
  'the replay with a scenario’s fix waits for the simulator',
  async openPage => {
    const directory = await mkdtemp(join(tmpdir(), 'site-loading-'))
    cleanups.push(() => rm(directory, { recursive: true }))
    const [file, root] = [join(directory, 'two-votes.yaml'), join(directory, 'site')]
    await writeFile(file, SCENARIO_WITH_FIX)
    await buildSite(root, '--no-library', file)
    const host = await serveDirectory(root)
    cleanups.push(host.stop)
    const { hold, release } = holdDownload()
    const app = await openPage(NO_CACHE, `${host.url}/#/scenario/two-votes`, hold)
    await app.finishStep()
    await app.primaryButton.press('Enter')
    await app.waitForText('N-2 votes once.')
    await progressBar(app).waitFor()
    release()
    await app.page.locator('.compare-result').getByText('Election Safety is violated').waitFor()
    assert.equal(await notice(app).textContent(), '')
  },
  BLOCKED,
)

chromiumTest(
  'a challenge shows the progress of the download, and accepts moves when it ends',
  async openPage => {
    const { hold, release } = holdDownload()
    const app = await openPage(NO_CACHE, `${site.url}/#/scenario/elect-n2`, hold)
    await app.waitForText('You can start when the simulator has loaded.')
    await progressBar(app).waitFor()
    await assertAccessible(app, 'a challenge that waits for the simulator')
    await app.page.keyboard.press('Control+k')
    await app.dialog.getByRole('combobox').fill('Find a counterexample')
    await app.waitForText('Find a counterexample')
    assert.doesNotMatch((await app.dialog.textContent()) ?? '', /disabled on this server/i)
    await app.page.keyboard.press('Escape')
    release()
    await app.waitForText('Your turn.')
    await app.chooseNodeAction(1, 'Time out')
    await app.waitForText('1 move used')
  },
  BLOCKED,
)

/**
 * Returns what the server reports about the first branch of a session, without the cost of opening it in the page.
 * @param {AppPage} app  A page of the server.
 * @param {string} address
 * @returns {Promise<BranchInfo>}
 */
const fetchFirstBranch = (app, address) =>
  app.page.evaluate(
    async ([version, session, key]) => {
      const socket = new WebSocket(`ws://${location.host}/api/sessions/${session}/live`)
      socket.onopen = () => socket.send(JSON.stringify({ do: 'hello', version, key }))
      const { data } = await new Promise(resolve => (socket.onmessage = resolve))
      socket.close()
      return JSON.parse(data).branches[0]
    },
    [PROTOCOL_VERSION, ...address.split('/').slice(-2)],
  )

serverTest('at every pause, a preview matches the session that takes over', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/learn`)
  /** @param {BranchInfo|undefined} info */
  const summarize = info => [
    info?.length,
    info?.script?.done,
    info?.script?.questions ?? [],
    info?.script?.tasks ?? [],
    info?.attempt,
  ]
  for (const card of await listLessonsAndChallenges()) {
    const preview = buildLessonPreview(await fetchFromServer(`api/scenarios/${card.name}/run`), card)
    assert.ok(preview, card.name)
    do {
      /** @type {{scenario: string, section: number, step: number}} */
      const request = { scenario: card.name, ...preview.position }
      const info = await fetchFirstBranch(app, await createSession(server, request))
      assert.deepEqual([request, summarize(preview.view.branches?.info(1))], [request, summarize(info)])
    } while (preview.advance())
  }
})

chromiumTest(
  'etcd’s module loads when a run needs it, and the open session continues',
  async openPage => {
    const { hold, release } = holdDownload(/\/etcd-.*\.wasm/)
    const app = await openPage(NO_CACHE, `${site.url}/#/playground`, hold)
    await app.waitForConnection()
    await app.elect(1)
    const [worker] = app.page.workers()
    await app.openSettings()
    await app.changeSettings({ Implementation: 'etcd' })
    await app.button('Replay on etcd').click()
    await progressBar(app).waitFor()
    release()
    await app.page.getByRole('region', { name: 'Branch on etcd' }).waitFor()
    assert.equal(await notice(app).textContent(), '')
    assert.deepEqual(app.page.workers(), [worker])
  },
  BLOCKED,
)

serverTest('etcd’s module produces the same events as the server', async (openPage, server) => {
  const app = await openPage({}, `${site.url}/#/playground`)
  await app.waitForConnection()
  for (const implementation of ['etcd', 'etcd-prevote']) {
    const steps = [
      'timeout: N-1',
      'drain',
      'request: {node: N-1, command: set x 1}',
      'drain',
      'crash: N-1',
      'restart: N-1',
      'timeout: N-2',
      'drain',
      'crash: N-3',
      'wipe: N-3',
      'restart: N-3',
      'heartbeat: N-2',
      'drain',
    ]
    const source = `title: A\nimplementation: ${implementation}\nsteps:\n${steps.map(step => `  - ${step}\n`).join('')}`
    const original = await openPage({}, await createSession(server, { source, section: 1, step: steps.length }))
    await original.waitForRole(2, 'leader', 2)
    await original.waitForRole(3, 'down', 0)
    const events = await pageEvents(original)
    assert.match(JSON.stringify(events), /panic: tocommit/)
    await app.page.goto(`${site.url}/${new URL(await original.share()).hash}`)
    await app.eventually(async () => assert.deepEqual(await pageEvents(app), events))
  }
})

chromiumTest(
  'after a failed download, Retry opens the playground, and an embed does the same',
  async openPage => {
    const app = await openPage(NO_CACHE, `${site.url}/#/playground`, failDownload)
    await notice(app).getByText('Could not download the simulator').waitFor()
    await assertAccessible(app, 'a failed download')
    await app.page.unroute(WASM_URL)
    await app.button('Retry').click()
    await app.waitForConnection()
    await app.waitForRole(1, 'follower', 0)
    assert.equal(await notice(app).textContent(), '')

    await app.elect(1)
    const src = /src="([^"]+)"/.exec(await app.share('Embed'))?.[1] ?? ''
    const embed = await openPage(NO_CACHE, src, failDownload)
    await notice(embed).getByText('Could not download the simulator').waitFor()
    await embed.page.unroute(WASM_URL)
    await embed.button('Retry').click()
    await embed.waitForRole(1, 'leader', 1)
  },
  OFFLINE,
)

chromiumTest(
  'after the Go program panics, the page says so and the run continues from storage',
  async openPage => {
    const app = await openPage(NO_CACHE, `${site.url}/#/playground`)
    await app.elect(1)
    const events = await pageEvents(app)
    const restarted = app.page.waitForEvent('worker')
    // An exception in a JavaScript function that Go calls becomes a panic.
    await app.page.workers()[0].evaluate(() => {
      const { raftplayWorker } = /** @type {any} */ (globalThis)
      raftplayWorker.post = () => {
        throw new Error('injected fault')
      }
      setTimeout(() => raftplayWorker.receive({ type: 'request', id: 0, method: 'GET', path: 'api/none', headers: {} }))
    })
    await notice(app)
      .getByText(/stopped unexpectedly \(panic: .*injected fault.*restarted it\. Your runs are saved/)
      .waitFor()
    await restarted
    await app.waitForConnection()
    await assertAccessible(app, 'a crash')
    await app.chooseNodeAction(2, 'Time out')
    await app.waitForRole(2, 'candidate', 2)
    assert.deepEqual((await pageEvents(app)).slice(0, events.length), events)
    await notice(app).getByRole('button', { name: 'Dismiss' }).click()
    assert.equal(await notice(app).textContent(), '')
  },
  { expected: /Service Worker registration blocked|exit code: 2/ },
)

chromiumTest(
  'blocked storage is explained once, and the playground still works',
  async openPage => {
    const app = await openPage(NO_CACHE, `${site.url}/#/playground`, async page => {
      await page.route(/\/worker-.*\.js/, async route => {
        const block = 'indexedDB.open = () => { throw new DOMException("Access is denied", "SecurityError") };'
        await route.fulfill({ body: block + (await (await route.fetch()).text()) })
      })
    })
    await notice(app).getByText('only until you close or reload this tab').waitFor()
    await app.elect(1)
    await notice(app).getByRole('button', { name: 'Dismiss' }).click()
    await app.page.goto(`${site.url}/?again#/playground`)
    await app.waitForConnection()
    await app.waitForRole(1, 'follower', 0)
    assert.equal(await notice(app).textContent(), '')
  },
  BLOCKED,
)

serverTest('the pages of a server do not download the worker transport', async (openPage, server) => {
  /** @type {Promise<string>[]} */
  const scripts = []
  const app = await openPage({}, `${server.url}/#/playground`, async page => {
    page.on('response', response => response.url().endsWith('.js') && scripts.push(response.text()))
  })
  await app.waitForRole(1, 'follower', 0)
  const code = (await Promise.all(scripts)).join()
  assert.ok(code.includes('Cannot reach the server') && !code.includes('Could not download the simulator'))
})
