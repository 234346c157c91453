/**
 * Builds the chips of the story strip from a run's key moments.
 *
 * @typedef {object} Chip
 * @property {number} seq  The event that the chip stands for.
 * @property {string} label
 * @property {KeyMoment['kind']|'fork'|'violation'|''} kind  Selects the icon.
 * @property {number} [term]  The term whose color the icon of a won election has.
 */
import { hiddenKey } from '../model/teaching/hidden.js'
import { labelKeyMoment } from '../model/key-moments/key-moment-text.js'
import { listStoryMoments } from '../model/key-moments/story.js'

/** @import { Journal } from '../model/journal/journal.js' */
/** @import { KeyMoment } from '../model/key-moments/key-moments.js' */

/**
 * A label needs the state at its event, and playback asks for the same ones in every frame.
 * @type {WeakMap<KeyMoment, {key: string, chip: Chip}>}
 */
const chipCache = new WeakMap()

/**
 * Returns the chip of a key moment. It is cached until a lesson changes what it hides, which can change the label.
 * @param {Journal} journal
 * @param {KeyMoment} moment
 * @returns {Chip}
 */
export function getChip(journal, moment) {
  const cached = chipCache.get(moment)
  if (cached?.key === hiddenKey()) return cached.chip

  const { seq, kind, node } = moment
  /** @type {Chip} */
  const chip = { seq, kind, label: labelKeyMoment(journal, moment) }
  if (kind === 'win') chip.term = journal.at(seq).nodes[node].term
  chipCache.set(moment, { key: hiddenKey(), chip })
  return chip
}

/**
 * Returns the chips of the story through event `to`, oldest first. Of adjacent chips that say the same,
 * only the last is listed.
 * @param {Journal} journal
 * @param {number} to
 * @param {Parameters<typeof listStoryMoments>[2]} [options]
 */
export const listMomentChips = (journal, to, options) =>
  listStoryMoments(journal, to, options)
    .map(moment => getChip(journal, moment))
    .filter((chip, i, chips) => chip.label !== chips[i + 1]?.label)
