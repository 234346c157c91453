// Checks that the editor's forms can write the conditions, mistakes, fresh positions, pictures and fixes of every built-in lesson.

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { draftDisplay, finishDisplay } from '../../static/js/editor/display-form.js'
import { draftExpectation, joinParts } from '../../static/js/editor/expectation-form.js'
import { fillBlanks, findTemplate } from '../../static/js/editor/sentences.js'
import { draftStartOver, finishStartOver } from '../../static/js/editor/start-over-form.js'
import { FINAL_TEST } from '../../static/js/model/teaching/course.js'
import { CONDITIONS, HIDE_ITEMS, SHOW_ITEMS } from '../../static/js/model/schema/schema-steps.js'
import { startServer } from './server.js'

const server = await startServer()
after(() => server.stop())

/** @param {string} path @param {object} [body] */
async function fetchJson(path, body) {
  const post = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) }
  return (await fetch(server.url + path, body && post)).json()
}

/** The keys that the forms have a field for. */
const FIELDS = {
  section: ['title', 'text', 'stage', 'show', 'hide', 'highlight', 'startOver', 'steps', 'fix'],
  fix: ['rules', 'text', 'expect', 'show', 'highlight'],
  task: ['goal', 'conditions', 'allowed', 'solution', 'hints', 'mistakes'],
  condition: ['description', 'expect', 'when', 'successMessage'],
  mistake: ['expect', 'text', 'steps', 'until'],
}

/** The keys of a section that only exported documents use. No form writes them. */
const EXPORT_KEYS = ['uses', 'tests']

/** Checks that the form writes the picture of a scenario, a section or a fix from scratch. @param {any} owner @param {typeof SHOW_ITEMS} showItems */
function assertWritesDisplay(owner, showItems) {
  const { show, hide, highlight } = owner
  const draft = draftDisplay(owner)
  /** @param {string[]|undefined} names @param {typeof SHOW_ITEMS} items */
  const check = (names, items) => names?.filter(name => items.some(item => item.name === name))
  const entered = { ...draft, show: check(draft.show, showItems), hide: check(draft.hide, HIDE_ITEMS), original: {} }
  assert.deepEqual(finishDisplay(entered), { show, hide, highlight })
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
  test(`the forms can write the tasks, the fresh positions, the pictures and the fix of ${name}`, async () => {
    const { source } = await fetchJson(`/api/scenarios/${name}`)
    const { document } = (await fetchJson('/api/edit', { source })).outline
    /** @type {{steps: any[], fix?: any, startOver?: any}[]} */
    const sections = document.sections
    const fixes = sections.flatMap(({ fix }) => fix ?? [])
    const tasks = sections.flatMap(({ steps }) => steps.flatMap(step => step.task ?? []))
    assert.ok(tasks.length > 0)
    for (const start of sections.flatMap(({ startOver }) => startOver ?? [])) {
      const draft = draftStartOver(start)
      assert.deepEqual(draft.other, { rules: {} }, 'the form has no field for these settings')
      assert.deepEqual(finishStartOver(draft), start)
    }
    for (const owner of [document, ...sections]) assertWritesDisplay(owner, SHOW_ITEMS)
    const fixItems = SHOW_ITEMS.filter(item => !item.needsRing)
    for (const fix of fixes) assertWritesDisplay(fix, fixItems)
    const items = {
      section: sections,
      fix: fixes,
      task: tasks,
      condition: tasks.flatMap(task => task.conditions),
      mistake: tasks.flatMap(task => task.mistakes ?? []),
    }
    for (const kind of /** @type {const} */ (['section', 'fix', 'task', 'condition', 'mistake']))
      assert.deepEqual(
        items[kind].flatMap(Object.keys).filter(key => !FIELDS[kind].includes(key) && !EXPORT_KEYS.includes(key)),
        [],
        `no form writes these keys of a ${kind}`,
      )
    for (const { expect } of [...items.condition, ...items.mistake, ...fixes]) assert.deepEqual(rewrite(expect), expect)
  })
