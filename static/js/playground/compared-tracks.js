// The two rows that the timeline has during a comparison. Each shows the leaders' terms in one branch, on the axis of
// the current branch.

import { getComparedBranches } from '../app/session/compared-runs.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { h } from '../components/vdom.js'
import { alignCursor, momentOf } from '../model/comparison/alignment.js'
import { describeComparedBranch } from './branch-label.js'
import { getComparedStory } from './compared-story.js'
import { FULL_WIDTH, TimelineLayout } from './timeline-layout.js'
import { renderPeriod } from './timeline.js'

/** @import { ComparedRun } from '../model/comparison/alignment.js' */
/** @import { Period } from './timeline-layout.js' */

/**
 * Returns the periods of the other run at their positions on the timeline of the current run.
 * @param {TimelineLayout} layout  The layout of the current run.
 * @param {ComparedRun[]} runs
 * @returns {Period[]}
 */
function listAlignedPeriods(layout, [current, other]) {
  const end = alignCursor(current, current.journal.length, other)
  const own = new TimelineLayout(other.journal, 1, end)

  /** @param {number} position  A position on the other run's own timeline. */
  const translate = position => {
    if (position === 0) return 0
    if (position >= FULL_WIDTH && end < other.journal.length) return FULL_WIDTH
    const seq = own.eventAt(position)
    const [time] = momentOf(other, seq)
    return layout.positionOf(alignCursor(other, seq, current), time)
  }

  return own.listPeriods().map(({ term, left, right }) => ({ term, left: translate(left), right: translate(right) }))
}

class ComparedTracks extends Component {
  static watchedKeys = stateKeys('revision', 'branch', 'branches', 'comparedBranch')

  /** Renders a row of leaders' terms for each branch, and a mark at their first difference. */
  render() {
    const runs = getComparedBranches(this.app.store)
    const { branch } = this.app.store
    if (!runs || !branch) return []

    const { journal, landmarks } = branch // The compared run can be longer than the branch and its timeline.
    const layout = new TimelineLayout(journal, landmarks.start, journal.length)
    const periods = [layout.listPeriods(), listAlignedPeriods(layout, [{ ...runs[0], journal }, runs[1]])]
    const rows = runs.map((run, side) => {
      const { name, summary } = describeComparedBranch(run, runs[1 - side])
      return h(
        'div',
        null,
        h('span', { class: 'compared-track-name' }, name || summary),
        periods[side].map(renderPeriod),
      )
    })
    // The branch with the lower ID is on top, whichever is current.
    if (runs[0].branch.info.id >= runs[1].branch.info.id) rows.reverse()

    const divergence = getComparedStory(runs).differences[0]?.seq ?? 0
    const isOnTimeline = divergence > 0 && divergence <= journal.length
    const divergenceMark =
      isOnTimeline &&
      h('span', { class: 'timeline-mark first-difference', style: { left: `${layout.positionOf(divergence)}%` } })
    return [...rows, divergenceMark]
  }
}
defineComponent('rp-compared-tracks', ComparedTracks)
