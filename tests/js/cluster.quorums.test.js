// Tests which quorum outlines are drawn, and checks every claim of their labels against a separate replay of the run.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getDisplay } from '../../static/js/app/teaching/display.js'
import { describeQuorums, findQuorums } from '../../static/js/cluster/quorums.js'
import { applyEvent, newState } from '../../static/js/model/journal/state.js'
import { CANDIDATE, LEADER } from '../../static/js/model/journal/types.js'
import { playScenario, randomRuns } from './journals.js'

/** @import { DiagramModel } from '../../static/js/diagram/diagram.js' */
/** @import { QuorumGroup } from '../../static/js/cluster/quorum-groups.js' */
/** @import { Journal } from '../../static/js/model/journal/journal.js' */
/** @import { Event, NodeState, State } from '../../static/js/model/journal/types.js' */

const show = ['quorums']

/** Describes the outlines at the end of a scenario. @param {string} header @param {string} steps @param {Partial<DiagramModel>} [model] */
async function describeEnd(header, steps, model) {
  const { journal } = await playScenario(`title: T\n${header}\nsteps: [${steps}]\n`)
  return describeQuorums(findQuorums({ journal, cursor: journal.length, show, ...model }))
}

const ELECT = 'timeout: N-1, drain, heartbeat: N-1, drain'
const WRITE = `${ELECT}, request: {node: N-1, command: set x 1}`
const OVERLAP = `${WRITE}, drop: {to: N-3}, drop: {to: N-4}, drain, crash: N-1, timeout: N-2, drop: {to: N-5}, drain: {until: elected}`
const JOINT = `${ELECT}, request: {node: N-1, command: members N-3 N-4 N-5}, drain: {nodes: [N-4, N-5]},
  deliver: {from: N-4, to: N-1}, deliver: {from: N-5, to: N-1}, crash: N-4, crash: N-5, drain`
const SINGLE_CHANGES = 'clients: 2\nrules: {oneChangeAtATime: false, jointConsensus: false, maxEntries: 10}'
const SPLIT_JOIN = `${ELECT}, partition: [[N-1], [N-2, N-3]], request: {node: N-1, command: join N-4}, drain`

/** @type {[fact: string, header: string, steps: string, expected: string, model?: Partial<DiagramModel>][]} */
const CASES = [
  ['a cluster without an election has no outline', '', 'crash: N-1', ''],
  [
    'a candidate counts the nodes across a partition',
    'nodes: 5',
    `${ELECT}, partition: [[N-1, N-2, N-5], [N-3, N-4]], timeout: N-4, drain`,
    'Voted for N-4 in term 2: N-3 and N-4; needs 1 more.',
  ],
  [
    'a vote in flight is not counted',
    '',
    'timeout: N-1, deliver: {to: N-2}',
    'Voted for N-1 in term 1: N-1 and N-2; a majority, 1 vote not received.',
  ],
  [
    'a candidate that crashes with a majority in flight has not won',
    '',
    'timeout: N-1, deliver: {to: N-2}, crash: N-1',
    'Voted for N-1 in term 1: N-1 and N-2; a majority, but did not win.',
  ],
  [
    'a candidate’s own vote counts although it does not set votedFor',
    'rules: {keepsOldVote: true}',
    'timeout: N-1, deliver: {to: N-2}, deliver: {to: N-1}',
    'Voted for N-1 in term 1: N-1 and N-2; a majority.',
  ],
  ['the voters stay after the no-op commits', '', ELECT, 'Voted for N-1 in term 1: N-1, N-2 and N-3; a majority.'],
  ['a command replaces the voters', '', WRITE, 'Stores entry 2: N-1; needs 1 more.'],
  [
    'a command stays until every running node knows that it is committed',
    '',
    `${WRITE}, crash: N-3, drain`,
    'Stores entry 2: N-1 and N-2; a majority.',
  ],
  ['a settled cluster has no outline', '', `${WRITE}, crash: N-3, drain, heartbeat: N-1, drain`, ''],
  [
    'a highlighted entry keeps its outline',
    '',
    `${WRITE}, drain, heartbeat: N-1, drain`,
    'Stores entry 1: N-1, N-2 and N-3; a majority.',
    { highlights: [{ node: 3 }, { node: 2, index: 1 }] },
  ],
  [
    'a node that votes twice is in both groups',
    'rules: {persistsVote: false}',
    'timeout: N-1, timeout: N-3, deliver: {from: N-1, to: N-2}, deliver: {from: N-2}, crash: N-2, restart: N-2, deliver: {from: N-3, to: N-2}, deliver: {from: N-2}',
    'Voted for N-3 in term 1: N-2 and N-3; a majority. Voted for N-1 in term 1: N-1 and N-2; a majority. In both: N-2.',
  ],
  [
    'of three candidates, the one with the most votes is shown',
    'nodes: 5',
    'timeout: N-1, timeout: N-2, timeout: N-3, deliver: {from: N-3, to: N-4}',
    'Voted for N-3 in term 1: N-3 and N-4; needs 1 more. Voted for N-1 in term 1: N-1; needs 2 more.',
  ],
  [
    'a stale leader’s entry is shown beside the new leader’s voters',
    'nodes: 5',
    `${ELECT}, partition: [[N-1, N-2], [N-3, N-4, N-5]], timeout: N-3, drain, request: {node: N-1, command: set x 1}, drain`,
    'Stores entry 2 from term 1: N-1 and N-2; needs 1 more. Voted for N-3 in term 2: N-3, N-4 and N-5; a majority.',
  ],
  [
    'the copies of an entry meet the voters of the next leader',
    'nodes: 5',
    OVERLAP,
    'Stores entry 2: N-1, N-2 and N-5; a majority. Voted for N-2 in term 2: N-2, N-3 and N-4; a majority. In both: N-2.',
  ],
  [
    'an open question hides majorities and their overlap',
    'nodes: 5',
    OVERLAP,
    'Stores entry 2: N-1, N-2 and N-5; 3 of 5 nodes. Voted for N-2 in term 2: N-2, N-3 and N-4; 3 of 5 voters.',
    { conceals: true },
  ],
  [
    'joint consensus counts each set of voters',
    'rules: {maxEntries: 10}',
    JOINT,
    'Old voters: N-1, N-2 and N-3; 3 store entry 2 (N-1, N-2 and N-3), a majority. New voters: N-3, N-4 and N-5; 1 stores entry 2 (N-3), needs 1 more. In both: N-3.',
  ],
  [
    'a highlighted joint entry keeps both majorities when it commits',
    'rules: {maxEntries: 10}',
    JOINT.replace(
      'crash: N-4, crash: N-5, drain',
      'deliver: {to: N-3}, deliver: {to: N-4}, deliver: {from: N-3}, deliver: {from: N-4}',
    ),
    'Old voters: N-1, N-2 and N-3; 2 store entry 2 (N-1 and N-3), a majority. New voters: N-3, N-4 and N-5; 2 store entry 2 (N-3 and N-4), a majority. In both: N-3.',
    { highlights: [{ node: 1, index: 2 }] },
  ],
  [
    'a set of voters that the leader no longer counts names its users',
    SINGLE_CHANGES,
    SPLIT_JOIN,
    'Old voters: N-1, N-2 and N-3; N-2 and N-3 use this set. New voters: N-1, N-2, N-3 and N-4; 2 store entry 2 (N-1 and N-4), needs 1 more. In both: N-1, N-2 and N-3.',
  ],
  [
    'a highlighted entry is counted instead of the leader’s last one',
    SINGLE_CHANGES,
    SPLIT_JOIN,
    'Old voters: N-1, N-2 and N-3; N-2 and N-3 use this set. New voters: N-1, N-2, N-3 and N-4; 4 store entry 1 (N-1, N-2, N-3 and N-4), a majority. In both: N-1, N-2 and N-3.',
    { highlights: [{ node: 1, index: 1 }] },
  ],
  [
    'a wiped node that is catching up does not bring back the first configuration',
    'nodes: 4\nrules: {jointConsensus: false}',
    `${ELECT}, request: {node: N-1, command: leave N-4}, drain, heartbeat: N-1, drain, crash: N-4, wipe: N-4, restart: N-4, request: {node: N-1, command: join N-4}`,
    'Stores entry 2: N-1, N-2 and N-3; a majority.',
  ],
  [
    'two changes at once allow majorities that share no node',
    SINGLE_CHANGES,
    `${SPLIT_JOIN}, request: {node: N-1, client: C-2, command: join N-5}, drain, timeout: N-2, drain`,
    'Voted for N-2 in term 2: N-2 and N-3; a majority of the old voters. Stores entry 3: N-1, N-4 and N-5; a majority of the new voters. No node is in both.',
  ],
  [
    'the playground outlines nothing until something is selected',
    'nodes: 5',
    OVERLAP,
    '',
    { quorumSelection: { node: 3, entry: null } },
  ],
  [
    'the playground outlines the selected leader and entry',
    '',
    `${WRITE}, deliver: {to: N-3}`,
    'Stores entry 2: N-1 and N-3; a majority. Voted for N-1 in term 1: N-1, N-2 and N-3; a majority. In both: N-1 and N-3.',
    { quorumSelection: { node: 1, entry: { node: 3, index: 2 } } },
  ],
]
for (const [fact, header, steps, expected, model] of CASES)
  test(fact, async () => assert.equal(await describeEnd(header, steps, model), expected))

/** @param {number} set */
const toIds = set => Array.from({ length: 16 }, (_, id) => id).filter(id => set & (1 << id))

/** Replays a run and records its votes from the nodes' notes and outboxes, which the outlines do not read. */
class Oracle {
  /** The voters and configurations of each "candidate term". @type {Map<string, {votes: Set<number>, voterSets: Set<number>, hasWon: boolean}>} */
  #elections = new Map()
  /** Each decision to grant a vote, as "voter candidate term". It counts once its reply is in the outbox. */
  #grants = new Set()
  /** The granted votes that have reached their candidates, in the same form. */
  received = new Set()

  /** @param {Journal} journal */
  constructor(journal) {
    this.journal = journal
    this.state = newState(journal.initialNodeCount)
  }

  /** @param {number} candidate @param {number} term */
  election(candidate, term) {
    const key = `${candidate} ${term}`
    const election = this.#elections.get(key) ?? { votes: new Set(), voterSets: new Set(), hasWon: false }
    this.#elections.set(key, election)
    return election
  }

  /** @param {Event} event */
  apply(event) {
    const before = { ...this.state.nodes[event.node ?? 0] }
    applyEvent(this.state, event)
    const node = this.state.nodes[event.node ?? 0]
    if (!node || event.kind === 'edit') return
    const handled = event.kind === 'handle' ? this.journal.message(event.messageId ?? 0).message : undefined
    if (handled?.type === 'RequestVoteReply' && handled.ok)
      this.received.add(`${handled.from} ${handled.to} ${handled.term ?? 0}`)
    if (event.notes?.some(([name]) => name === 'vote-granted'))
      this.#grants.add(`${node.id} ${node.votedFor} ${node.term}`)
    for (const { message } of node.outbox)
      if (
        message.type === 'RequestVoteReply' &&
        message.ok &&
        this.#grants.has(`${message.from} ${message.to} ${message.term ?? 0}`)
      )
        this.election(message.to, message.term ?? 0).votes.add(message.from)
    if (node.role !== CANDIDATE && node.role !== LEADER) return
    const election = this.election(node.id, node.term)
    const starts = node.term !== before.term || before.role < CANDIDATE
    if (starts) election.votes.add(node.id)
    if (starts) election.hasWon = false
    election.hasWon ||= node.role === LEADER && before.role !== LEADER
    for (const set of [before.voters, before.oldVoters]) election.voterSets.add(set)
  }
}

/**
 * Returns each set of nodes that stores one version of an entry, apart from the nodes that have compacted that index.
 * @param {State} state @param {number} index @param {number} term  The entry's term, or 0 for any.
 */
function listCopies({ nodes }, index, term) {
  /** @type {Map<string, number[]>} */
  const versions = new Map()
  for (const { id, log } of nodes.filter(node => node.log.at(index))) {
    const key = JSON.stringify(log.at(index))
    if (!term || log.term(index) === term) versions.set(key, [...(versions.get(key) ?? []), id])
  }
  return [...versions.values()]
}

/** Checks a label's dots, verdict and status against a count of `count` of `size` voters. @param {QuorumGroup} group @param {number} count */
function assertCount({ dots, verdict, statuses: [status, shortStatus] }, count) {
  const isMajority = 2 * count > dots.length
  let missing = 0
  while (2 * (count + missing) <= dots.length) missing++
  assert.equal(dots.filter(dot => dot === 'yes' || dot === 'unconfirmed').length, count)
  assert.equal(dots.filter(dot => dot === 'needed').length, missing)
  assert.equal(verdict, isMajority ? 'majority' : 'minority')
  assert.match(status, isMajority ? /(^|, )a majority/ : new RegExp(`needs ${missing} more|not a majority`))
  assert.match(
    shortStatus,
    isMajority ? /^(majority|did not win|\d+ not .*)$/ : new RegExp(`^(needs ${missing}|too few)$`),
  )
}

/** Checks the outline of the nodes that voted or store an entry. @param {QuorumGroup} group @param {Oracle} oracle */
function assertSupporters(group, oracle) {
  const { members, dots, titles, statuses } = group
  const { state } = oracle
  const [, candidate, term] = /^Voted for N-(\d+) in term (\d+)$/.exec(titles[0])?.map(Number) ?? []
  let voterSets = members.map(id => state.nodes[id].voters)
  if (candidate) {
    const election = oracle.election(candidate, term)
    assert.deepEqual(
      members,
      [...election.votes].sort((a, b) => a - b),
    )
    const node = state.nodes[candidate]
    const isOpen = Boolean(node.up) && node.role === CANDIDATE && node.term === term
    if (statuses[0].includes('needs')) assert.ok(isOpen)
    if (group.verdict === 'majority') assert.equal(statuses[0].includes('did not win'), !isOpen && !election.hasWon)
    const uncounted = isOpen ? members.filter(id => node.voters & ~node.granted & (1 << id)) : []
    assert.equal(dots.filter(dot => dot === 'unconfirmed').length, uncounted.length)
    if (statuses[0].includes('not received'))
      for (const id of uncounted) assert.ok(!oracle.received.has(`${id} ${candidate} ${term}`))
    voterSets = isOpen ? [node.voters] : [...election.voterSets]
  } else {
    const [, index, entryTerm] =
      /^Stores entry (\d+)(?: from term (\d+))?$/.exec(titles[0])?.map(Number) ?? assert.fail()
    const holders = members.filter(id => state.nodes[id].log.snapshotIndex < index)
    assert.ok(listCopies(state, index, entryTerm).some(ids => `${ids}` === `${holders}`))
    if (!entryTerm) assert.equal(new Set(state.nodes.flatMap(({ log }) => log.at(index)?.term ?? [])).size, 1)
  }
  const count = dots.filter(dot => dot === 'yes' || dot === 'unconfirmed').length
  /** @param {number[]} voters */
  const agrees = voters => voters.length === dots.length && members.filter(id => voters.includes(id)).length === count
  assert.ok(voterSets.map(toIds).some(agrees), 'the dots match no configuration')
  assert.equal(statuses[0].includes('without'), count < members.length)
  assertCount(group, count)
}

/** Checks the outline of a set of voters. @param {QuorumGroup} group @param {Oracle} oracle */
function assertVoters(group, oracle) {
  const { members, dots, chip, titles, statuses } = group
  const { nodes } = oracle.state
  /** @param {NodeState} node */
  const usesSet = ({ voters, oldVoters }) => [voters, oldVoters].some(set => `${toIds(set)}` === `${members}`)
  assert.equal(dots.length, chip ? members.length : 0)
  const [, owner] = /^N-(\d+)’s voters$/.exec(titles[0])?.map(Number) ?? []
  if (owner) assert.ok(usesSet(nodes[owner]))
  if (!chip) {
    assert.equal(group.verdict, 'none')
    assert.ok(nodes.some(node => node.up && usesSet(node)))
    for (const [, id] of statuses[0].matchAll(/N-(\d+)/g)) assert.ok(usesSet(nodes[Number(id)]))
    return
  }
  const [, count, index, candidate] =
    /^(\d+) (?:stores? #(\d+)|voted for N-(\d+))/.exec(statuses[0])?.map(Number) ?? assert.fail()
  assert.equal(chip.nodes.length, count)
  assertCount(group, count)
  if (index) {
    const holders = chip.nodes.filter(id => nodes[id].log.snapshotIndex < index)
    assert.ok(
      listCopies(oracle.state, index, 0).some(ids => `${ids.filter(id => members.includes(id))}` === `${holders}`),
    )
  } else if (nodes[candidate].up && nodes[candidate].role >= CANDIDATE) {
    const { votes } = oracle.election(candidate, nodes[candidate].term)
    assert.deepEqual(
      chip.nodes,
      members.filter(id => votes.has(id)),
    )
  }
}

/** @param {DiagramModel} model @param {Oracle} oracle @returns {string} the description of the outlines, whose claims all hold */
function assertClaims(model, oracle) {
  const quorums = findQuorums(model)
  const { groups, shared, areDisjoint } = quorums
  const text = describeQuorums(quorums)
  try {
    for (const group of groups) (group.titles[0].endsWith('voters') ? assertVoters : assertSupporters)(group, oracle)
    const inBoth = oracle.state.nodes.filter(
      ({ id }) => groups.filter(group => group.members.includes(id)).length === 2,
    )
    assert.deepEqual(
      shared,
      inBoth.map(({ id }) => id),
    )
    const majorities = groups.filter(({ verdict, titles }) => verdict === 'majority' && !titles[0].endsWith('voters'))
    assert.equal(areDisjoint, majorities.length === 2 && inBoth.length === 0)
  } catch (cause) {
    throw new Error(`event ${model.cursor}: ${text}`, { cause })
  }
  return text
}

/** Every library scenario, followed by random runs. */
const runs = await randomRuns('-runs', '60', '-actions', '120')

/** The most events of a run that are checked. */
const MAX_EVENTS = 700

test('every label agrees with a separate replay of the run', () => {
  const phrases = [
    'Voted for',
    'Stores entry',
    'from term',
    'Old voters',
    '’s voters',
    'use this set',
    'voted for',
    'needs',
    'not a majority',
    'not received',
    'not on disk',
    'did not win',
    'without',
    'of the new voters',
    'In both',
    'No node is in both',
  ]
  const unseen = new Set(phrases)
  for (const { journal } of runs) {
    const oracle = new Oracle(journal)
    for (const event of journal.events(0, MAX_EVENTS)) {
      oracle.apply(event)
      if (event.kind === 'send') continue
      const model = { journal, cursor: event.seq, show }
      const node = oracle.state.nodes[(event.seq % (oracle.state.nodes.length - 1)) + 1]
      const entry = { node: node.id, index: node.log.lastIndex - (event.seq % 2) }
      const variants = [{}, { highlights: [entry] }, { quorumSelection: { node: event.node ?? 0, entry } }]
      const text = variants.map(variant => assertClaims({ ...model, ...variant }, oracle)).join()
      for (const phrase of unseen) if (text.includes(phrase)) unseen.delete(phrase)
    }
  }
  assert.deepEqual([...unseen], [], 'no run has these labels')
})

test('while a question is open, the outlines have the same members and say nothing about majorities', () => {
  for (const { journal } of runs)
    for (let cursor = 1; cursor <= Math.min(journal.length, MAX_EVENTS); cursor += 7) {
      const [open, concealed] = [false, true].map(conceals => findQuorums({ journal, cursor, show, conceals }))
      assert.deepEqual(
        concealed.groups.map(({ members }) => members),
        open.groups.map(({ members }) => members),
      )
      const { groups, shared, areDisjoint } = concealed
      assert.deepEqual([shared, areDisjoint], [[], false])
      assert.doesNotMatch(JSON.stringify(groups), /majority|minority|need|few|win|without/)
    }
})

test('the outlines of an event do not depend on later events', () => {
  for (const { journal } of runs.filter((_, i) => i % 4 === 0)) {
    findQuorums({ journal, cursor: journal.length, show })
    for (let cursor = 1; cursor <= Math.min(journal.length, MAX_EVENTS); cursor += 23) {
      const [whole, prefix] = [journal, journal.prefix(cursor)].map(any => findQuorums({ journal: any, cursor, show }))
      assert.deepEqual(whole, prefix)
    }
  }
})

test('a candidate that has lost its configuration gets no outline', async () => {
  const steps = `${ELECT}, request: {node: N-1, command: join N-4}, drain, timeout: N-4, edit: {node: N-4, truncate: 1}`
  assert.deepEqual(
    await describeEnd('nodes: 3', steps, { quorumSelection: { node: 4, entry: null } }),
    await describeEnd('nodes: 3', ''),
  )
})

test('a run shows the outlines by default unless it is a lesson, whose values they hide until the text needs them', () => {
  /** @param {object} section @param {string[]} [scenarioShow] */
  const display = (section, scenarioShow) => {
    const scenario = { show: scenarioShow, sections: [{ title: 'A', steps: [], ...section }] }
    return getDisplay(/** @type {any} */ ({ view: { sessionScreen: 'player', branch: 1, scenario } }))
  }
  /** @param {string} goal */
  const steps = goal => [{ text: 'task', task: { goal } }]
  assert.deepEqual(display({}).show, ['quorums'])
  assert.equal(display({}).hidesValues, false)
  assert.deepEqual(display({ steps: steps('Crash N-1.') }).show, [])
  assert.equal(display({ steps: steps('Commit `set x 1`.') }, show).hidesValues, true)
  assert.equal(display({ steps: steps('Make x 2 everywhere.') }, show).hidesValues, false)
  assert.equal(display({ steps: steps('Crash N-1.'), text: 'Now x is 1.' }, show).hidesValues, false)
  assert.equal(display({ steps: steps('Crash N-1.'), show: [] }, show).hidesValues, false)
})

test('an open question hides the count of a leader that is not one of its own voters', async () => {
  const steps = `${ELECT}, request: {node: N-1, command: leave N-1}, drain: {nodes: [N-2]}`
  const header = 'rules: {jointConsensus: false}'
  assert.match(await describeEnd(header, steps), /1 stores/)
  assert.doesNotMatch(await describeEnd(header, steps, { conceals: true }), /1 stores/)
})
