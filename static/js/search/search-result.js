// Renders the model checker's progress and result, with buttons for replaying and copying a trace.

import { copyToClipboard } from '../app/sharing/clipboard.js'
import { runUrl, shareBase } from '../app/sharing/share-urls.js'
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
/** @import { Counterexample, SearchProgress, SearchResult } from '../net/search.js' */
/** @import { SearchState } from './search-state.js' */

/**
 * @param {App} app
 * @param {SearchState} searchState
 */
export function renderSearchResult(app, searchState) {
  const { result, failure, progress, running } = searchState
  const wasCanceled = !running && !result && !failure
  const hasHistogram = progress && !progress.position && !result?.obstacle
  return [
    h(
      'div',
      { key: 'answer', role: 'status', tabindex: -1 },
      failure && h('p', { class: 'search-result inconclusive' }, failure),
      result && renderResultCard(app, searchState, result),
      running && h('p', { class: 'small' }, describeProgress(progress), ' ', describeGoal(searchState.goal)),
      !result && progress?.notice && h('p', { class: 'small' }, progress.notice),
      progress && wasCanceled && [h('p', { class: 'small' }, describeCanceled(progress)), renderScope(progress)],
    ),
    hasHistogram && renderDepthHistogram(progress, result),
  ]
}

/**
 * @param {App} app
 * @param {SearchState} searchState
 * @param {SearchResult} answer
 */
function renderResultCard(app, searchState, answer) {
  const { outcome, heading, text } = describeResult(answer, searchState.goal)
  const { traces, traceIndex } = searchState
  const found = traces[traceIndex]
  const violated = outcome === 'violated'
  return h(
    'section',
    { class: `search-result ${outcome}` },
    h('h3', null, violated && icon('deviation'), heading),
    h('p', null, text),
    answer.caveat && h('p', null, answer.caveat),
    h(
      'div',
      { class: 'row' },
      found?.steps === 0 &&
        isViolationGoal(searchState.goal) &&
        h('button', { class: 'btn primary', onclick: () => searchState.showStartViolation() }, 'Show the violation'),
      found &&
        found.steps > 0 &&
        h(
          'button',
          {
            class: 'btn primary',
            'aria-busy': searchState.playing ? 'true' : null,
            title:
              app.store.view.access === 'act' ? 'Replay the trace on a new branch' : 'Replay the trace in your own run',
            onclick: () => void searchState.playTrace(),
          },
          violated ? 'Show the counterexample' : 'Replay trace',
        ),
      traces.length > 1 &&
        h(
          'button',
          { class: 'btn', title: 'Show another trace of the same length', onclick: () => searchState.playNextTrace() },
          `Next trace (${traceIndex + 1} of ${traces.length})`,
        ),
      h(
        'button',
        { class: 'btn', title: answer.summary, onclick: () => void copyResult(app, answer, found) },
        'Copy result',
      ),
    ),
    renderScope(answer),
    found &&
      found.steps > 0 &&
      renderStepExplanations(app, found, app.store.view.branch === searchState.traceBranches.get(traceIndex)),
  )
}

/**
 * Renders the bounds and assumptions of a search that has started.
 * @param {SearchProgress} progress
 */
function renderScope({ scope }) {
  return (
    scope && [
      scope.exhausted &&
        h('details', { class: 'small' }, h('summary', null, 'Exhausted budgets'), h('p', null, scope.exhausted)),
      h('p', { class: 'small' }, h('strong', null, 'Bounds: '), scope.bounds),
      h('p', { class: 'small' }, h('strong', null, 'Assumptions: '), scope.assumptions),
    ]
  )
}

/**
 * Copies a summary of the result to the clipboard, with a link to the trace if one was found.
 * @param {App} app
 * @param {SearchResult} answer
 * @param {Counterexample} [found]
 */
async function copyResult(app, { summary }, found) {
  const text = found ? `${summary}\n${runUrl(shareBase(), found.link)}` : summary
  if (await copyToClipboard(text)) app.showToast('Result copied.')
  else app.showToast(summary)
}

/**
 * Renders the phases of the trace, with the reasons for the steps that do more than send the next message.
 * @param {App} app
 * @param {Counterexample} found
 * @param {boolean} played  true if the trace has been replayed on the displayed branch, so that clicking a phase
 *   or a step can seek to it
 */
function renderStepExplanations(app, { phases, reasons, stepEnds, actions }, played) {
  const moves = actions.filter(({ action }) => action.do !== 'section')
  const linkToStep = (/** @type {number} */ i, /** @type {string} */ text) =>
    played ? h('button', { class: 'link', onclick: () => app.seek(moves[stepEnds[i] - 1].length) }, text) : text
  let at = 0
  return h(
    'details',
    null,
    h('summary', { class: 'small' }, 'What happens in this trace?'),
    h(
      'ol',
      { class: 'search-phases' },
      phases.map(({ title, steps: moves }) => {
        const first = at
        at += moves
        const explained = [...reasons.keys()].slice(first, at).filter(i => reasons[i])
        return h(
          'li',
          null,
          h('strong', null, linkToStep(first, title)),
          h(
            'span',
            { class: 'muted' },
            moves > 1 ? ` (steps\u00a0${first + 1}\u00a0to\u00a0${at})` : ` (step\u00a0${at})`,
          ),
          explained.length > 0 &&
            h(
              'ol',
              null,
              explained.map(i => h('li', { value: i + 1 }, linkToStep(i, reasons[i]))),
            ),
        )
      }),
    ),
  )
}

/**
 * @param {SearchProgress} progress
 * @param {SearchResult|null} answer
 */
function renderDepthHistogram(progress, answer) {
  const widths = computeLogScaleBarWidths(progress.newStatesByDepth)
  const [states, ...otherStats] = formatStats(progress)
  const last = answer?.trace && !answer.stopReason ? progress.newStatesByDepth.length - 1 : -1
  return h(
    'details',
    { key: 'stats', class: 'search-stats' },
    h('summary', { class: 'tabular-nums' }, `Statistics: ${states}`),
    h('p', { class: 'small muted tabular-nums' }, otherStats.filter(Boolean).join(' · ')),
    h('h3', null, 'New states at each depth'),
    h(
      'ol',
      { class: 'search-bars small tabular-nums' },
      progress.newStatesByDepth.map((n, i) =>
        h(
          'li',
          { class: i === last ? 'last' : '' },
          h('span', null, i + 1),
          h('i', { 'aria-hidden': 'true', style: { width: `${widths[i]}%` } }),
          h('span', null, n.toLocaleString('en')),
        ),
      ),
    ),
  )
}
