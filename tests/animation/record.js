// Records the README's animation of the playground in the light and dark themes, and a still for readers who prefer
// reduced motion. Run it with "npm run animation". It needs img2webp, which is part of libwebp.

import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { chromium } from 'playwright-core'
import { AppPage } from '../e2e/app-page.js'
import { BROWSER, startServer } from '../e2e/server.js'
import { FRAME_MS, Recorder } from './recorder.js'

/** The narrowest window that shows both the diagram and the ring, so that text stays legible when GitHub scales it. */
const VIEWPORT = { width: 1100, height: 580 }
/** A place where the pointer covers nothing. */
const RESTING_POINT = { x: 620, y: 440 }
/** The verdict that the README's alt text reports. */
const VERDICT = 'N-3 does not win term 1. N-2 wins term 1 instead.'

/**
 * Clicks through the story that the README's alt text tells.
 * @param {AppPage} app  The cluster of a first visit, paused shortly before its first election.
 * @param {Recorder} recorder
 */
async function performStory(app, recorder) {
  await app.button('Play').dispatchEvent('click')
  await recorder.recordUntil(app.diagram.locator('.mark > text', { hasText: 'Commits #1' }))
  await recorder.record(240)
  await recorder.click(app.diagram.locator('.arrow[data-message="2"] .line'))
  await recorder.recordUntil(app.popover)
  await recorder.record(800)
  await recorder.click(app.button('Drop all 4'))
  await recorder.recordUntil(app.page.getByText(VERDICT))
  await recorder.moveTo(RESTING_POINT)
  recorder.freeze(4000)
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
    await page.goto(await app.createSession({ config: { nodes: 5, seed: 3, timers: { mode: 'running' } } }))
    await app.passTime(130)
    const recorder = await Recorder.start(page, RESTING_POINT)
    await performStory(app, recorder)
    const frames = saveFrames(recorder.frames, theme)
    await page.close()
    encode(frames, `docs/playground-${theme}.webp`)
    // There is only one still, because GitHub may rewrite a media query that names a color scheme.
    if (theme === 'light') encode(frames.slice(-1), 'docs/playground-still.webp')
  }
} finally {
  await browser.close()
  await server.stop()
}
