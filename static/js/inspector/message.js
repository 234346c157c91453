// Renders the inspector's details of a message: its fields, named as in the Raft paper, and its history.

import { h } from '../components/vdom.js'
import { whyButton } from './why.js'
import { formatEntry } from '../model/journal/entries.js'
import { isUnknownField, messageFields } from '../model/text/message-format.js'
import { capitalize, formatEventTime, messageName } from '../model/text/format.js'

/** @import { App } from '../app/app.js' */
/** @import { Journal, MessageLifecycle } from '../model/journal/journal.js' */
/** @import { Child } from '../components/vdom.js' */

/**
 * @param {string} title
 * @param {...Child} children
 */
const renderSection = (title, ...children) => h('div', { class: 'inspector-section' }, h('h3', null, title), children)

/**
 * Renders the fields, the entries and the history of message `id`, or nothing if the current branch lacks it.
 * @param {App} app
 * @param {number} id
 * @returns {Child[]}
 */
export function renderMessageDetails(app, id) {
  const journal = app.store.branch?.journal
  const lifecycle = journal?.message(id)
  if (!journal || !lifecycle) return []

  const { message } = lifecycle
  const fields = messageFields(message).map(([name, value]) => [h('dt', null, name), h('dd', null, value)])
  const history = h('ol', { class: 'message-history small' }, renderHistory(app, journal, lifecycle))
  const duplicateNote = message.duplicateOf && renderDuplicateNote(app, message.duplicateOf)
  return [
    renderSection(`Fields of ${messageName(message)}`, h('dl', { class: 'fields variables' }, fields)),
    message.entries && renderSection('Entries', renderEntries(message)),
    renderSection(`History of m${id}`, history, duplicateNote),
  ]
}

/**
 * Renders the index, the term and the text of each entry that a message carries.
 * @param {MessageLifecycle['message']} message
 */
function renderEntries(message) {
  const { entries = [], prevLogIndex = 0 } = message
  const rows = entries.map((entry, i) => {
    const index = isUnknownField(message, 'prevLogIndex') ? 'unknown' : prevLogIndex + 1 + i
    return [h('dt', null, `index ${index}, term ${entry.term}`), h('dd', null, formatEntry(entry))]
  })
  return h('dl', { class: 'fields' }, rows)
}

/**
 * @param {App} app
 * @param {number} id  The ID of the original message.
 */
function renderDuplicateNote(app, id) {
  const link = h('button', { class: 'link', onclick: () => app.select({ kind: 'message', id }) }, `m${id}`)
  return h('p', { class: 'small' }, 'This is a duplicate of ', link, '.')
}

/**
 * Renders a list item for each thing that has happened to a message up to the cursor.
 * @param {App} app
 * @param {Journal} journal
 * @param {MessageLifecycle} lifecycle
 * @returns {Child[]}
 */
function renderHistory(app, journal, lifecycle) {
  const name = messageName(lifecycle.message)
  const outcome = { handle: 'handled', lose: 'lost', drop: 'dropped', '': '' }[lifecycle.outcome]

  /**
   * @param {number} seq
   * @param {string} verb
   */
  const historyItem = (seq, verb) => {
    const hasHappened = seq > 0 && seq <= app.store.view.cursor
    if (!hasHappened) return null
    const label = capitalize(verb) + formatEventTime(journal.event(seq))
    const link = h('button', { class: 'link', onclick: () => app.seek(seq) }, label)
    return h('li', null, link, whyButton(app, { event: seq }, `Why was this ${name} ${verb}?`))
  }

  return [
    historyItem(lifecycle.createdSeq, 'created'),
    lifecycle.sentSeq !== lifecycle.createdSeq && historyItem(lifecycle.sentSeq, 'sent'),
    historyItem(lifecycle.heldSeq, 'held by a partition'),
    lifecycle.heldSeq < lifecycle.releasedSeq && historyItem(lifecycle.releasedSeq, 'released'),
    historyItem(lifecycle.endedSeq, outcome),
  ]
}
