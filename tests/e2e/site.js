// Builds the static site for tests and serves it under a sub-path, with a plain file server that has no rewrites and
// sends no headers other than the type and length of a file. The raftplay binary must already be built.
//
// Most tests need only the default site:
//
//   const site = await startSite()
//   after(() => site.stop())
//   chromiumTest('...', async openPage => {
//     const app = await openPage({}, `${site.url}/#/playground`)
//   })
//
// The default site is built once and shared by all test processes. It is cached under a hash of the binary and the
// worker's compiled packages, so it is never stale. A test that needs other flags or changes the files calls buildSite
// or copies the result of sharedSite, and then calls serveDirectory.

import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { lstat, mkdir, readdir, readFile, readlink, rename, rm, symlink } from 'node:fs/promises'
import { createServer } from 'node:http'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { BINARY } from './server.js'

const ROOT = fileURLToPath(new URL('../..', import.meta.url))
const CACHE = path.join(ROOT, 'node_modules/.cache/raftplay/sites')
const CACHE_LIFETIME_MS = 24 * 60 * 60 * 1000
const SUB_PATH = '/courses/raft'

/** @type {Record<string, string>} */
const CONTENT_TYPES = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
}

const run = promisify(execFile)

/**
 * A running file server. `url` is the site's address without the final slash, and `requests` lists the requested
 * paths in order.
 * @typedef {{url: string, requests: string[], stop: () => Promise<void>}} TestSite
 */

/** @typedef {{headers: Record<string, string>, body: Buffer}} FileResponse */

/** Serves the default site. @returns {Promise<TestSite>} */
export async function startSite() {
  return serveDirectory(await sharedSite())
}

/**
 * Runs `raftplay site`, without caching its result.
 * @param {string} output  the absolute path of the directory, or of the file if `args` include --single-file
 * @param {...string} args  further flags, followed by scenario files
 */
export async function buildSite(output, ...args) {
  await run(BINARY, ['site', '-o', output, ...args], { cwd: ROOT })
}

/** @type {Promise<string>|undefined} */
let sharedDirectory

/** Returns the directory of the default site, which the caller must not change. @returns {Promise<string>} */
export function sharedSite() {
  return (sharedDirectory ??= buildSharedSite())
}

async function buildSharedSite() {
  const directory = path.join(CACHE, await hashInputs())
  const lock = `${directory}.lock`
  await mkdir(CACHE, { recursive: true })
  while (!existsSync(directory)) {
    if (!(await tryLock(lock))) {
      await sleep(100)
      continue
    }
    try {
      if (existsSync(directory)) break
      await removeOldSites()
      const partial = `${directory}.${process.pid}`
      await buildSite(partial)
      await rename(partial, directory)
    } finally {
      await rm(lock, { force: true })
    }
  }
  return directory
}

/** Hashes the inputs of the site: the binary, which embeds the front end, and the packages of the WebAssembly module. */
async function hashInputs() {
  const { stdout } = await run(
    'go',
    ['list', '-trimpath', '-export', '-deps', '-f', '{{.BuildID}}', './cmd/wasm/...'],
    {
      cwd: ROOT,
      env: { ...process.env, GOOS: 'js', GOARCH: 'wasm' },
    },
  )
  return createHash('sha256')
    .update(stdout)
    .update(await readFile(BINARY))
    .digest('hex')
}

/**
 * Tries to take a lock, which is a symbolic link to the ID of the process that holds it. If that process has exited,
 * the lock is removed, so that the next attempt succeeds.
 * @param {string} lock
 */
async function tryLock(lock) {
  try {
    await symlink(String(process.pid), lock)
    return true
  } catch (error) {
    if (errorCode(error) !== 'EEXIST') throw error
  }
  try {
    process.kill(Number(await readlink(lock)), 0)
  } catch (error) {
    if (errorCode(error) === 'ESRCH') await rm(lock, { force: true })
  }
  return false
}

/** @param {unknown} error */
const errorCode = error => /** @type {NodeJS.ErrnoException} */ (error).code

async function removeOldSites() {
  for (const name of await readdir(CACHE)) {
    const entry = path.join(CACHE, name)
    const stats = await lstat(entry).catch(() => null) // Another process may have removed the entry.
    if (stats && Date.now() - stats.mtimeMs > CACHE_LIFETIME_MS) await rm(entry, { recursive: true, force: true })
  }
}

/**
 * Serves a directory under a sub-path on a free port. Files are read for each request, so a test can replace them.
 * Any other path gets status 404, and any method other than GET or HEAD gets status 405.
 * @param {string} directory
 * @param {(name: string, response: FileResponse) => unknown} [alter]  changes or delays the response for a file, to imitate other hosts
 * @returns {Promise<TestSite>}
 */
export async function serveDirectory(directory, alter) {
  /** @type {string[]} */
  const requests = []
  const server = createServer(async (request, response) => {
    const { pathname } = new URL(request.url ?? '', 'http://localhost')
    requests.push(pathname)
    if (request.method !== 'GET' && request.method !== 'HEAD') return void response.writeHead(405).end()
    const file = path.join(directory, pathname.slice(SUB_PATH.length), pathname.endsWith('/') ? 'index.html' : '')
    const body = pathname.startsWith(`${SUB_PATH}/`) && (await readFile(file).catch(() => null))
    if (!body) return void response.writeHead(404).end()
    const type = CONTENT_TYPES[path.extname(file)] ?? 'application/octet-stream'
    /** @type {FileResponse} */
    const reply = { headers: { 'Content-Type': type }, body }
    await alter?.(path.relative(directory, file), reply)
    response.writeHead(200, { ...reply.headers, 'Content-Length': reply.body.length }).end(reply.body)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = /** @type {import('node:net').AddressInfo} */ (server.address())
  const stop = async () => {
    const closed = new Promise(resolve => server.close(resolve))
    server.closeAllConnections()
    await closed
  }
  return { url: `http://127.0.0.1:${port}${SUB_PATH}`, requests, stop }
}
