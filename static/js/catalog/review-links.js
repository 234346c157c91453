// The links from the end of a lesson back to the lessons that the student should review.

import { formatRoute } from '../app/navigation/route.js'
import { h } from '../components/vdom.js'
import { LESSONS } from '../model/teaching/course.js'
import { PUZZLE_LESSONS } from '../model/schema/schema-course.js'
import { site } from '../net/site.js'

/** @import { Question, Scenario } from '../net/wire.js' */

/**
 * Renders links to the lessons that teach the puzzles that the student missed. A numbered lesson links only to earlier ones.
 * @param {Scenario} scenario
 * @param {Question[]} missed
 */
export function renderReviewLinks(scenario, missed) {
  const needed = missed.map(({ topic = '' }) => PUZZLE_LESSONS[topic])
  const earlier = scenario.lessonNumber ? LESSONS.slice(0, scenario.lessonNumber - 1) : LESSONS
  const lessons = earlier.filter(name => needed.includes(name))
  if (lessons.length === 0 || site.static?.noLibrary) return null
  const links = lessons.map((name, i) => [
    i > 0 && ', ',
    h('a', { class: 'nowrap', href: formatRoute({ page: 'scenario', name }) }, `lesson ${LESSONS.indexOf(name) + 1}`),
  ])
  return h('p', { key: 'review' }, 'For the puzzles that you missed, review ', links, '.')
}
