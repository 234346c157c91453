// Starts Raftplay servers for tests and defines the launch options for Chromium.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { setTimeout } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { findChromium } from '../find-chromium.js'

/** The path of the raftplay binary, which must already be built. `npm run e2e` builds it. */
export const BINARY = process.env.RAFTPLAY ?? fileURLToPath(new URL('../../raftplay', import.meta.url))

/** Whether the tests run against the static site instead of a server. E2E_TARGET=site selects the site. */
export const ON_SITE = process.env.E2E_TARGET === 'site'

/** The relative URL of the embed page. A file server cannot omit the extension. */
export const EMBED_PAGE = ON_SITE ? 'embed.html' : 'embed'

/**
 * Launch options for Chromium. They select Debian's headless shell if it is installed, because it is twice as fast as
 * full Chromium. Background network traffic is disabled.
 */
export const BROWSER = {
  // This is a getter, because a unit test that starts a server must not need a browser.
  get executablePath() {
    return findChromium('chromium-headless-shell')
  },
  args: [
    '--disable-gpu',
    '--disable-quic',
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    '--renderer-process-limit=1', // pages in the same context share a process and its compiled code
  ],
}

/**
 * Launch options for full Chromium. Unlike the headless shell, it allows clipboard writes after a click without a
 * permission grant.
 */
export const FULL_BROWSER = {
  get executablePath() {
    return findChromium()
  },
  args: BROWSER.args,
}

/**
 * @typedef {{url: string, printedURL: string, stop: () => Promise<void>, kill: () => Promise<void>}} TestServer
 *   A running server. `printedURL` includes its token, if it has one. `stop` shuts it down gracefully, and `kill` sends
 *   SIGKILL.
 */

/**
 * Starts a server with the given flags, on a free port unless they include --addr. It rejects if the server exits
 * before listening.
 * @param {...string} flags
 * @returns {Promise<TestServer>}
 */
export const startServer = (...flags) => startServerWithSecret('', ...flags)

/**
 * Starts a server like startServer, with the given operator's secret.
 * @param {string} secret
 * @param {...string} flags
 * @returns {Promise<TestServer>}
 */
export async function startServerWithSecret(secret, ...flags) {
  const server = spawn(BINARY, ['serve', '--addr', '127.0.0.1:0', ...flags], {
    stdio: ['ignore', 'pipe', 'pipe'],
    env: { ...process.env, RAFTPLAY_OPERATOR_SECRET: secret },
  })
  const closed = once(server, 'close')
  /** @type {string[]} */
  const output = []
  const url = await new Promise((/** @type {(url: string) => void} */ resolve, reject) => {
    for (const stream of [server.stdout, server.stderr]) {
      createInterface({ input: stream }).on('line', line => {
        output.push(line)
        const address = /http:\/\/127\.0\.0\.1:\d+/.exec(line)
        if (address) resolve(address[0])
      })
    }
    server.on('error', reject)
    void closed.then(() => reject(new Error(`the server exited before it was ready: ${output.join('\n')}`)))
  })
  /** @param {NodeJS.Signals} signal */
  const terminate = async signal => {
    server.kill(signal)
    await closed
  }
  const printedURL = /http:\S+/.exec(output.find(line => line.includes(url)) ?? '')?.[0] ?? url
  return { url, printedURL, stop: () => terminate('SIGTERM'), kill: () => terminate('SIGKILL') }
}

/** The time between two requests for a file that the server has not compressed with Brotli yet, in milliseconds. */
const BROTLI_POLL_INTERVAL_MS = 250

/**
 * Waits until a server that was started with --host sends both pages and all their scripts and style sheets with
 * Brotli. Until then, the size of a page depends on how long the server has been running.
 * @param {TestServer} server
 */
export async function waitForBrotli({ url }) {
  const request = (/** @type {string} */ path, /** @type {string} */ method) =>
    fetch(`${url}/${path}`, { method, headers: { 'Accept-Encoding': 'gzip, br' } })

  // The loop also visits the paths that it adds. A file that is too small to compress has no encoding.
  const paths = new Set(['index.html', 'embed.html'])
  for (const path of paths) {
    while ((await request(path, 'HEAD')).headers.get('Content-Encoding') === 'gzip') {
      await setTimeout(BROTLI_POLL_INTERVAL_MS)
    }
    const text = await (await request(path, 'GET')).text()
    for (const [name] of text.matchAll(/[\w-]+-[A-Z0-9]{8}\.(?:js|css|svg)\b/g)) paths.add(`v/${name}`)
  }
}
