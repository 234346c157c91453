// Finds the next question or task of the lesson that a teacher presents, and moves the run there.

import { SCRIPT_BRANCH } from '../app/teaching/goal-status.js'
import { isAskedInClass } from '../app/teaching/questions.js'

/** @import { Store } from '../app/store.js' */

/**
 * A question or a task. `key` is "section.step", and `event` is Infinity until the script has reached the step.
 * @typedef {import('../net/wire.js').ScenarioStep & {key: string, event: number}} Stop
 */

/** Returns the lesson's questions and tasks, in order. @param {Store} store @returns {Stop[]} */
export function listStops({ view }) {
  const script = view.branches?.info(SCRIPT_BRANCH)?.script
  if (!script || !view.scenario) return []
  const reached = [...(script.questions ?? []), ...(script.tasks ?? [])]
  const events = new Map(reached.map(({ section, step, event }) => [`${section}.${step}`, event]))
  return view.scenario.sections
    .flatMap(({ steps }, section) => steps.map((step, i) => ({ ...step, key: `${section + 1}.${i + 1}` })))
    .filter(({ question, task }) => question || task)
    .map(step => ({ ...step, event: events.get(step.key) ?? Infinity }))
}

/**
 * Returns the tasks after the cursor, and the questions at or after it that the class has not been asked. On another
 * branch, the lesson continues from the event at which the teacher left it.
 * @param {Store} store
 */
export function listUpcomingStops(store) {
  const { branches, branch } = store.view
  let { cursor } = store.view
  for (let info = branches?.info(branch); info && info.id !== SCRIPT_BRANCH; info = branches?.info(info.parent))
    cursor = Math.min(cursor, info.forkPoint)
  return listStops(store).filter(({ key, task, event }) =>
    task ? event > cursor : event >= cursor && !isAskedInClass(store.view, key),
  )
}

/** Reports whether playback is paused at the stop's event. @param {Store} store @param {Stop} stop */
export const isAtStop = ({ view }, { event }) => !view.playing && view.branch === SCRIPT_BRANCH && view.cursor === event

/**
 * Moves to a stop, or to the end of the lesson if `key` is ''. The server plays no further than that, because students
 * receive a question's answer as soon as the script passes it.
 * @param {import('../app/app.js').App} app
 * @param {string} key
 * @returns {Promise<boolean>} False if a request failed or another run was opened.
 */
export async function skipToStop(app, key) {
  const { store } = app
  const { view } = store
  const { session } = view
  const findEvent = () => listStops(store).find(stop => stop.key === key)?.event ?? Infinity
  app.playback.pause()
  // Wait for playback's pending requests. One of them may reach the stop, and a further request would then go past it.
  while (view.pendingRequests > 0) await waitForChange(store)
  store.set({ followEnd: false })
  while (view.session === session && findEvent() === Infinity && !view.branches?.info(SCRIPT_BRANCH)?.script?.done)
    if (!(await app.request({ do: 'script', branch: SCRIPT_BRANCH, to: 'end', stopAtQuestions: true }))) return false
  if (view.session !== session) return false
  const event = Math.min(findEvent(), view.branches?.info(SCRIPT_BRANCH)?.script?.events ?? Infinity)
  app.compareWith(0)
  app.showPanel('cluster')
  app.switchBranch(SCRIPT_BRANCH)
  app.seek(event)
  store.set({ followEnd: false })
  return true
}

/** @param {Store} store */
const waitForChange = store =>
  new Promise(resolve => {
    const stop = store.subscribe(() => resolve(stop()))
  })
