// Checks the order of the course's path, and where a student continues on it.
import assert from 'node:assert/strict'
import { readFile } from 'node:fs/promises'
import { test } from 'node:test'
import { getNextAction } from '../../static/js/catalog/next-action.js'
import { buildPath, findNextCard } from '../../static/js/catalog/path.js'
import { SUMMARY_RULES } from '../../static/js/catalog/summary-rules.js'
import { LESSONS, findNextItem, findNextOfKind } from '../../static/js/model/teaching/course.js'
import { COURSE } from '../../static/js/model/schema/schema-course.js'

const items = COURSE.flatMap(unit => unit.items)
/** @type {any[]} */
const catalog = COURSE.flatMap(({ items, practice = [] }) => [...items, ...practice]).flatMap(({ kind, name }) =>
  kind === 'summary' ? [] : { name, title: name, questions: kind === 'lesson' ? 3 : undefined },
)
const cards = buildPath(catalog).flatMap(unit => unit.cards)

/** @param {import('../../static/js/app/teaching/progress.js').Progress} progress */
const next = progress => findNextCard(cards, progress)?.name
/** @param {string[]} names */
const completed = (...names) => Object.fromEntries(names.map(name => [name, { done: true }]))

test('the path has a card for every item of the course, unless the site has no built-in scenarios', () => {
  assert.deepEqual(
    cards.map(({ kind, name }) => ({ kind, name })),
    items,
  )
  assert.equal(cards.length, 21)
  assert.deepEqual(
    buildPath(catalog)[1].practice.map(card => card.name),
    ['pre-vote', 'cockroach-pre-vote-2017'],
  )
  assert.deepEqual(buildPath([{ ...catalog[0], local: true }]), [])
})

test('the student continues with the started card that was viewed last', () => {
  const viewedAt = (/** @type {number} */ time) => ({ position: { step: 2, total: 7, time } })
  assert.equal(next({ 'split-vote': viewedAt(1), 'stale-leader': viewedAt(2) }), 'stale-leader')
  assert.equal(next({ 'commit-rule': { answers: { 1: true } } }), 'commit-rule')
  assert.equal(next({ 'not-on-the-path': viewedAt(1) }), 'one-node')
})

test('otherwise the student continues with the first open card, and skipped incidents wait until the end', () => {
  assert.equal(next({}), 'one-node')
  assert.equal(next(completed(...LESSONS.slice(0, 6))), 'cloudflare-2020')
  assert.equal(next(completed(...LESSONS.slice(0, 7))), 'who-may-win')
  const names = items.map(item => item.name)
  assert.equal(next(completed(...names.filter(name => name !== 'cloudflare-2020'))), 'cloudflare-2020')
  assert.equal(next(completed(...names)), undefined)
})

test('each item leads along the path, which ends in the playground', () => {
  assert.deepEqual(
    ['first-election', 'stale-leader', 'joint-consensus', 'summary', 'final-test', 'opening'].map(
      name => getNextAction(name).label,
    ),
    ['Next lesson', 'Next incident', 'Summary', 'Final test', 'Open playground', 'Back to Learn'],
  )
  assert.equal(findNextOfKind('stale-leader', 'lesson')?.name, 'slow-follower')
  assert.equal(findNextItem('everybody-knows')?.name, 'elect-n2')
})

test('each rule of the summary links to lessons, and to a bug that violates the property that the rule protects', async () => {
  for (const { lessons, bug, property } of SUMMARY_RULES) {
    for (const lesson of lessons) assert.ok(LESSONS.includes(lesson), lesson)
    // The library's tests check every scenario's expectations against its run.
    const source = await readFile(new URL(`../../scenarios/bugs/${bug}.yaml`, import.meta.url), 'utf8')
    assert.match(source, new RegExp(`violations: .*${property || '[A-Z]'}`), bug)
  }
})
