// The model checker's goal selector. The user picks a predefined goal, a goal about the selected node or log entry,
// or a custom condition.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { nodeName } from '../model/text/names.js'
import { STATE_GOAL_GROUP } from './search-text.js'

/** @import { State } from '../model/journal/types.js' */
/** @import { Goal } from '../model/schema/schema-search.js' */
/** @import { SearchState } from './search-state.js' */

/**
 * The value of the "custom condition" option in the goal list. It differs from the value of every predefined goal.
 */
const CUSTOM_GOAL_OPTION = 'own'

/**
 * Renders the list of goals, followed by the chosen goal's description or the field for a custom one, and suggestions.
 * @param {SearchState} searchState
 * @param {Goal[]} goals
 * @param {string} selected  the selected node or log entry, such as "N-1" or "entry 2 of N-1", or ''
 *   if nothing is selected
 */
export function renderGoalSelector(searchState, goals, selected) {
  const { goal, customGoal } = searchState

  // Keep the current goal in the list even if it refers to a node that is no longer selected.
  const isListed = goals.some(({ text }) => text === goal.text)
  const offeredGoals = customGoal || isListed ? goals : [...goals, goal]
  const select = renderGoalSelect(searchState, offeredGoals)

  const description = goal.description && h('p', { class: 'small muted', key: 'about' }, goal.description)
  const showsSuggestions = customGoal || selected !== ''
  return [
    h('label', { class: 'field', key: 'goal' }, h('span', null, 'Can this happen?'), select),
    customGoal ? renderCustomGoalField(searchState) : description,
    showsSuggestions && renderGoalSuggestions(searchState, goals, selected),
  ]
}

/**
 * Renders a drop-down list of `goals` by group, with a last option for a custom condition.
 * @param {SearchState} searchState
 * @param {Goal[]} goals
 */
function renderGoalSelect(searchState, goals) {
  const groupNames = new Set(goals.map(({ group }) => group))
  const groups = [...groupNames].map(name => {
    const members = goals.filter(({ group }) => group === name)
    const options = members.map(({ label, text }) => h('option', { value: text }, label))
    return h('optgroup', { label: name }, options)
  })
  const customOption = h('option', { value: CUSTOM_GOAL_OPTION }, 'a custom condition…')

  const value = searchState.customGoal ? CUSTOM_GOAL_OPTION : searchState.goal.text
  const onchange = (/** @type {any} */ event) => {
    const chosen = goals.find(({ text }) => text === event.currentTarget.value)
    searchState.setOptions(chosen ? { customGoal: false, goal: chosen } : { customGoal: true })
  }
  return h('select', { '.value': value, onchange }, groups, customOption)
}

/**
 * Renders the fields that choose the node and the log entry that the suggested goals are about.
 * @param {State} state
 * @param {number} node
 * @param {number} index  The index of the log entry, or 0 for none.
 * @param {(node: number, index: number) => void} choose
 */
export function renderSubjectFields({ nodes }, node, index, choose) {
  // Node IDs start at 1. Choosing another node clears the entry.
  const nodeOptions = nodes.slice(1).map(({ id }) => h('option', { value: id }, nodeName(id)))
  const chooseNode = (/** @type {any} */ event) => choose(Number(event.currentTarget.value), 0)
  const nodeSelect = h('select', { '.value': String(node), onchange: chooseNode }, nodeOptions)

  const indexInput = h('input', {
    type: 'number',
    min: 1,
    placeholder: 'none',
    '.value': index ? String(index) : '',
    oninput: (/** @type {any} */ event) => choose(node, event.currentTarget.valueAsNumber || 0),
  })

  return h(
    'div',
    { class: 'search-bound-fields' },
    labeledField('Ask about node', nodeSelect),
    labeledField('and its log entry', indexInput),
  )
}

/**
 * Reports whether a goal refers to an existing log entry, in which case the search must start from the current event.
 * @param {Goal} goal
 */
const refersToExistingEntry = ({ text }) => text.endsWith('is removed') && text.startsWith('entry')

/**
 * Renders the input for a custom goal, which uses the syntax of a scenario's `expect` step.
 * @param {SearchState} searchState
 */
function renderCustomGoalField(searchState) {
  return h(
    'label',
    { class: 'field', key: 'text' },
    h('span', null, 'Condition, in the syntax of a scenario’s ', h('code', null, 'expect'), ' step'),
    h('input', {
      type: 'text',
      class: 'mono',
      autocomplete: 'off',
      spellcheck: 'false',
      required: true,
      placeholder: '{roles: {some: leader}}',
      '.value': searchState.goal.text,
      oninput: (/** @type {any} */ event) => {
        const text = event.currentTarget.value
        searchState.setOptions({ goal: { group: '', label: text, text } })
      },
    }),
  )
}

/**
 * Renders clickable suggestions for state conditions about the selected node or log entry.
 * @param {SearchState} searchState
 * @param {Goal[]} goals
 * @param {string} selected  The selection, such as "N-1" or "entry 2 of N-1", or '' if there is none.
 */
function renderGoalSuggestions(searchState, goals, selected) {
  // For a custom goal, every state condition serves as an example.
  const selectedNames = selected.split(' of ')
  const mentionsSelection = (/** @type {Goal} */ { label }) => selectedNames.every(name => label.includes(name))
  const stateGoals = goals.filter(({ group }) => group === STATE_GOAL_GROUP)
  const suggestions = searchState.customGoal ? stateGoals : stateGoals.filter(mentionsSelection)

  const items = suggestions.map(goal => {
    const options = refersToExistingEntry(goal) ? { goal, fromCursor: true } : { goal }
    const button = h('button', { class: 'link', onclick: () => searchState.setOptions(options) }, goal.label)
    return h('li', { key: goal.text }, button)
  })

  const label = selected ? `Conditions about ${selected}` : 'Examples'
  return h('ul', { class: 'search-examples small', key: 'examples', 'aria-label': label }, items)
}
