// Uses every screen at random, and fails on any uncaught exception, unhandled rejection or console error.
//
// RANDOM_SEED selects the sequence of actions, RANDOM_ACTIONS is the number of actions per screen, and RANDOM_SCREEN
// limits the run to one screen. A replay makes the same random choices, but it can diverge if responses arrive in a
// different order.

import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { chromiumTest, fetchFromServer } from './harness.js'
import { ON_SITE } from './server.js'
import { performRandomActions } from './random-driver.js'
import { IS_SAMPLE } from '../js/sample.js'

/** @import { AppPage } from './app-page.js' */

/**
 * @typedef {object} Visit
 * @property {AppPage} app
 * @property {import('./harness.js').TestServer} server
 * @property {<T>(items: T[]) => T} pick  Makes a seeded random choice.
 * @property {(url: string) => Promise<void>} go  Navigates to a URL or fragment without reloading the page.
 */

const SEED = process.env.RANDOM_SEED ?? '1'
const ACTIONS_PER_SCREEN = Number(process.env.RANDOM_ACTIONS ?? (IS_SAMPLE ? 70 : 140))
/** Actions can lead away from a screen, so a test continues until at least this many were performed on it. */
const MIN_ACTIONS_ON_SCREEN = ACTIONS_PER_SCREEN / 10
const BURST_LENGTH = 35

/** A route that shows none of the screens under test. */
const BLANK_ROUTE = '#/r/blank'

const LESSONS = ['why-a-leader', 'first-election', 'split-vote', 'leader-crash', 'log-repair', 'client-asks-again']
const CHALLENGES = ['elect-n2', 'two-leaders', 'stale-read', 'figure-8-by-hand']
const BUGS = ['votesOncePerTerm', 'electionNeedsMajority', 'confirmsReads', 'persistsLog']
const EXAMPLES = ['joint-consensus', 'compaction', 'test_snapshot_3', ...BUGS]
const ROUTES = [
  ...['', 'learn', 'playground', 'new?view=cluster', 'write', 'class', 'class/new'],
  ...['s/unknown/key', 'r/truncated', 'k/unknown', 'c/ABCDEF', 'scenario/%', 'scenario/first-election?view=diagram'],
  ...[LESSONS[0], CHALLENGES[0], BUGS[0]].map(name => `scenario/${name}`),
].map(route => `#/${route}`)
const WINDOW_SIZES = [
  [1366, 657],
  [1366, 657],
  [393, 659],
  [820, 1180],
  [1920, 1080],
  [320, 300],
].map(([width, height]) => ({ width, height }))

/** @param {string[]} names @returns {(visit: Visit) => Promise<void>} */
const openScenario = names => visit => visit.go(`#/scenario/${visit.pick(names)}`)

/** Opens the end of a scenario's run in the playground. @param {Visit} visit @param {string[]} names */
async function openRun({ app, pick, go }, names) {
  const { link } = await fetchFromServer(`api/scenarios/${pick(names)}/run`)
  await go(await app.createSession({ link }))
}

/** Opens a new cluster or a finished run in the playground. @param {Visit} visit */
async function openPlayground(visit) {
  const { app, pick, go } = visit
  const nodes = pick([0, 0, 1, 3, 5, 9])
  await (nodes ? go(await app.createSession({ config: { nodes } })) : openRun(visit, [...LESSONS, ...EXAMPLES]))
  await app.page.locator('rp-playground main').waitFor()
}

/** @param {string} label @returns {(visit: Visit) => Promise<void>} */
const runCommand = label => async visit => {
  await openPlayground(visit)
  await visit.app.runCommand(label)
}

/** @param {string} key @returns {(visit: Visit) => Promise<void>} */
const pressKey = key => async visit => {
  await openPlayground(visit)
  await visit.app.page.keyboard.press(key)
}

/** Creates a class that presents a lesson, and returns its code. @param {Visit} visit */
async function createClass({ app, go, pick }) {
  await go('#/class/new')
  await app.page.getByLabel('Title').fill('Week 5')
  await app.page.getByLabel('First run to present').selectOption(pick(LESSONS))
  await app.button('Create class').press('Enter')
  await app.page.locator('rp-cluster, rp-diagram').first().waitFor()
  return (await app.button(/^Class code /).innerText()).replace(/^Class code|\s/g, '')
}

/**
 * For each screen, a selector that matches it and a function that opens it.
 * @type {Record<string, [selector: string, open: (visit: Visit) => Promise<unknown>]>}
 */
const SCREENS = {
  home: ['rp-home:has(main)', ({ go }) => go('#/')],
  learn: ['rp-catalog:has(main)', ({ go }) => go('#/learn')],
  summary: ['.summary-page', ({ go }) => go('#/learn/summary')],
  lesson: ['.player-main', openScenario(LESSONS)],
  example: ['.player-main', openScenario(EXAMPLES)],
  challenge: ['.player-main.with-challenge', openScenario(CHALLENGES)],
  playground: ['rp-playground', openPlayground],
  'read-only': [
    'rp-playground',
    async visit => {
      await openPlayground(visit)
      const link = await visit.app.page.locator('rp-screen').evaluate(screen => {
        const { session, viewKey } = /** @type {import('../../static/js/components/component.js').Component} */ (screen)
          .state
        return `#/s/${session}/${viewKey}`
      })
      await leaveScreen(visit.app)
      await visit.go(link)
    },
  ],
  inspector: [
    'rp-inspector',
    async visit => {
      await openPlayground(visit)
      await visit.app.nodeButton(1).dispatchEvent('click')
      await visit.app.button('Inspect').dispatchEvent('click')
    },
  ],
  settings: ['rp-settings dialog', runCommand('Open Settings')],
  palette: ['rp-palette dialog', pressKey('Control+k')],
  share: ['rp-share-dialog dialog', runCommand('Share a link…')],
  'model-checker': ['rp-search', runCommand('Open the model checker')],
  violation: ['rp-violation', visit => openRun(visit, BUGS)],
  presentation: ['rp-presentation', pressKey('p')],
  editor: ['rp-editor:has(button)', ({ go }) => go('#/write')],
  teacher: ['body[data-class-role=teacher]', createClass],
  student: [
    'body[data-class-role=student]',
    async visit => {
      const { app, go } = visit
      const code = await createClass(visit)
      await leaveScreen(app)
      await app.page.evaluate(() => localStorage.clear()) // Forget the teacher's key.
      await go(`#/c/${code}`)
      await app.page.getByLabel('Your nickname').fill('Lynx')
      await app.button('Join').press('Enter')
    },
  ],
}

/** Chromium logs every rejected request, and random input causes many. Server errors still fail the test. */
const REJECTED_REQUEST = /Failed to load resource: the server responded with a status of 4\d\d/

// The static site has no classes.
if (ON_SITE) for (const name of ['teacher', 'student']) delete SCREENS[name]

const only = process.env.RANDOM_SCREEN
assert.ok(!only || only in SCREENS, `RANDOM_SCREEN must be one of ${Object.keys(SCREENS).join(', ')}`)

for (const [name, [selector, open]] of Object.entries(SCREENS).filter(([name]) => !only || name === only)) {
  chromiumTest(
    `random actions that start on the ${name} screen cause no errors`,
    async (openPage, server) => {
      let draws = 0
      const draw = () => createHash('sha256').update(`${SEED} ${name} ${draws++}`).digest().readUInt32BE()
      /** @type {Visit['pick']} */
      const pick = items => items[draw() % items.length]
      const app = await openPage({}, `${server.url}/${BLANK_ROUTE}`)
      const { page } = app
      /** @type {string[]} */
      const errors = []
      /** @type {string[]} */
      const log = []
      page.on('pageerror', error => errors.push(error.stack || error.message))
      page.on('console', message => {
        if (message.type() === 'error' && !REJECTED_REQUEST.test(message.text())) errors.push(message.text())
      })
      page.on('dialog', dialog => void dialog.accept().catch(() => {})) // The page may close first.
      await page.evaluate(() => {
        // Chromium warns if print is called as often as random clicks can call it, so only send its events.
        window.print = () => ['beforeprint', 'afterprint'].forEach(type => dispatchEvent(new Event(type)))
      })

      /** @type {Visit['go']} */
      const go = async url => {
        log.push(`open ${url}`)
        await page.evaluate(hash => (location.hash = hash), new URL(url, server.url).hash)
      }

      try {
        for (let total = 0, onScreen = 0; total < ACTIONS_PER_SCREEN || onScreen < MIN_ACTIONS_ON_SCREEN;) {
          await leaveScreen(app)
          await page.setViewportSize(WINDOW_SIZES[0])
          await page.emulateMedia({ reducedMotion: pick(['reduce', 'no-preference']) })
          await open({ app, server, pick, go })
          await page.locator(selector).waitFor()
          for (let bursts = 0; bursts < 2; bursts++) {
            const burst = { seed: draw(), count: BURST_LENGTH, selector, routes: ROUTES }
            const result = await page.evaluate(performRandomActions, burst)
            log.push(...result.log)
            total += result.log.length
            onScreen += result.onScreen
            assert.deepEqual(errors, [])
            const size = pick(WINDOW_SIZES)
            log.push(`resize to ${size.width}×${size.height}`)
            await page.setViewportSize(size)
          }
        }
        assert.deepEqual(errors, [])
      } catch (error) {
        const variables = `RANDOM_SEED=${SEED} RANDOM_ACTIONS=${ACTIONS_PER_SCREEN} RANDOM_SCREEN=${name}`
        const replay = `Replay: ${ON_SITE ? 'E2E_TARGET=site ' : ''}${variables} node --test tests/e2e/random-actions.test.js`
        assert.fail([errors[0] ?? error, `Last actions with seed ${SEED}:`, ...log.slice(-20), replay].join('\n  '))
      }
    },
    { expected: REJECTED_REQUEST },
  )
}

/**
 * Closes all dialogs and leaves the current screen. It does not reload the page, which is slow and would discard
 * any state that one screen leaks to the next.
 * @param {AppPage} app
 */
async function leaveScreen({ page }) {
  await page.evaluate(hash => (location.hash = hash), BLANK_ROUTE)
  await page.waitForFunction(hash => {
    for (const dialog of document.querySelectorAll('dialog')) dialog.close()
    location.hash = hash // A request that was still pending may have navigated elsewhere.
    return !document.querySelector('dialog') && document.body.innerText.includes('Could not open this link')
  }, BLANK_ROUTE)
}
