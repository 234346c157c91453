// Records the README's animation of the playground in the light and dark themes, and a still for readers who prefer
// reduced motion. Run it with "npm run animation". It needs img2webp, which is part of libwebp.

import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { chromium } from 'playwright-core'
import { BROWSER, startServer } from '../e2e/server.js'
import { FRAME_MS, Recorder } from './recorder.js'
import { VIEWPORT, encodeWebP, openFirstCluster, requireEncoder } from './stage.js'

/** @import { AppPage } from '../e2e/app-page.js' */

/** A place where the pointer covers nothing. */
const RESTING_POINT = { x: 620, y: 440 }
/** The arrow of N-2's vote, which completes the majority in the first election. */
const DECIDING_VOTE = '.arrow[data-message="6"] .line'
/** The time for reading a verdict, in milliseconds. */
const READING_MS = 3500

/**
 * Clicks through the story that the README's alt text tells.
 * @param {AppPage} app  The cluster of a first visit, paused shortly before its first election.
 * @param {Recorder} recorder
 */
async function performStory(app, recorder) {
  await app.button('Play').dispatchEvent('click')
  await recorder.recordUntil(app.diagram.locator('.mark > text', { hasText: 'Commits #1' }))
  await recorder.record(240)
  await recorder.click(app.diagram.locator(DECIDING_VOTE))
  await recorder.recordUntil(app.popover)
  await recorder.record(800)
  await recorder.click(app.button('Drop instead'))
  for (const voter of ['N-5', 'N-1']) {
    const dropToo = app.button(`Drop ${voter}’s vote too`)
    await recorder.recordUntil(dropToo)
    await recorder.moveTo(RESTING_POINT)
    recorder.freeze(READING_MS)
    await recorder.click(dropToo)
  }
  await recorder.recordUntil(app.page.getByText('only 2 of the 3 votes'))
  await recorder.moveTo(RESTING_POINT)
  recorder.freeze(READING_MS / 2)
  await recorder.click(app.button(/Show the change/)) // The last frame is also the still, so it shows the lost votes.
  await recorder.moveTo(RESTING_POINT)
  recorder.freeze(READING_MS)
}

/** Encodes PNG frames as a WebP file, which loops if there are several. @param {string[]} frames @param {string} output */
function encode(frames, output) {
  encodeWebP(['-loop', '0', '-kmax', '0', '-lossless', '-d', String(FRAME_MS)], frames, output)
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

requireEncoder()
const server = await startServer()
const browser = await chromium.launch(BROWSER)
try {
  for (const theme of /** @type {const} */ (['light', 'dark'])) {
    const page = await browser.newPage({ viewport: VIEWPORT, colorScheme: theme, reducedMotion: 'no-preference' })
    await page.clock.install({ time: 0 })
    const app = await openFirstCluster(page, server.url, 130)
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
