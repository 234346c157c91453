// Renders the solver's answers to a puzzle: the vote matrix and one card for each question.

import { h } from '../components/vdom.js'
import { icon } from '../components/icons.js'
import { noWrapNames } from '../components/nowrap.js'
import { nodeName } from '../model/text/names.js'
import { mayOccur, renderNodeHeader, rowProps } from './puzzle-grid.js'

/** @import { Child } from '../components/vdom.js' */
/** @import { Cell, Demonstration, EntryAnswers, FollowerRepair, PuzzleAnswers } from '../net/puzzles.js' */
/** @import { RepairRound } from '../net/puzzles.js' */

const VERDICTS = { yes: 'Yes', no: 'No', unknown: 'Unknown' }

const OCCURRENCE_QUESTION = 'Can these logs occur in Raft?'

/**
 * Returns the short form of the answers, for a screen reader.
 * @param {PuzzleAnswers} answers
 */
export function summarizeAnswers(answers) {
  const verdict = `Can occur: ${VERDICTS[answers.occurrence.verdict]}.`
  return mayOccur(answers) ? `Can win: ${answers.election.answer}. Safe: ${answers.safety.answer}. ${verdict}` : verdict
}

/**
 * Returns the node whose election to demonstrate. It is the selected node if that node can win, and otherwise the
 * winner with the fewest votes, which is the least obvious one.
 * @param {PuzzleAnswers['election']} election
 * @param {Cell|null} selected
 */
function chooseWinner({ nodes }, selected) {
  const winners = nodes.filter(({ canWin }) => canWin).sort((a, b) => a.voters.length - b.voters.length)
  return (winners.find(({ node }) => node === selected?.node) ?? winners.at(0))?.node
}

/**
 * Renders one row for each candidate and one column for each voter.
 * @param {PuzzleAnswers} answers
 * @param {boolean[]} unspecified  Whether each node's log is not given.
 * @param {number} selectedRow
 * @param {(row: number) => void} onSelect
 */
export function renderVoteMatrix({ election: { nodes } }, unspecified, selectedRow, onSelect) {
  /**
   * @param {boolean} isGranted
   * @param {boolean} isOwn
   */
  const renderVote = (isGranted, isOwn) =>
    h(
      'span',
      {
        class: `puzzle-vote ${isGranted ? (isOwn ? 'own' : 'granted') : ''}`,
        role: 'img',
        'aria-label': isGranted ? 'vote' : 'no vote',
      },
      icon(isGranted ? 'check' : 'close'),
    )
  return h(
    'section',
    { class: 'puzzle-votes puzzle-result', key: 'votes' },
    h('h2', null, 'Which nodes would vote for it?'),
    h(
      'table',
      { 'aria-label': 'The votes for each candidate' },
      h(
        'tr',
        null,
        h('th', { scope: 'col' }, h('span', { class: 'visually-hidden' }, 'Candidate')),
        nodes.map(({ node }) => h('th', { scope: 'col' }, nodeName(node))),
        h('th', { scope: 'col' }, 'Can it win?'),
      ),
      nodes.map(({ canWin, mayWin, voters }, row) =>
        h(
          'tr',
          { ...rowProps(row, selectedRow), onclick: () => onSelect(row) },
          renderNodeHeader(row),
          nodes.map((voter, column) =>
            h(
              'td',
              null,
              row !== column && (unspecified[row] || unspecified[column])
                ? h('span', { class: 'muted', role: 'img', 'aria-label': 'unknown' }, '?')
                : renderVote(voters.includes(voter.node), row === column),
            ),
          ),
          h(
            'td',
            null,
            h('b', { class: canWin ? 'success' : mayWin ? null : 'warn' }, canWin ? 'Yes' : mayWin ? 'Possibly' : 'No'),
            ' ',
            h('span', { class: 'puzzle-tally' }, `${voters.length} of ${nodes.length}`),
          ),
        ),
      ),
    ),
    h(
      'p',
      { class: nodes[selectedRow] ? '' : 'muted' },
      noWrapNames(nodes[selectedRow]?.reason ?? 'Select a row to see why that node can or cannot win.'),
    ),
  )
}

/**
 * @param {string} question
 * @param {{answer: string, reason: string}|null|undefined} result
 * @param {Child[]} rest
 */
const renderCard = (question, result, ...rest) =>
  h(
    'section',
    { class: `puzzle-card surface-card ${result ? '' : 'unanswered'}`, key: question },
    h('h2', null, question),
    result && [
      h('p', { class: 'puzzle-answer' }, noWrapNames(result.answer)),
      h('p', null, noWrapNames(result.reason)),
      rest,
    ],
  )

/**
 * Renders a question about each entry, with the reason for the selected entry.
 * @param {string} question
 * @param {EntryAnswers|undefined} result
 * @param {Cell|null} selected
 */
function renderEntryCard(question, result, selected) {
  const { node = 0, index = 0 } = selected ?? {}
  const reason = result?.ranges.find(
    range => range.node === node && range.first <= index && index <= range.last,
  )?.reason
  const detail = h(
    'p',
    { class: reason ? null : 'muted' },
    noWrapNames(reason ?? 'Select an entry to see the reason for it.'),
  )
  return renderCard(question, result, Boolean(result?.ranges.length) && detail)
}

/**
 * Renders the questions, with their answers unless `answers` is null. For logs that cannot occur, it
 * renders only that verdict.
 * @param {PuzzleAnswers|null} answers
 * @param {object} options
 * @param {Cell|null} options.selected  The selected cell. Its index is 0 if the cell holds no entry.
 * @param {boolean[]} options.unspecified  Whether each node's log is not given.
 * @param {number} options.chosenLeader  The leader that the user chose for the repair, or 0.
 * @param {(node: number) => void} options.chooseLeader
 * @param {(demonstration: Demonstration, outcome: string) => void} options.demonstrate  `outcome`
 *   completes "Show me how".
 */
export function renderAnswerCards(answers, { selected, unspecified, chosenLeader, chooseLeader, demonstrate }) {
  /**
   * @param {string} outcome
   * @param {Demonstration} demonstration
   */
  const renderShowMe = (outcome, demonstration) =>
    h(
      'button',
      { class: 'link puzzle-show', key: 'show', onclick: () => demonstrate(demonstration, outcome) },
      icon('play'),
      `Show me how ${outcome}`,
    )
  const { election, safety, occurrence } = answers ?? {}
  if (occurrence?.verdict === 'no') {
    return h(
      'div',
      { class: 'puzzle-cards puzzle-result', key: 'cards' },
      renderCard(OCCURRENCE_QUESTION, { answer: VERDICTS.no, reason: occurrence.reason }),
    )
  }
  const winner = election?.canShow && chooseWinner(election, selected)
  const lost = safety && selected && selected.index > safety.safe[selected.node - 1] ? selected : safety?.example
  return h(
    'div',
    { class: 'puzzle-cards puzzle-result', key: 'cards' },
    renderCard(
      'Which nodes can win the next election?',
      election,
      winner && renderShowMe(`${nodeName(winner)} wins`, { show: 'win', node: winner }),
    ),
    renderCard(
      'Which entries are safe?',
      safety,
      safety?.canShow &&
        lost &&
        renderShowMe(`${nodeName(lost.node)} loses entry ${lost.index}`, { show: 'loss', ...lost }),
    ),
    renderCard(
      OCCURRENCE_QUESTION,
      occurrence && { answer: VERDICTS[occurrence.verdict], reason: occurrence.reason },
      occurrence?.verdict === 'yes' && renderShowMe('these logs arise', { show: 'occurrence' }),
    ),
    renderEntryCard('Which entries could already be committed?', answers?.commitment, selected),
    renderEntryCard('Which entries will certainly be discarded?', answers?.discard, selected),
    renderRepairCard(answers, { unspecified, chosenLeader, chooseLeader }, renderShowMe),
  )
}

/**
 * Renders the question of how a leader repairs the other logs, with a menu that chooses the leader.
 * @param {PuzzleAnswers|null} answers
 * @param {{unspecified: boolean[], chosenLeader: number, chooseLeader: (node: number) => void}} options
 * @param {(outcome: string, demonstration: Demonstration) => Child} renderShowMe
 */
function renderRepairCard(answers, { unspecified, chosenLeader, chooseLeader }, renderShowMe) {
  const question = 'How would a leader repair the other logs?'
  if (!answers) return renderCard(question, null)
  const { election, repair } = answers
  if (!repair) {
    return renderCard(question, {
      answer: 'No node with a given log can become leader',
      reason: 'A repair needs a leader.',
    })
  }
  return renderCard(
    question,
    repair,
    h(
      'label',
      { class: 'puzzle-leader' },
      'Leader',
      h(
        'select',
        {
          '.value': String(chosenLeader || repair.leader),
          onchange: (/** @type {any} */ event) => chooseLeader(Number(event.target.value)),
        },
        election.nodes.map(({ node }) => h('option', { value: node, disabled: unspecified[node - 1] }, nodeName(node))),
      ),
    ),
    repair.followers.length > 0 && [
      renderRepairs(repair.followers),
      repair.canShow &&
        renderShowMe(`${nodeName(repair.leader)} repairs the logs`, { show: 'repair', node: repair.leader }),
    ],
  )
}

/** @param {FollowerRepair[]} followers */
function renderRepairs(followers) {
  /** @param {RepairRound} round */
  const renderRound = ({ nextIndex, prevLogIndex, prevLogTerm, success }) =>
    h(
      'li',
      { class: success ? 'accepted' : null, title: `prevLogIndex ${prevLogIndex}, prevLogTerm ${prevLogTerm}` },
      nextIndex,
      icon(success ? 'check' : 'close'),
      h('span', { class: 'visually-hidden' }, success ? ' accepted' : ' rejected'),
    )
  return h(
    'table',
    { class: 'puzzle-repairs', 'aria-label': 'The repair of each follower' },
    h(
      'tr',
      null,
      ['Follower', 'nextIndex in each round', 'Result'].map(label => h('th', { scope: 'col' }, label)),
    ),
    followers.map(({ node, rounds, reason }) =>
      h(
        'tr',
        null,
        renderNodeHeader(node - 1),
        h('td', null, h('ol', null, rounds?.map(renderRound))),
        h('td', null, noWrapNames(reason)),
      ),
    ),
  )
}
