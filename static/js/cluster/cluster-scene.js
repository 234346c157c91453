/**
 * Lays out the cluster view for one state of a run. Messages are placed separately, by placeMessages, because they
 * move on every frame during playback.
 *
 * @typedef {import('../diagram/diagram.js').DiagramModel} DiagramModel
 * @typedef {import('../diagram/metrics.js').TextMeasurer} TextMeasurer
 * @typedef {import('../model/types.js').State} State
 * @typedef {import('./ring-layout.js').Ring} Ring
 *
 * @typedef {object} ClusterScene
 * @property {State} state
 * @property {Ring} ring
 * @property {import('./barriers.js').Barrier[]} barriers
 * @property {import('./barriers.js').CutLink[]} cuts
 * @property {import('./annotations.js').NodeRemark[][]} remarks
 * @property {import('./annotations.js').Annotation[]} annotations
 * @property {import('./tallies.js').Tally[]} tallies
 * @property {import('./tallies.js').TallyRow[]} tallyRows
 * @property {(import('./timers.js').NodeTimer | null)[]} timers
 * @property {[number, number] | null} timePosition  The position of the time display, or null if timers are stopped or it
 *   does not fit.
 * @property {string[]} memberStatuses  Each node's non-voter status, indexed by node ID, or '' for a voter.
 * @property {import('./flights.js').Flight[]} flights
 * @property {OccupancyMap} occupied  The areas that messages must avoid.
 * @property {TextMeasurer} measure
 */
import { nonVoterStatus } from '../model/membership.js'
import { OccupancyMap } from './occupancy.js'
import { computeTimers } from './timers.js'
import { groupPendingMessages } from './flights.js'
import { buildRemarks, placeAnnotations } from './annotations.js'
import { placePills } from './pill-layout.js'
import { LINE_HEIGHT } from './ring-layout.js'
import { analyzePartition, layoutBarriers } from './barriers.js'
import { computeTallies, layoutTallies } from './tallies.js'

/**
 * @param {Pick<DiagramModel, 'journal'|'cursor'|'config'>} model
 * @param {Ring} ring  The ring layout, which must have a position for every node.
 * @param {TextMeasurer} measure
 * @returns {ClusterScene}
 */
export function layoutCluster({ journal, cursor, config }, ring, measure) {
  const state = journal.at(cursor)
  const { width, scale } = ring
  const sides = analyzePartition(state)
  const tallies = computeTallies(journal, state)
  const occupied = new OccupancyMap({ width, height: ring.stripTop }, [...ring.nodes, ...ring.clients])
  for (const { x, y, r } of ring.clients)
    occupied.add({ x, y: y + r + 0.5 * LINE_HEIGHT * scale, w: 42 * scale, h: LINE_HEIGHT * scale })
  const candidates = new Set(tallies.filter(tally => tally.family === 'vote').map(tally => tally.node))
  const remarks = buildRemarks(journal, state, sides, candidates)
  const barriers = layoutBarriers(ring, sides)
  for (const { line } of barriers) for (const [x, y] of line) occupied.add({ x, y, w: 8 * scale, h: 8 * scale })
  const timePosition = state.run ? placeTimeDisplay(ring, occupied) : null
  const annotations = placeAnnotations(remarks, ring, occupied, measure)
  return {
    state,
    ring,
    barriers,
    cuts: sides.cuts,
    remarks,
    annotations,
    timePosition,
    tallies,
    tallyRows: layoutTallies(tallies, ring, measure),
    timers: computeTimers(journal, state, config),
    memberStatuses: state.nodes.map(node => nonVoterStatus(journal, state, node)),
    flights: groupPendingMessages(journal, state),
    occupied,
    measure,
  }
}

/**
 * Reserves the first free corner for the time display and returns its center, or null if no corner is free.
 * @param {Ring} ring
 * @param {OccupancyMap} occupied
 * @returns {[number, number] | null}
 */
function placeTimeDisplay({ width, stripTop, scale }, occupied) {
  const [w, h] = [72 * scale, LINE_HEIGHT * scale]
  const [left, right, top, bottom] = [w / 2 + 6, width - w / 2 - 6, h / 2 + 6, stripTop - h / 2 - 6]
  const corners = /** @type {[number, number][]} */ ([
    [right, top],
    [left, top],
    [right, bottom],
    [left, bottom],
  ])
  const corner = corners.find(([x, y]) => occupied.isFree({ x, y, w, h })) ?? null
  if (corner) occupied.add({ x: corner[0], y: corner[1], w, h })
  return corner
}

/**
 * Positions the scene's messages at the virtual time `options.now`.
 * @param {ClusterScene} scene
 * @param {Omit<import('./pill-layout.js').PlacementOptions, 'measure'>} options
 */
export const placeMessages = ({ flights, ring, barriers, occupied, measure }, options) =>
  placePills(flights, ring, barriers, occupied, { ...options, measure })
