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
  const cutsNode = ({ group, shapes, radius }) =>
    ring.nodes
      .filter(({ id }) => !group.members.includes(id))
      .some(({ id }) => distance(findNearestPoint(shapes, center(id)), center(id)) < radius + 0.85 * ring.nodeRadius)
  if (ring.nodes.length < MIN_NODES_FOR_HALOS && !hulls.some(cutsNode)) return hulls
  const room = distance(center(1), center(2)) / 2 - ring.nodeRadius
  const shrink = clamp(room / gaps[groups.length - 1], 0.6, 1)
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
  const font = Math.max(11, 11.5 * ring.scale)
  return ring.nodes.flatMap(node => {
    const { chip, color = '' } = groups.find(group => group.chip?.nodes.includes(node.id)) ?? {}
    if (!chip) return []
    const [width, height] = [measure(chip.text, font, 700) + 0.7 * font, 1.45 * font]
    const side = node.x < ring.x - 1 ? -1 : 1
    const x = clamp(node.x + side * (0.45 * ring.nodeRadius + width / 2), width / 2 + 1, ring.width - width / 2 - 1)
    const box = { x, y: Math.max(node.y - 0.75 * ring.nodeRadius, height / 2 + 1), width, height }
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
  /**
   * @param {number} size
   * @param {number} total
   * @param {number} step
   */
  const position = (size, total, step) => size / 2 + 1.5 + ((total - size - 3) * step) / GRID_SIZE
  const paddedWidth = width + 2 * sideMargin(ring)
  const spots = []
  for (let column = 0; column <= GRID_SIZE; column++) {
    for (let row = 0; row <= GRID_SIZE; row++) {
      const box = { x: position(paddedWidth, ring.width, column), y: position(height, ring.height, row), width, height }
      if (occupied.isFree(box, 1)) spots.push({ box, cost: getCost(box) })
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
  const [left, right, top, bottom] = [x - width / 2, x + width / 2, y - height / 2, y + height / 2]
  const coversBarrier =
    findBarrierCrossing(barriers, [left, top], [right, bottom]) < 1 ||
    findBarrierCrossing(barriers, [left, bottom], [right, top]) < 1
  const coversLine = coversBarrier || linePoints.some(point => distanceToBox(box, point) < 4)
  const innerRadius = ring.radius * Math.cos(Math.PI / Math.max(ring.nodes.length, 3))
  const isInside = distanceToBox(box, [ring.x, ring.y]) < innerRadius
  const coversClient = ring.clients.some(client => boxesOverlap(box, clientBox(client, ring), 0))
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
  return (neighbors.length > 0 ? neighbors : members.map(id => [id, id])).map(([a, b]) => {
    const [from, to] = [nodes[a - 1], nodes[b - 1]]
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
 * @param {Outline | undefined} other
 * @param {typeof LABEL_FORMS[number]} form
 * @param {QuorumSurroundings} surroundings
 */
function listLabelSpots(outline, other, form, surroundings) {
  const { ring, measure } = surroundings
  const { group } = outline
  const scale = Math.max(ring.scale, 1)
  const [font, padding, lineHeight, dotSpacing] = [form.font, form.padding, form.lineHeight, form.dotSpacing].map(
    size => size * scale,
  )
  const [title, status] = [group.titles[form.wording], form.hasStatus ? group.statuses[form.wording] : '']
  const statusWidth = group.dots.length * dotSpacing + (status ? 0.3 * font + measure(status, font, 500) : 0)
  const width = Math.max(measure(title, font, 600), statusWidth) + 2 * padding
  const preferred = listPreferredPoints(outline, ring)
  const spots = listFreeSpots(width, 2 * lineHeight + padding, surroundings, box => {
    const { gap } = measureGap(box, outline)
    const isNearerToOther = other && measureGap(box, other).gap < Math.max(gap, 0)
    const offCenter = Math.min(...preferred.map(point => distance(point, [box.x, box.y])))
    const fit = Math.abs(gap + 4 * scale) + COSTS.offCenter * offCenter
    return fit / scale + (isNearerToOther ? COSTS.nearerToOther : 0) + measureObstruction(box, surroundings)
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
    if (cost + (second[0]?.cost ?? Infinity) >= best.cost) break
    const partner = second.find(spot => !boxesOverlap(box, spot.box, 2))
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
  let best = { labels: /** @type {QuorumLabel[]} */ ([]), cost: Infinity }
  for (const form of LABEL_FORMS) {
    const formCost = outlines.length * form.cost
    if (outlines.length === 0 || formCost >= best.cost) break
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
 * @param {string} text
 * @param {Surroundings} surroundings
 * @param {(box: Box) => number} getCost
 * @returns {QuorumTag[]} one tag, or none if there is no space
 */
function placeTag(text, surroundings, getCost) {
  const { ring, occupied, measure } = surroundings
  const font = Math.max(11, Math.min(12.5 * ring.scale, 0.36 * ring.nodeRadius))
  const [spot] = listFreeSpots(measure(text, font, 600) + 1.4 * font, 1.9 * font, surroundings, getCost)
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
  /** @param {Box} box */
  const findNearestNode = box =>
    ring.nodes
      .map(({ id, x, y }) => ({
        id,
        center: /** @type {Point} */ ([x, y]),
        gap: distanceToBox(box, [x, y]) - ring.nodeRadius,
      }))
      .reduce((a, b) => (b.gap < a.gap ? b : a))
  const [, idealGap] = outlineGaps(ring)
  const tags = placeTag('In both', surroundings, box => {
    const { id, gap } = findNearestNode(box)
    if (!shared.includes(id) || gap > 2 * ring.nodeRadius) return Infinity
    const obstruction = measureObstruction(box, surroundings)
    if (surroundings.hasMessages && obstruction >= COSTS.insideRing) return Infinity
    return Math.abs(gap - idealGap - 4) + obstruction
  })
  return tags.map(tag => ({ ...tag, anchor: moveToward(findNearestNode(tag).center, [tag.x, tag.y], ring.nodeRadius) }))
}
