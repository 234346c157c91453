// Measures the first visit to the static site's playground on a slow network.

import { gzipSync } from 'node:zlib'
import { serveDirectory } from '../e2e/site.js'

/** @import { Component } from '../../static/js/components/component.js' */

/** 1.6 Mbit/s with a round-trip time of 150 ms, which Lighthouse calls "slow 4G". Throughput is in bytes per second. */
const SLOW_NETWORK = { offline: false, latency: 150, downloadThroughput: 1_600_000 / 8, uploadThroughput: 750_000 / 8 }

const TIMEOUT_MS = 120_000

/** Compresses the files that most hosts compress. @param {string} name @param {import('../e2e/site.js').FileResponse} response */
function compressText(name, response) {
  if (!/\.(html|css|js|json|svg)$/.test(name)) return
  response.body = gzipSync(response.body)
  response.headers['Content-Encoding'] = 'gzip'
}

/**
 * Opens the playground with an empty cache. The times are in milliseconds since the navigation started.
 * @param {import('playwright-core').Browser} browser
 * @param {string} directory  The files of the site.
 * @param {boolean} isCompressed  Whether the host compresses text files.
 * @returns {Promise<{movingMs: number, bytesUntilMoving: number, readyMs: number}>}
 */
export async function measureSlowVisit(browser, directory, isCompressed) {
  const host = await serveDirectory(directory, isCompressed ? compressText : undefined)
  const page = await browser.newPage({ viewport: { width: 1366, height: 657 }, bypassCSP: true })
  /** @param {'moving'|'ready'} stage */
  const waitUntil = async stage => {
    const readTime = (/** @type {string} */ stage) => {
      const view = /** @type {Component|null} */ (document.querySelector('rp-playground'))?.state
      const isReached = stage === 'moving' ? view?.clock : view?.connection === 'open'
      return isReached && performance.now()
    }
    return Number(await (await page.waitForFunction(readTime, stage, { timeout: TIMEOUT_MS })).jsonValue())
  }
  try {
    const devTools = await page.context().newCDPSession(page)
    let bytes = 0
    /** The bytes that each request has received so far. @type {Map<string, number>} */
    const received = new Map()
    /** @param {string} id @param {number} total */
    const count = (id, total) => {
      bytes += total - (received.get(id) ?? 0)
      received.set(id, total)
    }
    devTools.on('Network.dataReceived', ({ requestId, encodedDataLength }) =>
      count(requestId, (received.get(requestId) ?? 0) + encodedDataLength),
    )
    devTools.on('Network.loadingFinished', ({ requestId, encodedDataLength }) => count(requestId, encodedDataLength))
    await devTools.send('Network.enable')
    await devTools.send('Network.emulateNetworkConditions', SLOW_NETWORK)
    await page.goto(`${host.url}/#/playground`, { waitUntil: 'commit' })
    const movingMs = await waitUntil('moving')
    const bytesUntilMoving = bytes
    return { movingMs, bytesUntilMoving, readyMs: await waitUntil('ready') }
  } finally {
    await page.close()
    await host.stop()
  }
}
