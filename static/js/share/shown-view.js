// Describes what the page shows, for an image of it.

import { getComparedBranches, toComparedBranch } from '../app/session/compared-runs.js'
import { couldRevealAnswer } from '../app/settings/restore-rules.js'
import { describeView } from '../app/sharing/shared-view.js'
import { getFixDisplay } from '../app/teaching/display.js'
import { hasOpenQuestion } from '../app/teaching/questions.js'
import { listDisabledRules } from '../model/rules/disabled-rules.js'

/** @import { Store } from '../app/store.js' */
/** @import { Diagram } from '../diagram/diagram.js' */
/** @import { WhyNotChecklist } from '../inspector/why-not.js' */
/** @import { Pane, ShownView } from './view-picture.js' */

/** The height that a mark must show at an edge of the diagram to count as visible, in pixels. */
const MIN_VISIBLE_HEIGHT = 3

/**
 * Lists the events whose marks are visible, even in part.
 * @param {Diagram} diagram
 */
function listVisibleMarks(diagram) {
  const top = diagram.querySelector('.diagram-headers')?.getBoundingClientRect().bottom ?? 0
  const bottom = diagram.querySelector('.diagram-scroll')?.getBoundingClientRect().bottom ?? 0
  return [...diagram.querySelectorAll('.mark[data-seq]')].flatMap(mark => {
    const box = mark.getBoundingClientRect()
    const visibleHeight = Math.min(box.bottom, bottom) - Math.max(box.top, top)
    return visibleHeight >= MIN_VISIBLE_HEIGHT ? Number(mark.getAttribute('data-seq')) : []
  })
}

/**
 * @param {string} id
 * @returns {Pane|undefined}
 */
function readPane(id) {
  const diagram = /** @type {Diagram|null} */ (document.getElementById(id))
  if (!diagram) return undefined
  const { visibleEvents, expandedFolds, model } = diagram
  const marks = listVisibleMarks(diagram)
  const to = Math.max(visibleEvents.to, ...marks)
  const from = Math.max(Math.min(visibleEvents.from, ...marks), model?.summary?.opening ?? 0)
  // A pane that reaches the cursor has no fixed end, because pausing a run can add an event.
  return { from, to: to === model?.cursor ? undefined : to, expandedFolds }
}

/** Returns what the diagram of each branch shows now. */
export const readPanes = () => ['diagram', 'compared-diagram'].map(readPane)

/**
 * Returns the run as far as the player or a presentation shows it, so that an image gives away no answer.
 * @param {ShownView} shown
 * @returns {ShownView}
 */
function limitToStage(shown) {
  const model = /** @type {Diagram|null} */ (document.querySelector('#diagram, #stage, #cluster'))?.model
  const [run] = shown.runs
  const viewMode = shown.panes?.[0] ? 'both' : 'cluster'
  if (!model) return { ...shown, view: { viewMode }, runs: [{ ...run, journal: run.journal.prefix(shown.cursor) }] }
  const { journal, cursor, violations = [], show, highlights, lessonKey, conceals, narratesCommits } = model
  const { hidesSections, hidesValues, hidesUnset } = model
  const warnings = model.warnings?.filter(({ event }) => event <= journal.length)
  return {
    ...shown,
    runs: [{ ...run, journal, violations: violations.filter(({ event }) => event <= journal.length) }],
    cursor,
    view: { ...shown.view, viewMode },
    hasCaption: shown.hasCaption && !conceals,
    lesson: {
      show,
      highlights,
      lessonKey,
      conceals,
      narratesCommits,
      hidesSections,
      hidesValues,
      hidesUnset,
      warnings,
    },
  }
}

/**
 * @param {Store} store
 * @param {ShownView['panes']} [panes]  What the diagrams showed earlier, to use in place of what they show now.
 * @returns {ShownView|null} the view, or null until the run has loaded
 */
export function readShownView(store, panes = readPanes()) {
  const { view, branch, state, config } = store
  if (!branch || !state) return null
  /** @type {ShownView} */
  const shown = {
    runs: [toComparedBranch(branch, view.config)],
    cursor: Math.min(view.cursor, store.length),
    view: describeView(store),
    title: store.title,
    note: view.heading?.note,
    panes,
    explanations: view.violation?.explanation ? [view.violation.explanation] : [],
    checklist: /** @type {WhyNotChecklist|null} */ (document.querySelector('rp-why-not'))?.answer,
    keyEvents: view.keyEvents,
    hasCaption: view.captions !== 'off',
    concealedRules: {
      disabled: couldRevealAnswer(listDisabledRules(config.rules ?? {}, state), view),
      changed: !branch.info.config && hasOpenQuestion(view),
    },
  }
  const comparison = /** @type {Element & {shownMoment?: Pick<ShownView, 'runs'|'cursors'>}|null} */ (
    document.querySelector('rp-comparison, rp-fix-comparison')
  )
  const moment = comparison?.shownMoment
  // A comparison names its rules even while a question is open.
  if (store.isComparing) return getComparedBranches(store) && { ...shown, ...moment, concealedRules: undefined }
  if (moment) {
    return { ...shown, ...moment, isFix: true, view: { viewMode: 'cluster' }, lesson: getFixDisplay(view.scenario) }
  }
  const isPlayground = view.sessionScreen === 'playground' && !view.presenting
  return isPlayground ? { ...shown, hint: branch.info.hint } : limitToStage(shown)
}
