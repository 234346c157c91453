// Client for the report that "raftplay check --open" serves. Package cmd/internal/bugfinder/report defines the format.

import { apiFetch } from './api.js'
import { site } from './site.js'

/**
 * @typedef {{
 *   name: string,
 *   before: string,
 *   after: string,
 *   short: string[],
 *   changed?: boolean,
 *   minor?: boolean,
 * }} Variable `short` abbreviates the two values. A minor variable did not change and has no bearing on the step.
 *
 * @typedef {object} FindingStep  One input to the cluster.
 * @property {string} text
 * @property {number} event  The journal event that shows the step.
 * @property {number} [node]  The node that handled the input, which the following properties describe.
 * @property {boolean} [repeats]  Whether the step is part of the exchange that repeats in a stall.
 * @property {string} [source]  The position of the code that handled the input.
 * @property {string[]} [messages]
 * @property {Variable[]} [state]
 * @property {string} [note]  Says how to read `state`.
 * @property {string[]} [debug]
 *
 * @typedef {object} FindingCause  The step that is most likely at fault.
 * @property {number} step  The step's number, starting at 1.
 * @property {number} [node]
 * @property {string} text
 * @property {string} label  The heading of `text`, which says how certain it is.
 * @property {boolean} [unknown]  Whether no faulty step was identified, so that this is the last step instead.
 *
 * @typedef {{summary: string, state?: string[], waiting?: string[], debug?: string[]}} FinalState  A node at the end of
 *   a stall. `waiting` says where its goroutines wait, with the suspicious ones first.
 *
 * @typedef {object} Finding
 * @property {string} id
 * @property {'violation'|'warning'} severity
 * @property {string} title  The mistake, or the symptom if the cause is unknown.
 * @property {string} [consequence]  The symptom, unless the title states it.
 * @property {string} [source]  The position of the code that ran in the faulty step.
 * @property {string} [sameCauseAs]  The ID of the earlier finding with which this one is merged.
 * @property {string[]} [otherSymptoms]
 * @property {boolean} [foundAgain]  Whether the saved schedule now passes, but this run does not.
 * @property {string} summary
 * @property {boolean} [stillFailing]  Whether the previous check also reported the finding.
 * @property {FindingStep[]} steps
 * @property {FindingCause} [cause]
 * @property {{message?: string, stack?: string[]}} [fault]
 * @property {FinalState[]} [final]
 * @property {{source: string, text: string}} rule
 * @property {{name: string, title: string}} [lesson]
 * @property {string} [beyondCourse]  Names the conditions that the course's tests never create.
 * @property {string} [link]  The payload of a share link. It is missing if the run does not fit in a link.
 *
 * @typedef {object} CheckReport
 * @property {string} subject
 * @property {boolean} [lab]  Whether the subject is a solution to the course's lab.
 * @property {string} checkedAt
 * @property {'noViolation'|'violation'|'incomplete'} outcome
 * @property {string} [safetyAlert]  Says how many warnings concern safety, if any do.
 * @property {Finding[]} findings
 * @property {string[]} fixed
 * @property {string[]} [stillFailing]  The saved findings that recurred but are not listed in `findings`.
 * @property {string[]} [inconclusive]  The saved findings that did not recur, but that may not be fixed.
 * @property {{part: string, checked: boolean, reason?: string}[]} [required]
 * @property {string[]} passed
 * @property {string[]} notChecked
 * @property {string[]} problems
 *
 * @typedef {'fixed'|'stillFailing'|'inconclusive'|'foundAgain'} RetryOutcome
 *
 * @typedef {object} CheckStatus
 * @property {CheckReport} [report]
 * @property {boolean} running
 * @property {string} [progress]
 * @property {string} [error]
 * @property {Record<string, RetryOutcome>} [retried]  The outcome of each finding's schedule in
 *   the running check, by ID.
 */

/**
 * Fetches the latest report, or null if the server was not started with one.
 * @returns {Promise<CheckStatus|null>}
 */
export async function fetchCheckStatus() {
  if (site.static) return null
  const response = await apiFetch('api/report')
  return response.status === 204 ? null : response.json()
}

/**
 * Starts the check again, unless it is already running.
 * @returns {Promise<CheckStatus>}
 */
export async function rerunCheck() {
  return (await apiFetch('api/report/rerun', { method: 'POST' })).json()
}
