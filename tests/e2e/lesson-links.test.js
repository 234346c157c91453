// Tests links that carry a user's own lesson to a server or a static site that does not have its file.

import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { assertAccessible } from './axe.js'
import { chromiumTest, serverTest } from './harness.js'
import { startServer } from './server.js'
import { startSite } from './site.js'

const LESSON = `title: Leader election
description: Written by a **teacher**. <b>This is not HTML.</b>
sections:
  - title: An election
    steps:
      - timeout: N-1
      - question: {prompt: Who wins?, choices: [{correct: The candidate, explanation: It asks first.}, {incorrect: Nobody, explanation: Votes are free.}]}
      - drain
`

/** @param {import('./app-page.js').AppPage} app */
const readProgress = app => app.page.evaluate(() => localStorage.getItem('raftplay.progress'))

serverTest(
  'a lesson opens in the player on another server and on a static site, and does not pose as a built-in one',
  async (openPage, server) => {
    const directory = await mkdtemp(join(tmpdir(), 'lessons-'))
    await writeFile(join(directory, 'first-election.yaml'), LESSON)
    const [authorServer, site] = await Promise.all([startServer(directory), startSite()])
    try {
      const author = await openPage({}, `${authorServer.url}/#/scenario/first-election`)
      await author.skipAll()
      await author.button('Share').click()
      const field = author.page.getByRole('textbox', { name: 'Link', exact: true })
      await author.eventually(async () => assert.match(await field.inputValue(), /\?view=player$/))
      await assertAccessible(author, 'the share dialog')
      const { hash } = new URL(await field.inputValue()) // By default, the link opens at the start of the lesson.
      await author.page.getByRole('checkbox', { name: 'Open in the player' }).uncheck()
      await author.eventually(async () => assert.match(await field.inputValue(), /#\/r\/[\w-]+$/))
      await author.page.close()

      for (const { url } of [server, site]) {
        const reader = await openPage({}, `${url}/${hash}`)
        await reader.page.locator('rp-player').getByText('Written by a teacher. <b>This is not HTML.</b>').waitFor()
        assert.equal(await reader.page.locator('.player-title').textContent(), 'Custom Leader election')
        await reader.button('Start').click()
        await reader.page.getByRole('radio', { name: 'The candidate' }).check()
        await reader.button('Check answer').click()
        await reader.waitForText('It asks first.')
        await reader.waitForStep()
        await reader.page.reload()
        await reader.waitForText('It asks first.')
        assert.equal(await readProgress(reader), null)
      }
    } finally {
      await Promise.all([authorServer.stop(), site.stop()])
      await rm(directory, { recursive: true })
    }
  },
)

chromiumTest(
  'a link cannot open a built-in lesson in the player, which would save progress',
  async (openPage, server) => {
    const author = await openPage({}, `${server.url}/#/scenario/first-election`)
    await author.skipAll()
    const reader = await openPage({}, `${await author.share()}?view=player`)
    await reader.waitForText('Shared with you.')
    assert.equal(await readProgress(reader), null)
  },
)
