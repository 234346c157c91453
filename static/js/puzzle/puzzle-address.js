// Converts between a puzzle and its URL fragment, such as #/puzzle/1,1,2/1,1/-/leader=1?answers=hidden.

import { safeDecode } from '../app/navigation/route.js'
import { PUZZLE_PRESETS } from '../model/schema/schema-puzzle.js'

const DEFAULT_PRESET = 'figure-7'

/**
 * Returns the puzzle's text, which may be malformed, and whether the answers are hidden. A preset's name stands for
 * its puzzle.
 * @param {string} hash
 */
export function parsePuzzleAddress(hash) {
  const [path, query] = hash.replace(/^#\/?puzzle/, '').split('?')
  const text = safeDecode(path).replaceAll('/', ' ').trim() || DEFAULT_PRESET
  return {
    text: PUZZLE_PRESETS.find(({ name }) => name === text)?.text ?? text,
    hidesAnswers: new URLSearchParams(query).get('answers') === 'hidden',
  }
}

/**
 * @param {string} text  The puzzle's canonical text.
 * @param {boolean} hidesAnswers
 */
export const formatPuzzleAddress = (text, hidesAnswers) =>
  `#/puzzle/${text.replaceAll(' ', '/')}${hidesAnswers ? '?answers=hidden' : ''}`
