/**
 * One sentence for each event, for lists and for screen readers.
 *
 * @typedef {import('./types.js').Event} Event
 * @typedef {import('./journal.js').Journal} Journal
 */
import { CLIENT, CLOCK_STANDS, HOLDING, isClient } from './types.js'
import { unknownKind } from './event-kinds.js'
import { valueOf } from './fold.js'
import { nodeName, nodesOf } from './names.js'
import { networkWords } from './network-words.js'
import { departures, messageText, noteTexts, roleName, spokenName, timeText, wasTold } from './words.js'

/**
 * @param {Event} e
 * @param {Journal} journal
 * @returns {string} "N-2 handles the vote request from N-1 (RequestVote t1 · last 0/t0): vote granted: …"
 */
export function eventSentence(e, journal) {
  const notes = noteTexts(e)
  const what = happening(e, journal)
  const changed = changes(e)
  const reasons = notes.length ? `: ${notes.join('; ')}` : ''
  const departed = departures(e).length ? ', not as Raft does' : ''
  return `${what}${departed}${reasons}${changed.length ? ` (${changed.join(', ')})` : ''}`
}

/** What happened, without reasons. @param {Event} e @param {Journal} journal @returns {string} */
export function happening(e, journal) {
  const at = nodeName(e.at ?? 0)
  const m = e.m ? journal.message(e.m).message : undefined
  const name = m ? `the ${spokenName(m)} from ${nodeName(m.f)} to ${nodeName(m.o)}` : ''
  switch (e.k) {
    case 'start':
      return `${at} starts`
    case 'section':
      return `Section: ${e.text}`
    case 'timeout':
      return wasTold(e) ? `${at} is told to start an election` : `The election timer of ${at} runs out`
    case 'heartbeat':
      return `It is time for a heartbeat at ${at}`
    case 'ask':
      return `${clientName(m?.f)} asks ${at}: ${m?.x ?? ''}${e.text ? ` (${e.text})` : ''}`
    case 'send':
      return `${at} sends ${name}`
    case 'handle':
      return m && isClient(e.at ?? 0)
        ? `${clientName(e.at)} gets the answer of ${nodeName(m.f)}: ${messageText(m)}`
        : `${at} handles the ${m ? `${spokenName(m)} from ${nodeName(m.f)} (${messageText(m)})` : ''}`
    case 'lose':
      return `${capital(name)} is lost${e.text ? `: ${e.text}` : ''}`
    case 'drop':
      return `${capital(name)} is dropped by hand`
    case 'duplicate':
      return `${capital(name)} is repeated`
    case 'delay':
      return `${capital(name)} is held back${valueOf(e, 'due') === undefined ? '' : ` until ${timeText(valueOf(e, 'due') ?? 0)}`}`
    case 'release':
      return `${capital(name)} may go on`
    case 'reorder':
      return `${capital(name)} is put behind message m${valueOf(e, 'after')}`
    case 'park':
      return `${capital(name)} waits at the wall`
    case 'crash':
      return `${at} crashes`
    case 'restart':
      return `${at} restarts`
    case 'wipe':
      return `The disk of ${at} is wiped`
    case 'network':
      return networkSentence(e, journal)
    case 'edit':
      return `${at} is edited by hand`
    case 'clock':
      return clockSentence(e)
    case 'stepdown':
      return `${at} is made to step down`
    case 'forget':
      return `The client that asked ${at} gives up: ${e.text}`
    case 'pause':
      return valueOf(e, 'paused') === CLOCK_STANDS ? `${at} is paused, and its clock too` : `${at} is paused`
    case 'resume':
      return `${at} is resumed`
    case 'arrive':
      return `${at} starts, a new server with an empty log`
    case 'compact':
      return `${at} is made to take a snapshot`
    case 'transfer':
      return `${at} is to hand its office over`
    case 'petition':
      return `${at} is to ask a leader for itself`
    case 'flush':
      return `A write of ${at} is on its disk`
    case 'configure':
      return e.text ? `${at} has settings of its own: ${e.text}` : `${at} has the settings of the others again`
  }
  return unknownKind(e.k)
}

/** @param {number} [id] @returns {string} */
const clientName = id => (id && id !== CLIENT ? nodeName(id) : 'The client')

/** @param {string} s */
const capital = s => s.charAt(0).toUpperCase() + s.slice(1)

/** @param {Event} e @param {Journal} journal */
function networkSentence(e, journal) {
  const links = e.net ?? []
  const mended = links.every(l => l[2] === 0)
  const fate = `, its messages are ${links.some(l => l[2] === HOLDING) ? 'held' : 'lost'}`
  if (e.at && links.length > 1)
    return mended ? `${nodeName(e.at)} rejoins the others` : `${nodeName(e.at)} is cut off${fate}`
  if (e.at)
    return `The link from ${nodeName(links[0][0])} to ${nodeName(links[0][1])} is ${mended ? 'mended' : `cut${fate}`}`
  const words = networkWords(journal.at(e.n))
  return words ? `The network is divided, ${words}` : 'The network is healed'
}

/** @param {Event} e */
function clockSentence(e) {
  const timers = valueOf(e, 'timers')
  if (timers !== undefined) return timers ? 'The timers run' : 'The timers stand still'
  return `It is ${timeText(e.t ?? 0)}`
}

/** @param {Event} e @returns {string[]} the changes that a reader wants told */
export function changes(e) {
  if (e.k === 'start') return []
  const out = []
  for (const [field, value, peer] of e.c ?? []) {
    if (field === 'role') out.push(roleName(value))
    else if (field === 'term') out.push(`term ${value}`)
    else if (field === 'vote' && value) out.push(`votes for ${nodeName(value)}`)
    else if (field === 'granted' && value) out.push(`votes from ${nodesOf(value).map(nodeName).join(' and ')}`)
    else if (field === 'snapshot' && value) out.push(`snapshot up to ${value}`)
    else if (field === 'last') out.push(`log cut back to ${value}`)
    else if (field === 'commit') out.push(`commitIndex ${value}`)
    else if (field === 'next' && !e.c?.some(c => c[0] === 'role'))
      out.push(`nextIndex of ${nodeName(peer ?? 0)} ${value}`)
  }
  if (e.log) out.push(`${e.log.length === 1 ? 'one entry' : `${e.log.length} entries`} added to the log`)
  return out
}
