/**
 * Computes the size, label and position of pills, the shapes that represent messages in the cluster view.
 *
 * @typedef {import('./flights.js').Flight} Flight
 * @typedef {import('../diagram/metrics.js').TextMeasurer} TextMeasurer
 * @typedef {import('./ring-layout.js').Ring} Ring
 * @typedef {import('./ring-layout.js').NodePosition} NodePosition
 * @typedef {import('./barriers.js').Barrier} Barrier
 * @typedef {import('./occupancy.js').OccupancyMap} OccupancyMap
 *
 * @typedef {object} PillLabel  The text and size of one possible label for a message. The x offsets are measured
 *   from the label's left edge.
 * @property {string} word
 * @property {number} term  The term number to show in a badge, or -1 to show no badge.
 * @property {boolean} isHeld  Whether the pill shows a pause icon because the message is held.
 * @property {number} wordX
 * @property {number} chipX
 * @property {number} chipW
 * @property {number} font
 * @property {number} w
 * @property {number} h
 *
 * @typedef {object} Pill
 * @property {Flight} flight
 * @property {PillLabel} face
 * @property {number} x  The x coordinate of the pill's center.
 * @property {number} y
 * @property {[number, number]} direction  The unit vector in the direction of travel.
 * @property {[number, number]} from  The start of the message's path.
 * @property {[number, number]} to
 * @property {{face: number, lane: number, slide: number}} offset  The adjustments made to avoid overlaps. `face` is
 *   the index of the chosen label, `lane` is the sideways shift in multiples of the pill's height, and `slide` is
 *   the shift along the path in pixels.
 */

import { FREE } from '../model/types.js'
import { travelFraction } from './flights.js'
import { findPosition } from './ring-layout.js'
import { findBarrierCrossing } from './barriers.js'

/** The width of the pause icon on a held message, in pixels at scale 1. */
export const PAUSE_ICON_WIDTH = 11

/**
 * @param {Flight} flight
 * @param {number} scale
 * @param {TextMeasurer} measure
 * @returns {PillLabel[]} the possible labels for the message, from widest to narrowest
 */
export function buildPillLabels({ messages, location, labels }, scale, measure) {
  const count = messages.length
  const isHeld = location === 'atPartition' || (location === 'atReceiver' && messages[0].hold !== FREE)
  const font = 12.5 * scale
  return labels.map(label => {
    const word = [count > 1 && `${count} ×`, label.word].filter(Boolean).join(' ')
    const wordX = ((word ? 8 : isHeld ? 5 : 3) + (isHeld ? PAUSE_ICON_WIDTH : 0)) * scale
    const wordEnd = wordX + (word ? measure(word, font, 600) + 5 * scale : 0)
    const chip = label.term < 0 ? 0 : measure(`t${label.term}`, 0.94 * font, 700) + 10 * scale
    const w = wordEnd + (chip ? chip + 3 * scale : 3 * scale)
    return { word, term: label.term, isHeld, wordX, chipX: wordEnd, chipW: chip, font, w, h: 22 * scale }
  })
}

/**
 * Returns the side on which a pill has its pointed tip, or '' for a held message, which has no tip.
 * @param {Pick<Pill, 'face'|'direction'>} pill
 * @returns {'left'|'right'|'up'|'down'|''}
 */
export function tipSide({ face, direction: [x, y] }) {
  if (face.isHeld) return ''
  if (Math.abs(x) > 0.55 * Math.abs(y)) return x < 0 ? 'left' : 'right'
  return y < 0 ? 'up' : 'down'
}

/**
 * @param {Pick<Pill, 'face'|'direction'>} pill
 * @returns {{w: number, h: number}} the size of the pill, including its tip
 */
export function pillSize(pill) {
  const { w, h } = pill.face
  const to = tipSide(pill)
  if (!to) return { w, h }
  return to === 'left' || to === 'right' ? { w: w + 0.6 * h, h } : { w, h: 1.4 * h }
}

/**
 * @typedef {object} PlacementOptions
 * @property {number} now  The virtual time, in milliseconds.
 * @property {boolean} reducedMotion  Whether the user prefers reduced motion.
 * @property {TextMeasurer} measure
 * @property {Pill[]} [before]  The pills from the previous frame, used to keep positions stable.
 */

const SLIDE_STEP = 7
/** The distance that a pill may slide along its path before its label is shortened, in pixels at scale 1. */
const MAX_SLIDE = 70
/** The number of angles to try when searching for free space around a node. */
const ANGLE_STEPS = 24
/** The gap between a waiting pill and its receiver, in pixels. */
const RECEIVER_GAP = 9

/**
 * Positions a pill-shaped label for each group of pending messages. Pills keep to the right of their path so that
 * opposing messages pass each other. To avoid an overlap, a pill first slides along its path, then shortens its
 * label, then moves beside the path, and finally shows only its term.
 * @param {Flight[]} flights @param {Ring} ring @param {Barrier[]} barriers @param {OccupancyMap} occupied @param {PlacementOptions} options
 * @returns {{pills: Pill[], unplaced: Flight[]}} the positioned pills, and the message groups for which there is no
 *   space
 */
export function placePills(flights, ring, barriers, occupied, options) {
  const available = occupied.copy()
  const before = new Map(options.before?.map(pill => [pill.flight.messages[0].m.id, pill.offset]))
  /** @type {Pill[]} */
  const pills = []
  const unplaced = flights.filter(flight => {
    const { m } = flight.messages[0]
    const [from, to] = [findPosition(ring, m.f), findPosition(ring, m.o)]
    if (!from || !to) return true
    const placer = new PillPlacer(flight, [from, to], ring, barriers, available, options)
    const old = before.get(m.id)
    const pill = (old && placer.placeNear(old)) || placer.placeOnPath() || placer.placeAroundNode()
    if (pill) {
      pills.push(pill)
      available.add({ x: pill.x, y: pill.y, ...pillSize(pill) })
    }
    return !pill
  })
  return { pills, unplaced }
}

/** Finds a free position for a pill along the path of one message. */
class PillPlacer {
  #flight
  #ring
  #occupancy
  #labels
  #progress
  /** The positions of the sender and the receiver. */
  #endpoints
  #distance
  /** @type {[number, number]} */
  #direction
  #sidewaysOffset
  /** The fraction of the path that the message can travel before it reaches a partition barrier. */
  #maxProgress

  /**
   * @param {Flight} flight
   * @param {[NodePosition, NodePosition]} ends
   * @param {Ring} ring
   * @param {Barrier[]} barriers
   * @param {OccupancyMap} available
   * @param {PlacementOptions} options
   */
  constructor(flight, [a, b], ring, barriers, available, { now, reducedMotion, measure }) {
    this.#flight = flight
    this.#ring = ring
    this.#occupancy = available
    this.#labels = buildPillLabels(flight, ring.scale, measure)
    this.#progress = travelFraction(flight, now, reducedMotion)
    this.#endpoints = [a, b]
    this.#distance = Math.hypot(b.x - a.x, b.y - a.y)
    this.#direction = [(b.x - a.x) / this.#distance, (b.y - a.y) / this.#distance]
    this.#sidewaysOffset = Math.min(12 * ring.scale, 0.5 * Math.min(a.r, b.r))
    const isUnblocked = flight.location !== 'atPartition'
    this.#maxProgress = isUnblocked
      ? 1
      : findBarrierCrossing(
          barriers,
          this.#pointAt(0, this.#sidewaysOffset),
          this.#pointAt(this.#distance, this.#sidewaysOffset),
        )
  }

  /**
   * @param {number} along  The distance from the sender's center, in pixels.
   * @param {number} right  The distance to the right of the path, in pixels.
   * @returns {[number, number]}
   */
  #pointAt(along, right) {
    const [{ x, y }] = this.#endpoints
    const [dx, dy] = this.#direction
    return [x + dx * along - dy * right, y + dy * along + dx * right]
  }

  /**
   * @param {Pill['offset']} offset
   * @returns {Pill | null} the pill at that offset, or null if the position is off the path or occupied
   */
  #tryOffset(offset) {
    const [a, b] = this.#endpoints
    const direction = this.#direction
    const { scale } = this.#ring
    const face = this.#labels[offset.face]
    const { w, h } = pillSize({ face, direction })
    const half = Math.min(w / 2 / Math.abs(direction[0] || 1e-9), h / 2 / Math.abs(direction[1] || 1e-9))
    const start = a.r + half + 4
    const end =
      this.#maxProgress < 1 ? this.#maxProgress * this.#distance - 10 * scale : this.#distance - b.r - RECEIVER_GAP
    const last = Math.max(start, end - half)
    const along = start + (last - start) * this.#progress + offset.slide
    if (along < start - 1 || along > last + 1) return null
    const [x, y] = this.#pointAt(along, this.#sidewaysOffset + offset.lane * (h + 3))
    return this.#occupancy.isFree({ x, y, w, h }) ? this.#createPill(offset, x, y) : null
  }

  /** @param {Pill['offset']} offset @param {number} x @param {number} y @returns {Pill} */
  #createPill(offset, x, y) {
    const [a, b] = this.#endpoints
    const [from, to] = [
      this.#pointAt(a.r + 2, this.#sidewaysOffset),
      this.#pointAt(this.#distance - b.r - 3, this.#sidewaysOffset),
    ]
    return { flight: this.#flight, face: this.#labels[offset.face], x, y, direction: this.#direction, from, to, offset }
  }

  /**
   * Places the pill near its previous offset, moving it toward its ideal position if possible.
   * @param {Pill['offset']} old
   * @returns {Pill | null}
   */
  placeNear(old) {
    if (!this.#labels[old.face]) return null
    const back = Math.sign(old.slide) * Math.min(SLIDE_STEP, Math.abs(old.slide))
    const slides = [old.slide - back, old.slide, old.slide - SLIDE_STEP, old.slide + SLIDE_STEP]
    return findFirst(slides, slide => this.#tryOffset({ ...old, slide }))
  }

  /** Places the pill at the best free position on or beside its path. @returns {Pill | null} */
  placeOnPath() {
    const { scale } = this.#ring
    const namedFaces = [...this.#labels.keys()].filter(face => this.#labels[face].word)
    const shortest = new Set([...namedFaces.slice(-1), this.#labels.length - 1])
    /** @param {number} face @param {number[]} lanes @param {number} reach */
    const search = (face, lanes, reach) =>
      findFirst(lanes, lane => {
        for (let slide = 0; slide <= reach; slide += SLIDE_STEP) {
          const pill =
            this.#tryOffset({ face, lane, slide: -slide }) ?? (slide ? this.#tryOffset({ face, lane, slide }) : null)
          if (pill) return pill
        }
        return null
      })
    return (
      findFirst(namedFaces, face => search(face, [0], MAX_SLIDE * scale)) ??
      findFirst(namedFaces, face => search(face, [-1, 1], MAX_SLIDE * scale)) ??
      findFirst(shortest, face => search(face, [0, -1, 1, -2, 2], this.#distance))
    )
  }

  /** Places the pill at any free position around the node where the message is waiting. @returns {Pill | null} */
  placeAroundNode() {
    const { x: cx, y: cy } = this.#ring
    const { location } = this.#flight
    const node = this.#endpoints[location === 'atPartition' || location === 'inOutbox' ? 0 : 1]
    const face = this.#labels.length - 1
    const { w, h } = pillSize({ face: this.#labels[face], direction: this.#direction })
    for (const gap of [5, 8 + h, 11 + 2 * h]) {
      for (let turn = 0; turn < ANGLE_STEPS; turn++) {
        const angle = Math.atan2(cy - node.y, cx - node.x) + (turn % 2 ? -1 : 1) * (Math.PI / ANGLE_STEPS) * turn
        const x = node.x + (node.r + gap + w / 2) * Math.cos(angle)
        const y = node.y + (node.r + gap + h / 2) * Math.sin(angle)
        if (this.#occupancy.isFree({ x, y, w, h })) return this.#createPill({ face, lane: 0, slide: 0 }, x, y)
      }
    }
    return null
  }
}

/**
 * @template T, U
 * @param {Iterable<T>} items
 * @param {(item: T) => U | null} find
 * @returns {U | null} the first non-null result of `find`
 */
function findFirst(items, find) {
  for (const item of items) {
    const found = find(item)
    if (found) return found
  }
  return null
}
