// The timeline, a slider over the whole run. It shows the leaders' terms and the periods without a leader, and marks
// sections, partitions, crashes, violations, warnings and the numbered key events of an explanation.

import { h } from '../components/vdom.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { findStepNumber, getFinding } from '../app/diagnosis/finding.js'
import { stopsNode } from '../model/journal/event-kinds.js'
import { termColor } from '../model/text/format.js'
import { nodeName } from '../model/text/names.js'
import { WARNING_TITLES } from '../model/schema/schema.js'
import { TimelineLayout } from './timeline-layout.js'

/** @import { KeyEvent } from '../app/store.js' */
/** @import { Event } from '../model/journal/types.js' */
/** @import { BranchInfo } from '../net/wire.js' */
/** @import { Period } from './timeline-layout.js' */

/** @typedef {(seq: number) => number} Scale  Maps an event to its position, as a percentage of the timeline's width. */

/** The number of a finding's steps above which the timeline numbers only the likely cause and the last step. */
const MAX_NUMBERS = { wide: 20, other: 5 }

class Timeline extends Component {
  static watchedKeys = stateKeys(
    'cursor',
    'revision',
    'branch',
    'branches',
    'keyEvents',
    'breakpoint',
    'comparedBranch',
    'playing',
  )

  /** What the range input tells screen readers. */
  #spokenPosition = { cursor: 0, text: '' }

  render() {
    const { branch, length } = this.app.store
    if (!branch) return []
    const { cursor } = this.state
    const finding = getFinding(this.app.store)
    const keyEvents = this.state.keyEvents ?? finding?.steps ?? []
    const { info, landmarks, journal } = branch
    const { start } = landmarks
    const layout = new TimelineLayout(journal, start, length, Boolean(finding?.event))
    /** @type {Scale} */
    const scale = seq => layout.positionOf(seq)
    /**
     * @param {string} kind
     * @param {number} position
     */
    const mark = (kind, position) => h('span', { class: `timeline-mark ${kind}`, style: { left: `${position}%` } })
    const step = findStepNumber(this.app.store, cursor)
    const isCrowded = finding && keyEvents.length > MAX_NUMBERS[this.state.breakpoint === 'wide' ? 'wide' : 'other']
    const descriptions = [
      `event ${cursor} of ${length}`,
      ...(step
        ? [cursor === finding?.event ? finding.label : `step ${step}`]
        : keyEvents.flatMap(({ seq }, i) => (seq === cursor ? [`key event ${i + 1}`] : []))),
      ...describeStop(journal.event(cursor)),
      ...(layout.isPartitionedAt(cursor) ? ['links are cut'] : []),
      ...describeFindings(cursor, info),
    ]
    // A screen reader speaks every change of a focused slider, which would drown out the captions of playback.
    const keepsPosition = this.state.playing && this.contains(document.activeElement)
    if (!keepsPosition) this.#spokenPosition = { cursor, text: descriptions.join(', ') }
    return [
      h(
        'div',
        { class: 'timeline-track', 'aria-hidden': 'true' },
        this.app.store.isComparing ? h('rp-compared-tracks') : layout.listPeriods().map(renderPeriod),
        layout.listPartitions().map(renderPartition),
        layout
          .sampleMarks(landmarks.sections.slice(1).map(({ seq }) => seq))
          .map(seq => mark('boundary', layout.startOf(seq))),
        layout.sampleMarks(landmarks.crashes).map(seq => mark('crash', layout.startOf(seq))),
        info.divergence && mark('difference', scale(info.divergence.event)),
        info.warnings?.map(({ event }) => mark('warning', scale(event))),
        info.violations?.map(({ event }) => mark('violation', scale(event))),
        finding?.event ? mark(finding.isWarning ? 'warning' : 'violation', scale(finding.event)) : null,
      ),
      // The range input serves the keyboard and screen readers, and its value is an event number. Pointer input goes
      // to the scrubber that covers it, whose axis is simulated time.
      h('input', {
        type: 'range',
        class: 'timeline-input',
        min: start,
        max: length,
        step: 1,
        '.value': String(this.#spokenPosition.cursor),
        'aria-label': 'Position in the run',
        'aria-valuetext': this.#spokenPosition.text,
        // A key must move from the event on screen, even if playback has left the input's value behind.
        onkeydown: (/** @type {any} */ event) => {
          event.currentTarget.value = String(cursor)
        },
        oninput: (/** @type {any} */ event) => this.app.seek(event.currentTarget.valueAsNumber),
      }),
      h(
        'div',
        {
          class: 'timeline-track timeline-scrubber',
          'aria-hidden': 'true',
          onpointerdown: (/** @type {any} */ event) => this.#startDrag(event, layout),
          onpointermove: (/** @type {any} */ event) => this.#drag(event, layout),
        },
        mark('thumb', scale(cursor)),
        renderKeyEvents(
          keyEvents
            .map((event, i) => ({ ...event, number: i + 1, isCurrent: i + 1 === step }))
            .filter(({ kind }) => !isCrowded || kind !== 'step'),
          scale,
        ),
      ),
    ]
  }

  /**
   * @param {PointerEvent & {currentTarget: HTMLElement}} event
   * @param {TimelineLayout} layout
   */
  #startDrag(event, layout) {
    if (event.button !== 0) return
    event.preventDefault() // The browser would otherwise take the focus away from the input again.
    this.querySelector('input')?.focus({ focusVisible: false })
    event.currentTarget.setPointerCapture(event.pointerId)
    this.#drag(event, layout)
  }

  /**
   * @param {PointerEvent & {currentTarget: HTMLElement}} event
   * @param {TimelineLayout} layout
   */
  #drag({ currentTarget, pointerId, clientX }, layout) {
    if (!currentTarget.hasPointerCapture(pointerId)) return
    const { left, width } = currentTarget.getBoundingClientRect()
    this.app.seek(layout.eventAt((100 * (clientX - left)) / width))
  }
}
defineComponent('rp-timeline', Timeline)

/**
 * Renders the bar of a period. The style sheet shows the longest of its labels that fits.
 * @param {Period} period
 */
export function renderPeriod({ term, left, right }) {
  const style = { left: `${left}%`, width: `${right - left}%`, '--term-color': `var(--term-${termColor(term)})` }
  return h(
    'span',
    { class: term ? 'timeline-term' : 'timeline-term leaderless', style },
    h('span', { class: 'long' }, term ? `Term ${term}` : 'No leader'),
    term > 0 && h('span', { class: 'short' }, `t${term}`),
  )
}

/** @param {{left: number, right: number}} partition */
function renderPartition({ left, right }) {
  return h('span', { class: 'timeline-partition', style: { left: `${left}%`, width: `${right - left}%` } })
}

/**
 * Renders the numbers of the key events. Numbers that would overlap move to the right, as far as the end allows.
 * @param {(KeyEvent & {number: number, isCurrent: boolean})[]} keyEvents
 * @param {Scale} scale
 */
function renderKeyEvents(keyEvents, scale) {
  const spacing = `min(1.7em, ${100 / keyEvents.length}%)`
  return keyEvents.map(({ kind, number, isCurrent }, i) => {
    const minimums = keyEvents.slice(0, i + 1).map(({ seq }, j) => `${scale(seq)}% + ${i - j} * ${spacing}`)
    const left = `min(max(${minimums.join(', ')}), 100% - ${keyEvents.length - 1 - i} * ${spacing})`
    return h('span', { class: `event-number ${kind}${isCurrent ? ' current' : ''}`, style: { left } }, number)
  })
}

/**
 * Describes the violations and warnings at event `seq` for screen readers.
 * @param {number} seq
 * @param {BranchInfo} info
 */
function describeFindings(seq, { violations = [], warnings = [] }) {
  return [
    ...violations.filter(finding => finding.event === seq).map(finding => `${finding.invariant} is violated`),
    ...warnings.filter(finding => finding.event === seq).map(finding => `warning: ${WARNING_TITLES[finding.lemma]}`),
  ]
}

/**
 * @param {Event|undefined} event
 * @returns {string[]} a phrase if the event stops a node
 */
function describeStop(event) {
  if (!event || !stopsNode(event)) return []
  return [`${nodeName(event.node ?? 0)} ${event.kind === 'fault' ? 'fails' : 'crashes'}`]
}
