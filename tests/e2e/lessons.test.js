// Checks every possible answer to every question in the built-in lessons.

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { checkAnswer, findCorrectAnswer } from '../../static/js/app/teaching/questions.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { listPendingMessages } from '../../static/js/model/messages/pending.js'
import { startServer } from './server.js'

/** @import { Answer } from '../../static/js/app/teaching/questions.js' */
/** @import { ScenarioCard } from '../../static/js/net/wire.js' */

const server = await startServer()
after(() => server.stop())

/** @param {string} path @param {object} [body] */
async function fetchJson(path, body) {
  const post = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) }
  const response = await fetch(server.url + path, body && post)
  assert.equal(response.status, 200, path)
  return response.json()
}

/** @type {ScenarioCard[]} */
const cards = await fetchJson('/api/scenarios')
const lessons = cards.filter(card => card.lessonNumber)
assert.equal(lessons.length, 17)

for (const { name, title } of lessons)
  test(`${title}: each question has one correct answer, and each wrong answer has its own explanation`, async () => {
    const { source } = await fetchJson(`/api/scenarios/${name}`)
    const { scenario, events, questions: asked, failures } = await fetchJson('/api/play', { source })
    assert.deepEqual(failures, [])
    const journal = new Journal(scenario.nodes)
    journal.append(events)
    for (const { section, step, event, message = 0 } of asked) {
      const { question } = scenario.sections[section - 1].steps[step - 1]
      const open = { key: '', question, message, number: 1, total: 1 }
      /** @type {{answer: Answer, to?: number}[]} */
      const answers = question.choices
        ? question.choices.map((/** @type {unknown} */ _, /** @type {number} */ choice) => ({ answer: { choice } }))
        : message
          ? listPendingMessages(journal.at(event)).map(({ message }) => ({
              answer: { message: message.id },
              to: message.to,
            }))
          : Array.from({ length: scenario.nodes }, (_, i) => ({ answer: { node: i + 1 } }))
      const verdicts = answers.map(({ answer, to }) => checkAnswer(open, answer, to))
      assert.ok(verdicts.length > 1, `${question.prompt} has only one possible answer`)
      assert.equal(verdicts.filter(verdict => verdict.right).length, 1, question.prompt)
      for (const { right, text, explanation } of verdicts) {
        assert.ok(text && explanation, `${question.prompt} ${text}: missing answer text or explanation`)
        assert.equal(
          explanation === checkAnswer(open, findCorrectAnswer(open)).explanation,
          right,
          `${question.prompt} ${text}`,
        )
      }
    }
  })
