// Records the README's animation of the playground in the light and dark themes, and a still for readers who prefer
// reduced motion. Run it with "npm run animation". It needs img2webp, which is part of libwebp.

import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { chromium } from 'playwright-core'
import { AppPage } from '../e2e/app-page.js'
import { BROWSER, startServer } from '../e2e/server.js'
import { FRAME_MS, Recorder } from './recorder.js'

/** @import { Event } from '../../static/js/model/journal/types.js' */

/** The narrowest window that shows both the diagram and the ring, so that text stays legible when GitHub scales it. */
const VIEWPORT = { width: 1100, height: 580 }
/** A place where the pointer covers nothing. */
const RESTING_POINT = { x: 640, y: 450 }
/** What the README's alt text says, in order. */
const STORY = [
  'the message from N-1 to N-2 is dropped',
  'N-3 stores the command',
  'N-1 commits the command',
  'N-1 crashes',
  'the RequestVote of N-2 is rejected',
  'N-3 is elected',
]

/**
 * Clicks through the story that the README's alt text tells.
 * @param {AppPage} app  A paused cluster that N-1 leads.
 * @param {Recorder} recorder
 */
async function performStory(app, recorder) {
  await recorder.click(app.button('Send set x 1'))
  const message = app.diagram.getByRole('button', { name: /^AppendEntries from N-1 to N-2, pending/ })
  await recorder.recordUntil(message)
  await recorder.record(320)
  await recorder.moveTo(message)
  await recorder.recordUntil(app.popover)
  await recorder.record(400)
  await recorder.click(app.button('Drop'))
  await recorder.record(400)

  await recorder.click(app.button('Play'))
  await recorder.moveTo(app.page.locator('#cluster').getByRole('button', { name: /^N-1, leader/ }))
  await recorder.recordUntil(app.page.locator('#cluster').getByRole('button', { name: /^N-1, leader, .*x = 1$/ }))
  await recorder.press()
  await recorder.recordUntil(app.popover)
  await recorder.record(400)
  await recorder.click(app.button('Crash'))
  await recorder.moveTo(RESTING_POINT)

  await recorder.recordUntil(app.diagram.getByRole('button', { name: /^N-[23], leader/ }))
  await recorder.record(160)
  recorder.freeze(2000)
}

/** Fails unless the recorded events are those that the README's alt text describes. @param {Event[]} events */
function assertStory(events) {
  const messages = events.flatMap(event => event.new ?? [])
  const story = events.flatMap(event => {
    const message = messages.find(({ id }) => id === event.m)
    const notes = event.why?.map(([code]) => code) ?? []
    if (event.k === 'crash') return `N-${event.at} crashes`
    if (event.k === 'drop') return `the message from N-${message?.f} to N-${message?.o} is dropped`
    if (notes.includes('stored')) return `N-${event.at} stores the command`
    if (notes.includes('committed')) return `N-${event.at} commits the command`
    if (notes.includes('vote-log-behind')) return `the RequestVote of N-${message?.f} is rejected`
    if (notes.includes('elected')) return `N-${event.at} is elected`
    return []
  })
  assert.deepEqual(story, STORY)
}

/** Encodes PNG frames as a WebP file, which loops if there are several. @param {string[]} frames @param {string} output */
function encode(frames, output) {
  execFileSync('img2webp', ['-loop', '0', '-kmax', '0', '-lossless', '-d', String(FRAME_MS), ...frames, '-o', output])
}

/** Saves the frames where they can be inspected, and returns their paths. @param {Buffer[]} frames @param {string} theme */
function saveFrames(frames, theme) {
  const directory = `node_modules/.cache/animation/${theme}`
  rmSync(directory, { recursive: true, force: true })
  mkdirSync(directory, { recursive: true })
  return frames.map((frame, index) => {
    const path = `${directory}/${String(index).padStart(3, '0')}.png`
    writeFileSync(path, frame)
    return path
  })
}

assert.ok(!spawnSync('img2webp', ['-version']).error, 'img2webp was not found. Install the webp package.')
const server = await startServer()
const browser = await chromium.launch(BROWSER)
try {
  for (const theme of /** @type {const} */ (['light', 'dark'])) {
    const page = await browser.newPage({ viewport: VIEWPORT, colorScheme: theme, reducedMotion: 'no-preference' })
    const app = new AppPage(page)
    await page.clock.install({ time: 0 })
    await page.goto(server.url)
    await page.goto(await app.createSession({ startingPoint: 'fresh', config: { nodes: 3, seed: 1 } }))
    await page.getByLabel('Playback speed').selectOption({ label: '2×' })
    await app.elect(1)
    const eventsBefore = (await app.events()).length
    const recorder = await Recorder.start(page, RESTING_POINT)
    await performStory(app, recorder)
    const frames = saveFrames(recorder.frames, theme)
    assertStory(/** @type {Event[]} */ (await app.events()).slice(eventsBefore))
    await page.close()
    encode(frames, `docs/playground-${theme}.webp`)
    // There is only one still, because GitHub may rewrite a media query that names a color scheme.
    if (theme === 'light') encode(frames.slice(-1), 'docs/playground-still.webp')
  }
} finally {
  await browser.close()
  await server.stop()
}
