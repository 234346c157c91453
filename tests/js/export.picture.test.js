// Tests that exported images are standalone SVG with only shapes and text, and that no text overlaps or is clipped.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { Journal } from '../../static/js/model/journal/journal.js'
import { STATE_PARTS } from '../../static/js/model/journal/reported-state.js'
import { drawPicture, defaultWidth } from '../../static/js/export/picture.js'
import { MAX_MARKS, resolveEventRange } from '../../static/js/export/excerpt.js'
import { choosePngScale, parseSvgSize } from '../../static/js/export/png.js'
import { printWidth } from '../../static/js/export/pagination.js'
import { drawSlide } from '../../static/js/export/slide.js'
import { FONT, THEMES } from '../../static/js/export/themes.js'
import { drawRequestedImage } from '../../static/js/share/command-line-picture.js'
import { truncateText } from '../../static/js/diagram/text-fit.js'
import { estimateTextWidth } from '../../static/js/export/text-width.js'
import { playScenario, randomJournals } from './journals.js'
import { textBoxes, assertNoOverlaps, loadScenarioRun, runRaftplay, root, parseAndValidate } from './pictures.js'
import { assertCoverage } from './sample.js'

const randomRuns = await randomJournals('-runs', '28', '-actions', '90')
const hostile = loadScenarioRun('tests/diagrams/hostile.yaml')

test('images of random runs are valid and free of overlaps at every width and in both themes', () => {
  randomRuns.forEach((journal, i) => {
    const widths = [480, 700, defaultWidth(journal.nodes), 2400]
    const theme = i % 2 ? 'dark' : 'light'
    assertNoOverlaps(
      parseAndValidate(drawPicture(journal, { title: 'A run', theme, legend: true, width: widths[i % 4] })),
      `run ${i + 1}, ${widths[i % 4]} wide`,
    )
  })
})

test('a slide is 16:9, magnifies its text, and accounts for every event of a long diagram', () => {
  for (const [i, journal] of randomRuns.filter((_, k) => k % 4 === 2).entries())
    for (const only of /** @type {const} */ (['cluster', 'logs', 'diagram'])) {
      const { svg, omittedTo } = drawSlide(journal, { only })
      assert.deepEqual(parseSvgSize(svg), { width: 1280, height: 720 })
      assert.ok(Number(/scale\(([\d.]+)/.exec(svg)?.[1]) >= 4 / 3 - 0.01, `the ${only} of run ${i + 1} is too small`)
      if (only === 'diagram') assert.match(svg, new RegExp(`events ${omittedTo + 1} to ${journal.length}\\.`))
    }
})

test('an image that ends with the delivery of a request compares it with the log, without overlaps', () => {
  let count = 0
  for (const [i, journal] of randomRuns.entries()) {
    const deliveries = journal
      .events(0, 400)
      .filter(
        ({ kind, messageId = 0 }) =>
          kind === 'handle' &&
          /^(AppendEntries|InstallSnapshot|RequestVote|PreVote)$/.test(journal.message(messageId).message.type),
      )
    const to = deliveries.at(-1 - (i % 3))?.seq
    if (!to) continue
    const range = { from: Math.max(1, to - 3), to, cursor: to }
    const picture = drawPicture(journal, { ...range, width: [480, 700, 1100][i % 3] })
    for (const svg of [picture, drawSlide(journal, { ...range, only: 'logs' }).svg]) {
      const where = `run ${i + 1}, event ${to}`
      assert.ok(/from N-\d+<\/text>|from…<\/text>/.test(svg), where)
      assert.ok(/>(Accepts|Votes|Would vote|Installs|Rejects|Ignores|Waits|Receives)<\/text>/.test(svg), where)
      const hasLine = /<path d="M[\d.]+ 38V/.test(svg)
      if (hasLine)
        assert.ok(/fill-opacity="0" stroke="#f4c744"/.test(svg), `${where}: the compared cell has no outline`)
      assertNoOverlaps(parseAndValidate(svg), where)
    }
    count++
  }
  assertCoverage(count > 50)
})

test('an excerpt contains only the events in its range', () => {
  for (const journal of randomRuns.filter(run => run.length > 60)) {
    const svg = drawPicture(journal, { from: 20, to: 40, cursor: 50, nameMessages: true })
    const numbers = textBoxes(parseAndValidate(svg))
      .filter(b => b.x < 50) // The event numbers are in the left margin.
      .map(b => b.text)
      .filter(text => /^\d+$/.test(text) && Number(text) > 12)
    assert.ok(numbers.length && numbers.every(n => Number(n) <= 40), numbers.join())
    assert.match(svg, new RegExp(`events 20 to 40 of ${journal.length}`))
    assert.doesNotMatch(svg, />(now|event \d+)</, 'the excerpt does not include the now line')
    const elements = parseAndValidate(svg)
    const { width, height } = elements[0].attributes
    assert.ok(
      textBoxes(elements).every(b => b.y < Number(height)),
      'no text lies below the image',
    )
    const covers = elements.filter(
      e => e.name === 'rect' && e.attributes.width === width && e.attributes.fill === THEMES.light['--bg'],
    )
    const firstPath = elements.findIndex(e => e.name === 'path')
    assert.deepEqual(
      covers.map(e => elements.indexOf(e) > firstPath),
      [false, true, true],
      'the background comes first, and two covers hide the lines above and below the excerpt',
    )
    assert.equal(Number(covers[1].attributes.y), 0)
    assert.equal(Number(covers[2].attributes.y) + Number(covers[2].attributes.height), Number(height))
    assert.doesNotMatch(drawPicture(journal, { from: 20, to: 40, cursor: 50, legend: true }), /pending message/)
  }
})

test('an image lists its invariant violations even if it is too narrow for them', () => {
  const journal = randomRuns.find(run => run.length > 60) ?? assert.fail()
  const violations = [
    { invariant: 'Leader Completeness', event: 30 },
    { invariant: 'State Machine Safety', event: 30 },
    { invariant: 'Log Matching', event: 50 },
  ]
  const svg = drawPicture(journal, { from: 20, to: 40, violations, width: 480 })
  assertNoOverlaps(parseAndValidate(svg), 'an image with invariant violations')
  assert.deepEqual(svg.match(/[\w ]+ is violated at event \d+/g), [
    'Leader Completeness is violated at event 30',
    'State Machine Safety is violated at event 30',
  ])
})

test('an image that ends at the cursor shows the pending messages', () => {
  const journal = randomRuns.find(run => run.at(40).nodes.some(node => node.inbox.length)) ?? assert.fail()
  assert.match(drawPicture(journal, { cursor: 40 }), />\d+ messages? in flight/)
  const runWithPending =
    randomRuns.find(run => run.at(run.length).nodes.some(node => node.inbox.length)) ?? assert.fail()
  assert.match(drawPicture(runWithPending), />\d+ messages? in flight( · \d+ ms)?</)
  assert.doesNotMatch(drawPicture(journal, { cursor: 41, to: 40 }), / in flight/)
})

test('a single section can be exported', () => {
  const { journal, config } = hostile
  const { from = 0, to = 0 } = resolveEventRange(journal, { section: 1 })
  assert.equal(journal.event(from).kind, 'section')
  assert.equal(journal.event(to + 1).kind, 'section')
  assert.throws(
    () => drawPicture(journal, { section: 3 }),
    /there is no section 3: the run has 2 \(use 0 for the whole run\)/,
  )
  assertNoOverlaps(parseAndValidate(drawPicture(journal, { section: 1, config, legend: true })), 'section 1')
})

test('a picture before a question says that a dashed entry is only not known to be committed', async () => {
  const write = '{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}'
  for (const [steps, conceals, hasNote] of /** @type {const} */ ([
    [`${write}, drain, {crash: N-1}`, true, true],
    [write, true, true],
    [write, false, false],
  ])) {
    const { journal } = await playScenario(`title: A handout\nsteps: [${steps}]`)
    const elements = parseAndValidate(drawPicture(journal, { conceals, width: printWidth(journal.nodes) }))
    assertNoOverlaps(elements, steps)
    assert.equal(
      elements.some(({ text }) => text === 'Dashed: not known to be committed'),
      hasNote,
      steps,
    )
  }
})

test('the legend does not call an entry uncommitted if the nodes do not report their commit indexes', () => {
  const journal = new Journal(1)
  // prettier-ignore
  journal.append([
    { seq: 1, kind: 'start', node: 1, changes: [['up', 1], ['foreign', 1], ['unknown', STATE_PARTS.commit]] },
    { seq: 2, kind: 'timeout', node: 1, changes: [['term', 1]], entries: [{term: 1}] },
  ])
  const texts = parseAndValidate(drawPicture(journal, { legend: true })).map(({ text }) => text)
  assert.deepEqual(
    texts.filter(text => text.includes('committed')),
    ['Not known to be committed'],
  )
})

test('the legend lists only the symbols that appear in the image', () => {
  const { journal } = loadScenarioRun('stale-leader')
  let first = 1
  while (!journal.at(first).nodes.some(node => node.commitIndex > 0)) first++
  const texts = (/** @type {number} */ to) =>
    parseAndValidate(drawPicture(journal, { to, cursor: to, legend: true })).map(e => e.text)
  const before = texts(first - 1)
  assert.ok(before.includes('Not committed') && !before.includes('Committed'))
  const end = texts(journal.length)
  assert.ok(end.includes('Committed') && !end.includes('Not committed'))
  const cell = parseAndValidate(drawPicture(journal)).findLast(
    e => e.text === 't1' && e.attributes['font-weight'] === '700',
  )
  assert.equal(cell?.attributes.fill, THEMES.light['--on-term'], 'a committed entry is drawn on its term’s color')
})

test('the cluster shows every node in the ring and in the logs, and a partition stays inside its box', () => {
  const { journal, config } = loadScenarioRun('stale-leader', 2)
  const elements = parseAndValidate(drawPicture(journal, { config, section: 1 }))
  const logs = elements.find(e => e.text === 'Logs') ?? assert.fail()
  const cluster = elements.filter(e => e.ancestors.includes(logs.ancestors[logs.ancestors.length - 2]))
  const nameCounts = [1, 2, 3, 4, 5].map(id => cluster.filter(e => e.text === `N-${id}`).length)
  assert.deepEqual(nameCounts, [2, 2, 2, 2, 3], 'N-5 should also appear in the comparison with its last request')
  assert.ok(cluster.some(e => e.text === 'set x 1'))
  for (const text of ['Stores entry 2 from term 1', 'needs 1 more'])
    assert.ok(
      cluster.some(e => e.text === text),
      text,
    )
  const tint = cluster.find(e => e.attributes.fill === THEMES.light['--partition']) ?? assert.fail()
  const coordinates = tint.attributes.d.match(/-?[\d.]+/g)?.map(Number) ?? []
  assert.ok(coordinates.length >= 6 && coordinates.every(value => value >= 0 && value < logs.at.x), tint.attributes.d)
})

test('user input is escaped', () => {
  const { journal, config } = hostile
  const title = '</title><script>alert(1)</script> & "x" \u0007 \ud800 ]]>'
  const elements = parseAndValidate(drawPicture(journal, { config, title, width: 2400 }))
  const texts = elements.filter(e => e.name === 'text' || e.name === 'title').map(e => e.text)
  assert.equal(texts[0], '</title><script>alert(1)</script> & "x" \ufffd \ufffd ]]>')
  assert.ok(
    texts.some(text => text.includes("<script>alert('1')</script>")),
    'the section title appears as text',
  )
  assert.ok(
    texts.some(text => text.includes('<b>;end</b>')),
    'the command appears as text',
  )
})

test('an oversized image or an invalid option is rejected with a helpful error', () => {
  const journal = new Journal(2)
  for (let n = 1; n <= MAX_MARKS + 1; n++) journal.append([{ seq: n, kind: 'section', text: 'one' }])
  assert.throws(() => drawPicture(journal), {
    name: 'RangeError',
    message: 'the image would show 2001 events, but the limit is 2000; export only a part of the run',
  })
  parseAndValidate(drawPicture(journal, { from: 2 }))
  assert.throws(() => drawPicture(journal, { from: 5, width: 100 }), /width must be 480 to 2400 pixels, not 100/)
  assert.throws(() => drawPicture(journal, { from: 5, theme: /** @type {any} */ ('blue') }), /unknown theme "blue"/)
  assert.equal(parseSvgSize(drawPicture(new Journal(3))).width, defaultWidth(3), 'an empty run can be exported')
})

test('the Go command line produces byte-identical images', () => {
  for (const name of ['first-election', 'stale-leader', 'split-vote']) {
    const { config, journal } = loadScenarioRun(name)
    const defaultTitle = /^# (.*)/.exec(runRaftplay('export', '--format', 'markdown', name))?.[1]
    const branches = [/** @type {any} */ ({ id: 1, config })]
    assert.equal(
      runRaftplay('export', '--format', 'svg', '--theme', 'dark', name),
      drawRequestedImage(journal, { branches, defaultTitle, style: { theme: 'dark' } }).svg,
      name,
    )
  }
})

test('a long title, note and answer are wrapped without losing any text', () => {
  const [title, note] = ['A long title '.repeat(7).trim(), '长'.repeat(300)]
  const answer = { title: 'Why?', sentences: ['Because of this. '.repeat(20).trim()] }
  const elements = parseAndValidate(drawPicture(randomRuns[0], { title, note, answer, to: 10, width: 480 }))
  assertNoOverlaps(elements, 'a long heading')
  const drawn = textBoxes(elements)
    .map(({ text }) => text.replaceAll(' ', ''))
    .join('')
  assert.ok(drawn.includes([title, note, answer.title, ...answer.sentences].join('').replaceAll(' ', '')))
})

test('every item of the logs’ key has a symbol', async () => {
  const { journal } = await playScenario(
    'title: A run\nsteps: [{timeout: N-1}, drain, {request: {node: N-1, command: set x 1}}]',
  )
  const elements = parseAndValidate(drawPicture(journal, { legend: true }))
  const symbol = elements[elements.findIndex(({ text }) => text === 'Not committed') - 1]
  assert.deepEqual([symbol.name, symbol.attributes['stroke-dasharray']], ['rect', '3 2'])
})

test('the theme colors and font match the style sheets', () => {
  /** @param {string} file */
  const css = file => readFileSync(`${root}static/css/${file}`, 'utf8')
  /** @param {string} text */
  const colors = text =>
    Object.fromEntries([...text.matchAll(/^ +(--[\w-]+): (#[0-9a-f]{6});/gm)].map(found => [found[1], found[2]]))
  assert.deepEqual(THEMES, { light: colors(css('tokens.css')), dark: colors(css('dark.css')) })
  assert.ok(css('tokens.css').includes(`--font: ${FONT};`))
})

test('text is truncated only when it does not fit', () => {
  assert.equal(truncateText('a short title', 300, 16, estimateTextWidth, 600), 'a short title')
  const truncated = truncateText('a title that is too long to fit', 120, 16, estimateTextWidth, 600)
  assert.match(truncated, /^a title.*…$/)
  assert.ok(estimateTextWidth(truncated, 16, 600) <= 120)
  assert.ok(estimateTextWidth('bold', 16, 600) > estimateTextWidth('bold', 16))
})

test('a PNG is scaled by 2, by 1 if it is large, and not at all beyond the browser’s limits', () => {
  assert.equal(choosePngScale({ width: 1000, height: 5000 }), 2)
  assert.equal(choosePngScale({ width: 2000, height: 9000 }), 1)
  assert.equal(choosePngScale({ width: 4000, height: 5000 }), 1)
  assert.equal(choosePngScale({ width: 1000, height: 16385 }), 0)
})
