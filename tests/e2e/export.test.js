// Tests exporting a run as an image or a document, and checks that exported images render correctly.

import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFile } from 'node:fs/promises'
import { after } from 'node:test'
import { fileURLToPath } from 'node:url'
import { assertDialogAccessible } from './axe.js'
import { BINARY, startServer } from './server.js'
import { chromiumTest, createSession, crossBrowserTest } from './harness.js'

/** @import { AppPage } from './app-page.js' */
/** @import { TestServer } from './harness.js' */

/** A server that serves the unbundled modules, so that a test can import them in the page. */
const unbundledServer = startServer('--static', fileURLToPath(new URL('../../static/', import.meta.url)))
after(async () => (await unbundledServer).stop())

/** Calls `click` and returns the file that it downloads. @param {AppPage} app @param {() => Promise<void>} click */
async function captureDownload(app, click) {
  const [download] = await Promise.all([app.page.waitForEvent('download'), click()])
  return { name: download.suggestedFilename(), content: await readFile(await download.path()) }
}

/** @param {AppPage} app */
const downloadImage = app =>
  captureDownload(app, () => app.dialog.getByRole('button', { name: 'Download', exact: true }).click())

/** @param {AppPage} app */
async function openImageDialog(app) {
  await app.runCommand('Export an image…')
  await app.dialog.getByRole('img').waitFor()
}

/** Exports an SVG image, and returns it with its file name. @param {AppPage} app @param {Record<string, string>} [choices] */
async function exportSvg(app, choices = {}) {
  await openImageDialog(app)
  for (const [label, value] of Object.entries({ Format: 'svg', ...choices }))
    await app.dialog.getByLabel(label).selectOption(value)
  const { name, content } = await downloadImage(app)
  await app.dialog.waitFor({ state: 'detached' })
  return { name, svg: content.toString() }
}

/** Asserts that the command line describes the image of the page's link as the page describes `svg`. @param {AppPage} app @param {string} svg */
async function assertLinkHasSameImage(app, svg) {
  const fromLink = execFileSync(BINARY, ['export', '--format', 'svg', await app.share()], { encoding: 'utf8' })
  // A link does not say how tall its sender's screen is.
  const [got, want] = [fromLink, svg].map(text => /<title>[^]*?<\/desc>/.exec(text)?.[0].replace(/events \d+ to/, ''))
  assert.equal(got, want ?? assert.fail())
}

/**
 * Opens a scenario and skips to its end.
 * @param {(options?: any, address?: string) => Promise<AppPage>} openPage
 * @param {TestServer} server
 * @param {string} scenario
 */
async function openFinishedScenario(openPage, { url }, scenario) {
  const app = await openPage({}, `${url}/#/scenario/${scenario}`)
  await app.skipAll()
  return app
}

/** Returns the width and height of a PNG, in pixels. @param {Buffer} png */
function pngSize(png) {
  assert.equal(png.subarray(1, 4).toString(), 'PNG')
  return { width: png.readUInt32BE(16), height: png.readUInt32BE(20) }
}

/**
 * Decodes a PNG in the browser and counts the pixels that have exactly the given RGB color.
 * @param {AppPage} app
 * @param {Buffer} png
 * @param {[number, number, number]} color
 */
function countPixels(app, png, color) {
  return app.page.evaluate(
    async ([data, [r, g, b]]) => {
      const image = new Image()
      image.src = `data:image/png;base64,${data}`
      await image.decode()
      const canvas = document.createElement('canvas')
      canvas.width = image.width
      canvas.height = image.height
      const context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'))
      context.drawImage(image, 0, 0)
      const rgba = context.getImageData(0, 0, image.width, image.height).data
      let count = 0
      for (let i = 0; i < rgba.length; i += 4) if (rgba[i] === r && rgba[i + 1] === g && rgba[i + 2] === b) count++
      return count
    },
    /** @type {const} */ ([png.toString('base64'), color]),
  )
}

crossBrowserTest('a whole run is exported as SVG in both themes', async (openPage, server) => {
  const app = await openFinishedScenario(openPage, server, 'first-election')
  const { name, svg } = await exportSvg(app, { Range: 'whole' })
  assert.equal(name, 'first-election.svg')
  assert.match(svg, /^<svg /)
  for (const label of [
    'Leader election',
    '1 · All nodes start as followers',
    'Candidate, term 1',
    '>reply<',
    '#fbfaf8',
  ])
    assert.ok(svg.includes(label), label)
  const { svg: dark } = await exportSvg(app, { Theme: 'dark' })
  assert.ok(dark.includes('#14161a') && !dark.includes('#fbfaf8'))
})

chromiumTest('a long run’s image has the visible events and the marks at the cursor', async (openPage, server) => {
  const app = await openFinishedScenario(openPage, server, 'test_command_2_leaders_2')
  await app.page.keyboard.press('ArrowLeft')
  await app.inspectNode(1)
  const { at } = await app.position()
  const { svg } = await exportSvg(app)
  const [, from, to] = /events (\d+) to (\d+) of 129/.exec(svg) ?? assert.fail('the image should state its event range')
  assert.ok(at < 129 && Number(from) > 60, `from ${from}, at ${at}`)
  assert.equal(Number(to), at)
  assert.ok(svg.includes('>nextIndex<'))
  await assertLinkHasSameImage(app, svg)
})

/** Returns the range of events that the image dialog previews. @param {AppPage} app */
async function readPreviewedRange(app) {
  const description = await app.dialog.getByRole('img', { name: /^Preview/ }).getAttribute('alt')
  const [, from, to] =
    /events (\d+) to (\d+)/.exec(description ?? '') ?? assert.fail('the image should state its range')
  return { from: Number(from), to: Number(to) }
}

const EARLIER_ELECTIONS = [1, 2, 3, 2, 1, 3, 2].map(id => `{timeout: N-${id}}, drain`).join(', ')
/** A run that is longer than the screen. */
const BUSY_RUN = `title: Ten elections
steps: [${EARLIER_ELECTIONS}, {timeout: N-1}, drain, {timeout: N-2}, drain, {crash: N-1}, {timeout: N-3}, drain]`

chromiumTest('an image has the events that were on screen when the share dialog opened', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: BUSY_RUN }))
  await app.skipAll()
  await openImageDialog(app)
  const before = await readPreviewedRange(app)
  await app.page.keyboard.press('Escape')
  await app.dialog.waitFor({ state: 'detached' })
  await app.runCommand('Share a link…')
  await app.dialog.getByLabel('Title (optional)').fill('Who leads?')
  await app.dialog.getByLabel('Title (optional)').press('Enter')
  // An on-screen keyboard can shrink the page like this.
  await app.page.setViewportSize({ width: app.page.viewportSize()?.width ?? 0, height: 420 })
  await app.eventually(async () => {
    const { from } = await app.diagram.evaluate(diagram => /** @type {any} */ (diagram).visibleEvents)
    assert.ok(from > before.from + 2)
  })
  await app.dialog.getByRole('tab', { name: 'Export' }).click()
  await app.button(/^Image/).click()
  assert.deepEqual(await readPreviewedRange(app), before)
  await app.dialog.getByRole('img', { name: /^Preview of Who leads/ }).waitFor()
})

chromiumTest('the image dialog asks what the run shows, and a link gets the same note', async (openPage, server) => {
  const app = await openPage({}, await createSession(server, { source: BUSY_RUN }))
  await app.skipAll()
  await openImageDialog(app)
  const note = app.dialog.getByLabel('What does this run show?')
  await app.dialog.getByLabel('Title').fill('Who leads?')
  await note.fill('Any node can.')
  await app.dialog.getByRole('img', { name: /^Preview of Who leads\?: Any node can/ }).waitFor()
  await app.button('Cancel').click()
  await app.runCommand('Share a link…')
  assert.equal(await note.inputValue(), 'Any node can.')
})

chromiumTest('an image includes a mark that is partly hidden by the node headers', async (openPage, server) => {
  const app = await openPage(
    { viewport: { width: 1366, height: 560 } },
    await createSession(server, { source: BUSY_RUN }),
  )
  await app.skipAll()
  const mark = app.diagram.locator('.mark', { hasText: 'Candidate, term 9' })
  const seq = Number(await mark.getAttribute('data-seq'))
  await app.eventually(async () => {
    const firstCentered = await mark.evaluate(async element => {
      const diagram = /** @type {any} */ (document.getElementById('diagram'))
      const edge = diagram.querySelector('.diagram-headers').getBoundingClientRect().bottom
      diagram.querySelector('.diagram-scroll').scrollTop += element.getBoundingClientRect().bottom - edge - 5
      await new Promise(requestAnimationFrame)
      return diagram.visibleEvents.from
    })
    assert.ok(firstCentered > seq)
  })
  await openImageDialog(app)
  assert.equal((await readPreviewedRange(app)).from, seq)
})

chromiumTest('a summary image has the stall notice', async (openPage, server) => {
  const request = { config: { nodes: 2 }, startingPoint: 'stable-leader' }
  const app = await openPage({}, await createSession(server, request))
  await app.skipAll()
  await app.chooseNodeAction(1, 'Crash')
  const notice = await app.page.locator('.stall p').innerText()
  const { svg } = await exportSvg(app)
  assert.match(svg, /A summary of a run.*N-1 \(leader\) crashes/)
  assert.ok(svg.includes(notice.slice(0, 20)), notice)
  await assertLinkHasSameImage(app, svg)
})

chromiumTest('an image has both sides of a comparison, even on a phone', async (openPage, server) => {
  const source = `title: A node rejoins
nodes: 5
seed: 3
timers: {mode: running}
steps: [{wait: 700}, {isolate: N-1}, {wait: 1500}, heal, {wait: 200}]`
  const app = await openPage({}, await createSession(server, { source }))
  const rule = 'Hold a pre-vote before an election'
  await app.skipAll()
  await app.runCommand(rule)
  await app.dialog.getByRole('switch', { name: rule }).click()
  await app.button('Replay with 1 change').click()
  const verdict = await app.page.locator('#verdict').innerText()
  const { svg } = await exportSvg(app)
  await assertLinkHasSameImage(app, svg)
  await app.page.setViewportSize({ width: 393, height: 659 })
  await app.page.locator('#compared-diagram').waitFor({ state: 'detached' })
  for (const image of [svg, (await exportSvg(app)).svg]) {
    for (const text of ['Standard Raft', `Rule on: ${rule}`]) assert.ok(image.includes(`>${text}</text>`), text)
    for (const start of ['Steps down', verdict.slice(0, 40)]) assert.ok(image.includes(`>${start}`), start)
  }
})

chromiumTest('an image has the violation card’s root cause and key events', async (openPage, server) => {
  const app = await openFinishedScenario(openPage, server, 'commitsOwnTermOnly')
  await app.diagram.locator('.key-captions').first().waitFor({ state: 'attached' })
  const { svg } = await exportSvg(app)
  for (const text of [
    'Rule off: Commit only',
    'Leader Completeness is violated',
    'Root cause: N-1 commits',
    'N-3 votes for N-5',
  ])
    assert.ok(svg.includes(`>${text}`), text)
  await assertLinkHasSameImage(app, svg)
})

chromiumTest('an image of a lesson’s fix has both runs and their verdicts', async (openPage, { url }) => {
  const app = await openPage({}, `${url}/#/scenario/redis-empty-read-2020`)
  await app.waitForStep()
  while ((await app.page.locator('.fix-step').count()) === 0) await app.leaveStep()
  await app.page.getByRole('heading', { name: 'No violation', exact: true }).waitFor()
  const { svg } = await exportSvg(app)
  assert.match(svg, /Left: Without the fix\. Rule off: .* is violated\..* Right: With the fix\. No violation\./)
})

chromiumTest('a PNG has twice the size of the SVG and uses the term colors', async (openPage, server) => {
  const app = await openFinishedScenario(openPage, server, 'failover')
  await openImageDialog(app)
  const { width, height } = await app.dialog.getByRole('img').evaluate(image => ({
    width: /** @type {HTMLImageElement} */ (image).naturalWidth,
    height: /** @type {HTMLImageElement} */ (image).naturalHeight,
  }))
  await app.waitForText(`${2 * width} × ${2 * height} pixels`)
  const { name, content } = await downloadImage(app)
  assert.equal(name, 'failover.png')
  assert.deepEqual(pngSize(content), { width: 2 * width, height: 2 * height })
  assert.ok((await countPixels(app, content, [0x31, 0x65, 0xb0])) > 1000, 'term 1')
  assert.ok((await countPixels(app, content, [0xa9, 0x53, 0x1b])) > 1000, 'term 2')
})

chromiumTest('an image is copied to the clipboard', async (openPage, server) => {
  const app = await openFinishedScenario(openPage, server, 'first-election')
  await app.page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await openImageDialog(app)
  await app.dialog.getByRole('button', { name: 'Copy as PNG' }).click()
  await app.waitForText('Image copied.')
  assert.deepEqual(await app.page.evaluate(async () => (await navigator.clipboard.read()).map(item => item.types[0])), [
    'image/png',
  ])
  await app.dialog.getByLabel('Theme').selectOption('dark')
  await app.page.getByText('Image copied.').waitFor({ state: 'detached' })

  await app.page.evaluate(() => {
    navigator.clipboard.write = () => Promise.reject(new DOMException('no', 'NotAllowedError'))
  })
  await app.dialog.getByRole('button', { name: 'Copy as PNG' }).click()
  await app.dialog
    .getByRole('status')
    .getByText('The browser blocked clipboard access. Download the image instead.')
    .waitFor()
})

chromiumTest('text in an image is no wider than its estimated width in a real font', async openPage => {
  const app = await openFinishedScenario(openPage, await unbundledServer, 'test_command_1')
  const overflows = await app.page.evaluate(async () => {
    const modules = [
      new URL('/js/export/picture.js', location.href).href,
      new URL('/js/export/text-width.js', location.href).href,
    ]
    const [{ drawPicture }, { estimateTextWidth }] = await Promise.all(modules.map(path => import(path)))
    const diagram = /** @type {import('../../static/js/diagram/diagram.js').Diagram} */ (
      document.getElementById('diagram')
    )
    const document_ = new DOMParser().parseFromString(
      drawPicture(diagram.model?.journal, { title: 'A title', legend: true }),
      'image/svg+xml',
    )
    const svg = document.body.appendChild(document.importNode(document_.documentElement, true))
    return [...svg.querySelectorAll('text')].flatMap(text => {
      const estimate = estimateTextWidth(
        text.textContent,
        Number(text.getAttribute('font-size')),
        Number(text.getAttribute('font-weight') ?? 400),
      )
      return text.getComputedTextLength() > estimate + 1
        ? [`"${text.textContent}": ${text.getComputedTextLength()} of ${estimate}`]
        : []
    })
  })
  assert.deepEqual(overflows, [])
})

for (const [device, options] of Object.entries({
  desktop: {},
  phone: { viewport: { width: 393, height: 659 }, hasTouch: true },
  dark: { colorScheme: 'dark' },
})) {
  chromiumTest(`the image dialog is accessible, ${device}`, async openPage => {
    const app = await openPage(/** @type {any} */ (options))
    await app.diagram.getByRole('button', { name: /^N-1, / }).waitFor()
    await assertDialogAccessible(app, 'image export', async () => {
      if (device === 'phone') await app.button('Menu').click()
      await (device === 'phone' ? app.menuItem('Share') : app.button('Share')).click()
      await app.dialog.getByRole('tab', { name: 'Export' }).click()
      await app.button(/^Image/).click()
      await app.dialog.getByRole('img').waitFor()
      if (device === 'dark') assert.equal(await app.dialog.getByLabel('Theme').inputValue(), 'dark')
      const wide = await app.page.evaluate(() => document.documentElement.scrollWidth > innerWidth)
      assert.ok(!wide, 'the page should not scroll horizontally')
    })
  })
}

/**
 * The expected file extension and content for each download on the Export tab.
 * @type {Record<string, {extension: string, pattern: RegExp}>}
 */
const EXPORT_FORMATS = {
  'Handout (HTML)': { extension: 'html', pattern: /^<!doctype html>[^]*<title>Leader election · Raftplay<\/title>/ },
  Markdown: {
    extension: 'md',
    pattern: /^# Leader election\n[^]*\| N-1 Role \|[^]*```mermaid\nsequenceDiagram/,
  },
  reStructuredText: { extension: 'rst', pattern: /^=+\nLeader election\n=+\n/ },
  PlantUML: { extension: 'puml', pattern: /^@startuml\n/ },
  Mermaid: { extension: 'mmd', pattern: /sequenceDiagram\n/ },
  'Trace table': { extension: 'txt', pattern: /^Section 2: / },
  CSV: { extension: 'csv', pattern: /^section,event,time,node,op,N-1 role/ },
  'JSON journal': { extension: 'json', pattern: /^\{"raftplay":"journal"/ },
  'Scenario (YAML)': { extension: 'yaml', pattern: /^title: Leader election\n/m },
}

chromiumTest('each button of the Export tab downloads a file in its format', async (openPage, server) => {
  const app = await openFinishedScenario(openPage, server, 'first-election')
  await app.runCommand('Export…')
  for (const [label, { extension, pattern }] of Object.entries(EXPORT_FORMATS)) {
    const { name, content } = await captureDownload(app, async () => {
      await app.dialog.getByRole('button', { name: new RegExp(`^${label.replace(/[()]/g, '\\$&')}`) }).click()
    })
    assert.equal(name, `first-election.${extension}`)
    assert.match(content.toString(), pattern)
  }
})
