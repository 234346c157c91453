// What the animation and the screenshots share: the cluster that they show, and the WebP encoder.

import assert from 'node:assert/strict'
import { execFileSync, spawnSync } from 'node:child_process'
import { AppPage } from '../e2e/app-page.js'

/** The narrowest window that shows both the diagram and the ring, so that text stays legible when a page scales it. */
export const VIEWPORT = { width: 1100, height: 580 }

/**
 * Opens the cluster of a first visit, and pauses it after `ms` milliseconds. N-3 wins its first election.
 * @param {import('playwright-core').Page} page @param {string} serverUrl @param {number} ms
 */
export async function openFirstCluster(page, serverUrl, ms) {
  const app = new AppPage(page)
  await page.goto(serverUrl)
  await page.goto(await app.createSession({ config: { nodes: 5, seed: 3, timers: { mode: 'running' } } }))
  await app.passTime(ms)
  return app
}

/** Fails with advice if encodeWebP cannot work. */
export function requireEncoder() {
  assert.ok(!spawnSync('img2webp', ['-version']).error, 'img2webp was not found. Install the webp package.')
}

/** Encodes PNG files as one WebP file. @param {string[]} flags  for img2webp @param {string[]} frames @param {string} output */
export function encodeWebP(flags, frames, output) {
  execFileSync('img2webp', [...flags, ...frames, '-o', output], { stdio: 'pipe' })
}
