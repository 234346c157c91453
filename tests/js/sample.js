// Lets random and exhaustive tests run a small, fixed sample. They run at their full size if RAFTPLAY_ALL_TESTS is set,
// as it is by ./check -all. Package testenv does the same for the Go tests.

export const IS_SAMPLE = !process.env.RAFTPLAY_ALL_TESTS

/** The options of a slow test that has no useful sample. */
export const SKIP_IF_SAMPLE = { skip: IS_SAMPLE && 'set RAFTPLAY_ALL_TESTS=1 to run this slow test' }

/** Returns the size at which a test runs. @template T @param {T} sample @param {T} full */
export const testSize = (sample, full) => (IS_SAMPLE ? sample : full)

/**
 * Returns `count` evenly spaced cases in a sample, and otherwise all of them.
 * @template T @param {number} count @param {T[]} cases
 */
export function sampleCases(count, cases) {
  if (!IS_SAMPLE || cases.length <= count) return cases
  return Array.from({ length: count }, (_, i) => cases[Math.floor((i * cases.length) / count)])
}
