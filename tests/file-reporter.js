// A reporter for node:test that prints a line for each test file, as go test does for each package.

import { relative } from 'node:path'
import { inspect } from 'node:util'

/** @typedef {{file: string, passed: number, failed: number, skipped: number, ms: number}} FileResult */

/** @param {FileResult} result */
function formatResult({ file, passed, failed, skipped, ms }) {
  const counts = Object.entries({ passed, failed, skipped })
    .filter(([, count]) => count > 0)
    .map(([outcome, count]) => `${count} ${outcome}`)
  return `${failed > 0 ? '✖' : '✓'}  ${file} (${counts.join(', ')}, ${(ms / 1000).toFixed(1)}s)\n`
}

/**
 * Yields each failure at once, and the result of each file when its tests have ended.
 * @param {AsyncIterable<import('node:test/reporters').TestEvent>} events
 */
export default async function* reportFiles(events) {
  /** @type {FileResult|undefined} */
  let result
  for await (const { type, data } of events) {
    // An error that occurs after its test has ended is a diagnostic, like the totals and the figures that tests report.
    if (type === 'test:diagnostic' && /^(Error|Warning):/.test(data.message)) yield `${data.message}\n`
    if (type !== 'test:pass' && type !== 'test:fail') continue

    const file = relative('.', data.file ?? '')
    if (result?.file !== file) {
      if (result) yield formatResult(result)
      result = { file, passed: 0, failed: 0, skipped: 0, ms: 0 }
    }
    if (data.nesting === 0) result.ms += data.details.duration_ms
    if (type === 'test:fail') {
      result.failed++
      const { error } = data.details
      yield `\nFAIL ${file}:${data.line}: ${data.name}\n${inspect(error.cause ?? error)}\n\n`
    } else if (data.skip) result.skipped++
    else result.passed++
  }
  if (result) yield formatResult(result)
}
