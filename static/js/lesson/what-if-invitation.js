// Chooses the what-if that the end of a lesson offers. It depends on neither the DOM nor the store.

import { listKeyMoments } from '../model/key-moments/key-moments.js'
import { startsStep } from '../model/messages/broadcasts.js'
import { nodeName } from '../model/text/names.js'

/**
 * Returns the reply that decided the last election or commit up to event `end`, with a question about its loss.
 * @param {import('../model/journal/journal.js').Journal} journal @param {number} end
 * @returns {{message: number, question: string}|null}  Null if no reply has decided anything.
 */
export function findDecidingReply(journal, end) {
  for (const { kind, seq, node, entries } of listKeyMoments(journal, end).reverse()) {
    const { k, m } = journal.event(seq)
    const isReplaceableDelivery = k === 'handle' && startsStep(journal, seq)
    if (!m || !isReplaceableDelivery) continue
    if (kind === 'win')
      return { message: m, question: `What if the vote that elected ${nodeName(node)} had been lost?` }
    if (kind === 'commit' && entries)
      return { message: m, question: `What if the reply that committed entry ${entries[1]} had been lost?` }
  }
  return null
}
