/**
 * Draws the links between the nodes of the playground's ring, and the targets through which the user cuts them.
 */
import { nodeName } from '../model/text/names.js'
import { dropsByDefault, linkStatus } from '../model/journal/state.js'
import { connectDiscs, curvePath, sliceCurve } from './curves.js'

/** @import { ElementFactory } from '../diagram/draw-shapes.js' */
/** @import { ClusterScene } from './cluster-scene.js' */

/**
 * One direction of a link. `path` is the half of the line that is nearer to the sender.
 * @typedef {{from: number, to: number, isCut: boolean, path: string}} LinkHalf
 */

/**
 * Splits each link at its middle. The half that starts at a node stands for the direction away from that node.
 * @param {Pick<ClusterScene, 'ring'|'state'>} scene
 * @returns {LinkHalf[]} both directions of every link, if the ring shows links
 */
export function listLinkHalves({ ring, state }) {
  if (!ring.isPlayground) return []
  return ring.nodes.flatMap(a =>
    ring.nodes
      .filter(b => b !== a)
      .map(b => ({
        from: a.id,
        to: b.id,
        isCut: Boolean(linkStatus(state, a.id, b.id)),
        path: curvePath(sliceCurve(connectDiscs(a, b), 0, 0.5)),
      })),
  )
}

/**
 * Draws the links that are up.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {Pick<ClusterScene, 'ring'|'state'>} scene
 * @returns {T}
 */
export function drawLinks(make, scene) {
  const paths = listLinkHalves(scene).flatMap(({ isCut, path }) => (isCut ? [] : [path]))
  return make('path', { d: paths.join(''), fill: 'none', stroke: '--border', 'stroke-width': 1.4 * scene.ring.scale })
}

/**
 * Draws the invisible, wide line that takes the clicks on one direction of a link.
 * @template T
 * @param {ElementFactory<T>} make
 * @param {LinkHalf} half
 * @param {ClusterScene['state']} state
 * @returns {T}
 */
export function drawLinkTarget(make, { from, to, isCut, path }, state) {
  const link = `the link from ${nodeName(from)} to ${nodeName(to)}`
  const treatment = dropsByDefault(state) ? 'drop' : 'hold'
  const title = isCut ? `Restore ${link}` : `Cut ${link} and ${treatment} its messages`
  const attributes = { class: isCut ? 'link-target cut' : 'link-target', 'data-from': from, 'data-to': to, d: path }
  return make('path', attributes, make('title', {}, title))
}
