// The teacher's dashboard. It shows a tile for each student or group of students, with those who need attention
// first.

import { openDialog } from '../components/lazy.js'
import { defineComponent } from '../components/component.js'
import { segmentedControl } from '../components/segmented-control.js'
import { h } from '../components/vdom.js'
import { renderBadge, handIcon } from './badge.js'
import { ClassComponent } from './class-component.js'
import { answerLabel } from './class-questions.js'
import { MAX_INDIVIDUAL_TILES, groupStudents, countByStatus, groupLabel, describeStatus } from './student-status.js'
import { renderPendingDevicesNotice } from './device-notices.js'
import { renderMemoryWarning } from './grades-page.js'
import { renderInvitation, renderInvitationTile } from './invitation.js'
import { studentButton } from './student-button.js'
import { clusterThumbnail } from './cluster-thumbnail.js'
import { pluralWord } from '../model/text/names.js'

/** @import { StudentGroup as Group, StudentStatus } from './student-status.js' */

const SORT_ORDERS = { needs: 'by priority', name: 'by name' }
/** The interval, in milliseconds, at which the dashboard redraws to update idle times. */
const REFRESH_INTERVAL_MS = 15_000
/** A class of up to this many students fits on the screen, so it needs no choice of order. */
const SMALL_CLASS_SIZE = 6
/** The maximum number of names listed in an expanded group. */
const MAX_NAMES_PER_GROUP = 60

/**
 * Returns the screen reader announcement for waiting students and raised hands. It omits names and counts, so that it
 * is not repeated for every student.
 * @param {Record<StudentStatus, number>} counts
 */
const attentionAnnouncement = ({ hand, waiting }) =>
  [waiting > 0 && 'A student is waiting to join.', hand > 0 && 'A student has raised a hand.'].filter(Boolean).join(' ')

class ClassDashboard extends ClassComponent {
  /** @type {'needs'|'name'} */
  #order = 'needs'
  /** The key of the expanded group, or '' if no group is expanded. */
  #expandedGroup = ''
  /** The text in the name filter. */
  #nameFilter = ''
  #refreshTimer = 0

  connectedCallback() {
    this.setAttribute('role', 'complementary')
    this.setAttribute('aria-label', 'Students')
    super.connectedCallback()
    this.#refreshTimer = window.setInterval(() => this.refresh(), REFRESH_INTERVAL_MS)
  }

  disconnectedCallback() {
    super.disconnectedCallback()
    clearInterval(this.#refreshTimer)
  }

  /**
   * Redraws the dashboard. If the focused button disappeared because its student was admitted or removed, the focus
   * moves to another button.
   */
  refresh() {
    const inside = this.contains(document.activeElement)
    super.refresh()
    if (!inside || this.contains(document.activeElement)) return
    const next = this.querySelector('.tile-admit') ?? this.querySelector('.tile-name') ?? this.querySelector('.btn')
    ;/** @type {HTMLElement|null} */ (next)?.focus()
  }

  render() {
    const { classroom } = this
    const { serverNow, isTeacher, frame } = classroom
    if (!isTeacher || classroom.connection === 'ended') return []
    const students = [...classroom.students.values()].filter(student => !student.unclaimed)
    const sought = this.#nameFilter.trim().toLowerCase()
    const found = students.filter(({ name }) => name.toLowerCase().includes(sought))
    const groups = groupStudents(found, { order: this.#order, now: serverNow })
    const counts = countByStatus(students, serverNow)
    /** @type {[number, string][]} */
    const summary = [
      [frame?.online ?? 0, 'online'],
      [counts.waiting, 'waiting to join'],
      [counts.hand, `${pluralWord(counts.hand, 'hand')} raised`],
      [counts.idle, 'idle'],
      [counts.done, 'done'],
      [classroom.students.size - students.length, 'not joined'],
    ]
    return [
      h(
        'div',
        { class: 'dashboard-header' },
        h('h2', null, 'Students'),
        h(
          'p',
          { class: 'small muted grow' },
          summary
            .filter(([count]) => count)
            .map(([count, label]) => `${count} ${label}`)
            .join(', '),
        ),
        h('p', { class: 'visually-hidden', role: 'status' }, attentionAnnouncement(counts)),
        counts.waiting > 1 &&
          h(
            'button',
            { class: 'btn', onclick: () => void classroom.request({ do: 'admit' }) },
            `Admit all ${counts.waiting}`,
          ),
        counts.waiting > 1 &&
          h(
            'button',
            {
              class: 'btn',
              onclick: () =>
                openDialog('rp-remove-students-dialog', {
                  who: found.filter(student => student.waiting).map(({ studentId }) => studentId),
                }),
            },
            'Reject all…',
          ),
        students.length > MAX_INDIVIDUAL_TILES &&
          h('input', {
            type: 'search',
            class: 'dashboard-search',
            placeholder: 'Search by name',
            'aria-label': 'Search by name',
            '.value': this.#nameFilter,
            oninput: (/** @type {any} */ event) => {
              this.#nameFilter = event.currentTarget.value
              this.refresh()
            },
          }),
        students.length > SMALL_CLASS_SIZE &&
          segmentedControl('Sort order', SORT_ORDERS, this.#order, order => {
            this.#order = order
            this.refresh()
          }),
      ),
      h('div', { role: 'status' }, renderPendingDevicesNotice(classroom)),
      students.length === 0
        ? h(
            'div',
            { class: 'dashboard-empty' },
            renderInvitation(classroom.code),
            frame?.retention === 0 && renderMemoryWarning(),
          )
        : h(
            'ul',
            { class: 'tiles' },
            renderInvitationTile(classroom.code),
            groups.map(group =>
              group.students.length > 1 ? this.#renderGroupTile(group) : this.#renderStudentTile(group),
            ),
          ),
      h(
        'div',
        { class: 'dashboard-footer' },
        h(
          'button',
          {
            class: 'btn',
            'aria-pressed': String(Boolean(frame?.locked)),
            title: 'While student controls are locked, students can only watch your run',
            onclick: () => void classroom.request({ do: 'lock', on: !frame?.locked }),
          },
          'Lock controls',
        ),
      ),
    ]
  }

  /** @param {Group} group */
  #renderStudentTile({ status, students: [student] }) {
    const { classroom } = this
    const { question } = classroom.frame ?? {}
    return h(
      'li',
      { key: student.studentId, class: `tile status-${status}` },
      student.cluster
        ? clusterThumbnail(student.cluster)
        : h('span', { class: 'tile-placeholder', 'aria-hidden': 'true' }),
      studentButton(this.classroom, student),
      h('span', { class: 'tile-status' }, describeStatus(student, classroom.serverNow)),
      question &&
        student.answer !== undefined &&
        h(
          'span',
          { class: 'tile-answer' },
          h('span', { class: 'visually-hidden' }, 'answered '),
          answerLabel(question, student.answer),
        ),
      status === 'hand' && handIcon(),
      status === 'waiting' &&
        h(
          'button',
          {
            class: 'btn primary tile-admit',
            onclick: () => void classroom.request({ do: 'admit', studentId: student.studentId }),
          },
          'Admit',
          h('span', { class: 'visually-hidden' }, ` ${student.name}`),
        ),
    )
  }

  /**
   * Renders a single expandable tile for a group of students who are in the same state.
   * @param {Group} group
   */
  #renderGroupTile({ key, status, students }) {
    const [first] = students
    const open = key === this.#expandedGroup
    return h(
      'li',
      { key, class: `tile tile-group status-${status} ${open ? 'open' : ''}` },
      first.cluster && status !== 'following' && status !== 'offline'
        ? clusterThumbnail(first.cluster)
        : h('span', { class: 'tile-badges', 'aria-hidden': 'true' }, students.slice(0, 18).map(renderBadge)),
      h(
        'button',
        {
          class: 'tile-name',
          'aria-expanded': String(open),
          onclick: () => {
            this.#expandedGroup = open ? '' : key
            this.refresh()
          },
        },
        h('strong', { class: 'tabular-nums' }, students.length),
        h('span', null, groupLabel(status)),
      ),
      first.cluster && h('span', { class: 'tile-status' }, first.status),
      this.classroom.frame?.question &&
        h(
          'span',
          { class: 'tile-status' },
          `${students.filter(student => student.answer !== undefined).length} answered`,
        ),
      open &&
        h(
          'div',
          { class: 'tile-students' },
          students.slice(0, MAX_NAMES_PER_GROUP).map(student => studentButton(this.classroom, student)),
          students.length > MAX_NAMES_PER_GROUP &&
            h(
              'p',
              { class: 'small muted' },
              `and ${students.length - MAX_NAMES_PER_GROUP} more (search by name to find them)`,
            ),
          (status === 'waiting' || status === 'offline') &&
            h(
              'button',
              {
                class: 'btn',
                onclick: () =>
                  openDialog('rp-remove-students-dialog', { who: students.map(({ studentId }) => studentId) }),
              },
              `Remove all ${students.length}…`,
            ),
        ),
    )
  }
}
defineComponent('rp-class-dashboard', ClassDashboard)
