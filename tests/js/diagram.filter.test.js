// Tests filtering a run by node, message type and term, and how the diagram shows a filtered run.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { messageLabels } from '../../static/js/model/text/format.js'
import { listPendingMessages } from '../../static/js/model/messages/pending.js'
import {
  REQUEST_TYPES,
  describeFilter,
  matchesMessage,
  updateFilter,
} from '../../static/js/model/journal/run-filter.js'
import { MESSAGES } from '../../static/js/model/schema/schema.js'
import { assertLifelinesMatchState, layoutModel, listTexts } from './diagrams.js'
import { playScenario, randomJournals } from './journals.js'

/** @import { RunFilter } from '../../static/js/model/journal/run-filter.js' */

const { journal } = await playScenario(`
title: Two elections
nodes: 3
steps:
  - timeout: N-1
  - drain
  - crash: N-1
  - timeout: N-2
  - drain
  - heartbeat: N-2
`)
const journals = await randomJournals('-runs', '12', '-actions', '80')

/** @param {RunFilter} filter */
const shownTexts = filter => listTexts(layoutModel({ journal, cursor: journal.length, filter }, 1400).scene)

test('a filter keeps its other conditions when one changes, and becomes null without any', () => {
  assert.deepEqual(updateFilter({ node: 1, term: 2 }, { term: 0 }), { node: 1, term: 0 })
  assert.equal(updateFilter({ node: 1 }, { node: undefined }), null)
  assert.equal(describeFilter({ node: 2, type: 'ae', term: 0 }), 'N-2, AppendEntries, term 0')
})

test('a message type matches its requests and their replies, and nothing else', () => {
  /** @param {string} name */
  const rpcName = name => name.replace(/(Request|Reply)$/, '')
  for (const type of REQUEST_TYPES) {
    for (const [y, { name }] of Object.entries(MESSAGES)) {
      const message = { id: 1, f: 1, o: 2, y: /** @type {typeof type} */ (y) }
      assert.equal(matchesMessage({ type }, message, 0), rpcName(name) === rpcName(MESSAGES[type].name), name)
    }
  }
})

test('the diagram shows only the events that meet every condition', () => {
  /** Returns the distinct names and terms of the messages that have arrived. @param {RunFilter} filter */
  const labels = filter => {
    const { scene } = layoutModel({ journal, cursor: journal.length, filter }, 1400)
    const messages = scene.arrows
      .filter(({ status }) => status === 'received')
      .map(({ id }) => journal.message(id).message)
    return [...new Set(messages.map(message => `${messageLabels(message)[0].word} t${message.t}`))]
  }
  assert.deepEqual(labels({ type: 'rv', term: 2 }).sort(), ['RequestVote t2', 'Vote granted t2'])
  assert.deepEqual(labels({ term: 1 }).sort(), ['AppendEntries t1', 'RequestVote t1', 'Success t1', 'Vote granted t1'])
  assert.ok(shownTexts({ node: 1 }).includes('Crashes'))
  assert.ok(!shownTexts({ node: 3 }).includes('Crashes'))
  assert.deepEqual(shownTexts({ term: 9 }), [])
})

/** @type {RunFilter[]} */
const FILTERS = [{ node: 2 }, { type: 'ae' }, { term: 1 }, { node: 1, type: 'rv', term: 2 }, { term: 99 }]

test('every pending message has a handle or is counted in a notice, and the notice expands', () => {
  let notices = 0
  for (const run of journals) {
    const pending = listPendingMessages(run.at(run.length))
    for (const filter of FILTERS) {
      const model = { journal: run, cursor: run.length, filter }
      const { scene } = layoutModel(model, 1000)
      const notice = scene.folds.find(fold => fold.y > scene.nowY)
      assert.equal(scene.handles.length + parseInt(notice?.text ?? '0'), pending.length)
      if (!notice) continue
      notices++
      assert.equal(layoutModel(model, 1000, [notice]).scene.handles.length, pending.length)
    }
  }
  assert.ok(notices > 0)
})

test('lifelines show the right roles even if the filter hides the events that changed them', () => {
  for (const run of journals)
    for (const filter of FILTERS)
      assertLifelinesMatchState(run, layoutModel({ journal: run, cursor: run.length, filter }, 1000))
})
