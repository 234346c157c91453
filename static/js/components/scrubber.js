// The scrubber, a slider over the whole run that marks terms, elections, crashes, sections, violations and warnings.
// Other branches are drawn as lines below it.

import { h } from './vdom.js'
import { Component, defineComponent, stateKeys } from './component.js'
import { termColor } from '../model/format.js'

/** @typedef {import('../app/branches.js').Branch} Branch */
/** @typedef {import('./vdom.js').Child} Child */

/** The width of the scrubber's SVG view box. */
const VIEW_WIDTH = 1000
/** The maximum number of marks of each kind to draw. More would be indistinguishable. */
const MAX_MARKS = 150

class Scrubber extends Component {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'branches')

  render() {
    const { branch } = this.app.store
    const { cursor, branches } = this.state
    if (!branch || !branches) return []
    const { length } = branch.journal
    const others = branches
      .list()
      .filter(item => item !== branch)
      .slice(-4)
    const { start } = branch.landmarks
    const longest = Math.max(start + 1, length, ...others.map(item => item.journal.length))
    /** @param {number} seq */
    const x = seq => (VIEW_WIDTH * Math.max(0, seq - start)) / (longest - start)
    const height = 22 + others.length * 5
    return [
      h(
        'svg',
        {
          class: 'scrub-track',
          viewBox: `0 0 ${VIEW_WIDTH} ${height}`,
          preserveAspectRatio: 'none',
          height,
          'aria-hidden': 'true',
        },
        this.#renderTerms(branch, x),
        branch.landmarks.sections
          .slice(0, MAX_MARKS)
          .map(item => h('rect', { class: 'scrub-section', x: x(item.seq - 1) - 0.6, width: 1.2, y: 1, height: 20 })),
        others.map((item, i) => h('path', { class: 'scrub-branch', d: branchPath(item, 24 + i * 5, x) })),
      ),
      h(
        'div',
        { class: 'scrub-marks', 'aria-hidden': 'true' },
        downsample(branch.landmarks.elections).map(item => renderMark('election', x(item.seq))),
        downsample(branch.landmarks.crashes).map(item => renderMark('crash', x(item.seq))),
        branch.info.differs?.event && renderMark('difference', x(branch.info.differs.event)),
        branch.info.warnings?.map(item => renderMark('warning', x(item.event))),
        branch.info.violations?.map(item => renderMark('violation', x(item.event))),
      ),
      h('input', {
        type: 'range',
        class: 'scrub-input',
        min: start,
        max: length,
        step: 1,
        '.value': String(cursor),
        'aria-label': 'Position in the run',
        'aria-valuetext': [`event ${cursor} of ${length}`, ...describeFindings(cursor, branch.info)].join(', '),
        style: { width: `calc((100% - 16px) * ${(length - start) / (longest - start)} + 16px)` },
        oninput: (/** @type {any} */ event) => this.app.seek(event.currentTarget.valueAsNumber),
      }),
    ]
  }

  /** @param {Branch} branch @param {(seq: number) => number} x @returns {Child[]} */
  #renderTerms(branch, x) {
    const { terms } = branch.landmarks
    const spans = [{ seq: 1, term: 0 }, ...terms].slice(-MAX_MARKS)
    return spans.map((span, i) =>
      h('rect', {
        class: 'scrub-term',
        x: x(span.seq - 1),
        y: 7,
        height: 8,
        width: Math.max(0, x((spans[i + 1]?.seq ?? branch.journal.length + 1) - 1) - x(span.seq - 1)),
        style: { fill: `var(--term-${termColor(span.term)})` },
      }),
    )
  }
}
defineComponent('rp-scrubber', Scrubber)

/**
 * Describes the violations and warnings at event `seq` for screen readers.
 * @param {number} seq
 * @param {import('../net/wire.js').BranchInfo} info
 */
function describeFindings(seq, { violations = [], warnings = [] }) {
  return [
    ...violations.filter(finding => finding.event === seq).map(finding => `${finding.invariant} is violated`),
    ...warnings.filter(finding => finding.event === seq).map(finding => `warning: ${finding.lemma}`),
  ]
}

/** @param {string} kind @param {number} x */
function renderMark(kind, x) {
  return h('span', { class: `scrub-mark ${kind}`, style: { left: `${(100 * x) / VIEW_WIDTH}%` } })
}

/**
 * Returns the SVG path of a branch, which leaves the main line at its fork point and runs along height `y`.
 * @param {Branch} branch
 * @param {number} y
 * @param {(seq: number) => number} x
 */
function branchPath(branch, y, x) {
  const from = x(branch.info.at)
  const start = branch.info.parent ? `M${from} 15 L${from + 6} ${y}` : `M0 ${y}`
  return `${start} H${Math.max(from + 7, x(branch.journal.length))}`
}

/** @template T @param {T[]} marks @returns {T[]} */
function downsample(marks) {
  const every = Math.ceil(marks.length / MAX_MARKS)
  return every > 1 ? marks.filter((_, i) => i % every === 0) : marks
}
