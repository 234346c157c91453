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
  const last = branch.landmarks.previousStepBoundary(view.cursor)
  const before = last > 0 ? (branch.journal.at(last).nodes[id] ?? node) : node
  const isLeader = node.role === LEADER
  const followers = isLeader && Boolean(node.up) && renderFollowers(state, node, before)
  const isCampaigning = Boolean(node.up) && !isLeader && node.role !== FOLLOWER
  const missedRemoval = nonVoterStatus(branch.journal, state, node) === 'removed, unaware'
  const notes = [
    node.overrides && `Overrides: ${formatOverrides(node.overrides)}.`,
    ...node.linkOverrides.map(([to, settings]) => `Link to ${nodeName(to)}: ${settings}.`),
    isUnknown(node, 'log') && 'The log is unknown, because this implementation does not report it.',
    missedRemoval && 'This node does not know that it was removed. Its own log still lists it as a member.',
  ]
  return [
    notes.map(text => text && h('p', { class: 'note small' }, text)),
    section('state', h('h3', null, 'State'), renderStateFields(node, before)),
    h('rp-node-log', { class: 'inspector-section', key: `log ${id}`, node: id }),
    followers && section('followers', followers),
    isCampaigning && !node.foreign && section('votes', renderQuorum(app, node)),
    renderNodeQuestions(app, id, 'Why?'),
    node.foreign > 0 && section('debug', h('h3', null, 'Debug output'), renderDebugOutput(app, branch.journal, id)),
    h(
      'details',
      {
        class: 'inspector-section',
        key: 'details',
        open: expanded,
        ontoggle: (/** @type {any} */ event) => updateView({ expanded: event.currentTarget.open }),
      },
      h('summary', null, 'Details'),
      expanded && renderAdvanced(app, state, node, before),
    ),
  ]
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
 * @param {App} app
 * @param {State} state
 * @param {NodeState} node
 * @param {NodeState} before
 */
function renderAdvanced(app, state, node, before) {
  const pending = listPendingMessages(state)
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
    renderPendingList(
      app,
      pending.filter(({ message, outbox }) => message.to === node.id && !outbox),
      'None.',
    ),
    h('h3', null, `Pending messages from ${nodeName(node.id)}`),
    renderPendingList(
      app,
      pending.filter(({ message }) => message.from === node.id),
      'None.',
    ),
  ]
}
