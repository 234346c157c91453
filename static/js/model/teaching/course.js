// The order of the course's lessons and exercises.

import { COURSE } from '../schema/schema-course.js'

/** @import { CourseItem } from '../schema/schema-course.js' */

/** The items that count toward a student's progress, in teaching order. */
const PATH = COURSE.flatMap(unit => unit.items)

/** Every item of the course, whether or not it is on the path, in teaching order. */
const ITEMS = COURSE.flatMap(({ items, covered = [], practice = [] }) => [...items, ...covered, ...practice])

/** @param {CourseItem['kind']} kind */
const listNames = kind => ITEMS.filter(item => item.kind === kind).map(item => item.name)

/** The scenario names of the numbered lessons, in teaching order. */
export const LESSONS = listNames('lesson')

/** The scenario names of the real incidents. */
export const INCIDENTS = listNames('incident')

/** The name of the Learn page's tab that summarizes the course. */
export const SUMMARY = listNames('summary')[0]

/** The scenario name of the final test. */
export const FINAL_TEST = listNames('test')[0]

/** The number of correct first answers that passes the final test. */
export const PASS_MARK = 12

/**
 * @param {CourseItem[]} items
 * @param {string} name
 */
const findSuccessor = (items, name) => items.find((_, i) => items[i - 1]?.name === name)

/**
 * Returns the item of a kind that follows the named one, if there is one.
 * @param {string} name
 * @param {CourseItem['kind']} kind
 */
export const findNextOfKind = (name, kind) =>
  findSuccessor(
    ITEMS.filter(item => item.kind === kind),
    name,
  )

/**
 * Returns the item after the named one on the path or, after a challenge, the next challenge.
 * @param {string} name
 */
export const findNextItem = name => findSuccessor(PATH, name) ?? findNextOfKind(name, 'challenge')
