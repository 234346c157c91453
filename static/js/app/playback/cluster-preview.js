// Shows the playground's first cluster from a precomputed recording while a static site's worker starts. The simulator
// is deterministic, so the session that is created later has the same events and continues without a visible change.

import { Branches } from '../session/branches.js'

/** @import { Event } from '../../model/journal/types.js' */
/** @import { WelcomeFrame } from '../../net/wire.js' */
/** @import { View } from '../store.js' */

/**
 * A new session's description, and its events after it has played for a while. See web/site/first_cluster.go.
 * @typedef {Pick<WelcomeFrame, 'config'|'branches'|'limits'|'implementations'> & {events: Event[]}} ClusterRecording
 */

/**
 * A cluster that has no session yet. Its branch starts with the events of a new session, and playback adds the others.
 * @typedef {object} ClusterPreview
 * @property {Pick<View, 'branches'|'config'|'limits'|'implementations'|'cursor'>} view
 * @property {Event[]} upcomingEvents
 */

/**
 * @param {ClusterRecording} recording
 * @returns {ClusterPreview}
 */
export function buildClusterPreview({ config, branches: [info], limits, implementations, events }) {
  const branches = new Branches(config.nodes ?? 3)
  branches.update(info)
  branches.append(info.id, 0, events.slice(0, info.length))
  return {
    view: { branches, config, limits, implementations, cursor: info.length },
    upcomingEvents: events.slice(info.length),
  }
}
