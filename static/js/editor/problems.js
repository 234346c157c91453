// Restates the server's errors, failures and warnings for the outline. The server's messages quote keys and steps,
// which an author who uses only the forms has never seen.

import { toSentence } from '../model/text/format.js'
import { stepAtLine, stepKey } from './outline.js'

/** @import { Outline } from '../net/wire.js' */
/** @import { StepPosition } from './outline.js' */
/** @import { ScenarioText } from './scenario-text.js' */

/**
 * @typedef {{
 *   text: string,
 *   line: number,
 *   place: string,
 *   section: number,
 *   position: StepPosition|null,
 *   isWarning: boolean,
 * }} Problem `place` is the stepKey of a step, 'challenge', 'yaml' for a picture, a fix or a fresh position, or '' for
 *   the rest of the scenario. `section` is -1 outside the sections.
 */

/** Keys that the author edits in the YAML tab. Their problems keep the server's wording. */
const YAML_ONLY_KEYS = ['show', 'hide', 'highlight', 'startOver', 'fix']

/**
 * Messages and their replacements. The first match applies.
 * @type {[RegExp, string][]}
 */
const REWORDINGS = [
  [/^(“.*”: [^:]*).*/, '$1.'],
  [/^the solution does not reach the goal: condition (“.*”).*/, 'The solution does not meet the condition $1.'],
  [
    /^the setup already reaches.*/,
    'The goal is met before the solution starts. Choose a condition that does not hold yet.',
  ],
  [/^the goal is reached before.*/, 'The solution continues after the goal is reached. Remove its last step.'],
  [/^the solution uses a disallowed.* only .*/, 'The solution uses an action more often than its limit allows.'],
  [/^the solution uses a disallowed.*/, 'The solution uses an action that is not allowed.'],
  [/^the solution takes.*/, 'The three-star limit does not match the solution. Record the solution again.'],
  [/^move (\d+) of the solution triggers.*/, 'Move $1 of the solution triggers one of the mistakes.'],
  [/^the mistake's expectations.*/, 'The last recorded move of a mistake does not make its sentences true.'],
  [
    /^the last move of this mistake also triggers (mistake \d+).*/,
    'The moves of a later mistake get the feedback of $1.',
  ],
  [/^the mistake reaches the goal.*/, 'The moves of a mistake reach the goal.'],
  [/^the mistake uses a disallowed.*/, 'A mistake uses an action that is not allowed, or uses it too often.'],
  [/.*this is an event, not a state.*/, 'A condition about an event needs “At some point” or “At no point”.'],
  [/^expected a number of uses.*/, 'The limit on an allowed action must be a number from 1 to 200.'],
  [/^expected after event.*/, 'This check does not hold here.'],
  [/^the question cannot be asked.*/, 'The node or message marked as correct does not exist here.'],
  [/^the answer .* is marked as.*/, 'The run contradicts the answer that is marked as correct.'],
  [/^a section can have only one task.*/, 'A section can have only one task.'],
  [/^there is no feedback for (\S+):.*/, 'There is no feedback for $1.'],
  [/.* has no effect.*/, 'This step has no effect here.'],
  [/.*\bno (pending )?message .*/, 'This step needs a message that is not pending here.'],
  [
    /^unexpected invariant violation: ([^:(]*?)( is violated| at |[:(]).*/,
    'The run violates $1. If you intend that, add a check for it.',
  ],
  [/.*\b(N-\d+) is (listed twice|in two groups):.*/, '$1 is $2.'],
  [/^unknown node "([\w-]+)".*/, 'There is no node $1 here.'],
  [/.*(has no "title"|title is empty).*/, 'A title is missing.'],
  [/.*(has no steps|no "steps").*/, 'There are no steps yet.'],
]

/** Matches a step at the start of a message, such as "crash: N-1: " or "drop: {to: N-2}: ". */
const QUOTED_STEP = /^\w+(: (\{.*?\}|\[.*?\]|[^:{[]+))?: /

/**
 * Returns a message from the server as a sentence without keys or step syntax.
 * @internal
 * @param {string} message
 */
export function rewordProblem(message) {
  const rule = REWORDINGS.find(([pattern]) => pattern.test(message))
  if (rule) return message.replace(...rule)
  const [clause] = message.replace(QUOTED_STEP, '').split(/: |; /)
  return /[{}[\]]|"[a-z]\w*"/.test(clause) ? 'This is not valid. The YAML tab has the details.' : toSentence(clause)
}

/**
 * Reports whether a 1-based line belongs to a key of a section.
 * @param {string} key
 * @param {string[]} lines
 * @param {number} line
 */
function isInKey(key, lines, line) {
  const start = lines.slice(0, line).findLastIndex(source => source.replace(/^[ -]*/, '').startsWith(`${key}:`))
  if (start < 0) return false
  const indent = lines[start].indexOf(`${key}:`)
  // The dashes of a list may be in the column of its key.
  return lines.slice(start + 1, line).every(source => source.trim() === '' || source.search(/[^ -]/) > indent)
}

/**
 * Returns the place and the section of a line that does not belong to a step.
 * @param {Outline|null} outline
 * @param {string[]} lines
 * @param {number} line
 */
function findPlace(outline, lines, line) {
  const [topLevelKey] = (lines.slice(0, line).findLast(source => /^\w/.test(source)) ?? '').split(':')
  if (topLevelKey === 'challenge') return { place: 'challenge', section: -1 }
  if (YAML_ONLY_KEYS.includes(topLevelKey)) return { place: 'yaml', section: -1 }
  if (topLevelKey !== 'sections' || !outline) return { place: '', section: -1 }
  const section = outline.sections.findLastIndex(({ topLevel, from }) => !topLevel && from <= line)
  return { place: YAML_ONLY_KEYS.some(key => isInKey(key, lines, line)) ? 'yaml' : '', section }
}

/**
 * Lists the errors, failures and warnings with their places in the outline. It returns none until the server has
 * checked the current text.
 * @param {ScenarioText} scenarioText
 * @returns {Problem[]}
 */
export function listProblems({ errors, warnings, preview, text, outline, outlineIsCurrent, checking }) {
  if (checking || !outlineIsCurrent) return []

  // A failure has the form "scenario.yaml:line:column: message". One without a position gets line 0.
  const currentFailures = preview?.text === text ? preview.played.failures : []
  const failures = currentFailures.map(failure => {
    const [, line = 0, message = failure] = /^scenario\.yaml(?::(\d+):\d+)?: (.*)/.exec(failure) ?? []
    return { line: Number(line), text: message }
  })

  const lines = text.split('\n')
  return [...errors, ...failures, ...warnings].map(({ line, text: message }, i) => {
    const position = stepAtLine(outline, line)
    const { place, section } = position
      ? { place: stepKey(position), section: position.section }
      : findPlace(outline, lines, line)
    const isWarning = i >= errors.length + failures.length
    // A key that can be edited only as YAML keeps the server's wording.
    return { text: place === 'yaml' ? message : rewordProblem(message), line, place, section, position, isWarning }
  })
}
