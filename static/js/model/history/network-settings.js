// Finds the network settings that are in effect at a moment of a run.

import { changedValue } from '../journal/state.js'

/**
 * @param {import('../journal/journal.js').Journal} journal
 * @param {number} seq
 * @returns {{latency: [number, number], lossPercent: number, duplicatePercent: number, reorder: boolean}|null} the
 *   settings after event `seq`, or null if they are still those of the run's configuration
 */
export function findNetworkSettings(journal, seq) {
  const change = journal.events(0, seq).findLast(e => e.k === 'configure-network')
  if (!change) return null
  /** @param {import('../schema/schema.js').Field} field */
  const read = field => changedValue(change, field) ?? 0
  return {
    latency: [read('latencyMin'), read('latencyMax')],
    lossPercent: read('lossRate') / 10,
    duplicatePercent: read('duplicationRate') / 10,
    reorder: read('reordering') === 1,
  }
}
