// The teacher's dashboard. It shows a tile for each student or group of students, with those who need attention
// first.

import { openDialog } from '../components/lazy.js'
import { defineComponent } from '../components/component.js'
import { segmentedControl } from '../components/segmented-control.js'
import { h } from '../components/vdom.js'
import { renderBadge, handIcon } from './badge.js'
import { getAddressScope } from './class-code.js'
import { ClassComponent } from './class-component.js'
import { answerLabel } from './class-questions.js'
import { MAX_INDIVIDUAL_TILES, groupStudents, countByStatus, groupLabel, describeStatus } from './student-status.js'
import { renderPendingDevicesNotice } from './device-notices.js'
import { renderInvitation, renderInvitationTile, renderMemoryWarning } from './invitation.js'
import { studentButton } from './student-button.js'
import { clusterThumbnail } from './cluster-thumbnail.js'
import { pluralWord } from '../model/text/names.js'

/** @import { Student } from '../net/classes.js' */
/** @import { StudentGroup as Group, StudentStatus } from './student-status.js' */

const SORT_ORDERS = { needs: 'by priority', name: 'by name' }
/** The interval, in milliseconds, at which the dashboard redraws to update idle times. */
const REFRESH_INTERVAL_MS = 15_000
/** A class of up to this many students fits on the screen, so it needs no choice of order. */
const SMALL_CLASS_SIZE = 6
/** The maximum number of names listed in an expanded group. */
const MAX_NAMES_PER_GROUP = 60
/** The maximum number of badges on a group's tile. */
const MAX_BADGES_PER_GROUP = 18

/** @param {Student[]} students */
const confirmRemoval = students =>
  openDialog('rp-remove-students-dialog', { who: students.map(({ studentId }) => studentId) })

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
    if (!classroom.isTeacher || classroom.connection === 'ended') return []

    const now = classroom.serverNow
    const joined = [...classroom.students.values()].filter(student => !student.unclaimed)
    const query = this.#nameFilter.trim().toLowerCase()
    const matches = joined.filter(({ name }) => name.toLowerCase().includes(query))
    const groups = groupStudents(matches, { order: this.#order, now })

    return [
      this.#renderHeader(joined.length, countByStatus(joined, now), matches),
      h('div', { role: 'status' }, renderPendingDevicesNotice(classroom)),
      joined.length === 0 ? this.#renderEmptyClass() : this.#renderTiles(groups),
      h('div', { class: 'dashboard-footer' }, this.#renderLockButton()),
    ]
  }

  /**
   * Renders the summary of the class, and the controls that its size calls for.
   * @param {number} joinedCount
   * @param {Record<StudentStatus, number>} counts
   * @param {Student[]} matches  the students who match the name filter
   */
  #renderHeader(joinedCount, counts, matches) {
    const admitAll = this.classroom.bindRequest('all students', { do: 'admit' })
    const rejectMatches = () => confirmRemoval(matches.filter(student => student.waiting))
    const setOrder = (/** @type {keyof typeof SORT_ORDERS} */ order) => {
      this.#order = order
      this.refresh()
    }

    return h(
      'div',
      { class: 'dashboard-header' },
      h('h2', null, 'Students'),
      h('p', { class: 'small muted grow' }, this.#summarize(joinedCount, counts)),
      h('p', { class: 'visually-hidden', role: 'status' }, attentionAnnouncement(counts)),
      counts.waiting > 1 && h('button', { class: 'btn', ...admitAll }, `Admit all ${counts.waiting}`),
      counts.waiting > 1 && h('button', { class: 'btn', onclick: rejectMatches }, 'Reject all…'),
      joinedCount > MAX_INDIVIDUAL_TILES && this.#renderNameFilter(),
      joinedCount > SMALL_CLASS_SIZE && segmentedControl('Sort order', SORT_ORDERS, this.#order, setOrder),
    )
  }

  /**
   * Returns a summary such as "12 online, 1 hand raised". It omits counts of 0.
   * @param {number} joinedCount
   * @param {Record<StudentStatus, number>} counts
   */
  #summarize(joinedCount, counts) {
    const { frame, students } = this.classroom
    /** @type {[number, string][]} */
    const parts = [
      [frame?.online ?? 0, 'online'],
      [counts.waiting, 'waiting to join'],
      [counts.hand, `${pluralWord(counts.hand, 'hand')} raised`],
      [counts.idle, 'idle'],
      [counts.done, 'done'],
      [students.size - joinedCount, 'not joined'],
    ]
    return parts
      .filter(([count]) => count > 0)
      .map(([count, label]) => `${count} ${label}`)
      .join(', ')
  }

  #renderNameFilter() {
    return h('input', {
      type: 'search',
      class: 'dashboard-search',
      placeholder: 'Search by name',
      'aria-label': 'Search by name',
      '.value': this.#nameFilter,
      oninput: (/** @type {any} */ event) => {
        this.#nameFilter = event.currentTarget.value
        this.refresh()
      },
    })
  }

  #renderLockButton() {
    const { classroom } = this
    const isLocked = Boolean(classroom.frame?.locked)
    return h(
      'button',
      {
        class: 'btn',
        'aria-pressed': String(isLocked),
        title: 'While student controls are locked, students can only watch your run',
        ...classroom.bindRequest('lock', { do: 'lock', on: !isLocked }),
      },
      'Lock controls',
    )
  }

  #renderEmptyClass() {
    const { code, frame } = this.classroom
    // The invitation's warning already mentions in-memory storage.
    const hasInvitationWarning = getAddressScope(location.hostname) === 'machine'
    const needsWarning = frame?.persistent === false && !hasInvitationWarning
    return h('div', { class: 'dashboard-empty' }, renderInvitation(code), needsWarning && renderMemoryWarning())
  }

  /** @param {Group[]} groups */
  #renderTiles(groups) {
    const renderTile = (/** @type {Group} */ group) =>
      group.students.length > 1 ? this.#renderGroupTile(group) : this.#renderStudentTile(group)
    return h('ul', { class: 'tiles' }, renderInvitationTile(this.classroom.code), groups.map(renderTile))
  }

  /**
   * Renders the tile for a group that has only one student.
   * @param {Group} group
   */
  #renderStudentTile({ status, students: [student] }) {
    const { classroom } = this
    const picture = student.cluster
      ? clusterThumbnail(student.cluster)
      : h('span', { class: 'tile-placeholder', 'aria-hidden': 'true' })
    return h(
      'li',
      { key: student.studentId, class: `tile status-${status}` },
      picture,
      studentButton(classroom, student),
      h('span', { class: 'tile-status' }, describeStatus(student, classroom.serverNow)),
      this.#renderAnswer(student),
      status === 'hand' && handIcon(),
      status === 'waiting' && this.#renderAdmitButton(student),
    )
  }

  /** @param {Student} student */
  #renderAnswer({ answer }) {
    const question = this.classroom.frame?.question
    if (!question || answer === undefined) return null
    const spokenPrefix = h('span', { class: 'visually-hidden' }, 'answered ')
    return h('span', { class: 'tile-answer' }, spokenPrefix, answerLabel(question, answer))
  }

  /** @param {Student} student */
  #renderAdmitButton({ studentId, name }) {
    const admit = this.classroom.bindRequest(`student ${studentId}`, { do: 'admit', studentId })
    const spokenName = h('span', { class: 'visually-hidden' }, ` ${name}`)
    return h('button', { class: 'btn primary tile-admit', ...admit }, 'Admit', spokenName)
  }

  /**
   * Renders a single expandable tile for a group of students who are in the same state.
   * @param {Group} group
   */
  #renderGroupTile({ key, status, students }) {
    // The first student's cluster stands for the group, except that following or offline students need not share one.
    const [first] = students
    const sharesCluster = status !== 'following' && status !== 'offline'
    const picture =
      first.cluster && sharesCluster
        ? clusterThumbnail(first.cluster)
        : h(
            'span',
            { class: 'tile-badges', 'aria-hidden': 'true' },
            students.slice(0, MAX_BADGES_PER_GROUP).map(renderBadge),
          )

    const isExpanded = key === this.#expandedGroup
    const toggle = () => {
      this.#expandedGroup = isExpanded ? '' : key
      this.refresh()
    }
    const toggleButton = h(
      'button',
      { class: 'tile-name', 'aria-expanded': String(isExpanded), onclick: toggle },
      h('strong', { class: 'tabular-nums' }, students.length),
      h('span', null, groupLabel(status)),
    )

    const answerCount = students.filter(student => student.answer !== undefined).length
    return h(
      'li',
      { key, class: `tile tile-group status-${status} ${isExpanded ? 'open' : ''}` },
      picture,
      toggleButton,
      first.cluster && h('span', { class: 'tile-status' }, first.status),
      this.classroom.frame?.question && h('span', { class: 'tile-status' }, `${answerCount} answered`),
      isExpanded && this.#renderGroupMembers(students, status),
    )
  }

  /**
   * Renders the names in an expanded group.
   * @param {Student[]} students
   * @param {StudentStatus} status
   */
  #renderGroupMembers(students, status) {
    const listed = students.slice(0, MAX_NAMES_PER_GROUP)
    const omittedCount = students.length - listed.length
    const isRemovable = status === 'waiting' || status === 'offline'
    const removeAll = () => confirmRemoval(students)
    return h(
      'div',
      { class: 'tile-students' },
      listed.map(student => studentButton(this.classroom, student)),
      omittedCount > 0 && h('p', { class: 'small muted' }, `and ${omittedCount} more (search by name to find them)`),
      isRemovable && h('button', { class: 'btn', onclick: removeAll }, `Remove all ${students.length}…`),
    )
  }
}
defineComponent('rp-class-dashboard', ClassDashboard)
