// The command palette, a combobox that searches every command. The focus stays in the search field, and
// aria-activedescendant names the highlighted option.

import { listCommands, searchCommands } from '../app/commands/commands.js'
import { capitalize } from '../model/text/format.js'
import { fetchScenarios } from '../net/api.js'
import { h } from '../components/vdom.js'
import { defineComponent, stateKeys } from '../components/component.js'
import { Dialog } from '../components/dialog.js'
import { icon } from '../components/icons.js'
import { openDialog } from '../components/lazy.js'
import { highlightMatches } from '../components/setting-row.js'
import { pluralize } from '../model/text/names.js'

/** @import { Command, CommandGroup } from '../app/commands/commands.js' */
/** @import { IconName } from '../components/icons.js' */
/** @import { ScenarioCard } from '../net/wire.js' */

/** @typedef {Command & {id: string, keepsOpen?: boolean}} Option  `id` stays the same while the run changes. */

/** The number of results that a group shows before the user expands it, unless it is the only group. */
const GROUP_PREVIEW_SIZE = 4

/** @type {Record<CommandGroup, IconName>} */
const GROUP_ICONS = {
  Actions: 'bolt',
  Messages: 'arrowRight',
  Network: 'network',
  Playback: 'play',
  Presentation: 'present',
  Branches: 'branch',
  View: 'diagram',
  'Model checker': 'shield',
  Share: 'external',
  Settings: 'settings',
  'Go to': 'arrowRight',
  Help: 'book',
  Learn: 'book',
}

class Palette extends Dialog {
  static watchedKeys = stateKeys('cursor', 'revision', 'branch', 'connection', 'page')

  #query = ''
  /** The ID of the highlighted option. The first option is highlighted if there is no such option. */
  #activeId = ''
  /** @type {Set<CommandGroup>} */
  #expandedGroups = new Set()
  /**
   * The options on display, from top to bottom.
   * @type {Option[]}
   */
  #options = []
  /** @type {ScenarioCard[]} */
  #scenarios = []

  connectedCallback() {
    this.#query = this.args.typed ?? ''
    super.connectedCallback()
    this.querySelector('input')?.setSelectionRange(this.#query.length, this.#query.length) // The user is still typing.
    fetchScenarios().then(
      scenarios => {
        this.#scenarios = scenarios
        if (this.isConnected) this.refresh()
      },
      () => {}, // The other commands work without the catalog, and the page already reports a lost connection.
    )
  }

  get #active() {
    return this.#options.find(({ id }) => id === this.#activeId) ?? this.#options.at(0)
  }

  render() {
    const groups = searchCommands(listCommands(this.app, openDialog, this.#scenarios, this.#query), this.#query)
    const count = groups.reduce((sum, { commands }) => sum + commands.length, 0)
    const shown = groups.map(({ group, commands }) => ({
      group,
      options: this.#listOptions(group, commands, groups.length),
    }))
    this.#options = shown.flatMap(({ options }) => options)

    const status = h(
      'p',
      { role: 'status', class: count > 0 ? 'visually-hidden' : 'palette-empty' },
      count === 0 && 'Nothing matches. Try “crash 2”, “drop” or “pre-vote”.',
      count > 0 && !this.state.playing && pluralize(count, 'result'),
    )
    const footer = h(
      'p',
      { class: 'palette-footer', 'aria-hidden': 'true' },
      h('span', null, renderKeys('↑ ↓'), 'Navigate'),
      h('span', null, renderKeys('Enter'), 'Run'),
      h('span', null, renderKeys('Esc'), 'Close'),
    )

    const closeOnBackdrop = (/** @type {MouseEvent} */ event) => event.target === this.dialog && this.close()
    const props = { class: 'palette', 'aria-label': 'Command palette', onclick: closeOnBackdrop }
    return [h('dialog', props, this.#renderSearch(count), this.#renderResults(shown, count), status, footer)]
  }

  /**
   * Renders the search field and the close button.
   * @param {number} count  The number of matching commands.
   */
  #renderSearch(count) {
    const input = h('input', {
      type: 'text',
      role: 'combobox',
      autofocus: true,
      autocomplete: 'off',
      autocapitalize: 'off',
      spellcheck: 'false',
      enterkeyhint: 'go',
      placeholder: 'Search actions and settings',
      'aria-label': 'Search actions and settings',
      'aria-autocomplete': 'list',
      'aria-controls': 'palette-options',
      'aria-expanded': String(count > 0),
      'aria-activedescendant': this.#active?.id,
      '.value': this.#query,
      oninput: (/** @type {any} */ event) => this.#search(event.currentTarget.value),
      onkeydown: (/** @type {KeyboardEvent} */ event) => this.#handleKey(event),
    })
    const closeProps = { class: 'btn ghost icon muted', 'aria-label': 'Close', onclick: () => this.close() }
    return h('div', { class: 'palette-search' }, icon('search'), input, h('button', closeProps, icon('close')))
  }

  /**
   * Renders the list of options, with a heading for each group.
   * @param {{group: CommandGroup, options: Option[]}[]} groups
   * @param {number} count  The number of matching commands.
   */
  #renderResults(groups, count) {
    const active = this.#active
    const sections = groups.map(({ group, options }) => {
      const heading = h('p', { class: 'palette-heading', 'aria-hidden': 'true' }, group)
      const rows = options.map(option => this.#renderOption(option, option === active))
      return h('div', { role: 'group', 'aria-label': group, key: group }, heading, rows)
    })

    const props = {
      id: 'palette-options',
      role: 'listbox',
      'aria-label': 'Commands',
      tabindex: -1,
      hidden: count === 0,
      // The search field keeps the focus.
      onmousedown: (/** @type {MouseEvent} */ event) => event.preventDefault(),
    }
    return h('div', props, sections)
  }

  /**
   * Returns the options of a group. If there are several groups, a long one ends early, with an option that expands it.
   * @param {CommandGroup} group
   * @param {Command[]} commands
   * @param {number} groupCount
   * @returns {Option[]}
   */
  #listOptions(group, commands, groupCount) {
    /** @type {Option[]} */
    const options = commands.map(command => {
      const name = `${group} ${command.label} ${command.id ?? ''}`
      return { ...command, id: `command-${name.replaceAll(' ', '_')}` }
    })

    // Hiding a single option would save no room, because "Show 1 more" would take its row.
    const isShort = options.length <= GROUP_PREVIEW_SIZE + 1
    if (groupCount === 1 || this.#expandedGroups.has(group) || isShort) return options

    const expand = () => {
      this.#expandedGroups.add(group)
      this.#highlight(options[GROUP_PREVIEW_SIZE])
    }
    const label = `Show ${options.length - GROUP_PREVIEW_SIZE} more`
    const id = `more-${group.replaceAll(' ', '_')}`
    return [...options.slice(0, GROUP_PREVIEW_SIZE), { group, label, id, keepsOpen: true, run: expand }]
  }

  /**
   * Renders a row of the list. The active row is the one that Enter runs.
   * @param {Option} option
   * @param {boolean} active
   */
  #renderOption(option, active) {
    const { id, group, label, detail, shortcut, disabledReason, keepsOpen } = option
    const activate = () => {
      if (active) return
      this.#activeId = id
      this.refresh()
    }
    const props = {
      id,
      key: id,
      class: `palette-option ${keepsOpen ? 'muted' : ''}`,
      role: 'option',
      'aria-selected': String(active),
      'aria-disabled': disabledReason ? 'true' : null,
      onclick: () => this.#run(option),
      onmousemove: activate,
    }

    // Only the "Show more" row keeps the palette open. It is not a search result, so it has no matches to highlight.
    const symbol = icon(keepsOpen ? 'more' : GROUP_ICONS[group])
    const title = h('span', { class: 'palette-label' }, highlightMatches(label, keepsOpen ? '' : this.#query))
    const description = disabledReason ? capitalize(disabledReason) : detail
    const details = [description && h('span', null, description), shortcut && renderKeys(shortcut)]
    return h('div', props, symbol, title, h('span', { class: 'palette-detail' }, details))
  }

  /** @param {string} query */
  #search(query) {
    this.#query = query
    this.#activeId = ''
    this.#expandedGroups.clear()
    this.refresh()
    this.querySelector('[role="listbox"]')?.scrollTo(0, 0)
  }

  /** @param {Option} option */
  #highlight({ id }) {
    this.#activeId = id
    this.refresh()
    document.getElementById(id)?.scrollIntoView({ block: 'nearest' })
  }

  /**
   * Moves through the options on Up and Down, runs the active one on Enter, and closes on Ctrl+K or Cmd+K.
   * @param {KeyboardEvent} event
   */
  #handleKey(event) {
    if (event.isComposing || !this.dialog.open) return
    const active = this.#active
    const offset = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    const { length } = this.#options
    if (event.key === 'k' && (event.ctrlKey || event.metaKey)) {
      this.close()
    } else if (active && event.key === 'Enter') {
      this.#run(active)
    } else if (active && offset) {
      const wrappedIndex = (this.#options.indexOf(active) + offset + length) % length
      this.#highlight(this.#options[wrappedIndex])
    } else {
      return
    }
    event.preventDefault()
  }

  /** @param {Option} option */
  #run({ run, disabledReason, keepsOpen }) {
    if (disabledReason) return this.app.showToast(disabledReason, 'warn')
    if (!keepsOpen) {
      this.close()
      this.remove()
    }
    run()
  }
}
defineComponent('rp-palette', Palette)

/** @param {string} shortcut  Key names separated by spaces. */
const renderKeys = shortcut => shortcut.split(' ').map(key => h('kbd', null, key))
