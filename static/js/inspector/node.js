// Renders the inspector's details of a node: its state and followers, and everything else in a collapsed section.

import { h } from '../components/vdom.js'
import './node-log.js'
import { renderFollowers, renderNodeFields, renderStateFields } from './node-fields.js'
import { renderPendingList } from './pending-list.js'
import { renderQuorum } from './quorum.js'
import { renderNodeQuestions } from './node-questions.js'
import { findLastEvent } from '../model/history/backtrack.js'
import { describeEvent } from '../model/text/event-text.js'
import { nodeName, requestName } from '../model/text/names.js'
import { formatOverrides } from '../model/text/format.js'
import { listPendingMessages } from '../model/messages/pending.js'
import { isUnknown } from '../model/journal/reported-state.js'
import { FOLLOWER, LEADER } from '../model/journal/types.js'
import { nonVoterStatus } from '../model/text/member-status.js'

/** @import { App } from '../app/app.js' */
/** @import { Child } from '../components/vdom.js' */
/** @import { Journal } from '../model/journal/journal.js' */
/** @import { NodeState, State } from '../model/journal/types.js' */

/**
 * @typedef {object} NodeDetailsView
 * @property {boolean} expanded  Whether the "Details" section is open.
 */

/**
 * @param {string} key
 * @param {...Child} children
 */
const section = (key, ...children) => h('div', { class: 'inspector-section', key }, children)

/**
 * Renders the state of node `id` at the cursor, and highlights what the current step changed.
 * @param {App} app
 * @param {number} id
 * @param {NodeDetailsView} view
 * @param {(change: Partial<NodeDetailsView>) => void} updateView
 * @returns {Child[]}
 */
export function renderNodeDetails(app, id, { expanded }, updateView) {
  const { state, branch, view } = app.store
  if (!state || !branch) return []

  const node = state.nodes[id]
  const previousStep = branch.landmarks.previousStepBoundary(view.cursor)
  // In the first step, and in the step that adds the node, there is no earlier state to compare with.
  const before = previousStep > 0 ? (branch.journal.at(previousStep).nodes[id] ?? node) : node

  const isLeader = node.role === LEADER
  const followers = isLeader && Boolean(node.up) && renderFollowers(state, node, before)
  const isCampaigning = Boolean(node.up) && !isLeader && node.role !== FOLLOWER
  const ontoggle = (/** @type {any} */ event) => updateView({ expanded: event.currentTarget.open })

  return [
    renderNotes(branch.journal, state, node),
    section('state', h('h3', null, 'State'), renderStateFields(node, before)),
    h('rp-node-log', { class: 'inspector-section', key: `log ${id}`, node: id }),
    followers && section('followers', followers),
    isCampaigning && !node.foreign && section('votes', renderQuorum(app, node)),
    renderNodeQuestions(app, id, 'Why?'),
    node.foreign > 0 && section('debug', h('h3', null, 'Debug output'), renderDebugOutput(app, branch.journal, id)),
    h(
      'details',
      { class: 'inspector-section', key: 'details', open: expanded, ontoggle },
      h('summary', null, 'Details'),
      expanded && renderAdvanced(app, state, node, before),
    ),
  ]
}

/**
 * Renders a note for each way in which a node is unusual.
 * @param {Journal} journal
 * @param {State} state
 * @param {NodeState} node
 */
function renderNotes(journal, state, node) {
  const missedRemoval = nonVoterStatus(journal, state, node) === 'removed, unaware'
  const notes = [
    node.overrides && `Overrides: ${formatOverrides(node.overrides)}.`,
    ...node.linkOverrides.map(([to, settings]) => `Link to ${nodeName(to)}: ${settings}.`),
    isUnknown(node, 'log') && 'The log is unknown, because this implementation does not report it.',
    missedRemoval && 'This node does not know that it was removed. Its own log still lists it as a member.',
  ]
  return notes.map(text => text && h('p', { class: 'note small' }, text))
}

/** The number of a node's events whose debug output the inspector shows. */
const MAX_DEBUG_EVENTS = 5

/**
 * Renders what a node printed in its latest events up to the cursor, newest first.
 * @param {App} app
 * @param {Journal} journal
 * @param {number} id
 */
function renderDebugOutput(app, journal, id) {
  if (app.store.recordingNotice) return h('p', { class: 'small muted' }, 'A recording contains no debug output.')

  const events = []
  for (let seq = app.store.view.cursor; events.length < MAX_DEBUG_EVENTS; seq--) {
    seq = findLastEvent(journal, id, seq, event => Boolean(event.debug))
    if (!seq) break
    events.push(journal.event(seq))
  }

  if (events.length === 0) return h('p', { class: 'small muted' }, 'There is no output up to this event.')
  return events.map(({ seq, debug = [] }) => [
    h('button', { class: 'link small', onclick: () => app.seek(seq) }, describeEvent(journal.event(seq), journal)),
    h('pre', { class: 'debug-output' }, debug.join('\n')),
  ])
}

/**
 * Renders the content of the "Details" section: all fields, the state machine and the pending messages.
 * @param {App} app
 * @param {State} state
 * @param {NodeState} node
 * @param {NodeState} before
 */
function renderAdvanced(app, state, node, before) {
  const pending = listPendingMessages(state)
  const incoming = pending.filter(({ message, outbox }) => message.to === node.id && !outbox)
  const outgoing = pending.filter(({ message }) => message.from === node.id)

  /** @param {[string, string][]} pairs */
  const pairList = pairs =>
    h(
      'dl',
      { class: 'fields mono', translate: 'no' },
      pairs.map(([key, value]) => [h('dt', null, key), h('dd', null, value)]),
    )

  return [
    h('dl', { class: 'fields' }, renderNodeFields(app, node, before)),
    node.role === LEADER && renderQuorum(app, node),
    h('h3', null, 'State machine'),
    node.stateMachine.length > 0 ? pairList(node.stateMachine) : h('p', { class: 'small muted' }, 'It has no keys.'),
    node.responses.length > 0 && [
      h('h3', null, 'Completed requests'),
      pairList(node.responses.map(([serial, result]) => [requestName(serial), result])),
    ],
    h('h3', null, `Pending messages to ${nodeName(node.id)}`),
    renderPendingList(app, incoming, 'None.'),
    h('h3', null, `Pending messages from ${nodeName(node.id)}`),
    renderPendingList(app, outgoing, 'None.'),
  ]
}
