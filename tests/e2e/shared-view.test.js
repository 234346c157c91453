// Tests that a link opens on what its sender saw, and that a reload returns to the same branches.
//
// RANDOM_SEED selects the random views, and RANDOM_VIEWS is their number.

import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import { assertAccessible } from './axe.js'
import { chromiumTest, createSession, crossBrowserTest, serverTest } from './harness.js'
import { ON_SITE } from './server.js'

/** @import { AppPage } from './app-page.js' */
/** @import { Component } from '../../static/js/components/component.js' */
/** @import { Diagram } from '../../static/js/diagram/diagram.js' */

/** What the side column shows in a random view. The views take these in turn. */
const SIDES = ['nothing', 'inspector', 'why', 'why not', 'table', 'violation', 'closed violation']

const SEED = process.env.RANDOM_SEED ?? '1'
const VIEWS = Number(process.env.RANDOM_VIEWS ?? SIDES.length)
const REPLAY_COMMAND = `${ON_SITE ? 'E2E_TARGET=site ' : ''}RANDOM_SEED=${SEED} RANDOM_VIEWS=${VIEWS} node --test tests/e2e/shared-view.test.js`

const PRE_VOTE = 'Hold a pre-vote before an election'

/**
 * Runs in the page. It creates a run with three branches, and shows a random view of it.
 * @param {Element} screen
 * @param {{bytes: number[], side: string}} options  `bytes` holds the random numbers.
 */
async function showRandomView(screen, { bytes, side }) {
  const { app } = /** @type {Component} */ (screen)
  const { store } = app
  /** @param {number} count */
  const random = count => (bytes.pop() ?? 0) % count
  /** @template T @param {T[]} items */
  const pick = items => items[random(items.length)]
  const node = () => 1 + random(3)
  const wait = () => app.act({ do: 'run', policy: 'timed', until: { when: 'elapsed', ms: 300 + random(200) } })

  await app.act({ do: 'timers', running: true })
  await wait()
  const forkPoint = store.length
  await app.act({ do: pick(['crash', 'isolate']), node: node() })
  await wait()
  app.seek(forkPoint)
  await app.act({ do: 'request', node: node(), command: 'set x 1' })
  await wait()
  const rules = side.endsWith('violation')
    ? { electionNeedsMajority: false }
    : pick([{ preVote: true }, { checkQuorum: true }])
  await app.request({ do: 'replay', branch: 1, rules })
  app.switchBranch(side.endsWith('violation') ? 3 : node())

  if (side.endsWith('violation')) {
    // Without the rule, two followers that time out in the same term both become leaders.
    await app.act({ do: 'timers', running: false })
    for (const { id, up } of store.state?.nodes.slice(1) ?? []) if (!up) await app.act({ do: 'restart', node: id })
    for (const id of [1, 2]) {
      await app.act({ do: 'edit', node: id, edit: { term: 20 } })
      await app.act({ do: 'crash', node: id })
      await app.act({ do: 'restart', node: id })
      await app.act({ do: 'timeout', node: id })
    }
    await app.explainViolation()
    if (random(2)) store.set({ keyEvents: null })
  } else app.seek(forkPoint + random(store.length - forkPoint + 1))
  if (random(2)) store.set({ comparedBranch: pick([1, 2, 3].filter(id => id !== store.view.branch)) })

  store.set({ viewMode: pick(/** @type {const} */ (['both', 'cluster', 'diagram']).slice()) })
  if (side === 'closed violation') app.showPanel('cluster')
  if (side === 'table') app.showPanel('table')
  // The page offers this question only for a committed entry, and a crash resets the commit index.
  const commits = (store.state?.nodes.slice(1) ?? [])
    .filter(({ commitIndex }) => commitIndex > 0)
    .map(({ id }) => ({ commit: id, index: 1 }))
  if (side === 'why') app.explain(pick([{ term: node() }, ...commits, { event: forkPoint }]))
  if (side === 'why not') app.askWhyNot({ topic: pick(['win', 'entry']), node: node(), index: 5 })
  if (side !== 'inspector') return
  app.select({ kind: pick(['node', 'message', 'event']), id: node() })
  app.showPanel('inspector')
}

/** Returns the state behind the screen and the text of its main parts. Branch IDs differ between sessions. @param {AppPage} app */
const readView = app =>
  app.page.locator('rp-screen').evaluate(screen => {
    const { store } = /** @type {Component} */ (screen).app
    const { branches, branch, comparedBranch, cursor, viewMode, panel, selection, keyEvents } = store.view
    const shown = [branch, comparedBranch].flatMap(id => branches?.get(id) ?? [])
    /** @param {string} selector */
    const readTexts = selector => [...screen.querySelectorAll(selector)].map(element => element.textContent)
    return {
      branches: shown.map(({ info, journal }) => ({
        name: comparedBranch ? info.name : '',
        rules: (info.config ?? store.view.config).rules,
        events: JSON.stringify(journal.events()),
      })),
      showsOlderBranch: branch < comparedBranch,
      state: { cursor, viewMode, panel, selection, keyEvents },
      heading: readTexts('h1, .run-note'),
      rules: comparedBranch ? [] : readTexts('rp-disabled-rules, rp-changed-rules'),
      nodes: readTexts('main button[data-node] .visually-hidden'),
      panel: readTexts('#panel'),
      position: readTexts('.position'),
    }
  })

/**
 * Shares the run with a title and a note, and returns the link.
 * @param {AppPage} app @param {string} title @param {string} note
 */
async function shareWithHeading(app, title, note) {
  await app.runCommand('Share a link…')
  for (const [label, text] of Object.entries({
    'Title (optional)': title,
    'What does this run show? (optional)': note,
  })) {
    await app.dialog.getByLabel(label).fill(text)
    await app.dialog.getByLabel(label).press('Enter')
  }
  const field = app.dialog.locator('[data-share-method="link"]')
  await app.eventually(async () => assert.match(await field.inputValue(), /#\/r\//))
  const link = await field.inputValue()
  await app.page.keyboard.press('Escape')
  await app.dialog.waitFor({ state: 'detached' })
  return link
}

for (let number = 0; number < VIEWS; number++) {
  const side = SIDES[number % SIDES.length]
  crossBrowserTest(
    `random view ${number + 1} (${side}) opens the same in another browser profile`,
    async (openPage, server) => {
      const bytes = [...createHash('sha512').update(`${SEED} ${number}`).digest()]
      try {
        const sender = await openPage({}, await createSession(server, { config: { nodes: 3, seed: bytes[0] } }))
        await sender.waitForRole(1, 'follower', 0)
        await sender.page.locator('rp-screen').evaluate(showRandomView, { bytes, side })
        const link = await shareWithHeading(sender, `View <${number}>`, bytes[1] % 2 ? 'Watch *N-2* & N-3.' : '')
        const { state } = await readView(sender)
        assert.equal(state.panel, { nothing: 'cluster', 'closed violation': 'cluster', 'why not': 'why' }[side] ?? side)
        // Options other than the size select a browser profile that no test has used.
        const recipient = await openPage({ locale: 'en-US' }, link)
        await recipient.page.locator('rp-playground main').waitFor()
        await recipient.eventually(async () => assert.deepEqual(await readView(recipient), await readView(sender)))
      } catch (error) {
        console.error(`To replay this test, run: ${REPLAY_COMMAND}`)
        throw error
      }
    },
  )
}

/** Lets N-3 time out twice in a partition, heals it, and compares the run with a replay that has pre-vote. @param {AppPage} app */
async function compareWithPreVote(app) {
  await app.elect(1)
  await app.chooseNodeAction(3, 'Isolate and hold')
  for (const term of [2, 3]) {
    await app.chooseNodeAction(3, 'Time out')
    await app.diagram.getByRole('button', { name: `N-3, candidate, term ${term}, partitioned` }).waitFor()
  }
  await app.button('Heal').click()
  await app.runCommand('Replay with other rules…')
  await app.changeSettings({ [PRE_VOTE]: true })
  await app.button('Replay with 1 change').click()
  await app.page.locator('rp-comparison').waitFor()
}

chromiumTest(
  'a shared comparison keeps its title and note in a reload, a copy, another link and an export',
  async openPage => {
    const [title, note] = ['Why pre-vote helps', 'N-3 is cut off. Watch its term.']
    const sender = await openPage()
    await compareWithPreVote(sender)
    const recipient = await openPage({}, await shareWithHeading(sender, title, note))
    const banner = recipient.page.getByRole('banner')
    await banner.getByText(note).waitFor()
    assert.deepEqual(await banner.getByRole('button').allInnerTexts(), ['Share', 'Edit a copy'])
    await assertAccessible(recipient, 'a shared comparison')
    await recipient.button('Edit a copy').click()
    await recipient.page.locator('rp-comparison').waitFor({ state: 'detached' })
    await banner.getByRole('button', { name: `Rule on: ${PRE_VOTE}` }).waitFor()

    for (const app of [sender, recipient]) {
      const expected = await readView(app)
      assert.deepEqual(expected.heading, [title, note])
      await app.page.reload()
      await app.page.locator('rp-playground main').waitFor()
      await app.eventually(async () => assert.deepEqual(await readView(app), expected))
    }

    const phone = await openPage({ viewport: { width: 393, height: 659 } }, await recipient.share())
    for (const text of [title, note, `Rule on: ${PRE_VOTE}`])
      await phone.page.getByRole('main').getByText(text).waitFor()
    await assertAccessible(phone, 'a shared run on a phone')

    await recipient.button('Share').click()
    await recipient.dialog.getByRole('tab', { name: 'Export' }).click()
    for (const name of [/^Markdown/, /^Handout/]) {
      const [download] = await Promise.all([recipient.page.waitForEvent('download'), recipient.button(name).click()])
      const text = await readFile(await download.path(), 'utf8')
      assert.match(text, RegExp(`^(# |<title>)${title}`, 'm'))
      assert.ok(text.includes(note))
    }
    await recipient.page.keyboard.press('Escape')

    const [, src] = /src="([^"]+)"/.exec(await sender.share('Embed')) ?? []
    const embed = await openPage({}, src)
    await embed.page.getByRole('heading', { name: title }).waitFor()
    await embed.waitForText(note)
    const { branches, state } = await readView(sender)
    assert.equal(JSON.stringify(await embed.events()), branches[0].events)
    assert.equal((await embed.position()).at, state.cursor)
  },
)

serverTest('the address, a live link and a short link all lead to the compared branches', async openPage => {
  const sender = await openPage()
  await compareWithPreVote(sender)
  await sender.page.waitForURL(/\?branch=2&compare=1$/)
  const address = sender.page.url()
  const expected = await readView(sender)
  for (const url of [address, await sender.share('Watch live'), await sender.share('Short link')]) {
    const other = await openPage({}, url)
    await other.page.locator('rp-comparison').waitFor()
    await other.eventually(async () => assert.deepEqual((await readView(other)).branches, expected.branches))
  }

  const [session] = address.split('?')
  await sender.page.goto(`${session}?branch=1`)
  await sender.page.locator('rp-comparison').waitFor({ state: 'detached' })
  await sender.page.waitForURL(session)
  for (const query of ['branch=9&compare=-1', 'branch=1&compare=1', 'branch=x&compare=1.5']) {
    const other = await openPage({}, `${session}?${query}`)
    await other.diagram.waitFor()
    await other.page.waitForURL(session)
  }
})

serverTest('a class that is created from a comparison starts on its current branch', async openPage => {
  const teacher = await openPage()
  await compareWithPreVote(teacher)
  const { branches, state } = await readView(teacher)
  await teacher.runCommand('Share live…')
  await teacher.dialog.getByRole('link', { name: 'Create a class' }).click()
  await teacher.page.getByRole('textbox', { name: /title|name/i }).fill('Week 5')
  await teacher.button(/^Create/).click()
  await teacher.page.waitForURL(/#\/class\/(?!new)/)
  await teacher.eventually(async () => {
    const shown = await readView(teacher)
    assert.deepEqual([shown.branches[0]?.events, shown.state.cursor], [branches[0].events, state.cursor])
  })
})

chromiumTest(
  'a link to the replay of a counterexample opens at the sender’s moment, and the replay attributes its headings to the original',
  async (openPage, server) => {
    const sender = await openPage({}, await createSession(server, { config: { rules: { votesOncePerTerm: false } } }))
    for (const name of ['Invariants hold', 'Run model checker', 'Show the counterexample', 'Replay with the rule on'])
      await sender.button(name).click()
    const verdict = await sender.page.locator('#verdict').innerText()
    const { at } = await sender.position()
    await sender.page.keyboard.press('ArrowLeft')
    await sender.eventually(async () => assert.ok((await sender.position()).at < at))
    const position = await sender.position()

    const recipient = await openPage({}, await shareWithHeading(sender, 'Two leaders', 'N-2 votes twice.'))
    assert.equal(await recipient.page.locator('#verdict').innerText(), verdict)
    assert.deepEqual(await recipient.position(), position)

    /** @param {string} selector */
    const readLastHeading = selector =>
      recipient.page
        .locator(selector)
        .evaluate(
          element =>
            /** @type {Diagram} */ (element).model?.journal.events().findLast(event => event.kind === 'section')?.text,
        )
    const heading = 'N-3 is elected in the same term as N-1'
    assert.equal(await readLastHeading('#diagram'), `In the original run: ${heading}`)
    assert.equal(await readLastHeading('#compared-diagram'), heading)
  },
)
