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

  /** @param {State} state */
  #renderSearch(state) {
    const searchState = this.#searchState
    const { selection } = this.state
    const selected = selection?.kind === 'node' && state.nodes[selection.id] ? selection.id : 0
    const index = searchState.entry?.node === selected ? searchState.entry.index : 0
    const { fromCursor } = searchState
    const preset = SIZES.find(({ name }) => name === searchState.preset)?.description
    return [
      h('p', { key: 'about' }, 'The model checker tries every order of messages, timeouts and failures.'),
      h(
        'form',
        {
          class: 'search-form',
          key: 'form',
          onsubmit: (/** @type {SubmitEvent} */ event) => {
            event.preventDefault()
            if (searchState.running) return
            void searchState.search()
          },
        },
        renderGoalSelector(
          searchState,
          listGoalsForNode(state, selected || 1, index),
          (index && `entry ${index} of ${nodeName(selected)}`) || (selected ? nodeName(selected) : ''),
        ),
        h(
          'div',
          { class: 'search-options' },
          h('span', { class: 'small muted' }, 'Bounds'),
          segmentedControl(
            'Bounds',
            Object.fromEntries(SIZES.map(({ name }) => [name, capitalize(name)])),
            searchState.preset,
            name => searchState.selectPreset(name),
          ),
        ),
        h(
          'p',
          { class: 'small muted' },
          fromCursor && 'Starts from the state on screen. ',
          preset && toSentence(preset),
        ),
        this.#renderAdvancedOptions(state, selected || 1, index),
        h('div', { class: 'row' }, renderSearchButtons(searchState)),
      ),
      renderSearchResult(this.app, searchState),
    ]
  }

  refresh() {
    const { autoStartSearch, scenario } = this.state
    if (autoStartSearch) {
      this.app.store.set({ autoStartSearch: false })
      const bugSearch = scenario && getScenarioBugSearch(scenario)
      this.#searchState.selectPreset('medium')
      this.#searchState.setOptions({
        goal: ANY_VIOLATION,
        customGoal: false,
        fromCursor: false,
        ...(bugSearch && { ...bugSearch, preset: '' }),
      })
      void this.#searchState.search()
    }
    const { requestedGoal: goal } = this.state
    if (goal) {
      this.app.store.set({ requestedGoal: undefined })
      this.#searchState.setOptions({ goal, customGoal: false })
      void this.#searchState.search()
    }
    const focused = this.contains(document.activeElement)
    super.refresh()
    const { result, running } = this.#searchState
    const latest = result ?? running
    const status = /** @type {HTMLElement|null} */ (this.querySelector('[role="status"]'))
    if (focused && !this.contains(document.activeElement)) status?.focus() // The focused button was removed.
    if (latest && latest !== this.#lastScrolledTo) status?.scrollIntoView({ block: 'nearest' })
    this.#lastScrolledTo = latest
  }

  /**
   * @param {State} state
   * @param {number} node
   * @param {number} index
   */
  #renderAdvancedOptions(state, node, index) {
    const searchState = this.#searchState
    const { moves, bounds } = searchState.budgets
    /**
     * @param {string} label
     * @param {Record<string, any>} target
     * @param {string} name
     * @param {number} [max]
     */
    const numberField = (label, target, name, max = 15) =>
      h(
        'label',
        { class: 'search-bound', key: name },
        h('span', null, label),
        h('input', {
          type: 'number',
          class: 'short',
          min: 0,
          max,
          required: true,
          '.value': String(target[name]),
          onchange: (/** @type {any} */ event) => {
            target[name] = event.currentTarget.valueAsNumber || 0
            searchState.setOptions({ preset: '' })
          },
        }),
      )
    return h(
      'details',
      { key: 'bounds', class: 'search-bounds' },
      h('summary', null, 'Advanced options'),
      h(
        'div',
        { class: 'search-options' },
        h('span', { class: 'small muted' }, 'Start from'),
        segmentedControl(
          'Start from',
          { start: 'The beginning', here: 'This event' },
          searchState.fromCursor ? 'here' : 'start',
          choice => searchState.setOptions({ fromCursor: choice === 'here' }),
        ),
      ),
      renderSubjectFields(state, node, index, (node, index) => {
        searchState.entry = { node, index }
        this.app.select({ kind: 'node', id: node })
      }),
      h(
        'div',
        { class: 'search-bound-fields' },
        BUDGETS.map(({ name, plural }) => numberField(plural, moves, name)),
        numberField('new terms', bounds, 'terms', 99),
        numberField('new entries per log', bounds, 'log', 64),
        numberField('max steps', bounds, 'depth', 999),
      ),
      h('p', { class: 'small muted' }, 'Message deliveries are not limited. Set max steps to 0 for no depth limit.'),
      labeledField(
        'Client commands (separated by semicolons)',
        h('input', {
          type: 'text',
          class: 'mono',
          autocomplete: 'off',
          placeholder: 'set x 1; set x 2',
          '.value': moves.commands.join('; '),
          onchange: (/** @type {any} */ event) => {
            moves.commands = parseCommands(event.currentTarget.value)
            searchState.setOptions({ preset: '' })
          },
        }),
      ),
      h(
        'label',
        { class: 'check' },
        h('input', {
          type: 'checkbox',
          '.checked': searchState.inOrder,
          onchange: (/** @type {any} */ event) => searchState.setOptions({ inOrder: event.currentTarget.checked }),
        }),
        'Deliver messages in order (FIFO)',
      ),
    )
  }
}
defineComponent('rp-search', ModelCheckerPanel)
