// Client for the class HTTP API, and the types of the frames on a class's WebSocket connection. web/openapi.yaml
// and docs/api.md document them.

import { apiFetch, postJSON } from './api.js'

/** @import { MarkdownTrees } from './wire.js' */

/**
 * @typedef {'open'|'approval'|'closed'} AdmissionPolicy  Who can join a class. With 'approval', the teacher
 *   must admit each student.
 */
/**
 * @typedef {{title: string, joinPolicy?: AdmissionPolicy, scenario?: string, requireSchoolId?: boolean}} ClassRequest
 */
/**
 * @typedef {{
 *   class: string,
 *   title: string,
 *   joinPolicy: AdmissionPolicy,
 *   students: number,
 *   persistent: boolean,
 *   requireSchoolId?: boolean,
 *   hasRoster?: boolean,
 *   idColumn?: string,
 * }} ClassInfo  Public information about a class. `students` is the number of students. `persistent` is false if the
 *   class is lost when the server stops.
 */
/**
 * @typedef {{text: string, correct?: boolean, explanation?: string}} ClassChoice  One option of a
 *   multiple-choice question. Its correctness (`correct`) and explanation (`explanation`) are present only after
 *   the teacher reveals the results.
 */
/**
 * @typedef {{node?: number, message?: number}} QuestionAnchor  The node or message in the diagram
 *   that a question refers to.
 */
/**
 * A question that the teacher has put to the class.
 * @typedef {object} ClassQuestion
 * @property {number} id  the question's number, starting at 1
 * @property {string} prompt  the question's text
 * @property {string} [puzzle]  the text form of the logs that the question is about
 * @property {QuestionAnchor} [at]  where to show the question in the diagram
 * @property {{section: number, step: number}} [lesson]  the lesson step that the question comes from
 * @property {'choice'|'node'|'message'} answerKind  the kind of answer that students give
 * @property {ClassChoice[]} [choices]
 * @property {number} answered  the number of students who have answered
 * @property {number} [ownAnswer]  this student's answer: a zero-based choice index, a node ID or a message ID
 * @property {boolean} [closed]  whether the question is closed to further answers
 * @property {boolean} [revealed]  whether the results are revealed
 * @property {Record<string, number>} [counts]  the number of students who gave each answer
 * @property {number} [correct]  the correct answer, which is absent in a poll
 * @property {string} [explanation]  the explanation of why the correct node or message is the answer
 * @property {Record<string, string>} [incorrect]  feedback for specific wrong answers, keyed by node
 * @property {string} [incorrectDefault]  the feedback for wrong answers that have no entry in `incorrect`
 * @property {MarkdownTrees} [markdown]  the parsed Markdown of the question's text, choices and
 *   feedback
 */
/** @typedef {{challenge: string, solved: boolean, stars?: number}} Submission */
/** @typedef {{session: string, viewKey: string}} StudentSession */
/**
 * A device that waits for approval to use a student's row. It shows `code` on its screen. Only teachers receive the
 * `name` that it entered. `rejected` means that one of the student's devices has rejected it, `mismatch` that the name
 * differs from the roster's, `rowHasMismatch` that any request for the row has such a name, `contested` that several
 * devices have asked for the row with a matching name, and `unclaimed` that the row has no device.
 * @typedef {{
 *   device: number, code: string, name?: string, rejected?: boolean, mismatch?: boolean, rowHasMismatch?: boolean,
 *   contested?: boolean, unclaimed?: boolean
 * }} PendingDevice
 */
/**
 * The student who is using this page. `studentId` is the student's ID, and `icon` and `color` select an avatar.
 * `ownRun` is the student's private session, if the student is using it. `mustStay` means that the student
 * cannot leave. `lessons` has the assigned lessons that the student has started, with the positions of the
 * recorded exercises. `ownRequest` is set while this page is a pending device, and `pendingDevices` lists those
 * that the student may approve.
 * @typedef {{
 *   studentId: number,
 *   name: string,
 *   icon: number,
 *   color: number,
 *   handRaised?: boolean,
 *   waiting?: boolean,
 *   ownRun?: StudentSession,
 *   submissions?: Submission[],
 *   schoolId?: string,
 *   onRoster?: boolean,
 *   hasFixedName?: boolean,
 *   mustStay?: boolean,
 *   gradesRevision?: number,
 *   ownRequest?: PendingDevice,
 *   pendingDevices?: PendingDevice[],
 *   preview?: boolean,
 *   lessons?: {name: string, completed?: boolean, recorded?: number[]}[],
 * }} CurrentStudent
 */
/**
 * The class state that the server sends to one teacher or student. A student who is waiting for admission receives
 * only some of the fields.
 * @typedef {object} ClassFrame
 * @property {'class'} type
 * @property {string} class  the class code
 * @property {string} title
 * @property {AdmissionPolicy} joinPolicy
 * @property {{session: string, steps: {section: number, step: number}[]}} [asked]  the questions of a session's lesson
 *   that have been asked, which only teachers receive
 * @property {boolean} persistent  whether the class is stored until it is deleted, even if the server stops
 * @property {'teacher'|'student'} role  the member's role: 'teacher' for a teacher or 'student' for a student
 * @property {CurrentStudent} [self]  the current student; absent for a teacher
 * @property {boolean} [locked]  whether students are locked out of their private sessions
 * @property {string} [scenario]
 * @property {Assignment[]} [assignments]
 * @property {boolean} [requireSchoolId]  whether students must enter their student ID
 * @property {boolean} [hasRoster]  whether only the students on a roster can join
 * @property {number} [students]  the number of students in the class
 * @property {number} [online]  the number of students who are connected
 * @property {ClassQuestion} [question]
 * @property {boolean} [linkUnsaved]  whether the teacher has yet to save the teacher link
 * @property {string} [corruption]  a message that describes corruption of the class's stored data and how to proceed
 */
/**
 * The run and position that the teacher is presenting to the class. `key` is the session's write key, which only
 * teachers receive. If a student's run is presented, `owner` is the student's name, unless the run is anonymous.
 * @typedef {{
 *   type: 'teacher-view', session?: string, viewKey?: string, key?: string, branch?: number, at?: number,
 *   viewName?: 'both'|'cluster'|'diagram', owner?: string
 * }} TeacherViewFrame
 */
/** @typedef {{role: string, term: number, running: boolean}} ClusterSummaryNode */
/**
 * A summary of a cluster for the dashboard. `partitions` lists the groups of a network partition.
 * @typedef {{nodes: ClusterSummaryNode[], partitions?: number[][]}} ClusterSummary
 */
/**
 * A student as shown on the teacher's dashboard.
 * @typedef {object} Student
 * @property {number} studentId  the student's number in the class
 * @property {string} name
 * @property {string} [schoolId]  the ID that the school gave the student
 * @property {PendingDevice[]} [pendingDevices]  the devices that wait to use this student's row
 * @property {boolean} [onRoster]
 * @property {boolean} [unclaimed]  whether the student came from a roster and has not joined
 * @property {number} icon  the index of the avatar's symbol
 * @property {number} color  the index of the avatar's color
 * @property {boolean} [handRaised]  whether the student's hand is raised
 * @property {boolean} [waiting]  whether the student is waiting for admission
 * @property {boolean} [online]  whether the student is connected
 * @property {'teacher-view'|'own-run'} [location]  whether the student is following the teacher ('teacher-view') or
 *   using a private session ('own-run')
 * @property {string} [session]
 * @property {string} [viewKey]
 * @property {number} [lastAction]  the time of the student's last action, in seconds on the server's clock
 * @property {ClusterSummary} [cluster]  a summary of the student's cluster
 * @property {string} [status]  a text description of the student's cluster
 * @property {number} [answer]  the student's answer to the current question
 * @property {Submission[]} [submissions]  the student's best submission for each challenge
 */
/**
 * @typedef {{
 *   type: 'students',
 *   now: number,
 *   gradesRevision?: number,
 *   students: Student[],
 *   removed?: number[],
 * }} StudentsFrame
 */
/**
 * @typedef {{
 *   type: 'done',
 *   id: number,
 *   question?: number,
 *   solved?: boolean,
 *   stars?: number,
 *   actions?: number,
 *   explanation?: string,
 *   key?: string,
 * }} ClassDoneFrame
 */

/**
 * An assigned lesson or challenge. `exercises` counts the lesson's questions and tasks, and
 * `deadline` is an RFC 3339 time.
 * @typedef {{
 *   name: string,
 *   title: string,
 *   exercises: number,
 *   challenge?: boolean,
 *   deadline?: string,
 *   hash?: string,
 * }} Assignment
 */
/**
 * A question of a lecture, with the answers that the teacher can mark as correct.
 * @typedef {{
 *   id: string, number: number, prompt: string, open?: boolean, excluded?: boolean,
 *   options: {answer: number, text: string, students: number, correct?: boolean}[]
 * }} LectureQuestion
 */
/**
 * A lecture or an assignment. An `excluded` column does not count toward the totals. `questions` is present only in the
 * gradebook of the whole class.
 * @typedef {{
 *   id: string, kind: 'lecture'|'assignment', title: string, maxPoints: number, excluded?: boolean,
 *   name?: string, deadline?: string, unassigned?: boolean, lesson?: boolean, challenge?: boolean,
 *   lecture?: number, date?: string, participation?: boolean, questions?: LectureQuestion[]
 * }} GradebookColumn
 */
/**
 * A student's result in one column. `answers`, `lesson` and `submission` are present only in a
 * single student's gradebook.
 * @typedef {object} Score
 * @property {number} points
 * @property {'missing'|'pending'|'excused'|'overridden'} [status]  Pending and excused scores do not count.
 * @property {number} [computed]  the points that the work earns, if the score is excused or overridden
 * @property {string} [extension]  the student's own deadline
 * @property {boolean} [finished]  whether all parts of an assignment are done
 * @property {boolean} [late]
 * @property {number} [onTimePoints]  the points as of the deadline, if the work is late
 * @property {{prompt: string, answer?: string, points: number, correctAnswer?: string}[]} [answers]
 * @property {{recorded: number, exercises: number, completed?: string}} [lesson]
 * @property {Submission & {actions?: number, link: string, time: string}} [submission]
 */
/**
 * A student's scores, one for each column, with null for a blank. `schoolId` is the ID that the school gave the
 * student.
 * @typedef {{
 *   studentId: number,
 *   name: string,
 *   schoolId?: string,
 *   points: number,
 *   maxPoints: number,
 *   scores: (Score|null)[],
 * } & RosterStatus} GradebookRow
 */
/**
 * `validFor` is the number of seconds until the next deadline, or 0 if there is none. `incomplete` means that
 * corruption has destroyed some changes.
 * @typedef {{
 *   maxPoints: number,
 *   validFor: number,
 *   hasCanvasRoster?: boolean,
 *   incomplete?: boolean,
 *   columns: GradebookColumn[],
 *   rows: GradebookRow[],
 * }} Gradebook
 */

/** @param {string} code */
const classPath = code => `api/classes/${encodeURIComponent(code)}`

/**
 * @param {ClassRequest} request
 * @param {string} secret  the operator's secret, or '' if the server does not need it
 * @returns {Promise<{class: string, key: string}>}
 */
export const createClass = (request, secret) =>
  postJSON('api/classes', request, secret ? { Authorization: `Bearer ${secret}` } : {})

/**
 * Fetches the public information that the join page shows for a class.
 * @param {string} code
 * @returns {Promise<ClassInfo>}
 */
export const fetchClassInfo = async code => (await apiFetch(classPath(code))).json()

/**
 * @param {string} code
 * @param {{name: string, schoolId: string}} student
 * @returns {Promise<{key: string, studentId: number, name: string, waiting: boolean}>} the student's key, ID and
 *   nickname, which the server makes unique
 */
export const joinClass = (code, student) => postJSON(`${classPath(code)}/students`, student)

/**
 * @param {string} code
 * @param {string} key
 * @param {'gradebook'|'gradebook-details'} file
 * @returns {Promise<Blob>}
 */
export const fetchGradebookCSV = async (code, key, file) =>
  (await apiFetch(`${classPath(code)}/${file}.csv`, { headers: { Authorization: `Bearer ${key}` } })).blob()

/**
 * Fetches the gradebook. A student gets their own row. A teacher gets every row, or the details of one student.
 * @param {string} code
 * @param {string} key
 * @param {number} [studentId]
 * @returns {Promise<Gradebook>}
 */
export async function fetchGradebook(code, key, studentId) {
  const path = `${classPath(code)}/gradebook${studentId ? `?studentId=${studentId}` : ''}`
  return (await apiFetch(path, { headers: { Authorization: `Bearer ${key}` } })).json()
}

/**
 * `unclaimed` means that the student came from a roster and has not joined. A row that has an
 * `exportProblem` is not exported.
 * @typedef {{unclaimed?: boolean, exportProblem?: 'not-on-roster'|'no-id'|'duplicate-id'}} RosterStatus
 */
/**
 * The effect of importing a roster, as web/openapi.yaml describes it.
 * @typedef {{
 *   students: number,
 *   headings?: string[],
 *   idColumn: string,
 *   idColumns: {heading: string, example?: string, problem?: string}[],
 *   added?: string[],
 *   matched: number,
 *   unlisted?: string[],
 *   deleted?: string[],
 *   skipped?: string[],
 * }} RosterChanges
 */

/**
 * Previews or imports a roster. The file is sent as bytes, because the server detects its encoding.
 * @param {string} code
 * @param {string} key
 * @param {Blob} roster
 * @param {{idColumn: string, preview?: boolean}} options  `idColumn` is a heading, or '' to let the server choose
 * @returns {Promise<RosterChanges>}
 */
export async function importRoster(code, key, roster, options) {
  const bytes = new Uint8Array(await roster.arrayBuffer())
  const file = btoa(Array.from(bytes, byte => String.fromCharCode(byte)).join(''))
  return postJSON(`${classPath(code)}/roster`, { file, ...options }, { Authorization: `Bearer ${key}` })
}

/**
 * @typedef {{name: string, title: string, deadline?: string, unassigned?: boolean}} StoredLesson  A
 *   lesson that a class stores.
 */

/**
 * @param {string} code
 * @param {string} key  the teacher's key
 * @returns {Promise<StoredLesson[]>}
 */
export const fetchLessons = async (code, key) =>
  (await apiFetch(`${classPath(code)}/lessons`, { headers: { Authorization: `Bearer ${key}` } })).json()

/**
 * Fetches the YAML of a stored lesson.
 * @param {string} code
 * @param {string} key
 * @param {string} name
 * @returns {Promise<string>}
 */
export async function fetchLessonSource(code, key, name) {
  const response = await apiFetch(`${classPath(code)}/lessons/${name}`, { headers: { Authorization: `Bearer ${key}` } })
  return (await response.json()).source
}

/**
 * Stores a lesson with a class and assigns it. If `name` is given, the lesson replaces that one.
 * @param {string} code
 * @param {string} key
 * @param {{source: string, name?: string, deadline: string|null}} upload
 * @returns {Promise<{name: string}>}
 */
export const assignLesson = (code, key, upload) =>
  postJSON(`${classPath(code)}/lessons`, upload, { Authorization: `Bearer ${key}` })

/**
 * Deletes a class and all of its stored data.
 * @param {string} code
 * @param {string} key
 */
export const deleteClass = (code, key) =>
  apiFetch(classPath(code), { method: 'DELETE', headers: { Authorization: `Bearer ${key}` } })
