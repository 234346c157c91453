// Defines the defaults of a new playground cluster, and the sentences that describe its choices.

import { pluralize } from '../../model/text/names.js'
import { BATCH_SIZE } from '../../model/schema/schema-start.js'
import { CONFIG_SETTINGS, OWN_IMPLEMENTATION, applyProfile, createDraft, getBounds } from './settings.js'

/** @import { Draft } from './settings.js' */
/** @import { Store } from '../store.js' */

/**
 * Returns the least and the greatest size of a new cluster.
 * @param {Store} store
 */
export const getNodeBounds = ({ view }) =>
  getBounds(CONFIG_SETTINGS.filter(({ path }) => path === 'nodes')[0], view.limits)

/**
 * Returns a copy of `draft` with the rules and parameters of a profile, and with the playground's batch size.
 * @param {Draft} draft
 * @param {string} name
 * @param {Record<string, number>} limits  The server's limits.
 * @returns {Draft}
 */
export function applyPlaygroundProfile(draft, name, limits) {
  const { values, ...rest } = applyProfile(draft, name)
  const maxEntries = Math.min(Math.max(Number(values.maxEntries), BATCH_SIZE), limits.entries || Infinity)
  return { ...rest, values: { ...values, maxEntries } }
}

/**
 * Returns the first draft of a new cluster. From the open run it takes only the settings that the New popover shows,
 * so that no hidden setting carries over.
 * @param {Store} store
 * @param {number} [nodes]  The size that the user has asked for.
 */
export function createClusterDraft(store, nodes) {
  const current = store.shownSession ? store.config : {}
  const { implementations, limits } = store.view
  const draft = createDraft({
    nodes: Math.min(nodes ?? current.nodes ?? 3, getNodeBounds(store)[1]),
    // A recorded run can name an implementation that this server does not have.
    implementation: implementations.find(name => name === current.implementation) ?? OWN_IMPLEMENTATION,
  })
  return applyPlaygroundProfile(draft, current.profile ?? draft.profile, limits)
}

/**
 * Describes the majority of a cluster and the number of failures that it tolerates.
 * @param {number} nodes
 */
export function describeMajority(nodes) {
  const majority = Math.floor(nodes / 2) + 1
  const spare = nodes - majority
  return `A majority is ${majority}, so ${spare > 0 ? pluralize(spare, 'node') : 'no node'} can fail.`
}

/**
 * Returns the reason why a draft cannot use a starting point, or ''.
 * @param {Draft} draft
 * @param {{minNodes: number}} point
 */
export const explainTooFewNodes = ({ values }, { minNodes }) =>
  Number(values.nodes) < minNodes ? `This starting point needs at least ${minNodes} nodes.` : ''
