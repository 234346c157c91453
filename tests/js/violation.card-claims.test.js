// Checks that the table of every violation card in the library shows what the sentences above it say. The checks read
// only the card's text, the rendered table and the journal.

import assert from 'node:assert/strict'
import { readFileSync, readdirSync } from 'node:fs'
import { test } from 'node:test'
import { renderLogEvidence } from '../../static/js/violation/violation-logs.js'
import { countRuns } from './journals.js'
import { Replayer } from './replays.js'

/** @import { Child, VNode } from '../../static/js/components/vdom.js' */
/** @import { Journal } from '../../static/js/model/journal/journal.js' */
/** @import { ViolationExplanation } from '../../static/js/net/wire.js' */

/** The library, and the runs that reach the rare kinds of evidence. */
const FOLDERS = ['scenarios/', 'raft/why/violation/testdata/']

/** @param {Child} child @returns {string} */
function readText(child) {
  if (Array.isArray(child)) return child.map(readText).join('')
  return child && typeof child === 'object' ? readText(child.children) : String(child || '')
}

/** @param {VNode} parent */
const listChildren = parent => /** @type {VNode[]} */ (/** @type {unknown[]} */ (parent.children).flat(Infinity))

/** Reads a table as a screen reader does, except for its marks and fills. @param {VNode} table */
function readRows(table) {
  const [[, ...indexHeadings], ...rows] = listChildren(table).map(listChildren)
  return rows.map(([heading, ...cells]) => ({
    heading: readText(heading),
    cells: cells.map((cell, i) => ({
      index: Number(readText(indexHeadings[i]).slice(1)),
      term: Number(/^term (\d+)/.exec(readText(cell))?.[1] ?? 0),
      isMarked: String(cell.props.class).includes('log-violated'),
      isCommitted: /log-(known|unaware)/.test(String(cell.props.class)) && /, committed/.test(readText(cell)),
    })),
  }))
}

/** Lists the ways in which a card's table disagrees with its text. @param {ViolationExplanation} card @param {Journal} journal */
function listProblems({ invariant, event, evidence, logs = [] }, journal) {
  const text = evidence.map(statement => statement.text).join(' ')
  const rows = readRows(renderLogEvidence(logs, journal, event))
  const marked = rows.map(({ cells }) => cells.find(({ isMarked }) => isMarked))
  const problems = []

  if (new Set(rows.map(({ heading }) => heading)).size < rows.length) problems.push('the rows have the same heading')

  const [, index, term] = findSubject(text) ?? []
  const marksSubject = marked.some(cell => cell?.index === Number(index) && cell.term === Number(term))
  const isAboutEarlierEntries = text.includes('has different entries before index')
  if (!marksSubject && !isAboutEarlierEntries) problems.push(`entry ${index} from term ${term} is not marked`)

  for (const [row, { node, event: seq }] of logs.entries()) {
    const { log } = journal.at(seq).nodes[node]
    const { heading, cells } = rows[row]
    for (const cell of cells.filter(({ index }) => index > log.snapshotIndex)) {
      if (cell.term !== (log.at(cell.index)?.term ?? 0)) problems.push(`${heading} has another entry ${cell.index}`)
    }
    const hidesEnd = cells.every(({ index }) => index < log.lastIndex)
    if (invariant === 'Leader Completeness' && hidesEnd) problems.push(`the log of ${heading} ends beyond the table`)
  }

  // Committing an entry also commits the entries before it.
  const committed = /commit/.test(text) ? rows[0].cells.filter(cell => cell.index <= Number(index)) : []
  if (committed.some(({ isCommitted }) => !isCommitted)) problems.push('a committed entry is drawn as not committed')
  return problems
}

/** Matches the index and the term of the entry that the evidence is about. @param {string} text */
const findSubject = text =>
  /(?:without|as both .+ and|removes) entry (\d+) from term (\d+)/.exec(text) ??
  /entry (\d+) from term (\d+)/.exec(text)

test('the table of each violation card shows the entry that its evidence names', async t => {
  const replayer = new Replayer()
  t.after(() => replayer.close())

  const problems = []
  const invariants = new Set()
  for (const folder of FOLDERS) {
    const url = new URL(`../../${folder}`, import.meta.url)
    for (const name of readdirSync(url, { recursive: true, encoding: 'utf8' }).filter(name => name.endsWith('.yaml'))) {
      const scenario = readFileSync(new URL(name, url), 'utf8')
      if (!scenario.includes('violations:')) continue // A scenario fails unless it expects its violations.

      for (let run = 0; run < countRuns(scenario); run++) {
        const { journal, explanations = [] } = await replayer.play({ scenario, run, explain: true })
        for (const card of explanations.filter(({ logs }) => logs)) {
          invariants.add(card.invariant)
          problems.push(...listProblems(card, journal).map(problem => `${name}, ${card.invariant}: ${problem}`))
        }
      }
    }
  }
  assert.deepEqual(problems, [])
  assert.equal(invariants.size, 5, `the cards with tables are about ${[...invariants]}`)
})
