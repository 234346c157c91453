/**
 * Writes the labels of folds. Each function returns alternative labels, from longest to shortest. A label may have a
 * title, which is its first sentence.
 */
import { formatList, nodeName, nodeNames, pluralize } from '../model/text/names.js'
import { countInRange, findLastInRange, getRepeatIndex } from '../model/history/repeats.js'
import { changedValue } from '../model/journal/state.js'
import { isHidden } from '../model/teaching/hidden.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { RepeatIndex, Tally } from '../model/history/repeats.js' */

/** The number of unanswered heartbeat rounds after which a node is said not to respond. One may still be in flight. */
const MIN_UNANSWERED_ROUNDS = 2

/**
 * Summarizes the events `first` through `last`, which must all be repeats, as in "18 heartbeat rounds. Nothing changed
 * in 0.9 s. N-5 did not respond." Its cost does not depend on the number of events.
 * @param {Journal} journal
 * @param {number} first
 * @param {number} last
 * @param {number[][]} [cuts]  The cut links to name, because the fold hides the arrows that would name them.
 * @returns {string[]}
 */
export function describeRepeats(journal, first, last, cuts = []) {
  const repeats = getRepeatIndex(journal)
  /**
   * Returns one phrase such as "3 elections", or none if the count is 0.
   * @param {Tally} tally
   * @param {string} noun
   * @param {string} [plural]
   */
  const counted = (tally, noun, plural) => {
    const count = repeats.count(tally, first, last)
    return count ? [pluralize(count, noun, plural)] : []
  }

  const rounds = [
    ...counted('heartbeats', 'heartbeat round'),
    ...counted('elections', 'election'),
    ...counted('preVotes', 'pre-vote round'),
    ...counted('retries', 'client retry', 'client retries'),
  ]
  const [messages] = counted('arrivals', 'message')
  const fallbackTitle = messages ?? pluralize(last - first + 1, 'event')
  const title = formatList(rounds) || fallbackTitle
  const shortTitle = rounds[0] ?? title

  const details = addCutLinks(listDetails(journal, repeats, first, last), cuts)
  const labels = details.map(detail => `${title}. ${detail}`)
  return [...new Set([...labels, title, shortTitle])]
}

/**
 * Returns the alternative texts that follow a fold's title, best first. They give its outcome, its faults or both.
 * @param {Journal} journal
 * @param {RepeatIndex} repeats
 * @param {number} first
 * @param {number} last
 */
function listDetails(journal, repeats, first, last) {
  const ms = (journal.event(last).time ?? 0) - (journal.event(first).time ?? 0)
  const duration = ms < 100 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`
  const hasChanges = repeats.count('changes', first, last) > 0
  const outcome = hasChanges ? 'No leader was elected' : 'Nothing changed'
  const timedOutcome = ms ? `${outcome} in ${duration}.` : `${outcome}.`

  // While a leader sends heartbeats, the lack of a new one is not news.
  const keepsLeader = hasChanges && repeats.count('heartbeats', first, last) > 0
  const campaigns = describeCampaigns(journal, repeats, first, last)
  if (keepsLeader && campaigns) return [campaigns]

  const faults = campaigns || describeSilence(repeats, first, last)
  const details = faults ? [`${timedOutcome} ${faults}`, faults] : [timedOutcome]
  if (!keepsLeader) details.push(timedOutcome, `${outcome}.`)
  return details
}

/**
 * Puts alternatives that name the cut links before a fold's other details.
 * @param {string[]} details
 * @param {number[][]} cuts  The sender and the receiver of each link.
 */
function addCutLinks(details, cuts) {
  if (!cuts.length) return details

  const names = cuts.flatMap(([from, to]) => {
    const isTwoWay = cuts.some(([a, b]) => a === to && b === from)
    if (isTwoWay && from > to) return [] // The other direction names this link.
    return `${nodeName(from)} ${isTwoWay ? '⇄' : '→'} ${nodeName(to)}`
  })

  const sentences = names.length === 1 ? [`${names[0]} is cut.`] : [`${formatList(names)} are cut.`, 'Links are cut.']
  const withCuts = sentences.flatMap(sentence => [...details.map(detail => `${sentence} ${detail}`), sentence])
  return [...withCuts, ...details]
}

/**
 * @param {Journal} journal
 * @param {RepeatIndex} repeats
 * @param {number} first
 * @param {number} last
 * @returns {string} a sentence about the nodes that started elections, or '' if none did
 */
function describeCampaigns(journal, repeats, first, last) {
  const latest = repeats.nodes.map(node => findLastInRange(node.elections, first, last))
  const candidates = latest.flatMap((seq, id) => (seq ? [id] : []))
  if (!candidates.length) return ''
  const term = Math.max(...candidates.map(id => changedValue(journal.event(latest[id]), 'term') ?? 0))
  const termText = isHidden('terms') ? '' : ` up to term ${term}`
  return `${nodeNames(candidates)} campaigned${termText} without winning.`
}

/**
 * @param {RepeatIndex} repeats
 * @param {number} first
 * @param {number} last
 * @returns {string} a sentence about the nodes that did not respond or else the messages that did not arrive, or ''
 */
function describeSilence(repeats, first, last) {
  /** @param {number[]} events */
  const countOf = events => countInRange(events, first, last)
  /**
   * With two leaders, one round of each may still be in flight.
   * @param {number[]} rounds  The rounds of one leader.
   */
  const isOverdue = rounds => countOf(rounds) >= MIN_UNANSWERED_ROUNDS

  // Two leaders that cannot reach each other are better described by their lost messages.
  const silent = repeats.nodes.flatMap(({ requests, replies, heartbeats }, id) =>
    requests.some(isOverdue) && !countOf(replies) && !countOf(heartbeats) ? [id] : [],
  )
  if (silent.length) return `${nodeNames(silent)} did not respond.`

  const lost = repeats.count('lost', first, last)
  const held = repeats.count('held', first, last)
  const count = lost || held
  return count ? `${pluralize(count, 'message was', 'messages were')} ${lost ? 'lost' : 'held'}.` : ''
}
