// Reads the title and the note of a shared link, so that a static site can show them before its worker has loaded. The
// format is described in server/link/doc.go. The worker validates the whole link later.

import { HEADING_LIMITS } from './sharing.js'

const FORMAT = '3'
const CHECKSUM_BYTES = 4
const TITLE_FIELD = 8
const NOTE_FIELD = 9

/** Reading stops after this many decompressed bytes, because a hostile link can expand a thousandfold. */
const MAX_FIELD_BYTES = 4 << 20

/** Matches control characters, invisible characters other than joiners, and stacks of combining marks. */
const UNSAFE_TEXT = /(?![\u200c\u200d])[\p{C}\p{Zl}\p{Zp}]|\p{M}{5}/u

/**
 * Returns the title and the note in a link's payload, or null if it has neither or cannot be read.
 * @param {string} payload
 * @returns {Promise<{title: string, note: string}|null>}
 */
export async function readLinkHeading(payload) {
  if (!payload.startsWith(FORMAT)) return null
  try {
    // After the format's character, the payload is in URL-safe Base64, which atob does not accept.
    const base64 = payload.slice(FORMAT.length).replaceAll('-', '+').replaceAll('_', '/')
    const reader = new ByteReader(Uint8Array.from(atob(base64), char => char.charCodeAt(0)))

    // Skip the checksum and the digest, which precede the compressed fields.
    reader.readBytes(CHECKSUM_BYTES)
    const digestLength = reader.readUvarint()
    reader.readBytes(digestLength)

    const fields = readByteFields(await inflate(reader.rest))
    const title = decodeLine(fields.get(TITLE_FIELD), HEADING_LIMITS.title)
    const note = decodeLine(fields.get(NOTE_FIELD), HEADING_LIMITS.note)
    return title || note ? { title, note } : null
  } catch {
    return null // The worker explains what is wrong with the link.
  }
}

/** Reads values from the start of a byte array, and throws if the array ends too early. */
class ByteReader {
  /** @param {Uint8Array<ArrayBuffer>} bytes */
  constructor(bytes) {
    this.rest = bytes
  }

  /** @param {number} count */
  readBytes(count) {
    if (!(count <= this.rest.length)) throw new Error('the link is incomplete')
    const bytes = this.rest.subarray(0, count)
    this.rest = this.rest.subarray(count)
    return bytes
  }

  readUvarint() {
    for (let value = 0, factor = 1; ; factor *= 128) {
      const [byte] = this.readBytes(1)
      value += (byte & 127) * factor
      if (byte < 128) return value
    }
  }
}

/**
 * Decompresses data, and throws if the result exceeds MAX_FIELD_BYTES.
 * @param {Uint8Array<ArrayBuffer>} bytes  Data in the DEFLATE format.
 */
async function inflate(bytes) {
  const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader()
  const chunks = []
  let size = 0
  for (let read = await reader.read(); !read.done; read = await reader.read()) {
    chunks.push(read.value)
    size += read.value.length
    if (size > MAX_FIELD_BYTES) throw new Error('the link is too large')
  }
  return new Uint8Array(await new Blob(chunks).arrayBuffer())
}

/**
 * Returns the fields whose values are byte strings, by field number.
 * @param {Uint8Array<ArrayBuffer>} bytes
 */
function readByteFields(bytes) {
  /** @type {Map<number, Uint8Array>} */
  const fields = new Map()
  const reader = new ByteReader(bytes)
  while (reader.rest.length > 0) {
    // A tag is twice the field number, plus 1 if the value is a byte string.
    const tag = reader.readUvarint()
    const valueOrLength = reader.readUvarint()
    const isByteString = tag % 2 === 1
    if (isByteString) fields.set((tag - 1) / 2, reader.readBytes(valueOrLength))
  }
  return fields
}

/**
 * Returns a field's text, or '' if it is too long or unsafe to show.
 * @param {Uint8Array|undefined} bytes
 * @param {number} limit
 */
function decodeLine(bytes, limit) {
  const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  return [...text].length > limit || UNSAFE_TEXT.test(text) ? '' : text
}
