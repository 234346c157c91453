// Finds the Chrome or Chromium that the tests use. When run as a program, it prints the browser's path, or exits with
// status 1 if there is none.

import { existsSync, statSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { fileURLToPath } from 'node:url'

const PROGRAMS = ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable', 'chromium-headless-shell']
const MACOS_APPLICATIONS = ['Chromium', 'Google Chrome'].map(name => `/Applications/${name}.app/Contents/MacOS/${name}`)

/**
 * Returns the value of the environment variable CHROMIUM if it is set, and otherwise the path of an installed browser.
 * It throws an error if there is none.
 * @param {...string} preferred  the names of programs to look for first
 */
export function findChromium(...preferred) {
  const directories = (process.env.PATH ?? '').split(delimiter)
  const candidates = [...preferred, ...PROGRAMS].flatMap(name => directories.map(directory => join(directory, name)))
  const path = process.env.CHROMIUM || [...candidates, ...MACOS_APPLICATIONS].find(existsSync)
  if (!path)
    throw new Error('Chrome or Chromium was not found. Install one, or set CHROMIUM to the path of its program.')
  if (!existsSync(path)) throw new Error(`CHROMIUM is ${path}, which does not exist. Correct the variable or unset it.`)
  if (statSync(path).isDirectory()) throw new Error(`${path} is a directory. Set CHROMIUM to the browser's program.`)
  return path
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  try {
    console.log(findChromium('chromium-headless-shell'))
  } catch (error) {
    console.error(/** @type {Error} */ (error).message)
    process.exitCode = 1
  }
}
