// Renders a segmented control, a row of buttons of which exactly one is selected.

import { h } from './vdom.js'

/**
 * Renders a button for each of `options`, which maps values to their labels.
 * @template {string} T
 * @param {string} label
 * @param {Partial<Record<T, string>>} options
 * @param {T} selected
 * @param {(option: T) => void} onSelect
 */
export function segmentedControl(label, options, selected, onSelect) {
  const renderOption = (/** @type {T} */ name) =>
    h(
      'button',
      { class: 'btn', 'aria-pressed': String(name === selected), onclick: () => onSelect(name) },
      options[name],
    )
  return h(
    'div',
    { class: 'segmented-control', role: 'group', 'aria-label': label },
    /** @type {T[]} */ (Object.keys(options)).map(renderOption),
  )
}
