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

/** The journal gives a clock's speed in thousandths. */
const NORMAL_CLOCK_SPEED = 1000

/**
 * Parses a node's overrides from the text that sim.NodeConfig writes into the journal. It throws if one is unknown.
 * @param {string} text  text such as "preVote off, election timeout 300 to 400 ms", or '' for no overrides
 * @returns {NodeOverrides}
 */
export function parseNodeOverrides(text) {
  /** @type {NodeOverrides} */
  const overrides = {}
  for (const part of text ? text.split(', ') : []) {
    // A part has a rule's state, a single number, or the two bounds of a range.
    const [, rule, ruleState] = /^(\w+) (on|off)$/.exec(part) ?? []
    const [value, upperBound = value] = (part.match(/\d+/g) ?? []).map(Number)
    const setting = NUMERIC_SETTINGS.find(name => part.startsWith(`${name} `))

    if (rule) overrides.rules = { ...overrides.rules, [rule]: ruleState === 'on' }
    else if (setting) overrides[setting] = value
    else if (part.startsWith('election')) overrides.electionTimeout = [value, upperBound]
    else if (part.startsWith('disk latency')) overrides.disk = { latency: [value, upperBound] }
    else if (part.startsWith('heartbeat')) overrides.heartbeatInterval = value
    else if (part.startsWith('clock at')) overrides.clockSpeed = value / NORMAL_CLOCK_SPEED
    else throw new Error(`unknown per-node override "${part}"`)
  }
  return overrides
}
