// Tests scenario playback, the reference scenarios and the New cluster dialog.

import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { chromiumTest } from './harness.js'

/** @typedef {import('./app-page.js').AppPage} AppPage */

/** Opens a scenario from the catalog. @param {AppPage} app @param {string} title */
async function openScenario(app, title) {
  await app.page.getByRole('link', { name: 'Catalog' }).click()
  await app.page.getByLabel('Search scenarios').fill(title)
  await app.button(title).click()
  await app.button('Skip all').waitFor()
}

/**
 * Splits a golden trace table into sections of lines, and removes the padding from the cells.
 * @param {string} text
 * @returns {string[][]}
 */
function parseGoldenTable(text) {
  return text
    .trimEnd()
    .split('\n\n')
    .map(table =>
      table.split('\n').map(line =>
        line
          .split('|')
          .map(cell => cell.trim())
          .join(' | '),
      ),
    )
}

/**
 * Reads the Table panel and returns its sections in the format of parseGoldenTable.
 * @param {AppPage} app
 * @returns {Promise<string[][]>}
 */
async function readTablePanel(app) {
  await app.openPanel('Table')
  const choice = app.page.getByLabel('Section', { exact: true })
  const sections = await choice.locator('option').count()
  /** @type {string[][]} */
  const tables = []
  for (let section = 1; section < sections; section++) {
    await choice.selectOption(String(section))
    tables.push(
      await app.page.locator('rp-table').evaluate((panel, number) => {
        const title = panel.querySelector('h3')?.textContent
        const rows = [...panel.querySelectorAll('tbody tr')].map(row => {
          const cells = [...row.querySelectorAll('td')].map(cell => cell.textContent)
          const nodes = cells.length / 3
          const at = Array.from({ length: nodes }, (_, i) => i).find(i => cells[3 * i + 1]) ?? 0
          return [
            `N-${at + 1}`,
            cells[3 * at + 1],
            ...Array.from({ length: nodes }, (_, i) => `${cells[3 * i]} ${cells[3 * i + 2]}`.trim()),
          ].join(' | ')
        })
        const names = Array.from(
          { length: panel.querySelectorAll('thead th[scope="colgroup"]').length },
          (_, i) => `N-${i + 1}`,
        )
        return [`Section ${number}: ${title}`, ['Node', 'Op', ...names].join(' | '), ...rows]
      }, section),
    )
  }
  return tables
}

/** @type {Record<string, string>} */
const REFERENCE_TITLES = {
  test_command_1: 'A command, a redirect, a retry and a recovery',
  test_command_2_leaders_1: 'Two leaders with dropped messages',
  test_command_2_leaders_2: 'Two leaders with delayed messages',
}

for (const [name, title] of Object.entries(REFERENCE_TITLES)) {
  chromiumTest(`${name} passes its expectations and shows its golden trace table`, async openPage => {
    const app = await openPage()
    await openScenario(app, title)
    await app.button('Skip section').click()
    await app.page.getByRole('button', { name: /^1 .*, done/ }).waitFor()
    await app.skipAll()
    assert.equal(await app.page.getByText(/\bfailed\b/).count(), 0)
    const table = await readFile(new URL(`../../scenarios/reference/${name}.table`, import.meta.url), 'utf8')
    assert.deepEqual(await readTablePanel(app), parseGoldenTable(table))
  })
}

chromiumTest('stepping through a scenario marks its expectations as passed', async openPage => {
  const app = await openPage()
  await openScenario(app, 'Leader election')
  await app.page.locator('.expectation.pending').first().waitFor()
  for (let steps = 0; (await app.page.locator('.expectation.passed').count()) === 0; steps++) {
    assert.ok(steps < 30, 'an expectation should pass within 30 steps')
    const { of } = await app.position()
    const next = await app.page.locator('.script').innerText()
    await app.button('Next step').click()
    await app.eventually(async () =>
      assert.ok((await app.position()).of > of || (await app.page.locator('.script').innerText()) !== next),
    )
  }
})

chromiumTest('acting in the middle of a scenario creates a branch and preserves the scripted one', async openPage => {
  const app = await openPage()
  await openScenario(app, REFERENCE_TITLES.test_command_1)
  await app.button('Skip section').click()
  await app.page.getByRole('button', { name: /^1 .*, done/ }).waitFor()
  const scripted = await app.events()
  await app.chooseNodeAction(2, 'Crash')
  await app.diagram.getByRole('button', { name: /^N-2, down/ }).waitFor()
  await app.waitForAlert(/^Created a new branch/)
  await app.waitForText(/^This branch has left the script/)

  await app.button(/^branch /).click()
  await app.page.getByRole('menuitemradio', { name: /^main/ }).click()
  await app.button('Skip section').waitFor()
  assert.deepEqual(await app.events(), scripted)
})

chromiumTest('a five-node cluster with the production profile holds a pre-vote before its election', async openPage => {
  const app = await openPage()
  await app.waitForRole(3, 'follower', 0)
  await app.button('New…').click()
  await app.dialog.getByLabel('Nodes', { exact: true }).fill('5')
  await app.page.keyboard.press('Tab')
  await app.dialog.getByRole('combobox', { name: 'Profile' }).selectOption('production')
  await app.dialog.getByRole('button', { name: 'Start', exact: true }).click()
  await app.waitForRole(5, 'follower', 0)
  await app.chooseNodeAction(1, 'Time out')
  await app.waitForRole(1, 'pre-candidate', 0)
  await app.waitForPending(...[2, 3, 4, 5].map(node => `pre-vote request from N-1 to N-${node}, pending`))
  await app.button('Deliver all').click()
  await app.waitForRole(1, 'leader', 1)
})

chromiumTest(
  'the New cluster dialog shows the server’s validation error',
  async openPage => {
    const app = await openPage()
    await app.button('New…').click()
    await app.dialog.getByText('Timers, network, clients and disks').click()
    await app.dialog.getByRole('spinbutton', { name: 'Min election timeout (ms)' }).fill('500')
    await app.dialog.getByRole('button', { name: 'Start', exact: true }).click()
    await app.waitForAlert(/election/i)
  },
  { expected: /422/ },
)

chromiumTest('"Skip all" completes the scenario from an earlier event', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/test_command_1`)
  await app.button('Skip section').click()
  await app.diagram.getByRole('button', { name: /, leader, term 1$/ }).waitFor()
  await app.button('Step back').click()
  await app.waitForText('Viewing history.')
  await app.skipAll()
})
