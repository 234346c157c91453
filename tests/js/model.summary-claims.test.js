// Checks every sentence in the summaries of random runs and of the library, and what they omit. RANDOM_SEED selects a
// single run and prints its summaries. With RANDOM_RUNS, it is the first of that many.

import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { test } from 'node:test'
import { layoutDiagram } from '../../static/js/diagram/layout.js'
import { selectExcerpt } from '../../static/js/export/excerpt.js'
import { drawSummary } from '../../static/js/export/summary-picture.js'
import { startsStep } from '../../static/js/model/messages/broadcasts.js'
import { buildSummary } from '../../static/js/model/summary/summary.js'
import { listEmptyBands, listUnmarkedFaults } from '../claims/summary/figure.js'
import { listOmissions } from '../claims/summary/omissions.js'
import { DELAY_RUNS, RARE_RUNS, REGRESSION_SEEDS } from '../claims/summary/rare-runs.js'
import { listUntrueSentences, unusedPatterns } from '../claims/summary/reader.js'
import { SummarizedRun } from '../claims/summary/summarized-run.js'
import { Replayer } from './replays.js'
import { IS_SAMPLE, assertCoverage, sample } from './sample.js'

/** @import { PlayedRun } from './replays.js' */
/** @typedef {{cursor: number, selectedMessage: number, expectsDeviations: boolean}} View */

const { RANDOM_SEED, RANDOM_RUNS } = process.env
const RUN_COUNT = Number(RANDOM_RUNS ?? (RANDOM_SEED ? 1 : 1000))
const SAMPLE_SIZE = 40
const WIDTH = 1200
const PHONE_WIDTH = 393

/** @param {string} scenario */
const toSource = scenario => ({ name: scenario.split('\n')[0], request: { scenario } })

function listSources() {
  const seeds = Array.from({ length: RUN_COUNT }, (_, i) => Number(RANDOM_SEED ?? 0) + i)
  if (!RANDOM_SEED) seeds.push(...REGRESSION_SEEDS)
  const random = seeds.map(seed => ({
    name: `RANDOM_SEED=${seed} node tests/js/model.summary-claims.test.js`,
    request: { seed, isShort: true },
  }))
  if (RANDOM_SEED) return random
  const delays = DELAY_RUNS.map(toSource)
  if (IS_SAMPLE) return [...sample(random).slice(0, SAMPLE_SIZE), ...delays]
  const folder = new URL('../../scenarios/', import.meta.url)
  const library = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(name => name.endsWith('.yaml') && !name.includes('testdata'))
    .sort()
    .map(name => ({ name, request: { scenario: readFileSync(new URL(name, folder), 'utf8') } }))
  return [...random, ...library, ...RARE_RUNS.map(toSource), ...delays]
}

/** Returns the whole run, and a random part of it with a selected message. @param {PlayedRun} run @returns {View[]} */
function chooseViews({ journal }) {
  let state = 7919 * journal.length
  /** @template T @param {T[]} items */
  const pick = items => {
    state = (state * 48271) % 0x7fffffff
    return items[state % items.length]
  }
  const stops = journal
    .events(journal.length >> 1)
    .filter(({ seq }) => seq === journal.length || startsStep(journal, seq + 1))
  const cursor = pick(stops).seq
  // Most messages are heartbeats, so pick the type first.
  const messages = journal.events(0, cursor).flatMap(event => event.newMessages ?? [])
  const type = pick([...new Set(messages.map(({ type }) => type))])
  const selectedMessage = pick(messages.filter(({ type: y }) => y === type))?.id ?? 0
  return [
    { cursor: journal.length, selectedMessage: 0, expectsDeviations: false },
    { cursor, selectedMessage, expectsDeviations: pick([true, false]) },
  ]
}

/** Compares the figure's steps, from top to bottom, with the list. @param {import('../claims/summary/reader.js').Reading} reading */
function listMisnumbered({ scene, summary }) {
  const captions = scene.keyBands.toSorted((a, b) => a.top - b.top).flatMap(band => band.captions)
  const drawn = captions.map(({ number, lines }) => `${number}. ${lines.join(' ')}`).join(' ')
  const listed = summary.steps.map(({ text }, i) => `${i + 1}. ${text}`).join(' ')
  return drawn === listed ? [] : [`the figure has “${drawn}”, but the list has “${listed}”`]
}

/** Returns the problems of a view's summary, or null if it has no summary. @param {PlayedRun} played @param {View} view */
function examine(played, { cursor, ...options }) {
  const { journal, violations } = played
  const prefix = cursor < journal.length ? journal.prefix(cursor) : journal
  const summary = buildSummary(prefix, { violations, rules: played.config?.rules, ...options })
  if (!summary) return null
  if (RUN_COUNT === 1) console.log(summary.prologue, summary.steps, summary.outcome, summary.footnote)
  const picture = { cursor, width: WIDTH, config: { clients: { count: 3 } } }
  assert.doesNotMatch(drawSummary(journal, summary, picture), /NaN|undefined|Infinity/)
  const [scene, phoneScene] = [WIDTH, PHONE_WIDTH].map(width =>
    layoutDiagram(selectExcerpt(journal, { ...picture, summary, from: summary.opening }, width)),
  )
  const run = new SummarizedRun({ ...played, journal: prefix })
  const reading = { run, summary, scene, selected: options.selectedMessage, told: new Set() }
  return {
    untrue: listUntrueSentences(reading),
    omitted: listOmissions(reading),
    misnumbered: listMisnumbered(reading),
    empty: [scene, phoneScene].flatMap(listEmptyBands),
    unmarked: [reading, { ...reading, scene: phoneScene }].flatMap(listUnmarkedFaults),
  }
}

async function examineAll() {
  const replayer = new Replayer()
  const results = []
  try {
    for (const { name, request } of listSources()) {
      const run = await replayer.play(request)
      for (const [i, view] of chooseViews(run).entries()) {
        const label = `${name} # ${JSON.stringify(view)}`
        try {
          results.push({ label, isWholeRandomRun: i === 0 && 'seed' in request, problems: examine(run, view) })
        } catch (cause) {
          throw new Error(`cannot check ${label}`, { cause })
        }
      }
    }
  } finally {
    replayer.close()
  }
  return results
}

const results = await examineAll()

/** @param {'untrue'|'omitted'|'misnumbered'|'empty'|'unmarked'} kind */
function assertNone(kind) {
  const found = results.flatMap(({ label, problems }) => problems?.[kind].map(text => `${text}\n  ${label}`) ?? [])
  assert.ok(found.length === 0, found.join('\n'))
}

test('at least 90% of short runs have a summary', t => {
  const runs = results.filter(({ isWholeRandomRun }) => isWholeRandomRun)
  const { length } = runs.filter(({ problems }) => problems)
  t.diagnostic(`${length} of ${runs.length} random runs have a summary`)
  assert.ok(length >= 0.9 * runs.length)
})

test('every sentence of a summary is true', () => assertNone('untrue'))

test('a summary hides no fault, change of leader, deletion, lost command, majority or selected message', () =>
  assertNone('omitted'))

test('the figure numbers the steps as the list does', () => assertNone('misnumbered'))

test('every step has something drawn in its band', () => assertNone('empty'))

test('every delay, duplication and reordering is marked on the line of its message', () => assertNone('unmarked'))

// Other seeds can miss a rare sentence by chance, which says nothing about the code.
test('every form of sentence occurs', { skip: Boolean(RANDOM_SEED) }, () => {
  assertCoverage(unusedPatterns.size === 0, `no summary has these forms:\n${[...unusedPatterns].join('\n')}`)
})
