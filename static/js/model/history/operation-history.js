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

import { listClientRequests } from './requests.js'
import { CLIENT } from '../journal/types.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { ClientRequest } from './requests.js' */

/** The number of recent operations that are shown. */
const MAX_OPERATIONS = 40

/**
 * @param {Journal} journal
 * @param {number} upTo  the last event to include
 * @param {number} clients  the number of clients
 * @param {boolean} autoRetry  whether clients retry automatically after a redirect or a retry response
 * @param {number[]} violatingEvents  the sequence numbers of the requests involved in a linearizability violation,
 *   which are shown however old they are
 * @returns {ClientHistory}
 */
export function layoutHistory(journal, upTo, clients, autoRetry, violatingEvents) {
  const all = listClientRequests(journal, upTo, 0, autoRetry).sort((a, b) => a.sentSeqs[0] - b.sentSeqs[0])
  const shown = all.filter(
    ({ sentSeqs }, i) => i >= all.length - MAX_OPERATIONS || violatingEvents.includes(sentSeqs[0]),
  )
  const boundaries = [...new Set(shown.flatMap(({ sentSeqs, endedSeq }) => [sentSeqs[0], endedSeq || Infinity]))].sort(
    (a, b) => a - b,
  )
  /** @type {ClientLane[]} */
  const lines = []
  /** @type {Operation[]} */
  const operations = []
  let column = 0
  for (let client = CLIENT; client < CLIENT + clients; client++) {
    /**
     * For each of the client's columns, the first row in which it is free.
     * @type {number[]}
     */
    const free = [0]
    for (const request of shown.filter(({ serial }) => CLIENT + (serial >>> 24) === client)) {
      const [top, bottom] = [boundaries.indexOf(request.sentSeqs[0]), boundaries.indexOf(request.endedSeq || Infinity)]
      const freeColumn = free.findIndex(row => row <= top)
      const offset = freeColumn < 0 ? free.length : freeColumn
      free[offset] = bottom + 1
      operations.push({
        ...request,
        client,
        column: column + offset,
        top,
        bottom,
        violating: violatingEvents.includes(request.sentSeqs[0]),
      })
    }
    lines.push({ client, column, columns: free.length })
    column += free.length
  }
  return { lines, operations, rows: boundaries.length, omitted: all.length - shown.length }
}
