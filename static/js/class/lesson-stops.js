// Finds the next question or task of the lesson that a teacher presents, and moves the run there.

import { isAskedInClass } from '../app/teaching/questions.js'
import { findScriptBranch, findSectionBranch, listScriptBranches } from '../app/teaching/script-branches.js'

/** @import { App } from '../app/app.js' */
/** @import { Store } from '../app/store.js' */
/** @import { ScenarioStep } from '../net/wire.js' */

/**
 * A question or a task. `key` is "section.step", and `event` is Infinity until the script has reached the step.
 * @typedef {ScenarioStep & {key: string, branch: number, event: number}} Stop
 */

/**
 * Returns the lesson's questions and tasks, in order.
 * @param {Store} store
 * @returns {Stop[]}
 */
export function listStops({ view }) {
  const { scenario } = view
  if (!scenario || !view.branches?.info(findScriptBranch(view))?.script) return []

  // A stop has an event only once the script has reached it. Sections and steps are numbered from 1.
  const reached = listScriptBranches(view).flatMap(({ info: { script } }) => [
    ...(script?.questions ?? []),
    ...(script?.tasks ?? []),
  ])
  const events = new Map(reached.map(({ section, step, event }) => [`${section}.${step}`, event]))

  const allSteps = scenario.sections.flatMap(({ steps }, sectionIndex) => {
    const section = sectionIndex + 1
    const branch = findSectionBranch(scenario, section)
    return steps.map((step, stepIndex) => {
      const key = `${section}.${stepIndex + 1}`
      return { ...step, key, branch, event: events.get(key) ?? Infinity }
    })
  })
  return allSteps.filter(({ question, task }) => question || task)
}

/**
 * Returns the tasks after the cursor, and the questions at or after it that the class has not been asked. On another
 * branch, the lesson continues from the event at which the teacher left it.
 * @param {Store} store
 */
export function listUpcomingStops(store) {
  const { branches, branch } = store.view
  let { cursor } = store.view
  for (let info = branches?.info(branch); info?.parent; info = branches?.info(info.parent)) {
    cursor = Math.min(cursor, info.forkPoint)
  }
  const current = findScriptBranch(store.view)
  return listStops(store).filter(stop => {
    // Stops are ordered by branch, and then by event.
    const distance = stop.branch === current ? stop.event - cursor : stop.branch - current
    if (stop.task) return distance > 0
    return distance >= 0 && !isAskedInClass(store.view, stop.key)
  })
}

/**
 * Reports whether playback is paused at the stop's event.
 * @param {Store} store
 * @param {Stop} stop
 */
export const isAtStop = ({ view }, { branch, event }) =>
  !view.playing && view.branch === branch && view.cursor === event

/**
 * Moves to a stop, or to the end of the lesson if `key` is ''. The server plays no further than that, because students
 * receive a question's answer as soon as the script passes it. Only the task of an input may call it.
 * @param {App} app
 * @param {string} key
 * @returns {Promise<boolean>} False if a request failed or another run was opened.
 */
export async function skipToStop(app, key) {
  const { store } = app
  const { view } = store
  const section = key ? parseInt(key) : Infinity // A key is "section.step".
  const branch = view.scenario ? findSectionBranch(view.scenario, section) : 1

  // The view changes during each await, so these read it anew. A stop's event is Infinity until it is reached.
  const getScript = () => view.branches?.info(branch)?.script
  const findEvent = () => listStops(store).find(stop => stop.key === key)?.event ?? Infinity
  const needsMoreEvents = () => findEvent() === Infinity && !getScript()?.done

  app.playback.pause()
  store.set({ followEnd: false })
  while (needsMoreEvents()) {
    const response = await app.request({ do: 'script', branch, to: 'end', stopAtQuestions: true })
    if (!response) return false
  }

  const event = Math.min(findEvent(), getScript()?.events ?? Infinity)
  app.comparison.close()
  app.showPanel('cluster')
  app.switchBranch(branch)
  app.seek(event)
  store.set({ followEnd: false }) // Seeking to the last event has turned it on again.
  return true
}
