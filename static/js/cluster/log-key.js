/**
 * Lists the fills and marks that a picture of the logs uses, so that its key explains those and no others.
 *
 * @typedef {'known' | 'applied' | 'unaware' | 'uncommitted' | 'snapshot' | 'unflushed' | 'match' | 'next' | 'removed' |
 *   'violated' | 'decisive' | 'changed'} KeySymbol
 * @typedef {{symbol: KeySymbol, text: string}} KeyItem
 * @typedef {Pick<GridCell, 'kind'> & Partial<GridCell>} KeyedCell
 *
 * @typedef {object} KeyContext
 * @property {NodeState[]} nodes
 * @property {boolean} isPartial  Whether dashed entries may be committed.
 * @property {boolean} [hasProgress]  Whether the picture marks matchIndex and nextIndex.
 * @property {boolean} [isShort]  Whether the key must fit in one short line.
 * @property {string} [outlineText]  What the yellow outline means, if it does not mark the entry that decided an event.
 */
import { isUnknown } from '../model/journal/reported-state.js'
import { capitalize } from '../model/text/format.js'
import { isHidden } from '../model/teaching/hidden.js'

/** @import { NodeState } from '../model/journal/types.js' */
/** @import { GridCell, LogTable } from './log-layout.js' */

/**
 * Lists the key's items for the fills and marks that the cells use, in display order.
 * @param {KeyedCell[]} cells  The cells on screen.
 * @param {KeyContext} context
 * @returns {KeyItem[]}
 */
export function listLogKey(
  cells,
  { nodes, isPartial, hasProgress = false, isShort = false, outlineText = 'Deciding entry' },
) {
  /** @param {GridCell['status']} status */
  const hasStatus = status => cells.some(cell => cell.kind === 'entry' && cell.status === status)
  const showsApplied = isHidden('commits')
  const hidesCommitIndex = nodes.some(node => node.up && isUnknown(node, 'commit'))
  const unawareText = hidesCommitIndex ? 'not applied' : 'node unaware'
  const uncommittedText = isPartial ? 'Not known to be committed' : 'Not committed'

  /** @type {[isDrawn: boolean, symbol: KeySymbol, text: string][]} */
  const candidates = [
    [hasStatus('known'), showsApplied ? 'applied' : 'known', showsApplied ? 'Applied' : 'Committed'],
    [hasStatus('unaware'), 'unaware', isShort ? capitalize(unawareText) : `Committed, ${unawareText}`],
    [hasStatus('uncommitted'), 'uncommitted', showsApplied ? 'Not applied' : uncommittedText],
    [cells.some(cell => cell.kind === 'snapshot'), 'snapshot', 'Snapshot'],
    [cells.some(cell => cell.unflushed), 'unflushed', 'Not on disk'],
    [hasProgress, 'match', 'matchIndex'],
    [hasProgress, 'next', 'nextIndex'],
    [cells.some(cell => cell.change === 'gone'), 'removed', 'Removed'],
    [cells.some(cell => cell.isViolated), 'violated', 'Violation'],
    [cells.some(cell => cell.decided && !cell.isViolated), 'decisive', outlineText],
    // The other outlines replace this one.
    [cells.some(cell => cell.change && !cell.decided && !cell.isViolated), 'changed', 'Just changed'],
  ]
  return candidates.filter(([isDrawn]) => isDrawn).map(([, symbol, text]) => ({ symbol, text }))
}

/**
 * Lists the key's items for a whole log table.
 * @param {LogTable} table
 * @param {Omit<KeyContext, 'hasProgress'>} context
 */
export const listTableKey = ({ rows }, context) =>
  listLogKey(
    rows.flatMap(({ cells }) => cells),
    { ...context, hasProgress: rows.some(({ marks }) => marks) },
  )
