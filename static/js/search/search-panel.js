// The model checker panel, in which the user chooses a goal, a starting state and the search bounds.

import { h } from '../components/vdom.js'
import { labeledField } from '../components/labeled-field.js'
import { Component, defineComponent, stateKeys } from '../components/component.js'
import { segmentedControl } from '../components/segmented-control.js'
import { renderPanelHeading } from '../components/side-panel.js'
import { BUDGETS, SIZES } from '../model/schema/schema-search.js'
import { nodeName } from '../model/text/names.js'
import { capitalize, toSentence } from '../model/text/format.js'
import { renderInvariantReport } from './invariant-report.js'
import { renderGoalSelector, renderSubjectFields } from './goal-selector.js'
import { ANY_VIOLATION, getSearchState } from './search-state.js'
import { renderSearchResult } from './search-result.js'
import { parseCommands, listGoalsForNode, getScenarioBugSearch } from './search-text.js'
import { renderSearchButtons } from './search-buttons.js'

/** @import { State } from '../model/journal/types.js' */
/** @import { SearchResult } from '../net/search.js' */
/** @import { SearchState } from './search-state.js' */

/** The largest values that the fields for the budgets and the bounds accept. */
const MAX_BUDGET = 15
const MAX_NEW_TERMS = 99
const MAX_NEW_ENTRIES = 64
const MAX_STEPS = 999

/** The value of `SearchState.preset` when no preset is selected. */
const NO_PRESET = ''

class ModelCheckerPanel extends Component {
  /** @type {SearchState|null} */
  #subscribedState = null
  #onSearchChange = () => this.refresh()
  /**
   * The search result that the panel last scrolled into view, or true if it last scrolled to the progress message.
   * This prevents scrolling again on every redraw.
   * @type {SearchResult|boolean}
   */
  #lastScrolledTo = false

  static watchedKeys = stateKeys(
    'session',
    'cursor',
    'revision',
    'branch',
    'selection',
    'access',
    'autoStartSearch',
    'requestedGoal',
  )

  disconnectedCallback() {
    super.disconnectedCallback()
    this.#subscribedState?.listeners.delete(this.#onSearchChange)
  }

  /** The current session's search state. Reading it subscribes the panel to it, in place of an earlier session's. */
  get #searchState() {
    const searchState = getSearchState(this.app)
    if (searchState !== this.#subscribedState) this.#subscribedState?.listeners.delete(this.#onSearchChange)
    this.#subscribedState = searchState
    searchState.listeners.add(this.#onSearchChange)
    return searchState
  }

  render() {
    const { state, recordingNotice } = this.app.store
    if (!state) return []
    return [
      renderPanelHeading(this.app, 'Model checker'),
      renderInvariantReport(this.app),
      this.state.limits.searchTime && !recordingNotice
        ? this.#renderSearch(state)
        : h('p', { class: 'muted' }, recordingNotice || 'Searches are turned off on this server.'),
    ]
  }

  /**
   * Renders the form that starts a search, and the search's progress or result.
   * @param {State} state
   */
  #renderSearch(state) {
    const searchState = this.#searchState
    const { selection } = this.state

    // The goals are about the selected node and log entry, each of which is 0 if there is none.
    const selectedNode = selection?.kind === 'node' && state.nodes[selection.id] ? selection.id : 0
    const selectedIndex = searchState.entry?.node === selectedNode ? searchState.entry.index : 0
    const subjectNode = selectedNode || 1
    const goals = listGoalsForNode(state, subjectNode, selectedIndex)

    const onsubmit = (/** @type {SubmitEvent} */ event) => {
      event.preventDefault()
      if (!searchState.running) void searchState.search()
    }
    const form = h(
      'form',
      { class: 'search-form', key: 'form', onsubmit },
      renderGoalSelector(searchState, goals, describeSelection(selectedNode, selectedIndex)),
      renderPresets(searchState),
      this.#renderAdvancedOptions(state, subjectNode, selectedIndex),
      h('div', { class: 'row' }, renderSearchButtons(searchState)),
    )

    return [
      h('p', { key: 'about' }, 'The model checker tries every order of messages, timeouts and failures.'),
      form,
      renderSearchResult(this.app, searchState),
    ]
  }

  /** Starts any search that was requested through the store, renders the panel, and keeps its status in view. */
  refresh() {
    this.#startRequestedBugSearch()
    this.#startRequestedGoalSearch()

    const hadFocus = this.contains(document.activeElement)
    super.refresh()

    const status = /** @type {HTMLElement|null} */ (this.querySelector('.search-status'))
    const { result, running } = this.#searchState
    if (hadFocus && !this.contains(document.activeElement)) status?.focus() // The focused button was removed.

    // Scroll once when a search starts, and once when its result arrives.
    const resultOrRunning = result ?? running
    if (resultOrRunning && resultOrRunning !== this.#lastScrolledTo) status?.scrollIntoView({ block: 'nearest' })
    this.#lastScrolledTo = resultOrRunning
  }

  /** Searches for the scenario's own bug, or else for any violation, if the store has `autoStartSearch` set. */
  #startRequestedBugSearch() {
    const { autoStartSearch, scenario } = this.state
    if (!autoStartSearch) return

    // Clear the request first, because each change of the search state refreshes the panel again.
    this.app.store.set({ autoStartSearch: false })

    const bugSearch = scenario && getScenarioBugSearch(scenario)
    const scenarioOptions = bugSearch ? { ...bugSearch, preset: NO_PRESET } : {}
    this.#searchState.selectPreset('medium')
    this.#searchState.setOptions({ goal: ANY_VIOLATION, customGoal: false, fromCursor: false, ...scenarioOptions })
    void this.#searchState.search()
  }

  /** Searches for the store's `requestedGoal`, if there is one, and clears that request. */
  #startRequestedGoalSearch() {
    const goal = this.state.requestedGoal
    if (!goal) return

    this.app.store.set({ requestedGoal: undefined })
    this.#searchState.setOptions({ goal, customGoal: false })
    void this.#searchState.search()
  }

  /**
   * Renders the folded options for the starting state, the subject of the goals, and the individual bounds.
   * @param {State} state
   * @param {number} node  The node that the goals are about.
   * @param {number} index  The index of the log entry that they are about, or 0 for none.
   */
  #renderAdvancedOptions(state, node, index) {
    const searchState = this.#searchState
    const startControl = segmentedControl(
      'Start from',
      { start: 'The beginning', here: 'This event' },
      searchState.fromCursor ? 'here' : 'start',
      choice => searchState.setOptions({ fromCursor: choice === 'here' }),
    )

    const subjectFields = renderSubjectFields(state, node, index, (chosenNode, chosenIndex) => {
      searchState.entry = { node: chosenNode, index: chosenIndex }
      this.app.select({ kind: 'node', id: chosenNode })
    })

    const inOrderCheckbox = h('input', {
      type: 'checkbox',
      '.checked': searchState.inOrder,
      onchange: (/** @type {any} */ event) => searchState.setOptions({ inOrder: event.currentTarget.checked }),
    })

    return h(
      'details',
      { key: 'bounds', class: 'search-bounds' },
      h('summary', null, 'Advanced options'),
      h('div', { class: 'search-options' }, h('span', { class: 'small muted' }, 'Start from'), startControl),
      subjectFields,
      renderBoundFields(searchState),
      h('p', { class: 'small muted' }, 'Message deliveries are not limited. Set max steps to 0 for no depth limit.'),
      renderCommandsField(searchState),
      h('label', { class: 'check' }, inOrderCheckbox, 'Deliver messages in order (FIFO)'),
    )
  }
}
defineComponent('rp-search', ModelCheckerPanel)

/**
 * Names the selected log entry or node, or returns '' if both arguments are 0.
 * @param {number} node
 * @param {number} index
 */
function describeSelection(node, index) {
  if (index) return `entry ${index} of ${nodeName(node)}`
  return node ? nodeName(node) : ''
}

/**
 * Renders the choice of preset bounds, and the description of the chosen ones.
 * @param {SearchState} searchState
 */
function renderPresets(searchState) {
  const { preset, fromCursor } = searchState
  const labels = Object.fromEntries(SIZES.map(({ name }) => [name, capitalize(name)]))
  const control = segmentedControl('Bounds', labels, preset, name => searchState.selectPreset(name))

  const description = SIZES.find(({ name }) => name === preset)?.description
  const startNote = fromCursor && 'Starts from the state on screen. '
  return [
    h('div', { class: 'search-options' }, h('span', { class: 'small muted' }, 'Bounds'), control),
    h('p', { class: 'small muted' }, startNote, description && toSentence(description)),
  ]
}

/**
 * Renders a field for each budget and bound. An edit changes `searchState.budgets` in place, and deselects the preset.
 * @param {SearchState} searchState
 */
function renderBoundFields(searchState) {
  /**
   * @param {string} label
   * @param {Record<string, any>} limits
   * @param {string} name  The key in `limits` that the field edits.
   * @param {number} max
   */
  const renderField = (label, limits, name, max) => {
    const onchange = (/** @type {any} */ event) => {
      limits[name] = event.currentTarget.valueAsNumber || 0
      searchState.setOptions({ preset: NO_PRESET })
    }
    const value = String(limits[name])
    const input = h('input', { type: 'number', class: 'short', min: 0, max, required: true, '.value': value, onchange })
    return h('label', { class: 'search-bound', key: name }, h('span', null, label), input)
  }

  const { moves, bounds } = searchState.budgets
  return h(
    'div',
    { class: 'search-bound-fields' },
    BUDGETS.map(({ name, plural }) => renderField(plural, moves, name, MAX_BUDGET)),
    renderField('new terms', bounds, 'terms', MAX_NEW_TERMS),
    renderField('new entries per log', bounds, 'log', MAX_NEW_ENTRIES),
    renderField('max steps', bounds, 'depth', MAX_STEPS),
  )
}

/**
 * Renders the field for the clients' commands. An edit changes the budgets in place, and deselects the preset.
 * @param {SearchState} searchState
 */
function renderCommandsField(searchState) {
  const { moves } = searchState.budgets
  const input = h('input', {
    type: 'text',
    class: 'mono',
    autocomplete: 'off',
    placeholder: 'set x 1; set x 2',
    '.value': moves.commands.join('; '),
    onchange: (/** @type {any} */ event) => {
      moves.commands = parseCommands(event.currentTarget.value)
      searchState.setOptions({ preset: NO_PRESET })
    },
  })
  return labeledField('Client commands (separated by semicolons)', input)
}
