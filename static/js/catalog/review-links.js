// The links from the end of a lesson back to the lessons and parts that the student should review.

import { formatPartUrl, formatRoute } from '../app/navigation/route.js'
import { h } from '../components/vdom.js'
import { FINAL_TEST, LESSONS } from '../model/teaching/course.js'
import { PUZZLE_LESSONS } from '../model/schema/schema-course.js'
import { site } from '../net/site.js'
import { TEST_REVIEWS } from './test-reviews.js'

/** @import { Question, Scenario } from '../net/wire.js' */

/** @typedef {{title: string, question: Question}} MissedQuestion  `title` is that of the question's part. */

/**
 * Links each missed question of the final test to the part that teaches it. A new tab keeps the results open.
 * @param {MissedQuestion[]} missed
 */
function renderTestReviews(missed) {
  const items = missed
    .filter(({ title }) => Object.hasOwn(TEST_REVIEWS, title))
    .map(({ title }) => {
      const [lesson, part] = TEST_REVIEWS[title]
      const label = `lesson ${LESSONS.indexOf(lesson) + 1}, “${part}”`
      return h('li', null, `${title}: `, h('a', { href: formatPartUrl(lesson, part), target: '_blank' }, label))
    })
  return items.length > 0 && [h('p', null, 'Review what you missed:'), h('ul', { class: 'bullet-list' }, items)]
}

/**
 * Renders links to the lessons that teach the questions that the student missed. Outside the final test, only puzzles
 * have links, and a numbered lesson links only to earlier ones.
 * @param {Scenario} scenario
 * @param {MissedQuestion[]} missed
 */
export function renderReviewLinks(scenario, missed) {
  if (scenario.name === FINAL_TEST) return renderTestReviews(missed)

  const needed = missed.map(({ question }) => PUZZLE_LESSONS[question.topic ?? ''])
  const earlier = scenario.lessonNumber ? LESSONS.slice(0, scenario.lessonNumber - 1) : LESSONS
  const lessons = earlier.filter(name => needed.includes(name))
  if (lessons.length === 0 || site.static?.noLibrary) return null

  const links = lessons.map((name, i) => [
    i > 0 && ', ',
    h('a', { class: 'nowrap', href: formatRoute({ page: 'scenario', name }) }, `lesson ${LESSONS.indexOf(name) + 1}`),
  ])
  return h('p', { key: 'review' }, 'For the puzzles that you missed, review ', links, '.')
}
