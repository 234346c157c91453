// Renders a row of tabs that the arrow keys, Home and End move through.

import { h } from './vdom.js'

/**
 * Returns the index of the tab that `key` moves to from the tab at index `at`, or -1 if the key does not move.
 * @param {string} key
 * @param {number} at
 * @param {number} tabCount
 */
export function findTabForKey(key, at, tabCount) {
  const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: -1 }[key]
  return to === undefined ? -1 : (to + tabCount) % tabCount
}

/**
 * Renders a row of tabs with a single tab stop, which is the selected tab or else the first one.
 * @template {string} T
 * @param {string} label
 * @param {Partial<Record<T, string>>} tabs  The label of each tab.
 * @param {T|null} selected
 * @param {(tab: T) => void} onSelect
 */
export function renderTabList(label, tabs, selected, onSelect) {
  const names = /** @type {T[]} */ (Object.keys(tabs))
  const tabStop = selected ? names.indexOf(selected) : 0

  const onkeydown = (/** @type {KeyboardEvent} */ event) => {
    const index = findTabForKey(event.key, tabStop, names.length)
    if (index < 0) return
    event.preventDefault()
    const list = /** @type {HTMLElement} */ (event.currentTarget)
    const button = /** @type {HTMLElement} */ (list.children[index])
    button.focus()
    onSelect(names[index])
  }

  const buttons = names.map((name, i) => {
    const props = {
      class: 'tab',
      role: 'tab',
      'aria-selected': String(name === selected),
      tabindex: i === tabStop ? 0 : -1,
      onclick: () => onSelect(name),
    }
    return h('button', props, tabs[name])
  })
  return h('div', { class: 'tabs', key: 'tabs', role: 'tablist', 'aria-label': label, onkeydown }, buttons)
}
