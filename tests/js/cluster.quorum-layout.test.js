// Tests the geometry of the quorum outlines for every size of cluster, on a laptop, a phone and a projector.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { layoutQuorums } from '../../static/js/cluster/quorum-layout.js'
import { layoutRing, mapOccupancy } from '../../static/js/cluster/ring-layout.js'
import { buildSupportGroup } from '../../static/js/cluster/quorum-groups.js'

/** @import { Point } from '../../static/js/cluster/curves.js' */
/** @import { Outline } from '../../static/js/cluster/quorum-layout.js' */

const VIEWS = [
  { width: 250, height: 293 },
  { width: 540, height: 514 },
  { width: 900, height: 244 },
  { width: 1170, height: 800, scale: 2.2 },
]

/** @param {string} text @param {number} size @param {number} [weight] */
const measure = (text, size, weight = 400) => text.length * size * (weight > 500 ? 0.62 : 0.57)

/** @param {number} candidate @param {number} nodes  The members, as a bitset. @param {number} voters */
function buildGroup(candidate, nodes, voters) {
  const configuration = { voters, oldVoters: 0 }
  const election = { ...configuration, candidate, term: 12, startedSeq: 1, wonSeq: 0, votes: nodes, isOpen: true }
  return { ...buildSupportGroup({ configuration, nodes, unconfirmed: 0, election }, false), color: '' }
}

/** Returns how far a point lies outside an outline, by sampling the lines between its corners. @param {Outline} outline @param {Point} point */
function distanceOutside({ shapes, radius }, [x, y]) {
  const samples = shapes.flatMap(corners =>
    corners.flatMap(a =>
      corners.flatMap(b =>
        Array.from({ length: 21 }, (_, i) => a.map((from, axis) => from + ((b[axis] - from) * i) / 20)),
      ),
    ),
  )
  return Math.min(...samples.map(([sx, sy]) => Math.hypot(sx - x, sy - y))) - radius
}

for (const view of VIEWS)
  test(`each outline contains only its members, stays in view and has a label in ${JSON.stringify(view)}`, () => {
    for (let count = 1; count <= 9; count++) {
      const ring = layoutRing({ ...view, nodes: count, hasQuorums: true })
      // Nine nodes of the minimum size fill the smallest view, so its edge may trim a halo.
      const overhang = count === 9 ? 3 : 0
      const everyNode = 2 ** count - 1
      for (let trial = 0; trial < Math.min(everyNode, 16); trial++) {
        const sets = [37, 101].map(stride => (((trial * stride) % everyNode) + 1) << 1)
        const groups = sets.map((set, i) => buildGroup(i + 1, set, everyNode << 1))
        const shared = groups[0].members.filter(id => groups[1].members.includes(id))
        const surroundings = {
          ring,
          barriers: [],
          occupied: mapOccupancy(ring),
          measure,
          linePoints: [],
          hasMessages: false,
        }
        const { outlines, labels } = layoutQuorums({ groups, shared, areDisjoint: false }, surroundings)
        const where = `${groups.map(({ members }) => members).join(' and ')} of ${count} nodes`
        assert.equal(labels.length, 2, where)
        assert.ok(outlines[1].radius - outlines[0].radius >= 1.5, `the edges of ${where} coincide`)
        for (const outline of outlines)
          for (const { id, x, y } of ring.nodes) {
            const outside = distanceOutside(outline, [x, y])
            if (!outline.group.members.includes(id))
              assert.ok(outside > 0.8 * ring.nodeRadius, `N-${id} is cut by ${where}`)
            else assert.ok(outside < -ring.nodeRadius - 2, `N-${id} is not inside ${where}`)
            assert.ok(
              Math.min(x, y, view.width - x, view.height - y) >= outline.radius - overhang,
              `${where} is clipped at N-${id}`,
            )
          }
      }
    }
  })
