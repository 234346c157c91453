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
 * @param {SearchState} searchState
 * @param {Goal[]} goals
 * @param {string} selected  the selected node or log entry, such as "N-1" or "entry 2 of N-1", or ''
 *   if nothing is selected
 */
export function renderGoalSelector(searchState, goals, selected) {
  const { goal, customGoal } = searchState
  // Keep the current goal in the list even if it refers to a node that is no longer selected.
  const all = customGoal || goals.some(({ text }) => text === goal.text) ? goals : [...goals, goal]
  return [
    h(
      'label',
      { class: 'field', key: 'goal' },
      h('span', null, 'Can this happen?'),
      h(
        'select',
        {
          '.value': customGoal ? CUSTOM_GOAL_OPTION : goal.text,
          onchange: (/** @type {any} */ event) => {
            const chosen = all.find(({ text }) => text === event.currentTarget.value)
            searchState.setOptions(chosen ? { customGoal: false, goal: chosen } : { customGoal: true })
          },
        },
        [...new Set(all.map(({ group }) => group))].map(group =>
          h(
            'optgroup',
            { label: group },
            all
              .filter(candidate => candidate.group === group)
              .map(({ label, text }) => h('option', { value: text }, label)),
          ),
        ),
        h('option', { value: CUSTOM_GOAL_OPTION }, 'a custom condition…'),
      ),
    ),
    customGoal
      ? renderCustomGoalField(searchState)
      : goal.description && h('p', { class: 'small muted', key: 'about' }, goal.description),
    (customGoal || selected) && renderGoalSuggestions(searchState, goals, selected),
  ]
}

/**
 * Renders the fields that choose the node and the log entry that the suggested goals are about.
 * @param {State} state
 * @param {number} node
 * @param {number} index  The index of the log entry, or 0 for none.
 * @param {(node: number, index: number) => void} choose
 */
export function renderSubjectFields({ nodes }, node, index, choose) {
  return h(
    'div',
    { class: 'search-bound-fields' },
    labeledField(
      'Ask about node',
      h(
        'select',
        {
          '.value': String(node),
          onchange: (/** @type {any} */ event) => choose(Number(event.currentTarget.value), 0),
        },
        nodes.slice(1).map(({ id }) => h('option', { value: id }, nodeName(id))),
      ),
    ),
    labeledField(
      'and its log entry',
      h('input', {
        type: 'number',
        min: 1,
        placeholder: 'none',
        '.value': index ? String(index) : '',
        oninput: (/** @type {any} */ event) => choose(node, event.currentTarget.valueAsNumber || 0),
      }),
    ),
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
 * @param {string} selected
 */
function renderGoalSuggestions(searchState, goals, selected) {
  const [entry, node = entry] = selected.split(' of ')
  const mentionsSelection = (/** @type {Goal} */ { label }) => label.includes(entry) && label.includes(node)
  const suggestions = goals.filter(
    goal => goal.group === STATE_GOAL_GROUP && (searchState.customGoal || mentionsSelection(goal)),
  )
  return h(
    'ul',
    {
      class: 'search-examples small',
      key: 'examples',
      'aria-label': selected ? `Conditions about ${selected}` : 'Examples',
    },
    suggestions.map(goal =>
      h(
        'li',
        { key: goal.text },
        h(
          'button',
          {
            class: 'link',
            onclick: () => searchState.setOptions(refersToExistingEntry(goal) ? { goal, fromCursor: true } : { goal }),
          },
          goal.label,
        ),
      ),
    ),
  )
}
