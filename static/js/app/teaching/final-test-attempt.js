// Keeps the current attempt at the final test in the saved progress, so that every tab and every visit continues it.

import { FINAL_TEST } from '../../model/teaching/course.js'
import { listExercises } from './exercises.js'
import { readProgress, recordTestAttempt } from './progress.js'

/** @import { Store, View } from '../store.js' */
/** @import { Answer } from './questions.js' */

/**
 * Reports whether the final test is open in a run of the reader's own.
 * @param {View} view
 */
export const isTakingTest = ({ scenario, access }) => scenario?.name === FINAL_TEST && access === 'act'

const readAttempt = () => readProgress().progress[FINAL_TEST]?.testAttempt ?? {}

/**
 * Lists the test's exercises, each with an ID that consists of its text. If a release changes the test, an answer
 * therefore stays with its question, and a changed question has no answer.
 * @param {View} view
 */
function identifyExercises({ scenario }) {
  if (!scenario) return []
  return listExercises(scenario).map(({ key, title, question, task }) => {
    const choices = question?.choices?.map(({ text, correct }) => ({ text, correct })) ?? []
    return { key, choices, id: JSON.stringify([title, question?.prompt ?? task?.goal, choices]) }
  })
}

/**
 * Adds an answer to the saved attempt. It does nothing outside the test, whose questions are all multiple choice.
 * @param {View} view
 * @param {string} key  The key of the question or task.
 * @param {Answer|null} answer  Null if the answer was revealed or the task is finished.
 */
export function saveTestAnswer(view, key, answer) {
  const exercise = isTakingTest(view) && identifyExercises(view).find(exercise => exercise.key === key)
  if (!exercise) return
  const attempt = readAttempt()
  const earlier = attempt[exercise.id] ?? []
  const choice = answer && 'choice' in answer ? answer.choice : null
  if (!earlier.includes(choice)) recordTestAttempt(FINAL_TEST, { ...attempt, [exercise.id]: [...earlier, choice] })
}

/**
 * Replaces the open run's answers with those of the saved attempt. It does nothing outside the test.
 * @param {Store} store
 */
export function restoreTestAttempt(store) {
  if (!isTakingTest(store.view)) return
  const attempt = readAttempt()
  const answers = new Map()
  const wrongAnswers = new Map()

  for (const { key, id, choices } of identifyExercises(store.view)) {
    // Replay the reader's choices in order, up to the one that closed the exercise.
    for (const choice of attempt[id] ?? []) {
      if (choice === null) {
        answers.set(key, null) // The answer was revealed, or the task is finished.
        break
      }
      if (!choices[choice]) continue // An imported progress file can hold any number.
      if (choices[choice].correct) {
        answers.set(key, { choice })
        break
      }
      const earlier = wrongAnswers.get(key) ?? []
      wrongAnswers.set(key, [...earlier, { choice }])
    }
  }

  store.set({ answers, wrongAnswers })
}
