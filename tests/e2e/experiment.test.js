// Tests the experiment screen: its agreement with the command line, its entry points, its form, and its links.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { assertAccessible, assertDialogAccessible, assertFitsPhone } from './axe.js'
import { chromiumTest, crossBrowserTest, serverTest } from './harness.js'
import { BINARY } from './server.js'

/** @import { AppPage } from './app-page.js' */

const LAPTOP = { viewport: { width: 1366, height: 657 } }
const PHONE = { viewport: { width: 393, height: 659 }, hasTouch: true, isMobile: true }

/** Settings with which the first range never elects a leader. */
const WITH_UNFINISHED = 'failover?timeout=1000-1000,150-300&latency=7&runs=6'

/** @param {...string} args */
const runCommand = (...args) => execFileSync(BINARY, ['experiment', ...args], { encoding: 'utf8', stdio: 'pipe' })

/** Returns the label and the statistics in each row of the table. @param {AppPage} app */
const readTable = app =>
  app.page
    .locator('.experiment-results tbody tr')
    .evaluateAll(rows => rows.map(row => [...row.children].slice(0, -1).map(cell => cell.textContent)))

/** @param {AppPage} app @param {string} format */
async function exportFile(app, format) {
  const [download] = await Promise.all([app.page.waitForEvent('download'), app.button(`Export ${format}`).click()])
  return readFile(await download.path(), 'utf8')
}

crossBrowserTest('every experiment shows the numbers of the command line', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/learn`)
  for (const [address, runs, columns] of [
    ['latency?runs=30', 150, 5],
    ['availability?runs=3&loss=60', 12, 7],
    ['failover?timeout=10-10,150-300&nodes=9&runs=1', 2, 6], // The first run has too many events.
    [WITH_UNFINISHED, 12, 6],
  ]) {
    await app.page.evaluate(hash => void (location.hash = hash), `#/experiment/${address}`)
    await app.waitForText(`Finished ${runs} runs.`)
    const printed = runCommand(app.page.url()).split('\n\n')[1].split('\n').slice(1)
    const rows = printed.map(line => line.split(/ {2,}/)).map(([label, , ...cells]) => [label, ...cells])
    // The two count unfinished runs in different words, in the last column.
    const select = (/** @type {unknown[][]} */ table) => table.map(row => row.slice(0, Number(columns)))
    assert.deepEqual(select(await readTable(app)), select(rows))
  }
  await app.waitForText('6 of 6')
})

chromiumTest('an experiment is shared and exported, and opens its worst run', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/experiment/${WITH_UNFINISHED}`)
  await app.waitForText('Finished 12 runs.')
  await assertAccessible(app, 'experiment')
  let link = ''
  await assertDialogAccessible(app, 'Share', async () => {
    await app.button('Share').click()
    link = await app.dialog.getByRole('textbox').inputValue()
  })
  assert.equal(await exportFile(app, 'CSV'), runCommand(link, '--format', 'csv'))
  assert.match(await exportFile(app, 'SVG'), /^<svg xmlns=[^]*no leader 6 of 6[^]*1,000–1,000 ms: The range/)
  const warnings = await app.page.locator('.experiment-results table ~ p').allTextContents()
  assert.match(warnings.join('\n'), /^1,000–1,000 ms: The range of the election timeout .* is too narrow.*$/)

  const table = await readTable(app)
  const runs = [...runCommand(link, '--format', 'csv').matchAll(/^150-300,(\d+),true,(\d+)/gm)]
  const [, worstSeed] = runs.reduce((worst, run) => (Number(run[2]) > Number(worst[2]) ? run : worst))
  await app.button('Open the worst run: 150–300 ms').click()
  await app.waitForText(`Worst run for “150–300 ms” (seed ${worstSeed}).`)
  await app.waitForText(`Time without a leader: ${table[1][4]}.`)
  await app.page.locator('rp-playground .caption', { hasText: /crash/ }).waitFor()
  await app.page.goBack()
  await app.waitForText('Finished 12 runs.')
  assert.deepEqual(await readTable(app), table)
})

chromiumTest('the availability chart has a text alternative, and the page fits a phone', async (openPage, server) => {
  const app = await openPage(PHONE, `${server.url}/#/experiment/availability?options=neither,check-quorum&runs=3`)
  await app.waitForText('Finished 6 runs.')
  const [[, share, , , , changes]] = await readTable(app)
  const name =
    `Neither option: time without service ${share}, leader changes per run ${changes}. ` +
    'CheckQuorum: time without service 0%, leader changes per run 0.'
  await app.page.getByRole('img', { name }).waitFor()
  assert.equal(await exportFile(app, 'CSV'), runCommand(app.page.url(), '--format', 'csv'))
  await assertFitsPhone(app, 'availability')
  await assertAccessible(app, 'availability on a phone')
})

chromiumTest(
  'the form explains bad settings at their field, and marks outdated results',
  async (openPage, server) => {
    const app = await openPage(PHONE, `${server.url}/#/experiment/failover?timeout=150-300&runs=3&nodes=many`)
    const { page } = app
    const nodes = page.getByLabel('Nodes')
    await app.waitForAlert('"many" is not a whole number')
    assert.equal(await nodes.getAttribute('aria-invalid'), 'true')
    await app.eventually(async () => assert.ok(await app.isFocused(nodes)))
    await nodes.fill('3')
    await nodes.press('Enter')
    await app.waitForText('Finished 3 runs.')

    const [table, address] = [await readTable(app), page.url()]
    await nodes.fill('33')
    await app.button('Run experiment').click()
    await app.waitForAlert('"33" is not a whole number')
    await app.eventually(async () => assert.deepEqual([await readTable(app), page.url()], [table, address]))
    await app.eventually(async () => assert.ok(await app.isFocused(nodes)))
    await nodes.fill('3')

    await page.getByLabel('Add a range').fill('200 – 400')
    await page.keyboard.press('Enter')
    await app.waitForText('These results are for the previous settings.')
    await app.button('Remove 150–300 ms').click()
    await page.getByLabel('Add a range').fill('300-600')
    await app.button('Run experiment').click()
    await app.waitForText(/^Finished 6 runs\.$/)
    assert.match(page.url(), /\?timeout=200-400,300-600&nodes=3&runs=3&/)
    await assertFitsPhone(app, 'experiment')
    await assertAccessible(app, 'experiment on a phone')

    await page.goto(`${server.url}/#/experiment/failover?speed=2`)
    await app.waitForAlert('has no such setting')
    await page.goto(`${server.url}/#/experiment/throughput`)
    await app.waitForAlert('There is no experiment named “throughput”.')
  },
  { expected: /status of 400/ },
)

serverTest(
  'a busy server is explained, and a stopped experiment continues',
  async (openPage, server) => {
    const app = await openPage(LAPTOP, `${server.url}/#/experiment/failover?timeout=150-300&runs=1`)
    await app.waitForText('Finished 1 run.')
    const json = { error: { message: 'the server is busy' } }
    await app.page.route('**/api/experiments/runs', route =>
      route.request().postDataJSON().seed === 1 ? route.continue() : route.fulfill({ status: 503, json }),
    )
    await app.page.getByLabel('Runs per value').fill('40')
    await app.button('Run experiment').click()
    await app.waitForText('The server is busy. Retrying…')
    await app.button('Stop').press('Enter')
    await app.waitForText('Partial results: stopped after 25 of 40 runs.')
    await app.page.unroute('**/api/experiments/runs')
    await app.page.keyboard.press('Enter')
    await app.waitForText('Finished 40 runs.')
  },
  { expected: /status of 503/ },
)

serverTest('opening the address of a running experiment does not stop it', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/learn`)
  let requests = 0
  // The request for the second batch gets no response, which keeps the experiment running.
  await app.page.route('**/api/experiments/runs', route => (++requests === 2 ? undefined : route.continue()))
  const open = () => app.page.evaluate(() => void (location.hash = '#/experiment/failover?timeout=150-300&runs=40'))
  await open()
  await app.waitForText('Played 25 of 40 runs.')
  await app.eventually(async () => assert.equal(requests, 2))
  await open()
  await app.waitForText('Finished 40 runs.')
})

chromiumTest('the Library, the palette and the lesson about timeouts lead to experiments', async (openPage, server) => {
  const app = await openPage(LAPTOP, `${server.url}/#/learn`)
  const { page } = app
  const leave = async (/** @type {string} */ route) => {
    await page.getByRole('heading', { name: 'Failover time' }).waitFor()
    await page.goto(`${server.url}/#/${route}`)
  }
  await page.getByRole('link', { name: 'Library' }).click()
  await page.getByRole('link', { name: 'Experiments' }).click()
  await leave('learn')
  await page.getByRole('link', { name: 'Library' }).waitFor()
  await app.runCommand('Experiments')
  await leave('scenario/split-vote')
  await app.waitForStep()
  const link = page.getByRole('link', { name: /^Measure how the election timeout/ })
  while (!(await link.isVisible())) await app.leaveStep()
  await link.click()
  await leave('')
})
