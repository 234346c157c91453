// Tests the glossary and the trace table's legend.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { GLOSSARY, findGlossaryTerms } from '../../static/js/model/text/glossary.js'
import { traceTableLegend } from '../../static/js/model/trace-table/trace-table-legend.js'
import { TraceTableBuilder } from '../../static/js/model/trace-table/trace-table.js'
import { randomJournals } from './journals.js'

/** Returns the text with each glossary match written as [match=name]. @param {string} text @param {Set<any>} [seen] */
const markTerms = (text, seen) =>
  findGlossaryTerms(text, seen)
    .map(piece => (typeof piece === 'string' ? piece : `[${piece.text}=${piece.term.name}]`))
    .join('')

test('docs/glossary.md has the same definitions as the page', () => {
  const text = readFileSync(new URL('../../docs/glossary.md', import.meta.url), 'utf8')
  const section = text.slice(text.indexOf('## Raft basics'), text.indexOf('## More Raft terms'))
  const rows = section.split('\n').filter(line => line.startsWith('| '))
  assert.deepEqual(
    rows.slice(1),
    GLOSSARY.map(entry => `| ${entry.name} | ${entry.definition} | ${entry.section} |`),
  )
})

test('the first occurrence of each term is matched, in any form, preferring the longest', () => {
  assert.equal(
    markTerms('Terms begin with votes; the election timer of the leader counts. A later term has another leader.'),
    '[Terms=term] begin with [votes=vote]; the [election timer=election timer] of the [leader=leader] counts. A later term has another leader.',
  )
  assert.equal(markTerms('matchIndex'), '[matchIndex=matchIndex]')
  assert.equal(markTerms('Terminals login.'), 'Terminals login.')
})

test('terms that were already seen are not matched again', () => {
  const seen = new Set()
  assert.equal(markTerms('a term', seen), 'a [term=term]')
  assert.equal(markTerms('the term of a leader', seen), 'the term of a [leader=leader]')
})

test('every definition is short and has a citation, and no two terms share a form', () => {
  const forms = GLOSSARY.flatMap(({ name, aliases = [] }) => [name, ...aliases])
  assert.equal(new Set(forms).size, forms.length)
  for (const { name, definition, section } of GLOSSARY) {
    assert.match(definition, /^[A-Z].*\.$/)
    assert.ok(definition.length < 260, `the definition of ${name} is too long`)
    assert.match(section, /^(diss\. )?§|^Figure/)
  }
})

test('the legend explains every abbreviation in the trace tables of random runs', async () => {
  for (const journal of await randomJournals('-runs', '20')) {
    const writer = new TraceTableBuilder(journal)
    writer.read()
    for (const table of writer.sections) {
      const known = new Set(traceTableLegend(table).flatMap(({ entries }) => entries.map(({ short }) => short)))
      for (const row of table.rows) {
        for (const role of row.roles) assert.ok(!role || known.has(role), role)
        const message = /^(?:N-\d+\+)?([a-z_]+)/.exec(row.op)?.[1]
        assert.ok(known.has(message ?? row.op), row.op)
        for (const delta of row.deltas.join(' ').split(' ')) {
          const short = delta.startsWith('n=') ? delta : delta.split('-')[0]
          assert.ok(!short || known.has(short), delta)
        }
      }
    }
  }
})
