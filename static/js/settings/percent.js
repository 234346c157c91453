// Percentage inputs. The forms show rates and clock speeds as percentages with one decimal, whatever their
// unit in the configuration. A setting's scale is its value for 100%: 100 for a percentage, 1 for a factor,
// and 1000 for thousandths.

import { h } from '../components/vdom.js'

/**
 * Formats a value as a percentage with one decimal and no unit, such as "12.5". A missing value becomes "".
 * @internal
 * @param {number|undefined} value
 * @param {number} scale
 */
export const formatPercent = (value, scale) =>
  value === undefined || Number.isNaN(value) ? '' : ((100 * value) / scale).toFixed(1)

/**
 * Rounds a percentage to one decimal and converts it to a scale.
 * @internal
 * @param {number} percent
 * @param {number} scale
 */
export const fromPercent = (percent, scale) => Math.round(percent * 10) / (1000 / scale)

/**
 * Renders a number input that shows a percentage. All values are on the given scale.
 * @param {number|undefined} value  the current value, or undefined for an empty input
 * @param {{
 *   min: number,
 *   max: number,
 *   scale: number,
 *   placeholder?: number,
 *   required?: boolean,
 *   class?: string,
 * }} attributes
 * @param {(value: number) => void} onChange  called with the new value, or with NaN if the input was cleared
 */
export const percentInput = (value, { min, max, scale, placeholder, ...attributes }, onChange) =>
  h('input', {
    ...attributes,
    type: 'number',
    step: 0.1,
    min: (100 * min) / scale,
    max: (100 * max) / scale,
    placeholder: formatPercent(placeholder, scale) || null,
    '.value': formatPercent(value, scale),
    onchange: (/** @type {any} */ event) => onChange(fromPercent(event.currentTarget.valueAsNumber, scale)),
  })
