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
 * Returns the entry whose loss to demonstrate: the selected one if it is not safe, and otherwise the solver's example.
 * @param {PuzzleAnswers['safety']} safety
 * @param {Cell|null} selected
 */
function chooseLostEntry({ safe, example }, selected) {
  const isSelectedUnsafe = selected && selected.index > safe[selected.node - 1]
  return isSelectedUnsafe ? selected : example
}

/**
 * Renders one row for each candidate and one column for each voter.
 * @param {PuzzleAnswers} answers
 * @param {boolean[]} unspecified  Whether each node's log is not given.
 * @param {number} selectedRow
 * @param {(row: number) => void} onSelect
 */
export function renderVoteMatrix({ election: { nodes } }, unspecified, selectedRow, onSelect) {
  const header = h(
    'tr',
    null,
    h('th', { scope: 'col' }, h('span', { class: 'visually-hidden' }, 'Candidate')),
    nodes.map(({ node }) => h('th', { scope: 'col' }, nodeName(node))),
    h('th', { scope: 'col' }, 'Can it win?'),
  )

  const rows = nodes.map((candidate, row) => {
    const votes = nodes.map((voter, column) => {
      const isOwn = row === column
      const isUnknown = !isOwn && (unspecified[row] || unspecified[column])
      const isGranted = !isUnknown && candidate.voters.includes(voter.node)
      return h('td', null, renderVote({ isUnknown, isGranted, isOwn }))
    })
    const props = { ...rowProps(row, selectedRow), onclick: () => onSelect(row) }
    return h('tr', props, renderNodeHeader(row), votes, renderElectionResult(candidate, nodes.length))
  })

  const selected = nodes[selectedRow]
  const reason = selected?.reason ?? 'Select a row to see why that node can or cannot win.'
  return h(
    'section',
    { class: 'puzzle-votes puzzle-result', key: 'votes' },
    h('h2', null, 'Which nodes would vote for it?'),
    h('table', { 'aria-label': 'The votes for each candidate' }, header, rows),
    h('p', { class: selected ? '' : 'muted' }, noWrapNames(reason)),
  )
}

/**
 * Renders the symbol of one vote. `isOwn` means that the voter is the candidate.
 * @param {{isUnknown: boolean, isGranted: boolean, isOwn: boolean}} vote
 */
function renderVote({ isUnknown, isGranted, isOwn }) {
  if (isUnknown) return h('span', { class: 'muted', role: 'img', 'aria-label': 'unknown' }, '?')

  const grantedClass = isOwn ? 'own' : 'granted'
  const props = {
    class: `puzzle-vote ${isGranted ? grantedClass : ''}`,
    role: 'img',
    'aria-label': isGranted ? 'vote' : 'no vote',
  }
  return h('span', props, icon(isGranted ? 'check' : 'close'))
}

/**
 * Renders the cell that says whether a candidate can win, and how many votes it gets.
 * @param {PuzzleAnswers['election']['nodes'][number]} candidate
 * @param {number} nodeCount
 */
function renderElectionResult({ canWin, mayWin, voters }, nodeCount) {
  let verdict
  if (canWin) verdict = h('b', { class: 'success' }, 'Yes')
  else if (mayWin) verdict = h('b', { class: null }, 'Possibly')
  else verdict = h('b', { class: 'warn' }, 'No')

  return h('td', null, verdict, ' ', h('span', { class: 'puzzle-tally' }, `${voters.length} of ${nodeCount}`))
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
  const selectedRange = result?.ranges.find(range => range.node === node && range.first <= index && index <= range.last)
  const reason = selectedRange?.reason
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
  const props = { class: 'puzzle-cards puzzle-result', key: 'cards' }
  const occurrenceResult = occurrence && { answer: VERDICTS[occurrence.verdict], reason: occurrence.reason }
  if (occurrence?.verdict === 'no') return h('div', props, renderCard(OCCURRENCE_QUESTION, occurrenceResult))

  const winner = election?.canShow && chooseWinner(election, selected)
  const winButton = winner && renderShowMe(`${nodeName(winner)} wins`, { show: 'win', node: winner })
  const lost = safety?.canShow && chooseLostEntry(safety, selected)
  const lossButton = lost && renderShowMe(`${nodeName(lost.node)} loses entry ${lost.index}`, { show: 'loss', ...lost })
  const occurrenceButton = occurrence?.verdict === 'yes' && renderShowMe('these logs arise', { show: 'occurrence' })

  return h(
    'div',
    props,
    renderCard('Which nodes can win the next election?', election, winButton),
    renderCard('Which entries are safe?', safety, lossButton),
    renderCard(OCCURRENCE_QUESTION, occurrenceResult, occurrenceButton),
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

  const options = election.nodes.map(({ node }) =>
    h('option', { value: node, disabled: unspecified[node - 1] }, nodeName(node)),
  )
  const onchange = (/** @type {any} */ event) => chooseLeader(Number(event.target.value))
  const leaderSelect = h('select', { '.value': String(chosenLeader || repair.leader), onchange }, options)
  const leaderField = h('label', { class: 'puzzle-leader' }, 'Leader', leaderSelect)

  const { leader, followers, canShow } = repair
  const showButton = canShow && renderShowMe(`${nodeName(leader)} repairs the logs`, { show: 'repair', node: leader })
  const details = followers.length > 0 && [renderRepairs(followers), showButton]
  return renderCard(question, repair, leaderField, details)
}

/**
 * Renders a table of the rounds in which the leader repairs each follower's log.
 * @param {FollowerRepair[]} followers
 */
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

  const headings = ['Follower', 'nextIndex in each round', 'Result'].map(label => h('th', { scope: 'col' }, label))
  const rows = followers.map(({ node, rounds, reason }) => {
    const roundList = h('ol', null, rounds?.map(renderRound))
    return h('tr', null, renderNodeHeader(node - 1), h('td', null, roundList), h('td', null, noWrapNames(reason)))
  })
  return h(
    'table',
    { class: 'puzzle-repairs', 'aria-label': 'The repair of each follower' },
    h('tr', null, headings),
    rows,
  )
}
