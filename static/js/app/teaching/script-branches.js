// Finds the branches that follow a scenario's script. A scenario has one run, and another for each section that starts
// over. Run number n is the branch with the ID n, and only these branches have no parent.

import { isWaitingFor } from '../store.js'

/** @import { Scenario } from '../../net/wire.js' */
/** @import { App } from '../app.js' */
/** @import { Store, View } from '../store.js' */
/** @import { Viewer } from '../viewer.js' */

/**
 * Returns the ID of the script's branch from which a branch descends.
 * @param {Pick<View, 'branches'|'branch'>} view
 */
export function findScriptBranch({ branches, branch }) {
  let id = branch
  for (let parent; (parent = branches?.info(id)?.parent);) id = parent
  return id
}

/**
 * Reports whether the current branch is one of the script's own.
 * @param {Pick<View, 'branches'|'branch'>} view
 */
export const isOnScriptBranch = view => findScriptBranch(view) === view.branch

/**
 * Returns the name of the run's catalog scenario if the run cannot continue that scenario's script, or '' otherwise.
 * For example, a run from a link cannot continue the script if its sender changed the run.
 * @param {View} view
 */
export function findDepartedScenario(view) {
  const info = view.branches?.info(findScriptBranch(view))
  if (!info || info.script) return ''
  return view.scenario && !view.scenario.custom ? view.scenario.name : ''
}

/**
 * Returns the ID of the branch that plays a section.
 * @param {Scenario} scenario
 * @param {number} section  Starts at 1.
 */
export const findSectionBranch = ({ sections }, section) =>
  1 + sections.slice(0, section).filter(({ startOver }) => startOver).length

/**
 * Returns the sections that the branch with the given ID plays.
 * @param {Scenario} scenario
 * @param {number} id
 */
export const listBranchSections = (scenario, id) =>
  scenario.sections.filter((_, i) => findSectionBranch(scenario, i + 1) === id)

/**
 * Returns the progress of the run that contains a question or task.
 * @param {View} view
 * @param {string} key  As in "section.step".
 */
export const findScriptOfStep = ({ scenario, branches }, key) =>
  scenario ? branches?.info(findSectionBranch(scenario, parseInt(key)))?.script : undefined

/**
 * Returns the script's branches that the page has.
 * @param {Pick<View, 'branches'>} view
 */
export const listScriptBranches = ({ branches }) => branches?.list().filter(({ info }) => !info.parent) ?? []

/**
 * Returns the other branches of the same run, with which the current one can be compared.
 * @param {View} view
 */
export const listComparableBranches = ({ branches, branch }) =>
  (branches?.list() ?? []).filter(
    ({ info: { id } }) =>
      id !== branch && findScriptBranch({ branches, branch: id }) === findScriptBranch({ branches, branch }),
  )

/**
 * Returns the ID of the next run's branch if the cursor is at the end of a finished run, and otherwise 0.
 * @param {Store} store
 */
export function findNextRun({ view, atEnd, branch }) {
  const id = findScriptBranch(view) + 1
  const hasFinished = atEnd && branch?.info.script?.done
  return hasFinished && view.branches?.info(id)?.parent === 0 ? id : 0
}

/**
 * Shows a run at the start of its first section. If the server has not played the run's setup, it does so first.
 * @param {Viewer} app
 * @param {number} id  The ID of the run's branch.
 */
export async function showRun(app, id) {
  if (isWaitingFor(app.store.view, { name: 'next-part' })) return // The second click would restart the run.
  await app.enqueue('next-part', () => loadAndShowRun(app, id))
}

/**
 * @param {Viewer} app
 * @param {number} id
 */
async function loadAndShowRun(app, id) {
  const { store } = app
  const { branches } = store.view
  app.playback.pause()

  const isUnplayed = branches?.info(id)?.script?.section === 0
  if (isUnplayed) {
    const sessionApp = /** @type {App} */ (app) // Only a session has an unplayed run.
    const done = await sessionApp.request({ do: 'script', branch: id, to: 'step' })
    if (!done) return
  }

  store.set({ comparedBranch: 0, selection: null })
  app.switchBranch(id)
  // The first run opens at its very start, and a later one after its setup.
  const firstSectionStart = store.branch?.landmarks.sections[0]?.seq ?? 0
  app.seek(id > 1 ? firstSectionStart : 0)
}
