// Finds the cluster-wide settings that are in effect at a moment of a run.

import { changedValue } from '../journal/state.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { Event } from '../journal/types.js' */
/** @import { Field } from '../schema/schema.js' */

/**
 * @param {Event} event
 * @param {Field} field
 */
const read = (event, field) => changedValue(event, field) ?? 0

/** @param {Event} event */
const readNetwork = event => ({
  latency: [read(event, 'latencyMin'), read(event, 'latencyMax')],
  lossPercent: read(event, 'lossRate') / 10,
  duplicatePercent: read(event, 'duplicationRate') / 10,
  reorder: read(event, 'reordering') === 1,
})

/** @param {Event} event */
const readTimers = event => ({
  electionTimeout: [read(event, 'electionTimeoutMin'), read(event, 'electionTimeoutMax')],
  heartbeatInterval: read(event, 'heartbeatInterval'),
})

/**
 * @template {{timers?: object}} Config
 * @param {Journal} journal
 * @param {number} seq
 * @param {Config} config  The configuration with which the run started.
 * @returns {Config} the configuration with the network and timer settings after event `seq`
 */
export function getConfigAt(journal, seq, config) {
  const changes = journal.settingChanges(seq)
  const latest = changes.at(-1)
  if (!latest) return config
  const current = { ...config, network: readNetwork(latest) }
  const timerChange = changes.findLast(event => changedValue(event, 'heartbeatInterval') !== undefined)
  return timerChange ? { ...current, timers: { ...config.timers, ...readTimers(timerChange) } } : current
}
