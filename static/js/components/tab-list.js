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
 * @template {string} T
 * @param {string} label
 * @param {Partial<Record<T, string>>} tabs  The label of each tab.
 * @param {T|null} selected
 * @param {(tab: T) => void} onSelect
 */
export function renderTabList(label, tabs, selected, onSelect) {
  const names = /** @type {T[]} */ (Object.keys(tabs))
  const at = selected ? names.indexOf(selected) : 0
  const onkeydown = (/** @type {KeyboardEvent} */ event) => {
    const index = findTabForKey(event.key, at, names.length)
    if (index < 0) return
    event.preventDefault()
    ;/** @type {any} */ (event.currentTarget).children[index].focus()
    onSelect(names[index])
  }
  return h(
    'div',
    { class: 'tabs', key: 'tabs', role: 'tablist', 'aria-label': label, onkeydown },
    names.map((name, i) =>
      h(
        'button',
        {
          class: 'tab',
          role: 'tab',
          'aria-selected': String(name === selected),
          tabindex: i === at ? 0 : -1,
          onclick: () => onSelect(name),
        },
        tabs[name],
      ),
    ),
  )
}
