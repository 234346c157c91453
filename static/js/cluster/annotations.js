/**
 * Builds and places the annotations beside each node in the cluster view, such as "x = 2", "down" and "voted
 * for N-1".
 *
 * @typedef {{text: string, tone: 'warn'|'vote'|'muted'|'text'|'client'}} NodeRemark  One fact about a node or client,
 *   such as "down". `tone` names a theme color.
 * @typedef {NodeRemark & Box & {font: number}} Annotation  The text displayed beside a node.
 */
import { capitalize, nodeRoleName } from '../model/text/format.js'
import { nodeName, nodeNames, pluralize } from '../model/text/names.js'
import { CANDIDATE, CLOCK_FROZEN, PRE_CANDIDATE, isClient } from '../model/journal/types.js'
import { findBarrierCrossing } from './barriers.js'
import { distanceFromBox } from './occupancy.js'
import { LINE_HEIGHT, sideMargin } from './ring-layout.js'
import { isHidden } from '../model/teaching/hidden.js'
import { nonVoterStatus } from '../model/text/member-status.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { State } from '../model/journal/types.js' */
/** @import { ClusterScene } from './cluster-scene.js' */
/** @import { Point } from './curves.js' */
/** @import { NodeValue } from './node-values.js' */
/** @import { Box } from './occupancy.js' */
/** @import { NodePosition } from './ring-layout.js' */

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
 * Lists the facts that may be displayed beside each node.
 * @param {Journal} journal
 * @param {State} state
 * @param {{groups: number[], inMinority: boolean[]}} sides
 * @param {Set<number>} candidates  The IDs of the nodes whose votes are being tallied.
 * @returns {NodeRemark[][]} the remarks for each node, indexed by node ID, most important first
 */
export function buildRemarks(journal, state, { groups, inMinority }, candidates) {
  return state.nodes.map(node => {
    if (!node.id) return [] // Node IDs start at 1.

    const votedForCandidate =
      candidates.has(node.votedFor) && state.nodes[node.votedFor].term === node.term && node.votedFor !== node.id
    const isCampaigning = node.role === CANDIDATE || node.role === PRE_CANDIDATE
    const memberStatus = nonVoterStatus(journal, state, node)
    const partitionText = ['partitioned', ...namesOfDistantPeers(groups, node.id)].join(' with ')

    /** @type {[applies: boolean | number, text: string, tone: NodeRemark['tone']][]} */
    const remarks = [
      [!node.up, 'down', 'warn'],
      [node.paused, node.paused === CLOCK_FROZEN ? 'frozen (clock included)' : 'paused', 'warn'],
      [inMinority[node.id], partitionText, 'warn'],
      [node.transferTarget, `transferring leadership to ${nodeName(node.transferTarget)}`, 'vote'],
      [node.up && memberStatus !== '', memberStatus, 'muted'],
      [node.unflushedWrites, pluralize(node.unflushedWrites, 'unflushed write'), 'muted'],
      [node.up && isCampaigning, nodeRoleName(node), 'vote'],
      [node.up && votedForCandidate, `voted for ${nodeName(node.votedFor)}`, 'vote'],
    ]
    return remarks
      .filter(([applies]) => applies)
      .filter(([, , tone]) => tone !== 'vote' || !isHidden('roles'))
      .map(([, text, tone]) => ({ text, tone }))
  })
}

/** @typedef {Pick<ClusterScene, 'ring'|'barriers'|'occupied'|'measure'>} Surroundings */

/** The distance between the lines of an annotation, as a multiple of its font size. */
export const ANNOTATION_LINE_SPACING = 1.2
/** The preferred distance between an annotation and the path of a message, in unscaled pixels. */
const LABEL_ROOM = 20
/** The widest label of a value, in pixels at scale 1. */
const MAX_VALUE_WIDTH = 110
/** In a narrower view, the messages need all the space inside the ring. It is in pixels at scale 1. */
const MIN_WIDTH_FOR_INSIDE = 300

/** The space between a label and its node in each direction, in pixels. */
const NODE_GAP = { horizontal: 5, vertical: 2, diagonal: 2, tightest: 1.2 }
/** The space between a label and the edges of the view, in pixels. */
const VIEW_GAP = { horizontal: 2, vertical: 1.1 }
/** The x and y of the point at 45° on a unit circle, rounded up. */
const DIAGONAL = 0.72

/**
 * Lists the positions for a label that touches a node, starting on the outside of the ring, where few messages travel.
 * @param {NodePosition} node
 * @param {number} width
 * @param {number} height
 * @param {Surroundings['ring']} ring
 * @returns {{outside: Box[], inside: Box[]}}
 */
function listSpots(node, width, height, ring) {
  // In the offsets below, positive values lead away from the ring's center.
  const outwardX = node.x < ring.x - 1 ? -1 : 1
  const outwardY = node.y < ring.y - 1 ? -1 : 1
  /** @param {number[]} offset */
  const toBox = ([x, y]) => ({ x: node.x + outwardX * x, y: node.y + outwardY * y, width, height })
  const roomX = outwardX < 0 ? node.x : ring.width - node.x
  const roomY = outwardY < 0 ? node.y : ring.height - node.y

  // At these offsets, the label just clears the node horizontally, vertically or diagonally.
  const clearX = node.radius + NODE_GAP.horizontal * ring.scale + width / 2
  const clearY = node.radius + NODE_GAP.vertical + height / 2
  const diagonal = DIAGONAL * node.radius + NODE_GAP.diagonal
  const cornerX = diagonal + width / 2
  const cornerY = diagonal + height / 2

  // The highest or lowest position beside the node that stays within the view.
  const edgeY = Math.min(cornerY, roomY - height / 2 - VIEW_GAP.vertical)
  const nearestY = Math.max(0, edgeY - height / 2)
  const edgeX = Math.sqrt((node.radius + NODE_GAP.tightest) ** 2 - nearestY ** 2) + width / 2
  // A label above or below a node at the edge of the view slides inward.
  const inward = Math.min(0, roomX - width / 2 - VIEW_GAP.horizontal - sideMargin(ring))

  const outside = [
    [clearX, 0],
    [clearX - 3, 0.5 * node.radius], // Off the node's axis, its edge curves away, so the label can be closer.
    [edgeX, edgeY],
    [inward, clearY],
    [width / 3, clearY],
    [cornerX, -cornerY],
  ]
  const inside = [
    [-clearX, 0],
    [inward, -clearY],
    [-cornerX, -cornerY],
    [-cornerX, cornerY],
    [-width / 3, -clearY],
  ]
  const messagesNeedInside = !ring.compact && !isClient(node.id) && ring.width < MIN_WIDTH_FOR_INSIDE * ring.scale
  return { outside: outside.map(toBox), inside: messagesNeedInside ? [] : inside.map(toBox) }
}

/**
 * Reports whether a node's label can go in a box, which must be free, on the node's side of any partition, and closer
 * to that node than to any other.
 * @param {Box} box
 * @param {NodePosition} node
 * @param {Surroundings} surroundings
 */
function canPlace(box, node, { ring, barriers, occupied }) {
  const { x, y, width, height } = box
  const gapToViewEdge = Math.min(x, ring.width - x) - width / 2
  if (gapToViewEdge < sideMargin(ring) || !occupied.isFree(box, /* margin */ 1)) return false

  const corners = [-1, 1].flatMap(i =>
    [-1, 1].map(j => /** @type {Point} */ ([x + (i * width) / 2, y + (j * height) / 2])),
  )
  // A crossing is a fraction of the way to the corner, and is 1 if no barrier lies in between.
  const isOnNodeSide = corners.every(corner => findBarrierCrossing(barriers, [node.x, node.y], corner) >= 1)
  if (!isOnNodeSide) return false

  const distance = distanceFromBox(box, node.x, node.y)
  return ring.nodes.every(other => other.id === node.id || distanceFromBox(box, other.x, other.y) > distance)
}

/**
 * Reserves a box beside a node.
 * @param {'outside'|'inside'} area  The side of the ring.
 * @param {number} width
 * @param {number} height
 * @param {NodePosition} node
 * @param {Surroundings} surroundings
 * @returns {Box|undefined} the box, unless there is no space
 */
export function placeBox(area, width, height, node, surroundings) {
  const box = listSpots(node, width, height, surroundings.ring)[area].find(spot => canPlace(spot, node, surroundings))
  if (box) surroundings.occupied.add(box)
  return box
}

/** The font sizes of annotations, in pixels at scale 1. */
const FONT_SIZE = 12.5
const MIN_FONT_SIZE = 11
/** The space above and below a value's text together, in ems. */
const VALUE_PADDING = 0.4

/**
 * Places the value of a node's state machine beside the node, abbreviated as far as necessary.
 * @param {NodeValue} value
 * @param {NodePosition} node
 * @param {Surroundings} surroundings
 * @returns {Annotation[]} one annotation, or none if there is no space
 */
export function placeValue({ labels, isUnset }, node, surroundings) {
  const { ring, measure } = surroundings
  const isLargeCluster = ring.nodes.length > 7
  const font = Math.max(MIN_FONT_SIZE, (isLargeCluster ? MIN_FONT_SIZE : FONT_SIZE) * ring.scale)
  const backgroundPadding = isUnset ? 0 : font
  const sizes = labels.map(text => {
    const lines = text.split('\n')
    const width = Math.max(...lines.map(line => measure(line, font, /* weight */ 600))) + backgroundPadding
    return { width, height: (lines.length * ANNOTATION_LINE_SPACING + VALUE_PADDING) * font }
  })

  // Even the shortest label outside the ring is better than one inside, where the messages travel.
  for (const area of /** @type {const} */ (['outside', 'inside'])) {
    for (const [i, { width, height }] of sizes.entries()) {
      const hasShorterLabel = i < labels.length - 1
      if (width > MAX_VALUE_WIDTH * ring.scale && hasShorterLabel) continue
      const box = placeBox(area, width, height, node, surroundings)
      if (box) return [{ ...box, text: labels[i], tone: isUnset ? 'muted' : 'text', font }]
    }
  }
  return []
}

/**
 * Places up to two remarks beside a node or client.
 * @param {NodeRemark[]} remarks
 * @param {NodePosition} node
 * @param {Surroundings} surroundings
 * @param {Point[]} line  Points along the lines that the text avoids if it can.
 * @returns {Annotation[]} one annotation, or none if there is no space
 */
export function placeAnnotation(remarks, node, surroundings, line) {
  const { ring, occupied, measure } = surroundings
  const font = FONT_SIZE * ring.scale
  // The partition line makes a plain "partitioned" redundant. A remark such as "partitioned with N-4" is kept.
  const shown = remarks.filter(({ text }) => text !== 'partitioned')

  // If two remarks do not fit, try the more important one alone.
  for (let count = Math.min(2, shown.length); count > 0; count--) {
    const texts = shown.slice(0, count).map(remark => remark.text)
    const text = capitalize(texts.join(', '))
    const { outside, inside } = listSpots(node, measure(text, font, /* weight */ 500), LINE_HEIGHT * ring.scale, ring)

    // Messages travel inside the ring, so a node's only remark that may go there is "Down".
    let spots = outside
    if (isClient(node.id)) spots = [...inside, ...outside]
    else if (text === 'Down') spots = [...outside, ...inside]
    const free = spots.filter(spot => canPlace(spot, node, surroundings))

    /** @param {number} gap */
    const findClearSpot = gap => free.find(spot => line.every(([x, y]) => distanceFromBox(spot, x, y) > gap))
    // A message's label needs room beside its line. Without that room, its arrow bends, possibly through the text.
    const box = findClearSpot(LABEL_ROOM * ring.scale) ?? findClearSpot(/* gap */ 2) ?? free[0]
    if (!box) continue

    occupied.add(box)
    return [{ ...box, text, tone: shown[0].tone, font }]
  }
  return []
}
