// Classifies the students in a class by status, and sorts and groups them for the teacher's dashboard.

/** @import { Student, StudentsFrame } from '../net/classes.js' */

/**
 * @typedef {'waiting'|'hand'|'idle'|'working'|'done'|'following'|'offline'} StudentStatus  A student's status on
 *   the teacher's dashboard. The values are listed from most to least urgent.
 */
/** @typedef {{key: string, status: StudentStatus, students: Student[]}} StudentGroup */

/** @type {StudentStatus[]} */
const STATUS_ORDER = ['waiting', 'hand', 'idle', 'working', 'done', 'following', 'offline']
/** A student who has not acted in their own run for this many seconds is shown as idle. */
const IDLE_SECONDS = 60
/** In a class of up to this many students, each student gets a separate tile. */
export const MAX_INDIVIDUAL_TILES = 24

/**
 * Returns a copy of the students with an update from the server applied. Changed students are replaced, and
 * students who left are removed.
 * @param {ReadonlyMap<number, Student>} students
 * @param {StudentsFrame} frame
 */
export function updateStudents(students, { students: changed, removed = [] }) {
  const all = new Map(students)
  for (const student of changed) all.set(student.studentId, student)
  for (const who of removed) all.delete(who)
  return all
}

/**
 * Returns the number of assigned challenges that the student has solved.
 * @param {Student} person
 */
const countSolvedChallenges = ({ submissions = [] }) => submissions.filter(submission => submission.solved).length

/**
 * @param {Student} student
 * @param {number} now  the server's time in seconds
 * @returns {StudentStatus}
 */
function getStudentStatus(student, now) {
  const { waiting, online, handRaised, location: where, lastAction = now } = student
  if (waiting) return 'waiting'
  if (!online) return 'offline'
  if (handRaised) return 'hand'
  if (where !== 'own-run') return 'following'
  if (now - lastAction >= IDLE_SECONDS) return 'idle'
  return countSolvedChallenges(student) > 0 ? 'done' : 'working'
}

/**
 * Returns the status text shown under a student's name.
 * @param {Student} student
 * @param {number} now
 * @returns {string}
 */
export function describeStatus(student, now) {
  const { lastAction = now, status } = student
  switch (getStudentStatus(student, now)) {
    case 'waiting':
      return 'waiting to join'
    case 'offline':
      return 'offline'
    case 'hand':
      return 'hand raised'
    case 'following':
      return 'following you'
    case 'idle':
      return `idle for ${Math.floor((now - lastAction) / 60)} min`
    case 'done':
      return `✓ ${countSolvedChallenges(student)} solved`
    case 'working':
      return status || 'working'
  }
}

/**
 * Counts the students with each status.
 * @param {Iterable<Student>} students
 * @param {number} now
 */
export function countByStatus(students, now) {
  const counts = /** @type {Record<StudentStatus, number>} */ (
    Object.fromEntries(STATUS_ORDER.map(status => [status, 0]))
  )
  for (const student of students) counts[getStudentStatus(student, now)]++
  return counts
}

/**
 * Groups the students into dashboard tiles, sorted by urgency or by name. In a large class, students in the same
 * state share a tile. Students who are waiting or have a hand raised get their own tiles unless there are many of
 * them.
 * @param {Iterable<Student>} students
 * @param {{order: 'needs'|'name', now: number}} how
 * @returns {StudentGroup[]}
 */
export function groupStudents(students, { order, now }) {
  const all = [...students].sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }))
  const counts = countByStatus(all, now)
  const isSmallClass = all.length <= MAX_INDIVIDUAL_TILES

  /** @type {Map<string, StudentGroup>} */
  const groups = new Map()
  for (const student of all) {
    const status = getStudentStatus(student, now)
    const needsAttention = status === 'hand' || status === 'waiting'
    const hasOwnTile = isSmallClass || (needsAttention && counts[status] <= MAX_INDIVIDUAL_TILES / 2)
    const key = hasOwnTile ? String(student.studentId) : groupKey(status, student)
    const group = groups.get(key) ?? { key, status, students: [] }
    group.students.push(student)
    groups.set(key, group)
  }

  const byName = [...groups.values()]
  return order === 'name' ? byName : sortByUrgency(byName, now)
}

/**
 * Sorts groups in place by status. Within a status, the largest come first, and then those that have been idle longest.
 * @param {StudentGroup[]} groups
 * @param {number} now  the server's time in seconds
 */
function sortByUrgency(groups, now) {
  const idleSince = (/** @type {StudentGroup} */ { status, students: [first] }) =>
    status === 'idle' ? (first.lastAction ?? now) : now
  return groups.sort(
    (a, b) =>
      STATUS_ORDER.indexOf(a.status) - STATUS_ORDER.indexOf(b.status) ||
      b.students.length - a.students.length ||
      idleSince(a) - idleSince(b),
  )
}

/**
 * Returns the key by which students are grouped into one dashboard tile. Students share a key if they have the same
 * status and their own runs, if any, have the same cluster state.
 * @param {StudentStatus} status
 * @param {Student} person
 */
function groupKey(status, { cluster, status: says }) {
  return status === 'following' || status === 'offline' || status === 'waiting'
    ? status
    : `${status} ${says} ${JSON.stringify(cluster)}`
}

const GROUP_LABELS = {
  waiting: 'waiting to join',
  hand: 'hands raised',
  idle: 'idle',
  working: 'working',
  done: 'done',
  following: 'following you',
  offline: 'offline',
}

/**
 * Returns the label shown next to the size of a group, such as "idle" in "12 idle".
 * @param {StudentStatus} status
 */
export const groupLabel = status => GROUP_LABELS[status]
