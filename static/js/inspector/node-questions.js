// Lists the questions that the user can ask about a node at the cursor.

import { h } from '../components/vdom.js'
import { whyNotButton } from './why.js'
import { nodeName } from '../model/text/names.js'
import { FOLLOWER, LEADER } from '../model/journal/types.js'
import { phraseWhyQuestion } from '../model/why/why-question.js'

/** @import { App } from '../app/app.js' */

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
  const { nodes } = state
  const { up, role, votedFor, commitIndex, log } = nodes[id]
  const name = nodeName(id)
  const leaders = nodes.filter(node => node.up && node.role === LEADER)
  const campaigning = nodes.filter(node => node.up && node.role !== LEADER && node.role !== FOLLOWER)
  const candidatesWithoutVote = campaigning.filter(node => node.id !== id && node.id !== votedFor)
  const next = log.lastIndex + 1
  const opensChecklist = app.answersWhyNot && up && role !== LEADER
  const roleQuestion = opensChecklist ? `Why isn’t ${name} the leader?` : phraseWhyQuestion(state, { role: id })
  const buttons = [
    includesRole && h('button', { class: 'link small', onclick: () => app.explain({ role: id }) }, roleQuestion),
    leaders.length === 0 && whyNotButton(app, { topic: 'leader' }, 'Why is there no leader?'),
    ...candidatesWithoutVote.map(node =>
      whyNotButton(
        app,
        { topic: 'vote', node: id, candidate: node.id },
        `Why hasn’t ${name} voted for ${nodeName(node.id)}?`,
      ),
    ),
    commitIndex < log.lastIndex &&
      whyNotButton(
        app,
        { topic: 'apply', node: id, index: commitIndex + 1 },
        `Why hasn’t ${name} applied entry ${commitIndex + 1}?`,
      ),
    leaders.some(node => node.log.lastIndex >= next) &&
      whyNotButton(app, { topic: 'entry', node: id, index: next }, `Why doesn’t ${name} have entry ${next}?`),
  ].filter(Boolean)
  if (buttons.length === 0) return null
  return h(
    'div',
    { class: 'inspector-section', key: 'questions' },
    h('h3', null, heading),
    h('div', { class: 'why-questions' }, buttons),
  )
}
