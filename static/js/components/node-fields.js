// Renders a node's state in the node panel: the fields from Figure 2 of the paper, plus its membership, lease, disk
// and timers.

import { linkGlossaryTerms } from './glossary-links.js'
import { h } from './vdom.js'
import { whyButton } from './why.js'
import { findLastRoleChange } from '../app/landmarks.js'
import { getVoterSets } from '../model/membership.js'
import { nodeName, nodeIdsInSet } from '../model/names.js'
import { LEADER } from '../model/types.js'
import { roleName } from '../model/format.js'

/** @typedef {import('../app/app.js').App} App */
/** @typedef {import('../model/types.js').NodeState} NodeState */
/** @typedef {import('./vdom.js').Child} Child */

/** @param {number} set */
const formatNodeSet = set => nodeIdsInSet(set).map(nodeName).join(', ')

/** Lists the voters in a node's latest configuration. @param {NodeState} node @returns {string} */
const describeMembership = node => getVoterSets(node).map(formatNodeSet).join(', joint with ') || 'not known yet'

/** Describes the entries that a node retains behind its snapshot, or returns '' if none. @param {NodeState} node */
function describeRetained({ retained, log: { snapshotIndex: last } }) {
  if (retained === 0) return ''
  return retained === 1 ? `entry ${last} retained` : `entries ${last - retained + 1} to ${last} retained`
}

/** Describes the term, vote and log that a node has flushed to disk. @param {NodeState} node */
const describeDisk = ({ diskTerm, diskVote, diskLast }) =>
  `term ${diskTerm}, voted for ${nodeName(diskVote)}, log through index ${diskLast}`

/**
 * @param {App} app
 * @param {NodeState} node
 * @param {NodeState} before  The node's state before the current step, used to highlight changes.
 * @returns {Child[]}
 */
export function renderNodeFields(app, node, before) {
  const { branch, state, view } = app.store
  if (!branch || !state) return []
  const name = nodeName(node.id)
  const isLeader = node.role === LEADER
  const since = findLastRoleChange(branch.journal, node.id, view.cursor)
  const role = node.up ? `${roleName(node.role)}${isLeader ? ` of term ${node.term}` : ''}` : 'down'
  const now = view.clock ?? state.t
  const { rules } = view.config
  /** @param {string} label @param {number} due */
  const timer = (label, due) => {
    const left = `in ${Math.max(0, Math.round(due - now))} ms`
    return due > 0 && renderField(label, left, left)
  }
  /**
   * @param {string} label
   * @param {(node: NodeState) => string|number} getValue  Returns the field's value. The row is omitted if the value is '' or 0 both before and after the step.
   */
  const optionalField = (label, getValue) =>
    Boolean(getValue(node) || getValue(before)) &&
    renderField(label, getValue(node) || 'none', getValue(before) || 'none')
  return [
    renderField(
      'role',
      role,
      before.up ? roleName(before.role) : 'down',
      node.up ? roleName(node.role) : 'down',
      since > 0 && [
        h('button', { class: 'link small', onclick: () => app.seek(since) }, `since event ${since}`),
        ' ',
        whyButton(app, { role: node.id }, `Why is ${name} ${!node.up ? '' : isLeader ? 'the ' : 'a '}${role}?`),
      ],
    ),
    renderField(
      'currentTerm',
      node.term,
      before.term,
      undefined,
      node.term > 0 && whyButton(app, { term: node.id }, `Why is ${name} in term ${node.term}?`),
    ),
    renderField(
      'votedFor',
      nodeName(node.vote),
      nodeName(before.vote),
      undefined,
      node.vote > 0 && whyButton(app, { vote: node.id }, `Why did ${name} vote for ${nodeName(node.vote)}?`),
    ),
    renderField(
      'commitIndex',
      node.commit,
      before.commit,
      undefined,
      node.commit > 0 &&
        whyButton(app, { commit: node.id, index: node.commit }, `Why did ${name} commit entry ${node.commit}?`),
    ),
    renderField('lastApplied', node.applied, before.applied),
    optionalField('behind snapshot', describeRetained),
    renderField(
      'leader',
      node.leader ? nodeName(node.leader) : 'unknown',
      before.leader ? nodeName(before.leader) : 'unknown',
    ),
    isLeader &&
      ['next', 'match'].map(index =>
        renderFollowerIndexes(/** @type {'next'|'match'} */ (index), node, before, state.nodes.length),
      ),
    renderField('membership', describeMembership(node), describeMembership(before)),
    optionalField('learners', ({ learners }) => formatNodeSet(learners)),
    optionalField('catching up', ({ joining }) => formatNodeSet(joining)),
    optionalField('transferring to', ({ target }) => target && nodeName(target)),
    node.lease > now && renderField('lease', `expires in ${node.lease - now} ms`, '', ''),
    optionalField('unflushed', ({ writes }) => writes && `${writes} ${writes === 1 ? 'write' : 'writes'}`),
    node.writes > 0 && renderField('on disk', describeDisk(node), describeDisk(node)),
    timer('next flush', state.run ? node.diskDue : 0),
    node.contact > now &&
      !isLeader &&
      (rules?.preVote || rules?.leaderStickiness) &&
      renderField(
        'leader contact',
        `${node.leader ? `${nodeName(node.leader)}, ` : ''}expires in ${Math.ceil(node.contact - now)} ms`,
        '',
        '',
      ),
    timer('election timer', node.electionDue),
    timer('heartbeat timer', node.heartbeatDue),
  ]
}

/**
 * Renders a leader's nextIndex or matchIndex for each follower.
 * @param {'next'|'match'} index
 * @param {NodeState} node
 * @param {NodeState} before
 * @param {number} count  The number of nodes plus one, because node ids start at 1.
 */
function renderFollowerIndexes(index, node, before, count) {
  const [now, was] = [node[index], before[index]]
  const peers = now
    .map((_, id) => id)
    .filter(id => id > 0 && id !== node.id && id < count && (node.next[id] || was[id]))
  return [
    h('dt', null, linkGlossaryTerms(`${index}Index`)),
    h(
      'dd',
      { class: 'peers' },
      peers.map(id =>
        h(
          'span',
          { class: now[id] !== was[id] ? 'changed' : '' },
          `${nodeName(id)}: ${now[id]}`,
          now[id] !== was[id] && h('span', { class: 'previous-value' }, ` was ${was[id]}`),
        ),
      ),
    ),
  ]
}

/**
 * @param {string} name @param {string|number} now @param {string|number} before
 * @param {string|number} [compare]  The value to compare with `before` to detect a change. It defaults to the
 *   displayed value. @param {Child} [extra]
 */
function renderField(name, now, before, compare = now, extra = null) {
  const changed = compare !== before
  return [
    h('dt', null, linkGlossaryTerms(name)),
    h(
      'dd',
      { class: changed ? 'changed' : '' },
      now,
      changed && h('span', { class: 'previous-value' }, ` was ${before}`),
      ' ',
      extra,
    ),
  ]
}
