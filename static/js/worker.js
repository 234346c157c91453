// The entry point of the Web Worker that runs cmd/wasm on a static site. The site's worker script is Go's
// wasm_exec.js followed by this module. It starts the Go program and relays messages between the program and
// net/worker-transport.js.

/** @import { StartMessage } from './net/worker-transport.js' */

/**
 * The globals that wasm_exec.js defines, and the interface to the Go program, which adds `receive`.
 * @typedef {object} WorkerGlobals
 * @property {new () => {importObject: WebAssembly.Imports, run: (instance: WebAssembly.Instance) => Promise<void>}} Go
 * @property {{writeSync: (fd: number, bytes: Uint8Array) => number}} fs
 * @property {Record<string, unknown> & {receive?: (message: unknown) => void}} raftplayWorker
 */

const globals = /** @type {WorkerGlobals} */ (/** @type {unknown} */ (globalThis))

/** The number of characters of the program's output to keep, which is enough for the start of a stack trace. */
const MAX_OUTPUT_LENGTH = 64 << 10

addEventListener('message', ({ data }) => {
  if (data.type === 'start') runProgram(data).then(reportCrash, reportCrash)
  else if (data.type === 'etcd') runEtcd(data).then(reportCrash, reportCrash)
  else globals.raftplayWorker.receive?.(data)
})

/** @param {unknown} reason */
const reportCrash = reason => postMessage({ type: 'crashed', message: String(reason) })

const readOutput = recordOutput()

/**
 * Runs cmd/wasm.
 * @param {StartMessage} start
 */
function runProgram({ bytes, scenarios, noLibrary, database }) {
  globals.raftplayWorker = {
    scenarios,
    noLibrary,
    database,
    post: (/** @type {unknown} */ message) => postMessage(message),
  }
  return runModule(bytes)
}

/**
 * Runs cmd/wasm/etcd beside cmd/wasm, and answers the request for it.
 * @param {{id: number, bytes: ArrayBuffer}} message
 */
const runEtcd = ({ id, bytes }) => runModule(bytes, () => globals.raftplayWorker.receive?.({ type: 'file', id }))

/**
 * Runs a Go program. The program is not meant to exit, so the result is the reason why it did.
 * @param {ArrayBuffer} bytes
 * @param {() => void} [onStarted]  Called when the program first waits.
 */
async function runModule(bytes, onStarted) {
  const go = new globals.Go()
  const { instance } = await WebAssembly.instantiate(await decompress(bytes), go.importObject)
  const exited = go.run(instance)
  onStarted?.()
  await exited
  return readOutput().match(/^(?:fatal error|panic): .*/m)?.[0] ?? 'the program exited'
}

/**
 * Decompresses gzip data. Other data is returned unchanged, because some hosts make the browser decompress .gz files.
 * @param {ArrayBuffer} bytes
 */
function decompress(bytes) {
  const [first, second] = new Uint8Array(bytes)
  if (first !== 0x1f || second !== 0x8b) return bytes
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'))).arrayBuffer()
}

/** Records the end of the program's output, where the Go runtime reports fatal errors, and returns its getter. */
function recordOutput() {
  const { fs } = globals
  const { writeSync } = fs
  const decoder = new TextDecoder()
  let output = ''
  fs.writeSync = (fd, bytes) => {
    output = (output + decoder.decode(bytes)).slice(-MAX_OUTPUT_LENGTH)
    return writeSync.call(fs, fd, bytes)
  }
  return () => output
}
