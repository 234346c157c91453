// Finds the two runs that the step of a fix shows side by side: the script's run and its replay with the fix.

import { getComparedBranches } from '../app/session/compared-runs.js'
import { getFixDisplay } from '../app/teaching/display.js'
import { findFix } from '../app/teaching/scenario-kind.js'
import { showsFacts } from '../cluster/node-facts.js'
import { alignCursor } from '../model/comparison/alignment.js'
import { findMomentAt, getComparedStory } from '../playground/compared-story.js'
import { findPlayerCaption } from './stops.js'
import { findSectionBranch } from '../app/teaching/script-branches.js'

/** @import { Branch } from '../app/session/branches.js' */
/** @import { ComparedBranch } from '../app/session/compared-runs.js' */
/** @import { Store, View } from '../app/store.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { BranchInfo, Scenario } from '../net/wire.js' */
/** @import { Stop } from './stops.js' */

/**
 * Reports whether a replay has reached action number `action` of the original run, or has stopped at an impossible one.
 * The reader may have made a shorter replay in the playground, before the script got that far.
 * @param {Branch} replay
 * @param {number} action
 */
function reachesAction({ info, journal }, action) {
  if (info.stopReason || journal.length < info.length) return true
  const [original, replayed] = info.shifts?.at(-1) ?? [0, 0]
  return (journal.event(journal.length).action ?? 0) + original - replayed >= action
}

/**
 * Returns the ID of the script's branch that the fix replays.
 * @param {Scenario|null} scenario
 */
const findFixedBranch = scenario =>
  scenario ? findSectionBranch(scenario, scenario.sections.findIndex(({ fix }) => fix) + 1) : 1

/**
 * Returns the branch that replays the script with the fix, if the session has one.
 * @param {View} view
 * @param {number} end  The last event of the fix's section.
 */
export function findFixReplay({ scenario, branches }, end) {
  const script = findFixedBranch(scenario)
  const action = branches?.get(script)?.journal.event(end)?.action ?? 0

  const rules = Object.entries(findFix(scenario)?.rules ?? {})
  const hasFixRules = (/** @type {BranchInfo} */ { config }) =>
    rules.every(([name, on]) => config?.rules?.[name] === on)
  const replays = branches?.list().filter(({ info }) => info.parent === script && hasFixRules(info))
  return replays?.find(replay => reachesAction(replay, action))
}

/**
 * The views cache their work for each journal, so a journal's prefix must stay the same object.
 * @type {WeakMap<Journal, Journal>}
 */
const prefixes = new WeakMap()

/**
 * @param {ComparedBranch} run
 * @param {number} end
 * @returns {ComparedBranch} the run without its events after `end`
 */
function cutRun(run, end) {
  const cached = prefixes.get(run.journal)
  const journal = cached?.length === end ? cached : run.journal.prefix(end)
  prefixes.set(run.journal, journal)
  const violations = run.violations.filter(({ event }) => event <= end)
  // A replay also plays the later sections that the script has reached, which need not be possible with the fix.
  return { ...run, journal, violations, stopReason: end < run.journal.length ? '' : run.stopReason }
}

/**
 * @param {Store} store
 * @param {number} end  The last event of the fix's section.
 * @returns {ComparedBranch[]|null} both runs up to the end of that section, or null unless both
 *   are open and have loaded
 */
export function getFixRuns(store, end) {
  const runs = getComparedBranches(store)
  if (!runs) return null
  if (runs[0].branch.info.id !== findFixedBranch(store.view.scenario)) return null
  if (runs[1].branch !== findFixReplay(store.view, end)) return null

  const [original, replay] = runs
  return [cutRun(original, end), cutRun(replay, alignCursor(original, end, replay))]
}

/**
 * Returns the moment at which the step of a fix opens. If the fix shows the state of a node that is down at the story's
 * own opening, there is nothing to compare, so the step opens where the runs first differ.
 * @param {ComparedBranch[]} runs
 * @param {Scenario|null} scenario
 */
function findOpening(runs, scenario) {
  const { moments, opening } = getComparedStory(runs)
  const { show, highlights } = getFixDisplay(scenario)
  const { nodes } = runs[0].journal.at(opening.cursors[0])
  const isSubjectDown = highlights.some(({ node }) => node && !nodes[node]?.up)
  if (!showsFacts(show) || !isSubjectDown) return opening
  return moments.find(({ kind }) => kind === 'fork') ?? opening
}

/**
 * Lists the stops of the step of a fix, which end with the moment at which the step opens.
 * @param {ComparedBranch[]|null} runs
 * @param {Scenario|null} scenario
 * @returns {Stop[]}
 */
export function listFixStops(runs, scenario) {
  if (!runs) return []
  const { moments } = getComparedStory(runs)
  const opening = findOpening(runs, scenario)
  const cursors = moments.slice(0, moments.indexOf(opening) + 1).map(({ cursors: [seq] }) => seq)
  return [...new Set(cursors)].map(seq => ({ seq, moments: [], event: 0 }))
}

/**
 * Returns the caption below the runs, which says which of them it describes.
 * @param {ComparedBranch[]} runs
 * @param {number} cursor
 * @param {boolean} describesFixed  Whether to describe the run with the fix, because a phone shows
 *   only that one at first.
 */
export function describeFixMoment(runs, cursor, describesFixed) {
  const seq = Math.min(cursor, runs[0].journal.length)
  const moment = findMomentAt(getComparedStory(runs), seq)
  const cursors = moment?.cursors ?? [seq, alignCursor(runs[0], seq, runs[1])]
  const [without, withFix] = runs.map(({ journal }, side) => findPlayerCaption(journal, cursors[side]))

  if (!without) return ''
  if (without === withFix) return `In both runs: ${without}`
  if (!describesFixed) return `Without the fix: ${without}`
  return withFix ? `With the fix: ${withFix}` : ''
}
