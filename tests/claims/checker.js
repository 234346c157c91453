/**
 * Checks every note, caption, "Why?" summary, preview of a delivery, line of pseudocode and chip of a run against its claim.
 *
 * @typedef {{name: string, nodes: number, rules: Record<string, boolean>, events: import('../../static/js/model/journal/types.js').Event[]}} Run
 */
import { CAPTION_TEMPLATES } from '../../static/js/model/captions/caption-templates.js'
import { buildCaption, captionSentence, findPrimaryNote } from '../../static/js/model/captions/captions.js'
import { traceCause } from '../../static/js/model/why/causes.js'
import { previewDelivery } from '../../static/js/model/messages/delivery-preview.js'
import { describeEvent } from '../../static/js/model/text/event-text.js'
import { capitalize, formatNoteTemplate } from '../../static/js/model/text/format.js'
import { selectWording } from '../../static/js/model/teaching/hidden.js'
import { Journal } from '../../static/js/model/journal/journal.js'
import { nodeName, nodeNames } from '../../static/js/model/text/names.js'
import { NOTES } from '../../static/js/model/schema/schema.js'
import { describeMessageContents } from '../../static/js/model/text/subject-text.js'
import { NOTE_RATIONALES } from '../../static/js/model/why/why-summary.js'
import { collectFacts, members, parseNodes } from './facts.js'
import { FOREIGN_CLAIMS } from './foreign.js'
import { NOTE_CLAIMS, UNREACHABLE_NOTES } from './notes.js'
import { PREVIEW_CLAIMS } from './previews.js'
import { PseudocodeChecker } from './pseudocode.js'
import { SENTENCE_CLAIMS } from './sentences.js'
import { checkStory } from './story.js'
import { holdsWhenRead } from './tenses.js'

/** @import { WhyTarget } from '../../static/js/model/why/causes.js' */
/** @import { Facts } from './facts.js' */

/** The regular expression of each placeholder in a sentence's pattern. @type {Record<string, string>} */
const PLACEHOLDERS = {
  at: 'N-(\\d+)',
  from: 'N-(\\d+)',
  n: '(\\d+)',
  node: 'N-(\\d+)',
  nodes: '(N-\\d+(?:(?:,| and) N-\\d+)*)',
  text: '(.+?)',
  any: '.*?',
}

/** Matches the start of each group and of each alternative in a pattern. These are the variants of its sentence. */
const VARIANT_START = /(?<!\\)\((?:\?:)?(?![?\]])|\|/g

/** @param {string} pattern */
const toRegExp = pattern => new RegExp(`^${pattern.replace(/\{(\w+)\}/g, (_, name) => PLACEHOLDERS[name])}$`, 'i')

/**
 * Returns the sentence patterns, with the placeholder that each capturing group stands for. `marked` is like `regexp`,
 * but has an empty named group at the start of each variant, which shows whether a sentence uses that variant.
 * @param {Record<string, import('./sentences.js').Claim>} claims
 */
const compilePatterns = claims =>
  Object.entries(claims).map(([pattern, claim]) => ({
    pattern,
    claim,
    regexp: toRegExp(pattern),
    marked: toRegExp(pattern.replace(VARIANT_START, (start, at) => `${start}(?<at${at + start.length}>)`)),
    groups: [...pattern.matchAll(/\{(?!any)(\w+)\}|(?<!\\)\((?![?\]])/g)].map(([, name = 'text']) => name),
  }))

/** @param {string} pattern @param {number} at  the position of a variant @returns {string} the variant's name in reports */
const nameVariant = (pattern, at) => `the variant at ▸ in ${pattern.slice(0, at)}▸${pattern.slice(at)}`

const OWN_PATTERNS = compilePatterns({ ...PREVIEW_CLAIMS, ...SENTENCE_CLAIMS })
const FOREIGN_PATTERNS = [...compilePatterns(FOREIGN_CLAIMS), ...OWN_PATTERNS]

/** @param {string} text @returns {string[]} the text's sentences, without citations, "Because" and periods. A quotation is never split. */
const splitSentences = text =>
  text
    .replace(/ \((?:§|diss\. |Figure )[^)]*\)/g, '')
    .replace(/^Because /, '')
    .split(/\.(?![^“]*”)(?: +(?=[A-Z])| *$)|(?<=[.?]”) +(?=[A-Z])/)
    .map(sentence => sentence.trim())
    .filter(Boolean)

/** @param {string} sentence @param {boolean} [isForeign]  whether the run is of another implementation */
function matchSentence(sentence, isForeign) {
  const found = (isForeign ? FOREIGN_PATTERNS : OWN_PATTERNS).find(({ regexp }) => regexp.test(sentence))
  if (!found) return undefined
  const marks = Object.entries(found.marked.exec(sentence)?.groups ?? {}).filter(([, text]) => text !== undefined)
  const variants = marks.map(([name]) => nameVariant(found.pattern, Number(name.slice(2))))
  return { ...found, values: found.regexp.exec(sentence)?.slice(1) ?? [], variants }
}

/** @returns {string[]} a message for each note or fixed rationale that has no claim, and for each claim without a note */
export function findMissingClaims() {
  const rationales = Object.values(NOTE_RATIONALES).flatMap(text =>
    typeof text === 'string' ? splitSentences(text.replace(/\{(at|from)\}/g, 'N-1')) : [],
  )
  return [
    ...Object.keys(NOTES)
      .filter(name => !NOTE_CLAIMS[name])
      .map(name => `the note ${name} has no claim: add one to tests/claims/notes.js`),
    ...Object.keys(NOTE_CLAIMS)
      .filter(name => !NOTES[name])
      .map(name => `tests/claims/notes.js has a claim for the unknown note ${name}`),
    ...rationales
      .filter(text => !matchSentence(text))
      .map(text => `“${text}” has no claim: add one to tests/claims/sentences.js`),
  ]
}

/**
 * Returns the parts of a caption or summary that merely restate the event or one of its notes. The claims of the
 * notes cover them.
 * @param {Facts} f
 * @param {Journal} journal
 * @returns {string[]}
 */
function listRestatements(f, journal) {
  const texts = (f.event.notes ?? []).flatMap(([name, ...args]) => {
    const { section, deviates: departs } = NOTES[name]
    const text = selectWording(NOTES[name].text)
    if (departs)
      return [` However, ${text}, ${section}.`, `Because ${text}, ${section}.`, ` Raft ${text.split(': Raft ')[1]}.`]
    const [, template = `{at} ${text}`] = CAPTION_TEMPLATES[name] ?? []
    if (typeof template !== 'string') return []
    const named = template
      .replaceAll('{at}', nodeName(f.id))
      .replaceAll('{from}', nodeName(f.message.from))
      .replace('{s0}', nodeNames(members(Number(args[0]))) || 'no nodes')
    return formatNoteTemplate(named, args).replace(/\.?$/, '.')
  })
  const onlyDescribed = f.event.kind === 'configure' || (f.event.notes ?? []).every(([name]) => NOTES[name].deviates)
  return onlyDescribed ? [...texts, `${capitalize(describeEvent(f.event, journal))}.`] : texts
}

/** @param {Facts} f @returns {WhyTarget[]} the facts that the event changed, about which the user can ask */
function listChangedTargets({ event, id, before, after }) {
  if (!after.id || event.kind === 'start') return []
  /** @type {WhyTarget[]} */
  const targets = []
  if (after.role !== before.role) targets.push({ role: id })
  if (after.term !== before.term) targets.push({ term: id })
  if (after.votedFor !== before.votedFor || after.term !== before.term) targets.push({ vote: id })
  if (after.commitIndex > before.commitIndex) targets.push({ commit: id, index: before.commitIndex + 1 })
  if (after.log.snapshotIndex > before.log.snapshotIndex) targets.push({ entry: id, index: after.log.snapshotIndex })
  if (after.log.lastIndex !== before.log.lastIndex)
    targets.push({ entry: id, index: Math.max(before.log.lastIndex, after.log.lastIndex) })
  return targets
}

/** @param {Facts} f @returns {WhyTarget[]} questions about the whole state after the event, however old its causes */
const listAllTargets = ({ nodes }) =>
  nodes
    .slice(1)
    .flatMap(({ id, commitIndex, log }) => [
      { role: id },
      { term: id },
      { vote: id },
      ...[1, commitIndex].filter(Boolean).map(index => ({ commit: id, index })),
      ...[1, log.lastIndex, log.lastIndex + 1].filter(Boolean).map(index => ({ entry: id, index })),
    ])

/** @param {Facts} f @returns {number[]} the log indexes that the event may have changed or committed */
function listAffectedIndexes({ before, after }) {
  const last = Math.max(before.log.lastIndex, after.log.lastIndex, after.commitIndex)
  return Array.from({ length: last - Math.min(before.log.snapshotIndex, before.commitIndex) }, (_, i) => last - i)
}

/** Collects the false statements of any number of runs, and records which claims the runs have reached. */
export class Checker {
  /** The first example and the number of failures for each claim. @type {Map<string, {example: string, count: number}>} */
  failures = new Map()
  /** The number of statements that have been checked. */
  statements = 0
  pseudocode = new PseudocodeChecker()
  /** The notes, captions, sentence patterns and variants that have been checked. @type {Set<string>} */
  #reached = new Set()
  /** @type {Map<string, ReturnType<typeof matchSentence>>} */
  #matchCache = new Map()
  #runName = ''

  /** A message for each note, caption, sentence and variant that no run has produced, and for each wrong exemption. */
  get gaps() {
    const expected = [
      ...Object.keys(NOTE_CLAIMS),
      ...Object.keys(CAPTION_TEMPLATES)
        .filter(name => !UNREACHABLE_NOTES.includes(name))
        .map(name => `the caption of ${name}`),
      ...OWN_PATTERNS.flatMap(({ pattern }) =>
        this.#reached.has(pattern)
          ? [...pattern.matchAll(VARIANT_START)].map(start => nameVariant(pattern, start.index + start[0].length))
          : pattern,
      ),
    ]
    return expected
      .filter(key => this.#reached.has(key) === UNREACHABLE_NOTES.includes(key))
      .map(key =>
        this.#reached.has(key) ? `a run reached ${key}: remove it from UNREACHABLE_NOTES` : `no run reached: ${key}`,
      )
  }

  /** @param {Run} run */
  checkRun({ name, nodes, rules, events }) {
    this.#runName = name
    const run = collectFacts(nodes, rules, events)
    const journal = new Journal(nodes)
    journal.append(events)
    // Seeking would take half of the test's time, so serve the states that are already known.
    const initial = journal.at(0)
    const states = [
      initial,
      ...run.map(f => ({ ...initial, seq: f.event.seq, time: f.now, nodes: f.nodes, links: f.links })),
    ]
    journal.at = seq => states[seq]
    for (const f of run) {
      const { event } = f
      if (event.kind === 'send' || event.kind === 'section' || (event.kind === 'start' && event.seq < nodes)) continue
      this.pseudocode.checkEvent(f, journal, (key, holds, describe) => this.#record(key, holds, f, describe))
      this.checkCaption(buildCaption(event, journal)?.text ?? captionSentence(event, journal), f, journal)
      this.#reached.add(`the caption of ${findPrimaryNote(event)?.[0]}`)
      this.#checkPreview(f, journal)
      for (const target of [{ event: event.seq }, ...listChangedTargets(f)])
        this.#checkSummary(target, event.seq, run, journal)
    }
    for (const target of listAllTargets(run[run.length - 1])) this.#checkSummary(target, run.length, run, journal)
    checkStory(run, journal, (key, holds, f, describe) => this.#record(key, holds, f, describe))
  }

  /** Checks an event's caption, and the notes that it may restate. @param {string} text @param {Facts} f @param {Journal} journal */
  checkCaption(text, f, journal) {
    for (const [note, ...args] of f.event.notes ?? []) {
      const values = args.map(Number)
      this.#record(
        note,
        NOTE_CLAIMS[note]?.(f, values),
        f,
        () => `note “${formatNoteTemplate(NOTES[note].text, args)}”`,
      )
    }
    this.#checkText(text, f, journal, [])
  }

  /** Checks what the page predicted for the message that an event took from an inbox. @param {Facts} f @param {Journal} journal */
  #checkPreview(f, journal) {
    const { event, before, rules } = f
    if (!before.id || (event.kind !== 'handle' && event.kind !== 'lose')) return
    const { message } = journal.message(event.messageId ?? 0)
    if (message.to !== f.id || f.isLostByNetwork) return
    const text = previewDelivery(message, journal.at(event.seq - 1).nodes, rules, journal)
    if (text !== describeMessageContents(message)) this.#checkText(text, f, journal, [])
  }

  /** @param {WhyTarget} target @param {number} upTo @param {Facts[]} run @param {Journal} journal */
  #checkSummary(target, upTo, run, journal) {
    const { reason, seq } = traceCause(journal, target, upTo)
    const f = run[('event' in target ? target.event : seq) - 1]
    if (!f) return
    // The reason for a response is about the event that sent it.
    const subject = f.handles('ClientReply') ? f.origin : f
    const indexes = 'index' in target ? [target.index] : listAffectedIndexes(subject)
    const sentences = this.#checkText(reason, subject, journal, indexes)

    // The history of a message offers a question about an event until the end of the run. A summary that gives no
    // reason only repeats the event's caption.
    const reading = run[('event' in target ? run.length : upTo) - 1]
    for (const sentence of reason.startsWith('Because') ? sentences : []) {
      const key = `the present tense is true when it is read: ${sentence.replace(/\d+/g, '#')}`
      this.#record(key, holdsWhenRead(sentence, subject, reading), f, () => `“${reason}” at event ${reading.event.seq}`)
    }

    // A true account of an earlier vote for the same node would not answer the question.
    if ('vote' in target) {
      const now = run[upTo - 1].findLast(g => g.id === target.vote)
      const isCurrent = !now?.after.votedFor || now.after.foreign || now.lastVote === f
      this.#record('the answer is about the latest vote', isCurrent, f, () => `“${reason}” at event ${upTo}`)
    }
  }

  /**
   * @param {string} text @param {Facts} f @param {Journal} journal @param {number[]} indexes
   * @returns {string[]} the sentences that do not merely restate the event
   */
  #checkText(text, f, journal, indexes) {
    const computed = listRestatements(f, journal).reduce((rest, part) => rest.replace(part, ''), text)
    const sentences = splitSentences(computed)
    for (const sentence of sentences) {
      const isForeign = Boolean(f.nodes[1].foreign)
      const key = `${isForeign} ${sentence}`
      if (!this.#matchCache.has(key)) this.#matchCache.set(key, matchSentence(sentence, isForeign))
      const match = this.#matchCache.get(key)
      const describe = () => `“${sentence}” in “${text}”`
      if (!match) {
        this.#record(`no claim in tests/claims/sentences.js: ${sentence.replace(/\d+/g, '#')}`, false, f, describe)
        continue
      }
      for (const variant of match.variants) this.#reached.add(variant)
      const args = []
      let named = true
      for (const [i, group] of match.groups.entries()) {
        const value = match.values[i]
        if (group === 'at' || group === 'from')
          named &&= !value || Number(value) === (group === 'at' ? f.id : f.message.from)
        else if (group === 'text' || value === undefined) args.push(value)
        else args.push(group === 'nodes' ? parseNodes(value) : Number(value))
      }
      this.#record(match.pattern, named && match.claim(f, args, indexes), f, describe)
    }
    return sentences
  }

  /** @param {string} key @param {unknown} holds @param {Facts} f @param {() => string} describe */
  #record(key, holds, f, describe) {
    this.statements++
    this.#reached.add(key)
    if (holds) return
    const { example, count } = this.failures.get(key) ?? {
      example: `${describe()}\n    event: ${JSON.stringify(f.event)}\n    message: ${JSON.stringify(f.message)}\n    run: ${this.#runName}`,
      count: 0,
    }
    this.failures.set(key, { example, count: count + 1 })
  }
}
