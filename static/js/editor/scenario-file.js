// Helpers for scenario files: the size limit message, the file name and the schema comment.

import { LARGEST, SCHEMA_COMMENT } from '../model/schema/schema-steps.js'

/**
 * Returns the error message for a scenario of `size` bytes that exceeds the limit.
 * @param {string} subject
 * @param {number} size
 */
export function tooLargeMessage(subject, size) {
  return `${subject} is too large (${size.toLocaleString('en')} bytes). The limit for a scenario is ${LARGEST.toLocaleString('en')} bytes.`
}

/**
 * Returns a file name, without an extension, derived from a scenario's title.
 * @param {string} title
 */
export function fileName(title) {
  const words =
    title
      .normalize('NFKD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? []
  return words.join('-').slice(0, 60) || 'scenario'
}

/**
 * Prepends the comment that points YAML editors to the scenario JSON Schema, unless the text already has it.
 * @param {string} text
 * @param {string} schemaUrl
 */
export function withSchemaComment(text, schemaUrl) {
  return text.includes(SCHEMA_COMMENT) ? text : `${SCHEMA_COMMENT}${schemaUrl}\n${text}`
}
