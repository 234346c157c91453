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
 * Returns the range of events that a diagram has on screen, or undefined if the page has no such diagram.
 * @param {string} id  The ID of the diagram's element.
 * @returns {Pane|undefined}
 */
function readPane(id) {
  const diagram = /** @type {Diagram|null} */ (document.getElementById(id))
  if (!diagram) return undefined

  // The range includes the marks that are only partly visible, but nothing before the opening of a summary.
  const { visibleEvents, expandedFolds, model } = diagram
  const marks = listVisibleMarks(diagram)
  const firstVisible = Math.min(visibleEvents.from, ...marks)
  const from = Math.max(firstVisible, model?.summary?.opening ?? 0)
  const to = Math.max(visibleEvents.to, ...marks)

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
  const stage = /** @type {Diagram|null} */ (document.querySelector('#diagram, #stage, #cluster'))
  const [run] = shown.runs
  const hasDiagram = Boolean(shown.panes?.[0])
  const viewMode = hasDiagram ? 'both' : 'cluster'

  // Without a stage to copy from, the run ends at the cursor.
  const model = stage?.model
  if (!model) {
    const runToCursor = { ...run, journal: run.journal.prefix(shown.cursor) }
    return { ...shown, view: { viewMode }, runs: [runToCursor] }
  }

  // The stage's journal can end before the run does.
  const { journal, cursor, conceals } = model
  const violations = model.violations?.filter(({ event }) => event <= journal.length) ?? []
  return {
    ...shown,
    runs: [{ ...run, journal, violations }],
    cursor,
    view: { ...shown.view, viewMode },
    hasCaption: shown.hasCaption && !conceals,
    lesson: readLessonOptions(model),
  }
}

/**
 * Returns the options with which an image shows, highlights and conceals the same things as a stage.
 * @param {NonNullable<Diagram['model']>} model
 */
function readLessonOptions(model) {
  const { show, highlights, lessonKey, conceals, narratesCommits, hidesSections, hidesValues, hidesUnset } = model
  const warnings = model.warnings?.filter(({ event }) => event <= model.journal.length)
  return { show, highlights, lessonKey, conceals, narratesCommits, hidesSections, hidesValues, hidesUnset, warnings }
}

/** Returns the runs and cursors of the comparison or the lesson's fix on the page, if there is one. */
function readComparedMoment() {
  const comparison = /** @type {Element & {shownMoment?: Pick<ShownView, 'runs'|'cursors'>}|null} */ (
    document.querySelector('rp-comparison, rp-fix-comparison')
  )
  return comparison?.shownMoment
}

/**
 * Describes what the page shows, from the store and from the views in the document, so that an image can match it.
 * @param {Store} store
 * @param {ShownView['panes']} [panes]  What the diagrams showed earlier, to use in place of what they show now.
 * @returns {ShownView|null} the view, or null until the run has loaded
 */
export function readShownView(store, panes = readPanes()) {
  const { view, branch, state, config } = store
  if (!branch || !state) return null

  const whyNotPanel = /** @type {WhyNotChecklist|null} */ (document.querySelector('rp-why-not'))
  const disabledRules = listDisabledRules(config.rules ?? {}, state)
  /** @type {ShownView} */
  const shown = {
    runs: [toComparedBranch(branch, view.config)],
    cursor: Math.min(view.cursor, store.length),
    view: describeView(store),
    title: store.title,
    note: view.heading?.note,
    panes,
    explanations: view.violation?.explanation ? [view.violation.explanation] : [],
    checklist: whyNotPanel?.answer,
    keyEvents: view.keyEvents,
    hasCaption: view.captions !== 'off',
    concealedRules: {
      disabled: couldRevealAnswer(disabledRules, view),
      changed: !branch.info.config && hasOpenQuestion(view),
    },
  }

  const moment = readComparedMoment()
  if (store.isComparing) {
    if (!getComparedBranches(store)) return null
    // A comparison names its rules even while a question is open.
    return { ...shown, ...moment, concealedRules: undefined }
  }

  // Outside a comparison, only a lesson's fix shows two runs.
  if (moment) {
    return { ...shown, ...moment, isFix: true, view: { viewMode: 'cluster' }, lesson: getFixDisplay(view.scenario) }
  }

  const isPlayground = view.sessionScreen === 'playground' && !view.presenting
  return isPlayground ? { ...shown, hint: branch.info.hint } : limitToStage(shown)
}
