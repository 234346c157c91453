// Client for the log puzzle API. Requests give a puzzle in its text form. See web/openapi.yaml.

import { authorization, post, postJSON } from './api.js'

/** @import { Question } from './wire.js' */

/**
 * @typedef {{node: number, index: number}} Cell
 * @typedef {{nextIndex: number, prevLogIndex: number, prevLogTerm: number, success: boolean}} RepairRound
 * @typedef {{node: number, reason: string, rounds?: RepairRound[]}} FollowerRepair
 * @typedef {{
 *   answer: string,
 *   reason: string,
 *   ranges: {node: number, first: number, last: number, reason: string}[],
 * }} EntryAnswers
 * @typedef {{show: 'win'|'loss'|'occurrence'|'repair', node?: number, index?: number}} Demonstration
 */
/**
 * @typedef {object} PuzzleAnswers  `canShow` is false if the server would refuse to demonstrate that answer.
 * @property {string} puzzle  The canonical text of the puzzle.
 * @property {string} cluster  Says which cluster size the answers assume.
 * @property {EntryAnswers} commitment
 * @property {EntryAnswers} discard
 * @property {{answer: string, reason: string, canShow: boolean, nodes: {node: number, canWin: boolean, mayWin: boolean,
 *   voters: number[], reason: string}[]}} election
 * @property {{answer: string, reason: string, canShow: boolean, safe: number[], example?: Cell}} safety  `safe` has the
 *   length of each log's safe prefix, and `example` is an entry that can be lost.
 * @property {{verdict: 'yes'|'no'|'unknown', reason: string, cells?: Cell[]}} occurrence
 * @property {{leader: number, answer: string, reason: string, canShow: boolean, followers: FollowerRepair[]}} [repair]
 */

/**
 * @param {{puzzle: string, repairLeader?: number}} question
 * @returns {Promise<PuzzleAnswers>}
 */
export const solvePuzzle = question => postJSON('api/puzzle', question, authorization())

/**
 * Returns the link payload of a run that shows an answer.
 * @param {string} puzzle
 * @param {Demonstration} demonstration
 * @returns {Promise<string>}
 */
export const demonstrateAnswer = async (puzzle, demonstration) =>
  (await postJSON('api/puzzle/run', { puzzle, ...demonstration }, authorization())).link

/**
 * The topics that the server can ask about.
 * @type {Record<string, string>}
 */
export const QUIZ_TOPICS = {
  election: 'Which nodes can win the next election?',
  safety: 'Which entries of the longest log are safe?',
  occurrence: 'Can these logs occur in Raft?',
  commitment: 'Could an entry already be committed?',
  discard: 'Will an entry certainly be discarded?',
}

/**
 * Returns a multiple-choice question about a puzzle.
 * @param {{puzzle: string, ask: string}} request  `ask` is a key of {@link QUIZ_TOPICS}.
 * @returns {Promise<Omit<Question, 'message'>>}
 */
export const fetchPuzzleQuestion = request => postJSON('api/puzzle/question', request, authorization())

/**
 * @param {number} seed
 * @param {number} nodes
 * @returns {Promise<string>}
 */
export const fetchRandomPuzzle = async (seed, nodes) =>
  (await postJSON('api/puzzle/random', { seed, nodes }, authorization())).puzzle

/**
 * Returns a file with an exam or, if `key` is true, its answer key.
 * @param {{format: string, key: boolean} & ({puzzle: string}|{seed: number, count: number, nodes: number})} request
 */
export const exportPuzzles = async request => (await post('api/puzzle/export', request, authorization())).blob()
