// Tests that a printed diagram is split at page boundaries without losing any events.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { drawPages, printWidth } from '../../static/js/export/pagination.js'
import { parseSvgSize } from '../../static/js/export/png.js'
import { randomJournals } from './journals.js'
import { assertCoverage } from './sample.js'

const PAGE_HEIGHT = 950
/** The factor by which the last image may exceed its page before it is shrunk to fit. */
const MAX_SHRINK = 1.15

const randomRuns = (await randomJournals('-runs', '12', '-actions', '90'))
  .filter(({ length }) => length > 120)
  .slice(0, 8)

/** Extracts the event range from an image's description. @param {string} svg */
const parseEventRange = svg => (/events (\d+) to (\d+)\./.exec(svg) ?? []).slice(1).map(Number)

test('each image fits on its page, and together they cover every event', () => {
  let pageBreaks = 0
  for (const journal of randomRuns) {
    const width = printWidth(journal.nodes)
    const pages = drawPages(journal, { from: 1, to: journal.length, width }, PAGE_HEIGHT, PAGE_HEIGHT / 2, 99)
    let next = 1
    pages.forEach(({ svg, availableHeight }, i) => {
      const last = i === pages.length - 1
      const { height } = parseSvgSize(svg)
      assert.ok(
        height <= availableHeight * (last ? MAX_SHRINK : 1),
        `the image is ${height} pixels tall, but only ${availableHeight} are available`,
      )
      const [from, to] = parseEventRange(svg)
      assert.equal(from, next)
      next = to + 1
    })
    assert.equal(next, journal.length + 1)
    pageBreaks += pages.length - 1
  }
  assertCoverage(pageBreaks > 10, 'the runs should span several pages')
})

test('a nearly full first page is skipped, and the page limit is respected', () => {
  const [journal] = randomRuns
  const options = { from: 1, to: journal.length, width: printWidth(journal.nodes) }
  const [first] = drawPages(journal, options, PAGE_HEIGHT, 300, 1)
  assert.equal(first.availableHeight, PAGE_HEIGHT)
  assert.equal(drawPages(journal, options, PAGE_HEIGHT, PAGE_HEIGHT, 1).length, 1)
})
