// Lists the questions that the user can ask about a node at the cursor.

import { h } from '../components/vdom.js'
import { whyNotButton } from './why.js'
import { nodeName } from '../model/text/names.js'
import { FOLLOWER, LEADER } from '../model/journal/types.js'
import { phraseWhyQuestion } from '../model/why/why-question.js'

/** @import { App } from '../app/app.js' */
/** @import { NodeState } from '../model/journal/types.js' */

/**
 * Renders a button for each question about node `id` that the run can answer.
 * @param {App} app
 * @param {number} id
 * @param {string} heading
 * @param {boolean} [includesRole]  False if the answer about the node's role is already on screen.
 */
export function renderNodeQuestions(app, id, heading, includesRole = true) {
  const { state } = app.store
  if (!state?.nodes[id]) return null

  const { up, role } = state.nodes[id]
  const opensChecklist = app.answersWhyNot && up && role !== LEADER
  const roleQuestion = opensChecklist ? `Why isn’t ${nodeName(id)} the leader?` : phraseWhyQuestion(state, { role: id })
  const roleButton =
    includesRole && h('button', { class: 'link small', onclick: () => app.explain({ role: id }) }, roleQuestion)

  const buttons = [roleButton, ...renderWhyNotButtons(app, state.nodes, id)].filter(Boolean)
  if (buttons.length === 0) return null
  return h(
    'div',
    { class: 'inspector-section', key: 'questions' },
    h('h3', null, heading),
    h('div', { class: 'why-questions' }, buttons),
  )
}

/**
 * Renders a button for each thing that node `id` could be expected to have or to have done.
 * @param {App} app
 * @param {NodeState[]} nodes
 * @param {number} id
 */
function renderWhyNotButtons(app, nodes, id) {
  const { votedFor, commitIndex, log } = nodes[id]
  const name = nodeName(id)
  const buttons = []

  const leaders = nodes.filter(node => node.up && node.role === LEADER)
  if (leaders.length === 0) buttons.push(whyNotButton(app, { topic: 'leader' }, 'Why is there no leader?'))

  const campaigning = nodes.filter(node => node.up && node.role !== LEADER && node.role !== FOLLOWER)
  for (const { id: candidate } of campaigning) {
    if (candidate === id || candidate === votedFor) continue
    const label = `Why hasn’t ${name} voted for ${nodeName(candidate)}?`
    buttons.push(whyNotButton(app, { topic: 'vote', node: id, candidate }, label))
  }

  if (commitIndex < log.lastIndex) {
    const index = commitIndex + 1
    buttons.push(whyNotButton(app, { topic: 'apply', node: id, index }, `Why hasn’t ${name} applied entry ${index}?`))
  }

  const isBehind = leaders.some(leader => leader.log.lastIndex > log.lastIndex)
  if (isBehind) {
    const index = log.lastIndex + 1
    buttons.push(whyNotButton(app, { topic: 'entry', node: id, index }, `Why doesn’t ${name} have entry ${index}?`))
  }
  return buttons
}
