// Tests that nothing in the cluster view overlaps or gets clipped, in random runs at many sizes.
import { test } from 'node:test'
import assert from 'node:assert/strict'
import { layoutCluster, placeMessages } from '../../static/js/cluster/cluster-scene.js'
import { pillSize } from '../../static/js/cluster/pill-layout.js'
import { layoutRing } from '../../static/js/cluster/ring-layout.js'
import { randomRuns as randomRuns } from './journals.js'

/** The view sizes to test, each with the percentage of messages that may be left unplaced or unlabeled. */
const VIEW_SIZES = [
  { width: 300, height: 260, scale: 1, maxUnplacedPercent: 20, maxUnlabeledPercent: 37 },
  { width: 390, height: 400, scale: 1, maxUnplacedPercent: 6, maxUnlabeledPercent: 13 },
  { width: 600, height: 300, scale: 1, maxUnplacedPercent: 3, maxUnlabeledPercent: 18 },
  { width: 600, height: 400, scale: 1, maxUnplacedPercent: 1, maxUnlabeledPercent: 8 },
  { width: 1100, height: 700, scale: 1, maxUnplacedPercent: 0, maxUnlabeledPercent: 1 },
  { width: 800, height: 560, scale: 2, maxUnplacedPercent: 9, maxUnlabeledPercent: 19 },
  { width: 1300, height: 900, scale: 1.25, maxUnplacedPercent: 0, maxUnlabeledPercent: 1 },
]

const runs = await randomRuns('-runs', '40', '-actions', '90')

/** @param {string} text @param {number} size @param {number} [weight] */
const measure = (text, size, weight = 400) => [...text].length * size * (weight > 500 ? 0.66 : 0.61)

/** @typedef {{name: string, x: number, y: number, w: number, h: number}} Box  A named rectangle centered on (x, y). */

/**
 * @param {Box[]} all
 * @param {{width: number, height: number}} bounds
 * @returns {string[]} a description of each overlapping or clipped box
 */
function findLayoutErrors(all, { width, height }) {
  /** @type {string[]} */
  const found = []
  all.forEach((a, i) => {
    const [w, h] = [a.w / 2, a.h / 2]
    if (a.x - w < 0 || a.y - h < 0 || a.x + w > width || a.y + h > height) found.push(`${a.name} is clipped`)
    for (const b of all.slice(i + 1))
      if (Math.abs(a.x - b.x) < w + b.w / 2 - 0.1 && Math.abs(a.y - b.y) < h + b.h / 2 - 0.1)
        found.push(`${a.name} overlaps ${b.name}`)
  })
  return found
}

/** @param {Box} box @param {{x: number, y: number, r: number}} disc @returns {boolean} */
const touches = (box, disc) =>
  Math.hypot(Math.max(0, Math.abs(box.x - disc.x) - box.w / 2), Math.max(0, Math.abs(box.y - disc.y) - box.h / 2)) <
  disc.r

for (const bounds of VIEW_SIZES) {
  const size = `${bounds.width}x${bounds.height}${bounds.scale > 1 ? ` at scale ${bounds.scale}` : ''}`

  test(`nothing overlaps in ${size}`, () => {
    /** @type {Map<string, import('../../static/js/cluster/ring-layout.js').Ring>} */
    const rings = new Map()
    /** @param {number} nodes @param {number} clients */
    const ringFor = (nodes, clients) => {
      const key = `${nodes} ${clients}`
      const ring = rings.get(key) ?? layoutRing({ ...bounds, nodes, clients })
      rings.set(key, ring)
      return ring
    }
    let drawn = 0
    let hidden = 0
    let unlabeled = 0
    for (const { journal, clients } of runs) {
      for (let cursor = 1; cursor <= journal.length; cursor += 37) {
        const scene = layoutCluster({ journal, cursor }, ringFor(journal.at(cursor).nodes.length - 1, clients), measure)
        const { pills, unplaced } = placeMessages(scene, { now: scene.state.t + 3, reducedMotion: false })
        drawn += pills.length
        hidden += unplaced.length
        unlabeled += pills.filter(({ face }) => !face.word).length
        const labels = [
          ...scene.annotations.map(annotation => ({
            ...annotation,
            name: annotation.text,
            w: measure(annotation.text, annotation.font),
            h: annotation.font,
          })),
          ...pills.map(pill => ({ name: `m${pill.flight.messages[0].m.id}`, x: pill.x, y: pill.y, ...pillSize(pill) })),
        ]
        const rows = scene.tallyRows.map(({ x, y, w, tally }) => ({
          name: tally.subject,
          x: x + w / 2,
          y: y + 8,
          w,
          h: 30,
        }))
        const discs = [...scene.ring.nodes, ...scene.ring.clients]
        const found = [
          ...findLayoutErrors([...labels, ...rows], bounds),
          ...labels.flatMap(box =>
            discs.filter(disc => touches(box, disc)).map(disc => `${box.name} overlaps ${disc.id}`),
          ),
        ]
        assert.deepEqual(found, [], `event ${cursor} in a run with ${journal.nodes} nodes`)
      }
    }
    assert.ok(
      hidden <= (bounds.maxUnplacedPercent / 100) * drawn,
      `${hidden} messages were not placed and ${drawn} were`,
    )
    assert.ok(
      unlabeled <= (bounds.maxUnlabeledPercent / 100) * drawn,
      `${unlabeled} of ${drawn} messages have no label`,
    )
  })
}

test('nodes and clients neither overlap nor get clipped in clusters of 1 to 15 nodes', () => {
  for (const bounds of VIEW_SIZES) {
    for (let nodes = 1; nodes <= 15; nodes++) {
      for (const clients of [1, 3, 5]) {
        const ring = layoutRing({ ...bounds, nodes, clients })
        assert.equal(ring.nodes.length, nodes)
        const discs = [...ring.nodes, ...ring.clients]
        const boxes = discs.map(({ id, x, y, r }) => ({ name: `${id}`, x, y, w: 2 * r, h: 2 * r }))
        const clipped = boxes.flatMap(box => findLayoutErrors([box], { width: bounds.width, height: ring.stripTop }))
        const overlapping = discs.flatMap((a, i) =>
          discs
            .slice(i + 1)
            .filter(b => Math.hypot(a.x - b.x, a.y - b.y) < a.r + b.r)
            .map(b => `${a.id} overlaps ${b.id}`),
        )
        assert.deepEqual(
          [...clipped, ...overlapping],
          [],
          `${nodes} nodes, ${clients} clients, ${JSON.stringify(bounds)}`,
        )
        assert.equal(ring.clients.length, clients, `${nodes} nodes, ${clients} clients, ${JSON.stringify(bounds)}`)
      }
    }
  }
})
