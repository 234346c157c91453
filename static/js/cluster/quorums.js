/**
 * Chooses the groups of nodes that the ring outlines. "What the player draws" in
 * scenarios/README.md describes the cases.
 *
 * @typedef {object} Quorums
 * @property {(QuorumGroup & {color: string})[]} groups  At most two groups. The first has the inner outline.
 * @property {number[]} shared  The IDs of the nodes in both groups.
 * @property {number[]} [tagged]  The shared nodes at which the tag "In both" may point. The default is all of them.
 * @property {boolean} areDisjoint  Whether the groups are two majorities that share no node.
 *
 * @typedef {[blue: QuorumGroup | undefined, purple: QuorumGroup | undefined]} GroupPair
 */
import { capitalize } from '../model/text/format.js'
import { isHidden } from '../model/teaching/hidden.js'
import { focusOnNodes, listHighlightedNodes } from '../model/teaching/highlights.js'
import { findProposal } from '../model/history/election-history.js'
import { hasEntry } from '../model/quorum/majorities.js'
import { countNodes, getVoterSets, toNodeSet } from '../model/quorum/membership.js'
import { nodeName, nodeNames } from '../model/text/names.js'
import { LEADER } from '../model/journal/types.js'
import { buildIdleGroup, buildSupportGroup, buildVoterGroup } from './quorum-groups.js'
import {
  findCopies,
  findLatestCopies,
  findOwnSupport,
  findVotes,
  isContender,
  listLatestVotes,
} from './quorum-support.js'

/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { NodeState, State } from '../model/journal/types.js' */
/** @import { QuorumGroup } from './quorum-groups.js' */
/** @import { Support } from './quorum-support.js' */

const COLORS = ['--accent', '--vote']

/** @type {GroupPair} */
const NO_GROUPS = [undefined, undefined]

/**
 * Returns the groups of the playground's selection, or those that `show: [quorums]` asks for. While the model conceals
 * an answer, the groups show only the state, and nothing about majorities or their overlap.
 * @param {Pick<DiagramModel, 'journal'|'cursor'|'show'|'highlights'|'conceals'|'quorumSelection'>} model
 * @returns {Quorums}
 */
export function findQuorums({ journal, cursor, show = [], highlights = [], conceals = false, quorumSelection }) {
  if (quorumSelection) {
    const selected = findSelectedGroups(journal, journal.at(cursor), quorumSelection)
    return compareGroups(selected, /* conceals */ false)
  }
  if (!show.includes('quorums') || isHidden('roles')) return compareGroups(NO_GROUPS, conceals)

  const state = journal.at(cursor)
  const [highlighted] = highlights.flatMap(
    ({ node = 0, index = 0 }) => findCopies(journal, state, state.nodes[node], index) ?? [],
  )
  const voterGroups = findVoterGroups(journal, state, highlighted, conceals)
  const marked = listHighlightedNodes(highlights)
  const pair = voterGroups ?? buildPair(...chooseDecisions(journal, state, highlighted, marked), conceals)
  const quorums = compareGroups(pair, conceals)

  // A highlighted entry is named by one of its holders, which need not be the node that the text is about.
  const nodeHighlights = marked.map(node => ({ node }))
  return { ...quorums, tagged: focusOnNodes(quorums.shared, nodeHighlights, id => id) }
}

/**
 * Chooses the decisions to outline while all running nodes use the same voters.
 * @param {Journal} journal
 * @param {State} state
 * @param {Support | undefined} copies  The copies of the highlighted entry.
 * @param {number[]} marked  The highlighted nodes.
 * @returns {[blue: Support | undefined, purple: Support | undefined]}
 */
function chooseDecisions(journal, state, copies, marked) {
  const latest = listLatestVotes(journal, state)
  const markedVotes = marked
    .flatMap(id => state.nodes[id] ?? [])
    .filter(node => isContender(node) && !findProposal(journal, state.seq, node.term)) // See listLatestVotes.
    .sort((a, b) => b.term - a.term)
    .flatMap(({ id, term }) => findVotes(journal, state, id, term) ?? [])
  if (copies && markedVotes.length > 0) return [copies, markedVotes[0]]

  // The latest election is outlined, unless it would leave out a highlighted node's votes.
  const hasMarkedVotes = markedVotes.every(({ election }) =>
    latest.some(support => support.election?.startedSeq === election?.startedSeq),
  )
  const [votes, rivalVotes] = hasMarkedVotes ? latest : markedVotes
  if (rivalVotes) return [rivalVotes, votes]
  return [copies ?? findLatestCopies(journal, state), votes]
}

/**
 * Returns the nodes that store the selected entry, and the voters of the selected node if it is
 * a candidate or a leader.
 * @param {Journal} journal
 * @param {State} state
 * @param {NonNullable<DiagramModel['quorumSelection']>} selection
 * @returns {GroupPair}
 */
function findSelectedGroups(journal, state, { node: id, entry }) {
  const copies = entry ? findCopies(journal, state, state.nodes[entry.node], entry.index) : undefined
  const node = state.nodes[id]
  const votes = node && isContender(node) ? findVotes(journal, state, id, node.term) : undefined
  return buildPair(copies, votes, false)
}

/**
 * Returns a group for each of two decisions. If one uses a joint configuration, it returns its
 * old and new voters instead.
 * @param {Support | undefined} blue
 * @param {Support | undefined} purple
 * @param {boolean} conceals
 * @returns {GroupPair}
 */
function buildPair(blue, purple, conceals) {
  const joint = [blue, purple].find(support => support?.configuration.oldVoters)
  if (!joint) return [blue && buildSupportGroup(blue, conceals), purple && buildSupportGroup(purple, conceals)]
  const { oldVoters, voters } = joint.configuration
  return [
    buildVoterGroup('Old voters', oldVoters, joint, conceals),
    buildVoterGroup('New voters', voters, joint, conceals),
  ]
}

/**
 * Returns the groups for two sets of voters that running nodes use, or undefined if they all use the same set.
 * @param {Journal} journal
 * @param {State} state
 * @param {Support | undefined} highlighted  The copies of the highlighted entry, which are counted
 *   if the leader has one.
 * @param {boolean} conceals  Whether to leave out what could answer an open question.
 * @returns {GroupPair | undefined}
 */
function findVoterGroups(journal, state, highlighted, conceals) {
  const users = listConfigurationUsers(state)
  const [main] = users // It is the candidate or leader of the highest term, if there is one.
  if (!main?.voters) return undefined
  // A joint configuration has two sets of voters by itself.
  const other = main.oldVoters ? main : findDissenter(main, users)
  if (!other) return undefined

  const support = isContender(main) ? findOwnSupport(journal, state, main) : undefined
  const leadsWithHighlighted = main.role === LEADER && highlighted && highlighted.nodes & (1 << main.id)
  const counted = leadsWithHighlighted ? highlighted : support

  // A leader leaves the joint configuration in the event that commits it, but that commit took both majorities.
  const joint = counted && users.find(node => usesJointEntry(node, counted))
  if (joint) return buildPair({ ...counted, configuration: joint }, undefined, conceals)

  /** @type {(name: string, voters: number) => QuorumGroup} */
  const buildGroup = (name, voters) => buildConfigurationGroup(name, voters, users, counted, conceals)
  const sharesJointSet = other.oldVoters && getVoterSets(other).includes(main.voters)
  if (sharesJointSet) return [buildGroup('the old voters', other.oldVoters), buildGroup('the new voters', other.voters)]

  const sides = nameConfigurations(main, other)
  const hasRival = support && isContender(other) && !other.oldVoters
  const rivalSupport = hasRival ? findOwnSupport(journal, state, other) : undefined
  // Each of two rivals needs only a majority of its own voters, so the question is whether their supporters overlap.
  const [blue, purple] = sides.map(({ node, name }) =>
    support && rivalSupport
      ? buildSupportGroup(node === main ? support : rivalSupport, conceals, name)
      : buildGroup(name, node.voters),
  )
  return [blue, purple]
}

/**
 * Returns the group for one set of voters. It counts the support if the first of `users` uses that set, and
 * otherwise says which nodes do.
 * @param {string} name  Text such as "the old voters".
 * @param {number} voters  A bitset of node IDs.
 * @param {NodeState[]} users  The result of listConfigurationUsers.
 * @param {Support | undefined} support
 * @param {boolean} conceals  Whether to leave out what could answer an open question.
 */
function buildConfigurationGroup(name, voters, users, support, conceals) {
  const title = capitalize(name.replace(/^the /, ''))
  const [main] = users
  const mainSets = getVoterSets(main)

  // A count would give away that a leader outside its own configuration does not count itself.
  const hidesCount = conceals && !mainSets.some(set => set & (1 << main.id))
  if (support && !hidesCount && mainSets.includes(voters)) return buildVoterGroup(title, voters, support, conceals)

  const usedBy = toNodeSet(users.filter(node => getVoterSets(node).includes(voters)))
  return buildIdleGroup(title, voters, usedBy)
}

/**
 * Lists the running nodes whose configuration matters, starting with the candidates and leaders of the highest term. A
 * follower's does not matter if it is not a voter in it, or if it is still catching up on the cluster's history.
 * @param {State} state
 * @returns {NodeState[]}
 */
function listConfigurationUsers({ nodes }) {
  const catchingUp = nodes.reduce((set, { joining }) => set | joining, 0)
  return nodes
    .filter(node => isContender(node) || (node.up && (node.voters | node.oldVoters) & ~catchingUp & (1 << node.id)))
    .sort((a, b) => Number(isContender(b)) - Number(isContender(a)) || b.term - a.term || b.role - a.role)
}

/**
 * Returns a node that uses other voters than `main` does. It prefers a candidate or a leader, and then the node whose
 * voters differ the most, because their majorities are the least likely to overlap with those of `main`.
 * @param {NodeState} main
 * @param {NodeState[]} users
 * @returns {NodeState | undefined}
 */
function findDissenter(main, users) {
  const others = users.filter(node => getVoterSets(node).some(set => set !== main.voters))
  /** @param {NodeState} node */
  const difference = node => countNodes(node.voters ^ main.voters)
  return others.find(isContender) ?? others.sort((a, b) => difference(b) - difference(a))[0]
}

/**
 * Names the voters of two nodes "old" and "new" if one node's configuration comes before the other's in the same log.
 * @param {NodeState} a
 * @param {NodeState} b
 * @returns {{node: NodeState, name: string}[]} the old voters first
 */
function nameConfigurations(a, b) {
  const indexA = findConfigurationIndex(a)
  const indexB = findConfigurationIndex(b)
  const [older, newer] = indexA <= indexB ? [a, b] : [b, a]
  const olderIndex = Math.min(indexA, indexB)

  const isOrdered = indexA !== indexB && hasEntry(newer, olderIndex, older.log.term(olderIndex))
  if (!isOrdered) return [older, newer].map(node => ({ node, name: `${nodeName(node.id)}’s voters` }))
  return [
    { node: older, name: 'the old voters' },
    { node: newer, name: 'the new voters' },
  ]
}

/**
 * @param {NodeState} node
 * @returns {number} the index of the last configuration entry, or else that of the snapshot
 */
const findConfigurationIndex = ({ log }) =>
  log.firstIndex + log.slice().findLastIndex(entry => entry.kind === 'members')

/**
 * Reports whether a node's configuration is joint and comes from the supported entry.
 * @param {NodeState} node
 * @param {Support} support
 */
function usesJointEntry(node, { entry, nodes }) {
  const storesEntry = (nodes & (1 << node.id)) !== 0
  return storesEntry && node.oldVoters !== 0 && findConfigurationIndex(node) === entry?.index
}

/**
 * Colors the groups that have members and, unless `conceals` is set, finds their overlap.
 * @param {GroupPair} pair
 * @param {boolean} conceals
 * @returns {Quorums}
 */
function compareGroups(pair, conceals) {
  const groups = pair.flatMap((group, i) => (group?.members.length ? { ...group, color: COLORS[i] } : []))
  if (groups.length < 2 || conceals) return { groups, shared: [], areDisjoint: false }

  const shared = groups[0].members.filter(id => groups[1].members.includes(id))
  // The two sets of voters of a joint configuration need not overlap, because every decision needs both.
  const areMajorities = groups.every(({ verdict, chip }) => verdict === 'majority' && !chip)
  return { groups, shared, areDisjoint: areMajorities && shared.length === 0 }
}

/**
 * @param {Quorums} quorums
 * @returns {string} the content of the outlines for screen readers, or '' if there are none
 */
export function describeQuorums({ groups, shared, areDisjoint }) {
  const sentences = groups.map(({ titles, members, statuses, chip }) => {
    const marked = chip?.nodes.length ? ` (${nodeNames(chip.nodes)})` : ''
    // The marked nodes follow the first clause, as in "2 store entry 3 (N-1 and N-2), a majority".
    const [fullStatus] = statuses
    const endOfFirstClause = /,|$/
    const status = fullStatus.replace('#', 'entry ').replace(endOfFirstClause, end => marked + end)
    return `${titles[0]}: ${nodeNames(members)}; ${status}.`
  })

  if (shared.length > 0) sentences.push(`In both: ${nodeNames(shared)}.`)
  if (areDisjoint) sentences.push('No node is in both.')
  return sentences.join(' ')
}
