// Tests the concepts that a scenario hides and the facts that it shows.
import assert from 'node:assert/strict'
import { afterEach, test } from 'node:test'
import { fitLogTable } from '../../static/js/cluster/log-layout.js'
import { buildCommitView } from '../../static/js/cluster/log-cell.js'
import { listProgress } from '../../static/js/cluster/log-progress.js'
import { listNodeFacts } from '../../static/js/cluster/node-facts.js'
import { describeQuorums, findQuorums } from '../../static/js/cluster/quorums.js'
import { computeTallies, describeTally } from '../../static/js/cluster/tallies.js'
import { captionAt } from '../../static/js/model/captions/captions.js'
import { eventSentence } from '../../static/js/model/text/event-text.js'
import { describeMessage, describeNodeState, messageText, termColor } from '../../static/js/model/text/format.js'
import { setHiddenConcepts } from '../../static/js/model/teaching/hidden.js'
import { isUpToDate } from '../../static/js/model/quorum/majorities.js'
import { nameMessageButton } from '../../static/js/model/messages/message-notation.js'
import { describeRole } from '../../static/js/model/text/subject-text.js'
import { layoutModel } from './diagrams.js'
import { playScenario, randomJournals, streamParityRuns } from './journals.js'
import { Journal } from '../../static/js/model/journal/journal.js'

afterEach(() => setHiddenConcepts([]))

/** Lists the captions, labels and accessible names of a run. @param {Journal} journal @returns {string[]} */
function listTexts(journal) {
  const { scene } = layoutModel({ journal, cursor: journal.length }, 1400)
  const drawn = JSON.stringify([scene.marks, scene.labels, scene.folds, scene.handles])
  const texts = [...drawn.matchAll(/"(?:text|fullText|description)":"([^"]*)/g)].map(([, text]) => text)
  for (const event of journal.events()) {
    // The title of a section is the author's text.
    if (event.kind === 'section') continue
    const state = journal.at(event.seq)
    const nodes = state.nodes.slice(1)
    const caption = captionAt(journal, event.seq, true)
    assert.notEqual(caption?.text, '')
    const space = { width: 900, em: 12, measure: () => 10, memberStatuses: nodes.map(() => '') }
    const { rows } = fitLogTable({ nodes, from: 0, commits: buildCommitView(journal, event.seq) }, space)
    texts.push(
      `${caption?.text} ${caption?.details}`,
      eventSentence(event, journal),
      ...(event.newMessages ?? []).flatMap(message => [
        describeMessage(message),
        messageText(message),
        nameMessageButton({ message, hold: 0 }),
      ]),
      ...nodes.flatMap(node => [describeNodeState(node), describeRole(journal, state, node.id)]),
      ...rows.flatMap(({ cells }) => cells.flatMap(({ name, text }) => [name, text])),
      ...computeTallies(journal, state).map(describeTally),
      describeQuorums(findQuorums({ journal, cursor: event.seq, show: ['quorums'] })),
    )
  }
  return texts
}

test('no caption, label or color shows a hidden term', async () => {
  const journals = await randomJournals('-runs', '6')
  const findTerms = () => journals.flatMap(listTexts).filter(text => /\bterms?\b|\bt\d/i.test(text))
  assert.notEqual(findTerms().length, 0)
  setHiddenConcepts(['terms'])
  assert.deepEqual([...new Set(findTerms())].slice(0, 10), [])
  assert.equal(termColor(1), termColor(2))
})

test('a single node can be described without any of Raft’s concepts', async () => {
  const { journal } = await playScenario(`title: T
nodes: 1
steps: [{timeout: N-1}, {request: {node: N-1, command: set x 1}}, {crash: N-1}, {restart: N-1}, {timeout: N-1}]`)
  setHiddenConcepts(['terms', 'roles', 'timers', 'commits'])
  const mentions = /term|leader|follower|candidate|vote|elect|majority|timer|commit|takes a step/i
  assert.deepEqual([...new Set(listTexts(journal).filter(text => mentions.test(text)))], [])
})

test('the comparison of logs behind the possible winners agrees with every vote of the simulator', async () => {
  let journal = new Journal(1)
  /** @type {Record<string, boolean> | undefined} */
  let rules
  const seen = new Set()
  await streamParityRuns(['-runs', '60'], line => {
    if (line.nodes) [journal, rules] = [new Journal(line.nodes), line.rules]
    if (!line.event) return
    const { seq, node = 0, messageId = 0, notes } = line.event
    journal.append([line.event])
    const [decision] = notes?.find(([name]) => name === 'vote-granted' || name === 'vote-log-behind') ?? []
    if (!decision) return
    const voter = journal.at(seq - 1).nodes[node]
    const { lastLogIndex = 0, lastLogTerm = 0 } = journal.message(messageId).message
    if (!voter.overrides)
      assert.equal(isUpToDate(lastLogIndex, lastLogTerm, voter, rules), decision === 'vote-granted', `event ${seq}`)
    seen.add(decision)
  })
  assert.equal(seen.size, 2)
})

test('the facts below the logs state each node’s state', async () => {
  const { journal, config } = await playScenario(`title: T
profile: production
disk: buffered
steps:
  - campaign: N-1
  - drain
  - isolate: N-3
  - request: {node: N-1, command: set x 1}
  - drain
  - compact: N-1
  - request: {node: N-1, command: set x 2}
  - drain
  - request: {node: N-1, command: set x 3}`)
  const context = {
    journal,
    config,
    state: journal.at(journal.length),
    progress: listProgress(journal, journal.length, true),
  }
  /** @param {number} id @param {string} item */
  const facts = (id, item) =>
    listNodeFacts([context.state.nodes[id]], { show: [item] }, context)[0]
      .map(({ text }) => text)
      .join('; ')
  assert.equal(facts(2, 'commitIndex'), 'commit index 3')
  assert.equal(facts(3, 'progress'), 'matchIndex 1; nextIndex 2')
  assert.equal(facts(1, 'disk'), 'disk: term 1, voted for N-1, entries 1–4; memory only: entry 5')
  assert.equal(facts(2, 'winners'), 'could win: 2 of 3 votes')
  assert.equal(facts(3, 'winners'), 'cannot win: 1 of 3 votes')
  assert.equal(facts(1, 'sessions'), 'request 3 → x = 2')
  assert.equal(facts(1, 'snapshot'), 'snapshot: index 3; term 1; x = 1; members N-1 N-2 N-3; result of request 2')
})
