// Renders the model checker's progress and result, with buttons for replaying and copying a trace.

import { copyToClipboard } from '../app/sharing/clipboard.js'
import { runUrl, shareBase } from '../app/sharing/share-urls.js'
import { announceChanges } from '../components/announcements.js'
import { icon } from '../components/icons.js'
import { h } from '../components/vdom.js'
import {
  describeResult,
  isViolationGoal,
  computeLogScaleBarWidths,
  describeCanceled,
  formatStats,
  describeGoal,
  describeProgress,
} from './search-text.js'

/** @import { App } from '../app/app.js' */
/** @import { Child } from '../components/vdom.js' */
/** @import { Counterexample, SearchProgress, SearchResult } from '../net/search.js' */
/** @import { SearchState } from './search-state.js' */

/**
 * Renders the search's progress, result or failure, and the statistics below it.
 * @param {App} app
 * @param {SearchState} searchState
 */
export function renderSearchResult(app, searchState) {
  const { result, failure, progress, running } = searchState
  const wasCanceled = !running && !result && !failure
  const status = h(
    'div',
    { key: 'answer', class: 'search-status', 'aria-atomic': 'true', tabindex: -1 },
    failure && h('p', { class: 'search-result inconclusive' }, failure),
    result && renderResultCard(app, searchState, result),
    running && h('p', { class: 'small' }, describeProgress(progress), ' ', describeGoal(searchState.goal)),
    !result && progress?.notice && h('p', { class: 'small' }, progress.notice),
    progress && wasCanceled && [h('p', { class: 'small' }, describeCanceled(progress)), renderScope(progress)],
  )

  const hasLeftQueue = progress && !progress.position
  const hasHistogram = hasLeftQueue && !result?.obstacle
  return [announceChanges(status), hasHistogram && renderDepthHistogram(progress, result)]
}

/**
 * Renders the verdict of a finished search, its buttons and scope, and the steps of the selected trace, if any.
 * @param {App} app
 * @param {SearchState} searchState
 * @param {SearchResult} result
 */
function renderResultCard(app, searchState, result) {
  const { outcome, heading, text } = describeResult(result, searchState.goal)
  const isViolated = outcome === 'violated'
  const { traces, traceIndex, traceBranches } = searchState
  const trace = traces[traceIndex]

  const copy = () => void copyResult(app, result, trace)
  const buttons = h(
    'div',
    { class: 'row' },
    trace && renderShowTraceButton(app, searchState, trace, isViolated),
    traces.length > 1 && renderNextTraceButton(searchState),
    h('button', { class: 'btn', title: result.summary, onclick: copy }, 'Copy result'),
  )

  const hasSteps = trace && trace.steps > 0
  const isOnTraceBranch = app.store.view.branch === traceBranches.get(traceIndex)
  return h(
    'section',
    { class: `search-result ${outcome}` },
    h('h3', null, isViolated && icon('deviation'), heading),
    h('p', null, text),
    result.caveat && h('p', null, result.caveat),
    buttons,
    renderScope(result),
    hasSteps && renderStepExplanations(app, trace, isOnTraceBranch),
  )
}

/**
 * Renders the button that shows a trace, or returns null if there is nothing to show.
 * @param {App} app
 * @param {SearchState} searchState
 * @param {Counterexample} trace
 * @param {boolean} isCounterexample  Whether the trace leads to a violation, rather than to another goal.
 */
function renderShowTraceButton(app, searchState, trace, isCounterexample) {
  // A trace has no steps if the goal already held where the search started.
  if (trace.steps === 0) {
    if (!isViolationGoal(searchState.goal)) return null
    return h('button', { class: 'btn primary', onclick: () => searchState.showStartViolation() }, 'Show the violation')
  }

  const canAddBranch = app.store.view.access === 'act'
  return h(
    'button',
    {
      class: 'btn primary',
      'aria-busy': searchState.playing ? 'true' : null,
      title: canAddBranch ? 'Replay the trace on a new branch' : 'Replay the trace in your own run',
      onclick: () => void searchState.playTrace(),
    },
    isCounterexample ? 'Show the counterexample' : 'Replay trace',
  )
}

/** @param {SearchState} searchState */
const renderNextTraceButton = searchState =>
  h(
    'button',
    { class: 'btn', title: 'Show another trace of the same length', onclick: () => searchState.playNextTrace() },
    `Next trace (${searchState.traceIndex + 1} of ${searchState.traces.length})`,
  )

/**
 * Renders the bounds and assumptions of a search that has started.
 * @param {SearchProgress} progress
 */
function renderScope({ scope }) {
  if (!scope) return null
  const { exhausted, bounds, assumptions } = scope
  return [
    exhausted && h('details', { class: 'small' }, h('summary', null, 'Exhausted budgets'), h('p', null, exhausted)),
    h('p', { class: 'small' }, h('strong', null, 'Bounds: '), bounds),
    h('p', { class: 'small' }, h('strong', null, 'Assumptions: '), assumptions),
  ]
}

/**
 * Copies a summary of the result to the clipboard, with a link to the trace if one was found.
 * @param {App} app
 * @param {SearchResult} answer
 * @param {Counterexample} [found]
 */
async function copyResult(app, { summary }, found) {
  const text = found ? `${summary}\n${runUrl(shareBase(), found.link)}` : summary
  const isCopied = await copyToClipboard(text)
  app.showToast(isCopied ? 'Result copied.' : summary)
}

/**
 * Renders the phases of the trace, with the reasons for the steps that do more than send the next message.
 * @param {App} app
 * @param {Counterexample} found
 * @param {boolean} played  true if the trace has been replayed on the displayed branch, so that clicking a phase
 *   or a step can seek to it
 */
function renderStepExplanations(app, { phases, reasons, stepEnds, actions }, played) {
  // `stepEnds` counts the actions other than sections, and an action's `length` is that of the journal after it.
  const moves = actions.filter(({ action }) => action.do !== 'section')
  /** @type {(step: number, text: string) => Child} */
  const linkToStep = (step, text) => {
    if (!played) return text
    const lastMove = moves[stepEnds[step] - 1]
    return h('button', { class: 'link', onclick: () => app.seek(lastMove.length) }, text)
  }

  const items = []
  let firstStep = 0
  for (const phase of phases) {
    items.push(renderPhase(phase, firstStep, reasons, linkToStep))
    firstStep += phase.steps
  }

  const summary = h('summary', { class: 'small' }, 'What happens in this trace?')
  return h('details', null, summary, h('ol', { class: 'search-phases' }, items))
}

/**
 * Renders a phase's title, its range of steps, and their reasons. Steps are indexed from 0, but displayed from 1.
 * @param {Counterexample['phases'][number]} phase
 * @param {number} first  The index of the phase's first step.
 * @param {string[]} reasons  The reason for each step of the whole trace, or '' for a step that has none.
 * @param {(step: number, text: string) => Child} linkToStep
 */
function renderPhase({ title, steps: stepCount }, first, reasons, linkToStep) {
  const end = first + stepCount
  const range = stepCount > 1 ? `steps ${first + 1} to ${end}` : `step ${end}`
  const unbreakableRange = range.replaceAll(' ', '\u00a0')

  const items = []
  for (let step = first; step < end; step++) {
    if (reasons[step]) items.push(h('li', { value: step + 1 }, linkToStep(step, reasons[step])))
  }

  return h(
    'li',
    null,
    h('strong', null, linkToStep(first, title)),
    h('span', { class: 'muted' }, ` (${unbreakableRange})`),
    items.length > 0 && h('ol', null, items),
  )
}

/**
 * Renders the search's statistics, with a bar for the number of new states at each depth.
 * @param {SearchProgress} progress
 * @param {SearchResult|null} result  Null unless the search has finished.
 */
function renderDepthHistogram(progress, result) {
  const counts = progress.newStatesByDepth
  const widths = computeLogScaleBarWidths(counts)

  // If the search found a trace before any limit stopped it, the last bar is the depth of that trace.
  const endsAtGoal = result?.trace && !result.stopReason
  const bars = counts.map((count, i) => {
    const isGoalDepth = endsAtGoal && i === counts.length - 1
    return h(
      'li',
      { class: isGoalDepth ? 'last' : '' },
      h('span', null, i + 1),
      h('i', { 'aria-hidden': 'true', style: { width: `${widths[i]}%` } }),
      h('span', null, count.toLocaleString('en')),
    )
  })

  const [states, ...otherStats] = formatStats(progress)
  return h(
    'details',
    { key: 'stats', class: 'search-stats' },
    h('summary', { class: 'tabular-nums' }, `Statistics: ${states}`),
    h('p', { class: 'small muted tabular-nums' }, otherStats.filter(Boolean).join(' · ')),
    h('h3', null, 'New states at each depth'),
    h('ol', { class: 'search-bars small tabular-nums' }, bars),
  )
}
