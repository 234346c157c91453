// Runs a Go WebAssembly program in a Web Worker in Chromium, prints its output, and exits with its status. It lets Go
// tests use browser APIs:
//
//   GOOS=js GOARCH=wasm go test -exec "node $PWD/tests/wasm/run-in-chromium.js" ./server/storage/indexeddb

import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { chromium } from 'playwright-core'
import { BROWSER } from '../e2e/server.js'

const [program, ...args] = process.argv.slice(2)
const goRoot = execFileSync('go', ['env', 'GOROOT'], { encoding: 'utf8' }).trim()

// The browser has no file system, so omit the flag with which go test asks for a log file.
const argv = ['test', ...args.filter(arg => !arg.startsWith('-test.testlogfile'))]

const worker = `${readFileSync(`${goRoot}/lib/wasm/wasm_exec.js`, 'utf8')}
  console.log = console.warn = (...text) => postMessage({ line: text.join(' ') })
  const go = new Go()
  go.argv = ${JSON.stringify(argv)}
  go.exit = status => postMessage({ status })
  WebAssembly.instantiateStreaming(fetch('program.wasm'), go.importObject)
    .then(({ instance }) => go.run(instance))
    .catch(reportError)`

/** @type {Record<string, [string, string|Buffer]>} the content type and body of each path */
const files = {
  '/': ['text/html', '<!doctype html>'],
  '/worker.js': ['text/javascript', worker],
  '/program.wasm': ['application/wasm', readFileSync(program)],
}
const server = createServer((request, response) => {
  const [type, body] = files[request.url ?? ''] ?? files['/']
  response.writeHead(200, { 'Content-Type': type }).end(body)
}).listen(0, '127.0.0.1')
await once(server, 'listening')

const browser = await chromium.launch(BROWSER)
try {
  const page = await browser.newPage()
  page.on('console', message => console.log(message.text()))
  await page.goto(`http://127.0.0.1:${/** @type {import('node:net').AddressInfo} */ (server.address()).port}/`)
  process.exitCode = await page.evaluate(
    () =>
      new Promise((/** @type {(status: number) => void} */ resolve, reject) => {
        const worker = new Worker('worker.js')
        worker.onmessage = ({ data }) => ('status' in data ? resolve(data.status) : console.log(data.line))
        worker.onerror = event => reject(new Error(event.message))
      }),
  )
} finally {
  await browser.close()
  server.close()
}
