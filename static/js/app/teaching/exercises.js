// Determines which of a lesson's exercises the reader has done. The exercises are its questions and tasks, and their
// positions start at 1.

import { FINAL_TEST, PASS_MARK } from '../../model/teaching/course.js'

/** @import { Scenario } from '../../net/wire.js' */
/** @import { View } from '../store.js' */
/** @typedef {Pick<View, 'answers'|'wrongAnswers'>} Answers */

/**
 * Lists the exercises in order, each with its key and the title of its section.
 * @param {Scenario} scenario
 */
export const listExercises = ({ sections }) =>
  sections.flatMap(({ title, steps }, section) =>
    steps.flatMap(({ question, task }, step) =>
      question || task ? [{ key: `${section + 1}.${step + 1}`, title, question, task }] : [],
    ),
  )

/**
 * Reports for each exercise whether the reader has done it in the open run. A question needs an answer, which may be
 * wrong, so revealing or skipping it is not enough. In the final test, revealing it counts as a wrong answer, because
 * the attempt could otherwise never end.
 * @param {Scenario} scenario
 * @param {Answers} view
 * @param {string} [solvedTask]  The key of a task that the reader has solved but not left yet.
 */
export const checkExercises = (scenario, { answers, wrongAnswers }, solvedTask) =>
  listExercises(scenario).map(({ key, question }) => {
    if (!question) return answers.has(key) || key === solvedTask
    if (scenario.name === FINAL_TEST && answers.has(key)) return true
    return Boolean(answers.get(key) ?? wrongAnswers.get(key)?.length)
  })

/**
 * Reports whether a scenario has no pass mark, or enough of the reader's first answers are correct.
 * @param {Scenario} scenario
 * @param {Answers} view
 */
export function meetsPassMark(scenario, { answers, wrongAnswers }) {
  if (scenario.name !== FINAL_TEST) return true
  const correct = listExercises(scenario).filter(({ key }) => answers.get(key) && !wrongAnswers.get(key)?.length)
  return correct.length >= PASS_MARK
}

/**
 * Returns the positions of the exercises that earn credit in the open run. Those of the final test earn it only
 * together, once the reader has done them all and has passed.
 * @param {Scenario} scenario
 * @param {Answers} view
 * @param {string} [solvedTask]  The key of a task that the reader has solved but not left yet.
 */
export function listDoneExercises(scenario, view, solvedTask) {
  const isDone = checkExercises(scenario, view, solvedTask)
  const isUnfinishedTest = scenario.name === FINAL_TEST && isDone.includes(false)
  if (isUnfinishedTest || !meetsPassMark(scenario, view)) return []
  return isDone.flatMap((done, i) => (done ? [i + 1] : []))
}
