// Client for the server's HTTP API.

import { transport } from './transport.js'

/** @import { EditResult, NewSession, PartText, PlayedRun, ScenarioCard, SessionRequest, ShareLink } from './wire.js' */
/** @import { LocalScenarioList, MarkdownNode, OutlineEdit } from './wire.js' */

/** A failed API request. `status` is the HTTP status, or 0 if the server could not be reached. */
export class ApiError extends Error {
  /**
   * @param {string} message
   * @param {number} status
   */
  constructor(message, status) {
    super(message)
    this.status = status
  }
}

/**
 * Returns the message to show the user for a caught error.
 * @param {unknown} error
 */
export const errorMessage = error => (error instanceof Error ? error.message : String(error))

/**
 * Reports whether a request error is transient: a network failure, a rate limit or a server error.
 * @param {unknown} error
 */
export function isTransientError(error) {
  const { status = 0 } = /** @type {{status?: number}} */ (error)
  return status === 0 || status === 429 || status >= 500
}

/** The class code and member key that identify this page's user, joined by a period, or '' outside a class. */
let classMember = ''

/**
 * Makes the page's requests count against a member of a class instead of the IP address, which the whole class may
 * share. Pass null when the page leaves the class.
 * @param {{code: string, key: string}|null} member
 */
export function setClassMember(member) {
  classMember = member ? `${member.code}.${member.key}` : ''
}

/**
 * Returns the token that holds a session's key and identifies the class member, if any.
 * @param {string} [key]
 */
export const accessToken = key => [classMember, key].filter(Boolean).join('.')

/**
 * Returns the headers that send `accessToken(key)`.
 * @param {string} [key]
 * @returns {Record<string, string>}
 */
export const authorization = key => (accessToken(key) ? { Authorization: `Bearer ${accessToken(key)}` } : {})

/**
 * Sends a request and throws an ApiError unless it succeeds.
 * @param {string} path
 * @param {RequestInit} [init]
 * @returns {Promise<Response>}
 */
export async function apiFetch(path, init) {
  let response
  try {
    response = await transport.fetch(path, init)
  } catch (error) {
    throw new ApiError(errorMessage(error), 0) // Status 0 means that the server could not be reached.
  }
  if (response.ok) return response

  let message = `The request failed with HTTP status ${response.status}.`
  try {
    const { error } = await response.json()
    const at = error.at ? `${error.at.file}:${error.at.line}:${error.at.column}: ` : ''
    message = at + error.message
  } catch {
    // The body is not in the server's JSON error format, so report only the status.
  }
  throw new ApiError(message, response.status)
}

/**
 * Reports whether the server says that a session does not exist. It returns false if the request fails otherwise.
 * @param {string} session
 * @param {string} [key]
 */
export async function fetchIsSessionGone(session, key) {
  try {
    await apiFetch(`api/sessions/${encodeURIComponent(session)}`, { headers: authorization(key) })
    return false
  } catch (error) {
    return error instanceof ApiError && error.status === 404
  }
}

/** @returns {Promise<ScenarioCard[]>} */
export async function fetchScenarios() {
  return (await apiFetch('api/scenarios')).json()
}

/** @returns {Promise<PartText[]>} */
export const fetchLessonTexts = async () => (await apiFetch('api/lesson-texts')).json()

/**
 * Fetches the scenarios that the server reads from local files, or null if it watches no files. If `knownEdition` is
 * given, the request blocks until the list's version differs from it (long polling).
 * @param {number} [knownEdition]
 * @returns {Promise<LocalScenarioList|null>}
 */
export async function fetchLocalScenarios(knownEdition) {
  const response = await apiFetch(`api/local-scenarios${knownEdition === undefined ? '' : `?after=${knownEdition}`}`)
  return response.status === 204 ? null : response.json()
}

/**
 * Fetches the complete run of a catalog scenario.
 * @param {string} name
 * @returns {Promise<PlayedRun>}
 */
export async function fetchScenarioRun(name) {
  return (await apiFetch(`api/scenarios/${encodeURIComponent(name)}/run`)).json()
}

/**
 * Fetches the YAML source of a catalog scenario.
 * @param {string} name
 * @returns {Promise<string>}
 */
export async function fetchScenarioSource(name) {
  const { source } = await (await apiFetch(`api/scenarios/${encodeURIComponent(name)}`)).json()
  if (source === undefined) {
    throw new Error('The source of this challenge is private. If you are its author, open its file in the editor.')
  }
  return source
}

/**
 * Fetches the Markdown reference for the scenario format.
 * @returns {Promise<MarkdownNode[]>}
 */
export async function fetchScenarioFormat() {
  return (await apiFetch('api/scenario-format.json')).json()
}

/**
 * Sends `body` as JSON.
 * @param {string} path
 * @param {unknown} body
 * @param {Record<string, string>} [headers]
 * @param {AbortSignal} [signal]
 */
export const post = (path, body, headers, signal) =>
  apiFetch(path, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json', ...headers },
    body: JSON.stringify(body),
    signal,
  })

/**
 * @param {string} path
 * @param {unknown} body
 * @param {Record<string, string>} [headers]
 * @returns {Promise<any>}
 */
export const postJSON = async (path, body, headers) => (await post(path, body, headers)).json()

/**
 * Creates a session on the server.
 * @param {SessionRequest} request
 * @returns {Promise<NewSession>}
 */
export function createSession(request) {
  return postJSON('api/sessions', request, authorization())
}

/**
 * Creates a link that shares a branch and opens at event `cursor`. If `short` is true, the server stores the run and
 * also returns an ID for a short link.
 * @param {string} session
 * @param {string} key
 * @param {{
 *   branch: number,
 *   cursor: number,
 *   short: boolean,
 *   comparedBranch?: number,
 *   view?: string,
 *   title?: string,
 *   note?: string,
 * }} options
 * @returns {Promise<ShareLink>}
 */
export function createShareLink(session, key, options) {
  return postJSON(`api/sessions/${session}/link`, options, authorization(key))
}

/**
 * Runs a share link, a stored run or a scenario's YAML on the server without creating a session, and returns the
 * resulting events.
 * @param {{link: string}|{run: string}|{source: string}} request
 * @returns {Promise<PlayedRun>}
 */
export function playRun(request) {
  return postJSON('api/play', request, authorization())
}

/**
 * Applies an optional edit to a scenario's source and returns the resulting source with its outline.
 * @param {string} source
 * @param {OutlineEdit} [edit]
 * @returns {Promise<EditResult>}
 */
export function editScenario(source, edit) {
  return postJSON('api/edit', { source, edit }, authorization())
}

/**
 * @typedef {{
 *   format: string,
 *   branch: number,
 *   section?: number,
 *   cursor?: number,
 *   title?: string,
 *   note?: string,
 * }} ExportRequest  The options for exporting a run. `cursor` is the event at which an exported HTML page opens.
 */

/**
 * Downloads a branch of a session in the requested export format.
 * @param {string} session
 * @param {string} key
 * @param {ExportRequest} options
 * @returns {Promise<Blob>}
 */
export async function exportRun(session, key, options) {
  const query = new URLSearchParams({ format: options.format, branch: String(options.branch) })
  if (options.section) query.set('section', String(options.section))
  if (options.cursor) query.set('cursor', String(options.cursor))
  if (options.title) query.set('title', options.title)
  if (options.note) query.set('note', options.note)
  const response = await apiFetch(`api/sessions/${session}/export?${query}`, {
    headers: authorization(key),
  })
  return response.blob()
}
