// Tests which sections get a trace table.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Journal } from '../../static/js/model/journal/journal.js'
import { TraceTableBuilder } from '../../static/js/model/trace-table/trace-table.js'

/** @param {...string} titles the titles of the sections, all of which are empty */
function tableTitles(...titles) {
  const journal = new Journal(1)
  journal.append(titles.map((text, i) => ({ seq: i + 1, kind: 'section', text })))
  const writer = new TraceTableBuilder(journal)
  writer.read()
  return writer.sections.map(table => table.title)
}

test('the first table is omitted if it has no rows and no title and other sections follow', () => {
  assert.deepEqual(tableTitles('', 'two'), ['two'])
  assert.deepEqual(tableTitles('one', 'two'), ['one', 'two'])
  assert.deepEqual(tableTitles(''), [''])
})
