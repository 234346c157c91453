/**
 * Builds and places the annotations beside each node in the cluster view, such as "down", "partitioned" and "voted
 * for N-1".
 *
 * @typedef {import('../model/journal.js').Journal} Journal
 * @typedef {import('../model/types.js').State} State
 * @typedef {import('./ring-layout.js').Ring} Ring
 * @typedef {import('./occupancy.js').OccupancyMap} OccupancyMap
 * @typedef {import('../diagram/metrics.js').TextMeasurer} TextMeasurer
 * @typedef {{text: string, tone: 'warn'|'vote'|'muted', inTally: boolean}} NodeRemark  One fact about a node, such as
 *   "down". `inTally` is true if the vote count below the ring shows the same fact.
 * @typedef {Omit<NodeRemark, 'inTally'> & {id: number, x: number, y: number, font: number}} Annotation  The text displayed
 *   beside a node, centered on (x, y).
 */
import { nonVoterStatus } from '../model/membership.js'
import { nodeName, nodeNames } from '../model/names.js'
import { CLOCK_FROZEN } from '../model/types.js'
import { LINE_HEIGHT, HIGHLIGHT_WIDTH } from './ring-layout.js'

/** The largest cluster in which annotations show each node's vote. */
const MAX_NODES_FOR_VOTE_REMARKS = 7
/**
 * The minimum height of the ring of nodes, as a multiple of a node's radius, at which "voted for" annotations are
 * shown. A flatter ring needs the space for messages.
 */
const MIN_RING_HEIGHT = 4.5

/**
 * Returns the names of the other nodes on this node's side of a partition. The names are needed only if those nodes
 * are not drawn next to each other.
 * @param {number[]} groups
 * @param {number} id
 * @returns {string[]} a single formatted list of names, or an empty array if the nodes are adjacent
 */
function namesOfDistantPeers(groups, id) {
  const same = groups.flatMap((group, other) => (other && group === groups[id] ? [other] : []))
  const runStarts = same.filter(peer => !same.includes(peer > 1 ? peer - 1 : groups.length - 1))
  return runStarts.length > 1 ? [nodeNames(same.filter(peer => peer !== id))] : []
}

/**
 * @param {Journal} journal @param {State} state @param {{groups: number[], inMinority: boolean[]}} sides
 * @param {Set<number>} candidates  The IDs of the nodes whose votes are being tallied.
 * @returns {NodeRemark[][]} the remarks for each node, indexed by node ID, most important first
 */
export function buildRemarks(journal, state, { groups, inMinority }, candidates) {
  return state.nodes.map(n => {
    if (!n.id) return []
    const votedForCandidate = candidates.has(n.vote) && state.nodes[n.vote].term === n.term && n.vote !== n.id
    /** @type {[applies: boolean | number, text: string, tone: NodeRemark['tone'], inTally?: boolean][]} */
    const all = [
      [!n.up, 'down', 'warn'],
      [n.paused, n.paused === CLOCK_FROZEN ? 'frozen (clock included)' : 'paused', 'warn'],
      [inMinority[n.id], ['partitioned', ...namesOfDistantPeers(groups, n.id)].join(' with '), 'warn'],
      [n.target, `transferring leadership to ${nodeName(n.target)}`, 'vote'],
      [n.up && nonVoterStatus(journal, state, n) !== '', nonVoterStatus(journal, state, n), 'muted'],
      [n.writes, `${n.writes} unflushed ${n.writes === 1 ? 'write' : 'writes'}`, 'muted'],
      [
        n.up && votedForCandidate && state.nodes.length - 1 <= MAX_NODES_FOR_VOTE_REMARKS,
        `voted for ${nodeName(n.vote)}`,
        'vote',
        true,
      ],
    ]
    return all.filter(([applies]) => applies).map(([, text, tone, inTally = false]) => ({ text, tone, inTally }))
  })
}

/**
 * Places up to two remarks beside each node, preferring the outside of the ring, where no messages travel.
 * @param {NodeRemark[][]} remarks
 * @param {Ring} ring
 * @param {OccupancyMap} occupied
 * @param {TextMeasurer} measure
 * @returns {Annotation[]}
 */
export function placeAnnotations(remarks, ring, occupied, measure) {
  if (!ring.showsDetails) return []
  const { scale, y } = ring
  const isFlat = 2 * ring.ry < MIN_RING_HEIGHT * ring.r
  const font = 12 * scale
  return ring.nodes.flatMap(node => {
    const all = (remarks[node.id] ?? []).filter(remark => !isFlat || !remark.inTally)
    for (const selected of [all.slice(0, 2), all.slice(0, 1)]) {
      const text = selected.map(remark => remark.text).join(' · ')
      const w = measure(text, font, 600)
      const up = node.y < y - 1 ? -1 : 1
      const offset = node.r + (HIGHLIGHT_WIDTH + 0.5 * LINE_HEIGHT) * scale
      const side = node.x < ring.x ? -1 : 1
      /** @type {[number, number][]} */
      const positions = [
        [node.x, node.y + up * offset],
        [node.x + side * (node.r + (HIGHLIGHT_WIDTH + 5) * scale + w / 2), node.y + up * 0.5 * node.r],
        [node.x - side * (node.r + (HIGHLIGHT_WIDTH + 5) * scale + w / 2), node.y + up * 0.5 * node.r],
        [node.x, node.y - up * offset],
      ]
      const position = text && positions.find(([px, py]) => occupied.isFree({ x: px, y: py, w, h: font }, 1))
      if (!position) continue
      occupied.add({ x: position[0], y: position[1], w, h: font })
      return [{ id: node.id, text, tone: selected[0].tone, x: position[0], y: position[1], font }]
    }
    return []
  })
}
