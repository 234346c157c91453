// Tests the "Debug your Raft" screen. The report is a fixture whose finding links to a built-in scenario's run.

import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { assertAccessible } from './axe.js'
import { fetchFromServer, serverTest } from './harness.js'

serverTest(
  'the screen shows instructions, or a report that can be stepped through, shared and re-run',
  async (openPage, server) => {
    const app = await openPage({}, `${server.url}/`)
    const { page } = app
    await page.getByRole('link', { name: 'Debug your Raft' }).click()
    await app.waitForText('Raftplay is not a sandbox.')

    const { link, events } = await fetchFromServer('api/scenarios/two-leaders/run')
    const lists = { subject: '~/lab', lab: true, fixed: [], passed: ['Elects a leader'], notChecked: [], problems: [] }
    const finding = {
      id: 'twoLeaders',
      severity: 'violation',
      title: 'Two leaders were elected.',
      summary: 'This violates Election Safety.',
      steps: [
        { text: 'The first step.', event: 6, node: 3, debug: ['private output'] },
        { text: 'The last step.', event: events.length },
      ],
      cause: {
        step: 1,
        node: 3,
        text: 'N-3 cleared its vote.',
        state: [{ name: 'rf.votedFor', before: '2', after: '-1' }],
      },
      rule: { source: '§5.2', text: 'A node votes once per term.' },
      link,
    }
    let report = { ...lists, checkedAt: '2026-01-01T10:00:00Z', findings: [finding] }
    await page.route('**/api/report', route => route.fulfill({ json: { report, running: false } }))
    await page.route('**/api/report/rerun', async route => {
      await route.fulfill({ json: { report, running: true } })
      report = Object.assign({ ...report, checkedAt: '2026-01-01T10:01:00Z', findings: [] }, { fixed: [finding.title] })
    })
    await page.reload()
    const diagram = page.locator('rp-diagram')
    await diagram.getByText('The last step.').first().waitFor()
    await page.getByRole('row', { name: 'rf.votedFor 2 -1' }).waitFor()
    await page.getByRole('row', { name: 'Step 1 private output' }).waitFor()
    await assertAccessible(app, 'the report')
    await app.button('Previous step').click()
    await diagram.getByText('The last step.').first().waitFor({ state: 'detached' })

    await app.button('Share').click()
    const [download] = await Promise.all([page.waitForEvent('download'), app.button('Download an HTML file').click()])
    const html = await readFile(await download.path(), 'utf8')
    assert.match(html, /"events":\[/)
    assert.doesNotMatch(html, /private output|rf\.votedFor/)
    await app.button('Close').click()

    await app.button('Re-run').click()
    await app.waitForText('Fixed since the last check')
    await app.waitForText('This does not prove that your code is correct.')
    await app.waitForText('No violation was found')

    report = Object.assign({ ...report }, { outcome: 'incomplete' })
    await page.reload()
    await app.waitForText('The check is incomplete')
  },
)
