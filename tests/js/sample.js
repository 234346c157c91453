// Lets random and exhaustive tests run a small, fixed sample. They run at their full size if RAFTPLAY_ALL_TESTS is set,
// as it is by ./check -all. Package testenv does the same for the Go tests.

import assert from 'node:assert/strict'

export const IS_SAMPLE = !process.env.RAFTPLAY_ALL_TESTS

/** The distance between the cases that run. It is prime, because settings often cycle with the seed. */
export const STRIDE = IS_SAMPLE ? 11 : 1

/** Returns the cases to run, which always include the first. @template T @param {T[]} cases */
export const sample = cases => cases.filter((_, i) => i % STRIDE === 0)

/**
 * Asserts that a test has reached enough cases, unless it ran only a sample.
 * @param {unknown} isEnough @param {string} [message]
 */
export function assertCoverage(isEnough, message) {
  if (!IS_SAMPLE) assert.ok(isEnough, message)
}
