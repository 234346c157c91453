// The fields in which an author or a teacher writes the choices of a multiple-choice question.

import { h } from './vdom.js'

/** @import { FormFields, TextFormat } from './form-fields.js' */

/**
 * A choice as a scenario file writes it. Its text is in either `correct` or `incorrect`.
 * @typedef {{correct?: string, incorrect?: string, explanation?: string}} EditedChoice
 */
/**
 * What a kind of question allows.
 * @typedef {object} ChoiceRules
 * @property {number} maxChoices
 * @property {boolean} allowsPoll  Whether the question may have no correct choice.
 * @property {boolean} hasFeedback  Whether each choice has an explanation for the students who pick it.
 * @property {TextFormat} [textFormat]  The format of a choice's text.
 */

export const MIN_CHOICES = 2

/** The radio buttons that mark the correct choice form one group. */
const CORRECT_RADIO = { type: 'radio', name: 'correct' }

/** @param {EditedChoice} choice */
const isCorrect = choice => 'correct' in choice

/**
 * Renders the fields that edit `choices` in place.
 * @param {FormFields} fields
 * @param {EditedChoice[]} choices
 * @param {ChoiceRules} rules
 */
export function renderChoiceFields(fields, choices, rules) {
  const isPoll = !choices.some(isCorrect)
  const error = isPoll && !rules.allowsPoll && 'Mark the correct choice.'
  const rows = choices.map((_, index) => renderChoice(fields, choices, index, rules))

  const makePoll = () => markCorrect(choices, null)
  const addChoice = () => choices.push({ incorrect: '' })
  const footer = h(
    'div',
    { class: 'row', key: 'footer' },
    rules.allowsPoll && fields.check('No choice is correct (a poll)', isPoll, makePoll, CORRECT_RADIO),
    choices.length < rules.maxChoices && fields.button('Add a choice', addChoice),
  )
  return fields.group('Choices', error, rows, footer)
}

/**
 * Renders the fields and the buttons of the choice at `index`.
 * @param {FormFields} fields
 * @param {EditedChoice[]} choices
 * @param {number} index
 * @param {ChoiceRules} rules
 */
function renderChoice(fields, choices, index, rules) {
  const choice = choices[index]
  const number = index + 1

  const moveUp = () => choices.splice(index - 1, 2, choice, choices[index - 1])
  const remove = () => choices.splice(index, 1)
  const radioProps = { ...CORRECT_RADIO, 'aria-label': `Choice ${number} is correct` }
  const controls = [
    fields.check('Correct', isCorrect(choice), () => markCorrect(choices, index), radioProps),
    index > 0 && fields.button('Move up', moveUp, `Move up: choice ${number}`),
    choices.length > MIN_CHOICES && fields.button('Remove', remove, `Remove choice ${number}`),
  ]

  const textKey = isCorrect(choice) ? 'correct' : 'incorrect'
  return h(
    'div',
    { class: 'choice-fields', key: index },
    fields.text(`Choice ${number}`, choice, textKey, rules.textFormat),
    rules.hasFeedback && fields.text(`Feedback for choice ${number}`, choice, 'explanation'),
    h('div', { class: 'row', key: 'controls' }, controls),
  )
}

/**
 * Marks the choice at `index` as correct, and all other choices as incorrect.
 * @param {EditedChoice[]} choices
 * @param {number|null} index  The index is null for a poll.
 */
function markCorrect(choices, index) {
  choices.forEach(({ correct, incorrect, ...rest }, i) => {
    choices[i] = { [i === index ? 'correct' : 'incorrect']: correct ?? incorrect ?? '', ...rest }
  })
}
