/**
 * Reads the facts that the claims of verdicts need from a run's states and messages. It shares no code with the verdict.
 *
 * @typedef {object} Step  An event, with the state of its node on both sides.
 * @property {Event} event
 * @property {number} seq
 * @property {number} time
 * @property {boolean} running  Whether the timers run after the event.
 * @property {number} id  The node or client.
 * @property {Message} [handled]
 * @property {Message[]} sent
 * @property {NodeState} before
 * @property {NodeState} after
 */
import { applyEvent, newNode, newState } from '../../static/js/model/journal/state.js'
import { LEADER } from '../../static/js/model/journal/types.js'

/** @import { JudgedRun } from '../../static/js/model/comparison/verdict.js' */
/** @import { Event, NodeState } from '../../static/js/model/journal/types.js' */
/** @import { Message } from '../../static/js/model/schema/schema.js' */

/** @param {NodeState} node */
export const leads = ({ up, role }) => Boolean(up) && role === LEADER

export class ObservedRun {
  /** @type {Step[]} */
  steps = []

  /** @param {JudgedRun} source @param {number} [untilMs]  The time after which events are left out. */
  constructor(source, untilMs = Infinity) {
    const { journal, violations, config } = source
    this.source = source
    this.rules = config?.rules ?? {}
    this.journal = journal
    this.violations = violations
    this.end = newState(journal.initialNodeCount)
    /** @type {NodeState[]} */
    const latest = []
    for (const event of journal.events()) {
      const { node: id = 0, seq, time = 0 } = event
      if (time > untilMs) break
      applyEvent(this.end, event)
      const before = latest[id] ?? newNode(id, 0)
      const node = this.end.nodes[id]
      latest[id] =
        node && event.kind !== 'send' ? { ...node, log: node.log.clone(), matchIndex: [...node.matchIndex] } : before
      const handled = event.kind === 'handle' ? journal.message(event.messageId ?? 0).message : undefined
      const sent = event.kind === 'duplicate' ? [] : (event.newMessages ?? [])
      const running = Boolean(this.end.running)
      this.steps.push({ event, seq, time, running, id, handled, sent, before, after: latest[id] })
    }
    this.wins = this.steps.filter(({ before, after }) => leads(after) && !leads(before))
    this.stepDowns = this.steps.filter(({ before, after }) => leads(before) && after.up && !leads(after))
    this.commits = this.steps.flatMap(listCommits)
    const asks = this.steps.filter(({ event, sent }) => event.kind === 'client-request' && sent[0].text !== 'register')
    this.requests = [...new Set(asks.map(({ sent }) => sent[0].serial))].map(serial => {
      const attempts = asks.filter(({ sent }) => sent[0].serial === serial)
      const result = this.steps.find(({ handled }) => handled?.status === 'result' && handled.serial === serial)
      const commits = this.commits.filter(({ entry }) => entry.serial === serial)
      return { serial, command: attempts[0].sent[0].text, attempts, result, commits }
    })
  }

  /** @param {number} node @param {number} term */
  findWin(node, term) {
    return this.wins.find(({ id, after }) => id === node && after.term === term)
  }

  /** @param {number} node @param {number} term */
  findStepDown(node, term) {
    return this.stepDowns.find(({ id, before }) => id === node && before.term === term)
  }

  /** @param {{index: number, term?: number}} entry */
  findCommit({ index, term }) {
    return this.commits.find(commit => commit.index === index && commit.entry.term === term)
  }

  /** Lists the messages that are dropped. */
  listDrops() {
    return this.steps
      .filter(({ event }) => event.kind === 'drop')
      .map(({ event }) => this.journal.message(event.messageId ?? 0).message)
  }

  /** Reports whether a rule ever has a value on a node. @param {string} name @param {string} value  "on" or "off" */
  hasRule(name, value) {
    return (
      this.rules[name] === (value === 'on') ||
      this.steps.some(({ after }) => after.overrides.includes(`${name} ${value}`))
    )
  }

  /** @param {string|undefined} command */
  listRequests(command) {
    return this.requests.filter(request => request.command === command)
  }

  /** Lists the steps in which a node handles a message of some types. @param {number} node @param {string[]} types */
  listArrivals(node, ...types) {
    return /** @type {(Step & {handled: Message})[]} */ (
      this.steps.filter(({ id, handled }) => id === node && types.includes(handled?.type ?? ''))
    )
  }

  /** Lists the steps in which a node sends a message of some types. @param {number} node @param {string[]} types */
  listSends(node, ...types) {
    return this.steps.filter(({ id, sent }) => id === node && sent.some(({ type }) => types.includes(type)))
  }
}

/** Lists the entries that a step adds to its node's committed log. @param {Step} step */
function listCommits(step) {
  const { before, after } = step
  const commits = []
  for (let index = before.commitIndex + 1; index <= after.commitIndex; index++) {
    const compacted = leads(before) && before.term === after.term ? before.log.at(index) : undefined
    const entry = after.log.at(index) ?? compacted
    if (entry) commits.push({ ...step, index, entry })
  }
  return commits
}
