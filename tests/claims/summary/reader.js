/**
 * Reads every sentence of a summary, checks it against its claim, and records which events the true sentences tell.
 *
 * @typedef {Record<string, (p: Passage, ...values: any[]) => unknown>} Claims  A key is a regular expression with the
 *   placeholders of phrases.js. Its claim gets the value of each placeholder and each capturing group.
 * @typedef {'fault'|'win'|'votes'|'step-down'|'commit'|'copies'|'deletion'|'fate'|'message'|'caption'} Subject  What is told
 *   of an event. The fate of a request belongs to the event that first sends it.
 * @typedef {object} Reading
 * @property {import('./summarized-run.js').SummarizedRun} run
 * @property {import('../../../static/js/model/summary/summary.js').Summary} summary
 * @property {import('../../../static/js/diagram/scene.js').Scene} scene  The figure, as it is laid out.
 * @property {number} selected  The ID of the selected message, or 0.
 * @property {Set<string>} told  Pairs of a subject and an event's number.
 */
import { captionOf } from '../../../static/js/model/captions/captions.js'
import { Checker } from '../checker.js'
import { DECIDING_CLAIMS } from './deciding-fields.js'
import { ELECTION_CLAIMS, LEADER_CLAIMS, START_CLAIMS } from './elections.js'
import { FAULT_CLAIMS } from './faults.js'
import { ENTRY_CLAIMS, LOG_CLAIMS } from './logs.js'
import { OUTCOME_CLAIMS } from './outcome.js'
import { PLACEHOLDERS } from './phrases.js'
import { FOOTNOTE_CLAIMS, LABEL_CLAIMS, RANGE_CLAIMS } from './ranges.js'

/** @import { Facts } from '../facts.js' */

const STEP_CLAIMS = { ...LEADER_CLAIMS, ...ENTRY_CLAIMS, ...ELECTION_CLAIMS, ...LOG_CLAIMS, ...FAULT_CLAIMS }
const GAP_CLAIMS = { ...LEADER_CLAIMS, ...ENTRY_CLAIMS, ...RANGE_CLAIMS }

/** The patterns that no true sentence has matched yet. */
export const unusedPatterns = new Set(
  [STEP_CLAIMS, DECIDING_CLAIMS, START_CLAIMS, GAP_CLAIMS, LABEL_CLAIMS, FOOTNOTE_CLAIMS, OUTCOME_CLAIMS].flatMap(
    Object.keys,
  ),
)

/** @param {string} pattern */
const expandPlaceholders = pattern => pattern.replace(/\{(\w+)\}/g, (_, name) => `(${PLACEHOLDERS[name][0]})`)

/** Compiles a pattern, which must match a whole sentence unless it is a phrase of DECIDING_CLAIMS. @param {string} pattern */
const compilePattern = pattern => ({
  regexp: new RegExp(pattern in DECIDING_CLAIMS ? expandPlaceholders(pattern) : `^${expandPlaceholders(pattern)}$`),
  parsers: [...pattern.matchAll(/\{(\w+)\}|(?<!\\)\((?!\?)/g)].map(([, name = 'text']) => PLACEHOLDERS[name][1]),
})

const COMPILED = Object.fromEntries([...unusedPatterns].map(pattern => [pattern, compilePattern(pattern)]))

/** Returns a text's sentences without their periods. A quotation is never split. @param {string} text */
const splitSentences = text => text.split(/(?<!diss)\.(?![^“]*”)(?: +|$)/).filter(Boolean)

/** A part of a summary, with the events that it is about. */
export class Passage {
  /** The events that the passage's earlier sentences may be about, if a later one refers to the same time. @type {Facts[]} */
  moments = []
  #reading

  /** @param {Reading} reading @param {Facts[]} range */
  constructor(reading, range) {
    this.#reading = reading
    this.run = reading.run
    this.scene = reading.scene
    this.selected = reading.selected
    this.stepEvents = reading.summary.steps.map(({ seq }) => reading.run.all[seq - 1])
    this.range = range
    this.f = range[0]
  }

  /** Returns a passage of the same summary about other events. @param {Facts[]} range */
  about(range) {
    return new Passage(this.#reading, range)
  }

  /** Records what a sentence tells. It returns true, so that it can end a claim. @param {Subject} subject @param {Facts[]} events */
  tell(subject, ...events) {
    for (const { event } of events) this.#reading.told.add(`${subject} ${event.seq}`)
    return true
  }

  /** @param {Subject} subject @param {Facts} f */
  isTold(subject, f) {
    return this.#reading.told.has(`${subject} ${f.event.seq}`)
  }

  /** Returns the first of some events that the passage has yet to tell. @param {Subject} subject @param {Facts[]} events */
  findUntold(subject, events) {
    return events.find(f => this.range.includes(f) && !this.isTold(subject, f))
  }

  /** Reports whether a text has a claim, and the claim is true. @param {Claims} claims @param {string} text */
  holds(claims, text) {
    const pattern = findPattern(claims, text)
    if (!pattern) return false
    const { regexp, parsers } = COMPILED[pattern]
    const [, ...values] = regexp.exec(text) ?? []
    if (!claims[pattern](this, ...values.map((value, i) => value && parsers[i](value)))) return false
    unusedPatterns.delete(pattern)
    return true
  }

  /** Reports whether a sentence is part of the event's ordinary caption, and that caption is true. @param {string} sentence */
  isCaption(sentence) {
    const { f, run } = this
    const caption = captionOf(run.journal, f.event.seq)?.text ?? ''
    if (!splitSentences(caption).includes(sentence)) return false
    const checker = new Checker()
    checker.checkCaption(caption, f, run.journal)
    if (/steps? down/.test(sentence)) this.tell('step-down', f)
    return checker.failures.size === 0 && this.tell('caption', f)
  }
}

/** @param {Claims} claims @param {string} text */
const findPattern = (claims, text) => Object.keys(claims).find(pattern => COMPILED[pattern].regexp.test(text))

/** Returns a sentence without its true phrases about deciding fields and rules. @param {Passage} p @param {string} sentence @returns {string} */
function removeDecidingPhrases(p, sentence) {
  const pattern = findPattern(DECIDING_CLAIMS, sentence)
  if (!pattern || !p.holds(DECIDING_CLAIMS, sentence)) return sentence
  return removeDecidingPhrases(p, sentence.replace(COMPILED[pattern].regexp, ''))
}

/** @param {Passage} p @param {Claims} claims @param {string} text */
const checkPassage = (p, claims, text) =>
  splitSentences(text)
    .map(sentence => (claims === STEP_CLAIMS ? removeDecidingPhrases(p, sentence) : sentence))
    .filter(sentence => !p.holds(claims, sentence) && !(claims === STEP_CLAIMS && p.isCaption(sentence)))
    .map(
      sentence =>
        `${findPattern(claims, sentence) ? 'false' : 'no claim'}: “${sentence}” at event ${p.f.event.seq}, in “${text}”`,
    )

/** Returns a message for each sentence that is false or has no claim. @param {Reading} reading */
export function listUntrueSentences(reading) {
  const { run, summary } = reading
  /** @param {number} first */
  const select = (first, last = first) => new Passage(reading, run.all.slice(first - 1, last))
  return [
    ...checkPassage(select(1, summary.opening - 1), GAP_CLAIMS, summary.prologue),
    ...summary.steps.flatMap(({ seq, text }) => {
      if (!text) return `the step at event ${seq} has no text`
      const gap = summary.gaps.find(({ first }) => first === seq)
      return checkPassage(select(seq, gap?.last), gap ? GAP_CLAIMS : STEP_CLAIMS, text)
    }),
    ...summary.gaps.flatMap(({ first, last, labels }) =>
      checkPassage(select(first, last), LABEL_CLAIMS, labels.join('. ')),
    ),
    ...checkPassage(select(run.all.length), OUTCOME_CLAIMS, summary.outcome.join(' ')),
    ...checkPassage(select(run.all.length), FOOTNOTE_CLAIMS, summary.footnote),
  ]
}
