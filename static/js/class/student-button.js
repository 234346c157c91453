// A button with a student's badge and name that opens the teacher's menu for that student.

import { h } from '../components/vdom.js'
import { markWaiting } from '../components/waiting.js'
import { renderBadge } from './badge.js'
import { openStudentActionsMenu } from './class-menus.js'

/** @import { Student } from '../net/classes.js' */

/**
 * Renders a student's badge and name as a button that opens the teacher's menu for that student.
 * @param {Parameters<typeof openStudentActionsMenu>[0]} classroom
 * @param {Student} student
 */
export function studentButton(classroom, student) {
  const { studentId } = student
  const isWaiting = classroom.isWaiting(`student ${studentId}`) || classroom.isWaiting('run', { studentId })
  return h(
    'button',
    {
      key: studentId,
      class: 'tile-name',
      'aria-haspopup': 'menu',
      ...markWaiting(isWaiting),
      onclick: (/** @type {any} */ event) => openStudentActionsMenu(classroom, student, event.currentTarget),
    },
    renderBadge(student),
    h('span', null, student.name),
  )
}
