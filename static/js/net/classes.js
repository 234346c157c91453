// Client for the class HTTP API, and the types of the frames on a class's WebSocket connection. docs/api.md
// documents the protocol.

import { apiFetch, postJSON } from './api.js'

/**
 * @typedef {'open'|'ask'|'closed'} AdmissionPolicy  Who can join a class. With 'ask', the teacher must admit each student.
 */
/** @typedef {{title: string, door?: AdmissionPolicy, scenario?: string, challenges?: string[]}} ClassRequest */
/**
 * @typedef {{class: string, title: string, door: AdmissionPolicy, people: number, kept: number}} ClassInfo  Public
 *   information about a class. `people` is the number of students. `kept` is how many seconds the server stores the
 *   class after its last use, or 0 if it is stored until the server stops.
 */
/**
 * @typedef {{text: string, right?: boolean, why?: string}} ClassChoice  One option of a multiple-choice question.
 *   Its correctness (`right`) and explanation (`why`) are present only after the teacher reveals the results.
 */
/**
 * @typedef {{node?: number, message?: number}} QuestionAnchor  The node or message in the diagram that a question refers to.
 */
/**
 * A question that the teacher has put to the class.
 * @typedef {object} ClassQuestion
 * @property {number} id  the question's number, starting at 1
 * @property {string} words  the question's text
 * @property {string} [puzzle]  the text form of the logs that the question is about
 * @property {QuestionAnchor} [at]  where to show the question in the diagram
 * @property {{section: number, step: number}} [lesson]  the lesson step that the question comes from
 * @property {'choice'|'node'|'message'} find  the kind of answer that students give
 * @property {ClassChoice[]} [choices]
 * @property {number} answered  the number of students who have answered
 * @property {number} [mine]  this student's answer: a zero-based choice index, a node ID or a message ID
 * @property {boolean} [over]  whether the question is closed to further answers
 * @property {boolean} [shown]  whether the results are revealed
 * @property {Record<string, number>} [counts]  the number of students who gave each answer
 * @property {number} [right]  the correct answer, which is absent in a poll
 * @property {string} [why]  the explanation of why the correct node or message is the answer
 * @property {Record<string, string>} [wrong]  feedback for specific wrong answers, keyed by node
 * @property {string} [others]  the feedback for wrong answers that have no entry in `wrong`
 * @property {import('./wire.js').MarkdownTrees} [markdown]  the parsed Markdown of the question's text, choices and
 *   feedback
 */
/** @typedef {{challenge: string, solved: boolean, stars?: number, actions?: number, note?: string}} Submission  Only teachers receive `note`, which names identical solutions. */
/** @typedef {{session: string, viewKey: string}} StudentSession */
/**
 * @typedef {{who: number, name: string, sign: number, colour: number, hand?: boolean, waits?: boolean, own?: StudentSession, handIns?: Submission[]}} CurrentStudent  The
 *   student who is using this page. `who` is the student's ID, and `sign` and `colour` select an avatar. `own` is
 *   the student's private session, if the student is using it.
 */
/**
 * The class state that the server sends to one teacher or student. A student who is waiting for admission receives
 * only some of the fields.
 * @typedef {object} ClassFrame
 * @property {'class'} is
 * @property {string} class  the class code
 * @property {string} title
 * @property {AdmissionPolicy} door
 * @property {number} kept  how many seconds the server stores the class after its last use
 * @property {'lead'|'learn'} may  the member's role: 'lead' for a teacher or 'learn' for a student
 * @property {CurrentStudent} [me]  the current student; absent for a teacher
 * @property {boolean} [locked]  whether students are locked out of their private sessions
 * @property {string} [scenario]
 * @property {string[]} [challenges]
 * @property {number} [people]  the number of students in the class
 * @property {number} [here]  the number of students who are connected
 * @property {ClassQuestion} [question]
 * @property {string} [damaged]  a message that describes corruption of the class's stored data and how to proceed
 */
/**
 * @typedef {{is: 'stage', session?: string, viewKey?: string, key?: string, branch?: number, at?: number, shows?: 'both'|'cluster'|'diagram', by?: string}} TeacherViewFrame  The
 *   run and position that the teacher is presenting to the class. `key` is the session's write key, which only
 *   teachers receive. If a student's run is presented, `by` is the student's name, unless the run is anonymous.
 */
/** @typedef {{role: string, term: number, runs: boolean}} ClusterSummaryNode */
/**
 * @typedef {{nodes: ClusterSummaryNode[], cut?: number[][]}} ClusterSummary  A summary of a cluster for the dashboard. `cut` lists the groups of a network partition.
 */
/**
 * A student as shown on the teacher's dashboard.
 * @typedef {object} Student
 * @property {number} who  the student's ID
 * @property {string} name
 * @property {number} sign  the index of the avatar's symbol
 * @property {number} colour  the index of the avatar's color
 * @property {boolean} [hand]  whether the student's hand is raised
 * @property {boolean} [waits]  whether the student is waiting for admission
 * @property {boolean} [here]  whether the student is connected
 * @property {'stage'|'own'} [where]  whether the student is following the teacher ('stage') or using a private session ('own')
 * @property {string} [session]
 * @property {string} [viewKey]
 * @property {number} [acted]  the time of the student's last action, in seconds on the server's clock
 * @property {ClusterSummary} [look]  a summary of the student's cluster
 * @property {string} [says]  a text description of the student's cluster
 * @property {number} [answer]  the student's answer to the current question
 * @property {Submission[]} [handIns]  the student's best submission for each challenge
 */
/** @typedef {{is: 'people', now: number, people: Student[], gone?: number[]}} RosterFrame */
/**
 * @typedef {{is: 'done', id: number, question?: number, solved?: boolean, stars?: number, actions?: number, why?: string}} ClassDoneFrame
 */

/** @param {string} code */
const classPath = code => `api/classes/${encodeURIComponent(code)}`

/** @param {ClassRequest} request @returns {Promise<{class: string, key: string}>} */
export const createClass = request => postJSON('api/classes', request)

/**
 * Fetches the public information that the join page shows for a class.
 * @param {string} code
 * @returns {Promise<ClassInfo>}
 */
export const fetchClassInfo = async code => (await apiFetch(classPath(code))).json()

/**
 * @param {string} code
 * @param {string} name
 * @returns {Promise<{key: string, who: number, name: string, waits: boolean}>} the student's key, ID and nickname, which the server makes unique
 */
export const joinClass = (code, name) => postJSON(`${classPath(code)}/people`, { name })

/** @param {string} code @param {string} key @returns {Promise<Blob>} the class's submissions as CSV */
export const fetchSubmissionsCSV = async (code, key) =>
  (await apiFetch(`${classPath(code)}/hand-ins`, { headers: { Authorization: `Bearer ${key}` } })).blob()

/** Deletes a class and all of its stored data. @param {string} code @param {string} key */
export const deleteClass = (code, key) =>
  apiFetch(classPath(code), { method: 'DELETE', headers: { Authorization: `Bearer ${key}` } })
