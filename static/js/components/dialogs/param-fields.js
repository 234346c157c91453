// Form fields for the protocol's numeric parameters, such as the batch size and the snapshot threshold.

import { h } from '../vdom.js'
import { ruleLabel } from '../rules.js'
import { SIZES } from '../../model/schema-rules.js'
import { percentInput } from './percent.js'

/** @typedef {import('../../model/node-config.js').ParamName} ParamName */
/** @typedef {Partial<Record<ParamName, number>>} ParamValues */

/**
 * The help text for clockDrift. It replaces the server's text, which uses thousandths, because the form shows a
 * percentage.
 */
const CLOCK_DRIFT_DESCRIPTION = 'the maximum clock drift that a lease tolerates, in percent'

/**
 * Returns the parameters in `sizes` that are integers and differ from their defaults.
 * @param {Record<ParamName, number>} defaults
 * @param {ParamValues} sizes
 * @returns {ParamValues}
 */
export const changedParams = (defaults, sizes) =>
  Object.fromEntries(
    SIZES.map(({ name }) => [name, sizes[name]]).filter(
      ([name, value]) => Number.isInteger(value) && value !== defaults[/** @type {ParamName} */ (name)],
    ),
  )

/**
 * Renders a number input and a description for each protocol parameter.
 * @param {Record<ParamName, number>} defaults @param {ParamValues} changed  the parameters that differ from their defaults, which
 *   are highlighted
 * @param {number|undefined} entryLimit  the server's limit on entries per AppendEntries
 * @param {(changed: ParamValues) => void} onChange
 */
export function renderParamFields(defaults, changed, entryLimit, onChange) {
  const fields = SIZES.map(({ name, least, most, does }) =>
    h(
      'label',
      { class: 'check' },
      name === 'clockDrift'
        ? percentInput(changed[name] ?? defaults[name], { min: least, max: most, class: 'short' }, clockDrift =>
            onChange(changedParams(defaults, { ...changed, clockDrift })),
          )
        : h('input', {
            type: 'number',
            class: 'short',
            min: least,
            max: name === 'maxEntries' ? Math.min(most, entryLimit || most) : most,
            '.value': String(changed[name] ?? defaults[name]),
            onchange: (/** @type {any} */ event) =>
              onChange(changedParams(defaults, { ...changed, [name]: event.currentTarget.valueAsNumber })),
          }),
      h(
        'span',
        null,
        h('strong', { class: name in changed ? 'changed' : '' }, ruleLabel(name)),
        ' ',
        h('span', { class: 'small muted' }, name === 'clockDrift' ? CLOCK_DRIFT_DESCRIPTION : does),
      ),
    ),
  )
  return h('div', { class: 'stack' }, fields)
}
