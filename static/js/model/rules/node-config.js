/**
 * Parses the settings that one node overrides, such as its election timeout, from the text that sim.NodeConfig
 * writes into the journal.
 *
 * @typedef {'maxEntries'|'snapshotAfter'|'chunkSize'|'clockDrift'|'maxSessions'|'retainEntries'} ParamName  The name of
 *   a numeric protocol parameter.
 *
 * @typedef {object} NodeOverrides  Per-node overrides. An omitted setting has the cluster-wide value.
 * @property {Record<string, boolean>} [rules]
 * @property {number} [maxEntries]
 * @property {number} [snapshotAfter]
 * @property {number} [chunkSize]
 * @property {number} [clockDrift]
 * @property {number} [maxSessions]
 * @property {number} [retainEntries]
 * @property {[number, number]} [electionTimeout]
 * @property {{latency: [number, number]}} [disk]
 * @property {number} [heartbeatInterval]
 * @property {number} [clockSpeed]  the node's clock speed as a factor
 */

const NUMERIC_SETTINGS = /** @type {const} */ ([
  'maxEntries',
  'snapshotAfter',
  'chunkSize',
  'clockDrift',
  'maxSessions',
  'retainEntries',
])

/**
 * @param {string} text  text such as "preVote off, election timeout 300 to 400 ms", or '' for no overrides
 * @returns {NodeOverrides}
 */
export function parseNodeOverrides(text) {
  /** @type {NodeOverrides} */
  const overrides = {}
  for (const part of text ? text.split(', ') : []) {
    const [first, second] = (part.match(/\d+/g) ?? []).map(Number)
    const rule = /^(\w+) (on|off)$/.exec(part)
    const number = NUMERIC_SETTINGS.find(name => part.startsWith(`${name} `))
    if (rule) overrides.rules = { ...overrides.rules, [rule[1]]: rule[2] === 'on' }
    else if (number) overrides[number] = first
    else if (part.startsWith('election')) overrides.electionTimeout = [first, second ?? first]
    else if (part.startsWith('disk latency')) overrides.disk = { latency: [first, second ?? first] }
    else if (part.startsWith('heartbeat')) overrides.heartbeatInterval = first
    else if (part.startsWith('clock at')) overrides.clockSpeed = first / 1000
    else throw new Error(`unknown per-node override "${part}"`)
  }
  return overrides
}
