/**
 * Provides the icons, text and sizes of node headers, which the page and exported images share.
 *
 * @typedef {'leader'|'candidate'|'follower'|'down'} DisplayRole
 */
import { FOLLOWER, LEADER } from '../model/journal/types.js'
import { nodeName } from '../model/text/names.js'
import { capitalize, nodeRoleName } from '../model/text/format.js'
import { formatTerm, isUnknown } from '../model/journal/reported-state.js'
import { isHidden } from '../model/teaching/hidden.js'

/** @import { NodeState } from '../model/journal/types.js' */
/** @import { Metrics } from './metrics.js' */

/**
 * SVG paths of the role icons, centered on the origin. 'outside' is the icon of a non-voter, and 'unknown' is a
 * question mark for a node whose implementation does not report its role.
 * @type {Record<DisplayRole | 'paused' | 'outside' | 'unknown', string>}
 */
export const ROLE_ICONS = {
  leader: 'M-6 4.5v-8l3.6 3.4L0 -5.5L2.4 -.1L6 -3.5v8z',
  candidate: 'M0 -6L6 0L0 6L-6 0z',
  follower: 'M-3.6 0a3.6 3.6 0 1 0 7.2 0a3.6 3.6 0 1 0 -7.2 0',
  down: 'M-4.5 -4.5l9 9m0 -9l-9 9',
  paused: 'M-2.8 -4.5v9M2.8 -4.5v9',
  outside: 'M-3.6 0a3.6 3.6 0 1 0 7.2 0a3.6 3.6 0 1 0 -7.2 0',
  unknown: 'M-3 -2.5a3 3 0 1 1 4.5 2.6Q0 1 0 2.2M0 4.2v2',
}

/** The SVG path of the sliders icon that marks a node with per-node overrides, centered on the origin. */
export const OVERRIDES_ICON = 'M-5 -2.5H5M-5 2.5H5M-2 -4.7v4.4M2 .3v4.4'

/** The SVG path of the disk icon that marks a node with unflushed writes, centered on the origin. */
export const DISK_ICON = 'M-4 -3c0 -2 8 -2 8 0s-8 2 -8 0v6c0 2 8 2 8 0v-6'

/**
 * Returns the role that a node is drawn with. A pre-candidate looks like a candidate.
 * @param {NodeState} node
 * @returns {DisplayRole}
 */
export function displayRole(node) {
  if (!node.up) return 'down'
  if (node.role === FOLLOWER || isHidden('roles')) return 'follower'
  return node.role === LEADER ? 'leader' : 'candidate'
}

/**
 * @param {NodeState} node
 * @param {string} memberStatus  The node's non-voter status, or '' for a voter.
 * @returns {keyof typeof ROLE_ICONS} the name of the icon for the node's current state
 */
export function nodeIconName(node, memberStatus) {
  if (!node.up) return 'down'
  if (node.paused) return 'paused'
  if (memberStatus) return 'outside'
  return isUnknown(node, 'role') ? 'unknown' : displayRole(node)
}

/**
 * @param {NodeState} node
 * @param {string} memberStatus
 */
const stateName = (node, memberStatus) => (node.up ? memberStatus || nodeRoleName(node) : 'down')

/**
 * @param {NodeState} node
 * @param {string} memberStatus
 * @param {boolean} partitioned
 * @param {boolean} holds  Whether the partition holds the node's messages instead of dropping them.
 * @returns {string} a status line such as "leader · paused · partitioned"
 */
export const formatStatusLine = (node, memberStatus, partitioned, holds) =>
  [
    stateName(node, memberStatus),
    node.transferTarget && `⇢ ${nodeName(node.transferTarget)}`,
    node.paused && 'paused',
    partitioned && (holds ? 'held' : 'partitioned'),
  ]
    .filter(Boolean)
    .join(' · ')

/**
 * @param {number} width  The header's width at scale 1, in pixels.
 * @returns {'wide'|'mid'|'slim'} the header's layout: 'wide' has a single line, 'mid' puts the term below the name,
 *   and 'slim' also omits the icons
 */
export function headerSize(width) {
  if (width >= 94) return 'wide'
  return width >= 50 ? 'mid' : 'slim'
}

/** The narrowest header that has "N-1" and "t2" instead of bare numbers, in pixels at scale 1. */
const MIN_WIDTH_FOR_PREFIXES = 34

/**
 * @param {number} id
 * @param {number} width  The header's width at scale 1, in pixels.
 * @returns {string} the node's name, or only its number if the header is very narrow
 */
export const headerName = (id, width) => (width >= MIN_WIDTH_FOR_PREFIXES ? nodeName(id) : String(id))

/**
 * @param {NodeState} node
 * @param {number} width  The header's width at scale 1, in pixels.
 * @returns {string} the text of the header's term chip, which is "term 2" if there is space
 */
export function headerTerm(node, width) {
  const term = formatTerm(node)
  const badgeCount = [node.overrides, node.unflushedWrites].filter(Boolean).length
  const widthForWord = 122 + 8 * term.length + 18 * badgeCount
  if (width >= widthForWord) return `term ${term}`
  return width >= MIN_WIDTH_FOR_PREFIXES ? `t${term}` : term
}

/**
 * @param {Metrics} metrics
 * @param {number} id  The client's ID.
 * @returns {string} the label above the client's lane, or '' if it does not fit
 */
export function clientLabel(metrics, id) {
  const x = metrics.x(id)
  const halfWidth = 22 * metrics.scale
  const hasNextClient = metrics.clients.includes(id + 1)
  const rightLimit = hasNextClient ? (x + metrics.x(id + 1)) / 2 : metrics.x(1) - headerWidth(metrics) / 2
  return x < halfWidth || x + halfWidth > rightLimit ? '' : capitalize(nodeName(id))
}

/**
 * @param {Metrics} metrics
 * @returns {number} the width of a node header, in pixels
 */
export const headerWidth = metrics =>
  Math.floor(Math.min(metrics.laneGap - 4, Math.max(metrics.laneGap * 0.76, 112 * metrics.scale), 220 * metrics.scale))
