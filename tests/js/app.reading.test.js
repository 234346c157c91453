import assert from 'node:assert/strict'
import { test } from 'node:test'
import { currentSection, getSectionStatuses } from '../../static/js/app/teaching/scenario-progress.js'
import { formatRoute, parseRoute } from '../../static/js/app/navigation/route.js'
import { noWrapNames } from '../../static/js/components/nowrap.js'

/** @import { Child } from '../../static/js/components/vdom.js' */

/** Serializes virtual DOM nodes as HTML without attributes. @param {Child} child @returns {string} */
function toHtml(child) {
  if (Array.isArray(child)) return child.map(toHtml).join('')
  if (child && typeof child === 'object') return `<${child.tag}>${child.children.map(toHtml).join('')}</${child.tag}>`
  return String(child ?? '')
}

test('node names do not wrap at the hyphen', () => {
  assert.equal(toHtml(noWrapNames('N-1 asks N-12')), '<span>N-1</span> asks <span>N-12</span>')
})

/**
 * Returns the section statuses at `cursor` for a run that is in the second of three titled sections.
 * @param {number} cursor
 * @param {string[]} [titles]
 */
function sectionsAtCursor(cursor, titles = ['One', 'Two', 'Three']) {
  const steps = [
    { text: 'N-1 times out', expect: false },
    { text: 'N-1 leads', expect: true },
  ]
  const script = {
    section: 2,
    step: 1,
    done: false,
    results: [{ section: 1, step: 2, event: 9, text: 'N-1 leads term 1', passed: true }],
  }
  const sections = titles.map(title => ({ title, steps }))
  return getSectionStatuses(
    /** @type {any} */ ({
      view: { cursor, scenario: { sections } },
      branch: {
        info: { id: 1, script },
        landmarks: {
          sections: [
            { seq: 2, title: 'One' },
            { seq: 10, title: 'Two' },
          ],
        },
        journal: { length: 12 },
      },
    }),
  )
}

test('each section is done, current or ahead relative to the cursor', () => {
  assert.deepEqual(
    sectionsAtCursor(12).map(section => section.state),
    ['done', 'current', 'upcoming'],
  )
  assert.deepEqual(
    sectionsAtCursor(5).map(section => section.state),
    ['current', 'upcoming', 'upcoming'],
  )
  assert.equal(currentSection(sectionsAtCursor(12), 12)?.title, 'Two')
  assert.equal(currentSection(sectionsAtCursor(1), 1)?.title, 'One')
})

test('steps before the first title do not shift the titled sections', () => {
  const titleAt = (/** @type {number} */ cursor) =>
    currentSection(sectionsAtCursor(cursor, ['', 'One', 'Two', 'Three']), cursor).title
  assert.deepEqual([1, 2, 9, 10].map(titleAt), ['', 'One', 'One', 'Two'])
})

test('an expectation passes once the cursor reaches the event at which it was checked', () => {
  assert.deepEqual(
    sectionsAtCursor(8)[0].expectations.map(expectation => expectation.state),
    ['pending'],
  )
  assert.deepEqual(
    sectionsAtCursor(9)[0].expectations.map(expectation => `${expectation.state} ${expectation.text}`),
    ['passed N-1 leads term 1'],
  )
})

test('parseRoute recognizes sessions and the catalog, and falls back to the home page', () => {
  assert.deepEqual(parseRoute('#/s/abc/KEY'), { page: 'session', session: 'abc', key: 'KEY' })
  assert.deepEqual(parseRoute('#/learn'), { page: 'learn' })
  assert.deepEqual(parseRoute(''), { page: 'home' })
  assert.deepEqual(parseRoute('#/s/abc'), { page: 'home' })
  assert.equal(formatRoute(parseRoute('#/s/abc/KEY')), '#/s/abc/KEY')
})
