/**
 * Lays out the cluster view for one state of a run. Pending messages are placed separately, by placePills, because
 * they move on every frame during playback.
 *
 * @typedef {object} ClusterScene
 * @property {State} state
 * @property {Ring} ring
 * @property {NodePosition[]} clients  The clients that are sending a request, waiting, or receiving a response.
 *   A single node always has its clients beside it.
 * @property {Curve[]} waits  A line from each waiting client to the node that has its request.
 * @property {Barrier[]} barriers
 * @property {CutLink[]} cuts
 * @property {{curve: Curve, family: string}[]} drops  The paths of the messages that have just been dropped.
 * @property {Point[]} linePoints  Points along `waits` and `drops`, which pills try not to cover.
 * @property {NodeRemark[][]} remarks
 * @property {Annotation[]} annotations
 * @property {(NodeValue | null)[]} values
 * @property {RingTally[]} tallies
 * @property {PlacedTally[]} placedTallies  The parts of the tallies that fit.
 * @property {Quorums} quorums
 * @property {QuorumLayout} quorumLayout
 * @property {Box} overflowBox  The corner for the button that lists the unplaced messages.
 * @property {boolean} hasTimerLegend
 * @property {boolean} hasLinkHint
 * @property {(NodeTimer | null)[]} timers
 * @property {[number, number] | null} timePosition  The position of the time display, or null if timers are
 *   stopped or it does not fit.
 * @property {string[]} memberStatuses  Each node's non-voter status, indexed by node ID, or '' for a voter.
 * @property {Flight[]} flights
 * @property {OccupancyMap} occupied  The areas that messages must avoid.
 * @property {ViolationMarks} violated
 * @property {TextMeasurer} measure
 */
import { messageFamily } from '../model/text/format.js'
import { buildRemarks, placeAnnotation, placeValue } from './annotations.js'
import { analyzePartition, findBarrierCrossing, layoutBarriers } from './barriers.js'
import { connectAroundDiscs, sampleCurve, sliceCurve } from './curves.js'
import { groupPendingMessages } from './flights.js'
import { formatNodeValues } from './node-values.js'
import { boxesOverlap, distanceFromBox } from './occupancy.js'
import { layoutQuorums } from './quorum-layout.js'
import { findQuorums } from './quorums.js'
import { LINE_HEIGHT, clientBox, findPosition, linkHintBox, mapOccupancy, timerLegendBox } from './ring-layout.js'
import { listRingTallies, placeTally } from './ring-tallies.js'
import { computeTallies } from './tallies.js'
import { computeTimers } from '../model/history/election-timers.js'
import { isHidden } from '../model/teaching/hidden.js'
import { nonVoterStatus } from '../model/text/member-status.js'
import { findViolationMarks } from '../model/why/violation-marks.js'

/** @import { DiagramModel } from '../diagram/diagram.js' */
/** @import { TextMeasurer } from '../diagram/metrics.js' */
/** @import { NodeTimer } from '../model/history/election-timers.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { NodeState, State } from '../model/journal/types.js' */
/** @import { Message } from '../model/schema/schema.js' */
/** @import { ViolationMarks } from '../model/why/violation-marks.js' */
/** @import { Annotation, NodeRemark, Surroundings } from './annotations.js' */
/** @import { Barrier, CutLink } from './barriers.js' */
/** @import { Curve, Point } from './curves.js' */
/** @import { Flight } from './flights.js' */
/** @import { NodeValue } from './node-values.js' */
/** @import { Box, OccupancyMap } from './occupancy.js' */
/** @import { QuorumLayout } from './quorum-layout.js' */
/** @import { Quorums } from './quorums.js' */
/** @import { NodePosition, Ring } from './ring-layout.js' */
/** @import { PlacedTally, RingTally } from './ring-tallies.js' */

/** The number of recent events that are searched for a client's open request. */
const REQUEST_SEARCH_EVENTS = 1000

/** The kinds of events that can follow a drop without hiding the dropped message. */
const DROP_PRESERVING_EVENTS = new Set(['send', 'hold-at-link', 'lose', 'drop', 'section'])

/** The fraction of its path that a dropped message travels if no barrier stops it. */
const DROP_FRACTION = 0.75

/** How finely curves are sampled for `linePoints` and for `pathPoints`. */
const LINE_SAMPLES = 8
const PATH_SAMPLES = 32

/**
 * Lays out everything in the cluster view but the pills. Each part reserves its area in `occupied`, so the parts
 * that are placed first get the best positions.
 * @param {DiagramModel} model
 * @param {Ring} ring  The ring layout, which must have a position for every node.
 * @param {TextMeasurer} measure
 * @returns {ClusterScene}
 */
export function layoutCluster(model, ring, measure) {
  const { journal, cursor, config, lessonKey } = model
  const state = journal.at(cursor)
  const flights = groupPendingMessages(journal, state)
  const pending = flights.flatMap(flight => flight.messages.map(({ message }) => message))
  const dropped = findDroppedMessages(journal, cursor)

  const activity = ring.clients.map(client => findClientActivity(client, model, ring, pending, dropped))
  const clients = activity.filter(({ isActive }) => isActive || ring.nodes.length === 1).map(({ client }) => client)
  const occupied = mapOccupancy(ring)
  for (const client of clients) occupied.add(clientBox(client, ring))

  const sides = analyzePartition(state)
  const barriers = layoutBarriers(ring, sides)
  const surroundings = { ring, barriers, occupied, measure }

  const elections = computeTallies(journal, state).filter(tally => tally.family === 'vote')
  const remarks = buildRemarks(journal, state, sides, new Set(elections.map(tally => tally.node)))
  const timers = computeTimers(journal, state, config)
  const values = formatNodeValues(state.nodes, model.hidesUnset ? '' : lessonKey)

  // A waiting client's line would cover the line of its dropped message.
  const waits = activity.flatMap(({ client, waitsFor, hasDropped }) =>
    waitsFor && !hasDropped ? [connectAroundDiscs(client, waitsFor, ring.nodes)] : [],
  )
  const drops = layoutDrops(dropped, surroundings)

  // Labels avoid these points. `pathPoints` also covers the paths of the pending messages.
  const lines = [...waits, ...drops.map(drop => drop.curve)]
  const linePoints = lines.flatMap(curve => sampleCurve(curve, LINE_SAMPLES))
  const pathPoints = [...lines, ...listDistinctPaths(ring, pending)].flatMap(curve => sampleCurve(curve, PATH_SAMPLES))

  const quorums = findQuorums(model)
  const tallies = ring.isPlayground ? listRingTallies(journal, state) : []
  const placedTallies = tallies.flatMap(tally => placeTally(tally, surroundings))
  const quorumLayout = layoutQuorums(quorums, { ...surroundings, linePoints, hasMessages: pending.length > 0 })
  const overflowBox = findOverflowBox(ring, quorumLayout, occupied)
  const hasTimerLegend = placeTimerLegend(state, surroundings, pathPoints)

  // The values are placed before the remarks, so that they stay in place while remarks come and go.
  const annotations = [
    ...placeValues(model.hidesValues ? [] : values, quorumLayout, surroundings),
    ...placeWaitingRemarks(activity, surroundings, pathPoints),
    ...placeNodeRemarks({ state, remarks, quorums, quorumLayout }, surroundings, pathPoints),
  ]
  const hasLinkHint = model.access === 'act' && showsLinkHint(state, surroundings)

  return {
    state,
    ring,
    clients,
    waits,
    barriers,
    cuts: sides.cuts,
    drops,
    linePoints,
    remarks,
    annotations,
    values,
    tallies,
    placedTallies,
    quorums,
    quorumLayout,
    overflowBox,
    hasTimerLegend,
    hasLinkHint,
    timePosition: state.running && !ring.compact ? placeTimeDisplay(ring, occupied) : null,
    timers,
    memberStatuses: state.nodes.map(node => nonVoterStatus(journal, state, node)),
    flights,
    occupied,
    violated: findViolationMarks(model),
    measure,
  }
}

/**
 * Determines what a client is doing at the cursor. In the result, `waitsFor` is the node that owes the client a
 * response, and is set only while the client has no pending message.
 * @param {NodePosition} client
 * @param {DiagramModel} model
 * @param {Ring} ring
 * @param {Message[]} pending
 * @param {Message[]} dropped
 */
function findClientActivity(client, { journal, cursor }, ring, pending, dropped) {
  /** @param {Message} message */
  const involvesClient = ({ from, to }) => from === client.id || to === client.id
  const hasPending = pending.some(involvesClient)
  const hasDropped = dropped.some(involvesClient)
  const hasMessages = hasPending || hasDropped

  const waitsFor = hasPending ? undefined : ring.nodes[findAwaitedNode(journal, cursor, client.id) - 1]
  const hasJustActed = cursor > 0 && journal.event(cursor).node === client.id
  return { client, waitsFor, hasDropped, isActive: hasMessages || waitsFor || hasJustActed }
}

/**
 * Returns the paths of dropped messages, which end at the first barrier or else short of the receiver.
 * @param {Message[]} dropped
 * @param {Surroundings} surroundings
 */
function layoutDrops(dropped, { ring, barriers }) {
  return dropped.flatMap(message => {
    const [curve] = findPath(ring, message)
    if (!curve) return []

    const [start, , end] = curve
    const crossing = findBarrierCrossing(barriers, start, end)
    const traveled = crossing < 1 ? crossing : DROP_FRACTION
    return [{ curve: sliceCurve(curve, 0, traveled), family: messageFamily(message) }]
  })
}

/**
 * Returns one path for each link that carries any of the messages.
 * @param {Ring} ring
 * @param {Message[]} messages
 */
function listDistinctPaths(ring, messages) {
  const byLink = new Map(messages.map(message => [`${message.from} ${message.to}`, message]))
  return [...byLink.values()].flatMap(message => findPath(ring, message))
}

/**
 * Reserves the area of the election timer's legend, if timers are shown and nothing is in the way.
 * @param {State} state
 * @param {Surroundings} surroundings
 * @param {Point[]} pathPoints  Points along the lines that must not cross the legend.
 * @returns {boolean} whether the view has the legend
 */
function placeTimerLegend(state, { ring, barriers, occupied }, pathPoints) {
  const showsTimers = state.running > 0 && !isHidden('timers') && !state.nodes.some(node => node.foreign)
  if (!showsTimers) return false

  const legend = timerLegendBox(ring)
  if (!occupied.isFree(legend, 0) || isCrossed(legend, barriers, pathPoints)) return false
  occupied.add(legend)
  return true
}

/**
 * Reports whether to show the hint about cutting links to a user who can act.
 * @param {State} state
 * @param {Surroundings} surroundings
 */
function showsLinkHint(state, { ring, occupied }) {
  const offersLinks = ring.isPlayground && ring.nodes.length > 1
  const hasRoom = ring.corners.length > 0 || occupied.isFree(linkHintBox(ring), 0)
  const hasChangedLinks = state.links.some(Boolean) || state.nodes.some(node => node.linkOverrides.length > 0)
  return offersLinks && hasRoom && !hasChangedLinks
}

/**
 * Places each state machine's value beside its node.
 * @param {ClusterScene['values']} values
 * @param {QuorumLayout} quorumLayout
 * @param {Surroundings} surroundings
 */
function placeValues(values, quorumLayout, surroundings) {
  return surroundings.ring.nodes.flatMap(node => {
    const value = values[node.id]
    return value ? placeBeside(node, quorumLayout, spot => placeValue(value, spot, surroundings)) : []
  })
}

/**
 * Places the remark "waiting" beside each client that waits for a node, unless the ring is compact.
 * @param {ReturnType<typeof findClientActivity>[]} activity
 * @param {Surroundings} surroundings
 * @param {Point[]} pathPoints  Points along the lines that the text avoids if it can.
 */
function placeWaitingRemarks(activity, surroundings, pathPoints) {
  const { ring } = surroundings
  return activity.flatMap(({ client, waitsFor }) => {
    if (!waitsFor || ring.compact) return []
    // The client's name can be wider than its circle, and would then block the spots beside it.
    const widened = { ...client, radius: clientBox(client, ring).width / 2 }
    return placeAnnotation([{ text: 'waiting', tone: 'client' }], widened, surroundings, pathPoints)
  })
}

/**
 * Places each node's remarks beside it. A compact ring says only that a node is down or paused.
 * @param {Pick<ClusterScene, 'state'|'remarks'|'quorums'|'quorumLayout'>} scene
 * @param {Surroundings} surroundings
 * @param {Point[]} pathPoints  Points along the lines that the text avoids if it can.
 */
function placeNodeRemarks({ state, remarks, quorums, quorumLayout }, surroundings, pathPoints) {
  const { ring } = surroundings
  return ring.nodes.flatMap(node => {
    const shown = remarks[node.id]
      .filter(({ text }) => !ring.compact || text === 'down' || text === 'paused')
      .filter(remark => !isRedundant(remark, state.nodes[node.id], quorums))
    return placeBeside(node, quorumLayout, spot => placeAnnotation(shown, spot, surroundings, pathPoints))
  })
}

/**
 * Places an annotation beyond a node's quorum outlines, so that their lines do not cross it, or else next to the node.
 * @param {NodePosition} node
 * @param {ClusterScene['quorumLayout']} quorumLayout
 * @param {(node: NodePosition) => ClusterScene['annotations']} place
 */
function placeBeside(node, { outlines }, place) {
  const outline = outlines.findLast(({ group }) => group.members.includes(node.id))
  const placed = outline ? place({ ...node, radius: outline.radius }) : []
  return placed.length > 0 ? placed : place(node)
}

/**
 * Returns the lower right corner of the view or, if a quorum's label or tag covers it, a free corner.
 * @param {Ring} ring
 * @param {ClusterScene['quorumLayout']} quorumLayout
 * @param {OccupancyMap} occupied
 * @returns {Box}
 */
function findOverflowBox({ width, height, scale }, { labels, tags }, occupied) {
  const insetX = 22 * scale
  const insetY = 14 * scale
  const size = { width: 40 * scale, height: 24 * scale }
  const xs = [width - insetX, insetX]
  const ys = [height - insetY, insetY]
  const [lowerRight, ...otherCorners] = xs.flatMap(x => ys.map(y => ({ x, y, ...size })))

  const isCovered = [...labels, ...tags].some(box => boxesOverlap(box, lowerRight, /* margin */ 0))
  if (!isCovered) return lowerRight

  const corner = otherCorners.find(box => occupied.isFree(box, /* margin */ 0)) ?? lowerRight
  occupied.add(corner)
  return corner
}

/**
 * Reports whether a remark would only crowd the quorum outlines, because the node's icon or an outline says the same.
 * @param {NodeRemark} remark
 * @param {NodeState} node
 * @param {ClusterScene['quorums']} quorums
 */
function isRedundant({ text }, { id, votedFor }, { groups }) {
  if (text.startsWith('voted')) return groups.some(({ candidate }) => candidate === votedFor)
  if (text === 'candidate') return groups.some(({ candidate }) => candidate === id)
  return groups.length > 0 && (text === 'down' || text === 'new node')
}

/**
 * @param {Ring} ring
 * @param {Message} message
 * @returns {Curve[]} the most direct path of the message, or none unless it connects two places in the view
 */
function findPath(ring, message) {
  const from = findPosition(ring, message.from)
  const to = findPosition(ring, message.to)
  return from && to && from !== to ? [connectAroundDiscs(from, to, ring.nodes)] : []
}

/**
 * Reports whether a barrier or a line through `points` passes through `box`.
 * @param {Box} box
 * @param {ClusterScene['barriers']} barriers
 * @param {Point[]} points
 */
function isCrossed(box, barriers, points) {
  const left = box.x - box.width / 2
  const right = box.x + box.width / 2
  const probeYs = [box.y - box.height / 2, box.y, box.y + box.height / 2]
  const crossesBarrier = probeYs.some(y => findBarrierCrossing(barriers, [left, y], [right, y]) < 1)
  return crossesBarrier || points.some(([x, y]) => distanceFromBox(box, x, y) < 2)
}

/**
 * @param {Journal} journal
 * @param {number} cursor
 * @returns {Message[]} the messages dropped since a node last acted, at most one per link
 */
function findDroppedMessages(journal, cursor) {
  const byLink = new Map()
  for (let seq = cursor; seq > 0 && DROP_PRESERVING_EVENTS.has(journal.event(seq).kind); seq--) {
    const { kind, messageId } = journal.event(seq)
    if (!messageId || (kind !== 'lose' && kind !== 'drop')) continue
    const { message } = journal.message(messageId)
    byLink.set(`${message.from} ${message.to}`, message)
  }
  return [...byLink.values()]
}

/**
 * Searches the recent events for the node whose response a client awaits.
 * @param {Journal} journal
 * @param {number} cursor
 * @param {number} client
 * @returns {number} the node to which the client sent its latest request, or 0 if the client is no longer waiting
 */
function findAwaitedNode(journal, cursor, client) {
  // The search runs backward, so it sees a request's response or abandonment before the request itself.
  const closedSerials = new Set()
  for (let seq = cursor; seq > Math.max(0, cursor - REQUEST_SEARCH_EVENTS); seq--) {
    const { kind, messageId, causeSeq } = journal.event(seq)
    if (kind !== 'client-request' && kind !== 'handle' && kind !== 'abandon') continue

    // An abandoned request is the message of the event's cause.
    const id = kind === 'abandon' ? journal.event(causeSeq ?? seq).messageId : messageId
    const message = id && journal.message(id).message
    if (!message) continue

    const isOwnRequest = kind === 'client-request' && message.from === client
    if (isOwnRequest) return closedSerials.has(message.serial) ? 0 : message.to
    const closedBy = kind === 'abandon' ? message.from : message.to
    if (closedBy === client) closedSerials.add(message.serial)
  }
  return 0
}

/**
 * Reserves a free corner for the time display and returns its center, or null if no corner is free.
 * @param {Ring} ring
 * @param {OccupancyMap} occupied
 * @returns {[number, number] | null}
 */
function placeTimeDisplay({ width, height, scale }, occupied) {
  const margin = 4
  const size = { width: 64 * scale, height: LINE_HEIGHT * scale }
  const x = width - size.width / 2 - margin
  const topY = size.height / 2 + margin
  const bottomY = height - size.height / 2 - margin

  const y = [topY, bottomY].find(candidate => occupied.isFree({ x, y: candidate, ...size }))
  if (y === undefined) return null
  occupied.add({ x, y, ...size })
  return [x, y]
}
