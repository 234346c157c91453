// Converts between the values in a scenario and sentences with blanks. The templates come from
// package scenarios/lang/edit.

import { capitalize } from '../model/text/format.js'
import { formatList } from '../model/text/names.js'
import { BLANKS, CONDITIONS, OFFERS } from '../model/schema/schema-steps.js'

/** @import { Blank, Offer as Template } from '../model/schema/schema-steps.js' */

/**
 * @typedef {Record<string, string>} Blanks  The value of each placeholder, by name. Commas
 *   separate the nodes of a list.
 */

const PLACEHOLDER = /<(\w+)>/g

/** The regular expression for a node's name, a variable or a node selector. */
const NODE = 'N-\\d+|[A-Z]|leader|follower|down'

/**
 * The steps that a form can add: the actions, and a check of each condition.
 * @type {Template[]}
 */
export const STEP_TEMPLATES = [
  ...OFFERS,
  ...CONDITIONS.map(({ sentence, pattern }) => ({
    group: 'Checks',
    sentence: `Check that ${sentence}`,
    pattern: { expect: pattern },
  })),
]

/** @param {string} name */
export const findBlank = name => /** @type {Blank} */ (BLANKS.find(blank => blank.name === name))

/**
 * Returns the value of a blank, which has several items if it is a list.
 * @param {string} name
 * @param {Blanks} blanks
 */
export function listValues(name, blanks) {
  const { kind, default: initial } = findBlank(name)
  const value = blanks[name] ?? initial
  if (kind === 'list') {
    return value
      .split(',')
      .map(item => item.trim())
      .filter(Boolean)
  }
  return kind === 'nodes' ? value.split(',') : [value]
}

/**
 * Chooses the singular or the plural of each pair of words, such as "[crashes|crash]".
 * @param {string} sentence
 * @param {Blanks} [blanks]
 */
export const inflect = (sentence, blanks = {}) =>
  sentence.replace(/\[(\w+)\|(\w+)\]/g, listValues('nodes', blanks).length > 1 ? '$2' : '$1')

/**
 * @param {string} pattern
 * @returns {string} the name of the blank if the pattern can stand for a list, or ''
 */
function findListBlank(pattern) {
  const [, name = ''] = /^<(\w+)>$/.exec(pattern) ?? []
  return name && ['nodes', 'list'].includes(findBlank(name).kind) ? name : ''
}

/**
 * Returns a copy of a sentence or pattern with its blanks filled in.
 * @param {any} pattern
 * @param {Blanks} blanks
 * @returns {any}
 */
export function fillBlanks(pattern, blanks) {
  if (Array.isArray(pattern)) return pattern.map(item => fillBlanks(item, blanks))
  if (typeof pattern !== 'string') {
    // An entry is a list of a key and a value, so both get filled in.
    return Object.fromEntries(Object.entries(pattern).map(entry => fillBlanks(entry, blanks)))
  }

  const listName = findListBlank(pattern)
  const becomesList = listName && (findBlank(listName).kind === 'list' || listValues(listName, blanks).length > 1)
  if (becomesList) return listValues(listName, blanks)

  return inflect(pattern, blanks).replace(PLACEHOLDER, (_, name) => {
    const values = listValues(name, blanks)
    if (findBlank(name).kind === 'list') return values.join(', ') || 'none'
    return formatList(values)
  })
}

/**
 * Returns the regular expression for the values of a blank.
 * @param {Blank} blank
 */
function describeValues({ kind, choices }) {
  if (kind === 'node' || kind === 'new') return NODE
  if (kind === 'nodes') return `(?:${NODE})(?:,(?:${NODE}))*`
  if (kind === 'list') return '.*'
  return choices?.join('|') ?? (kind === 'number' ? '\\d+' : '.+')
}

/**
 * Reports whether `value` has the form of `pattern`, and adds to `blanks`.
 * @param {any} pattern
 * @param {any} value
 * @param {Blanks} blanks
 * @returns {boolean}
 */
function matches(pattern, value, blanks) {
  if (typeof pattern === 'string') return matchesText(pattern, value, blanks)
  if (!value || typeof value !== 'object' || Array.isArray(value) !== Array.isArray(pattern)) return false

  const wanted = Object.entries(pattern)
  const actual = Object.entries(value)
  if (wanted.length !== actual.length) return false
  // A key can contain a blank too, so it cannot simply be looked up.
  return wanted.every(([key, part]) => actual.some(([k, v]) => matches(key, k, blanks) && matches(part, v, blanks)))
}

/**
 * Reports whether `value` fits a text with placeholders. If so, it stores their values in `blanks`.
 * @param {string} pattern
 * @param {any} value
 * @param {Blanks} blanks
 */
function matchesText(pattern, value, blanks) {
  if (!pattern.includes('<')) return pattern === value

  const isFlatList = Array.isArray(value) && value.every(item => typeof item === 'string')
  const listBlank = findListBlank(pattern)
  if (listBlank && findBlank(listBlank).kind === 'list') {
    if (isFlatList) blanks[listBlank] = value.join(', ')
    return isFlatList
  }

  // A list of nodes is matched as comma-separated text.
  const text = isFlatList && listBlank ? value.join() : value
  if (typeof text !== 'string') return false
  const source = pattern.replace(PLACEHOLDER, (_, name) => `(?<${name}>${describeValues(findBlank(name))})`)
  const found = new RegExp(`^${source}$`).exec(text)
  if (found) Object.assign(blanks, found.groups)
  return found !== null
}

/**
 * Returns the template that produces `value` with the least text in its blanks, if any.
 * @param {Template[]} templates
 * @param {any} value
 */
export function findTemplate(templates, value) {
  const size = (/** @type {Blanks} */ blanks) => Object.values(blanks).join('').length
  return templates
    .map(template => ({ template, blanks: /** @type {Blanks} */ ({}) }))
    .filter(({ template, blanks }) => matches(template.pattern, value, blanks))
    .sort((a, b) => size(a.blanks) - size(b.blanks))
    .at(0)
}

/**
 * Spells out a value for which there is no template.
 * @param {any} value
 * @returns {string}
 */
export function spellOut(value) {
  if (Array.isArray(value)) return value.map(spellOut).join(value.some(Array.isArray) ? ' apart from ' : ', ') || 'none'
  if (typeof value === 'string' || !value) return value ?? ''
  const splitWords = (/** @type {string} */ key) => key.replace(/(?<=[a-z])[A-Z]/g, c => ` ${c.toLowerCase()}`)
  return Object.entries(value)
    .map(([key, part]) => `${splitWords(key)} ${spellOut(part)}`.trim())
    .join(', ')
}

/**
 * Splits the value of an `expect` key into a condition for each key and node, without the
 * declarations of its variables.
 * @param {any} expect
 * @returns {any[]}
 */
export const splitCondition = expect =>
  Object.entries(typeof expect === 'object' ? (expect ?? {}) : {}).flatMap(([key, value]) => {
    if (key === 'some' || key === 'every') return []
    const isPerNode = /^([NC]-\d+|[A-Z])$/.test(Object.keys(value ?? {})[0] ?? '')
    return isPerNode ? Object.entries(value).map(([node, part]) => ({ [key]: { [node]: part } })) : [{ [key]: value }]
  })

/**
 * Describes the value of an `expect` key, as in "N-1 is the leader and all nodes are in term 1".
 * @param {any} expect
 * @returns {string}
 */
export function describeCondition(expect) {
  const parts = splitCondition(expect).map(part => {
    const found = findTemplate(CONDITIONS, part)
    return found ? fillBlanks(found.template.sentence, found.blanks) : spellOut(part)
  })
  const declarations = ['some', 'every'].flatMap(key =>
    [expect?.[key] ?? []].flat().map(name => `for ${key} node ${spellOut(name)}, `),
  )
  return parts.length > 0 ? declarations.join('') + new Intl.ListFormat('en').format(parts) : spellOut(expect)
}

/**
 * Describes a step of a scenario in one sentence.
 * @param {any} step
 * @returns {string}
 */
export function describeStep(step) {
  if (step?.question) return `Question: ${spellOut(step.question.prompt) || 'a log puzzle'}`
  if (step?.task) return `Task: ${spellOut(step.task.goal)}`
  if (step?.expect) return `Check that ${describeCondition(step.expect)}`
  const found = findTemplate(OFFERS, step)
  if (found) return fillBlanks(found.template.sentence, found.blanks)
  if (Array.isArray(step?.repeat?.steps)) {
    return `Repeat up to ${step.repeat.count} times: ${step.repeat.steps.map(describeStep).join('; ')}`
  }
  return capitalize(spellOut(step))
}

/** The values of a goal condition's `when` key, with their labels. */
export const TIMINGS = { now: 'At the end', once: 'At some point', always: 'The whole time', never: 'At no point' }

/**
 * Returns the standard wording of a goal condition.
 * @param {{expect?: any, when?: keyof typeof TIMINGS}} condition
 */
export const describeGoalCondition = ({ expect, when = 'now' }) =>
  when === 'now' ? capitalize(describeCondition(expect)) : `${TIMINGS[when]}: ${describeCondition(expect)}`
