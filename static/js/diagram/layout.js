/**
 * Lays out the visible part of a run as a scene of shapes. The work depends on the size of that part, and not on the
 * length of the run.
 */
import { layoutArrows, layoutLinesToCut } from './arrows.js'
import { findEventRange, nowLineY, toPixels } from './coordinates.js'
import { layoutFolds } from './fold-layout.js'
import { layoutLifelines } from './lifelines.js'
import { layoutMark } from './mark-layout.js'
import { layoutMilestones } from './milestones.js'
import { layoutPendingTargets } from './pending-targets.js'
import { emptyScene } from './scene.js'

/** @import { View } from './coordinates.js' */
/** @import { Scene } from './scene.js' */

/** The distance from which an event outside the range can still reach into it, in pixels at scale 1. */
const OVERHANG = 30

/**
 * Lays out the part of a run that a view shows.
 * @param {View} view
 * @returns {Scene}
 */
export function layoutDiagram(view) {
  const { heights, cursor, metrics, top, bottom } = view
  const scene = { ...emptyScene(), top, bottom, nowY: nowLineY(view) }
  scene.nodes = heights.index.journal.at(cursor).nodes.length - 1
  const overhang = OVERHANG * metrics.scale
  const { from, to } = view.events ?? findEventRange(view, top - overhang, bottom + overhang)

  // The order matters, because labels look up the key bands, and arrows look up the marks.
  layoutKeyBands(scene, view)
  layoutLifelines(scene, view, from, to)
  layoutFolds(scene, view, from, to)
  if (metrics.showsText) {
    for (const seq of heights.listDrawn(from, to)) layoutMark(scene, view, seq)
  } else {
    layoutOverview(scene, view, from, to)
  }
  layoutArrows(scene, view, from, to)
  layoutPendingTargets(scene, view)
  layoutLinesToCut(scene, view)
  return scene
}

/**
 * Adds the bands of the key events up to the cursor.
 * @param {Scene} scene
 * @param {View} view
 */
function layoutKeyBands(scene, view) {
  if (!view.metrics.showsText) return
  for (const { seq, captions, space } of view.keyBands ?? []) {
    if (seq > view.cursor) continue
    const top = toPixels(view, view.heights.yOf(seq) - space.above)
    scene.keyBands.push({
      seq,
      captions,
      top,
      height: (space.above + space.below) * view.metrics.stretch,
      overhangs: Boolean(space.overhang),
    })
  }
}

/**
 * Adds what stands in for the marks when the diagram is zoomed out.
 * @param {Scene} scene
 * @param {View} view
 * @param {number} from
 * @param {number} to
 */
function layoutOverview(scene, view, from, to) {
  const { heights, metrics } = view
  /** @param {number} seq */
  const yOf = seq => toPixels(view, heights.yOf(seq))
  scene.milestones = layoutMilestones(heights.index, { from, to }, yOf, metrics.smallFontSize * 1.5)

  for (const [seq, tags] of heights.options.findings) {
    const isViolation = tags.some(({ style }) => style === 'violation')
    if (isViolation && from <= seq && seq <= to) scene.rules.push({ y: yOf(seq), color: '--warn' })
  }

  let section = heights.index.sectionAt(to)
  while (section && section.seq >= from) {
    scene.rules.push({ y: yOf(section.seq), color: '--text' })
    section = heights.index.sectionAt(section.seq - 1)
  }
}
