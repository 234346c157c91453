/**
 * Formats the contents of each node's state machine for the label beside the node.
 *
 * @typedef {object} NodeValue
 * @property {string[]} labels  Alternative labels, from largest to smallest, with one line for each key.
 * @property {string} description  The text for screen readers.
 * @property {boolean} isUnset  Whether the state machine has no keys.
 */
import { commandOf } from '../model/journal/entries.js'
import { truncate } from '../model/text/message-format.js'

/** @import { NodeState } from '../model/journal/types.js' */

/** The number of entries at the end of each log that are searched for the keys in use. */
const RECENT_ENTRIES = 8
/** The most keys that a label shows, and that its description names. */
const [MAX_LABEL_KEYS, MAX_DESCRIBED_KEYS] = [3, 8]
/** Matches a command that writes a key, and captures the key. */
const WRITTEN_KEY_PATTERN = /^(?:set|add|delete) +(\S+)/

/**
 * Lists the keys in use. Recently written keys that some node stores come first, then the other stored keys, and then
 * recently written keys that no node stores. All nodes use this order, so that their values can be compared.
 * @param {NodeState[]} nodes
 */
function listKeys(nodes) {
  const recentEntries = nodes
    .toSorted((a, b) => b.log.lastTerm - a.log.lastTerm || b.log.lastIndex - a.log.lastIndex)
    .flatMap(({ log }) => log.slice(log.lastIndex - RECENT_ENTRIES + 1).reverse())
  const writtenKeys = recentEntries.flatMap(entry => WRITTEN_KEY_PATTERN.exec(commandOf(entry))?.[1] ?? [])
  const recent = [...new Set(writtenKeys)]

  const stored = nodes.flatMap(({ stateMachine }) => stateMachine.slice(0, MAX_DESCRIBED_KEYS + 1).map(([key]) => key))
  /** @param {string} key */
  const isStored = key => nodes.some(({ stateMachine }) => stateMachine.some(([other]) => other === key))
  return [...new Set([...recent.filter(isStored), ...stored, ...recent])]
}

/**
 * Formats each node's state machine in several sizes.
 * @param {NodeState[]} nodes
 * @param {string} [lessonKey]  The key that a lesson is about. Only a lesson says that a key is unset, because its text
 *   compares the nodes that have applied a command with those that have not.
 * @returns {(NodeValue | null)[]} the value of each node, or null if the node is down or has nothing to show
 */
export function formatNodeValues(nodes, lessonKey = '') {
  const usedKeys = listKeys(nodes)
  if (lessonKey && !usedKeys.length) usedKeys.push(lessonKey)

  return nodes.map(({ up, stateMachine }) => {
    const values = new Map(stateMachine)
    const keys = lessonKey ? usedKeys : usedKeys.filter(key => values.has(key))
    if (!up || !keys.length) return null

    // The labels get shorter, first by abbreviating the text and then by showing fewer keys.
    const labels = []
    for (let count = MAX_LABEL_KEYS; count > 0; count--) {
      labels.push(formatPairs(values, keys, { count, maxLength: 10, equals: ' = ' }))
      labels.push(formatPairs(values, keys, { count, maxLength: 6, equals: '=' }))
    }
    labels.push(formatPairs(values, keys, { count: 1, maxLength: 3, equals: '=' }))

    const description = formatPairs(values, keys, { count: MAX_DESCRIBED_KEYS, maxLength: 40, equals: ' = ' })
    return {
      labels: [...new Set(labels)],
      description: description.replaceAll('\n', ', '),
      isUnset: stateMachine.length === 0,
    }
  })
}

/**
 * Formats the first `count` keys with their values, one per line. An ellipsis follows if there are other values.
 * @param {Map<string, string>} values
 * @param {string[]} keys
 * @param {{count: number, maxLength: number, equals: string}} format  `maxLength` limits each key and each value.
 */
function formatPairs(values, keys, { count, maxLength, equals }) {
  const shownKeys = keys.slice(0, count).sort()
  const lines = shownKeys.map(key => {
    const value = values.get(key)
    const suffix = value === undefined ? ' unset' : equals + truncate(value, maxLength)
    return truncate(key, maxLength) + suffix
  })

  const shownValueCount = shownKeys.filter(key => values.has(key)).length
  return lines.join('\n') + (values.size > shownValueCount ? ', …' : '')
}
