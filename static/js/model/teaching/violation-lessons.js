// Finds the scenario that teaches a rule or an invariant.

import { TOPICS } from '../schema/schema-rules.js'

/** @param {string} topic */
const findScenario = topic => TOPICS.find(({ topics }) => topics.includes(topic))?.scenario

/**
 * Returns the name of the scenario that teaches `rule`, or otherwise the one that teaches `invariant`.
 * @param {string} invariant
 * @param {string} [rule]
 */
export const findLessonForViolation = (invariant, rule = '') => findScenario(rule) ?? findScenario(invariant)
