// static-site-playground.test.js reads a real link. These tests cover links that the simulator would not write.

import assert from 'node:assert/strict'
import { test } from 'node:test'
import { deflateRawSync } from 'node:zlib'
import { readLinkHeading } from '../../static/js/app/sharing/link-heading.js'

/** @param {number} n @returns {number[]} */
const uvarint = n => (n < 128 ? [n] : [(n % 128) + 128, ...uvarint(Math.floor(n / 128))])

/** @param {number} number @param {string} text */
const field = (number, text) =>
  Buffer.concat([Buffer.from([2 * number + 1, ...uvarint(Buffer.byteLength(text))]), Buffer.from(text)])

/** Returns a payload with a digest of two bytes, and a numeric field before the given ones. @param {...Buffer} fields */
function pack(...fields) {
  const body = deflateRawSync(Buffer.concat([Buffer.from([10, ...uvarint(300)]), ...fields]))
  return `3${Buffer.concat([Buffer.from([0, 0, 0, 0, 2, 7, 7]), body]).toString('base64url')}`
}

test('the title and the note are read from among the other fields', async () => {
  const [title, note] = ['Who leads? 👩‍💻', 'é'.repeat(300)]
  const payload = pack(field(9, note), field(4, 'x'.repeat(70_000)), field(8, title))
  assert.deepEqual(await readLinkHeading(payload), { title, note })
})

test('a link that is damaged, hostile or untitled has no heading', async () => {
  const titled = pack(field(8, 'A title'), field(9, 'A note'))
  const payloads = {
    empty: '',
    untitled: pack(),
    truncated: titled.slice(0, -6),
    'another format': `4${titled.slice(1)}`,
    'not base64': `${titled}%`,
    'a long title': pack(field(8, 'x'.repeat(101))),
    'a change of direction': pack(field(8, 'a\u202eb')),
    'a field past the end': pack(field(8, 'A title').subarray(0, 4)),
    'too large': pack(field(8, 'A title'), field(4, 'x'.repeat(5 << 20))),
  }
  for (const [name, payload] of Object.entries(payloads)) assert.equal(await readLinkHeading(payload), null, name)
})
