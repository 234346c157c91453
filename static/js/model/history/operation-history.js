/**
 * Lays out the clients' operation history for the linearizability view. Each operation is an interval from request
 * to response, and time runs downward in rows. A client gets one column for each request that it has outstanding at
 * the same time.
 *
 * @typedef {ClientRequest & {
 *   client: number,
 *   column: number,
 *   top: number,
 *   bottom: number,
 *   violating: boolean,
 * }} Operation A client request and its position in the layout. `top` and `bottom` are zero-based rows. `violating` is
 *   true if the request is part of a linearizability violation.
 * @typedef {{client: number, column: number, columns: number}} ClientLane
 * @typedef {{lines: ClientLane[], operations: Operation[], rows: number, omitted: number}} ClientHistory  The
 *   layout of the clients' operations. `omitted` is the number of older operations that are not shown.
 */

import { ALL_CLIENTS, listClientRequests } from './requests.js'
import { CLIENT } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { ClientRequest } from './requests.js' */

/** The number of recent operations that are shown. */
const MAX_OPERATIONS = 40

/**
 * Returns the client that sent a request. The top 8 bits of a serial are the client's index.
 * @param {ClientRequest} request
 */
const clientOf = ({ serial }) => CLIENT + (serial >>> 24)

/**
 * Returns the first and the last event of a request. A pending request ends after all others.
 * @param {ClientRequest} request
 */
const intervalOf = ({ sentSeqs, endedSeq }) => [sentSeqs[0], endedSeq || Infinity]

/**
 * Places the recent operations in a grid, each in the first of its client's columns that is free.
 * @param {Journal} journal
 * @param {number} upTo  the last event to include
 * @param {number} clients  the number of clients
 * @param {boolean} autoRetry  whether clients retry automatically after a redirect or a retry response
 * @param {number[]} violatingEvents  the sequence numbers of the requests involved in a linearizability violation,
 *   which are shown however old they are
 * @returns {ClientHistory}
 */
export function layoutHistory(journal, upTo, clients, autoRetry, violatingEvents) {
  const isViolating = (/** @type {ClientRequest} */ { sentSeqs }) => violatingEvents.includes(sentSeqs[0])
  const all = listClientRequests(journal, upTo, ALL_CLIENTS, autoRetry).sort((a, b) => a.sentSeqs[0] - b.sentSeqs[0])
  const shown = all.filter((request, i) => i >= all.length - MAX_OPERATIONS || isViolating(request))

  // Each event at which an operation starts or ends gets a row.
  const boundaries = [...new Set(shown.flatMap(intervalOf))].sort((a, b) => a - b)

  /** @type {ClientLane[]} */
  const lines = []
  /** @type {Operation[]} */
  const operations = []
  let column = 0
  for (let client = CLIENT; client < CLIENT + clients; client++) {
    const requests = shown.filter(request => clientOf(request) === client)
    const firstFreeRows = [0] // It has an element for each of the client's columns.
    for (const request of requests) {
      const [top, bottom] = intervalOf(request).map(seq => boundaries.indexOf(seq))
      const freeColumn = firstFreeRows.findIndex(row => row <= top)
      const offset = freeColumn < 0 ? firstFreeRows.length : freeColumn
      firstFreeRows[offset] = bottom + 1
      operations.push({ ...request, client, column: column + offset, top, bottom, violating: isViolating(request) })
    }

    lines.push({ client, column, columns: firstFreeRows.length })
    column += firstFreeRows.length
  }
  return { lines, operations, rows: boundaries.length, omitted: all.length - shown.length }
}
