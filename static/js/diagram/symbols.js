/**
 * Defines the icons of marks and message handles, and the text symbols that annotate log entries.
 */
import { OUTCOME_ICONS, messageOutcome } from '../model/messages/message-notation.js'
import { FREE } from '../model/journal/types.js'

/** @import { PendingMessage } from '../model/messages/pending.js' */

/** SVG paths in relative coordinates that start at the icon's center. An icon is about 10 units wide. */
export const ICONS = {
  play: { d: 'm-2.5 -4l6.5 4l-6.5 4z', isFilled: true },
  dot: { d: 'm-3 0a3 3 0 1 0 6 0a3 3 0 0 0 -6 0', isFilled: true },
  crown: { d: 'm-5 4v-7l3 3l2 -4.5l2 4.5l3 -3v7z', isFilled: true },
  pause: { d: 'm-2.4 -4v8m4.8 -8v8', isFilled: false },
  outbox: { d: 'm-3.5 3l7 -6m-5 -.5h5.5v5.5', isFilled: false },
  clock: { d: 'm-5 0a5 5 0 1 0 10 0a5 5 0 0 0 -10 0m5 -2.6v2.6l1.8 1.3', isFilled: false },
  cross: { d: 'm-3.2 -3.2l6.4 6.4m0 -6.4l-6.4 6.4', isFilled: false },
  disk: { d: 'm-3.5 -2.6c0 -1.8 7 -1.8 7 0s-7 1.8 -7 0v5.2c0 1.8 7 1.8 7 0v-5.2', isFilled: false },
  collapsed: { d: 'm-1.8 -3.6l3.6 3.6l-3.6 3.6', isFilled: false },
  expanded: { d: 'm-3.6 -1.8l3.6 3.6l3.6 -3.6', isFilled: false },
  success: { d: OUTCOME_ICONS.success, isFilled: false },
  rejected: { d: OUTCOME_ICONS.rejected, isFilled: false },
}

/**
 * @param {PendingMessage} pending
 * @param {boolean} canAct  If it is false, a deliverable request has a dot, because a play icon would invite a click.
 * @returns {keyof typeof ICONS}
 */
export function chooseHandleIcon({ message, hold, outbox, deliverable }, canAct) {
  if (hold !== FREE) return 'clock'
  if (outbox) return 'outbox'
  if (!deliverable) return 'pause'
  return messageOutcome(message) || (canAct ? 'play' : 'dot')
}

/** Marks a log entry that has not been flushed to disk. */
export const UNFLUSHED_SYMBOL = '◌'
