// Recognizes literals: node names, commands and identifiers, which must not be translated or broken across lines.

const LITERAL = [
  /[NC]-\d+/, // a node or a client
  /no-op/,
  /\w{1,16}(?: [+-]?= -?\w{1,16}|[+-]?=-?\d+)\b/, // a command or a value, such as "x = 1"
  /(?:get|delete) [b-z]\b|(?:set|add) [b-z] -?\d+/, // a command with a one-letter key, but not "get a majority"
  /(?:Append|Request|Install|Pre|Read|Timeout|Check)(?:[A-Z][a-z]+)+/, // an RPC or an extension, such as "RequestVote"
  /[a-z]{2,}(?:[A-Z][a-z]+)+/, // a variable or a rule, such as "commitIndex"
]
  .map(({ source }) => source)
  .join('|')

/** A command with any key can be told from prose only when it stands alone. */
const WHOLE_LITERAL = new RegExp(`^(?:${LITERAL}|(?:get|delete|fail|(?:set|add) \\S+) \\S+)$`)
const LITERAL_IN_TEXT = new RegExp(`\\b(${LITERAL})`)

/**
 * Reports whether the only child of an element is a literal.
 * @param {unknown[]} children
 */
export const isLiteral = children =>
  children.length === 1 && typeof children[0] === 'string' && WHOLE_LITERAL.test(children[0])

/**
 * @param {string} text
 * @returns {string[]} the parts of `text`, in which the literals have the odd indexes
 */
export const splitAtLiterals = text => text.split(LITERAL_IN_TEXT)
