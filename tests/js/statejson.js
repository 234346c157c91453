/**
 * Serializes a state exactly as Go's State.AppendJSON does, so that the two implementations can be compared byte for
 * byte.
 */
import { FIELDS } from '../../static/js/model/schema/schema.js'

/** @import { NodeState, Packet, State } from '../../static/js/model/journal/types.js' */

/** A node's numeric fields, in the order in which Go writes them. */
const NUMERIC_FIELDS = ['id', ...Object.entries(FIELDS).flatMap(([name, scope]) => (scope === 'node' ? [name] : []))]

/** @param {Packet} p */
const encodePacket = p => ({ m: p.m, ...(p.due && { due: p.due }), ...(p.hold && { hold: p.hold }) })

/** @param {number[]} byPeer */
const encodeProgress = byPeer => byPeer.flatMap((index, id) => (index ? [[id, index]] : []))

/** @param {NodeState} n */
function encodeNode(n) {
  /** @type {Record<string, unknown>} */
  const out = {}
  const values = /** @type {Record<string, any>} */ (n)
  for (const key of NUMERIC_FIELDS) if (values[key]) out[key] = values[key]
  setNonEmptyLists(out, { next: encodeProgress(n.next), match: encodeProgress(n.match) })
  if (n.log.snapshotIndex) out.snapshot = n.log.snapshotIndex
  if (n.log.snapshotTerm) out.snapshotTerm = n.log.snapshotTerm
  if (n.log.snapshotDigest) out.snapshotDigest = n.log.snapshotDigest
  setNonEmptyLists(out, {
    log: n.log.slice(),
    kv: n.kv,
    done: n.done,
  })
  if (n.own) out.own = n.own
  if (n.linkOverrides.length) out.linkOverrides = n.linkOverrides
  setNonEmptyLists(out, { out: n.out.map(encodePacket), in: n.in.map(encodePacket) })
  return out
}

/** @param {Record<string, unknown>} out @param {Record<string, unknown[]>} named */
function setNonEmptyLists(out, named) {
  for (const [key, list] of Object.entries(named)) if (list.length) out[key] = list
}

/** @param {State} s @returns {string} */
export function stateJSON(s) {
  /** @type {Record<string, unknown>} */
  const out = {}
  if (s.n) out.n = s.n
  if (s.t) out.t = s.t
  if (s.run) out.run = 1
  const links = Array.from(s.links).flatMap((state, i) => (state ? [[i >> 4, i & 15, state]] : []))
  setNonEmptyLists(out, { nodes: s.nodes.slice(1).map(encodeNode), client: s.client.map(encodePacket), net: links })
  return JSON.stringify(out).replace(/[<>&\u2028\u2029]/g, c => '\\u' + c.charCodeAt(0).toString(16).padStart(4, '0'))
}
