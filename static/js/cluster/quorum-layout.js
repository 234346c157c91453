/**
 * Computes the shapes of the quorum outlines, and places their labels, tags and chips. All lengths are in pixels.
 *
 * @typedef {Quorums['groups'][number]} Group
 *
 * @typedef {object} Outline  Each shape is the area within `radius` of a convex polygon, which
 *   may be a line or a point.
 * @property {Group} group
 * @property {Point[][]} shapes  One polygon through the members' centers in clockwise order, or one
 *   point for each member.
 * @property {number} radius
 *
 * @typedef {{font: number, padding: number, lineHeight: number, dotSpacing: number}} LabelMetrics
 * @typedef {Box & {group: Group, title: string, status: string, metrics: LabelMetrics, anchor: Point}} QuorumLabel
 *   `anchor` is the nearest point of the outline.
 * @typedef {Box & {text: string, font: number, anchor?: Point}} QuorumTag  An anchor is on the edge of
 *   a node in both groups.
 *
 * @typedef {object} QuorumLayout
 * @property {Outline[]} outlines
 * @property {QuorumLabel[]} labels  No labels if the view is too small for them.
 * @property {QuorumTag[]} tags
 * @property {(QuorumTag & {color: string})[]} chips
 *
 * @typedef {Surroundings & {linePoints: Point[], hasMessages: boolean}} QuorumSurroundings  Labels try not to cover
 *   `linePoints`. Pending messages have priority over the tag "In both" for the space inside the ring.
 */
import { clamp } from '../model/clamp.js'
import { findBarrierCrossing } from './barriers.js'
import { boxesOverlap, distanceFromBox } from './occupancy.js'
import { clientBox, outlineGaps, sideMargin } from './ring-layout.js'

/** @import { Surroundings } from './annotations.js' */
/** @import { Point } from './curves.js' */
/** @import { Box } from './occupancy.js' */
/** @import { Quorums } from './quorums.js' */
/** @import { Ring } from './ring-layout.js' */

/** In a ring of this many nodes, an outline would pass too close to the nodes that it leaves out. */
const MIN_NODES_FOR_HALOS = 7

/** How close an outline may come to the center of a node that it leaves out, as a fraction of the node's radius. */
const OUTSIDER_CLEARANCE = 0.85
/** The smallest factor by which the gap between a node and its halo is scaled. */
const MIN_HALO_SCALE = 0.6

/** A chip's font size in pixels, its size in ems, and its offset from the node's center in node radii. */
const CHIP_FONT = { size: 11.5, min: 11 }
const CHIP_EMS = { padding: 0.7, height: 1.45 }
const CHIP_OFFSET = { outward: 0.45, upward: 0.75 }

/** The distance in pixels within which a label counts as covering a line. */
const LINE_CLEARANCE = 4

/** The number of positions along each side of the view that are tried for a label. */
const GRID_SIZE = 32

/**
 * The forms of a label, from largest to smallest. `wording` is an index into a group's titles and
 * statuses. See COSTS for `cost`.
 */
const LABEL_FORMS = [
  { wording: 0, hasStatus: true, font: 13, padding: 10, lineHeight: 19, dotSpacing: 14, cost: 0 },
  { wording: 0, hasStatus: true, font: 11.5, padding: 6, lineHeight: 15.5, dotSpacing: 11, cost: 25 },
  { wording: 1, hasStatus: true, font: 11, padding: 5, lineHeight: 15, dotSpacing: 10, cost: 65 },
  { wording: 1, hasStatus: false, font: 11, padding: 4, lineHeight: 13, dotSpacing: 8.5, cost: 190 },
]

/** The cost of each flaw in a label's position, as the equivalent distance from its outline. */
const COSTS = { insideRing: 260, coversLine: 50, idleClient: 60, nearerToOther: 70, offCenter: 0.15 }

/**
 * Lays out the outlines, and reserves the areas of their labels in `surroundings.occupied`.
 * @param {Quorums} quorums
 * @param {QuorumSurroundings} surroundings
 * @returns {QuorumLayout}
 */
export function layoutQuorums(quorums, surroundings) {
  const outlines = buildOutlines(quorums.groups, surroundings.ring)
  const chips = placeChips(quorums.groups, surroundings)
  const warning = quorums.areDisjoint ? placeDisjointTag(surroundings) : []
  const labels = placeLabels(outlines, surroundings)
  return {
    outlines,
    labels,
    chips,
    tags: [...warning, ...placeSharedTag(quorums.tagged ?? quorums.shared, surroundings)],
  }
}

/**
 * Math.hypot is several times slower, and a layout measures thousands of distances.
 * @param {Point} a
 * @param {Point} b
 */
const distance = (a, b) => Math.sqrt((a[0] - b[0]) ** 2 + (a[1] - b[1]) ** 2)

/**
 * @param {Box} box
 * @param {Point} point
 * @returns {Point} the point of the box that is nearest to `point`
 */
const clampToBox = ({ x, y, width, height }, point) => [
  clamp(point[0], x - width / 2, x + width / 2),
  clamp(point[1], y - height / 2, y + height / 2),
]

/**
 * @param {Box} box
 * @param {Point} point
 */
const distanceToBox = (box, point) => distanceFromBox(box, point[0], point[1])

/**
 * @param {Point[][]} shapes
 * @param {Point} point
 * @returns {Point} the point on the polygons' edges that is nearest to `point`
 */
function findNearestPoint(shapes, point) {
  let nearest = shapes[0][0]
  let shortest = Infinity
  for (const corners of shapes) {
    for (let i = 0; i < corners.length; i++) {
      const candidate = findNearestOnSegment(corners[i], corners[(i + 1) % corners.length], point)
      const length = distance(candidate, point)
      if (length >= shortest) continue
      nearest = candidate
      shortest = length
    }
  }
  return nearest
}

/**
 * @param {Point} a
 * @param {Point} b
 * @param {Point} point
 * @returns {Point}
 */
function findNearestOnSegment(a, b, point) {
  const dx = b[0] - a[0]
  const dy = b[1] - a[1]
  const fraction = clamp(((point[0] - a[0]) * dx + (point[1] - a[1]) * dy) / (dx * dx + dy * dy || 1), 0, 1)
  return [a[0] + fraction * dx, a[1] + fraction * dy]
}

/**
 * @param {Point} from
 * @param {Point} to
 * @param {number} length
 * @returns {Point} the point at `length` from `from` toward `to`
 */
function moveToward(from, to, length) {
  const share = length / (distance(from, to) || 1)
  return [from[0] + share * (to[0] - from[0]), from[1] + share * (to[1] - from[1])]
}

/**
 * Returns one outline around each group. If one of them would cut into a node that is not a member, every member gets
 * its own halo instead.
 * @param {Group[]} groups
 * @param {Ring} ring
 * @returns {Outline[]}
 */
function buildOutlines(groups, ring) {
  /**
   * @param {number} id
   * @returns {Point}
   */
  const center = id => [ring.nodes[id - 1].x, ring.nodes[id - 1].y]
  const gaps = outlineGaps(ring)

  // The nodes lie on a circle in ID order, so the members are the corners of a convex polygon.
  const hulls = groups.map((group, i) => ({
    group,
    shapes: [group.members.map(center)],
    radius: ring.nodeRadius + gaps[i],
  }))

  /** @param {Outline} outline */
  const cutsNode = ({ group, shapes, radius }) => {
    const clearance = radius + OUTSIDER_CLEARANCE * ring.nodeRadius
    const outsiders = ring.nodes.filter(({ id }) => !group.members.includes(id)).map(({ id }) => center(id))
    return outsiders.some(point => distance(findNearestPoint(shapes, point), point) < clearance)
  }
  if (ring.nodes.length < MIN_NODES_FOR_HALOS && !hulls.some(cutsNode)) return hulls

  // The halos shrink, within a limit, until the outer one reaches only halfway to the next node.
  const room = distance(center(1), center(2)) / 2 - ring.nodeRadius
  const shrink = clamp(room / gaps[groups.length - 1], MIN_HALO_SCALE, 1)
  return groups.map((group, i) => ({
    group,
    shapes: group.members.map(id => [center(id)]),
    radius: ring.nodeRadius + shrink * gaps[i],
  }))
}

/**
 * Places a chip on the upper, outer edge of each node that counts.
 * @param {Group[]} groups
 * @param {Surroundings} surroundings
 */
function placeChips(groups, { ring, occupied, measure }) {
  const font = Math.max(CHIP_FONT.min, CHIP_FONT.size * ring.scale)
  return ring.nodes.flatMap(node => {
    const { chip, color = '' } = groups.find(group => group.chip?.nodes.includes(node.id)) ?? {}
    if (!chip) return []

    const width = measure(chip.text, font, /* weight */ 700) + CHIP_EMS.padding * font
    const height = CHIP_EMS.height * font
    const isLeftOfCenter = node.x < ring.x - 1
    const side = isLeftOfCenter ? -1 : 1
    const preferredX = node.x + side * (CHIP_OFFSET.outward * ring.nodeRadius + width / 2)
    const preferredY = node.y - CHIP_OFFSET.upward * ring.nodeRadius

    // The chip stays a pixel inside the view.
    const x = clamp(preferredX, width / 2 + 1, ring.width - width / 2 - 1)
    const y = Math.max(preferredY, height / 2 + 1)
    const box = { x, y, width, height }
    occupied.add(box)
    return [{ ...box, text: chip.text, font, color }]
  })
}

/**
 * Lists the free positions of a box, cheapest first.
 * @param {number} width
 * @param {number} height
 * @param {Surroundings} surroundings
 * @param {(box: Box) => number} getCost
 * @returns {{box: Box, cost: number}[]}
 */
function listFreeSpots(width, height, { ring, occupied }, getCost) {
  const margin = 1.5
  /**
   * Returns the center of a box of length `size` at one step of the grid, along a side of length `total`.
   * @param {number} size
   * @param {number} total
   * @param {number} step
   */
  const position = (size, total, step) => size / 2 + margin + ((total - size - 2 * margin) * step) / GRID_SIZE

  const paddedWidth = width + 2 * sideMargin(ring)
  const spots = []
  for (let column = 0; column <= GRID_SIZE; column++) {
    for (let row = 0; row <= GRID_SIZE; row++) {
      const box = { x: position(paddedWidth, ring.width, column), y: position(height, ring.height, row), width, height }
      if (occupied.isFree(box, /* margin */ 1)) spots.push({ box, cost: getCost(box) })
    }
  }
  return spots.sort((a, b) => a.cost - b.cost)
}

/**
 * Returns the cost of what a box covers: the inside of the ring, where messages travel, a line, or a client's place.
 * @param {Box} box
 * @param {QuorumSurroundings} surroundings
 */
function measureObstruction(box, { ring, barriers, linePoints }) {
  const { x, y, width, height } = box
  const left = x - width / 2
  const right = x + width / 2
  const top = y - height / 2
  const bottom = y + height / 2

  // A barrier that passes through the box crosses one of its diagonals.
  const coversBarrier =
    findBarrierCrossing(barriers, [left, top], [right, bottom]) < 1 ||
    findBarrierCrossing(barriers, [left, bottom], [right, top]) < 1
  const coversLine = coversBarrier || linePoints.some(point => distanceToBox(box, point) < LINE_CLEARANCE)

  // This is the radius of the largest circle inside the polygon of the nodes.
  const innerRadius = ring.radius * Math.cos(Math.PI / Math.max(ring.nodes.length, 3))
  const isInside = distanceToBox(box, [ring.x, ring.y]) < innerRadius
  const coversClient = ring.clients.some(client => boxesOverlap(box, clientBox(client, ring), /* margin */ 0))

  return (isInside ? COSTS.insideRing : 0) + (coversLine ? COSTS.coversLine : 0) + (coversClient ? COSTS.idleClient : 0)
}

/**
 * Returns the points of an outline at which its label looks best: outside the ring, between two neighboring members if
 * there are any, and otherwise beside a member.
 * @param {Outline} outline
 * @param {Ring} ring
 * @returns {Point[]}
 */
function listPreferredPoints({ group: { members }, radius }, { nodes, x, y }) {
  const next = (/** @type {number} */ id) => (id % nodes.length) + 1
  const neighbors = members.filter(id => members.includes(next(id))).map(id => [id, next(id)])
  const pairs = neighbors.length > 0 ? neighbors : members.map(id => [id, id])

  return pairs.map(([a, b]) => {
    const from = nodes[a - 1]
    const to = nodes[b - 1]
    // A negative length moves the pair's midpoint away from the ring's center, onto the outline.
    return moveToward([(from.x + to.x) / 2, (from.y + to.y) / 2], [x, y], -radius)
  })
}

/**
 * @param {Box} box
 * @param {Outline} outline
 * @returns {{anchor: Point, gap: number}} the outline's nearest point, and its distance, which is
 *   negative if the box covers it
 */
function measureGap(box, { shapes, radius }) {
  const nearest = findNearestPoint(shapes, clampToBox(box, findNearestPoint(shapes, [box.x, box.y])))
  return { anchor: moveToward(nearest, clampToBox(box, nearest), radius), gap: distanceToBox(box, nearest) - radius }
}

/**
 * Lists the possible labels of an outline in one form, cheapest first.
 * @param {Outline} outline
 * @param {Outline | undefined} other  The second outline, to which the label should not seem to belong.
 * @param {typeof LABEL_FORMS[number]} form
 * @param {QuorumSurroundings} surroundings
 */
function listLabelSpots(outline, other, form, surroundings) {
  const { ring, measure } = surroundings
  const { group } = outline
  const scale = Math.max(ring.scale, 1)
  const font = form.font * scale
  const padding = form.padding * scale
  const lineHeight = form.lineHeight * scale
  const dotSpacing = form.dotSpacing * scale

  const title = group.titles[form.wording]
  const status = form.hasStatus ? group.statuses[form.wording] : ''
  const gapAfterDots = 0.3 * font
  const statusTextWidth = status ? gapAfterDots + measure(status, font, /* weight */ 500) : 0
  const statusWidth = group.dots.length * dotSpacing + statusTextWidth
  const width = Math.max(measure(title, font, /* weight */ 600), statusWidth) + 2 * padding
  const height = 2 * lineHeight + padding

  const idealGap = -4 * scale // The label slightly overlaps its outline.
  const preferred = listPreferredPoints(outline, ring)
  const spots = listFreeSpots(width, height, surroundings, box => {
    const { gap } = measureGap(box, outline)
    const isNearerToOther = other && measureGap(box, other).gap < Math.max(gap, 0)
    const offCenter = Math.min(...preferred.map(point => distance(point, [box.x, box.y])))
    const distanceCost = (Math.abs(gap - idealGap) + COSTS.offCenter * offCenter) / scale
    return distanceCost + (isNearerToOther ? COSTS.nearerToOther : 0) + measureObstruction(box, surroundings)
  })
  return { spots, content: { group, title, status, metrics: { font, padding, lineHeight, dotSpacing } } }
}

/**
 * Returns the cheapest boxes, one from each list, that do not overlap.
 * @param {{box: Box, cost: number}[][]} lists  One or two lists, each with its cheapest spot first.
 * @returns {{boxes: Box[], cost: number}} an infinite cost if there are none
 */
function chooseSpots([first, second]) {
  let best = { boxes: /** @type {Box[]} */ ([]), cost: Infinity }
  for (const { box, cost } of first) {
    if (!second) return { boxes: [box], cost }

    // The lists are sorted, so no later pair can cost less than this bound.
    const lowerBound = cost + (second[0]?.cost ?? Infinity)
    if (lowerBound >= best.cost) break

    const partner = second.find(spot => !boxesOverlap(box, spot.box, /* margin */ 2))
    if (partner && cost + partner.cost < best.cost) best = { boxes: [box, partner.box], cost: cost + partner.cost }
  }
  return best
}

/**
 * Places the labels together, because the best place for one can leave no room for the other.
 * @param {Outline[]} outlines
 * @param {QuorumSurroundings} surroundings
 */
function placeLabels(outlines, surroundings) {
  if (outlines.length === 0) return []

  let best = { labels: /** @type {QuorumLabel[]} */ ([]), cost: Infinity }
  for (const form of LABEL_FORMS) {
    const formCost = outlines.length * form.cost
    if (formCost >= best.cost) break // The remaining forms cost even more.

    // There are at most two outlines, so the other one is at 1 - i.
    const options = outlines.map((outline, i) => listLabelSpots(outline, outlines[1 - i], form, surroundings))
    const { boxes, cost } = chooseSpots(options.map(({ spots }) => spots))
    const labels = boxes.map((box, i) => ({
      ...box,
      ...options[i].content,
      anchor: measureGap(box, outlines[i]).anchor,
    }))
    if (cost + formCost < best.cost) best = { labels, cost: cost + formCost }
  }

  for (const label of best.labels) surroundings.occupied.add(label)
  return best.labels
}

/**
 * Reserves the cheapest free spot for a tag. An infinite cost rules a spot out.
 * @param {string} text
 * @param {Surroundings} surroundings
 * @param {(box: Box) => number} getCost
 * @returns {QuorumTag[]} one tag, or none if there is no space
 */
function placeTag(text, surroundings, getCost) {
  const { ring, occupied, measure } = surroundings
  const font = Math.max(11, Math.min(12.5 * ring.scale, 0.36 * ring.nodeRadius))
  const width = measure(text, font, /* weight */ 600) + 1.4 * font
  const height = 1.9 * font

  const [spot] = listFreeSpots(width, height, surroundings, getCost)
  if (!spot || spot.cost === Infinity) return []
  occupied.add(spot.box)
  return [{ ...spot.box, text, font }]
}

/** @param {Surroundings} surroundings */
function placeDisjointTag(surroundings) {
  const { ring } = surroundings
  return placeTag('No node in both', surroundings, ({ x, y }) => distance([x, y], [ring.x, ring.y]))
}

/**
 * Places the tag beside one of the nodes in both groups, and nearer to it than to any other node.
 * @param {number[]} shared
 * @param {QuorumSurroundings} surroundings
 */
function placeSharedTag(shared, surroundings) {
  if (shared.length === 0) return []
  const { ring } = surroundings

  const [, outerGap] = outlineGaps(ring)
  const tags = placeTag('In both', surroundings, box => {
    const { id, gap } = findNearestNode(box, ring)
    if (!shared.includes(id) || gap > 2 * ring.nodeRadius) return Infinity

    const obstruction = measureObstruction(box, surroundings)
    const blocksMessages = surroundings.hasMessages && obstruction >= COSTS.insideRing
    if (blocksMessages) return Infinity

    // The best spot is 4 pixels beyond the outer outline.
    return Math.abs(gap - outerGap - 4) + obstruction
  })

  return tags.map(tag => {
    const { center } = findNearestNode(tag, ring)
    return { ...tag, anchor: moveToward(center, [tag.x, tag.y], ring.nodeRadius) }
  })
}

/**
 * Returns the node that is nearest to a box, with the gap between their edges.
 * @param {Box} box
 * @param {Ring} ring
 */
function findNearestNode(box, { nodes, nodeRadius }) {
  const candidates = nodes.map(({ id, x, y }) => {
    const center = /** @type {Point} */ ([x, y])
    return { id, center, gap: distanceToBox(box, center) - nodeRadius }
  })
  return candidates.reduce((nearest, node) => (node.gap < nearest.gap ? node : nearest))
}
