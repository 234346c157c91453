/**
 * Records what can stop a message at each point in a run: the cut links, the nodes that they partition from the majority,
 * and the nodes that are down.
 *
 * @typedef {{first: number, last: number, holds: boolean}} PartitionBand  A range of adjacent nodes that are on the same
 *   side of a partition.
 * @typedef {{node: number, direction: number}} Wall  The cut links that lead to a node from one side, if no band shows them.
 *   `direction` is 1 for links from the left, and -1 for links from the right.
 *
 * @typedef {object} Partition
 * @property {number} seq  The event from which the partition is in effect.
 * @property {number[]} nodes  The nodes that cannot reach a majority.
 * @property {number[]} held  Those of them whose messages are held instead of dropped.
 * @property {PartitionBand[]} bands
 * @property {Wall[]} walls
 * @property {number[][]} cuts  The sender and the receiver of each cut link.
 * @property {number[]} down
 * @property {number} nodeCount
 */
import { upperBound } from '../model/binary-search.js'
import { changedValue, linkStatus, newNode, newState } from '../model/journal/state.js'
import { findMinorityNodes } from '../model/quorum/minorities.js'
import { CUT } from '../model/journal/types.js'

/** @import { Message } from '../model/schema/schema.js' */
/** @import { Event } from '../model/journal/types.js' */

export class PartitionIndex {
  /** @type {Partition[]} */
  #partitions = [{ seq: 0, nodes: [], held: [], bands: [], walls: [], cuts: [], down: [], nodeCount: 0 }]
  /** The event at which each partition takes effect. */
  #starts = [0]
  #state

  /** @param {number} nodes */
  constructor(nodes) {
    this.#state = newState(nodes)
  }

  /** @param {Event} e */
  add(e) {
    if (e.k === 'arrive') this.#state.nodes.push(newNode(e.at ?? 0, 0))
    const voterChanges = e.c?.filter(([field]) => field === 'voters' || field === 'oldVoters') ?? []
    for (const [field, value] of voterChanges) Object.assign(this.#state.nodes[e.at ?? 0], { [field]: value })
    const majorityMayChange = voterChanges.length > 0 && this.#state.links.some(Boolean)
    const up = changedValue(e, 'up')
    if (!e.net && !majorityMayChange && up === undefined) return
    const down = this.at(e.n).down.filter(id => id !== e.at || up === undefined)
    if (up === 0) down.push(e.at ?? 0)
    for (const [from, to, state] of e.net ?? []) this.#state.links[16 * from + to] = state
    const nodes = findMinorityNodes(this.#state).flatMap((minority, id) => (minority ? [id] : []))
    const held = nodes.filter(id => !this.#dropsMessages(id))
    const cuts = [...this.#state.links].flatMap((link, i) => (link ? [[i >> 4, i % 16]] : []))
    const bands = cuts.length ? this.#groupIntoBands(nodes, held) : []
    const nodeCount = this.#state.nodes.length - 1
    const partition = {
      nodes: cuts.length ? nodes : [],
      held,
      bands,
      walls: findWalls(cuts, bands),
      cuts,
      down,
      nodeCount,
    }
    this.#partitions.push({ seq: e.n, ...partition })
    this.#starts.push(e.n)
  }

  /**
   * @param {number[]} nodes  The IDs of the nodes that are partitioned from the majority.
   * @param {number[]} held
   * @returns {PartitionBand[]}
   */
  #groupIntoBands(nodes, held) {
    /** @type {PartitionBand[]} */
    const bands = []
    for (const id of nodes) {
      const holds = held.includes(id)
      const band = bands.at(-1)
      const isSevered = linkStatus(this.#state, id - 1, id) && linkStatus(this.#state, id, id - 1)
      const connected = band && !isSevered
      if (connected && band.last === id - 1 && band.holds === holds) band.last = id
      else bands.push({ first: id, last: id, holds })
    }
    return bands
  }

  /** Reports whether any link to or from the node drops messages. @param {number} id */
  #dropsMessages(id) {
    return this.#state.links.some((link, i) => link === CUT && (i >> 4 === id || i % 16 === id))
  }

  /** @param {number} seq @returns {Partition} the partition in effect after the event */
  at(seq) {
    return this.#partitions[upperBound(this.#starts, seq) - 1]
  }

  /**
   * @param {number} from
   * @param {number} to
   * @returns {Partition[]} the partition in effect at event `from`, followed by each change up to event `to`
   */
  findInRange(from, to) {
    return this.#partitions.slice(upperBound(this.#starts, from) - 1, upperBound(this.#starts, Math.max(from, to)))
  }

  /**
   * @param {Message} m
   * @param {number} seq
   * @returns {(PartitionBand & {inside: boolean}) | null} the group of partitioned nodes whose boundary the message would
   *   cross, or null if there is none. `inside` is true if the group contains the sender.
   */
  findBlockingBand(m, seq) {
    const { bands } = this.at(seq)
    const [to, from] = [findBand(bands, m.o), findBand(bands, m.f)]
    if (to === from) return null
    return to ? { ...to, inside: false } : from ? { ...from, inside: true } : null
  }
}

/** @param {PartitionBand[]} bands @param {number} id */
const findBand = (bands, id) => bands.find(band => band.first <= id && id <= band.last)

/** @param {number[][]} cuts @param {PartitionBand[]} bands @returns {Wall[]} */
function findWalls(cuts, bands) {
  /** @param {number} from @param {number} to */
  const isOneWay = (from, to) => !cuts.some(cut => cut[0] === to && cut[1] === from)
  const walls = cuts
    .filter(([from, to]) => isOneWay(from, to) || findBand(bands, from) === findBand(bands, to))
    .map(([from, node]) => ({ node, direction: Math.sign(node - from) }))
  return [...new Map(walls.map(wall => [wall.node * wall.direction, wall])).values()]
}
