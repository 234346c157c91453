// A bar chart of the answers that a class gave to a question.

import { renderInline } from '../components/markdown.js'
import { h } from '../components/vdom.js'

/**
 * Renders one bar per answer. While the counts are hidden, it lists only the possible answers.
 * @param {import('../net/classes.js').ClassQuestion} question
 * @param {import('./class-questions.js').AnswerRow[]} rows
 */
export function renderAnswerBars(question, rows) {
  const { counts, find, mine } = question
  const visibleRows = find === 'choice' ? rows : rows.filter(({ count, correct }) => count > 0 || correct)
  return h(
    'ol',
    { class: `answer-bars ${visibleRows.some(({ label }) => label) ? '' : 'unlabeled'}` },
    visibleRows.map(({ answer, label, text, count, share, correct }) =>
      h(
        'li',
        { key: answer, class: correct ? 'correct' : '' },
        label && h('span', { class: find === 'choice' ? 'question-letter' : 'answer-node' }, label),
        h(
          'span',
          { class: 'answer-text' },
          renderInline(text, question),
          answer === mine && h('span', { class: 'muted' }, ' (your answer)'),
        ),
        counts && h('i', { 'aria-hidden': 'true' }, h('b', { style: { width: `${Math.round(share * 100)}%` } })),
        counts && h('span', { class: 'answer-count tabular-nums' }, count, correct && ' · correct'),
      ),
    ),
  )
}
