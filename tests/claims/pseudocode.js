/**
 * Checks the pseudocode of every event in a run. The notes and the state must select the same path, each condition
 * must follow from the values shown in it, and each action that ran must be visible in the journal.
 */
import { HANDLERS } from '../../static/js/model/pseudocode/pseudocode-handlers.js'
import { joinTokens, traceHandler } from '../../static/js/model/pseudocode/pseudocode.js'
import { PROFILES, RULES } from '../../static/js/model/schema/schema-rules.js'
import { CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE } from '../../static/js/model/journal/types.js'
import { parseNodes } from './facts.js'

/** @import { Line, Statement } from '../../static/js/model/pseudocode/pseudocode.js' */
/** @import { Facts } from './facts.js' */

/** The most lines that a handler may have with a built-in profile other than raftengine. */
const MAX_LINES = 12

/** The largest share of events that may lack pseudocode with those profiles. */
const MAX_FALLBACK_RATE = 0.05

const OTHER_RULES = 'other rules'

/** @param {Record<string, boolean>} active */
const findProfile = active =>
  PROFILES.find(({ name, rules }) => name !== 'raftengine' && RULES.every(({ name }) => !rules[name] === !active[name]))
    ?.name ?? OTHER_RULES

/** @param {Facts} f @param {boolean} ok */
const replies = (f, ok) =>
  f.sends(
    message => message.type === `${f.message.type}Reply` && message.to === f.message.from && Boolean(message.ok) === ok,
  )

/** @param {Facts} f @param {string} names @param {(m: import('../../static/js/model/schema/schema.js').Message) => unknown} matches */
const sendsExactly = (f, names, matches) =>
  parseNodes(names) ===
  (f.event.newMessages ?? []).reduce((set, message) => (matches(message) ? set | (1 << message.to) : set), 0)

/**
 * What must be true after each action. The first pattern that matches the start of the action's text applies.
 * @type {[RegExp, (f: Facts, values: string[]) => unknown][]}
 */
const ACTION_CLAIMS = [
  [/^(reset the election timer anyway and |delete from there.*)?reject/, f => replies(f, false)],
  [/^(ignore|do nothing|keep waiting)/, f => f.after.log.lastIndex === f.before.log.lastIndex],
  [/^adopt the term/, f => f.after.term === f.message.term],
  [/^step down/, f => f.after.role === FOLLOWER],
  [/^remain leader/, f => f.after.role === LEADER],
  [/^become a pre-candidate/, f => f.after.role === PRE_CANDIDATE || f.has('pre-vote-won')],
  [/^become a candidate/, (f, [term]) => f.after.term === Number(term) && (f.after.role === CANDIDATE || f.wins)],
  [/^become leader/, f => f.wins],
  [/^vote for itself/, f => f.after.votedFor === f.id],
  [/^count its own vote/, f => f.after.votedFor === f.before.votedFor],
  [/^count the/, f => f.after.granted & (1 << f.message.from) || f.after.role !== f.before.role],
  [/^send PreVote/, (f, [term]) => f.sends(message => message.type === 'PreVote' && message.term === Number(term))],
  [
    /^send RequestVote/,
    (f, values) =>
      f.sends(
        message =>
          message.type === 'RequestVote' &&
          String([message.lastLogIndex ?? 0, message.lastLogTerm ?? 0]) === String(values),
      ),
  ],
  [/^grant the pre-vote/, f => replies(f, true) && f.unchanged],
  [/^vote for/, (f, [name]) => replies(f, true) && 1 << f.after.votedFor === parseNodes(name)],
  [/^append a no-op/, f => f.has('appended')],
  [/^send heartbeats/, f => f.has('heartbeat')],
  [/^follow/, (f, [name]) => f.after.role === FOLLOWER && 1 << f.after.leader === parseNodes(name)],
  [/^trust that entry/, f => f.message.prevLogIndex < f.before.log.snapshotIndex],
  [
    /^acknowledge only/,
    f => f.sends(message => message.matchIndex === f.message.prevLogIndex + 1 || !f.rule('reportsMatchedOnly')),
  ],
  [/^delete it and/, f => f.after.log.lastIndex === f.message.prevLogIndex + f.message.entries.length],
  [/^(keep it anyway|overwrite it)/, f => f.after.log.lastIndex >= f.before.log.lastIndex],
  [
    /^store new entries/,
    (f, [range]) => (range === 'none' ? !f.has('stored') : f.after.log.lastIndex === Number(range.split(/[#–]/).pop())),
  ],
  [/^(raise it to N|commit through N)/, f => f.after.commitIndex > f.before.commitIndex],
  [/^apply/, f => replies(f, true) && f.after.lastApplied >= Math.min(f.after.commitIndex, f.after.log.lastIndex)],
  [/^(lower nextIndex|retry|skip back)/, f => f.replicatesTo(f.message.from)],
  [
    /^(raise it|set matchIndex)/,
    (f, values) => f.matchIndex(f.message.from) === Number(values[1] ?? f.message.matchIndex),
  ],
  [/^redirect/, f => f.responds('redirect')],
  [/^tell the client to retry/, f => f.responds('retry')],
  [/^repeat its result/, f => f.responds('result') && !f.event.entries],
  [/^ask it for a read index/, f => f.sends(message => message.type === 'ReadIndex')],
  [/^serve it without/, f => !f.event.entries],
  [/^append /, (f, [command]) => f.after.log.lastIndex === f.before.log.lastIndex + 1 && command === f.message.text],
  [
    /^send those followers .* the snapshot/,
    (f, [names]) => sendsExactly(f, names, message => message.type === 'InstallSnapshot'),
  ],
  [/^send those followers/, (f, [names]) => sendsExactly(f, names, message => message.entries)],
  [
    /^send the (others|followers)/,
    (f, [names]) => sendsExactly(f, names, message => message.type === 'AppendEntries' && !message.entries),
  ],
  [
    /^put commitIndex/,
    (f, [index]) =>
      (f.event.newMessages ?? []).every(
        message => message.type !== 'AppendEntries' || (message.leaderCommit ?? 0) === Number(index),
      ),
  ],
  [/^consider only/, (f, [name]) => sendsExactly(f, name, () => true)],
  [/^reset the heartbeat timer/, f => !f.after.heartbeatDue || f.after.heartbeatDue > f.now],
  // These actions define N, which the next note confirms, or may leave no trace in the event.
  [/^(N = |delete any|delete the whole|point each|reuse any|send any|send it|start renewing)/, () => true],
]

/** @type {Record<string, (a: string, b: string) => boolean>} */
const COMPARISONS = {
  '<': (a, b) => Number(a) < Number(b),
  '≤': (a, b) => Number(a) <= Number(b),
  '>': (a, b) => Number(a) > Number(b),
  '=': (a, b) => a === b,
  '≠': (a, b) => a !== b,
}

/** @param {Line} line @returns {boolean|undefined} the answer that a reader gets from a simple comparison or tally */
function readCondition({ condition }) {
  const text = joinTokens(condition)
  const values = condition.filter(token => token.isValue).map(token => token.text)
  const tallies = [...text.matchAll(/(\d+) of (\d+)/g)]
  if (/majorit/.test(text)) return tallies.every(([, count, of]) => 2 * +count > +of) !== text.includes(' not ')
  const [, operator, right] = / ([<≤>=≠]) (.*)/.exec(text) ?? []
  if (!operator || / (and|or) |,/.test(text) || values.length > 2) return undefined
  return COMPARISONS[operator](values[0], values[1] ?? right)
}

/** @param {Statement[]} statements @param {string} path @returns {[Statement, string][]} each statement with its position */
const listStatements = (statements, path) =>
  statements.flatMap((s, i) => [
    [s, `${path}[${i}]`],
    ...(Array.isArray(s.do) ? listStatements(s.do, `${path}[${i}]`) : []),
  ])

/** Checks the pseudocode of any number of runs, and records its coverage. */
export class PseudocodeChecker {
  /** The position of each statement that has not applied in any event yet. */
  #unreached = new Map(
    Object.entries(HANDLERS).flatMap(([key, handler]) => listStatements(handler?.statements ?? [], key)),
  )
  /** The numbers of events with a handler, and of those without pseudocode. @type {Map<string, {all: number, fallbacks: number}>} */
  #counts = new Map()
  /** The rules of the current run, and their profile. */
  #run = { rules: {}, profile: '' }

  /**
   * @param {Facts} f
   * @param {import('../../static/js/model/journal/journal.js').Journal} journal
   * @param {(key: string, holds: unknown, describe: () => string) => void} record  receives the result of each check
   */
  checkEvent(f, journal, record) {
    const code = traceHandler(journal, f.event, f.rules)
    if (code === 'no handler') return
    const profile = this.#count(f, typeof code === 'string')
    const name = `the pseudocode for ${f.message.type || f.event.kind}`
    record(`${name} agrees with the notes`, code !== 'contradicted', () => 'they select different paths')
    if (typeof code === 'string') return
    const { lines, question } = code
    const text = [question, ...lines.map(l => `${joinTokens(l.condition)} | ${joinTokens(l.action)}`)].join('\n      ')
    const describe = () => text
    record(`${name} has a decision`, question && lines.some(line => line.decides), describe)
    record(`${name} has all its values`, !/undefined|NaN|[{}[\]]/.test(text), describe)
    record(`${name} is short`, profile === OTHER_RULES || lines.length <= MAX_LINES, describe)
    for (const line of lines.filter(({ isReached }) => isReached)) {
      record(`${name} shows the values that decide`, (readCondition(line) ?? line.applies) === line.applies, describe)
      if (!line.applies) continue
      this.#unreached.delete(line.statement)
      if (line.action.length === 0) continue
      const [pattern, claim] = ACTION_CLAIMS.find(([regexp]) => regexp.test(joinTokens(line.action))) ?? []
      const values = line.action.filter(token => token.isValue).map(token => token.text)
      record(`the action ${pattern ?? 'has no claim in tests/claims/pseudocode.js'}`, claim?.(f, values), describe)
    }
  }

  /** @param {Facts} f @param {boolean} isFallback @returns {string} the name under which the event was counted */
  #count(f, isFallback) {
    if (this.#run.rules !== f.rules) this.#run = { rules: f.rules, profile: findProfile(f.rules) }
    const name = / (on|off)\b/.test(f.before.overrides) ? OTHER_RULES : this.#run.profile
    const { all, fallbacks } = this.#counts.get(name) ?? { all: 0, fallbacks: 0 }
    this.#counts.set(name, { all: all + 1, fallbacks: fallbacks + Number(isFallback) })
    return name
  }

  /** The share of events without pseudocode, for each profile. */
  get summary() {
    return [...this.#counts].map(
      ([name, { all, fallbacks }]) => `${name}: ${fallbacks} of ${all} events have no pseudocode`,
    )
  }

  /** A message for each statement that never applied, and for each profile that lacks pseudocode too often. */
  get gaps() {
    return [
      ...[...this.#unreached.values()].map(path => `no run reached the pseudocode statement ${path}`),
      ...[...this.#counts]
        .filter(([name, { all, fallbacks }]) => name !== OTHER_RULES && fallbacks > MAX_FALLBACK_RATE * all)
        .map(([name]) => `too many events have no pseudocode with the profile ${name}`),
    ]
  }
}
