// Checks the editor against every built-in lesson: its forms can write the tasks and preserve the YAML that they cannot
// edit, and a recording starts in the lesson's own state.

import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { buildRecordingSource, getSection, spliceSteps } from '../../static/js/editor/document.js'
import { draftExpectation, joinParts } from '../../static/js/editor/expectation-form.js'
import { fillBlanks, findTemplate } from '../../static/js/editor/sentences.js'
import { finishQuestion } from '../../static/js/editor/question-form.js'
import { finishTask, prepareTask } from '../../static/js/editor/task-form.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { findSectionBranch } from '../../static/js/app/teaching/script-branches.js'
import { FINAL_TEST } from '../../static/js/model/teaching/course.js'
import { CONDITIONS } from '../../static/js/model/schema/schema-steps.js'
import { startServer } from './server.js'

/** @import { OutlineSection, PlayedRun } from '../../static/js/net/wire.js' */

const server = await startServer()
after(() => server.stop())

/** @param {string} path @param {object} [body] */
async function fetchJson(path, body) {
  const post = { method: 'POST', headers: { 'Content-Type': 'application/json' }, body: JSON.stringify(body) }
  return (await fetch(server.url + path, body && post)).json()
}

/** The keys that the forms have a field for. */
const FIELDS = {
  task: ['goal', 'conditions', 'allowed', 'solution', 'hints', 'mistakes'],
  condition: ['description', 'expect', 'when', 'successMessage'],
  mistake: ['expect', 'text', 'steps', 'until'],
}

/** Matches a picture, a fix or a fresh position of a lesson or a section, with its nested lines. */
const YAML_ONLY_KEY = /^( {4}|)(show|hide|highlight|startOver|fix):.*(\n+\1 .*)*/gm

/** Returns a step as its form saves it after a change to its wording. @param {any} step */
function reword(step) {
  if (step.question) return { question: finishQuestion({ ...step.question, prompt: 'Changed?' }) }
  if (!step.task) return step
  prepareTask(step.task)
  return { task: finishTask({ ...step.task, goal: 'Changed.' }) }
}

/** Changes that the forms make to the section with a given index. @type {Record<string, (doc: any, section: number) => unknown>} */
const CHANGES = {
  'save the questions and tasks': (doc, i) => (getSection(doc, i).steps = getSection(doc, i).steps.map(reword)),
  'record at the start': (doc, section) => spliceSteps(doc, { section, step: 0 }, 0, [{ crash: 'N-1' }]),
  'record at the end': (doc, section) => spliceSteps(doc, { section, step: Infinity }, 0, ['drain']),
  'move a step': (doc, section) =>
    spliceSteps(doc, { section, step: 1 }, 0, spliceSteps(doc, { section, step: 0 }, 1, [])),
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

/** @param {string} name @returns {Promise<{source: string, sections: OutlineSection[], document: {sections: {steps: any[]}[]}}>} */
async function loadLesson(name) {
  const { source } = await fetchJson(`/api/scenarios/${name}`)
  const { sections, document } = (await fetchJson('/api/edit', { source })).outline
  return { source, sections, document }
}

/** Returns the Raft state of each node after event `seq`. @param {PlayedRun} run @param {number} [seq] */
function summarizeNodes({ config, events }, seq = events.length) {
  const journal = new Journal(config.nodes ?? 3)
  journal.append(events)
  return journal
    .at(seq)
    .nodes.slice(1)
    .map(({ role, term, votedFor, commitIndex, log }) => ({
      role,
      term,
      vote: votedFor,
      commit: commitIndex,
      log: log.slice(),
    }))
}

/** @type {import('../../static/js/net/wire.js').ScenarioCard[]} */
const cards = await fetchJson('/api/scenarios')

for (const { name } of cards.filter(card => card.lessonNumber || card.name === FINAL_TEST)) {
  test(`the forms can write the tasks of ${name}`, async () => {
    const { document } = await loadLesson(name)
    const tasks = document.sections.flatMap(({ steps }) => steps.flatMap(step => step.task ?? []))
    assert.ok(tasks.length > 0)
    const items = {
      task: tasks,
      condition: tasks.flatMap(task => task.conditions),
      mistake: tasks.flatMap(task => task.mistakes ?? []),
    }
    for (const kind of /** @type {const} */ (['task', 'condition', 'mistake']))
      assert.deepEqual(
        items[kind].flatMap(Object.keys).filter(key => !FIELDS[kind].includes(key)),
        [],
        `no form writes these keys of a ${kind}`,
      )
    for (const { expect } of [...items.condition, ...items.mistake]) assert.deepEqual(rewrite(expect), expect)
  })

  test(`the forms preserve the pictures, the fix and the fresh positions of ${name} byte for byte`, async () => {
    const { source, sections, document } = await loadLesson(name)
    const original = source.match(YAML_ONLY_KEY)
    assert.ok(original)
    /** @param {string} label @param {import('../../static/js/net/wire.js').OutlineEdit} edit */
    const assertPreserves = async (label, edit) => {
      const edited = await fetchJson('/api/edit', { source, edit })
      assert.ok(edited.source, `${label}: ${edited.error}`)
      assert.notEqual(edited.source, source, label)
      assert.deepEqual(edited.source.match(YAML_ONLY_KEY), original, label)
    }
    for (const [label, change] of Object.entries(CHANGES)) {
      const changed = structuredClone(document)
      for (const section of sections.keys()) change(changed, section)
      await assertPreserves(label, { do: 'document', text: JSON.stringify(changed) })
    }
    for (const [section, { steps }] of sections.entries())
      if (steps.length > 1)
        await assertPreserves(`split section ${section + 1}`, { do: 'split', section, step: 1, text: 'New' })
  })

  test(`a recording after each section of ${name} starts in the lesson's state`, async () => {
    const { source, sections, document } = await loadLesson(name)
    const lesson = await fetchJson('/api/play', { source })
    const runs = [lesson, ...(lesson.otherRuns ?? [])]
    for (const [section, { steps }] of sections.entries()) {
      const recording = await fetchJson('/api/play', {
        source: buildRecordingSource(document, { section, step: steps.length }),
      })
      assert.deepEqual(recording.errors, [])
      /** @type {PlayedRun} */
      const run = runs[findSectionBranch(lesson.scenario, section + 1) - 1]
      const end = run.steps?.findLast(step => step.section <= section + 1)?.events
      assert.deepEqual(recording.config, run.config)
      assert.deepEqual(summarizeNodes(recording), summarizeNodes(run, end), `section ${section + 1}`)
    }
  })
}
