// The text of the stall notice, for the page and for its image.

/** @import { ServerHint } from '../../net/wire.js' */

/**
 * Returns the cause of a stall and its remedy, or '' if the hint is not about a stall.
 * @param {ServerHint | undefined} hint
 * @param {boolean} canPressPlay  False during playback and in images.
 */
export function describeStall(hint, canPressPlay) {
  const { text = '', stall = [], rule } = hint ?? {}
  if (stall.length === 0 && !rule) return ''
  const remedy = canPressPlay ? text : text.replace(', then press Play.', '.')
  return [...stall, remedy].join(' ')
}
