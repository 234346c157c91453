/**
 * Formats messages and their fields by filling in the schema's templates. It mirrors raft/message_format.go.
 */
import { nodeIdsInSet, nodeName, requestName, pluralize } from './names.js'
import { UNKNOWN_SYMBOL } from '../journal/reported-state.js'
import { MESSAGES, MESSAGE_FIELDS, MESSAGE_FIELD_NUMBERS } from '../schema/schema.js'
import { selectWording } from '../teaching/hidden.js'

/** @import { Message, MessageForm } from '../schema/schema.js' */

/**
 * @param {Message} message
 * @returns {MessageForm}
 */
export function findMessageFormat(message) {
  const form = MESSAGES[message.type].forms.find(({ when }) => !when || matchesCondition(when, message))
  if (!form) throw new Error(`no display format matches this message of type ${message.type}`)
  return (message.foreignName || message.unknownFields) && message.type !== 'OtherMessage'
    ? adaptToForeignMessage(form, message)
    : form
}

/**
 * Reports whether another implementation left a field of its message unreported.
 * @param {Message} message
 * @param {string} key
 */
export const isUnknownField = (message, key) =>
  Math.floor((message.unknownFields ?? 0) / 2 ** MESSAGE_FIELD_NUMBERS[key]) % 2 === 1

/**
 * Returns a format that uses another implementation's own name for a message, and states nothing that is unknown.
 * @param {MessageForm} form  the format of the equivalent message in Figure 2
 * @param {Message} message
 * @returns {MessageForm}
 */
function adaptToForeignMessage(form, message) {
  const { name: standardName, family, fields } = MESSAGES[message.type]
  const hasOutcome = fields.some(([key]) => key === 'ok')
  const isOutcomeUnknown = hasOutcome && isUnknownField(message, 'ok')
  const isUsable = (template = '') => {
    const placeholders = [...template.matchAll(/\{(\w+)/g)]
    return !isOutcomeUnknown && !placeholders.some(([, key]) => isUnknownField(message, key))
  }

  // These strings are templates for formatMessageTemplate, in which a number is a maximum width.
  const name = message.foreignName ? '{foreignName 32}' : standardName
  const shortNames = message.foreignName ? ['{foreignName 16}'] : []
  let label = name
  if (message.entries) {
    label += ' ({entries entry|entries})'
  } else if (hasOutcome && !isOutcomeUnknown) {
    if (family === 'vote') label += ' ({ok granted|rejected})'
    else if (!message.ok) label += ' (rejected)'
  }

  const detail = isUsable(form.detail) ? selectWording(form.detail ?? '') : undefined
  const detailSuffix = detail ? ` · ${detail}` : ''
  return {
    ...form,
    spokenName: message.foreignName ?? standardName,
    sentence: isUsable(form.sentence) ? form.sentence : `It corresponds to ${standardName} in the paper.`,
    summary: `${label}[terms: t{term}]${detailSuffix}`,
    labels: [label, name, ...shortNames],
    detail,
  }
}

/**
 * @param {Message} message
 * @param {string} key
 * @returns {any} the value of the message's field `key`, or undefined if the field was omitted because it is zero
 */
const fieldValue = (message, key) => /** @type {Record<string, any>} */ (message)[key]

/**
 * @param {string} when
 * @param {Message} message
 * @returns {boolean} whether the message satisfies every space-separated condition in `when`, each of which is "key",
 *   "!key", "?key" or "key=value"
 */
function matchesCondition(when, message) {
  return when.split(' ').every(condition => {
    if (condition.startsWith('?')) return isUnknownField(message, condition.slice(1))
    const [, not, key, status] = /** @type {RegExpMatchArray} */ (condition.match(/^(!?)(\w+)(?:=(\w+))?$/))
    return (status ? fieldValue(message, key) === status : Boolean(fieldValue(message, key))) !== Boolean(not)
  })
}

/**
 * @param {string} template  text with placeholders: {term} is a field's value, {ok yes|no} chooses by a flag, {entries
 *   entry|entries} is a count with its noun, and {text 24} is text truncated to 24 characters. It can have optional
 *   parts (see selectWording).
 * @param {Message} message
 * @returns {string}
 */
export function formatMessageTemplate(template, message) {
  return selectWording(template).replace(/\{(\w+)(?: ([^}]*))?\}/g, (_, key, format = '') =>
    formatField(message, key, format),
  )
}

/**
 * Formats a message's field for a placeholder in a template.
 * @param {Message} message
 * @param {string} key
 * @param {string} [format]  "singular|plural" for entries, a maximum width for text, or "yes|no" wordings for a flag
 * @returns {string} the field's value, formatted according to its unit and the placeholder's `format`
 */
function formatField(message, key, format = '') {
  const value = fieldValue(message, key)
  const [first, second] = format.split('|')
  if (isUnknownField(message, key)) {
    return MESSAGE_FIELDS[key] === 'entries' && second !== undefined ? `${UNKNOWN_SYMBOL} ${second}` : UNKNOWN_SYMBOL
  }

  switch (MESSAGE_FIELDS[key]) {
    case 'entries':
      return formatEntryCount(value, first, second)
    case 'text':
      return format ? truncate(value ?? '', Number(format)) : (value ?? '')
    case 'node':
      return nodeName(value ?? 0)
    case 'nodes': {
      const names = nodeIdsInSet(value ?? 0).map(nodeName)
      return names.length > 0 ? names.join(', ') : nodeName(0)
    }
    case 'status':
      return value ?? ''
    case 'request':
      return requestName(value ?? 0)
    default:
      if (second !== undefined) return value ? first : second
      return `${value ?? 0}`
  }
}

/**
 * @param {unknown[]|undefined} entries
 * @param {string} singular
 * @param {string} [plural]  If it is omitted, so is the noun.
 */
function formatEntryCount(entries, singular, plural) {
  const count = entries?.length ?? 0
  return plural === undefined ? `${count}` : pluralize(count, singular, plural)
}

/**
 * @param {string} text
 * @param {number} width  The most characters to keep, including the ellipsis.
 * @returns {string}
 */
export function truncate(text, width) {
  const chars = Array.from(text)
  if (chars.length > width) {
    const kept = chars.slice(0, width - 1).join('')
    return `${kept.replace(/ +$/, '')}…`
  }
  return text
}

/**
 * Display formats for fields that are not plain numbers, keyed by the field's unit.
 * @type {Record<string, string>}
 */
const FIELD_FORMATS = { flag: 'true|false', entries: 'entry|entries' }

/**
 * Returns the name and value of each field that applies to the message, including zero values. The names are those
 * of Figure 2 in the Raft paper.
 * @param {Message} message
 * @returns {[name: string, value: string][]}
 */
export const messageFields = message =>
  MESSAGES[message.type].fields
    .filter(([, , when]) => !when || matchesCondition(when, message))
    .map(([key, name]) => [
      name,
      isUnknownField(message, key) ? 'unknown' : formatField(message, key, FIELD_FORMATS[MESSAGE_FIELDS[key]]),
    ])
