/**
 * Builds and positions tags, the small labels beside a lifeline that summarize what an event changed.
 *
 * @typedef {import('../model/types.js').Event} Event
 * @typedef {import('./metrics.js').Metrics} Metrics
 *
 * @typedef {object} Tag
 * @property {string[]} texts  Alternative texts, from longest to shortest.
 * @property {'plain'|'term'|'leader'|'candidate'|'commit'|'warn'|'edit'|'lemma'|'violation'} style
 * @property {number} [term]  The term that determines the tag's color.
 *
 * @typedef {{text: string, fullText: string, style: Tag['style'], term: number, x: number, w: number}} PlacedTag  A tag
 *   with its position. `fullText` is the unabbreviated text.
 */

import { isForcedConfiguration } from '../model/membership.js'
import { CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE } from '../model/types.js'
import { throwUnknownKind } from '../model/event-kinds.js'
import { changedValue } from '../model/state.js'
import { nodeIdsInSet, nodeName } from '../model/names.js'
import { hadNoEffect, isForcedElection, formatOverrides } from '../model/format.js'
import { UNFLUSHED_SYMBOL } from './symbols.js'

/**
 * @param {Event} e
 * @param {{term: number, role: number}} node  The node's term and role after the event.
 * @param {string} violated  The name of the invariant that the event violates, or "".
 * @param {string} failedLemma  The name of the lemma that fails at the event, or "".
 * @returns {Tag[]} the event's tags, most important first
 */
export function buildEventTags(e, node, violated, failedLemma) {
  /** @type {Tag[]} */
  const out = []
  if (violated)
    out.push({ texts: [`violates ${violated}`, 'invariant violated', 'violation', '✗'], style: 'violation' })
  if (failedLemma) out.push({ texts: [`warning: ${failedLemma}`, 'warning', '!'], style: 'lemma' })
  out.push(...buildActionTags(e))
  if (e.k === 'start') return out
  addRoleTags(e, node, out)
  const vote = changedValue(e, 'vote')
  if (vote && changedValue(e, 'role') !== CANDIDATE)
    out.push({
      texts:
        vote === e.at
          ? ['votes for itself', 'self-vote', '✓']
          : [`votes for ${nodeName(vote)}`, `vote ${nodeName(vote)}`, '✓'],
      style: 'term',
      term: node.term,
    })
  const voteCount = e.why?.find(n => n[0] === 'vote-counted')
  if (voteCount)
    out.push({
      texts: [`${voteCount[1]} of ${voteCount[2]} votes`, `votes ${voteCount[1]}/${voteCount[2]}`],
      style: 'candidate',
    })
  out.push(...buildLogTags(e), ...buildReadRequestTags(e), ...buildMembershipTags(e))
  if (hadNoEffect(e)) out.push({ texts: ['no effect', '∅'], style: 'plain' })
  return out
}

/** @param {Event} e @returns {Tag[]} the tag that names the user action or timer that caused the event, if any */
function buildActionTags(e) {
  /** @param {Tag['style']} style @param {string[]} texts @returns {Tag[]} */
  const makeTag = (style, ...texts) => [{ texts, style }]
  switch (e.k) {
    case 'timeout':
      if (e.why?.some(n => n[0] === 'quorum-held')) return makeTag('plain', 'quorum confirmed', 'quorum', '✓')
      if (isForcedElection(e)) return makeTag('warn', 'forced election', 'forced', '◷')
      return makeTag('warn', 'times out', 'timeout', '◷')
    case 'heartbeat':
      return makeTag('plain', 'heartbeat', 'beat', 'hb')
    case 'crash':
      return makeTag('warn', 'crashes', 'crash', '✕')
    case 'restart':
      return makeTag('plain', 'restarts', '↻')
    case 'wipe':
      return makeTag('edit', 'disk wiped', 'wiped', '×')
    case 'edit':
      if (isForcedConfiguration(e))
        return makeTag('edit', 'forced configuration (outside Raft)', 'forced (outside Raft)', 'forced', '✎')
      return makeTag('edit', 'manual edit (outside Raft)', 'manual edit', 'edited', '✎')
    case 'start':
      return makeTag('plain', 'cluster starts', 'start', '·')
    case 'network':
      return buildNetworkTags(e)
    case 'clock': {
      const timers = changedValue(e, 'timers')
      if (e.at) return makeTag('plain', 'timer set', 'timer', '◷')
      return timers === undefined
        ? makeTag('plain', 'time passes', '◷')
        : makeTag('plain', timers ? 'timers started' : 'timers stopped', '◷')
    }
    case 'stepdown':
      return makeTag('edit', 'forced to step down', 'steps down', '↓')
    case 'forget':
      return makeTag('plain', 'client gives up', 'gives up', '∅')
    case 'pause':
      return makeTag('warn', 'paused', 'Ⅱ')
    case 'resume':
      return makeTag('plain', 'resumed', '▸')
    case 'configure-link': {
      const link = `link to ${nodeName(changedValue(e, 'linkTo') ?? 0)}`
      return makeTag('edit', `${link}: ${e.text ?? 'defaults'}`, link, '⚙')
    }
    case 'configure':
      return makeTag('edit', ...(e.text ? [formatOverrides(e.text)] : ['overrides cleared', 'defaults']), '⚙')
    case 'arrive':
      return makeTag('plain', 'new node', 'new', '+')
    case 'compact':
      return [] // The snapshot tag already describes this event.
    case 'petition':
      return [] // The message label already describes this event.
    case 'transfer':
      return makeTag('warn', 'transfers leadership', 'transfer', '⇢')
    case 'flush':
      return makeTag('plain', 'flushed to disk', 'flushed', '⇓')
    case 'section': // A section event needs no tag because it is drawn as a full-width heading.
    case 'ask': // These events need no tag here because the row shows the label of their message.
    case 'send':
    case 'handle':
    case 'lose':
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'release':
    case 'reorder':
    case 'park':
      return []
  }
  return throwUnknownKind(e.k)
}

/** @param {Event} e @returns {Tag[]} */
function buildNetworkTags(e) {
  if (e.text) return [{ texts: [e.text, 'new links', '·'], style: 'plain' }]
  const links = e.net ?? []
  const healed = links.every(l => l[2] === 0)
  const holds = links.some(l => l[2] === 2) ? ' · held' : ''
  if (links.length === 1) {
    const [from, to] = links[0]
    const name = `${nodeName(from)} → ${nodeName(to)}`
    return [
      {
        texts: [`link ${name} ${healed ? 'restored' : 'cut'}${holds}`, healed ? 'restored' : 'cut', '≠'],
        style: 'warn',
      },
    ]
  }
  if (healed)
    return [{ texts: [e.at ? 'reconnects' : 'network healed', e.at ? 'connected' : 'healed', '='], style: 'plain' }]
  return [
    { texts: [`${e.at ? 'isolated' : 'partition'}${holds}`, e.at ? 'isolated' : 'partition', '≠'], style: 'warn' },
  ]
}

/** @param {Event} e @param {{term: number, role: number}} node @param {Tag[]} out */
function addRoleTags(e, node, out) {
  const role = changedValue(e, 'role')
  const term = changedValue(e, 'term')
  if (role === LEADER)
    out.push({
      texts: [`leader of term ${node.term}`, `leader t${node.term}`, 'leader', '♛'],
      style: 'leader',
      term: node.term,
    })
  if (term !== undefined) out.push({ texts: [`term ${term}`, `t${term}`], style: 'term', term })
  if (role === CANDIDATE) out.push({ texts: ['candidate', 'cand.', '◇'], style: 'candidate' })
  if (role === PRE_CANDIDATE) out.push({ texts: ['starts pre-vote', 'pre-cand.', '◇'], style: 'candidate' })
  if (role === FOLLOWER && e.k !== 'crash' && e.k !== 'wipe')
    out.push({ texts: ['follower', 'foll.', '●'], style: 'plain' })
}

const TAG_PADDING = 7
const TAG_GAP = 4

/**
 * Positions tags beside a lifeline, abbreviating the least important ones first until all fit. Tags that still do
 * not fit are replaced by a count such as "…+2".
 * @param {Tag[]} list
 * @param {[number, number]} slot
 * @param {-1 | 1} side  The side of the lifeline on which the tags are placed: -1 for left, 1 for right.
 * @param {Metrics} m
 * @returns {PlacedTag[]}
 */
export function placeTags(list, [from, to], side, m) {
  if (!list.length) return []
  const pad = to - from < 60 ? 3 : to - from < 110 ? 4 : TAG_PADDING
  /** @param {string} text @param {Tag['style']} style */
  const widthOf = (text, style) =>
    Math.max(
      Math.ceil(m.measure(text, m.smallFontSize, style === 'leader' || style === 'commit' ? 600 : 400)) + 2 * pad,
      m.smallFontSize + 6,
    )
  /** @param {Tag} t @param {number} level */
  const measureTag = (t, level) => ({
    text: t.texts[level],
    fullText: t.texts[0],
    style: t.style,
    term: t.term ?? 0,
    w: widthOf(t.texts[level], t.style),
  })
  const sized = list.map(t => measureTag(t, 0))
  const longest = Math.max(...list.map(t => t.texts.length))
  for (let level = 1; level < longest; level++) {
    for (let i = list.length - 1; i >= 0 && totalWidth(sized) > to - from; i--) {
      if (level < list[i].texts.length) sized[i] = measureTag(list[i], level)
    }
  }
  /**
   * Uses any leftover width to restore longer texts, starting with the most important tag.
   * @param {typeof sized} shown
   * @param {number} count
   */
  const restoreLongerTexts = (shown, count) => {
    for (let i = 0; i < count; i++) {
      const left = to - from - totalWidth(shown) + shown[i].w
      const level = list[i].texts.findIndex((_, k) => measureTag(list[i], k).w <= left)
      if (level >= 0) shown[i] = measureTag(list[i], level)
    }
    return shown
  }
  if (totalWidth(sized) <= to - from) return positionTags(restoreLongerTexts(sized, sized.length), from, to, side)
  const overflowWidth = widthOf('…+9', 'plain')
  let keptCount = sized.length - 1
  while (keptCount > 0 && totalWidth(sized.slice(0, keptCount)) + TAG_GAP + overflowWidth > to - from) keptCount--
  const fullText = list
    .slice(keptCount)
    .map(t => t.texts[0])
    .join(', ')
  /** @type {typeof sized[number]} */
  const overflowTag = keptCount
    ? { text: `…+${sized.length - keptCount}`, fullText, style: 'plain', term: 0, w: overflowWidth }
    : { text: '…', fullText, style: sized[0].style, term: sized[0].term, w: widthOf('…', sized[0].style) }
  const shown = [...sized.slice(0, keptCount), overflowTag]
  return totalWidth(shown) <= to - from ? positionTags(restoreLongerTexts(shown, keptCount), from, to, side) : []
}

/** @param {{w: number}[]} sized */
const totalWidth = sized => sized.reduce((sum, t) => sum + t.w, 0) + TAG_GAP * (sized.length - 1)

/**
 * @param {Omit<PlacedTag, 'x'>[]} sized
 * @param {number} from
 * @param {number} to
 * @param {-1 | 1} side
 * @returns {PlacedTag[]}
 */
function positionTags(sized, from, to, side) {
  let at = side > 0 ? from : to
  return sized.map(t => {
    const x = side > 0 ? at : at - t.w
    at += side * (t.w + TAG_GAP)
    return { ...t, x }
  })
}

/** @param {Event} e @returns {Tag[]} */
function buildLogTags(e) {
  /** @type {Tag[]} */
  const out = []
  const snapshot = changedValue(e, 'snapshot')
  if (snapshot) out.push({ texts: [`snapshot at index ${snapshot}`, `snap ${snapshot}`], style: 'plain' })
  const last = changedValue(e, 'last')
  if (last !== undefined && e.k !== 'crash')
    out.push({ texts: [`log truncated to ${last}`, `trunc. ${last}`, '✂'], style: 'warn' })
  if (e.log) out.push({ texts: [`log +${e.log.length}`, 'log'], style: 'term', term: e.log[e.log.length - 1][0] })
  const commit = changedValue(e, 'commit')
  if (commit) out.push({ texts: [`commit ${commit}`, `c${commit}`], style: 'commit' })
  if (changedValue(e, 'writes') && e.k !== 'flush')
    out.push({ texts: ['not yet on disk', 'unflushed', UNFLUSHED_SYMBOL], style: 'plain' })
  return out
}

/**
 * The tag texts for reads that bypass the log, keyed by the name of the note that the node recorded.
 * @type {Record<string, string[]>}
 */
const READ_TAG_TEXTS = {
  'read-round': ['read awaits a quorum', 'read pending', 'waits'],
  'read-next-round': ['read awaits the next round', 'read pending', 'waits'],
  'read-deferred': ['read awaits a commit', 'read pending', 'waits'],
  'read-lease': ['read served under lease', 'lease read', 'lease'],
  'read-unconfirmed': ['read served without a quorum', 'unsafe read', '!'],
}

/** @param {Event} e @returns {Tag[]} */
const buildReadRequestTags = ({ why = [] }) =>
  why.filter(([name]) => READ_TAG_TEXTS[name]).map(([name]) => ({ texts: READ_TAG_TEXTS[name], style: 'plain' }))

/** @param {Event} e @returns {Tag[]} */
function buildMembershipTags({ why = [] }) {
  return why.flatMap(([name, set]) => {
    if (name === 'joint') return [{ texts: ['joint configuration', 'joint', '&'], style: 'plain' }]
    if (name !== 'membership-changed') return []
    const members = nodeIdsInSet(Number(set)).map(nodeName)
    return [{ texts: [`members ${members.join(', ')}`, `${members.length} members`], style: 'plain' }]
  })
}
