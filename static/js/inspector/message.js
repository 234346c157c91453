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
 * @param {App} app
 * @param {number} id
 * @returns {Child[]}
 */
export function renderMessageDetails(app, id) {
  const journal = app.store.branch?.journal
  const lifecycle = journal?.message(id)
  if (!journal || !lifecycle) return []
  const { message } = lifecycle
  const { duplicateOf: original, entries, prevLogIndex: previousIndex = 0 } = message
  return [
    h(
      'div',
      { class: 'inspector-section' },
      h('h3', null, `Fields of ${messageName(message)}`),
      h(
        'dl',
        { class: 'fields variables' },
        messageFields(message).map(([name, value]) => [h('dt', null, name), h('dd', null, value)]),
      ),
    ),
    entries &&
      h(
        'div',
        { class: 'inspector-section' },
        h('h3', null, 'Entries'),
        h(
          'dl',
          { class: 'fields' },
          entries.map((entry, i) => [
            h(
              'dt',
              null,
              `index ${isUnknownField(message, 'prevLogIndex') ? 'unknown' : previousIndex + 1 + i}, term ${entry.term}`,
            ),
            h('dd', null, formatEntry(entry)),
          ]),
        ),
      ),
    h(
      'div',
      { class: 'inspector-section' },
      h('h3', null, `History of m${id}`),
      h('ol', { class: 'message-history small' }, renderHistory(app, journal, lifecycle)),
      original &&
        h(
          'p',
          { class: 'small' },
          'This is a duplicate of ',
          h('button', { class: 'link', onclick: () => app.select({ kind: 'message', id: original }) }, `m${original}`),
          '.',
        ),
    ),
  ]
}

/**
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
  const historyItem = (seq, verb) =>
    seq > 0 &&
    seq <= app.store.view.cursor &&
    h(
      'li',
      null,
      h(
        'button',
        { class: 'link', onclick: () => app.seek(seq) },
        capitalize(verb) + formatEventTime(journal.event(seq)),
      ),
      whyButton(app, { event: seq }, `Why was this ${name} ${verb}?`),
    )
  return [
    historyItem(lifecycle.createdSeq, 'created'),
    lifecycle.sentSeq !== lifecycle.createdSeq && historyItem(lifecycle.sentSeq, 'sent'),
    historyItem(lifecycle.heldSeq, 'held by a partition'),
    lifecycle.heldSeq < lifecycle.releasedSeq && historyItem(lifecycle.releasedSeq, 'released'),
    historyItem(lifecycle.endedSeq, outcome),
  ]
}
