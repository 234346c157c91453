// Divides a handout into the parts to print. The events after a question or a task show its answer, so a part's diagram
// stops there, and those events go to the answer key.

import { checkAnswer, findCorrectAnswer } from '../app/teaching/questions.js'
import { findStagePuzzle } from '../app/teaching/scenario-kind.js'
import { formatMessageLabel, messageLabels } from '../model/text/format.js'
import { nodeName } from '../model/text/names.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { Question, Scenario, ScriptProgress, Task } from '../net/wire.js' */

/**
 * A question or a task. `event` is the last event before it, and is undefined if the run has not reached it. `message`
 * is the ID of the message that answers it, or 0.
 * @typedef {{label: string, question?: Question, task?: Task, event?: number, message: number}} Exercise
 */
/**
 * Some text and the diagram below it, which shows the events from `first` through `last`, if there are any.
 * `conceals` means that a question is about the diagram's last state.
 * @typedef {{
 *   title?: string,
 *   prose?: string,
 *   exercise?: Exercise,
 *   fix?: string,
 *   first: number,
 *   last: number,
 *   conceals?: boolean,
 * }} Part
 */

/**
 * Returns the pages that a student works through, and the entries of the answer key.
 * @param {Scenario} scenario
 * @param {Pick<ScriptProgress, 'questions'|'tasks'>|null|undefined} script
 * @param {{number: number, first: number, last: number}[]} sections  The sections that have started, with their events.
 * @returns {{pages: Part[], answers: Part[]}}
 */
export function planHandout(scenario, script, sections) {
  const exercisesBySection = listExercises(scenario, script)
  /** @type {Part[]} */
  const pages = []
  /** @type {Part[]} */
  const answers = []
  let titledCount = 0 // Like the diagram, the headings do not count the untitled setup.

  for (const { number, first, last } of sections) {
    const { title, text, fix } = scenario.sections[number - 1]
    if (title) titledCount++
    const heading = { title: title && `${titledCount} · ${title}`, prose: text }
    const exercises = exercisesBySection[number - 1]
    if (exercises.length === 0) pages.push({ ...heading, fix: fix?.text, first, last })

    // An exercise's page shows the events up to its pause, and its answer shows those up to the next pause.
    const pauses = [first - 1, ...exercises.map(({ event = last }) => event), last]
    for (const [i, exercise] of exercises.entries()) {
      const [previous, pause, next] = pauses.slice(i)
      const { question } = exercise
      const showsOnlyPuzzle = findStagePuzzle(scenario, { section: number, question }) !== ''
      // If nothing has happened since the previous exercise, the page repeats its last event to show the cluster.
      pages.push({
        ...(i === 0 && heading),
        exercise,
        first: Math.min(previous + 1, pause),
        last: showsOnlyPuzzle ? 0 : pause, // A range that ends before it starts has no diagram.
      })
      const isLast = i === exercises.length - 1
      answers.push({ exercise, fix: isLast ? fix?.text : undefined, first: pause + 1, last: next })
    }
  }

  markConcealingPages(pages)
  return { pages, answers }
}

/**
 * Sets `conceals` on each page whose last state a question is about, whether on that page or on the next.
 * @param {Part[]} pages
 */
function markConcealingPages(pages) {
  for (const [i, page] of pages.entries()) {
    const next = pages[i + 1]
    const nextAsksAtOnce = next?.exercise?.question !== undefined && next.last <= next.first
    page.conceals = page.exercise?.question !== undefined || nextAsksAtOnce
  }
}

/**
 * Lists the exercises of each section. Questions and tasks are numbered separately, across all sections.
 * @param {Scenario} scenario
 * @param {Parameters<typeof planHandout>[1]} script
 * @returns {Exercise[][]}
 */
function listExercises({ sections }, script) {
  const counts = { Question: 0, Task: 0 }
  return sections.map(({ steps }, i) =>
    steps.flatMap(({ question, task }, j) => {
      if (!question && !task) return []

      // The script records the event at which it reached each exercise. It numbers sections and steps from 1.
      const isHere = (/** @type {{section: number, step: number}} */ at) => at.section === i + 1 && at.step === j + 1
      const asked = script?.questions?.find(isHere)
      const { event } = asked ?? script?.tasks?.find(isHere) ?? {}

      const kind = question ? 'Question' : 'Task'
      counts[kind]++
      return { label: `${kind} ${counts[kind]}`, question, task, event, message: asked?.message ?? 0 }
    }),
  )
}

/**
 * Returns the correct answer to an exercise's question as inline Markdown, or null if the handout does not contain it.
 * @param {Exercise} exercise
 * @param {Journal} journal
 * @returns {{text: string, explanation: string}|null}
 */
export function describeAnswer({ question, message }, journal) {
  if (!question) return null
  const answer = findCorrectAnswer({ question, message })
  const { text, explanation } = checkAnswer({ question, message }, answer)
  if (!('message' in answer)) return { text, explanation }
  const sent = message ? journal.message(message)?.message : undefined
  if (!sent) return null
  const label = formatMessageLabel(messageLabels(sent)[0])
  return { text: `${label} from ${nodeName(sent.from)} to ${nodeName(sent.to)}`, explanation }
}
