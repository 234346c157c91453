// Runs test files side by side, in as many lanes as the first argument says: node tests/run-parallel.js 3 FILE… The files of a lane share one process, and so
// one server and one browser: to start these for each file would take a third of the time.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { stat } from 'node:fs/promises'
import { basename, dirname, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

const [lanes, ...files] = process.argv.slice(2)

/** Has this process run the tests of some files, one after the other. @param {string[]} files */
async function walk(files) {
  for (const file of files) await import(pathToFileURL(resolve(file)).href)
}

/** Shares files out among lanes: the longest first, each to the lane that has least. @param {string[]} files @param {number} lanes */
async function share(files, lanes) {
  const sized = await Promise.all(files.map(async file => ({ file, size: (await stat(file)).size })))
  sized.sort((a, b) => b.size - a.size)
  const shares = Array.from({ length: lanes }, () => ({ files: /** @type {string[]} */ ([]), size: 0 }))
  for (const { file, size } of sized) {
    const least = shares.reduce((least, one) => (one.size < least.size ? one : least))
    least.files.push(file)
    least.size += size
  }
  return shares.map(share => share.files).filter(files => files.length > 0)
}

/** @param {string[]} files @returns {Promise<number>} the exit code */
async function lane(files) {
  const walker = spawn(process.execPath, ['--test-reporter=spec', fileURLToPath(import.meta.url), '0', ...files], {
    stdio: 'inherit',
  })
  const [code] = await once(walker, 'exit')
  if (code !== 0) console.error(`lanes: not everything holds in ${files.map(file => basename(file)).join(', ')}`)
  return code ?? 1
}

if (lanes === '0') await walk(files)
else {
  // Another browser takes the place of Chromium in its whole process.
  const others = files.filter(file => basename(dirname(file)) === 'browsers')
  const shares = await share(
    files.filter(file => !others.includes(file)),
    Math.max(1, Number(lanes) - others.length),
  )
  const codes = await Promise.all([...others.map(file => [file]), ...shares].map(lane))
  process.exitCode = Math.max(...codes)
}
