// Tests that the screens survive hasty users, network failures, unusable storage and scenarios of unusual shapes.

import assert from 'node:assert/strict'
import { gzipSync } from 'node:zlib'
import { FINAL_TEST } from '../../static/js/model/teaching/course.js'
import { askAboutMajority, createClass } from './class-actions.js'
import { readFrameText } from './frames.js'
import { chromiumTest, serverTest } from './harness.js'
import { recordAnnouncements, waitForAnnouncement } from './screen-reader.js'

/** @import { Locator, Page, WebSocketRoute } from 'playwright-core' */
/** @import { Component } from '../../static/js/components/component.js' */
/** @import { AppPage } from './app-page.js' */

const LESSON = '#/scenario/first-election'
const [FIRST_STEP, SECOND_STEP] = ['All nodes start as followers', 'N-1 becomes a candidate']

/** @param {AppPage} app @param {string} name */
const waitForHeading = (app, name) => app.page.getByRole('heading', { name, exact: true }).waitFor()

/** Returns a value from the page's store. @param {AppPage} app @param {'pendingRequests'|'playerStep'|'cursor'} key */
const readStore = (app, key) =>
  app.page.locator('rp-screen').evaluate((screen, key) => /** @type {Component} */ (screen).state[key], key)

/** Forwards a page's WebSocket frames, except that `intercept` receives the requests while it is set. */
class SocketProxy {
  /** @type {((socket: WebSocketRoute) => void)|null} */
  intercept = null
  /** The functions that forward the requests that are held back, or null if none are. @type {(() => void)[]|null} */
  #heldRequests = null

  /** @param {Page} page */
  install = page =>
    page.routeWebSocket(/\/live/, socket => {
      const server = socket.connectToServer()
      socket.onMessage(frame => {
        if (this.intercept) this.intercept(socket)
        else if (this.#heldRequests) this.#heldRequests.push(() => server.send(frame))
        else server.send(frame)
      })
    })

  /** Keeps the page from getting any reply while `makeInputs` runs. @param {() => Promise<unknown>} makeInputs */
  async withoutReplies(makeInputs) {
    this.#heldRequests = []
    await makeInputs()
    for (const forward of this.#heldRequests) forward()
    this.#heldRequests = null
  }

  /** Resolves to the socket of the next request, which never reaches the server. @returns {Promise<WebSocketRoute>} */
  swallowRequest() {
    return new Promise(resolve => {
      this.intercept = socket => {
        this.intercept = null
        resolve(socket)
      }
    })
  }
}

/** Waits until a control shows that its input waits for the server. @param {AppPage} app @param {Locator} control */
const waitForStripes = (app, control) =>
  app.eventually(async () =>
    assert.match(await control.evaluate(element => getComputedStyle(element).backgroundImage), /repeating/),
  )

serverTest('hasty inputs in the playground show at once, and a link includes them', async (openPage, { url }) => {
  const proxy = new SocketProxy()
  const app = await openPage({}, undefined, proxy.install)
  await app.page.context().grantPermissions(['clipboard-read', 'clipboard-write'], { origin: url })
  await app.chooseNodeAction(1, 'Time out')
  const message = app.messageHandle('RequestVote from N-1 to N-2, [^:]*')
  await message.waitFor()

  await proxy.withoutReplies(async () => {
    await message.dblclick()
    await waitForStripes(app, message)
    await app.nodeHeader(3).focus()
    for (let presses = 0; presses < 2; presses++) await app.page.keyboard.press('x') // Crash, and then Restart.
    await waitForStripes(app, app.nodeHeader(3))

    // Only the first of these events is not the repeat of a held key.
    await app.button('Share').focus()
    for (let events = 0; events < 3; events++) await app.page.keyboard.down('ArrowLeft')
    await app.page.keyboard.up('ArrowLeft')
    await app.page.keyboard.press('ArrowRight')
    await app.button('Share').click()
    await waitForStripes(app, app.button('Share'))
  })

  await app.waitForText('Link copied.')
  assert.equal(await app.page.locator('[data-waiting], .toast-warning').count(), 0)
  const position = await app.position()
  assert.equal(position.at, position.of)
  const link = await app.page.evaluate(() => navigator.clipboard.readText())
  const recipient = await openPage({}, link)
  await recipient.waitForConnection()
  const events = /** @type {{kind: string}[]} */ (await recipient.exportedEvents())
  const kinds = events.map(({ kind }) => kind).filter(kind => ['handle', 'crash', 'restart'].includes(kind))
  assert.deepEqual(kinds, ['handle', 'crash', 'restart'])
})

serverTest('a hasty Undo in a challenge takes back one move', async (openPage, { url }) => {
  const proxy = new SocketProxy()
  const app = await openPage({}, `${url}/#/scenario/elect-n2`, proxy.install)
  await app.waitForStep()
  const announcements = await recordAnnouncements(app)
  await app.chooseNodeAction(2, 'Time out')
  const request = app.page.locator('rp-cluster').getByRole('button', { name: 'from N-2 to N-1' })

  await proxy.withoutReplies(async () => {
    await request.click()
    await request.and(app.page.locator('[data-waiting]')).waitFor()
    await waitForAnnouncement(app, announcements, /Waiting for the result/)
    await app.button('Undo').click()
    await waitForStripes(app, app.button('Undo'))
  })
  await app.waitForIdle()
  await app.page.locator('[data-waiting]').first().waitFor({ state: 'detached' })
  await app.page.getByRole('button', { name: /^N-2, candidate/ }).waitFor()
  await request.waitFor()
})

serverTest('a waiting press of "Check answer" does not submit a later choice', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/${FINAL_TEST}`)
  await app.advanceToChoices()
  const endStall = await app.page.locator('rp-screen').evaluateHandle(screen => {
    const { app } = /** @type {Component} */ (screen)
    let endStall = () => {}
    void app.enqueueAutomatic(() => app.wait(new Promise(resolve => (endStall = () => resolve(null)))))
    return () => endStall()
  })
  await app.primaryButton.click({ force: true })
  await waitForStripes(app, app.primaryButton)
  await app.page.getByRole('radio').first().press(' ')
  await endStall.evaluate(end => end())

  await app.page.locator('[data-waiting]').first().waitFor({ state: 'detached' })
  assert.equal(await app.primaryButton.textContent(), 'Check answer')
  assert.equal(await app.page.locator('.answer.picked').count(), 1)
})

serverTest(
  'a second press of the remote does not end a question before its answer shows',
  async (openPage, { url }) => {
    const proxy = new SocketProxy()
    const teacher = await openPage({}, `${url}/#/class/new`, proxy.install)
    await createClass(teacher)
    await teacher.waitForConnection()
    await askAboutMajority(teacher, 'Three')
    await teacher.button('Reveal answer').waitFor()
    await teacher.button('Class menu').click()
    await teacher.menuItem('Presentation mode').click()
    await teacher.page.locator('rp-presentation main').waitFor()

    await proxy.withoutReplies(async () => {
      for (let presses = 0; presses < 2; presses++) await teacher.page.keyboard.press('PageDown')
      await teacher.page.locator('[data-waiting]').first().waitFor()
    })
    await teacher.page.locator('[data-waiting]').first().waitFor({ state: 'detached' })
    assert.equal(await teacher.page.locator('.class-question .answer.correct').count(), 1)
  },
)

serverTest(
  'a page whose WebSockets never open says that a proxy may be blocking them',
  async (openPage, { url }) => {
    const app = await openPage({}, undefined, async page => {
      // The server refuses the handshake at this path, as a proxy would at any path.
      await page.addInitScript(() => {
        globalThis.WebSocket = new Proxy(WebSocket, {
          construct: Socket => new Socket(`ws://${location.host}/refused`),
        })
      })
    })
    await app.waitForAlert(/proxy or firewall/)

    await app.page.goto(`${url}/#/class/KQMRWF/KEY`)
    const notice = app.page.locator('.class-card').getByText(/proxy or firewall/)
    await notice.waitFor()
    await app.page.context().setOffline(true)
    await notice.waitFor({ state: 'detached' })
  },
  { expected: /WebSocket connection|ERR_INTERNET_DISCONNECTED/ },
)

serverTest('hasty presses in a lesson reach the same stop as patient ones', async (openPage, { url }) => {
  /** @param {boolean} isHasty */
  const pressTwice = async isHasty => {
    const proxy = new SocketProxy()
    const app = await openPage({}, `${url}/${LESSON}?part=intro`, proxy.install)
    await app.waitForStep()
    const press = async () => {
      for (let presses = 0; presses < 2; presses++) {
        await app.primaryButton.press('Enter')
        await (isHasty ? waitForStripes(app, app.primaryButton) : app.waitForStep())
      }
    }
    await (isHasty ? proxy.withoutReplies(press) : press())
    await app.waitForStep()
    return [await readStore(app, 'playerStep'), await readStore(app, 'cursor')]
  }
  assert.deepEqual(await pressTwice(true), await pressTwice(false))
})

serverTest('the player finishes a step that a lost connection interrupted', async (openPage, { url }) => {
  const proxy = new SocketProxy()
  const app = await openPage({}, `${url}/${LESSON}`, proxy.install)
  await app.waitForStep()
  const request = proxy.swallowRequest()
  await app.primaryButton.click()
  await (await request).close({ code: 1001 })
  await app.page.getByRole('button', { name: /^N-1, candidate/ }).waitFor()
})

serverTest(
  'the page says that it waits for a backlog, and recovers from a corrupt frame',
  async (openPage, { url }) => {
    let sendCorruptFrame = () => {}
    // Only connections that ask for compression are intercepted. They stall after the first event.
    const app = await openPage({}, `${url}/#/new`, page =>
      page.routeWebSocket(/gzip=1/, socket => {
        sendCorruptFrame = () => socket.send(Buffer.from('not gzip'))
        socket.connectToServer().onMessage(message => {
          const frame = JSON.parse(readFrameText(message))
          socket.send(gzipSync(JSON.stringify({ ...frame, events: frame.events?.slice(0, 1) })))
        })
      }),
    )
    const notice = app.page.getByRole('alert').getByText('Loading the rest of the run…')
    await notice.waitFor()
    sendCorruptFrame()
    await app
      .button(/^N-3, follower/)
      .first()
      .waitFor()
    await app.elect(1)
    await notice.waitFor({ state: 'detached' })
  },
)

serverTest('a request that is pending when the user leaves does not affect the next run', async (openPage, { url }) => {
  const proxy = new SocketProxy()
  const app = await openPage({}, `${url}/${LESSON}`, proxy.install)
  await app.waitForStep()
  const request = proxy.swallowRequest()
  await app.primaryButton.click()
  await request
  await app.page.evaluate(() => (location.hash = '#/scenario/elect-n2'))
  await app.page.locator('.with-challenge').waitFor()
  await app.waitForStep()
  await app.eventually(async () => assert.equal(await readStore(app, 'pendingRequests'), 0))
  assert.equal(await app.page.getByText('You have left this session').count(), 0)
})

chromiumTest('a response that arrives during a navigation does not keep the old lesson', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/${LESSON}`)
  await app.waitForStep()
  await app.page.locator('rp-player').evaluate(player => {
    location.hash = '#/scenario/elect-n2'
    ;/** @type {Component} */ (player).refresh()
  })
  await app.page.locator('.with-challenge').waitFor()
})

chromiumTest('a double click advances one step and submits a dialog once', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/${LESSON}`)
  await app.waitForStep()
  await app.primaryButton.dblclick()
  assert.equal(await readStore(app, 'playerStep'), 1)

  await app.page.goto(`${url}/#/playground`)
  await app.page.locator('rp-playground').waitFor()
  await app.elect(1)
  await app.chooseNodeAction(1, 'Send a command…')
  await app.dialog.locator('form').evaluate((/** @type {HTMLFormElement} */ form) => {
    form.requestSubmit()
    form.requestSubmit()
  })
  await app.dialog.waitFor({ state: 'detached' })
  await app.chooseNodeAction(3, 'Crash') // Actions are queued, so a second command would precede this one.
  await app.waitForRole(3, 'down', 1)
  assert.equal((await app.export('scenario')).match(/request:/g)?.length, 1)
})

chromiumTest('the Back button closes a dialog that belongs to the run', async (openPage, server) => {
  const app = await openPage({}, `${server.url}/#/learn`)
  await app.page.goto(await app.createSession({}))
  await app.chooseNodeAction(1, 'Send a command…')
  await app.page.goBack()
  await app.dialog.waitFor({ state: 'detached' })
})

chromiumTest(
  'a screen that fails to download offers to try again',
  async (openPage, { url }) => {
    const app = await openPage({}, `${url}/${LESSON}`, async page => {
      await page.route(/lesson-player.*\.js/, route => route.abort())
    })
    await waitForHeading(app, 'Could not load this page')
    await app.page.unrouteAll()
    await app.button('Try again').click()
    await waitForHeading(app, FIRST_STEP)
  },
  { expected: /ERR_FAILED/ },
)

chromiumTest(
  'a side panel says that it is loading, and then that it could not load',
  async openPage => {
    /** @type {import('playwright-core').Route[]} */
    const held = []
    const app = await openPage({ serviceWorkers: 'block' }, undefined, async page => {
      await page.route(/\/tools-.*\.js/, route => void held.push(route))
    })
    await app.chooseNodeAction(1, 'Inspect')
    const readLabel = () =>
      app.page.locator('rp-inspector').evaluate(panel => getComputedStyle(panel, '::before').content)
    assert.equal(await readLabel(), '"Loading…"')
    await app.eventually(async () => assert.equal(held.length, 1))
    await held[0].abort()
    await app.waitForAlert(/^Could not load/)
    assert.match(await readLabel(), /^"Could not load/)
  },
  { expected: /ERR_FAILED|Service Worker/ },
)

chromiumTest('lessons work if the browser blocks storage', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/${LESSON}`, async page => {
    await page.addInitScript(() => {
      const get = () => {
        throw new DOMException('Access is denied.', 'SecurityError')
      }
      for (const name of ['localStorage', 'sessionStorage']) Object.defineProperty(window, name, { get })
    })
  })
  await app.waitForStep()
  await app.primaryButton.click()
  await app.waitForStep()
  await app.page.getByRole('link', { name: 'All lessons' }).click()
  await app.page.locator('rp-catalog').waitFor()
  await app.page.goto(`${url}/${LESSON}`)
  await waitForHeading(app, SECOND_STEP)
})

chromiumTest('a lesson starts at its first step if the saved step does not exist', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/${LESSON}`)
  await app.waitForStep()
  await app.page.goto(`${url}/#/learn`)
  await app.page.locator('rp-catalog').waitFor()
  await app.page.evaluate(() => {
    const progress = JSON.parse(localStorage['raftplay.progress'])
    progress['first-election'].position.step = 0
    localStorage['raftplay.progress'] = JSON.stringify(progress)
  })
  await app.page.goto(`${url}/${LESSON}`)
  await waitForHeading(app, FIRST_STEP)
})

const QUESTION = {
  question: {
    prompt: 'Is this a question?',
    choices: [
      { correct: 'Yes', explanation: 'It is.' },
      { incorrect: 'No', explanation: 'It is.' },
    ],
  },
}
const ELECTION = [{ timeout: 'N-1' }, 'drain']

/** Scenarios of unusual shapes. JSON is valid YAML. */
const SCENARIOS = {
  'no sections': { steps: ELECTION },
  'one node': { nodes: 1, steps: [{ timeout: 'N-1' }, QUESTION] },
  'nine nodes': { nodes: 9, sections: [{ title: 'Election', stage: 'diagram', steps: ELECTION }] },
  'only questions': { steps: Array(5).fill(QUESTION) },
  'long text': {
    title: 'Title '.repeat(15),
    sections: [
      { title: 'W'.repeat(80), text: `${'w'.repeat(300)} ${'word '.repeat(600)}`, steps: [QUESTION, ...ELECTION] },
      { title: 'Only text', text: 'Nothing happens.' },
    ],
  },
}

chromiumTest('the player reaches the end of scenarios of unusual shapes on a phone', async (openPage, server) => {
  const app = await openPage({ viewport: { width: 393, height: 659 } }, `${server.url}/#/learn`)
  for (const [name, scenario] of Object.entries(SCENARIOS)) {
    const source = JSON.stringify({ title: name, ...scenario })
    await app.page.goto(await app.createSession({ source }))
    await app.page.locator('rp-playground').waitFor()
    await app.runCommand('Back to the scenario')
    for (let label = ''; label !== 'Back to Learn';) {
      await app.waitForStep()
      label = await app.primaryButton.innerText()
      const box = await app.primaryButton.boundingBox()
      assert.ok(box && box.x + box.width <= 393 && box.y + box.height <= 659, `${name}: “${label}” should be in view`)
      if (label === 'Check answer') await app.page.getByRole('radio').first().check()
      await app.primaryButton.click()
    }
    await app.page.locator('rp-catalog').waitFor()
  }
})

chromiumTest('a reload returns to the branch of the last action', async openPage => {
  const app = await openPage()
  await app.chooseNodeAction(1, 'Time out')
  await app.waitForRole(1, 'candidate', 1)
  await app.page.keyboard.press('Home')
  await app.chooseNodeAction(2, 'Time out')
  await app.waitForRole(2, 'candidate', 1)
  await app.page.reload()
  await app.waitForRole(2, 'candidate', 1)
})

chromiumTest('a reload opens the first branch if the remembered branch no longer exists', async openPage => {
  const app = await openPage()
  await app.chooseNodeAction(1, 'Time out')
  await app.waitForRole(1, 'candidate', 1)
  const { session } = await app.session()
  const positions = JSON.stringify([[session, { branch: 9, cursor: 0 }]])
  await app.page.addInitScript(positions => sessionStorage.setItem('raftplay.positions', positions), positions)
  await app.page.reload()
  await app.waitForRole(1, 'candidate', 1)
})
