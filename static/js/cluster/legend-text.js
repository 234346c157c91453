/**
 * Defines the legend text for every symbol in the cluster view, diagram and log table. Exported images show only the
 * names, and the page also shows the descriptions.
 *
 * @typedef {'cross' | 'pause' | 'deviation'} Mark  The diagram's marks that have no text.
 * @typedef {'vote' | 'entry' | 'commit' | 'value' | 'reject' | 'warn' | 'edit'} Tag  The styles of the diagram's tags
 *   that need an explanation.
 * @typedef {keyof typeof import('../diagram/node-header.js').ROLE_ICONS} Role
 * @typedef {Role | `mark ${Mark}` | `tag ${Tag}` | `vote ${VoterResponse}` | `request ${Arrow['family']}` |
 *   `arrowhead ${Arrow['family']}` | 'reply' | 'copy' | 'held' | 'handle' | 'term' | 'timer' | 'timer bar' |
 *   'value' | 'entries' | 'success' | 'rejected' | 'client' | 'overrides' | 'disk' | 'highlight' | 'majority' |
 *   'quorum' | 'minority' | 'in both' | 'partition' | 'cut' | 'band' | 'fold' | 'tick' | 'lifeline' | 'delayed' |
 *   'violation' | 'committed' | 'unaware' | 'uncommitted' | 'match' | 'next' | 'snapshot' | 'unflushed' | 'changed' |
 *   'decided' | 'gone'} LegendSymbol
 */

/** @import { Arrow } from '../diagram/scene.js' */
/** @import { VoterResponse } from './tallies.js' */

/** @type {Record<LegendSymbol, [name: string, description: string]>} */
export const LEGEND_TEXT = {
  leader: ['leader', 'Handles client requests and replicates the log.'],
  candidate: ['candidate', 'Is requesting votes to become the leader.'],
  follower: ['follower', 'Responds to the leader and to candidates.'],
  down: ['down', 'The node has crashed. The state on its disk survives.'],
  paused: ['paused', 'Incoming messages queue up until the node resumes.'],
  outside: ['non-voter', 'A learner, or a node that was removed from the cluster.'],
  unknown: ['role unknown', 'The node runs another implementation, which does not report its role.'],
  client: ['client', 'Sends commands to the cluster.'],
  term: [
    'term',
    'Each election starts a new term. Each term has its own color. A message shows its term only if the receiver’s differs.',
  ],
  timer: [
    'election timer',
    'When the blue arc runs out, the node starts an election. A full circle is the longest possible timeout.',
  ],
  value: ['state machine', 'The result of the commands that the node has applied. The node’s details list every key.'],
  overrides: ['overrides', 'Some of the node’s settings differ from the cluster’s. The node’s details list them.'],
  disk: ['unflushed writes', 'Replies that depend on them wait for fsync.'],
  highlight: ['highlight', 'The node that the caption is about, or the nodes in a “Why?” answer.'],

  'request vote': ['RequestVote', 'A candidate asks for a vote. Requests are solid.'],
  'request append': ['AppendEntries', 'The leader replicates log entries or sends a heartbeat.'],
  'request client': ['client request', ''],
  reply: ['reply', 'Replies are outlined, and their arrows in the diagram are dashed.'],
  entries: ['entries in a message', 'Each chip is one entry or a range of entries, in the color of its term.'],
  success: ['success', 'The reply accepts the request.'],
  rejected: ['rejection', 'The reply rejects the request. In the diagram, the rejecting node’s tag gives the reason.'],
  'arrowhead vote': ['election message', 'RequestVote messages and their replies have a hollow arrowhead.'],
  'arrowhead append': ['replication message', 'AppendEntries, heartbeats and their replies have a solid arrowhead.'],
  'arrowhead client': ['client message', 'Client requests and responses have an open arrowhead.'],
  'timer bar': [
    'election timer bar',
    'The bar under a node’s name shows the time left. Full means the longest possible timeout.',
  ],
  copy: ['duplicate message', ''],
  held: ['held', 'The message is blocked by a cut link or was delayed manually.'],
  handle: [
    'pending message',
    'It waits below its receiver. Click to deliver it, or drag to reorder it. Point at it or tap it to hold time, and to delay or drop it.',
  ],

  partition: ['network partition', 'Nodes on opposite sides cannot communicate.'],
  cut: [
    'cut link',
    'Messages cannot travel in the direction of the arrow. In the playground’s ring, click a link to cut or restore it.',
  ],
  band: [
    'partitioned',
    'The node was cut off from a majority in both directions during this period. Arrows between other nodes are faint where they pass it.',
  ],

  'vote yes': ['granted', ''],
  'vote yesInFlight': ['granted, reply in flight', ''],
  'vote pending': ['no reply yet', ''],
  'vote noInFlight': ['rejected, reply in flight', ''],
  'vote no': ['rejected', ''],
  majority: ['majority', 'A candidate wins, or an entry commits, once enough nodes agree to reach this line.'],
  quorum: [
    'quorum outline',
    'The nodes that voted for a candidate or store an entry. In the playground, select a candidate or a leader, or point at an entry.',
  ],
  minority: [
    'no majority',
    'A dashed outline has too few voters. Its label has one dot per voter, and the bold empty dots are still needed.',
  ],
  'in both': ['in both', 'The node is inside both outlines. Two majorities of the same voters always share a node.'],

  committed: ['committed', 'A leader has committed the entry, and this node knows it.'],
  unaware: [
    'committed, node unaware',
    'A leader has committed the entry, but this node has not learned that yet, or forgot it in a crash.',
  ],
  uncommitted: ['not committed', 'No leader has committed the entry, so a future leader may still overwrite it.'],
  match: [
    'confirmed (matchIndex)',
    'The leader knows that the follower’s log matches its own up to the dot. A lone dot means 0.',
  ],
  next: ['next to send (nextIndex)', 'The leader’s next AppendEntries to the follower starts here.'],
  snapshot: ['snapshot', 'Replaces all log entries up to its index.'],
  unflushed: ['not yet on disk', 'A crash would lose the entry.'],
  changed: ['just changed', 'The latest event added or committed the entry.'],
  decided: ['deciding entry', 'The entry that determined the outcome of the event.'],
  gone: ['removed', 'The latest event deleted the entry, usually because it conflicted with the leader’s log.'],

  lifeline: [
    'lifeline',
    'Time runs down, but not to scale. The line has the color of the node’s term. It is pale for a follower, hollow for a candidate, solid for a leader, and hatched while the node is down.',
  ],
  delayed: ['delayed message', 'The message was delayed, or a cut link held it. Its arrow starts where it was sent.'],
  fold: [
    'folded events',
    'A pattern that repeats without effect, such as heartbeats, or the events between two key events. Click to expand them.',
  ],
  tick: ['folded round', 'One round of such a pattern. Click to expand it.'],
  'mark cross': [
    'lost or dropped',
    'If a cut link stops the message, a label names the link, unless the diagram shows a partition there.',
  ],
  'mark pause': ['held on a cut link', ''],
  'mark deviation': ['deviation from Raft', 'A rule is disabled, so the node does something that Raft forbids.'],
  'tag vote': ['vote', 'The first receiver of a broadcast spells out what it does, and the others repeat the symbol.'],
  'tag entry': ['new entry', 'The node appends the entry with this index. The color is that of the entry’s term.'],
  'tag commit': ['commit', 'Only a leader commits an entry. The other nodes learn of the commit later.'],
  'tag value': ['state machine value', 'The node applied a command that wrote this value.'],
  'tag reject': ['reason for a rejection', ''],
  'tag warn': ['fault or deletion', ''],
  'tag edit': ['manual change', 'The node’s state was changed outside the protocol.'],
  violation: [
    'invariant violation',
    'One of Raft’s safety guarantees no longer holds. “Root cause” marks the event that led to it.',
  ],
}
