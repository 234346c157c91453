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

/**
 * Lists the keys in use. Recently written keys that some node stores come first, then the other stored keys, and then
 * recently written keys that no node stores. All nodes use this order, so that their values can be compared.
 * @param {NodeState[]} nodes
 */
function listKeys(nodes) {
  const written = nodes
    .toSorted((a, b) => b.log.lastTerm - a.log.lastTerm || b.log.lastIndex - a.log.lastIndex)
    .flatMap(({ log }) => log.slice(log.lastIndex - RECENT_ENTRIES + 1).reverse())
    .flatMap(entry => /^(?:set|add|delete) +(\S+)/.exec(commandOf(entry))?.[1] ?? [])
  const stored = nodes.flatMap(({ stateMachine }) => stateMachine.slice(0, MAX_DESCRIBED_KEYS + 1).map(([key]) => key))
  const isStored = (/** @type {string} */ key) =>
    nodes.some(({ stateMachine }) => stateMachine.some(([other]) => other === key))
  const recent = [...new Set(written)]
  return [...new Set([...recent.filter(isStored), ...stored, ...recent])]
}

/**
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
    /**
     * @param {number} count  The number of keys.
     * @param {number} length  The longest key or value.
     * @param {string} equals
     */
    const format = (count, length, equals) => {
      const pairs = keys
        .slice(0, count)
        .sort()
        .map(key => {
          const value = values.get(key)
          return truncate(key, length) + (value === undefined ? ' unset' : equals + truncate(value, length))
        })
      const hasMore = stateMachine.length > keys.slice(0, count).filter(key => values.has(key)).length
      return pairs.join('\n') + (hasMore ? ', …' : '')
    }
    const counts = Array.from({ length: MAX_LABEL_KEYS }, (_, i) => MAX_LABEL_KEYS - i)
    const labels = [...counts.flatMap(count => [format(count, 10, ' = '), format(count, 6, '=')]), format(1, 3, '=')]
    return {
      labels: [...new Set(labels)],
      description: format(MAX_DESCRIBED_KEYS, 40, ' = ').replaceAll('\n', ', '),
      isUnset: stateMachine.length === 0,
    }
  })
}
