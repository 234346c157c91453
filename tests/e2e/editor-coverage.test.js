// Checks that the editor's forms can write the conditions, mistakes, fresh positions and fixes of every built-in lesson.

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { draftExpectation, joinParts } from '../../static/js/editor/expectation-form.js'
import { fillBlanks, findTemplate } from '../../static/js/editor/sentences.js'
import { draftStartOver, finishStartOver } from '../../static/js/editor/start-over-form.js'
import { FINAL_TEST } from '../../static/js/model/teaching/course.js'
import { CONDITIONS } from '../../static/js/model/schema/schema-steps.js'
import { startServer } from './server.js'

const server = await startServer()
after(() => server.stop())

/** @param {string} path @param {object} [body] */
async function fetchJson(path, body) {
  const post = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) }
  return (await fetch(server.url + path, body && post)).json()
}

/** The keys that the form of a task has a field for. */
const FIELDS = {
  task: ['goal', 'conditions', 'allowed', 'solution', 'hints', 'mistakes'],
  condition: ['description', 'expect', 'when', 'successMessage'],
  mistake: ['expect', 'text', 'steps', 'until'],
}

/** Chooses a sentence for each part of `expect`, fills in its blanks, and returns what the form then writes. @param {any} expect */
function rewrite(expect) {
  const draft = draftExpectation(expect)
  const parts = draft.parts.map(part => {
    const found = findTemplate(CONDITIONS, part.expect)
    assert.ok(
      found,
      `no sentence writes ${JSON.stringify(part.expect)}: add one to ConditionTemplates in scenarios/lang/edit`,
    )
    return { expect: fillBlanks(found.template.pattern, found.blanks) }
  })
  return joinParts({ ...draft, parts })
}

/** @type {import('../../static/js/net/wire.js').ScenarioCard[]} */
const cards = await fetchJson('/api/scenarios')

for (const { name } of cards.filter(card => card.lessonNumber || card.name === FINAL_TEST))
  test(`the forms can write the tasks, the fresh positions and the fix of ${name}`, async () => {
    const { source } = await fetchJson(`/api/scenarios/${name}`)
    /** @type {{steps: any[], fix?: any, startOver?: any}[]} */
    const sections = (await fetchJson('/api/edit', { source })).outline.document.sections
    const tasks = sections.flatMap(({ steps }) => steps.flatMap(step => step.task ?? []))
    assert.ok(tasks.length > 0)
    for (const start of sections.flatMap(({ startOver }) => startOver ?? [])) {
      const draft = draftStartOver(start)
      assert.deepEqual(draft.other, { rules: {} }, 'the form has no field for these settings')
      assert.deepEqual(finishStartOver(draft), start)
    }
    const items = {
      task: tasks,
      condition: tasks.flatMap(task => task.conditions),
      mistake: tasks.flatMap(task => task.mistakes ?? []),
    }
    for (const kind of /** @type {const} */ (['task', 'condition', 'mistake']))
      assert.deepEqual(
        items[kind].flatMap(Object.keys).filter(key => !FIELDS[kind].includes(key)),
        [],
      )
    for (const { expect } of [...items.condition, ...items.mistake, ...sections.flatMap(({ fix }) => fix ?? [])])
      assert.deepEqual(rewrite(expect), expect)
  })
