// Replaces the global fetch function for one test.

import { afterEach } from 'node:test'

/** The function to restore, while a stub is installed. @type {typeof fetch|undefined} */
let original

/** Replaces fetch until the current test ends. @param {typeof fetch} stub */
export function stubFetch(stub) {
  original ??= globalThis.fetch
  globalThis.fetch = stub
}

// Test files share a process, so this hook also runs for tests that replace fetch in another way.
afterEach(() => {
  if (original) globalThis.fetch = original
  original = undefined
})
