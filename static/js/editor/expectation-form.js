// The editor's fields for the value of an `expect` key, which they show as a list of sentences that must all hold.

import { h } from '../components/vdom.js'
import { CONDITIONS } from '../model/schema/schema-steps.js'
import { describeCondition, splitCondition } from './sentences.js'

/** @import { ScenarioFields } from './scenario-fields.js' */

/**
 * The value of an `expect` key as a form edits it. It is plain data.
 * @typedef {object} ExpectationDraft
 * @property {{expect?: any}[]} parts  One condition for each sentence.
 * @property {string[]} every  The variables that stand for every node. The others stand for some node.
 * @property {any} [original]  The value from which the draft was made.
 */

/** The variables that the menus of nodes offer. */
const VARIABLES = ['A', 'B', 'C']

/** The keys whose values can contain a capital letter that is not a variable. */
const FREE_TEXT_KEYS = ['stateMachine', 'responses', 'log']

/**
 * @param {unknown} value
 * @returns {value is Record<string, unknown>}
 */
const isMapping = value => typeof value === 'object' && value !== null && !Array.isArray(value)

/**
 * Converts the value of an `expect` key, which may be absent or malformed, for the form.
 * @param {any} expect
 * @returns {ExpectationDraft}
 */
export function draftExpectation(expect) {
  const parts = splitCondition(structuredClone(expect)).map(expect => ({ expect }))
  return { parts: parts.length > 0 ? parts : [{}], every: [expect?.every ?? []].flat(), original: expect }
}

/**
 * Joins two conditions into one, or throws a RangeError if both set the same key.
 * @param {any} a
 * @param {any} b
 * @returns {any}
 */
function joinConditions(a, b) {
  if (!isMapping(a) || !isMapping(b)) {
    throw new RangeError('Two sentences are about the same value. Remove one of them.')
  }
  const joined = { ...a }
  for (const [key, value] of Object.entries(b)) joined[key] = key in a ? joinConditions(a[key], value) : value
  return joined
}

/**
 * Lists the variables that the parts use as a node or in a comparison, in alphabetical order.
 * @param {ExpectationDraft['parts']} parts
 */
function listVariables(parts) {
  const words = parts.flatMap(({ expect = {} }) =>
    Object.entries(expect).flatMap(([key, byNode]) => {
      if (!isMapping(byNode)) return []
      const values = Object.values(byNode).filter(value => typeof value === 'string')
      const nodes = values.filter(value => !FREE_TEXT_KEYS.includes(key) || / (as|from|than|with) /.test(value))
      return [...Object.keys(byNode), ...nodes.map(value => value.split(' ').at(-1) ?? '')]
    }),
  )
  return [...new Set(words.filter(word => /^[A-Z]$/.test(word)))].sort()
}

/**
 * Joins the parts of a draft and declares their variables.
 * @internal
 * @param {ExpectationDraft} draft
 */
export function joinParts({ parts, every }) {
  const variables = listVariables(parts)
  const declarations = Object.entries({
    some: variables.filter(name => !every.includes(name)),
    every: variables.filter(name => every.includes(name)),
  }).flatMap(([key, names]) => (names.length > 0 ? [{ [key]: names.length > 1 ? names : names[0] }] : []))
  return [...declarations, ...parts.map(({ expect = {} }) => expect)].reduce(joinConditions)
}

/**
 * Converts a draft to the value of an `expect` key. An unchanged draft keeps the author's spelling. It throws a
 * RangeError if two sentences conflict, which `renderExpectationFields` shows as an error.
 * @param {ExpectationDraft} draft
 */
export function finishExpectation(draft) {
  const joined = joinParts(draft)
  const isUnchanged = JSON.stringify(joined) === JSON.stringify(joinParts(draftExpectation(draft.original)))
  return isUnchanged ? draft.original : joined
}

/**
 * Returns why the sentences of a draft cannot be joined, or ''.
 * @param {ExpectationDraft} draft
 */
function findConflict(draft) {
  try {
    joinParts(draft)
    return ''
  } catch (error) {
    if (error instanceof RangeError) return error.message
    throw error
  }
}

/**
 * Renders a draft's sentences and a menu for the meaning of each variable. The fields change `draft` in place.
 * @param {ScenarioFields} fields
 * @param {string} legend
 * @param {ExpectationDraft} draft
 */
export function renderExpectationFields(fields, legend, draft) {
  const { parts } = draft
  const meanings = { some: 'Some node', every: 'Every node that no other letter stands for' }

  const renderPart = (/** @type {{expect?: any}} */ part, /** @type {number} */ i) => {
    const label = i === 0 ? 'What must hold' : `And (${i + 1})`
    const sentence = fields.sentence(label, CONDITIONS, part, 'expect', describeCondition, VARIABLES)
    const remove = parts.length > 1 && fields.button('Remove', () => parts.splice(i, 1), `Remove sentence ${i + 1}`)
    return h('div', { class: 'expectation-part', key: i }, sentence, remove)
  }

  const renderVariable = (/** @type {string} */ name) => {
    const meaning = draft.every.includes(name) ? 'every' : 'some'
    return fields.select(`${name} stands for`, meanings, meaning, chosen => {
      draft.every = draft.every.filter(other => other !== name)
      if (chosen === 'every') draft.every.push(name)
    })
  }

  return fields.group(
    legend,
    findConflict(draft),
    parts.map(renderPart),
    listVariables(parts).map(renderVariable),
    fields.button('Add a sentence', () => parts.push({})),
  )
}
