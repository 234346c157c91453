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

/** @import { Branch } from '../app/session/branches.js' */
/** @import { KeyEvent } from '../app/store.js' */
/** @import { Event } from '../model/journal/types.js' */
/** @import { BranchInfo } from '../net/wire.js' */
/** @import { Period } from './timeline-layout.js' */

/** @typedef {ReturnType<typeof getFinding>} ShownFinding */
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

    const finding = getFinding(this.app.store)
    const { start } = branch.landmarks
    const layout = new TimelineLayout(branch.journal, start, length, Boolean(finding?.event))

    // A screen reader speaks every change of a focused slider, which would drown out the captions of playback.
    const { cursor, playing } = this.state
    const keepsPosition = playing && this.contains(document.activeElement)
    if (!keepsPosition) this.#spokenPosition = { cursor, text: this.#describeCursor(branch, layout, finding) }

    return [
      this.#renderTrack(branch, layout, finding),
      this.#renderInput(start, length),
      this.#renderScrubber(layout, finding),
    ]
  }

  /** @param {ShownFinding} finding */
  #listKeyEvents(finding) {
    return this.state.keyEvents ?? finding?.steps ?? []
  }

  /**
   * Describes the cursor's position, and what the timeline marks there, for screen readers.
   * @param {Branch} branch
   * @param {TimelineLayout} layout
   * @param {ShownFinding} finding
   */
  #describeCursor({ journal, info }, layout, finding) {
    const { cursor } = this.state
    const phrases = [`event ${cursor} of ${this.app.store.length}`]

    const step = findStepNumber(this.app.store, cursor)
    if (step) {
      phrases.push(cursor === finding?.event ? finding.label : `step ${step}`)
    } else {
      for (const [i, { seq }] of this.#listKeyEvents(finding).entries()) {
        if (seq === cursor) phrases.push(`key event ${i + 1}`)
      }
    }

    phrases.push(...describeStop(journal.event(cursor)))
    if (layout.isPartitionedAt(cursor)) phrases.push('links are cut')
    phrases.push(...describeFindings(cursor, info))
    return phrases.join(', ')
  }

  /**
   * Renders the leaders' terms, the partitions and the marks.
   * @param {Branch} branch
   * @param {TimelineLayout} layout
   * @param {ShownFinding} finding
   */
  #renderTrack({ info, landmarks }, layout, finding) {
    const boundaries = landmarks.sections.slice(1).map(({ seq }) => seq)
    const findingKind = finding?.isWarning ? 'warning' : 'violation'
    return h(
      'div',
      { class: 'timeline-track', 'aria-hidden': 'true' },
      this.app.store.isComparing ? h('rp-compared-tracks') : layout.listPeriods().map(renderPeriod),
      layout.listPartitions().map(renderPartition),
      layout.sampleMarks(boundaries).map(seq => renderMark('boundary', layout.startOf(seq))),
      layout.sampleMarks(landmarks.crashes).map(seq => renderMark('crash', layout.startOf(seq))),
      info.divergence && renderMark('difference', layout.positionOf(info.divergence.event)),
      info.warnings?.map(({ event }) => renderMark('warning', layout.positionOf(event))),
      info.violations?.map(({ event }) => renderMark('violation', layout.positionOf(event))),
      finding?.event ? renderMark(findingKind, layout.positionOf(finding.event)) : null,
    )
  }

  /**
   * Renders the range input, which serves the keyboard and screen readers. Its value is an event number.
   * @param {number} min
   * @param {number} max
   */
  #renderInput(min, max) {
    const { cursor } = this.state
    return h('input', {
      type: 'range',
      class: 'timeline-input',
      min,
      max,
      step: 1,
      '.value': String(this.#spokenPosition.cursor),
      'aria-label': 'Position in the run',
      'aria-valuetext': this.#spokenPosition.text,
      // A key must move from the event on screen, even if playback has left the input's value behind.
      onkeydown: (/** @type {any} */ event) => {
        event.currentTarget.value = String(cursor)
      },
      oninput: (/** @type {any} */ event) => this.#seek(event.currentTarget.valueAsNumber),
    })
  }

  /**
   * Renders the scrubber, which covers the range input and takes the pointer input. Its axis is simulated time.
   * @param {TimelineLayout} layout
   * @param {ShownFinding} finding
   */
  #renderScrubber(layout, finding) {
    const { cursor, breakpoint } = this.state
    const step = findStepNumber(this.app.store, cursor)
    const numbered = this.#listKeyEvents(finding).map((event, i) => ({
      ...event,
      number: i + 1,
      isCurrent: i + 1 === step,
    }))
    const maxNumbers = breakpoint === 'wide' ? MAX_NUMBERS.wide : MAX_NUMBERS.other
    const isCrowded = finding && numbered.length > maxNumbers
    const shown = isCrowded ? numbered.filter(({ kind }) => kind !== 'step') : numbered

    return h(
      'div',
      {
        class: 'timeline-track timeline-scrubber',
        'aria-hidden': 'true',
        onpointerdown: (/** @type {any} */ event) => this.#startDrag(event, layout),
        onpointermove: (/** @type {any} */ event) => this.#drag(event, layout),
      },
      renderMark('thumb', layout.positionOf(cursor)),
      renderKeyEvents(shown, seq => layout.positionOf(seq)),
    )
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
    this.#seek(layout.eventAt((100 * (clientX - left)) / width))
  }

  /**
   * Moves to an event. The end of the timeline stands for the end of the run, which a waiting input can still move.
   * @param {number} seq
   */
  #seek(seq) {
    this.app.seek(seq < this.app.store.length ? seq : Infinity)
  }
}
defineComponent('rp-timeline', Timeline)

/**
 * @param {string} kind
 * @param {number} position  A percentage of the timeline's width.
 */
function renderMark(kind, position) {
  return h('span', { class: `timeline-mark ${kind}`, style: { left: `${position}%` } })
}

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
