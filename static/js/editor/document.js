// Operations on a scenario's document, which is the content of its file as plain data. Every scalar is a string.

/** @import { StepPosition } from './outline.js' */

/**
 * Returns `value` if it is a list, and otherwise an empty list.
 * @param {any} value
 * @returns {any[]}
 */
export const listOf = value => (Array.isArray(value) ? value : [])

/**
 * Returns the objects that hold steps, in the order of the outline's sections.
 * @param {any} doc
 */
const listSections = doc => [...(doc.steps ? [doc] : []), ...listOf(doc.sections)]

/**
 * Returns the object that holds the steps of a section of the outline.
 * @param {any} doc
 * @param {number} section
 */
export const getSection = (doc, section) => listSections(doc)[section]

/**
 * @param {any} doc
 * @param {StepPosition} position
 */
export const getStep = (doc, { section, step }) => listOf(listSections(doc)[section]?.steps)[step]

/**
 * Replaces `count` steps at a position, and returns them.
 * @param {any} doc
 * @param {StepPosition} position
 * @param {number} count
 * @param {any[]} steps
 */
export function spliceSteps(doc, { section, step }, count, steps) {
  const holder = listSections(doc)[section]
  holder.steps = listOf(holder.steps)
  return holder.steps.splice(step, count, ...steps)
}

/**
 * Returns the position that a step has after it moves by one place, which may be in the next or previous section. It
 * returns null at either end of the scenario.
 * @param {any} doc
 * @param {StepPosition} position
 * @param {1|-1} direction
 */
export function findNeighbor(doc, { section, step }, direction) {
  const lengths = listSections(doc).map(holder => listOf(holder?.steps).length)
  if (step + direction >= 0 && step + direction < lengths[section]) return { section, step: step + direction }
  if (lengths[section + direction] === undefined) return null
  return { section: section + direction, step: direction > 0 ? 0 : lengths[section - 1] }
}

/** The title of the section that separates newly recorded steps from those that led up to them. */
const RECORDED_SECTION = 'Recording'

/**
 * Returns the source of a scenario that plays the actions of a run before `position`, or all of
 * the last run if it is null.
 * @param {any} doc
 * @param {StepPosition|null} position
 */
export function buildRecordingSource(doc, position) {
  const { section = Infinity, step = 0 } = position ?? {}
  const begun = listSections(doc).slice(0, section + 1)

  // The run begins at the latest section that starts over, with that section's setup steps and settings.
  const lastStartOver = begun.findLastIndex(holder => holder?.startOver)
  const first = Math.max(0, lastStartOver)
  const { steps: setup, ...changes } = begun[first]?.startOver ?? {}
  const played = begun.flatMap((holder, i) => {
    if (i < first) return []
    const sectionSteps = listOf(holder?.steps)
    return i < section ? sectionSteps : sectionSteps.slice(0, step)
  })

  // Only actions are played, so a task is replaced by its solution.
  const steps = [...listOf(setup), ...played]
    .flatMap(item => (item?.task ? listOf(item.task.solution) : [item]))
    .filter(item => !item?.question && !item?.expect)

  const settings = { ...doc, challenge: undefined, title: 'Recording' }
  for (const [key, value] of Object.entries(changes)) settings[key] = mergeSetting(key, doc[key], value)
  return JSON.stringify({ ...settings, steps, sections: [{ title: RECORDED_SECTION, steps: [] }] })
}

/**
 * Returns a setting of a run that starts over.
 * @param {string} key
 * @param {any} topLevel
 * @param {any} own
 */
function mergeSetting(key, topLevel, own) {
  if (key === 'overrides' || topLevel === undefined) return own
  const shortKey = { disk: 'mode', clients: 'count' }[key]
  const expand = (/** @type {any} */ value) => (shortKey && typeof value === 'string' ? { [shortKey]: value } : value)
  return typeof expand(own) === 'object' ? { ...expand(topLevel), ...expand(own) } : own
}

/**
 * Returns the steps that a run of `buildRecordingSource` has added, given the document of that run.
 * @param {any} doc
 */
export const listRecordedSteps = doc => listOf(listOf(doc.sections)[0]?.steps)

/**
 * @param {any} step
 * @returns {string}
 */
const getStepName = step => (typeof step === 'string' ? step : Object.keys(step ?? {})[0])

/**
 * The policy that each policy step runs.
 * @type {Record<string, string>}
 */
const POLICIES = { drain: 'drain', roundRobin: 'roundRobin', random: 'random', timed: 'timed', wait: 'timed' }

/**
 * Returns the key under which the forms list a step in `allowed`. Steps of the same kind share a key.
 * @param {string} name
 */
export function getActionKind(name) {
  if (POLICIES[name]) return 'drain'
  return /^(handle|deliverResponse)$/.test(name) ? 'deliver' : name
}

/** @param {any[]} steps */
const listActionNames = steps => steps.map(getStepName).filter(name => name !== 'expect')

/**
 * Allows the kinds of action in `steps` that a task does not allow yet.
 * @param {any} task
 * @param {any[]} steps
 */
export function allowSteps(task, steps) {
  const allowed = (task.allowed ??= {})
  for (const kind of listActionNames(steps).map(getActionKind)) {
    if (!Object.keys(allowed).map(getActionKind).includes(kind)) allowed[kind] = 'any'
  }
}

/**
 * Makes recorded steps the solution of a task or a challenge. It allows their actions, and derives a challenge's star
 * limits from their number. As in a student's attempt, running the same policy again is not another action.
 * @param {any} task
 * @param {any[]} steps
 * @param {boolean} isChallenge
 */
export function setSolution(task, steps, isChallenge) {
  const names = listActionNames(steps)
  const actions = names.filter((name, i) => !POLICIES[name] || POLICIES[name] !== POLICIES[names[i - 1]])
  task.solution = steps
  allowSteps(task, steps)
  const n = actions.length
  if (isChallenge) task.stars = [n, n + Math.ceil(n / 2), 2 * n + 2].map(String)
}
