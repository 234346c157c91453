// Matches a search query against the names of commands and settings.

/** A shorter word of a query matches only at the start of a word. */
const MIN_SUBSTRING_LENGTH = 3
/** How many times more a match in the title counts than one in the other text. */
const TITLE_WEIGHT = 4

/**
 * Splits text into lowercase words and numbers, so that "N-2" and "n2" are equal.
 * @param {string} text
 * @returns {string[]}
 */
export const splitWords = text => text.toLowerCase().match(/\d+(\.\d+)*|\p{L}+/gu) ?? []

/**
 * Rates how well one word of a query matches the best of `words`: 3 if they are equal, 2 for a prefix, 1 for another
 * substring and 0 for no match. A number must match in full, so "1" does not find N-12, but "5.4" finds §5.4.2.
 * @param {string} queryWord
 * @param {string[]} words
 */
function scoreWord(queryWord, words) {
  if (words.includes(queryWord)) return 3
  if (/^\d/.test(queryWord)) return words.some(word => word.startsWith(`${queryWord}.`)) ? 2 : 0
  if (words.some(word => word.startsWith(queryWord))) return 2
  return queryWord.length >= MIN_SUBSTRING_LENGTH && words.some(word => word.includes(queryWord)) ? 1 : 0
}

/**
 * Rates how well a query matches an item. The result is 0 unless every word of the query occurs in the item's title or
 * its other text, in any order. A match in the title counts more. An empty query matches everything.
 * @param {string} query
 * @param {string} title
 * @param {string} otherText
 */
export function scoreMatch(query, title, otherText) {
  const [queryWords, titleWords, otherWords] = [query, title, otherText].map(splitWords)
  if (queryWords.length === 0) return 1
  if (queryWords.join() === titleWords.join()) return Number.MAX_SAFE_INTEGER

  // A title that begins with the query's first word gets an extra point.
  let score = titleWords[0]?.startsWith(queryWords[0]) ? 1 : 0
  for (const word of queryWords) {
    const titleScore = scoreWord(word, titleWords)
    const wordScore = titleScore > 0 ? TITLE_WEIGHT * titleScore : scoreWord(word, otherWords)
    if (wordScore === 0) return 0
    score += wordScore
  }
  return score
}

/**
 * Returns the source of a regular expression that finds a word of a query. A number must match in full.
 * @param {string} word
 */
function toPattern(word) {
  if (/^\d/.test(word)) return `\\b${word.replaceAll('.', '\\.')}\\b`
  return word.length < MIN_SUBSTRING_LENGTH ? `\\b${word}` : word
}

/**
 * Splits `text` at the words of a query. The parts with an odd index are the matches.
 * @param {string} text
 * @param {string} query
 * @returns {string[]}
 */
export function splitAtMatches(text, query) {
  const patterns = splitWords(query)
    .sort((a, b) => b.length - a.length)
    .map(toPattern)
  return patterns.length > 0 ? text.split(new RegExp(`(${patterns.join('|')})`, 'i')) : [text]
}
