/**
 * Builds a trace table for each section of a run. A trace table has one row per event and shows each node's role and
 * state changes, in the format that the raftengine library's documentation uses. It mirrors raft/trace/table.go.
 *
 * @typedef {object} TraceRow  One row of a trace table, which describes an event at one node.
 * @property {number} event
 * @property {number} node
 * @property {string} op
 * @property {string[]} roles  the role of each node after the event, starting with N-1
 * @property {string[]} deltas  each node's changes since the previous row
 *
 * @typedef {{title: string, first: number, nodes: number, omitted: boolean, rows: TraceRow[]}} TraceTable  The trace
 *   table of one section. `nodes` is the number of nodes that have columns. An omitted table has no rows.
 * @typedef {{
 *   term: number,
 *   lastTerm: number,
 *   last: number,
 *   commit: number,
 *   unknown: number,
 *   inferred: number,
 * }} NodeSummary
 */
import { findMinorityNodes } from '../quorum/minorities.js'
import { markValue } from '../journal/reported-state.js'
import { isClient } from '../journal/types.js'
import { NODE_SLOTS, applyEvent, cloneState, linkStatus } from '../journal/state.js'
import { EVENTS, ROLES } from '../schema/schema.js'
import { formatMessageTemplate, findMessageFormat } from '../text/message-format.js'

/** @import { Journal } from '../journal/journal.js' */
/** @import { StatePart } from '../journal/reported-state.js' */
/** @import { Event } from '../journal/types.js' */

/** Builds the trace tables of a journal incrementally as the journal grows. */
export class TraceTableBuilder {
  /** @param {Journal} journal */
  constructor(journal) {
    this.journal = journal
    this.state = cloneState(journal.at(0))
    /**
     * The network's link states as the table last showed them. Events that are hidden from the table do not update
     * them.
     */
    this.recorded = cloneState(this.state)
    /**
     * For each node, whether the table currently shows it as partitioned from a majority.
     * @type {boolean[]}
     */
    this.minority = this.state.nodes.map(() => false)
    /**
     * Each node's role label.
     * @type {string[]}
     */
    this.roles = this.state.nodes.map(() => '')
    /** @type {TraceTable[]} */
    this.tables = []
    /**
     * @type {NodeSummary[] | null} each node's term and log position in the previous row, or null at
     *   the start of a section
     */
    this.previous = null
  }

  /** The tables built so far, one per section. An empty, untitled table before the first section is omitted. */
  get sections() {
    const [before, ...sections] = this.tables
    return sections.length && !before.rows.length && !before.title ? sections : this.tables
  }

  /**
   * Adds rows for the journal's events that have not been processed yet.
   * @param {number} [upTo] the last event to process
   */
  read(upTo = this.journal.length) {
    while (this.state.seq < upTo) this.addEvent(this.journal.event(this.state.seq + 1))
  }

  /**
   * Applies the journal's next event, and adds its rows.
   * @param {Event} event
   */
  addEvent(event) {
    if (event.kind === 'section' || !this.tables.length) this.startTable(event)
    if (event.kind === 'add-node') this.addNodeColumns()

    const node = event.node ?? 0
    const oldRole = this.roles[node]
    applyEvent(this.state, event)
    this.state.nodes.forEach((state, id) => {
      // A CRASH row shows the role before the crash.
      if (event.kind !== 'crash' || id !== node) this.roles[id] = markValue(state, 'role', ROLES[state.role].table)
    })
    if (event.unrecorded) return

    if (event.kind === 'network') this.addNetworkRows(event)
    const [at, op] = this.describeOperation(event)
    if (op) this.addRow(event, at, op)
    if (needsRoleRow(event, oldRole, this.roles[node])) this.addRow(event, node, 'NEW ROLE')
  }

  /**
   * Adds an empty table that begins with `event`.
   * @param {Event} event
   */
  startTable(event) {
    this.tables.push({
      title: event.kind === 'section' ? (event.text ?? '') : '',
      first: event.seq,
      nodes: this.state.nodes.length - 1,
      omitted: event.kind === 'section' && Boolean(event.unrecorded),
      rows: [],
    })
    this.previous = null
  }

  /** Adds columns for a new node, which are empty in the existing rows of every table. */
  addNodeColumns() {
    this.minority.push(false)
    this.roles.push('')
    applyEvent(this.recorded, { seq: this.recorded.seq + 1, kind: 'add-node', node: this.recorded.nodes.length })
    this.previous?.push({ term: 0, lastTerm: 0, last: 0, commit: 0, unknown: 0, inferred: 0 })
    for (const table of this.tables) {
      table.nodes++
      for (const row of table.rows) {
        row.roles.push('')
        row.deltas.push('')
      }
    }
  }

  /**
   * Adds a NETSPLIT or NETJOIN row for each node that leaves or rejoins the majority. All nodes that leave are
   * marked as partitioned from the first of these rows, but a node that rejoins stays marked until its own row.
   * @param {Event} event
   */
  addNetworkRows(event) {
    // Bring the recorded links and configurations up to date, because they determine who has a majority.
    for (const [from, to, status] of event.links ?? []) this.recorded.links[from * NODE_SLOTS + to] = status
    this.recorded.nodes.forEach((node, id) => {
      const { voters, oldVoters } = this.state.nodes[id]
      Object.assign(node, { voters, oldVoters })
    })

    const wasInMinority = this.minority
    const isInMinority = findMinorityNodes(this.recorded)
    // addRow reads `this.minority` to mark the partitioned nodes.
    this.minority = isInMinority.map((isCutOff, id) => isCutOff || wasInMinority[id])
    for (const [id, isCutOff] of isInMinority.entries()) {
      if (isCutOff === wasInMinority[id]) continue
      this.minority[id] = isCutOff
      this.addRow(event, id, isCutOff ? 'NETSPLIT' : 'NETJOIN')
    }
  }

  /**
   * Returns what an event's row shows in the Op column, and under which node.
   * @param {Event} event
   * @returns {[number, string]} the node and the operation text of the event's row; the text is ''
   *   if the event has no row
   */
  describeOperation(event) {
    const at = event.node ?? 0
    if (event.kind !== 'send' && event.kind !== 'handle') return [at, EVENTS[event.kind].row]

    const { message } = this.journal.message(event.messageId ?? 0)
    const { sent, handled, atSender } = findMessageFormat(message).row
    if (event.kind === 'send') {
      // A message that is sent on a cut link gets no row.
      const isCut = !isClient(message.to) && linkStatus(this.recorded, message.from, message.to)
      return [at, isCut ? '' : formatMessageTemplate(sent, message)]
    }
    return [atSender ? message.from : at, formatMessageTemplate(handled, message)]
  }

  /**
   * Adds a row for the operation `op` of a node, with every node's changes since the previous row.
   * @param {Event} event
   * @param {number} node
   * @param {string} op
   */
  addRow(event, node, op) {
    const table = this.tables[this.tables.length - 1]
    if (table.omitted) return

    const now = this.state.nodes.map(({ term, log, commitIndex, unknown, inferred }) => {
      // The table ignores entries that a snapshot covers.
      const lastEntry = log.at(log.lastIndex)
      const last = lastEntry ? log.lastIndex : 0
      return { term, lastTerm: lastEntry?.term ?? 0, last, commit: commitIndex, unknown, inferred }
    })
    const deltas = now.map((after, id) => {
      const changes = this.previous ? formatDelta(this.previous[id], after) : ''
      return `${changes} ${this.partitionMarker(event, id, node, op)}`.trim()
    })

    // Node IDs start at 1, so index 0 has no column.
    table.rows.push({ event: event.seq, node, op, roles: this.roles.slice(1), deltas: deltas.slice(1) })
    this.previous = now
  }

  /**
   * Returns the text that marks a node's network partition in a row. A node in the minority shows "n=2", except in
   * the first row of a section and in the row of its own crash. A node shows "n=1" in the row in which it rejoins
   * the majority.
   * @param {Event} event
   * @param {number} id
   * @param {number} node
   * @param {string} op
   */
  partitionMarker(event, id, node, op) {
    if (op === 'NETJOIN' && node === id) return 'n=1'
    return this.minority[id] && this.previous && !(event.kind === 'crash' && event.node === id) ? 'n=2' : ''
  }
}

/**
 * Reports whether an event gets a NEW ROLE row. A role change caused by a timer appears in the next row instead.
 * @param {Event} event
 * @param {string} oldRole
 * @param {string} newRole
 */
function needsRoleRow({ kind, move }, oldRole, newRole) {
  const isManual = !move
  const isChanged = newRole !== oldRole
  if (isManual && kind === 'timeout') return isChanged || newRole === 'CNDI'
  if (isManual && kind === 'stepdown') return isChanged
  return kind === 'handle' && isChanged
}

/**
 * The abbreviation, source field and part of the state of each value that the table tracks.
 * @type {[short: string, field: keyof NodeSummary, part: StatePart][]}
 */
const DELTA_FIELDS = [
  ['t', 'term', 'term'],
  ['lt', 'lastTerm', 'log'],
  ['li', 'last', 'log'],
  ['ci', 'commit', 'commit'],
]

/**
 * @param {NodeSummary} before
 * @param {NodeSummary} after
 */
const formatDelta = (before, after) =>
  DELTA_FIELDS.flatMap(([short, field, part]) =>
    before[field] === after[field] ? [] : `${short}-${markValue(after, part, after[field])}`,
  ).join(' ')
